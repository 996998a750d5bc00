"""What `kubectl dns undo` assumes about core and the engine, beyond the plain records of `test_undo.py`."""

import random
from contextlib import closing

import pytest
import yaml

from e2e.repetitions import repeated
from kubectl_dns.commands.undo.notes import Step
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.simulation.actors.child import DELEGATION
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.followers.world import FOLLOWER
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import undo as undo_as_team
from tests.simulation.stories.history.undo_steps import SETTLED, People

pytestmark = pytest.mark.parametrize("seed", repeated(range(4)))
PROVIDERS = ("route53", "cloudflare", "rfc2136")


def test_a_team_gets_the_spec_from_before_its_last_edit(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    s = Simulation(chance.choice(PROVIDERS))
    with closing(s.time):
        publish(s, "www")
        unedited = undo_as_team(s).expect(2)
        assert (unedited.out, "found no waiting deletion or edit" in unedited.err) == ("", True)

        for series in range(2, 6):
            before = s.world.api.read(RECORD_SETS, ObjectKey.parse(WWW))["spec"]
            s.tenants.edit(WWW, series=series, size=chance.randint(1, 3), ttl=chance.choice([60, 300]))
            assert undo_as_team(s).expect(1).out == ""  # core has not seen the edit, so the status has an older one
            s.time.wait(chance.choice([SETTLED, 330]))

            assert yaml.safe_load(undo_as_team(s).out)["spec"] == before


def test_an_override_and_its_deletion_are_undone_at_the_follower(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    s = PairSimulation("route53", follower=chance.choice(PROVIDERS[1:]))
    with closing(s.time):
        people = People(s)
        s.follower.follow()
        publish(s, "www")
        s.time.wait(700)
        if seed % 2:
            s.follower.override("team-a", "www", "A", series=chance.randint(2, 9))
            s.time.wait(700)
        before = answers(s), answers(s.follower)

        if seed % 2:
            s.tenants.delete(f"{WWW}-f")
        else:
            s.follower.override("team-a", "www", "A", series=chance.randint(2, 9))
        s.time.wait(700)
        assert answers(s.follower) != before[1]
        people.follow(people.undo(f"www.example.com --zone {FOLLOWER}"))

        assert (answers(s), answers(s.follower)) == before


def test_a_deleted_delegation_follows_its_child_again(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    s = Simulation("route53", protected=seed % 2 == 1)
    with closing(s.time):
        people = People(s)
        s.child.create()
        s.child.delegate()
        s.time.wait(700)
        before = people.published
        s.child.undelegate()
        s.time.wait(chance.choice([SETTLED, 700]))

        people.follow(people.undo("sub.example.com --zone dns/example-com"))

        assert people.published == before
        assert "fromZone" in s.world.api.read(RECORD_SETS, DELEGATION)["spec"]["ns"]


def test_a_record_stays_exactly_if_undo_says_so_and_is_adopted_again(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    s = Simulation(chance.choice(PROVIDERS))
    with closing(s.time):
        people = People(s)
        s.owner.allow_retain(allowed=True)
        publish(s, "www")
        s.tenants.retain(WWW, policy="Retain" if seed % 2 else chance.choice([None, "Delete", "Immediate"]))
        s.time.wait(SETTLED)
        before = answers(s)

        would_stay = Step.RETAINED.value in people.undo("www.example.com").err
        s.tenants.delete(WWW)
        s.time.wait(700)
        assert answers(s) == (before if would_stay else [])

        undone = people.undo("www.example.com")
        people.follow(undone)
        if would_stay:
            assert "confirms that with `kubectl dns take-over`" in " ".join(undone.err.split())
            s.owner.list_takeovers()
            s.owner.confirm_takeovers()
            s.time.wait(SETTLED)
        s.tenants.edit(WWW, series=2)
        s.time.wait(SETTLED)
        assert answers(s) not in (before, [])
