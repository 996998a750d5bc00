"""Open Challenges become RecordSets, and nothing else is written."""

from functools import partial

import pytest

from libdnsapi.acme.challenge import CHALLENGES
from libdnsapi.acme.placement import MAX_TOKENS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ResourceType
from tests.libdnsapi.acme.objects import FQDN, KEY, NAME, NAME_LABEL, OTHER_KEY, call, challenge, rule, zone
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from webhook.acme.solver import ChallengeRequest


@pytest.fixture
async def published(world: AcmeWorld) -> Document:
    world.put(CHALLENGES, challenge())
    await world.start()
    [found] = world.record_sets()
    return found


@pytest.mark.parametrize("alone", [False, True])
async def test_a_name_and_its_wildcard_share_one_record_set_that_both_challenges_own(
    world: AcmeWorld, alone: bool
) -> None:
    await world.start(alone=alone)
    await world.change(CHALLENGES, challenge(), challenge("two", key=OTHER_KEY))
    [found] = world.record_sets()
    assert found["metadata"]["namespace"] == "team-a"
    assert [owner["name"] for owner in found["metadata"]["ownerReferences"]] == ["one", "two"]
    assert (found["spec"]["name"], found["spec"]["ttl"]) == ("_acme-challenge.team-a", 60)
    assert world.tokens() == [[KEY, OTHER_KEY]]
    await world.change(CHALLENGES, challenge(state="valid"))
    assert world.tokens() == [[OTHER_KEY]]


@pytest.mark.usefixtures("published")
@pytest.mark.parametrize(
    "ended",
    [
        *(challenge(state=state) for state in ("valid", "invalid", "expired", "errored")),
        challenge(processing=False),
        {"metadata": challenge()["metadata"] | {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["a/b"]}},
        challenge() | {"spec": challenge()["spec"] | {"solver": {"dns01": {"webhook": {"solverName": "recordset"}}}}},
    ],
)
async def test_a_challenge_that_is_not_open_has_no_record(world: AcmeWorld, ended: Document) -> None:
    await world.change(CHALLENGES, ended)
    assert world.tokens() == []


@pytest.mark.usefixtures("published")
async def test_a_restart_writes_nothing_but_removes_what_ended_meanwhile(world: AcmeWorld) -> None:
    await world.stop()
    await world.start()
    assert world.recordset_writes() == 1
    await world.stop()
    await world.delete(CHALLENGES, "team-a", "one")
    await world.start()
    assert world.tokens() == []


@pytest.mark.usefixtures("published")
async def test_nothing_is_deleted_until_challenges_can_be_listed(world: AcmeWorld) -> None:
    await world.stop()
    world.api.missing.add(CHALLENGES)
    await world.start()
    assert world.tokens() == [[KEY]]
    world.put(CHALLENGES, challenge(state="valid"))
    world.api.missing.clear()
    await world.settle(60)
    assert world.tokens() == []


@pytest.mark.usefixtures("published")
async def test_a_token_stays_without_its_zone_until_the_challenge_ends(world: AcmeWorld) -> None:
    await world.delete(ZONES, "dns", "main")
    await world.settle()
    assert world.tokens() == [[KEY]]
    await world.change(CHALLENGES, challenge(state="invalid"))
    assert world.tokens() == []


@pytest.mark.usefixtures("published")
async def test_a_token_moves_to_a_new_child_zone(world: AcmeWorld) -> None:
    await world.change(ZONES, zone("child", NAME, [rule(pattern=".*")]))
    assert [one["spec"]["zoneRef"]["name"] for one in world.record_sets()] == ["child"]


@pytest.mark.parametrize(
    "permission",
    [
        (ZONES, zone(rules=[rule("team-b")])),
        (NAMESPACES, {"metadata": {"name": "team-b", "labels": {NAME_LABEL: "team-a"}}}),
    ],
)
async def test_a_refused_challenge_is_published_once_the_zone_allows_it(
    world: AcmeWorld, permission: tuple[ResourceType, Document]
) -> None:
    await world.start()
    await world.change(CHALLENGES, challenge(team="team-b"))
    assert world.recordset_writes() == 0
    await world.change(*permission)
    assert world.tokens() == [[KEY]]


