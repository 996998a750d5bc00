"""`move` and `export` where several teams want one name, and in protected Zones."""

import pytest

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.move.clusters import ADOPTION, FORGOTTEN, ZONE, cluster_with, move
from tests.kubectl_dns.memory_cluster import claim
from tests.kubectl_dns.protected import RESERVED, ledger

PROTECTED = changed(ZONE, spec__protection={})
FOUR, SIX = claim("blue"), claim("six", spec__type="AAAA", spec__a=None, spec__aaaa={"addresses": ["2001:db8::1"]})
AS_SIX = {"type": "AAAA", "aaaa": SIX["spec"]["aaaa"]}
KEPT_SIX = changed(RESERVED, spec__recordSets=[RESERVED["spec"]["recordSets"][0] | AS_SIX])


@pytest.mark.parametrize(
    ("objects", "said"),
    [
        ([changed(SIX, metadata__namespace="team-c")], "team-c/six has AAAA"),
        ([KEPT_SIX], "still has AAAA at this name (kept)"),
        ([PROTECTED, changed(SIX, metadata__namespace="team-c")], "team-c/six has AAAA"),
        ([PROTECTED, changed(SIX, status__conditions=FOUR["status"]["conditions"][:1])], "team-a/six is not live"),
        ([PROTECTED, ledger(AS_SIX)], "kubectl dns confirm dns/public www.example.com"),
        ([PROTECTED, ledger({"setIdentifier": "green"})], "still has A [green]"),
        ([PROTECTED, KEPT_SIX], "still has AAAA at this name (kept)"),
    ],
)
def test_a_move_stops_if_the_name_may_not_arrive(
    objects: list[Document], said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = cluster_with(monkeypatch, FOUR, *objects)
    done = move()

    assert (done.status, said in done.err, cluster.writes) == (2, True, []), done.err


@pytest.mark.parametrize("fields", [{"name": "api"}, {"recordSetNamespace": "dns"}, {"type": "TXT"}])
def test_other_waiting_records_stop_no_move(fields: Document, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster_with(monkeypatch, PROTECTED, FOUR, ledger(AS_SIX | fields))

    assert move().status == 0


@pytest.mark.parametrize("zone", [ZONE, PROTECTED])
def test_the_addresses_of_a_name_move_together(zone: Document, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = cluster_with(monkeypatch, zone, FOUR, SIX, FORGOTTEN)

    assert move("--dry-run").out.count("dns.appthrust.io/move-to=dns") == 2
    assert move().status == 0
    assert cluster.writes[:2] == ["POST dns/blue", "POST dns/six"]
    assert cluster.objects["zones", "dns", "public"] == zone


@pytest.mark.parametrize(
    ("zone", "named"),
    [
        (PROTECTED, ["(team-a/blue)"]),
        (ZONE, ["(team-a/blue)"]),
        (changed(PROTECTED, metadata__annotations={ADOPTION: "true"}), []),
    ],
)
def test_export_names_the_record_sets_that_will_need_the_permission(
    zone: Document, named: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster_with(monkeypatch, zone, FOUR, FORGOTTEN, claim("own", metadata__namespace="dns", spec__name="own"))
    said = called("export", "dns/public").err

    assert [line.split()[4] for line in said.splitlines() if "needs permission" in line] == named
    assert ("kubectl dns take-over --namespace dns" in said, ADOPTION in said) == (bool(named), False)


def test_export_counts_the_rest_of_many_that_need_the_permission(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster_with(monkeypatch, PROTECTED, *(claim(f"r{number}", spec__name=f"r{number}") for number in range(64)))
    said = called("export", "dns/public").err

    lines = [line for line in said.splitlines() if "needs permission" in line]
    assert (len(lines), lines[-1]) == (21, "  needs permission  and 44 more")
