"""A ZoneGrant counts the kept records among a namespace's names, whoever has left them."""

from tests.core_controller.grants.ledgers import live, piece, unit
from tests.core_controller.grants.world import A, World, zone


async def test_a_team_learns_how_many_kept_records_answer_among_its_names() -> None:
    def kept(namespace: str, name: str) -> dict:
        return live(namespace, name.replace(".", "-")) | {"name": name, "kept": True}

    async def count_kept() -> int | None:
        await world.settle()
        return world.read(A)["spec"].get("keptRecordSets")

    world = World()
    world.zone(zone(a=r"^(.+\.)?{namespace}$", b="blog"))
    world.namespace("a", labels={"team": "a"})
    unit(world, kept("a", "www.a"), kept("gone", "old.a"), kept("b", "blog"), kept("b", "a.blog"), live("a", "a"))
    piece(world, 0, kept("gone", "a"))

    assert await count_kept() == 3
    piece(world, 0)
    assert await count_kept() == 2
    unit(world)
    assert await count_kept() is None


async def test_a_grant_shows_the_exceptions_and_counts_no_kept_record_among_them() -> None:
    narrowed = zone(a=r"(.+\.)?{namespace}")
    narrowed["spec"]["allowedRecordSets"][0]["records"][0]["name"]["except"] = [r"admin\..+"]
    world = World()
    world.zone(narrowed)
    world.namespace("a", labels={"team": "a"})
    unit(world, *(live("gone", host) | {"name": f"{host}.a", "kept": True} for host in ("www", "admin")))

    await world.settle()

    grant = world.read(A)["spec"]
    assert grant["records"][0]["name"] == {"pattern": r"(.+\.)?(?:a)", "except": [r"admin\..+"]}
    assert grant["keptRecordSets"] == 1