async def test_an_edited_or_deleted_record_set_is_put_back(world: AcmeWorld, published: Document) -> None:
    await world.change(RECORD_SETS, published | {"spec": published["spec"] | {"txt": {"values": ["other"]}}})
    assert world.tokens() == [[KEY]]
    await world.delete(RECORD_SETS, "team-a", published["metadata"]["name"])
    await world.settle()
    assert world.tokens() == [[KEY]]


@pytest.mark.parametrize("without", ["labels", "annotations"])
async def test_a_record_set_that_is_not_marked_as_ours_is_left_alone_and_the_challenge_gets_an_event(
    world: AcmeWorld, published: Document, without: str
) -> None:
    await world.change(RECORD_SETS, {"metadata": published["metadata"] | {without: {}}})
    await world.change(CHALLENGES, challenge(state="valid"), challenge("two", key=OTHER_KEY))
    assert world.tokens() == [[KEY]]
    assert f"the API refused RecordSet {published['metadata']['name']}" in world.notes()


async def test_the_next_challenge_waits_for_the_deletion_of_the_last_token(
    world: AcmeWorld, published: Document
) -> None:
    await world.change(RECORD_SETS, {"metadata": published["metadata"] | {"finalizers": ["a/b"]}})
    await world.change(CHALLENGES, challenge(state="valid"))
    await world.change(CHALLENGES, challenge("two", key=OTHER_KEY))
    assert world.tokens() == [[KEY]]
    await world.api.merge_patch(RECORD_SETS, world.api.keys(RECORD_SETS)[0], {"metadata": {"finalizers": []}})
    await world.settle()
    assert world.tokens() == [[OTHER_KEY]]


@pytest.mark.usefixtures("published")
async def test_a_full_record_set_keeps_its_tokens_and_takes_the_next_when_one_goes(world: AcmeWorld) -> None:
    keys = [f"{number:043}" for number in range(MAX_TOKENS)]
    await world.change(CHALLENGES, *(challenge(key, key=key) for key in keys))
    assert world.tokens() == [[*keys[:-1], KEY]]
    await world.change(CHALLENGES, challenge(state="valid"))
    await world.settle(10)
    assert world.tokens() == [keys]


async def test_a_wave_is_written_together_and_its_tokens_go_at_intervals_or_with_its_end(world: AcmeWorld) -> None:
    async def set_state(numbers: range, state: str) -> None:
        await world.change(CHALLENGES, *(challenge(f"c{n}", dns_name=f"c{n}.{NAME}", state=state) for n in numbers))

    await world.start()
    await world.settle(180 - world.clock.monotonic() % 180)
    await set_state(range(30), "pending")
    assert len(world.tokens()) == 10
    await world.settle(10)
    await set_state(range(5), "valid")
    await world.settle(150)
    assert len(world.tokens()) == 30
    await world.settle(30)
    assert len(world.tokens()) == 25
    await set_state(range(5, 30), "valid")
    await world.settle(10)
    assert world.tokens() == []


async def test_the_issuer_sets_the_ttl_and_the_longest_one_counts(world: AcmeWorld) -> None:
    await world.start()
    await world.change(CHALLENGES, challenge(config={"ttl": 120}), challenge("two", key=OTHER_KEY, config={"ttl": 600}))
    assert [one["spec"]["ttl"] for one in world.record_sets()] == [600]


async def test_no_token_is_published_for_a_record_name_that_cert_manager_does_not_follow(world: AcmeWorld) -> None:
    unfollowed = challenge(dns_name="shop.example.org", config={"recordName": FQDN})
    del unfollowed["spec"]["solver"]["dns01"]["cnameStrategy"]
    await world.start()
    await world.change(CHALLENGES, unfollowed)
    assert world.recordset_writes() == 0


async def test_a_token_goes_while_the_solver_refuses_it_for_a_missing_cname(world: AcmeWorld) -> None:
    delegated = partial(challenge, dns_name="shop.example.org", config={"recordName": FQDN})
    request = call(dnsName="shop.example.org", resolvedFQDN="_acme-challenge.shop.example.org.")
    await world.start()
    await world.change(CHALLENGES, delegated())
    refusal = await world.solver.failure(ChallengeRequest.model_validate(request))
    await world.change(CHALLENGES, delegated(reason=refusal.message))
    assert world.tokens() == []
    await world.change(CHALLENGES, delegated(reason="The token is not in its RecordSet yet."))
    assert world.tokens() == [[KEY]]
