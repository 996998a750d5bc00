"""Stories about the markers of a record that dnsapi deletes during a migration. The judge checks each."""

import pytest

from tests.simulation.actors.contents import marker
from tests.simulation.helpers import OURS, THEIRS, WWW, answers, everywhere, repeated_everywhere, status
from tests.simulation.simulation import Simulation
from tests.simulation.world.process import MOST_DELETIONS
from tests.simulation.world.providers import PROVIDERS

BLUE = [marker("blue")]
elsewhere = pytest.mark.parametrize("provider", [name for name in PROVIDERS if name != "route53"])


def migrated(provider: str, *names: str) -> Simulation:
    """Return a zone in which a team has taken these names, or www, over from the deployment "blue"."""
    s = Simulation(provider)
    s.time.wait(5)
    for name in names or ["www"]:
        s.external_dns.publish("blue", name, "A")
    s.migrations.permit("blue")
    s.owner.ask_for_comparison()
    s.time.wait(30)
    for name in names or ["www"]:
        s.tenants.take_over(f"team-a/{name}-a", owner="blue")
    s.time.wait(90)
    return s


def markers(s: Simulation, name: str = "a-www") -> list[str]:
    return answers(s, name, "TXT")


def make_by_hand_after_a_deletion(provider: str) -> None:
    with migrated(provider) as s:
        assert (answers(s), markers(s)) == (OURS, BLUE)
        s.tenants.delete(WWW)
        s.time.wait(120)
        s.stranger.write("put", "www", "A")
        s.tenants.take_over("team-b/www-a", owner="blue", series=2)
        s.time.wait(90)
        assert (answers(s), markers(s), s.claims) == (THEIRS, [], ["team-b/www-a"])
        assert status(s, "team-b/www-a").startswith("ExternalResourceNotMarked")


def test_a_team_does_not_overwrite_what_was_made_by_hand_after_a_deletion() -> None:
    make_by_hand_after_a_deletion("route53")


@elsewhere
def test_each_provider_deletes_the_marker_with_its_record(provider: str) -> None:
    make_by_hand_after_a_deletion(provider)


def crash_in_a_deletion(provider: str, call: int, *, after: bool) -> None:
    with migrated(provider) as s:
        s.machine.kill_at("write", after=after, skip=call, down_for=40)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert (answers(s), markers(s), s.claims) == ([], [], [])


@everywhere
def test_a_crash_between_the_record_and_its_marker_leaves_neither(provider: str) -> None:
    crash_in_a_deletion(provider, 0, after=True)


@repeated_everywhere
@pytest.mark.parametrize(("call", "after"), [(0, False), (1, False), (1, True)])
def test_a_crash_at_any_other_call_leaves_neither(provider: str, call: int, *, after: bool) -> None:
    crash_in_a_deletion(provider, call, after=after)


def make_by_hand_during_a_crash(provider: str) -> None:
    with migrated(provider) as s:
        s.machine.kill_at("write", after=True, down_for=40)
        s.tenants.delete(WWW)
        s.time.wait(20)
        assert (answers(s), markers(s)) == ([], BLUE)
        s.stranger.write("put", "www", "A")
        s.tenants.take_over("team-a/www-a-b", owner="blue", series=2)
        s.time.wait(400)
        assert (answers(s), markers(s)) == (THEIRS, [])


def test_a_record_that_is_made_by_hand_during_a_crash_does_not_inherit_the_marker() -> None:
    make_by_hand_during_a_crash("route53")


@elsewhere
def test_at_no_provider_does_such_a_record_inherit_the_marker(provider: str) -> None:
    make_by_hand_during_a_crash(provider)


@repeated_everywhere
@pytest.mark.parametrize("fault", ["lost call", "lost answer", "lag"])
def test_the_marker_goes_although_its_call_goes_wrong(provider: str, fault: str) -> None:
    with migrated(provider) as s:
        if fault == "lost call":
            s.provider.lose_call("write", skip=1)
        elif fault == "lost answer":
            s.provider.lose_answer(skip=1)
        else:
            s.provider.lag(20)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert (answers(s), markers(s), s.claims) == ([], [], [])


def test_the_marker_of_a_retained_record_stays() -> None:
    with migrated("route53") as s:
        s.tenants.abandon(WWW)
        s.time.wait(120)
        assert (answers(s), markers(s), s.claims) == (OURS, BLUE, [])


def replace_and_delete(provider: str, type_: str) -> None:
    with migrated(provider) as s:
        s.tenants.replace(WWW, type_)
        s.time.wait(120)
        (successor,) = s.claims
        assert successor != WWW
        assert (len(answers(s, "www", type_)), markers(s)) == (1, BLUE)
        s.tenants.delete(successor)
        s.time.wait(120)
        assert (markers(s), s.claims) == ([], [])


def test_the_marker_outlasts_a_hand_over_and_goes_with_the_successor() -> None:
    replace_and_delete("route53", "A")


@pytest.mark.parametrize("provider", ["route53", "no-promises"])
def test_the_marker_outlasts_a_change_of_type_and_goes_with_the_successor(provider: str) -> None:
    replace_and_delete(provider, "CNAME")


