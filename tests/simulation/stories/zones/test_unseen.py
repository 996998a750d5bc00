"""Stories about zones and kinds that cannot be seen."""

from contextlib import closing

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.testing.faults import Fault, refused
from tests.simulation.actors.admin import KINDS, Admin
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation

BUILT_IN = ("route53", "cloudflare", "rfc2136", "google", "azure", "bridge")


def published(provider: str = "cloudflare", names: tuple[str, ...] = ("www",)) -> Simulation:
    s = Simulation(provider, deletes_zones=True)
    for name in names:
        s.tenants.create("team-a", name, "A")
    s.time.wait(90)
    return s


@pytest.mark.parametrize("provider", repeated(BUILT_IN))
def test_a_deletion_waits_for_a_hidden_zone(provider: str) -> None:
    with published(provider) as s:
        s.account.hide_zone(100)
        s.tenants.delete("team-a/www-a")
        s.time.wait(90)
        assert s.claims


def test_the_deletion_of_a_ledger_waits_for_records_in_a_hidden_zone() -> None:
    with published() as s:
        s.account.hide_zone(600)
        s.tenants.delete("team-a/www-a")
        s.owner.delete_zone(with_ledger=True)


@pytest.mark.parametrize("provider", repeated(BUILT_IN))
@pytest.mark.parametrize("cause", ["hidden zone", "other account"])
def test_retain_gives_up_a_deletion_that_waits(provider: str, cause: str) -> None:
    with closing((s := published(provider)).time):
        (s.account.hide_zone if cause == "hidden zone" else s.admin.point_at_other_account)(900)
        s.tenants.delete("team-a/www-a")
        s.time.wait(60)
        (claim,) = s.world.judge.objects.claims.values()
        assert "deletion-policy: Retain" in claim.condition("Programmed")["message"]
        s.tenants.retain("team-a/www-a")
        s.time.wait(10)
        assert not s.claims


def test_a_waiting_deletion_spares_the_copy_in_a_new_zone() -> None:
    with published("google") as s:
        s.account.delete_zone(100, copies=True)
        s.tenants.delete("team-a/www-a")
    assert s.world.zone.records


def test_a_record_waits_for_its_successor_while_the_class_names_another_account() -> None:
    with published() as s:
        s.admin.point_at_other_account(100)
        s.tenants.replace("team-a/www-a", "CNAME", pause=1)


def test_records_outlive_the_crd_of_record_sets() -> None:
    with published() as s:
        s.admin.reinstall_crd("RecordSet", 60)


def test_the_end_of_the_crd_of_zones_confirms_no_held_deletion() -> None:
    with published(names=("www", "api", "mail", "shop")) as s:
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        s.machine.kill("core", down_for=40)
        s.admin.reinstall_crd("Zone", 60)


def test_an_empty_zone_outlives_the_crd_of_its_ledger() -> None:
    with closing((s := published(names=())).time):
        s.admin.remove_crd("ZoneUnit")
        s.time.wait(60)
        assert s.world.api.keys(ZONE_UNITS)
        s.admin.remove_crd("Zone")
        s.time.wait(60)
        assert s.world.zone.id


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("pause", [0, 30])
def test_everything_outlives_all_crds(order: int, pause: int) -> None:
    with closing((s := published(names=("www", "api", "mail"))).time):
        for kind in ("RecordSet", "Zone", "ZoneUnit", "ZoneUnitSlice")[::order]:
            s.admin.remove_crd(kind)
            s.time.wait(pause)
        s.time.wait(60)
        assert (len(s.world.zone.records), s.claims, s.world.api.keys(ZONE_UNITS)) == (3, [], [])


def test_a_deleted_zone_that_waits_for_its_record_sets_is_not_emptied_by_their_crd() -> None:
    with closing((s := published("rfc2136")).time):
        s.owner.delete_zone()
        s.time.wait(30)
        s.admin.remove_crd("RecordSet")
        s.time.wait(60)
        assert (len(s.world.zone.records), s.claims) == (1, [])


@pytest.mark.parametrize("kind", ["RecordSet", "Zone", "ClusterDNSProvider"])
def test_the_sources_withdraw_nothing_when_one_of_our_crds_goes(kind: str) -> None:
    with closing((s := SourcesSimulation("route53", pipeline="managed")).time):
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        for verb in ("create", "apply"):
            s.world.api.fail(Fault(refused(403, "Forbidden"), verb, KINDS[kind], times=10**6))
        assert Admin(s.world).remove_crd(kind)
        s.time.wait(700)
        assert s.answer("www") == ["192.0.2.1"]


def test_a_record_waits_for_its_successor_while_no_zone_says_which_types_exclude_each_other() -> None:
    with Simulation("cloudflare") as s:
        s.tenants.create("dns", "www", "SRV")
        s.tenants.create("team-b", "www", "CNAME")
        s.time.wait(60)
        s.tenants.replace("dns/www-srv", "NS", pause=1)
        s.time.wait(30)
        s.admin.reinstall_crd("Zone", 100)
        assert {each.key.type for each in s.world.zone.records.values()} == {"SRV", "CNAME"}
