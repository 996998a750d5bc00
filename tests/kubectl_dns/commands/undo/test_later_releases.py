"""A record type, a cause or a field of a later release ends neither `history`, `undo` nor `set`, and is not lost."""

import json

import pytest
import yaml

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.histories import OLD_ZONE, RecordedCluster, live, page, ref, write

OLD = {"ttl": 300, "rdata": {"values": ["old"]}, "laterField": 1}
NEW = {"ttl": 300, "rdata": {"values": ["new"]}}


@pytest.fixture(autouse=True)
def _edited(monkeypatch: pytest.MonkeyPatch) -> None:
    history = page(write(1, OLD, NEW, type="LATER", recordSet=ref(), laterField=2))
    history["spec"]["entries"][0]["cause"] = "Rotated"
    RecordedCluster(monkeypatch, OLD_ZONE, history, live(NEW, type_="LATER"))


def test_history_prints_the_entry_as_it_is_stored() -> None:
    (entry,) = json.loads(called("history", "www.example.com", "-n=team-a", "-o=json").out)["entries"]

    assert (entry["type"], entry["cause"], entry["laterField"], entry["old"]) == ("LATER", "Rotated", 2, OLD)


def test_undo_prints_the_old_content() -> None:
    ended = called("undo", "www.example.com", "-n=team-a")

    assert yaml.safe_load(ended.out)["spec"].items() >= {"type": "LATER", **OLD}.items()
    assert "Rotated www.example.com LATER" in ended.err


def test_set_says_that_it_does_not_know_the_type() -> None:
    ended = called("set", "rset/www", "other", "-n=team-a")

    assert (ended.status, ended.out) == (2, "")
    assert "has the type LATER, which this version of kubectl dns does not know" in ended.err
