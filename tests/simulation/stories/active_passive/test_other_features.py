"""How a switch of clusters meets protection, quotas, restores and the history."""

from collections.abc import Iterator
from contextlib import closing, contextmanager

import pytest

from libdnsapi.api.dns.history_pages import entries_of
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from tests.simulation.helpers import answers, publish, status
from tests.simulation.simulation import Cluster, Simulation
from tests.simulation.stories.active_passive.pairs import set_up_pair
from tests.simulation.stories.quotas.records import list_marked, list_refused

ways = pytest.mark.parametrize(
    "way", ["velero", *(pytest.param(way, marks=pytest.mark.repetition) for way in ("command", "kubectl"))]
)


@contextmanager
def begin(provider: str = "route53", **options: object) -> Iterator[Simulation]:
    s = Simulation(provider, clusters=2, deletes_zones=True, **options)
    with closing(s.time):
        yield s


def switch_to(cluster: Cluster) -> None:
    cluster.roles.activate()
    cluster.time.wait(90)
    assert cluster.roles.status["role"] == "Active"


def retire(cluster: Cluster) -> None:
    before = cluster.world.zone.records
    cluster.owner.unprotect()
    cluster.tenants.delete(*cluster.claims)
    cluster.owner.delete_zone()
    cluster.time.wait(60)
    assert (cluster.world.zone.records, cluster.world.keys(ZONES)) == (before, [])


@pytest.mark.parametrize(("provider", "most_deletions"), [("cloudflare", 9), ("route53", 1)], ids=["waiting", "held"])
def test_deletions_in_a_protected_zone_end_with_the_switch(provider: str, most_deletions: int) -> None:
    with begin(provider, most_deletions=most_deletions) as s:
        s.owner.protect("1h")
        set_up_pair(s)
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        assert (len(s.waiting), "heldDeletions" in s.world.judge.objects.zone["status"]) == (2, most_deletions == 1)
        switch_to(s.green)
        assert (s.waiting, s.world.judge.objects.zone["status"].get("heldDeletions")) == ([], None)
        retire(s)
        assert answers(s, "mail")


@pytest.mark.parametrize("protected", [False, True])
def test_a_switch_gives_a_team_its_records_in_the_new_cluster(protected: bool) -> None:
    with begin() as s:
        for cluster in s.clusters if protected else ():
            cluster.owner.protect()
        set_up_pair(s)
        switch_to(s.green)
        assert status(s.green).startswith("Programmed")


def test_a_passive_cluster_deletes_record_sets_without_a_delay_or_a_hold() -> None:
    with begin(most_deletions=1) as s:
        s.green.owner.protect("1h")
        set_up_pair(s)
        s.green.tenants.delete(*s.green.claims)
        s.time.wait(30)
        assert (s.green.claims, s.green.waiting, answers(s, "mail")) == ([], [], ["192.0.1.1"])


def test_each_cluster_has_its_own_quota_and_a_takeover_is_not_disposable() -> None:
    with begin() as s:
        s.roles.join()
        publish(s, "www", "mail")
        s.green.roles.join()
        s.green.owner.allow_disposable()
        s.green.tenants.label("team-a")
        s.time.wait(40)
        publish(s.green, "www", "api")
        switch_to(s.green)
        assert (status(s.green).partition(":")[0], len(list_marked(s.green))) == ("Programmed", 1)
        s.quotas.limit(each=3)
        publish(s, "shop")
        publish(s, "api")
        assert list_refused(s) == ["api-a"]


@ways
@pytest.mark.parametrize("is_before_field", [False, True])
def test_a_restored_cluster_is_passive_even_without_the_record(way: str, *, is_before_field: bool) -> None:
    with begin() as s:
        publish(s, "www")
        s.backups.back_up()
        s.roles.join()
        s.time.wait(30)
        if not is_before_field:
            s.backups.back_up()
        s.backups.restore(way)
        s.roles.delete_record()
        s.time.wait(30)
        s.backups.apply_manifests()
        s.time.wait(30)
        s.backups.finish()
        s.time.wait(30)
        assert (s.roles.status["role"], s.roles.status["equal"]) == ("Passive", 1)
        switch_to(s)
        assert status(s).startswith("Programmed")


@ways
def test_a_drill_changes_nothing_at_the_provider(way: str) -> None:
    with begin() as s:
        set_up_pair(s)
        s.backups.back_up()
        before, s.green.backups._saved = s.world.zone.records, s.backups._saved
        s.green.backups.restore(way)
        s.time.wait(30)
        s.green.backups.apply_manifests()
        s.time.wait(30)
        s.green.backups.finish()
        s.time.wait(30)
        assert (s.roles.status["role"], s.green.roles.status["role"]) == ("Active", "Passive")
        retire(s.green)
        assert s.world.zone.records == before


def read_history(cluster: Cluster) -> list[object]:
    api = cluster.world.api
    return [entry for entry, _ in entries_of([api.read(ZONE_HISTORIES, key) for key in api.keys(ZONE_HISTORIES)])]


def test_each_history_has_only_what_its_own_cluster_did() -> None:
    with begin() as s:
        set_up_pair(s)
        before = read_history(s)
        assert read_history(s.green) == []
        switch_to(s.green)
        s.tenants.delete(*s.claims)
        s.time.wait(90)
        assert read_history(s) == before
        (www,) = (str(entry) for entry in read_history(s.green) if "www" in str(entry))
        assert all(address in www for address in ("192.0.1.1", "192.0.2.1"))
