"""Stories about a shared hosted zone. The judge checks each; the assertions add what a user sees."""

from libdnsapi.api.names import SHARED_TAG
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.groups.members import BLUE, GREEN, members
from tests.simulation.stories.zones.sharing import join


def test_a_second_cluster_adopts_nothing_without_permission() -> None:
    with Simulation("route53", clusters=2) as s:
        publish(s, "www")
        join(s)
        s.green.tenants.adopt("dns", "www", "A")  # a team needs the permission in any zone
        s.time.wait(90)
        assert status(s.green, "dns/www-a").startswith("ProviderConflict")


def test_a_cluster_that_returns_from_an_outage_leaves_the_record_of_its_successor_alone() -> None:
    with Simulation("route53", clusters=2) as s:
        publish(s, "www")
        join(s)
        s.machine.kill("engine", down_for=700)
        s.green.owner.allow_adoption(allowed=True)
        s.green.tenants.adopt("team-a", "www", "A")
        s.time.wait(90)
        s.green.tenants.edit(WWW, series=2)
        s.time.wait(800)
        assert status(s).startswith("ProviderConflict")
        s.tenants.delete(WWW)
        s.time.wait(90)
        assert (s.claims, answers(s)) == ([], ["192.0.2.1"])


def test_a_zone_stays_that_got_its_tag_after_the_last_comparison() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(90)
        s.owner.share()
        s.time.wait(10)
        s.owner.delete_zone()
        s.time.wait(90)
        assert s.world.zone.id


def test_blue_and_green_shift_their_weights_and_leave_separately() -> None:
    with Simulation("route53", clusters=2) as s:
        s.tenants.join(BLUE, weight=100)
        s.time.wait(90)
        join(s)
        s.green.tenants.join(GREEN, series=2, weight=0)
        s.time.wait(60)
        s.green.tenants.route(GREEN, weight=100)
        s.tenants.route(BLUE, weight=0)
        s.time.wait(60)
        assert members(s) == {"blue": (300, 0), "green": (300, 100)}
        s.tenants.delete(BLUE)
        s.time.wait(60)
        assert members(s) == {"green": (300, 100)}


def test_a_deletion_from_before_the_tag_is_not_repeated_for_foreign_content() -> None:
    with Simulation("route53", clusters=2) as s:
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        s.machine.kill("engine", down_for=7200)
        s.owner.edit_class(tags={SHARED_TAG: "true"})
        s.machine.kill_at("write", after=True, down_for=1)
        s.stranger.write("add", "www", "A")
        s.tenants.delete("team-a/www-a")
        s.time.wait(7400)
        assert answers(s) == ["192.0.1.1", "192.0.9.1"]


def test_a_read_that_no_process_receives_does_not_show_the_tag() -> None:
    with Simulation("route53", deletes_zones=True, clusters=2) as s:
        s.time.wait(40)
        s.machine.kill("engine", down_for=700)
        s.machine.replace_leader("read", skip=3, frozen_for=16)
        s.machine.kill_at("read", after=True, skip=0, down_for=1)
        s.provider.lose_answer()
        s.provider.throttle("read", skip=0)
        s.owner.edit_class(tags={"appthrust.io/shared": "true"})
        s.time.wait(800)
        assert s.world.zone.tags["appthrust.io/shared"] == "true"


def test_a_zone_stays_that_got_its_tag_while_its_deletion_waited() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(90)
        s.owner.pause()
        s.owner.delete_zone()
        s.time.wait(20)
        s.owner.share()
        s.time.wait(10)
        s.owner.resume()
        s.time.wait(90)
        assert s.world.zone.id


def test_an_unsent_edit_keeps_its_record_if_the_zone_becomes_shared_during_an_outage() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.machine.kill("engine", down_for=60)
        s.tenants.edit(WWW, series=2)
        s.owner.share()
        s.time.wait(200)
        edited = answers(s)
        s.tenants.delete(WWW)
        s.time.wait(90)
        assert (edited, answers(s)) == (["192.0.2.1"], [])


def test_a_waiting_record_stays_if_another_cluster_has_adopted_and_edited_it() -> None:
    with Simulation("route53", clusters=2, protected=True) as s:
        publish(s, "www", "api")
        join(s)
        s.tenants.delete(*s.claims)
        s.green.owner.allow_adoption(allowed=True)
        s.green.tenants.adopt("team-a", "www", "A")
        s.green.tenants.create("team-a", "api", "A", series=2)
        s.time.wait(90)
        assert answers(s, "api") == ["192.0.1.1"]
        s.green.tenants.edit(WWW, series=2)
        s.time.wait(1000)
        assert (s.waiting, answers(s), answers(s, "api")) == ([], ["192.0.2.1"], ["192.0.2.1"])
