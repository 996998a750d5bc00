"""Stories in which the API server cannot call the webhook. Deletions pass, and every creation is refused."""

from collections import Counter

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.protection.zones import OLD, delete_www, protected, ready, warnings
from tests.simulation.stories.sources.hosts import ANSWERS, WEB

RENAMED = "Ingress/team-a/web-v2"


def told(s: Simulation) -> list[str]:
    """Return the kinds of the objects that got an Event which names the webhook."""
    events = (each for each in s.world.events if each.reason == "WebhookUnreachable")
    return [each.regarding.kind for each in events if ".validate." in each.note]


def dry_runs(s: Simulation) -> Counter[tuple[str, str]]:
    return Counter((each.verb, each.resource.kind) for each in s.world.api.requests if each.dry_run)


def test_a_delay_does_not_run_out_while_nobody_can_apply_the_record_set_again() -> None:
    with protected() as s:
        delete_www(s)
        s.machine.lose_webhook(2000)
        s.tenants.apply_again(WWW)
        s.time.wait(1990)
        assert (s.claims, answers(s), warnings(s), told(s)) == ([], OLD, ["WebhookUnreachable"], ["Zone"])
        s.time.wait(290)
        assert (answers(s), warnings(s)) == (OLD, [])
        s.tenants.apply_again(WWW)
        s.time.wait(700)
        assert (answers(s), s.waiting) == (OLD, [])


@pytest.mark.parametrize("seconds", [610, 890])
def test_people_get_time_after_an_outage_even_if_core_restarts_at_its_end(seconds: int) -> None:
    with protected() as s:
        delete_www(s)
        s.machine.lose_webhook(seconds)
        s.time.wait(seconds)
        s.machine.kill("core")
        s.time.wait(290)
        assert (answers(s), warnings(s)) == (OLD, [])
        s.time.wait(330)
        assert (answers(s), s.waiting) == ([], [])


def test_an_outage_that_ends_just_before_a_record_is_due_keeps_it() -> None:
    with protected() as s:
        delete_www(s)
        s.machine.lose_webhook(280)
        s.time.wait(550)
        assert answers(s) == OLD


def test_an_outage_that_begins_just_before_a_record_is_due_keeps_it() -> None:
    with protected() as s:
        delete_www(s)
        s.time.wait(285)
        s.machine.kill("core")
        s.time.wait(3)
        s.machine.lose_webhook(100)
        s.time.wait(100)
        assert answers(s) == OLD


def test_a_restart_during_an_outage_keeps_the_warning_and_repeats_no_event() -> None:
    with protected() as s:
        delete_www(s)
        s.machine.lose_webhook(200)
        s.time.wait(60)
        s.machine.kill("core")
        s.time.wait(60)
        assert (warnings(s), told(s)) == (["WebhookUnreachable"], ["Zone"])


def test_what_a_person_means_to_delete_goes_during_an_outage() -> None:
    with protected() as s:
        publish(s, "www", "api", "mail")
        s.tenants.create("team-a", "_acme-challenge", "TXT")
        s.time.wait(60)
        s.machine.lose_webhook(900)
        s.tenants.delete(WWW, "team-a/mail-a")
        s.time.wait(400)
        s.tenants.delete_at_once("team-a/api-a")
        s.tenants.delete(*s.claims)
        s.owner.end_wait("mail")
        s.time.wait(60)
        assert (answers(s), answers(s, "api"), answers(s, "mail")) == (OLD, [], [])
        assert answers(s, "_acme-challenge", "TXT") == []


def test_a_zone_can_be_torn_down_during_an_outage() -> None:
    with protected() as s:
        delete_www(s)
        s.machine.lose_webhook(900)
        s.time.wait(60)
        s.owner.delete_zone()
        s.time.wait(30)
        s.owner.end_wait()
        s.owner.confirm()
        s.time.wait(200)
        assert (answers(s), s.world.api.keys(ZONES)) == ([], [])


def test_core_asks_only_in_the_last_minutes_of_a_delay() -> None:
    with protected() as s:
        s.owner.protect("1h")
        delete_www(s)
        s.time.wait(3200)
        assert not dry_runs(s)
        s.time.wait(420)
        asked = dry_runs(s)
        s.time.wait(3600)
        assert (answers(s), dry_runs(s)) == ([], asked)
        assert [25 < count < 35 for count in asked.values()] == [True] * 3


@pytest.mark.parametrize("is_protected", [False, True])
def test_an_ingress_that_is_renamed_during_an_outage_keeps_its_answer(is_protected: bool) -> None:
    with SourcesSimulation("route53", pipeline="managed", protected=is_protected) as s:
        s.teams.apply(WEB)
        s.time.wait(90)
        s.machine.lose_webhook(900)
        s.time.wait(5)
        s.teams.delete(WEB)
        s.time.wait(2)
        s.teams.apply(RENAMED)
        s.time.wait(800)
        assert s.answer("www") == ANSWERS["one"]


def test_the_sources_say_why_they_cannot_write_and_go_on_when_the_webhook_is_back() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(90)
        s.machine.lose_webhook(3000)
        s.time.wait(5)
        s.teams.delete(WEB)
        s.teams.apply(RENAMED, hosts="api")
        s.time.wait(2000)
        assert told(s) == ["Ingress"]
        s.time.wait(990)  # A Warning is renewed after 35 to 45 minutes.
        assert (s.answer("www"), s.answer("api")) == (ANSWERS["one"], [])
        assert (ready(s), told(s)) == ("WebhookUnreachable", ["Ingress", "Ingress"])
        s.time.wait(45)
        assert (s.answer("www"), s.answer("api"), ready(s)) == ([], ANSWERS["one"], "ProviderInitialized")


def test_a_managed_pipeline_says_why_it_cannot_create_a_zone() -> None:
    with SourcesSimulation("route53", pipeline="managed") as s:
        s.time.wait(60)
        s.machine.lose_webhook(1500)
        s.stranger.create_child()
        s.time.wait(1490)
        assert (ready(s), len(s.world.api.keys(ZONES))) == ("WebhookUnreachable", 1)
        s.time.wait(60)
        assert (ready(s), len(s.world.api.keys(ZONES))) == ("ProviderInitialized", 2)
