"""An answer of the provider no longer holds, so the engine asks again."""

from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation


def test_a_hidden_zone_goes_with_its_zone_object() -> None:
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.time.wait(90)
        s.account.hide_zone(100)
        s.owner.delete_zone()
        s.time.wait(200)
        assert not s.world.zone.id


def test_a_refused_record_set_is_tried_again_if_it_is_recreated_while_the_controller_is_down() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.provider.refuse("www", 100)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        s.machine.kill("engine", down_for=700)
        s.tenants.delete(WWW)
        s.time.wait(60)
        s.tenants.apply_again(WWW)
        s.time.wait(700)
        assert answers(s) == ["192.0.1.1"]


def test_a_refused_edit_is_tried_again_if_its_record_set_is_recreated() -> None:
    with Simulation("cloudflare", protected=True) as s:
        publish(s, "www")
        s.provider.refuse("www", 30)
        s.tenants.edit(WWW, series=2)
        s.time.wait(60)
        s.tenants.delete(WWW)
        s.time.wait(60)
        s.tenants.apply_again(WWW)
        s.time.wait(10)
        assert answers(s) == ["192.0.2.1"]


def test_a_record_that_a_stranger_edits_and_deletes_while_reads_lag_is_not_put_back() -> None:
    with Simulation("ids-only") as s:
        publish(s, "www", "api")
        s.provider.lag(200)
        s.stranger.write("edit", "www", "A")
        s.tenants.edit("team-a/api-a", series=2)
        s.time.wait(45)
        s.stranger.write("delete", "www", "A")
        s.time.wait(45)
        s.machine.kill("engine")
        s.tenants.edit(WWW, size=2)
        s.time.wait(150)
        assert answers(s) == ["192.0.1.1", "192.0.1.2"]


def test_a_record_that_a_stranger_edits_and_then_deletes_during_its_repair_is_not_put_back() -> None:
    with Simulation("ids-only", protected=True) as s:
        s.tenants.create("team-a", "mail", "CNAME")
        s.time.wait(5)
        s.provider.lag(2)
        s.stranger.write_at_call("delete-one", "write", after=False, type_="", series=9)
        s.stranger.write_at_call("edit", "read", after=True, type_="", series=9)
        s.time.wait(800)
        assert answers(s, "mail", "CNAME") == ["host-1-1.example.net"]
