"""A ZoneGrant shows a namespace its own deleted records while they wait, and nobody else's."""

import random

import orjson
import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zonegrant import MAX_DELETION_BYTES, MAX_DELETIONS, ZONE_GRANTS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.apiserver.manifests import ZONE_UNIT, Document
from tests.apiserver.program import condition
from tests.core_controller.grants.ledgers import at, deleted, live, names, piece, shown, unit
from tests.core_controller.grants.world import A, B, World, zone

HELD = {"count": 5, "token": "abc", "since": "2026-01-01T01:00:00Z"}


def entry(namespace: str, name: str, **fields: object) -> Document:
    return {"recordSetNamespace": namespace, "recordSetName": name, **fields}


def unprogrammed(namespace: str, name: str, since: float) -> Document:
    said = condition("Programmed", "False", "ProviderChangeDeferred") | {"lastTransitionTime": at(since)}
    return entry(namespace, name, conditions=[said])


@pytest.fixture
async def world() -> World:
    made = World()
    made.zone(zone(a="api", b="blog"))
    unit(made)
    await made.settle()
    made.server.requests.clear()
    return made


async def test_a_waiting_record_is_shown_with_its_values_and_deadline_until_it_is_gone(world: World) -> None:
    item = deleted("a", "api", 100.5, options={"x": 1}, adoption={"enabled": True}, yieldsTo="b")
    unit(world, item, live("a", "other"))

    assert await shown(world) == {
        "provider": ZONE_UNIT["spec"]["provider"],
        "omitted": 0,
        "records": [
            {
                "recordSetName": "api",
                "name": "api",
                "type": "TXT",
                "ttl": 60,
                "txt": {"values": ["value"]},
                "options": {"x": 1},
                "deletedAt": at(100),
                "dueAt": at(400),
                "waitsFor": {"cause": "DeletionDelay", "needsPerson": False},
            }
        ],
    }
    assert await shown(world, B) is None

    unit(world, item, recordSets=[entry("a", "api", deletionCompleted=True)])
    assert await shown(world) is None


@pytest.mark.parametrize(
    ("fields", "status", "cause"),
    [
        ({}, {"zone": {"heldDeletions": HELD}}, "Confirmation"),
        ({"disposable": True}, {"zone": {"heldDeletions": HELD}}, "DeletionDelay"),
        ({"replacedBy": "new"}, {"zone": {"heldDeletions": HELD}}, "Successor"),
        ({"restored": {"at": at(50), "content": {}, "confirmed": False}}, {}, "Restore"),
        ({"deletionRequested": True}, {}, "Controller"),
        (
            {"deletionRequested": True},
            {"recordSets": [entry("a", "api", waitsFor={"cause": "Resume", "needsPerson": True})]},
            "Resume",
        ),
    ],
)
async def test_a_grant_says_what_a_deletion_waits_for(
    world: World, fields: Document, status: Document, cause: str
) -> None:
    unit(world, deleted("a", "api", **fields))
    await world.settle()

    unit(world, deleted("a", "api", **fields), **status)

    assert [one["waitsFor"]["cause"] for one in (await shown(world))["records"]] == [cause]


async def test_a_record_that_moves_to_another_key_is_shown_once_under_its_record_sets_name(world: World) -> None:
    unit(world, deleted("a", "api"), deleted("a", "api", recordSetName="api~0123", movedFrom="api"))

    assert [one["recordSetName"] for one in (await shown(world))["records"]] == ["api"]


async def test_an_edit_beside_a_waiting_record_queues_no_grant(world: World) -> None:
    unit(world, deleted("a", "api"), live("a", "other", "old"))
    await world.settle()

    unit(world, deleted("a", "api"), live("a", "other", "new"), recordSets=[unprogrammed("a", "other", 200)])

    assert world.queued == []


async def test_a_namespace_without_a_rule_has_a_grant_only_while_its_deletions_wait(world: World) -> None:
    unit(world, deleted("a", "api"), deleted("dns", "own"))
    world.zone(None)

    assert await world.settle() == {A: [], ObjectKey("dns", "dns.z"): []}
    assert await names(world) == ["api"]

    unit(world)
    assert await world.settle() == {}


