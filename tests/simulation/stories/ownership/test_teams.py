"""Stories about several teams at one name. The judge checks each; the assertions add who ends up with the name."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import keep
from tests.simulation.world.world import ZONE


@pytest.mark.parametrize(("provider", "protected"), [("route53", False), ("route53", True), ("cloudflare", True)])
def test_a_moved_name_passes_a_forgotten_record_set(provider: str, *, protected: bool) -> None:
    with Simulation(provider, protected=protected) as s:
        publish(s, "www")
        before = answers(s)
        s.tenants.create("team-c", "www", "A", series=2)
        s.time.wait(10)
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(10)
        assert status(s, "team-b/www-a").startswith("Programmed")
        assert (WWW in s.claims, answers(s)) == (False, before)


def test_the_addresses_of_a_name_move_together() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-a", "www", "AAAA")
        publish(s, "www")
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(10)
        assert WWW in s.claims
        s.tenants.hand_over("team-a/www-aaaa", "team-b")
        s.time.wait(10)
        assert [status(s, claim)[:10] for claim in s.claims] == ["Programmed"] * 2


def test_a_group_moves_whole() -> None:
    with Simulation("route53", protected=True) as s:
        members = ("team-a/www-a-blue", "team-a/www-a-green")
        for member in members:
            s.tenants.join(member, weight=1)
        s.time.wait(90)
        for member in members:
            s.tenants.hand_over(member, "team-b")
            s.time.wait(10)
        assert [(claim[:6], status(s, claim)[:10]) for claim in s.claims] == [("team-b", "Programmed")] * 2


def test_another_namespace_adds_no_address_until_the_waiting_record_is_gone() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.create("team-b", "www", "AAAA")
        s.time.wait(30)
        s.tenants.delete(WWW)
        s.time.wait(200)
        assert not answers(s, type_="AAAA")
        s.time.wait(250)
        assert (answers(s), answers(s, type_="AAAA")) == ([], ["2001:db8::1:1"])


def test_a_tenant_gets_no_unmanaged_record_by_adopting_or_moving_it() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("dns", "www", "A")
        s.time.wait(90)
        s.tenants.abandon("dns/www-a")
        s.time.wait(30)
        s.tenants.adopt("team-a", "www", "A")
        s.time.wait(30)
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(30)
        s.tenants.edit("team-b/www-a", series=2)
        s.time.wait(90)
        assert answers(s) == ["192.0.1.1"]


def test_a_record_set_that_returns_cannot_move_a_strangers_replacement() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(10)
        s.stranger.write("put", "www", "A")
        theirs = answers(s)
        s.machine.delay_watch("engine", "ZoneUnit", 8)
        s.tenants.apply_again(WWW)
        s.time.wait(1)
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(40)
        s.tenants.edit("team-b/www-a", series=2)
        s.time.wait(30)
        assert answers(s) == theirs


def test_a_moved_copy_reports_its_conflict() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.create("team-b", "www", "A")
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(30)
        assert status(s, "team-b/www-a").startswith("ProviderConflict")


@pytest.mark.parametrize(("type_", "namespace"), [("TXT", "team-c"), ("AAAA", "team-b")])
def test_each_type_of_a_name_reaches_its_new_namespace_without_a_gap(type_: str, namespace: str) -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-a", "www", type_)
        publish(s, "www")
        s.tenants.delete(*s.claims)
        s.tenants.create("team-b", "www", "A")
        s.tenants.create(namespace, "www", type_)
        s.time.wait(330)
        assert [status(s, claim)[:10] for claim in s.claims] == ["Programmed"] * 2


def test_a_namespace_that_takes_one_type_still_waits_for_the_next() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-a", "www", "TXT")
        publish(s, "www")
        s.tenants.delete(WWW)
        for type_ in ("A", "TXT"):
            s.tenants.create("team-b", "www", type_, series=2)
        s.provider.refuse("www", 400)
        s.time.wait(350)
        s.tenants.delete("team-a/www-txt")
        s.time.wait(10)
        s.tenants.apply_again("team-a/www-txt")
        s.time.wait(10)
        assert status(s, "team-a/www-txt").startswith("Programmed")


@pytest.mark.parametrize("twin", ["", "-b"])
def test_a_kept_record_waits_for_its_namespace_and_for_no_other(twin: str) -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(10)
        s.tenants.create("team-c", "www", "A", series=2)
        s.tenants.create("team-c", "www", "AAAA")
        assert "heldDeletions" in s.world.api.read(ZONES, ZONE)["status"]
        keep(s)
        s.time.wait(600)
        assert not {"heldDeletions", "waitingDeletions"} & s.world.api.read(ZONES, ZONE)["status"].keys()
        assert (answers(s), answers(s, "api"), answers(s, type_="AAAA")) == (["192.0.1.1"], ["192.0.1.1"], [])
        s.tenants.create("team-a", "www", "A", twin=twin)
        s.time.wait(30)
        assert status(s, WWW + twin).startswith("Programmed")


@pytest.mark.parametrize("stays_protected", [True, False])
def test_a_kept_record_outlasts_another_use_of_its_object_name(*, stays_protected: bool) -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        spec = s.world.api.read(RECORD_SETS, ObjectKey.parse(WWW))["spec"]
        s.tenants.delete(WWW)
        s.time.wait(10)
        keep(s)
        if not stays_protected:
            s.owner.unprotect()
            s.time.wait(10)
        s.tenants.put(ObjectKey.parse(WWW), {**spec, "name": "api"})
        s.time.wait(600)
        assert answers(s) == answers(s, "api") == ["192.0.1.1"]


def test_a_record_that_may_not_be_retained_is_kept_for_its_namespace() -> None:
    with Simulation("route53", protected=True) as s:
        s.owner.allow_retain(allowed=False)
        publish(s, "www")
        s.tenants.abandon(WWW)
        s.time.wait(10)
        s.owner.keep()
        s.time.wait(400)
        assert not s.claims
        publish(s, "www")
        assert status(s).startswith("Programmed")


def test_a_deleted_zone_goes_and_leaves_the_kept_records() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(10)
        s.owner.delete_zone()
        s.time.wait(10)
        keep(s)
        s.time.wait(400)
        assert (s.world.api.read(ZONES, ZONE), answers(s)) == (None, ["192.0.1.1"])
