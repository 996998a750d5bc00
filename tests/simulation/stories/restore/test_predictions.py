"""What `kubectl dns restore` lists is what core and the engine do when the restore is finished."""

from collections.abc import Callable
from random import Random

import pytest

from e2e.repetitions import repeated
from kubectl_dns.commands.restore.review import Action
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State, summarise
from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation

Step = Callable[[Simulation, str], None]


def claim(name: str) -> str:
    return f"team-a/{name}-a"


def is_live(s: Simulation, name: str) -> bool:
    stored = s.world.api.read(RECORD_SETS, ObjectKey.parse(claim(name)))
    return stored is not None and summarise(stored).state is State.LIVE


def create(s: Simulation, name: str) -> None:
    s.tenants.create("team-a", name, "A")


def create_beside_equal_record(s: Simulation, name: str) -> None:
    s.stranger.write("put", name, "A", series=1)
    create(s, name)


def create_beside_other_record(s: Simulation, name: str) -> None:
    s.stranger.write("put", name, "A")
    create(s, name)


SINCE_BACKUP: dict[str, Step] = {
    "untouched": lambda *_: None,
    "edited": lambda s, name: s.tenants.edit(claim(name), series=2),
    "deleted": lambda s, name: s.tenants.delete(claim(name)),
    "retained": lambda s, name: s.tenants.abandon(claim(name)),
    "drifted": lambda s, name: s.stranger.write("put", name, "A"),
    "removed": lambda s, name: s.stranger.write("delete", name, "A"),
}
"""What can happen to a record of the backup."""
NEW: dict[str, Step] = {"new": create, "equal": create_beside_equal_record, "other": create_beside_other_record}


def play_until_review(s: Simulation, chance: Random, way: str) -> list[str]:
    """Return names that each begin with their fate. Some of these come too late for the lost cluster to act."""
    steps = SINCE_BACKUP | NEW
    fates = {f"{fate}{number}": fate for number, fate in enumerate([*steps, *chance.choices([*steps], k=3)])}
    publish(s, *(name for name, fate in fates.items() if fate in SINCE_BACKUP))
    s.backups.back_up()

    names = chance.sample([*fates], len(fates))
    unsent = chance.randrange(len(names) + 1)
    for position, name in enumerate(names):
        if position == unsent:
            s.time.wait(90)
            s.owner.pause()
            s.time.wait(20)
        steps[fates[name]](s, name)
    s.time.wait(90)

    s.backups.restore(way)
    s.time.wait(60)
    s.backups.apply_manifests()
    s.owner.resume()
    s.time.wait(180)
    return names


def check_list(seed: int, *, adopts: bool) -> set[Action]:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    with Simulation("route53") as s:
        names = play_until_review(s, chance, chance.choice(["command", "etcd"]))
        review = s.backups.review(s.world)
        assert review.is_ready
        listed = {str(change.record.owner): change.action for change in review.list_changes(adopts=adopts)}
        before = {name: answers(s, name) for name in names}
        was_live = {name for name in names if is_live(s, name)}

        s.backups.finish(adopts=adopts)
        s.time.wait(300)

        for name in names:
            action = listed.get(claim(name))
            is_written = answers(s, name) != before[name]
            assert is_written == (action in {Action.WRITE, Action.DELETE}), (name, action)
            assert is_live(s, name) == (name in was_live or action in {Action.WRITE, Action.COMPARE}), (name, action)

        # The judge does not know --adopt-matching. It would blame the story's last deletions for a stranger's record.
        for name in names:
            if name.startswith("equal"):
                s.tenants.abandon(claim(name))
    return set(listed.values())


def test_a_record_changes_or_becomes_live_exactly_if_the_list_says_so() -> None:
    assert check_list(1, adopts=True) >= {Action.WRITE, Action.RELEASE, Action.COMPARE}


@pytest.mark.parametrize("seed", repeated(range(2, 8)))
def test_the_list_is_true_after_other_days(seed: int) -> None:
    check_list(seed, adopts=seed % 2 == 0)