def test_the_marker_stays_during_the_delay_of_a_protected_zone() -> None:
    with migrated("rfc2136") as s:
        s.owner.protect("5m")
        s.time.wait(15)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (answers(s), markers(s)) == (OURS, BLUE)
        s.time.wait(300)
        s.owner.confirm()
        s.time.wait(120)
        assert (answers(s), markers(s)) == ([], [])


def test_the_marker_of_another_type_stays() -> None:
    with migrated("rfc2136") as s:
        s.external_dns.publish("blue", "www", "AAAA")
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (markers(s), markers(s, "aaaa-www"), s.claims) == ([], BLUE, [])


def add_an_old_marker_to_a_text(s: Simulation) -> None:
    s.stranger.write("put", "www", "TXT")
    for owner in ("blue", "green"):
        s.external_dns.mark(owner, "www", "A", typed=False)
    s.owner.ask_for_comparison()
    s.time.wait(30)


@pytest.mark.parametrize("provider", ["route53", "cloudflare", "rfc2136"])
def test_other_values_and_the_markers_of_other_owners_stay(provider: str) -> None:
    with migrated(provider) as s:
        add_an_old_marker_to_a_text(s)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (markers(s), sorted(markers(s, "www")), s.claims) == ([], [marker("green"), "text-9-1"], [])


def test_a_deletion_waits_for_a_marker_that_only_a_person_can_remove_safely() -> None:
    with migrated("no-promises") as s:
        add_an_old_marker_to_a_text(s)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (answers(s), len(markers(s, "www"))) == ([], 3)
        assert "the Zone's owner removes that value of the TXT record www." in status(s)
        s.stranger.write("put", "www", "TXT")
        s.time.wait(120)
        assert s.claims == []


@pytest.mark.parametrize("provider", ["route53", "no-promises"])
def test_a_marker_that_got_another_owner_since_the_last_comparison_stays(provider: str) -> None:
    with migrated(provider) as s:
        s.external_dns.mark("green", "www", "A")
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (markers(s), s.claims) == ([marker("green")], [])


def test_a_record_set_that_only_looks_like_the_marker_stays() -> None:
    with migrated("rfc2136") as s:
        s.tenants.take_over("team-a/api-a", owner="blue")
        s.tenants.forge_marker("team-b", "api", "A", "blue")
        s.time.wait(60)
        s.tenants.abandon("team-b/a-api-txt")
        s.time.wait(30)
        s.tenants.delete("team-a/api-a")
        s.time.wait(120)
        assert (answers(s, "api"), markers(s, "a-api"), s.claims) == ([], BLUE, [WWW])


def delete_a_missing_record_in_a_pause(*, comes_back: bool) -> None:
    with migrated("route53") as s:
        s.owner.share()  # other content is then somebody else's record, and no drift
        s.time.wait(30)
        s.owner.pause()
        s.time.wait(15)
        s.stranger.write("delete", "www", "A")
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.tenants.delete(WWW)
        s.time.wait(30)
        if comes_back:
            s.stranger.write("put", "www", "A")
        s.owner.resume()
        s.time.wait(120)
        assert (markers(s), s.claims) == (BLUE if comes_back else [], [])


def test_the_marker_of_a_record_that_somebody_else_deleted_goes_with_its_record_set() -> None:
    delete_a_missing_record_in_a_pause(comes_back=False)


def test_a_missing_record_is_read_again_before_its_marker_goes() -> None:
    delete_a_missing_record_in_a_pause(comes_back=True)


def test_the_guard_does_not_count_markers() -> None:
    names = [f"host{number}" for number in range(MOST_DELETIONS)]
    with migrated("route53", *names) as s:
        for name in names:
            s.tenants.delete(f"team-a/{name}-a")
            s.time.wait(60)
        s.time.wait(60)
        assert s.claims == []
        assert [markers(s, f"a-{name}") for name in names] == [[]] * len(names)


def test_the_markers_of_held_deletions_stay_until_the_confirmation() -> None:
    names = [f"host{number}" for number in range(MOST_DELETIONS + 2)]
    with migrated("route53", *names) as s:
        s.tenants.delete_at_once(*(f"team-a/{name}-a" for name in names))
        s.time.wait(120)
        held = [name for name in names if answers(s, name)]
        assert held
        assert [name for name in names if markers(s, f"a-{name}")] == held
        s.owner.confirm()
        s.time.wait(120)
        assert (s.claims, [name for name in names if markers(s, f"a-{name}")]) == ([], [])


def test_a_host_that_is_deleted_and_created_again_needs_no_further_step() -> None:
    with migrated("rfc2136") as s:
        s.tenants.delete(WWW)
        s.time.wait(60)
        s.tenants.take_over(WWW, owner="blue")
        s.time.wait(60)
        assert (answers(s), markers(s)) == (OURS, [])


def test_the_marker_of_a_rare_type_goes_with_its_record() -> None:
    with migrated("google") as s:
        s.tenants.create("team-a", "mail", "HTTPS")
        s.external_dns.mark("blue", "mail", "HTTPS")
        s.owner.ask_for_comparison()
        s.time.wait(90)
        assert markers(s, "https-mail") == BLUE

        s.tenants.delete("team-a/mail-https")
        s.time.wait(120)
        assert markers(s, "https-mail") == []
