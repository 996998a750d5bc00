"""A status says what it waits for. No decision needs the message, and no write is made for `waitsFor` alone."""

from collections.abc import Callable
from itertools import groupby
from typing import Any

import pytest

from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.problems import summary_of
from kubectl_dns.shared.deletions.keeping import held_among
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.status.states import summarise
from libdnsapi.api.status.waits import WAITS
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.judge import waits
from tests.simulation.simulation import Simulation
from tests.simulation.world.cluster import ApiServer

Story = Callable[[Simulation], None]


def shown(s: Simulation, claim: str = WWW) -> str:
    summary = summary_of(RecordSet.read(s.world.judge.objects.claims[tuple(claim.split("/"))].document), None)
    return f"{summary.state} {summary.waits_for}".strip()


def second_edit(s: Simulation) -> None:
    publish(s, "www")
    s.tenants.edit(WWW, series=2)
    s.time.wait(0.5)
    s.tenants.edit(WWW, series=3)
    seen = set()
    for _ in range(40):
        s.time.wait(0.25)
        seen.add(shown(s))
    s.time.wait(90)
    assert "Pending EarlierChange" in seen
    assert (shown(s), answers(s)) == ("Live", ["192.0.3.1"])


def held_and_kept(s: Simulation) -> None:
    publish(s, "www", "api", "mail")
    s.tenants.delete(*s.claims)
    s.time.wait(90)
    record_sets = [RecordSet.read(claim.document) for claim in s.world.judge.objects.claims.values()]
    assert (shown(s), held_among(record_sets, 4)) == ("Held Confirmation", record_sets)
    s.owner.keep()
    s.time.wait(90)
    assert (s.claims, answers(s)) == ([], ["192.0.1.1"])


def paused_and_repaired(s: Simulation) -> None:
    publish(s, "www")
    s.owner.pause()
    s.time.wait(15)
    s.stranger.write("put", "www", "A")
    s.owner.ask_for_comparison()
    s.time.wait(90)
    assert shown(s) == "Held Resume"
    s.owner.resume()
    s.time.wait(90)
    assert (shown(s), answers(s)) == ("Live", ["192.0.1.1"])


def unreadable_zone(s: Simulation) -> None:
    publish(s, "www")
    for _ in range(5):
        s.provider.lose_call("read")
    s.owner.ask_for_comparison()
    causes = []
    for _ in range(120):
        s.time.wait(1)
        causes.append(summarise(s.world.judge.objects.zone).waits_for)
    assert [cause for cause, _ in groupby(causes)] == ["", "Comparison", ""]


def play(story: Story) -> object:
    """Return the numbers of writes, and the history of the zone."""
    with Simulation("google") as s:
        story(s)
        api = s.world.api
        assert api.writes()
        return api.writes(), [api.read(ZONE_HISTORIES, key) for key in api.keys(ZONE_HISTORIES)]


stories = pytest.mark.parametrize("story", [second_edit, held_and_kept, paused_and_repaired, unreadable_zone])


@pytest.mark.sample(1)
@stories
def test_nonsense_messages_change_no_decision(story: Story, monkeypatch: pytest.MonkeyPatch) -> None:
    usual = play(story)
    for number, (cause, text) in enumerate(WAITS.items()):
        monkeypatch.setitem(WAITS, cause, text._replace(message=f"Blah {number}. {{}}"))

    assert play(story) == usual


@pytest.mark.sample(1)
@stories
def test_a_crd_that_drops_the_field_changes_no_write(story: Story, monkeypatch: pytest.MonkeyPatch) -> None:
    usual, store = play(story), ApiServer._store

    def pruning(server: ApiServer, resource: ResourceType, key: ObjectKey, new: dict[str, Any]) -> bytes:
        status = new.get("status", {})
        for part in (status, status.get("zone", {}), *status.get("recordSets", ())):
            part.pop("waitsFor", None)
        return store(server, resource, key, new)

    monkeypatch.setattr(ApiServer, "_store", pruning)
    monkeypatch.setattr(waits, "_agrees", lambda wait, _: wait is None)

    assert play(story) == usual


def test_a_deletion_says_that_it_waits_for_its_policy_and_then_for_the_controller() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www")
        claim = s.world.judge.objects.claims["team-a", "www-a"]
        s.tenants.retain(WWW, policy="Retian")
        s.tenants.delete(WWW)
        s.time.wait(15)
        assert claim.document["status"]["waitsFor"] == {"cause": "DeletionPolicy", "needsPerson": True}
        s.machine.kill("engine", down_for=40)
        s.tenants.retain(WWW, policy=None)
        s.time.wait(15)
        assert claim.document["status"]["waitsFor"] == {"cause": "Controller", "needsPerson": False}
