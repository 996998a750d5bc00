"""Stories in which a read, a cache or an answer tells less than the truth."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.helpers import WWW, answers, publish, repeated_everywhere, status
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS


@repeated_everywhere
def test_what_a_stranger_creates_after_our_unanswered_deletion_stays(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www")
        s.machine.kill_at("write", after=True)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.stranger.write("put", "www", "A")
        s.time.wait(120)
        assert (s.claims, answers(s)) == ([], ["192.0.9.1"])


@pytest.mark.parametrize("wait", [5, 800], ids=["on request", "at the periodic comparison"])
def test_an_edit_that_leaves_the_version_as_it_was_is_found(wait: float) -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.time.wait(800)
        s.stranger.write("edit", "www", "A", new_version=False)
        if wait == 5:
            s.owner.ask_for_comparison()
        s.time.wait(wait)
        assert answers(s) == ["192.0.1.1"]


def test_the_bridge_takes_lagging_lists_for_an_ignored_write_but_leaves_no_record_behind() -> None:
    with Simulation("bridge") as s:
        s.time.wait(60)
        s.provider.lag(200)
        publish(s, "www")
        assert status(s).startswith("ProviderConflict: the webhook provider accepted this record set but shows nothing")
        s.machine.kill("engine")
        s.tenants.delete(WWW)
        s.time.wait(300)
        assert (s.claims, answers(s)) == ([], [])


@pytest.mark.parametrize("provider", repeated([each for each in PROVIDERS if each != "bridge"]))
def test_an_accepted_write_stays_ours_while_reads_lag(provider: str) -> None:
    with Simulation(provider) as s:
        s.time.wait(60)
        s.provider.lag(200)
        publish(s, "www")
        assert status(s).startswith("ProviderChangePending: The provider accepted the change but does not show it")
        s.machine.kill("engine")
        s.tenants.delete(WWW)
        s.time.wait(300)
        assert (s.claims, answers(s)) == ([], [])


def test_a_deletion_that_was_refused_with_another_change_of_its_name_is_tried_again() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "www", "TXT")
        publish(s, "api", "mail")
        s.provider.refuse("www", 5)
        s.tenants.replace("team-a/www-txt", "A", pause=0.02)
        s.time.wait(200)
        assert not answers(s, type_="TXT")


def test_an_empty_list_completes_no_deletion() -> None:
    with Simulation("no-promises") as s:
        s.tenants.create("team-a", "www", "AAAA")
        publish(s, "www")
        s.provider.list_nothing(3)
        s.tenants.delete(WWW)
        s.time.wait(90)
        assert (WWW in s.claims, answers(s)) == (False, [])


def test_a_record_set_is_not_released_while_core_does_not_know_that_it_is_in_the_ledger() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "api")
        s.machine.delay_watch("core", "ZoneUnit", 100)
        s.machine.fail_write("core", applied=True, skip=1)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(0.03)
        s.tenants.delete(WWW)
        s.time.wait(200)
        assert (WWW in s.claims, answers(s)) == (False, [])


def test_an_old_deletion_does_not_count_for_a_new_record_set_of_the_same_name() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.tenants.create("team-a", "shop", "A", series=1, size=12, twin="")
        s.time.wait(60)
        s.provider.propagate_in(90)
        s.tenants.replace("team-a/shop-a", "A", series=2, pause=0)
        s.time.wait(5)
        s.tenants.replace("team-a/shop-a-b", "AAAA", series=1, pause=0.02)
        s.time.wait(90)
        s.tenants.retain("team-a/shop-a-b")
        s.time.wait(40)
        s.tenants.adopt("team-a", "shop", "A", twin="")


def test_two_edits_and_a_deletion_while_reads_lag_leave_no_orphan() -> None:
    """The read shows the content from before both edits."""
    with Simulation("route53") as s:
        s.tenants.create("dns", "mail", "AAAA", series=3)
        s.time.wait(60)
        s.provider.lag(20)
        s.tenants.create("team-a", "mail", "AAAA", series=4)
        for series in (1, 2):
            s.tenants.edit("dns/mail-aaaa", series=series)
            s.time.wait(2.5)
        s.tenants.delete("dns/mail-aaaa")
        s.time.wait(2.5)
        s.tenants.delete("team-a/mail-aaaa")
        s.time.wait(100)
        assert answers(s, "mail", "AAAA") == []
