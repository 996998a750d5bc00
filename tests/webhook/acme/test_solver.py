"""`Present` succeeds only for a live token, and holds up cert-manager only while waiting can help."""

import pytest

from libdnsapi.acme.challenge import CHALLENGES
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from tests.libdnsapi.acme.objects import FQDN, OTHER_KEY, challenge
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.acme.requests import asked, late_message


@pytest.fixture(autouse=True)
async def _published(world: AcmeWorld) -> None:
    world.put(CHALLENGES, challenge())
    await world.start()


async def test_present_succeeds_as_soon_as_the_record_is_programmed(world: AcmeWorld) -> None:
    task = await asked(world)
    await world.report("False", "ProviderChangePending")
    assert not task.done()
    await world.report()
    assert task.result() is None


async def test_the_status_of_an_earlier_generation_proves_nothing(world: AcmeWorld) -> None:
    await world.report()
    await world.change(CHALLENGES, challenge("two", key=OTHER_KEY))
    assert "has no current status" in await late_message(world, key=OTHER_KEY)


async def test_a_record_set_that_is_being_deleted_proves_nothing(world: AcmeWorld) -> None:
    await world.report()
    deleting = {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["a/b"]}
    await world.change(RECORD_SETS, {"metadata": world.record_sets()[0]["metadata"] | deleting})
    assert "is still being deleted" in await late_message(world)


@pytest.mark.parametrize("fields", [{"key": OTHER_KEY}, {"dnsName": "team-b.example.com"}])
async def test_a_call_without_a_challenge_fails(world: AcmeWorld, fields: Document) -> None:
    await world.report()
    assert "no open Challenge" in await late_message(world, **fields)


@pytest.mark.parametrize("reason", ["ProviderConflict", "RecordSetConflict", "ProviderAccessDenied"])
async def test_a_problem_of_the_record_set_is_passed_on_at_once(world: AcmeWorld, reason: str) -> None:
    await world.report("False", reason)
    message = (await asked(world)).result().message
    assert message.startswith(f"The TXT record {FQDN} in Zone dns/main is not live.")
    assert message.endswith(f"says {reason}: because")
    assert ("class" if reason == "ProviderAccessDenied" else "Zone's owner") in message


async def test_a_token_that_waits_in_a_passive_cluster_is_explained_at_once(world: AcmeWorld) -> None:
    await world.report("False", "ProviderChangeDeferred", waitsFor={"cause": "Wildcard", "needsPerson": True})
    assert (await asked(world)).result().message.endswith("says ProviderChangeDeferred: because")


async def test_a_record_that_resolvers_cannot_reach_is_not_presented(world: AcmeWorld) -> None:
    await world.report(warnings=[{"reason": "HiddenByDelegation", "message": "because"}])
    message = (await asked(world)).result().message
    assert ("HiddenByDelegation" in message, "config.zoneRef" in message, "because" in message) == (True, True, False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seen", "remedy"),
    [
        ("com.", "If example.com is not delegated"),
        (".", "If example.com is not delegated"),
        ("team-a.example.com.", "a solver with its Zone in config.zoneRef"),
    ],
)
async def test_another_zone_is_named_for_a_while_and_stops_no_renewal(world: AcmeWorld, seen: str, remedy: str) -> None:
    await world.settle(3600)
    await world.report()
    for _ in range(2):
        message = (await asked(world, resolvedZone=seen)).result().message
        assert (
            f"in the zone {seen.removesuffix('.') or '.'}, but the token is in example.com (Zone dns/main)" in message
        )
        assert remedy in message
        assert "--dns01-recursive-nameservers" in message
        await world.settle(150)
    assert (await asked(world, resolvedZone=seen)).result() is None


async def test_the_right_zone_ends_the_refusal_at_once(world: AcmeWorld) -> None:
    await world.report()
    assert (await asked(world, resolvedZone="com.")).result() is not None
    assert (await asked(world, resolvedZone="Example.COM.")).result() is None


async def test_without_a_self_check_each_challenge_is_told_of_another_zone_once(world: AcmeWorld) -> None:
    waiting = challenge()
    waiting["spec"]["solver"]["waitInsteadOfSelfCheck"] = "30s"
    for _ in range(2):
        await world.delete(CHALLENGES, "team-a", "one")
        await world.change(CHALLENGES, waiting)
        await world.report()
        assert "in the zone com" in (await asked(world, resolvedZone="com.")).result().message
        assert (await asked(world, resolvedZone="com.")).result() is None


async def test_a_cname_that_the_issuer_does_not_name_is_explained(world: AcmeWorld) -> None:
    await world.delete(ZONES, "dns", "main")
    message = (await asked(world, resolvedFQDN="tokens.example.org.")).result().message
    assert f"at tokens.example.org, but the issuer asks for {FQDN}" in message


async def test_a_copied_key_is_refused_and_does_not_stop_the_original(world: AcmeWorld) -> None:
    await world.report()
    await world.change(CHALLENGES, challenge(team="apps"))
    assert (await asked(world)).result() is None
    await world.change(CHALLENGES, challenge(presented=True))
    assert "does not allow namespace apps" in (await asked(world)).result().message
    assert world.recordset_writes() == 1


async def test_a_challenge_that_finds_the_record_set_full_names_the_limit(world: AcmeWorld) -> None:
    keys = [f"{number:043}" for number in range(60)]
    await world.change(CHALLENGES, *(challenge(key, key=key) for key in keys))
    assert "already has 60 tokens" in (await asked(world, key=keys[-1])).result().message