@pytest.mark.parametrize(
    ("item", "entries"),
    [
        (deleted("a", "api", 100), []),
        (deleted("a", "api", 200.9), []),
        (deleted("a", "api", 250), [unprogrammed("a", "api", 100)]),
        (deleted("a", "api", 250, reserved=True), []),
    ],
    ids=["earlier", "in the same second", "with a restarted delay", "reserved"],
)
async def test_a_namespace_sees_no_deletion_of_an_earlier_one_of_its_name(
    world: World, item: Document, entries: list[Document]
) -> None:
    unit(world, item, deleted("a", "mine", 201), recordSets=entries)
    world.namespace("a", labels={"team": "a"}, uid="second", creationTimestamp=at(200))

    found = await shown(world)

    assert ([one["name"] for one in found["records"]], found["omitted"]) == (["mine"], 0)


async def test_a_stale_cache_of_namespaces_shows_no_deletion_to_the_next_one(world: World) -> None:
    world.server.seed(NAMESPACES, {"metadata": {"name": "a", "uid": "second"}})
    unit(world, deleted("a", "api"))

    assert await shown(world) is None


@pytest.mark.parametrize("length", [10, 4000])
async def test_a_grant_for_5000_deletions_has_the_newest_and_counts_the_others(world: World, length: int) -> None:
    for number in range(50):
        numbers = range(number * 100, number * 100 + 100)
        piece(world, number, *(deleted("a", f"host-{one}", 10 + one, "x" * length) for one in numbers))
    world.queued[:] = set(world.queued)

    found = await shown(world)

    assert found["records"][0]["name"] == "host-4999"
    assert 10 < len(found["records"]) == 5000 - found["omitted"] <= MAX_DELETIONS
    assert len(orjson.dumps(world.read(A))) < MAX_DELETION_BYTES + 1024
    assert sum(world.server.writes().values()) == 1


async def test_one_deletion_among_1000_admitted_namespaces_writes_one_grant(world: World) -> None:
    for number in range(1000):
        world.namespace(f"team-{number}", labels={"team": "a"})
    assert len(await world.settle()) == 1002
    world.server.requests.clear()

    unit(world, deleted("team-7", "api"), *(live(f"team-{number}", "www") for number in range(50)))
    await world.settle()

    assert sum(world.server.writes().values()) == 1


@pytest.mark.slow
@pytest.mark.parametrize("seed", repeated(range(20), first=range(5)))
async def test_a_grant_has_exactly_the_waiting_records_of_its_own_namespace(world: World, seed: int) -> None:
    """Each value names the namespace that wrote it by its uid. Namespaces end and begin again, and delays restart."""
    chance, uids, items, entries = random.Random(seed), {"a": "a", "b": "b"}, {}, {}  # noqa: S311
    for now in range(2, 120, 2):
        team, name = chance.choice("ab"), f"host-{chance.randrange(6)}"
        key, step = (team, name), chance.choice(["delete", "delete", "restart", "end", "apply", "recreate"])
        if step == "delete":
            items[key], entries[key] = deleted(*key, now, uids[team]), unprogrammed(*key, now)
        elif step == "restart" and "waitingSince" in items.get(key, ()):
            items[key] |= {"waitingSince": at(now)}
        elif step == "end":
            items.pop(key, None)
        elif step == "apply":
            items[key] = live(*key, uids[team])
        elif step == "recreate":
            uids[team] = f"{team}-{now}"
            world.namespace(team, labels={"team": team}, uid=uids[team], creationTimestamp=at(now))
        unit(world, *items.values(), recordSets=list(entries.values()))
        await world.settle()

        for grant in world.server.keys(ZONE_GRANTS):
            own = {"values": [uids[grant.namespace]]}
            found = await shown(world, grant) or {"records": [], "omitted": 0}
            expected = [one["name"] for one in items.values() if one["txt"] == own and "waitingSince" in one]
            assert sorted((one["name"], one["txt"]) for one in found["records"]) == [(n, own) for n in sorted(expected)]
            assert found["omitted"] == 0
