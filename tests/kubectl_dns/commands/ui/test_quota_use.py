"""The console and `zones` show the same use of quotas."""

import pytest

from libdnsapi.api.names import WILDCARD_COPY_LABEL
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import claim
from tests.kubectl_dns.protected import DELAYING, ledger
from tests.kubectl_dns.teams import TeamCluster, deletion, grant


def test_a_team_counts_its_live_and_waiting_records(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    granted = changed(grant(deletion("old"), omitted=2), spec__recordSetLimit=9)
    client = start(TeamCluster(monkeypatch, granted, claim("www"), claim("elsewhere", "inside")))

    for text in (called("zones", "-n=team-a").err, client.get("").text, client.get("zone", zone="dns/public").text):
        assert "team-a uses 4 of 9 record sets." in text


def test_a_recreated_namespace_counts_what_the_earlier_one_left(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, changed(grant(), spec__recordSetLimit=5, spec__leftOverRecordSets=4), claim("www"))

    said = " ".join(called("zones", "-n=team-a").err.split())

    assert "team-a uses 5 of 5 record sets." in said
    assert "4 of them have no RecordSet" in said
    assert "A deleted record goes by itself after the Zone's delay." in said


@pytest.mark.parametrize(("other", "used"), [("*", 1), ("*.elsewhere", 2), ("shop", 2)])
def test_the_label_of_a_copy_counts_only_below_its_wildcard(
    other: str, used: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    labelled = changed(claim("www"), metadata__labels={WILDCARD_COPY_LABEL: "true"})
    TeamCluster(monkeypatch, changed(grant(), spec__recordSetLimit=5), labelled, claim("other", spec__name=other))

    assert f"team-a uses {used} of 5 record sets." in called("zones", "-n=team-a").err


def test_the_owner_sees_totals_and_the_largest_users(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    quota = {"name": "ci", "namespaces": {"selector": {"matchLabels": {"ci": "yes"}}}, "total": 7}
    items = ledger({}, {"recordSetName": "token", "acmeTokens": True}, {"recordSetNamespace": "pr", "quotas": ["ci"]})
    client = start(RecordedCluster(monkeypatch, changed(DELAYING, spec__quotas=[quota]), items))

    for text in (called("zones", "-A").err, client.get("zone", zone="dns/public").text):
        assert "Quota ci: 1 of 7 in total." in text
        assert "Most record sets: pr (1), team-a (1)." in text
