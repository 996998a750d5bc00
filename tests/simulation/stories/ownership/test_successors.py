"""Stories about a record that stays until its successor can be created."""

import pytest

from tests.simulation.helpers import (
    WWW,
    answers,
    publish,
    repeated_everywhere,
    status,
    successors,
    with_ids,
)
from tests.simulation.simulation import Simulation


@repeated_everywhere
@pytest.mark.parametrize("obstacle", ["a stranger's record", "another RecordSet", "a refusal"])
def test_a_record_stays_while_its_successor_cannot_be_created(provider: str, obstacle: str) -> None:
    with Simulation(provider) as s:
        if obstacle == "another RecordSet":
            s.tenants.create("team-b", "www", "TXT")
        publish(s, "www")
        if obstacle == "a stranger's record":
            s.stranger.write("put", "www", "AAAA")
        if obstacle == "a refusal":
            s.provider.refuse("www", 200)
        s.owner.ask_for_comparison()
        s.time.wait(5)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(20)
        if obstacle != "a refusal" or s.world.provider.dialect.traits.atomic:
            assert answers(s) == ["192.0.1.1"]
            assert successors(s) == {WWW: "team-a/www-cname"}
        s.time.wait(200)
        s.stranger.write("delete", "www", "AAAA")
        s.tenants.delete("team-b/www-txt")
        s.owner.ask_for_comparison()
        s.time.wait(120)
        assert (s.claims, answers(s, type_="CNAME")) == (["team-a/www-cname"], ["host-2-1.example.net"])


@pytest.mark.sample(2)
@pytest.mark.parametrize("obstacle", ["a stranger's record", "another RecordSet"])
@pytest.mark.parametrize("cause", ["the Zone refuses it", "it is deleted", "the Zone is deleted", "the namespace goes"])
def test_nothing_waits_for_a_successor_that_does_not_count(obstacle: str, cause: str) -> None:
    with Simulation("rfc2136") as s:
        if obstacle == "another RecordSet":
            s.tenants.create("dns", "www", "TXT")
        else:
            s.stranger.write("put", "www", "TXT")
        publish(s, "www")
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(20)
        assert answers(s)
        {
            "the Zone refuses it": lambda: s.owner.allow("mail"),
            "it is deleted": lambda: s.tenants.delete("team-a/www-cname"),
            "the Zone is deleted": s.owner.delete_zone,
            "the namespace goes": lambda: s.tenants.delete_namespace("team-a"),
        }[cause]()
        s.time.wait(20)
        assert (WWW in s.claims, answers(s)) == (False, [])


