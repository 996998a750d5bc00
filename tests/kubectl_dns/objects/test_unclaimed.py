"""Records that only a ledger has are shown to those who may read it."""

import json

import pytest

from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.restore.ledgers import unit
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.teams import WithoutLedgers

KEPT, ORPHANED = unit("Programmed", kept=True), unit("Programmed", orphaned=True)
SLICE = changed(KEPT, kind="ZoneUnitSlice", metadata__name="public-1", spec__zoneUnitRef={"name": "public"})


def listed(*arguments: str) -> list:
    items = json.loads(called("records", *arguments, "-o=json").out)["items"]
    return [(one["unclaimed"], one["state"], one["problem"]) for one in items]


@pytest.mark.parametrize(
    ("objects", "row"),
    [
        ([KEPT], ("kept", "Live", None)),
        ([changed(KEPT, spec__recordSets=[]), SLICE], ("kept", "Live", None)),
        ([KEPT, claim("www", address="192.0.2.2")], ("kept", "Live", None)),
        ([unit(kept=True)], ("kept", "Held", "ProviderChangeDeferred")),
        ([ORPHANED], ("orphaned", "Live", "RecordSetsMissing")),
        ([unit("Programmed"), claim("www")], (None, "Live", None)),
    ],
)
def test_records_finds_an_address_that_only_the_ledger_has(
    objects: list, row: tuple, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, *objects)
    assert listed("-A", "--points-to=192.0.2.1", "--zone=dns/public") == [row]


def test_they_are_listed_in_the_namespace_that_they_had_and_have_no_labels(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, KEPT)
    assert "team-a/www (kept)" in called("records", "-n=team-a").out
    assert listed("-n=team-b") == listed("-A", "-l=a=b") == []


@pytest.mark.parametrize(
    ("ledger", "status", "state", "advice"),
    [
        (KEPT, 0, "is live", "ended with its namespace"),
        (unit(kept=True), 1, "is not live (Held)", "other values, or none"),
        (ORPHANED, 1, "is published, but needs attention", "kubectl dns restore"),
    ],
)
def test_explain_says_why_a_record_has_no_record_set(
    ledger: dict, status: int, state: str, advice: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, ledger)
    ended = called("explain", "www.example.com", "-n=a", "--no-dns")

    assert ended.out.startswith(f"www.example.com A {state}. It is left over from RecordSet team-a/www.")
    assert (ended.status, advice in ended.out) == (status, True)


@pytest.mark.parametrize("shape", ["manifests", "bind"])
def test_export_names_those_of_its_zone(shape: str, monkeypatch: pytest.MonkeyPatch) -> None:
    other = changed(ORPHANED, metadata__name="other", spec__zone__ref__name="other")
    MemoryCluster(monkeypatch, PUBLIC, KEPT, other)
    (line,) = (line for line in called("export", "dns/public", "-o", shape).err.splitlines() if "left out" in line)
    assert line == "  left out  www.example.com  A  (team-a/www)  only the ledger has it (kept): 192.0.2.1"


@pytest.mark.parametrize(
    ("command", "status"),
    [("records -A --points-to=192.0.2.1", 0), ("export dns/public", 0), ("explain www.example.com -n=a --no-dns", 1)],
)
def test_who_may_not_read_ledgers_hears_that_records_can_be_missing(
    command: str, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    WithoutLedgers(monkeypatch, PUBLIC, KEPT)
    ended = called(*command.split())
    assert (ended.status, "may not read all ledgers" in ended.err) == (status, True)
