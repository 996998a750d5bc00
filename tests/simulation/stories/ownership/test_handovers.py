"""Without protection, a name goes to another namespace without a gap, and a blocked change can be reverted."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.helpers import WWW, answers, publish, repeated_everywhere, status
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.ownership.contests import CNAME, block_a_change, contest
from tests.simulation.world.process import MOST_DELETIONS

OLD, NEW = ["192.0.1.1"], ["192.0.2.1"]


def writes(s: Simulation) -> int:
    return sum(map(len, s.world.judge.ownership.written_at.values()))


@repeated_everywhere
@pytest.mark.parametrize("type_", ["A", "CNAME"])
def test_another_namespace_replaces_a_deleted_record_at_once(provider: str, type_: str) -> None:
    with Simulation(provider) as s:
        contest(s, type_)
        s.tenants.delete(WWW)
        s.time.wait(5)
        assert answers(s, type_=type_) == (NEW if type_ == "A" else ["host-2-1.example.net"])
        s.time.wait(90)
        assert (s.claims, s.waiting) == ([f"team-b/www-{type_.lower()}"], [])


def test_equal_content_goes_to_another_namespace_without_a_write() -> None:
    with Simulation("rfc2136") as s:
        contest(s, series=1)
        s.tenants.delete(WWW)
        s.time.wait(5)
        assert (status(s, "team-b/www-a").startswith("Programmed"), writes(s)) == (True, 1)


def test_the_host_of_a_deleted_ingress_goes_to_another_namespace_without_a_write() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        for source in ("Ingress/team-a/web", "Ingress/team-b/api"):
            s.teams.apply(source, balancer="dual")
            s.time.wait(90)
        before = dict(s.world.zone.records)
        s.teams.delete("Ingress/team-a/web")
        s.time.wait(400)
        assert ({claim.partition("/")[0] for claim in s.claims}, s.world.zone.records) == ({"team-b"}, before)


@pytest.mark.parametrize("pace", [0, 0.02, 0.1, 0.4])
def test_a_cname_of_another_namespace_replaces_two_records(pace: float) -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("team-a", "www", "AAAA")
        contest(s, "CNAME")
        s.tenants.delete_namespace("team-a", pace=pace)
        s.time.wait(10)
        assert (s.claims, answers(s, type_="CNAME")) == (["team-b/www-cname"], ["host-2-1.example.net"])


@pytest.mark.parametrize("obstacle", ["a stranger's record", "another RecordSet"])
def test_a_blocked_successor_in_another_namespace_keeps_nothing_alive(obstacle: str) -> None:
    with Simulation("rfc2136") as s:
        if obstacle == "another RecordSet":
            s.tenants.create("dns", "www", "TXT")
        else:
            s.stranger.write("put", "www", "TXT")
        contest(s, "CNAME")
        s.tenants.delete(WWW)
        s.time.wait(5)
        assert (WWW in s.claims, s.waiting, answers(s)) == (False, [], [])


def test_a_record_set_stays_during_a_paused_handover_and_can_still_retain() -> None:
    with Simulation("rfc2136") as s:
        contest(s)
        s.owner.pause()
        s.time.wait(15)
        s.tenants.delete(WWW)
        s.time.wait(15)
        assert "paused" in status(s)
        s.tenants.retain(WWW)
        s.time.wait(15)
        s.owner.resume()
        s.time.wait(60)
        assert (WWW in s.claims, answers(s)) == (False, OLD)


def test_a_held_record_goes_to_another_namespace_only_after_the_confirmation() -> None:
    with Simulation("rfc2136") as s:
        publish(s, *(f"n{number}" for number in range(MOST_DELETIONS)))
        contest(s)
        s.tenants.delete_namespace("team-a")
        s.time.wait(400)
        assert (answers(s), "Deletion held" in status(s)) == (OLD, True)
        s.owner.confirm()
        s.time.wait(10)
        assert (answers(s), s.claims) == (NEW, ["team-b/www-a"])


@pytest.mark.parametrize("provider", repeated(["route53", "cloudflare", "azure"]))
@pytest.mark.parametrize("obstacle", ["a stranger's record", "another RecordSet"])
@pytest.mark.parametrize(("prunes_first", "seconds"), [(False, 5), (True, 1000)])
def test_the_revert_of_a_blocked_change_keeps_the_record(
    provider: str, obstacle: str, seconds: int, *, prunes_first: bool
) -> None:
    with Simulation(provider) as s:
        block_a_change(s, obstacle)
        before = writes(s)
        s.time.wait(seconds)
        s.gitops.revert()
        s.gitops.sync(prunes_first=prunes_first, pause=5)
        s.time.wait(1000)
        assert (answers(s), status(s).startswith("Programmed"), writes(s)) == (OLD, True, before)


def test_a_record_goes_soon_after_its_blocked_successor() -> None:
    with Simulation("rfc2136") as s:
        block_a_change(s)
        s.time.wait(60)
        assert (s.claims, s.waiting) == ([CNAME], [WWW])
        s.gitops.uninstall()
        s.time.wait(20)
        assert (s.claims, s.waiting, answers(s)) == ([], [], [])


def test_a_record_is_handed_over_although_its_name_has_another_change_on_its_way() -> None:
    with Simulation("cloudflare") as s:
        contest(s)
        s.tenants.replace(WWW, "TXT", pause=0.02)
        s.time.wait(20)
        assert answers(s) == NEW


def test_another_namespaces_ds_without_a_delegation_keeps_nothing_alive() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(90)
        s.tenants.create("team-b", "www", "DS")
        s.tenants.delete(CNAME)
        s.time.wait(5)
        assert answers(s, type_="CNAME") == []


def test_core_rests_if_a_zone_is_paused_while_a_handover_waits_for_the_missing_zone() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(10)
        s.account.hide_zone(900)
        s.tenants.delete("team-a/www-a")
        s.time.wait(10)
        s.owner.pause()
        s.time.wait(3)
        assert s.world.judge.last_write < s.world.zone.now - 0.5


@pytest.mark.parametrize(
    ("obstacle", "left"), [("a stranger's value", ["192.0.9.1"]), ("a refusal", []), ("denied writes", OLD)]
)
def test_a_blocked_hand_over_comes_to_rest_although_the_old_record_set_is_back(obstacle: str, left: list[str]) -> None:
    """A refused successor extends no delay. Only denied writes keep the hand-over open."""
    with Simulation("cloudflare", protected=True) as s:
        contest(s)
        s.tenants.delete(WWW)
        s.time.wait(5)
        if obstacle == "a refusal":
            s.provider.refuse("www", 900)
        elif obstacle == "denied writes":
            s.provider.deny(900, "write")
        else:
            s.stranger.write("add", "www", "A")
        s.time.wait(400)
        s.tenants.apply_again(WWW)
        s.time.wait(30)
        s.owner.end_wait()
        s.time.wait(10)
        assert s.world.judge.last_write < s.world.zone.now - 5
        assert answers(s) == left


@pytest.mark.parametrize("ends_wait", [False, True])
def test_a_record_that_is_kept_during_a_blocked_hand_over_stays_when_the_successor_goes(ends_wait: bool) -> None:
    with Simulation("route53", protected=True, most_deletions=100) as s:
        contest(s)
        publish(s, "api")
        s.provider.deny(450, "write")
        s.tenants.delete(WWW)
        s.time.wait(400)
        s.tenants.delete("team-a/api-a")
        s.time.wait(10)
        s.owner.keep()
        s.time.wait(60)
        s.machine.kill_at("core", after=True, down_for=40)
        if ends_wait:
            s.owner.end_wait()
        s.tenants.delete("team-b/www-a")
        s.time.wait(800)  # until the controller has tried to write again
        assert answers(s) == OLD


def test_a_hand_over_waits_for_a_second_successor_that_enters_another_ledger_object() -> None:
    """The other names keep core busy, so that the AAAA enters the ledger one pass before the A."""
    with Simulation("route53", protected=True, most_deletions=100) as s:
        s.tenants.create("team-a", "mail", "CNAME")
        s.tenants.create("team-a", "shop", "A")
        s.tenants.create("team-a", "blog", "A")
        s.tenants.create("team-a", "docs", "TXT")
        s.tenants.create("team-a", "chat", "A")
        s.time.wait(30)
        s.tenants.create("team-b", "mail", "A", series=2)
        s.tenants.create("team-b", "mail", "AAAA", series=3)
        s.tenants.create("team-b", "blog", "A", series=3)
        s.tenants.create("team-b", "docs", "TXT", series=3)
        s.tenants.create("dns", "chat", "CNAME", series=3)
        s.tenants.delete_at_once("team-a/mail-cname")
        s.tenants.delete("team-a/shop-a", "team-a/blog-a", "team-a/docs-txt")
        s.tenants.delete_at_once("team-a/chat-a")
        s.time.wait(15)
        s.owner.confirm()
        s.time.wait(5)
        assert (answers(s, "mail"), answers(s, "mail", "AAAA")) == (NEW, ["2001:db8::3:1"])