def test_a_successor_in_a_slice_that_the_engine_has_not_seen_leaves_no_gap() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www", "api")
        s.machine.delay_watch("engine", "ZoneUnitSlice", 100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(5)
        assert answers(s, type_="CNAME")


@with_ids
@pytest.mark.parametrize("size", [1, 12])
def test_a_record_that_a_stranger_adds_survives_edit_handover_and_deletion(provider: str, size: int) -> None:
    with Simulation(provider) as s:
        publish(s, "www", size=size)
        s.stranger.write("add", "www", "A")
        s.time.wait(800)
        assert status(s).startswith("ProviderConflict")
        s.tenants.edit(WWW, series=2)
        s.tenants.replace(WWW, "A", pause=5)
        s.time.wait(60)
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        assert (s.claims, answers(s)) == ([], ["192.0.9.1"])


def test_core_does_not_act_on_a_deletion_before_its_watch_shows_the_successor() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.stranger.write("edit", "www", "A")
        s.machine.delay_watch("core", "RecordSet", 100)
        s.tenants.replace(WWW, "CNAME")
        s.owner.ask_for_comparison()
        s.time.wait(50)
        assert answers(s)


def test_a_handover_that_is_refused_while_a_stranger_adds_a_record_leaves_no_orphan() -> None:
    with Simulation("ids-only") as s:
        publish(s, "www", size=2)
        s.provider.refuse("www", 5)
        s.stranger.write_at_call("add", "write", after=False)
        s.tenants.replace(WWW, "A")
        s.time.wait(60)
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        assert answers(s) == ["192.0.9.1"]


def test_a_record_that_stays_and_blocks_a_cname_keeps_the_others_that_the_cname_would_replace() -> None:
    with Simulation("rfc2136", deletes_zones=True) as s:
        s.tenants.create("dns", "mail", "AAAA", series=1, size=12, twin="")
        s.tenants.create("team-a", "www", "TXT", series=3, size=2, twin="-b")
        s.time.wait(60)
        s.tenants.create("team-a", "www", "AAAA", series=2, size=2, twin="")
        s.tenants.delete("team-a/www-txt-b")
        s.time.wait(90)
        s.tenants.create("team-a", "www", "A", series=3, size=3, twin="")
        s.tenants.create("team-a", "www", "CNAME", series=2, size=2, twin="")
        s.tenants.delete("team-a/www-aaaa")
        s.tenants.replace("team-a/www-a", "TXT", series=2, pause=15)
        s.tenants.create("team-a", "www", "AAAA", series=3, size=1, twin="-b")
        s.time.wait(5)
        s.tenants.delete("team-a/www-aaaa-b")
        s.provider.refuse("www", 200)
        s.tenants.create("team-a", "www", "AAAA", series=2, size=1, twin="")
        s.tenants.replace("team-a/www-aaaa", "AAAA", series=2, pause=15)
        s.stranger.write("put", "www", "A", series=9, new_version=True)
        s.time.wait(7200)
        s.tenants.replace("team-a/www-txt", "CNAME", series=1, pause=1)


def test_a_value_that_a_successor_keeps_and_a_stranger_deletes_comes_back() -> None:
    with Simulation("cloudflare") as s:
        s.time.wait(800)
        s.machine.kill_at("write", after=False, skip=0, down_for=1)
        s.machine.replace_leader("write", skip=2, frozen_for=16)
        s.tenants.create("team-a", "www", "NS", series=1, size=12, twin="")
        s.time.wait(40)
        s.tenants.replace("team-a/www-ns", "NS", series=1, pause=0.02)
        s.time.wait(5)
        s.stranger.write("delete-one", "www", "NS", series=9, new_version=True)
        s.time.wait(90)
        assert status(s, "team-a/www-ns-b").startswith("Programmed")


def test_a_record_stays_for_a_successor_that_only_the_live_ledger_shows() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www", "api")
        s.machine.delay_watch("engine", "ZoneUnitSlice", 100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(200)
        assert (answers(s), answers(s, "www", "CNAME")) == ([], ["host-2-1.example.net"])


def test_a_late_handover_that_only_drops_a_value_leaves_the_other_one_ours() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www", size=2)
        s.machine.replace_leader("write", frozen_for=25)
        s.tenants.replace(WWW, "A", series=1)
        s.time.wait(5)
        s.stranger.write("edit", "www", "A")
        s.time.wait(90)
        assert answers(s) == ["192.0.1.1"]


def test_a_successor_waits_if_a_retain_without_permission_interrupts_the_handover() -> None:
    with Simulation("rfc2136") as s:
        s.owner.allow_retain(allowed=False)
        publish(s, "www", "api")
        s.tenants.create("team-a", "www", "A", series=2, twin="-b")
        s.time.wait(15)
        s.tenants.delete(WWW)
        s.time.wait(0.035)
        s.tenants.retain(WWW)
        s.time.wait(60)
        assert "until one of the two is deleted" in status(s, "team-a/www-a-b")
        assert answers(s) == ["192.0.1.1"]


def test_no_deletion_waits_for_a_deleted_successor_that_may_not_be_retained() -> None:
    with Simulation("no-promises") as s:
        s.tenants.create("team-a", "shop", "A", series=1, size=3, twin="")
        s.tenants.create("team-b", "shop", "AAAA", series=1, size=12, twin="-b")
        s.tenants.replace("team-a/shop-a", "A", series=1, pause=0.02)
        s.tenants.replace("team-b/shop-aaaa-b", "AAAA", series=2, pause=0.02)
        s.tenants.replace("team-b/shop-aaaa", "CNAME", series=1, pause=15)
        s.tenants.retain("team-a/shop-a-b", policy="Retain")
        s.tenants.replace("team-a/shop-a-b", "AAAA", series=2, pause=0)
        s.time.wait(40)
        s.owner.allow_retain(allowed=False)
        s.tenants.move("team-b/shop-cname", "dns")


def test_a_record_stays_while_a_namesake_of_its_successor_has_the_key_in_the_ledger() -> None:
    """After the lost answer, the earlier `app-0` cannot move to another key until the provider's reads catch up."""
    with Simulation("route53", deletes_zones=True) as s:
        s.provider.list_in_pages(1)
        s.gitops.commit(
            {
                "team-a/app-0": ("any", "CNAME", 2),
                "team-a/app-1": ("mail", "A", 2),
                "team-a/app-2": ("apex", "A", 2),
                "team-a/app-3": ("www", "TXT", 1),
            }
        )
        s.owner.pause()
        s.gitops.commit({"team-a/app-3": None, "team-a/app-2": None, "team-a/app-0": None})
        s.gitops.commit({"team-a/app-1": None, "team-a/app-3": None})
        s.gitops.commit({"team-a/app-3": ("apex", "CNAME", 3), "team-b/app-3": ("api", "CNAME", 1)})
        s.gitops.sync(prunes_first=False, force=True, pause=0)
        s.owner.resume()
        s.gitops.commit(
            {
                "team-b/app-3": ("www", "AAAA", 1),
                "team-a/app-2": ("mail", "CNAME", 3),
                "team-a/app-0": ("mail", "AAAA", 2),
            }
        )
        s.gitops.sync(prunes_first=True, force=False, pause=0.1)
        s.gitops.commit({"team-b/app-1": ("any", "CNAME", 3), "team-a/app-0": ("mail", "TXT", 3)})
        s.gitops.revert()
        s.gitops.sync(prunes_first=False, force=True, pause=0)
        s.provider.lag(200)
        s.owner.pause()
        s.gitops.commit({"team-a/app-0": None})
        s.gitops.sync(prunes_first=True, pause=5)
        s.provider.lose_answer()
        s.owner.resume()
        s.time.wait(60)
        s.time.wait(60)
        s.gitops.commit(
            {"team-a/app-2": ("apex", "TXT", 3), "team-a/app-0": ("apex", "TXT", 3), "team-a/app-1": ("apex", "A", 3)}
        )
        s.gitops.sync(prunes_first=False, force=True, pause=0)
        s.time.wait(40)
        s.gitops.commit({"team-a/app-2": None, "team-b/app-1": ("apex", "TXT", 1)})
        s.gitops.sync(prunes_first=False, force=False, pause=0)
        s.time.wait(90)
        s.owner.confirm()
