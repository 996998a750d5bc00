"""The guides for a Zone's owner begin with an example that shows what its commands print."""

import re
from contextlib import closing, nullcontext, redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path

import pytest
import yaml

from e2e.pages import words
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.start.main import program
from tests.docs.many_teams import read_section
from tests.docs.pages import translate
from tests.golden.cluster import claim
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.many_teams import publish, share_zone
from tests.kubectl_dns.whole_zone.running import ZONE, Running, stranger


def read_examples(page: str, heading: str) -> list[tuple[str, str]]:
    """Return each command of the plugin in a section, with the output below it."""
    example = re.compile(r"^\$ kubectl dns ([^\n]*)\n(.*?)^(?=\$|```)", re.DOTALL | re.MULTILINE)
    return example.findall(read_section(page, heading))


def assert_shown(printed: str, shown: str) -> None:
    """Compare two texts word by word. In `shown`, three dots stand for any text."""
    parts = [re.escape(" ".join(part.split())) for part in shown.split("...")]
    assert re.fullmatch(".*".join(parts), " ".join(printed.split())), printed


def type_example(command: str, shown: str) -> None:
    """Type a command of the guide on imports, and compare what the terminal shows."""
    own = command.replace("dns-platform/example.com", str(ZONE)).replace("dns-platform", ZONE.namespace)
    arguments, _, file = own.partition(" > ")
    done = called(*words(arguments))
    if file:
        Path(file).write_text(done.out)
    printed = done.err if file else done.out + done.err
    printed = printed.replace(str(ZONE), "dns-platform/example.com").replace(ZONE.namespace, "dns-platform")
    assert_shown(printed, shown)


@pytest.mark.slow
def test_the_guide_on_imports_adopts_a_record_without_a_write(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    listing, importing, checking, finishing = read_examples("import.md", "")
    monkeypatch.chdir(tmp_path)
    running = Running(monkeypatch, stranger("legacy", "A", "203.0.113.9"))
    with closing(running.clock):
        type_example(*listing)
        type_example(*importing)
        running.apply(*yaml.safe_load_all(Path("recordsets.yaml").read_text()))
        type_example(*checking)
        type_example(*finishing)

    imported, finished = (yaml.safe_load(Path(file).read_text()) for file in ("recordsets.yaml", "finished.yaml"))
    assert imported["spec"].pop("adoption") == {"enabled": True}
    assert finished == imported
    assert running.route53.batches == []


@pytest.mark.slow
def test_the_guide_on_deletions_shows_a_real_hold(monkeypatch: pytest.MonkeyPatch) -> None:
    (command, shown), *_ = read_examples("deletions.md", "Confirm many deletions")
    names = [f"app{number}" for number in range(1, 8)]
    record_sets = [claim(name, namespace="team-a", at=f"{name}.team-a") for name in names]
    for number, record_set in enumerate(record_sets, start=31):
        record_set["spec"]["a"] = {"addresses": [f"192.0.2.{number}"]}
    with share_zone(monkeypatch) as (s, cluster):
        monkeypatch.setattr(ConnectionOptions, "open", lambda _: nullcontext(cluster))
        publish(s, *record_sets)
        s.tenants.delete(*(f"team-a/{name}" for name in names[:6]))
        s.time.wait(30)
        with redirect_stdout(StringIO()) as both, redirect_stderr(both):
            program.main([*words(translate(command)), "--dry-run"], standalone_mode=False)

    before_the_question = shown.partition("Delete these")[0]
    assert_shown(translate(both.getvalue()), translate(before_the_question))
