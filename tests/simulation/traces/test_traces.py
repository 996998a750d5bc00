"""Traces repeat, and show a change that the judge accepts."""

import gzip
from pathlib import Path

import pytest

from tests.simulation.simulation import Simulation
from tests.simulation.traces.compare import compare, difference
from tests.simulation.traces.recorder import as_json, recording
from tests.simulation.traces.trees import traces, working_tree
from tests.simulation.world.network import ONE_WAY


def trace() -> list[str]:
    with recording() as lines, Simulation("google"):
        pass
    return lines


def test_a_trace_repeats_until_reads_take_a_millisecond_longer(monkeypatch: pytest.MonkeyPatch) -> None:
    first = trace()
    assert {"ApiServer#0._send", "Events#0.emit", "SimulatedGoogle#0._answer"} <= {line.split()[1] for line in first}
    assert not difference(first, trace())
    monkeypatch.setitem(ONE_WAY, "read", ONE_WAY["read"] + 0.001)
    assert difference(first, trace())


def test_a_line_has_no_address_and_no_order_of_a_set() -> None:
    assert as_json({"b": {8, 1}, "a": trace}) == '{"a":"function","b":[1,8]}'
    with pytest.raises(TypeError):
        as_json(object())


def test_a_different_or_missing_story_fails_the_comparison(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (old := tmp_path / "old").write_bytes(gzip.compress(b"same\nttl 1"))
    (new := tmp_path / "new").write_bytes(gzip.compress(b"same\nttl 2"))
    assert compare({"one": old}, [("one", old), ("two", new)])
    assert not compare({"one": old, "two": old}, [("one", old)])
    assert not compare({}, [])
    assert not compare({"one": old}, [("one", new)])
    assert "one, in new, line 2, column 5\n  base: ttl 1\n  now:  ttl 2\n" in capsys.readouterr().out


@pytest.mark.nightly("It copies and compiles the whole project.")
def test_a_copy_of_the_tree_stores_its_traces_in_the_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path))
    found = dict(traces(working_tree(), 1, kept=False, stories=1, seed=0, only=""))
    assert found == {"SEED=0 PROVIDER=route53": next(tmp_path.rglob("*.gz"))}
