"""Stories in which a second cluster takes the place of the first."""

from contextlib import closing
from itertools import count

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zone import ZONES
from tests.simulation.actors.active_passive import RECORD
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.active_passive.pairs import set_up_pair
from tests.simulation.world.network import Route
from tests.simulation.world.world import ZONE

OTHERS = ("cloudflare", "google", "azure", "rfc2136")
at_five = pytest.mark.parametrize(
    "provider", ["route53", *(pytest.param(name, marks=pytest.mark.repetition) for name in OTHERS)]
)


@at_five
def test_the_names_move_back_and_forth_and_outlast_the_old_cluster(provider: str) -> None:
    with Simulation(provider, clusters=2, deletes_zones=True) as s:
        set_up_pair(s)
        for cluster, address in ((s.green, "192.0.2.1"), (s, "192.0.1.1"), (s.green, "192.0.2.1")):
            cluster.roles.activate()
            s.time.wait(90)
            assert (cluster.roles.status["role"], answers(s)) == ("Active", [address])
        before = s.world.zone.records
        s.tenants.delete(*s.claims)
        s.owner.delete_zone()
        s.time.wait(90)
        assert (s.world.zone.records, s.world.judge.objects.zone) == (before, {})


def activate_with_crash(provider: str, route: Route, call: int) -> bool:
    """Return False if the activation needed fewer calls."""
    s = Simulation(provider, clusters=2)
    with closing(s.time):  # the usual end would cost more than the story
        set_up_pair(s)
        s.green.roles.look()
        s.green.machine.kill_at(route, after=True, skip=call)
        s.green.roles.confirm()
        s.time.wait(30)
        s.green.world.network.accidents.clear()
        s.time.wait(150)
        assert [answers(s, name) for name in ("mail", "www", "api")] == [["192.0.1.1"], ["192.0.2.1"], ["192.0.2.1"]]
        assert all(status(s.green, claim).startswith("Programmed") for claim in s.green.claims)
        assert answers(s, RECORD, "TXT")[0].endswith("turn=2")
        return bool(s.green.world.network.crashes["engine"])


@pytest.mark.sample(1)
@at_five
@pytest.mark.parametrize("route", ["write", "engine", pytest.param("read", marks=pytest.mark.repetition)])
def test_an_activation_goes_on_after_a_crash_at_each_call(provider: str, route: Route) -> None:
    assert next(call for call in count() if not activate_with_crash(provider, route, call)) >= 2


def test_an_old_cluster_that_has_not_noticed_the_switch_deletes_nothing() -> None:
    with Simulation("route53", clusters=2) as s:
        set_up_pair(s)
        s.green.roles.activate()
        s.time.wait(2)
        assert s.roles.status["role"] == "Active"
        s.tenants.delete("team-a/mail-a")
        s.time.wait(90)
        assert answers(s, "mail")


def test_the_tags_are_written_only_right_after_a_read_of_the_record() -> None:
    with Simulation("route53") as s:
        s.roles.join()
        s.time.wait(30)
        s.provider.throttle("write")
        s.owner.edit_class(tags={"cost": "a"})
        s.time.wait(90)
        assert s.world.zone.tags["cost"] == "a"


def test_a_late_call_of_the_old_cluster_is_repaired_a_minute_after_the_switch() -> None:
    with Simulation("route53", clusters=2) as s:
        set_up_pair(s)
        s.provider.apply_late(28)
        s.tenants.delete("team-a/mail-a")
        s.green.roles.activate()
        s.time.wait(30)
        assert not answers(s, "mail")
        s.time.wait(45)
        assert answers(s, "mail")


def test_a_confirmation_stays_void_when_a_deleted_record_comes_back() -> None:
    with Simulation("route53", clusters=2) as s:
        set_up_pair(s)
        s.machine.kill("engine", down_for=300)
        s.green.stranger.write_at_call("delete", "write", after=True)
        s.green.roles.activate()
        s.time.wait(500)
        assert [cluster.roles.status["role"] for cluster in s.clusters] == ["Active", "Passive"]


def test_a_switch_holds_if_the_record_is_deleted_before_the_old_cluster_has_read_it() -> None:
    with Simulation("route53", clusters=2) as s:
        set_up_pair(s)
        s.machine.kill("engine", down_for=45)
        s.green.roles.activate()
        s.time.wait(35)
        switched = answers(s)
        s.roles.delete_record()
        s.time.wait(180)
        assert [cluster.roles.status["role"] for cluster in s.clusters] == ["Passive", "Active"]
        assert answers(s) == switched


def test_a_deleted_ledger_writes_a_missing_record_again_before_it_deletes_others() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.roles.join()
        publish(s, "www")
        s.machine.kill("engine", down_for=30)
        s.roles.delete_record()
        s.tenants.delete(WWW)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(200)
        assert not s.world.zone.id


def test_an_earlier_list_takes_nothing_over_in_a_later_turn() -> None:
    with Simulation("route53", clusters=2) as s:
        set_up_pair(s)
        earlier = s.green.owner.list_takeovers()
        for cluster in (s.green, s):
            cluster.roles.activate()
            s.time.wait(90)
        s.green.world.annotate(ZONES, ZONE, "confirm-adoptions", ",".join([s.green.roles.status["token"], *earlier]))
        s.time.wait(90)
        assert (s.green.roles.status["role"], answers(s)) == ("Active", ["192.0.1.1"])


@at_five
def test_the_active_cluster_mends_its_name_in_the_record(provider: str) -> None:
    with Simulation(provider, clusters=2) as s:
        set_up_pair(s)
        value = answers(s, RECORD, "TXT")
        s.roles.rename_record()
        assert answers(s, RECORD, "TXT") != value
        s.time.wait(150)
        assert answers(s, RECORD, "TXT") == value


def test_a_cluster_that_returns_without_the_field_neither_overwrites_nor_deletes() -> None:
    return_without_the_field("route53")


@pytest.mark.parametrize("provider", repeated(OTHERS))
def test_a_cluster_returns_without_the_field_at_other_providers(provider: str) -> None:
    return_without_the_field(provider)


def return_without_the_field(provider: str) -> None:
    with Simulation(provider, clusters=2) as s:
        publish(s, "www", "mail")
        s.machine.kill("engine", down_for=200)
        s.green.roles.join()
        for name, series in (("mail", 1), ("www", 2)):
            s.green.tenants.create("team-a", name, "A", series=series)
        s.time.wait(30)
        s.green.roles.activate()
        s.time.wait(200)
        assert (answers(s), status(s).partition(":")[0]) == (["192.0.2.1"], "ProviderConflict")
        s.tenants.delete(*s.claims)
        s.time.wait(90)
        assert (answers(s), answers(s, "mail")) == (["192.0.2.1"], ["192.0.1.1"])
        s.roles.join()
        s.time.wait(90)
        assert (s.roles.status["role"], answers(s, "mail")) == ("Passive", ["192.0.1.1"])
