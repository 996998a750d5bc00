"""Of a record that has waited without a RecordSet, only the values that we wrote or adopted are ours."""

from unittest.mock import patch

from tests.simulation.helpers import WWW, answers, publish, status, with_ids
from tests.simulation.simulation import Simulation


def test_a_strangers_value_stays_in_a_waiting_record_whose_repair_broke_off() -> None:
    with Simulation("bridge", protected=True) as s:
        publish(s, "www", size=3)
        s.stranger.write("add", "www", "A")
        s.bridge.break_write(after=1)
        s.owner.ask_for_comparison()
        s.time.wait(10)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert "192.0.9.1" in answers(s)


def test_a_record_that_a_stranger_edits_after_a_lost_deletion_stays() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.owner.protect("0s")
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(120)
        s.machine.kill_at("write", after=False, skip=0, down_for=1)
        s.tenants.delete(WWW)
        s.time.wait(0.3)
        s.stranger.write("edit", "www", "A", series=9, new_version=True)
        s.time.wait(15)
        s.time.wait(60)
        assert "192.0.9.1" in answers(s)


def test_a_strangers_value_stays_in_a_replaced_record_whose_last_edit_was_never_seen() -> None:
    with Simulation("cloudflare", protected=True) as s:
        publish(s, "www")
        s.stranger.write_at_call("delete-one", "write", after=True, type_="", series=9)
        s.tenants.edit(WWW, series=1, size=12, ttl=300)
        s.time.wait(40)
        s.stranger.write("edit", "www", "A", series=9, new_version=True)
        s.tenants.replace(WWW, "CNAME", series=1, pause=1)
        s.time.wait(800)
        assert "192.0.9.1" in answers(s)


def test_a_waiting_record_from_which_a_stranger_removed_a_value_is_left_to_them() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www", size=2)
        s.tenants.delete(WWW)
        s.time.wait(30)
        s.stranger.write("delete-one", "www", "A")
        s.time.wait(400)
        assert answers(s) == ["192.0.1.2"]


def test_a_record_goes_although_a_stranger_removed_a_value_while_its_edit_was_paused() -> None:
    with Simulation("ids-only", protected=True) as s:
        publish(s, "www", size=3)
        s.owner.pause()
        s.tenants.edit(WWW, series=3, size=2, ttl=300)
        s.stranger.write("delete-one", "www", "A", series=9, new_version=True)
        s.time.wait(5)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.owner.resume()
        s.time.wait(400)
        assert answers(s) == []


@with_ids
def test_the_rest_of_a_record_goes_although_its_mark_is_from_an_earlier_release(provider: str) -> None:
    with Simulation(provider, protected=True) as s:
        with patch("libdnsapi.engine.zone.plan.evidence.record.pack_records", return_value=""):
            publish(s, "www", size=3)
        s.tenants.delete(WWW)
        s.time.wait(30)
        s.stranger.write("delete-one", "www", "A")
        s.time.wait(400)
        assert answers(s) == []


def test_the_remains_of_an_edit_that_broke_off_go_after_the_delay() -> None:
    with Simulation("bridge", protected=True) as s:
        publish(s, "www", size=3)
        s.bridge.break_write(after=1)
        s.machine.kill_at("write", after=True)
        s.tenants.edit(WWW, series=2, size=3)
        s.time.wait(10)
        assert answers(s) == ["192.0.1.2", "192.0.1.3"]
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert answers(s) == []


def test_a_strangers_value_stays_in_a_waiting_record_whose_repair_broke_off_in_a_crash() -> None:
    with Simulation("bridge", protected=True) as s:
        publish(s, "www", size=3)
        s.stranger.write("add", "www", "A")
        s.bridge.break_write(after=1)
        s.machine.kill_at("write", after=True)
        s.owner.ask_for_comparison()
        s.time.wait(10)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert "192.0.9.1" in answers(s)


def test_an_inherited_record_goes_with_a_successor_that_never_wrote_its_own_values() -> None:
    with Simulation("bridge", protected=True) as s:
        publish(s, "www")
        s.provider.throttle("write")
        s.provider.throttle("write")
        s.tenants.replace(WWW, "A")
        s.time.wait(3)
        s.tenants.delete_at_once(f"{WWW}-b")
        assert answers(s) == ["192.0.1.1"]
        s.time.wait(400)
        assert answers(s) == []


def test_a_deleted_record_set_whose_late_write_met_a_strangers_value_keeps_nobody_waiting() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.owner.protect("1m")
        s.time.wait(30)
        s.tenants.create("team-b", "shop", "A", series=2)
        s.time.wait(30)
        s.tenants.create("team-a", "shop", "A")
        s.time.wait(30)
        s.provider.apply_late(20)
        s.tenants.replace("team-b/shop-a", "A", series=1, pause=0.02)
        s.time.wait(1)
        s.stranger.write("add", "shop", "A")
        s.time.wait(0.3)
        s.tenants.recreate("team-b/shop-a-b", "api")
        s.time.wait(300)
        assert answers(s, "shop") == ["192.0.9.1"]
        assert status(s, "team-a/shop-a").startswith("ProviderConflict")
