"""A runaway job and a prune in a Zone of many teams, from the first RecordSet to the last deletion."""

import json
from collections.abc import Coroutine
from contextlib import nullcontext
from unittest.mock import patch

import pytest

from kubectl_dns.inputs.options import ConnectionOptions
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import Ended, called
from tests.simulation.judge.quota_disposables import QUOTA
from tests.simulation.world.crowd import Crowd, start_crowd
from tests.simulation.world.terminal import Terminal

DELAY, ROUND, MOST_ROUNDS = 300, 100, 12
EDITED, UNDONE = ObjectKey("shop", "www"), ObjectKey("shop", "api")
full_size = pytest.mark.repetition


class QuietTeam:
    """In each round it creates a record, edits one, deletes one, and takes another deletion back."""

    def __init__(self, crowd: Crowd) -> None:
        self._crowd, self.wanted, self.deleted = crowd, [ObjectKey("shop", f"old{n}") for n in range(5)], []
        crowd.add_namespaces(["shop"])
        crowd.run(crowd.create(EDITED, UNDONE, *self.wanted))
        crowd.wait(60)

    def work(self) -> None:
        crowd, number = self._crowd, len(self.deleted)
        assert number < MOST_ROUNDS, "the job does not end"
        self.wanted.append(ObjectKey("shop", f"new{number}"))
        self.deleted.append(self.wanted.pop(0))
        crowd.run(crowd.create(self.wanted[-1]))
        crowd.patch(RECORD_SETS, EDITED, {"spec": {"a": {"addresses": [f"198.51.100.{number}"]}}})
        crowd.run(crowd.remove(self.deleted[-1], UNDONE))
        crowd.wait(10)
        assert crowd.route53.answers[EDITED] == f"198.51.100.{number}"
        crowd.run(crowd.create(UNDONE))
        crowd.wait(ROUND - 10)

    def work_beside(self, job: Coroutine[None, None, None]) -> None:
        task = self._crowd.clock.loop.create_task(job)
        self._crowd.wait(0.1)
        self.work()
        while not task.done():
            self.work()
        task.result()

    def check_end(self) -> None:
        crowd = self._crowd
        crowd.wait(DELAY + 60)
        assert {*crowd.route53.answers} == {*crowd.keys(RECORD_SETS)} == {EDITED, UNDONE, *self.wanted}
        assert UNDONE not in crowd.route53.deleted_at
        assert crowd.status.keys().isdisjoint({"heldDeletions", "waitingDeletions"})


def flood(crowd: Crowd, team: QuietTeam, namespaces: int, each: int) -> list[str]:
    names = [f"pr-{number}" for number in range(namespaces)]
    crowd.add_namespaces(names, preview="yes")
    team.work_beside(crowd.create(*(ObjectKey(name, f"r{number}") for name in names for number in range(each))))
    return names


def count_previews(crowd: Crowd) -> int:
    return sum(key.namespace.startswith("pr-") for key in crowd.route53.answers)


def confirm(crowd: Crowd, *arguments: str) -> Ended:
    with (
        patch.object(ConnectionOptions, "open", lambda _: nullcontext(Terminal(crowd))),
        patch("time.sleep", crowd.wait),
        patch("time.monotonic", crowd.clock.monotonic),
    ):
        return called("confirm", str(crowd.key), "--only", "pr-*", "--release-rest", *arguments)


@pytest.mark.parametrize(("namespaces", "each", "total"), [(3, 6, 14), pytest.param(50, 100, 2000, marks=full_size)])
def test_a_job_in_disposable_namespaces_starts_no_hold(namespaces: int, each: int, total: int) -> None:
    with start_crowd(QUOTA | {"total": total}) as crowd:
        team = QuietTeam(crowd)
        names = flood(crowd, team, namespaces, each)
        assert count_previews(crowd) == total
        assert {*team.wanted} <= crowd.route53.answers.keys()
        team.work_beside(crowd.remove_namespaces(names))
        while count_previews(crowd):
            team.work()
        team.check_end()
        assert not any("heldDeletions" in zone.get("status", ()) for _, _, zone in crowd.api.changes[ZONES])
        assert all(at >= crowd.asked_at[key] + DELAY for key, at in crowd.route53.deleted_at.items())


@pytest.mark.parametrize(("namespaces", "each", "room"), [(3, 6, 20), pytest.param(50, 100, 600, marks=full_size)])
def test_without_quotas_one_command_ends_the_hold_of_a_job_that_filled_the_zone(
    namespaces: int, each: int, room: int
) -> None:
    with start_crowd() as crowd:
        team, route53 = QuietTeam(crowd), crowd.route53
        route53.room = room
        names = flood(crowd, team, namespaces, each)
        assert len(route53.answers) == room
        assert "ZoneFull" in str(crowd.status)
        team.work_beside(crowd.remove_namespaces(names))
        team.work()
        crowd.wait(DELAY)
        held = {key for key in team.deleted if key in route53.answers}
        assert {"name": "shop", "count": len(held)} in crowd.status["heldDeletions"]["namespaces"]
        assert not any(key.namespace in names for key in route53.deleted_at)

        token, confirmed_at = json.loads(confirm(crowd, "--dry-run", "-o=json").out)["token"], crowd.clock.monotonic()
        assert confirm(crowd, "--yes", "--held", token).status == 0
        crowd.wait(60)
        assert count_previews(crowd) == 0
        team.check_end()
        assert all(route53.deleted_at[key] >= confirmed_at + DELAY for key in held)
        assert all(at >= crowd.asked_at[key] + DELAY for key, at in route53.deleted_at.items())
        assert all(sum(at <= other < at + 60 for other in route53.refused_at) <= 10 for at in route53.refused_at)


@pytest.mark.parametrize("namespaces", [6, pytest.param(1000, marks=full_size)])
def test_a_prune_of_all_ordinary_namespaces_is_held_although_more_previews_stay(namespaces: int) -> None:
    with start_crowd(QUOTA) as crowd:
        names = [f"team-{number}" for number in range(namespaces)]
        crowd.add_namespaces(names)
        crowd.add_namespaces(["pr-1"], preview="yes")
        previews = (ObjectKey("pr-1", f"r{number}") for number in range(namespaces + 1))
        crowd.run(crowd.create(*(ObjectKey(name, "www") for name in names), *previews))
        crowd.wait(ROUND)
        prune = crowd.clock.loop.create_task(crowd.remove_namespaces(names))
        crowd.wait(2 * DELAY)
        prune.result()
        hold = crowd.status["heldDeletions"]
        assert (hold["count"], hold["namespaceCount"]) == (namespaces, namespaces)
        assert (len(crowd.route53.answers), crowd.route53.deleted_at) == (2 * namespaces + 1, {})
