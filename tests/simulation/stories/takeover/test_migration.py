"""Stories about a move from ExternalDNS. The judge checks each; the assertions add what a user sees."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.actors.contents import marker
from tests.simulation.helpers import OURS, THEIRS, WWW, answers, publish, status
from tests.simulation.judge.exceptions import USES, Excuse
from tests.simulation.simulation import Simulation


def migrating(provider: str) -> Simulation:
    """Return a zone in which the deployment "blue" has published www, and tenants may take records over."""
    s = Simulation(provider)
    s.time.wait(5)
    s.external_dns.publish("blue", "www", "A")
    s.owner.allow_adoption(allowed=True)
    s.owner.ask_for_comparison()
    s.time.wait(30)
    return s


def test_a_tenant_overwrites_nothing_while_the_permission_is_withdrawn() -> None:
    with migrating("rfc2136") as s:
        s.owner.pause()
        s.time.wait(15)
        s.tenants.take_over(WWW)
        s.time.wait(15)
        s.owner.allow_adoption(allowed=False)
        s.time.wait(15)
        s.owner.resume()
        s.time.wait(60)
        assert answers(s) == THEIRS
        s.owner.allow_adoption(allowed=True)
        s.time.wait(60)
        assert answers(s) == OURS


def test_a_record_set_that_has_overwritten_once_leaves_later_records_of_a_stranger_alone() -> None:
    with migrating("cloudflare") as s:
        s.tenants.take_over(WWW)
        s.time.wait(60)
        s.stranger.write("add", "www", "A")
        s.time.wait(800)
        assert answers(s) == [*OURS, *THEIRS]


def test_a_marker_that_got_another_owner_since_the_last_comparison_is_read_again() -> None:
    with migrating("cloudflare") as s:
        s.external_dns.mark("green", "www", "A")
        s.tenants.take_over(WWW, owner="blue")
        s.time.wait(60)
        assert "names the owner 'green'" in status(s)


def test_a_record_without_a_marker_and_the_record_of_a_preview_stay() -> None:
    with migrating("route53") as s:
        s.stranger.write("put", "api", "A")
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.tenants.take_over("team-a/api-a", owner="blue")
        s.tenants.take_over(WWW, owner="blue", preview=True)
        s.time.wait(60)
        assert status(s, "team-a/api-a").startswith("ExternalResourceNotMarked")
        assert answers(s) == answers(s, "api") == THEIRS


def test_a_forged_marker_proves_nothing_also_after_it_was_retained() -> None:
    with migrating("route53") as s:
        s.stranger.write("put", "api", "A")
        s.tenants.forge_marker("team-a", "api", "A", "blue")
        s.time.wait(60)
        s.tenants.abandon("team-a/a-api-txt")
        s.time.wait(800)
        s.machine.kill("engine")
        s.tenants.take_over("team-a/api-a", owner="blue")
        s.time.wait(60)
        assert (answers(s, "api"), answers(s, "a-api", "TXT")) == (THEIRS, [marker("blue")])


@pytest.mark.parametrize(("ends", "expected"), [(True, OURS), (False, THEIRS)])
def test_a_preview_changes_nothing_unless_it_ends(*, ends: bool, expected: list[str]) -> None:
    with migrating("rfc2136") as s:
        s.tenants.take_over(WWW, owner="blue", preview=True)
        s.time.wait(60)
        assert (status(s).partition(":")[0], answers(s)) == ("WouldOverwrite", THEIRS)
        (s.tenants.end_preview if ends else s.tenants.delete)(WWW)
        s.time.wait(60)
        assert answers(s) == expected


def test_a_preview_keeps_no_record_set_from_its_name() -> None:
    with migrating("rfc2136") as s:
        s.tenants.take_over("team-b/api-a", preview=True)
        s.time.wait(15)
        publish(s, "api")
        published = answers(s, "api")
    assert published == OURS


def test_no_deletion_waits_for_a_refused_preview() -> None:
    with migrating("rfc2136") as s:
        publish(s, "api")
        s.owner.allow_adoption(allowed=False)
        s.tenants.take_over("team-a/api-cname", preview=True)
        s.tenants.delete("team-a/api-a")
        s.time.wait(60)
        left = answers(s, "api")
    assert left == []


def test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones() -> None:
    with migrating("route53") as s:
        s.stranger.write("put", "shop", "TXT")
        for owner in ("blue", "green"):
            s.external_dns.mark(owner, "shop", "A", typed=False)
        s.owner.ask_for_comparison()
        s.tenants.forge_marker("team-a", "api", "A", "blue")
        s.time.wait(60)
        s.tenants.abandon("team-a/a-api-txt")
        s.time.wait(15)
        s.owner.remove_markers("blue")
        s.time.wait(60)
        s.owner.confirm()
        s.time.wait(60)
        assert (answers(s), answers(s, "a-www", "TXT")) == (THEIRS, [])
        assert sorted(answers(s, "shop", "TXT")) == [marker("green"), "text-9-1"]
        assert answers(s, "a-api", "TXT") == [marker("blue")]


def test_a_marker_stays_if_its_removal_would_give_the_record_to_another_owner() -> None:
    with migrating("route53") as s:
        s.external_dns.mark("green", "www", "A", typed=False)
        s.owner.remove_markers("blue")
        s.time.wait(60)
        s.tenants.take_over(WWW, owner="green")
        s.time.wait(700)
        assert (answers(s), answers(s, "a-www", "TXT")) == (THEIRS, [marker("blue")])


def test_a_record_is_taken_over_only_when_its_markers_agree() -> None:
    with migrating("route53") as s:
        for owner in ("blue", "green"):
            s.external_dns.mark(owner, "www", "A", typed=False)
        s.tenants.take_over(WWW, owner="blue")
        s.time.wait(60)
        assert "names the owner 'green'" in status(s)
        s.owner.remove_markers("green")
        s.time.wait(60)
        assert answers(s) == OURS


def change_the_owner_in_a_pause(provider: str) -> None:
    with migrating(provider) as s:
        s.owner.pause()
        s.time.wait(15)
        s.tenants.take_over(WWW, owner="blue")
        s.time.wait(15)
        s.external_dns.mark("green", "www", "A")
        s.owner.resume()
        s.time.wait(60)
        assert answers(s) == THEIRS
        assert "names the owner 'green'" in status(s)


def test_a_record_that_got_another_owner_in_a_pause_is_not_overwritten() -> None:
    change_the_owner_in_a_pause("route53")


@pytest.mark.parametrize("provider", repeated(["cloudflare", "rfc2136", "google", "azure", "no-promises"]))
def test_each_provider_reads_the_markers_before_it_overwrites(provider: str) -> None:
    change_the_owner_in_a_pause(provider)


def test_a_marker_is_not_adopted_while_its_removal_may_still_arrive() -> None:
    with migrating("rfc2136") as s:
        s.provider.apply_late(20)
        s.owner.remove_markers("blue")
        s.time.wait(5)
        s.tenants.adopt("team-a", "a-www", "TXT")
        s.time.wait(60)
        assert status(s, "team-a/a-www-txt").startswith("ExternalResourceNotFound")


def test_a_forged_marker_that_arrives_after_another_record_set_has_left_its_name_proves_nothing() -> None:
    with migrating("rfc2136") as s:
        s.stranger.write("put", "api", "A")
        s.provider.apply_late(20)
        s.tenants.forge_marker("team-a", "api", "A", "blue")
        s.time.wait(5)
        s.tenants.abandon("team-a/a-api-txt")
        s.time.wait(2)
        s.tenants.create("dns", "a-api", "TXT")
        s.time.wait(2)
        s.tenants.delete("dns/a-api-txt")
        s.time.wait(300)
        s.tenants.take_over("team-a/api-a", owner="blue")
        s.time.wait(60)
        assert (answers(s, "api"), answers(s, "a-api", "TXT")) == (THEIRS, [marker("blue")])


def test_a_deletion_waits_for_a_successor_that_is_refused_when_its_preview_ends() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.take_over("dns/www-cname", preview=True)
        s.time.wait(5)
        s.tenants.create("dns", "www", "A")
        s.tenants.create("dns", "www", "TXT")
        s.time.wait(60)
        s.tenants.end_preview("dns/www-cname")
        s.time.wait(5)
        s.tenants.delete("dns/www-txt")
        s.time.wait(60)
        assert answers(s, "www", "TXT")
        s.tenants.delete("dns/www-a")
        s.time.wait(60)
        assert (s.claims, answers(s, "www", "CNAME")) == (["dns/www-cname"], ["host-1-1.example.net"])


def test_a_takeover_gets_its_result_although_the_permission_ends_before_core_has_seen_it() -> None:
    with migrating("rfc2136") as s:
        s.machine.delay_watch("core", "ZoneUnit", 120)
        s.tenants.take_over("team-a/api-a", overwrite=True)
        s.time.wait(60)
        s.owner.allow_adoption(allowed=False)
        s.time.wait(120)
        assert status(s, "team-a/api-a").startswith("Programmed")


def retain_a_forged_marker(s: Simulation) -> None:
    USES.clear()
    s.stranger.write("put", "api", "A")
    s.tenants.forge_marker("team-a", "api", "A", "blue")
    s.time.wait(60)
    s.tenants.abandon("team-a/a-api-txt")
    s.time.wait(15)


def test_a_new_zone_does_not_know_which_markers_record_sets_wrote() -> None:
    with migrating("rfc2136") as s:
        retain_a_forged_marker(s)
        s.owner.delete_zone()
        s.time.wait(60)
        s.owner.create_zone()
        s.owner.allow_adoption(allowed=True)
        s.tenants.take_over("team-a/api-a", owner="blue")
        s.time.wait(60)
        assert answers(s, "api") == OURS
    assert USES[Excuse.OWN_MARKER_FORGOTTEN.name]


def test_a_genuine_marker_in_place_of_a_forged_one_proves_nothing_either() -> None:
    with migrating("rfc2136") as s:
        retain_a_forged_marker(s)
        s.external_dns.publish("blue", "api", "A")
        s.tenants.take_over("team-a/api-a", owner="blue")
        s.time.wait(60)
        assert "a RecordSet may have written it" in status(s, "team-a/api-a")
    assert USES[Excuse.MARKER_AT_WANTED_NAME.name]
