"""Tokens go to the leader, their copies belong to core, and the solver waits for the followers that may be asked."""

from pathlib import Path

import pytest

from libdnsapi.acme.challenge import CHALLENGES
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, WILDCARD_COPY_LABEL
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION, copy_name
from tests.libdnsapi.acme.objects import KEY, NAME, OTHER_KEY, challenge, issuer, order, rule, solver, zone
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.acme.requests import ADMITTED, SECOND, SHARED, answers, asked, late_message
from tests.webhook.objects import changed, condition, creation
from webhook.acme.solver import STANDBY_WAIT
from webhook.lookup.trims import trim_zone

NAMED = {"zoneRef": {"namespace": "dns", "name": "second"}}


def follower(
    serve: str = "Standby", domain: str = "example.com", state: str = "Equal", **following: object
) -> Document:
    """Return a follower as the webhook caches it. It allows team-b what the leader does not."""
    made = zone("second", domain, [rule(), rule("team-b")])
    made["spec"] |= {"follows": {"name": "main", "serve": serve}, "protection": {}}
    made["status"]["following"] = {"state": state, "since": "2026-01-01T00:00:00Z", **following}
    trim_zone(made)
    return made


def copy(reason: str = "Programmed", key: str = KEY, label: str = ACME_CHALLENGE_LABEL) -> Document:
    name = "_acme-challenge.team-a"
    marks = {"labels": {label: "true"}, "annotations": {ORIGINAL_ANNOTATION: "team-a/original"}}
    programmed = condition("Programmed", str(reason == "Programmed"), reason, 1)
    return {
        "metadata": {"namespace": "dns", "name": copy_name("second", name, "TXT"), "generation": 1, **marks},
        "spec": {
            **NAMED,
            "provider": zone()["spec"]["provider"],
            "type": "TXT",
            "name": name,
            "txt": {"values": [key]},
        },
        "status": {"conditions": [condition("Accepted", "True", "Accepted", 1), programmed]},
    }


async def live_at_leader(world: AcmeWorld, second: Document, config: object = None, **status: object) -> None:
    world.put(ZONES, second)
    world.put(CHALLENGES, challenge(config=config, **status))
    await world.start()
    await world.report()


def zones(world: AcmeWorld) -> list[str]:
    return sorted(one["spec"]["zoneRef"]["name"] for one in world.record_sets())


@pytest.mark.parametrize(("config", "chosen"), [(None, "main"), (NAMED, "second")])
@pytest.mark.spec("CORE-FO-013")
async def test_a_follower_gets_the_token_only_if_it_is_named(world: AcmeWorld, config: object, chosen: str) -> None:
    await live_at_leader(world, follower(), config)
    assert zones(world) == [chosen]


@pytest.mark.parametrize("serve", ["Standby", "Together"])
async def test_present_succeeds_as_soon_as_the_copy_has_the_token_and_is_live(world: AcmeWorld, serve: str) -> None:
    await live_at_leader(world, follower(serve))
    task = await asked(world)
    for step in (copy(key=OTHER_KEY), copy("ProviderChangePending"), copy()):
        assert not task.done()
        await world.change(RECORD_SETS, step)
    assert task.result() is None


@pytest.mark.parametrize(
    "second",
    [follower("Together"), follower(state="Leaving"), follower(state="Behind", nameServers=["ns.example.org"])],
)
@pytest.mark.spec("CORE-FO-015")
async def test_a_follower_that_serves_is_awaited_without_an_end(world: AcmeWorld, second: Document) -> None:
    await live_at_leader(world, second)
    await late_message(world)
    await world.clock.advance(STANDBY_WAIT)
    assert "not yet copied to Zone dns/second" in await late_message(world)
    await world.change(RECORD_SETS, copy("ProviderUnavailable"))
    assert "in Zone dns/second is not live" in (await asked(world)).result().message


async def test_a_silent_standby_only_delays_a_certificate(world: AcmeWorld) -> None:
    await live_at_leader(world, follower())
    assert "not yet copied" in await late_message(world)
    await world.clock.advance(STANDBY_WAIT)
    assert (await asked(world)).result() is None


async def test_a_standby_that_reports_a_failure_is_not_awaited(world: AcmeWorld) -> None:
    await live_at_leader(world, follower())
    await world.change(RECORD_SETS, copy("ProviderUnavailable"))
    assert (await asked(world)).result() is None


@pytest.mark.parametrize(
    "second",
    [changed(follower(), status__visibility="Private"), follower() | {"status": {}}, follower(domain=NAME)],
    ids=["private", "not created", "another domain"],
)
async def test_a_follower_that_gets_no_tokens_is_not_awaited(world: AcmeWorld, second: Document) -> None:
    await live_at_leader(world, second)
    assert (zones(world), (await asked(world)).result()) == (["main"], None)


@pytest.mark.parametrize("label", [ACME_CHALLENGE_LABEL, WILDCARD_COPY_LABEL])
async def test_a_copy_is_left_to_core_until_its_zone_stops_following(world: AcmeWorld, label: str) -> None:
    world.put(RECORD_SETS, copy(label=label))
    await world.start()
    assert world.recordset_writes() == 0
    await world.change(RECORD_SETS, changed(copy(label=label), metadata__annotations={}))
    assert zones(world) == []


async def test_a_former_copy_stays_while_the_authority_may_look_for_its_token(world: AcmeWorld) -> None:
    await live_at_leader(world, follower(), presented=True)
    await world.change(RECORD_SETS, changed(copy(), metadata__annotations={}))
    assert zones(world) == ["main", "second"]
    await world.delete(CHALLENGES, "team-a", "one")
    await world.settle()
    assert zones(world) == []


@pytest.mark.parametrize(
    ("issuers", "domain", "team", "answer"),
    [
        ([issuer("acme", solver())], "example.com", "team-a", ADMITTED),
        ([issuer("acme", solver())], "example.com", "team-b", "Zone dns/main does not allow"),
        ([issuer("first", solver()), issuer("acme", solver(NAMED))], "example.com", "team-a", ADMITTED),
        ([issuer("acme", solver())], "example.org", "team-a", "follows another. To use it, name it"),
        ([issuer("acme", solver(NAMED))], "example.org", "team-a", ADMITTED),
        ([issuer("first", solver()), SECOND], "example.org", "team-c", ADMITTED),
        ([issuer("first", solver(NAMED)), SECOND], "example.org", "team-c", SHARED),
    ],
)
async def test_a_followers_rules_decide_about_an_order_only_if_it_is_named(
    world: AcmeWorld, tmp_path: Path, issuers: list[Document], domain: str, team: str, answer: str
) -> None:
    world.put(ZONES, follower(domain=domain))
    [found] = await answers(world, tmp_path, issuers, creation(order(f"team-a.{domain}", team=team)))
    assert answer in found
