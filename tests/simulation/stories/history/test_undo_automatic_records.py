"""`kubectl dns undo` and records that change without a person: a DS that follows its child, and ACME tokens."""

import random

import pytest
import yaml

from e2e.repetitions import repeated
from kubectl_dns.commands.undo.notes import Step
from kubectl_dns.objects.claims import make_movable_spec
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from tests.kubectl_dns.calls import Ended
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.dnssec.objects import PARENT, key
from tests.simulation.dnssec.provider import MANUAL, PLAIN
from tests.simulation.dnssec.simulation import DnssecSimulation
from tests.simulation.stories.history.undo_steps import SETTLED, People
from tests.simulation.world.world import ZONE

pytestmark = pytest.mark.parametrize("seed", repeated(range(4)))
PROVIDERS = ("route53", "cloudflare", "rfc2136")


def undo_in_parent(people: People, since: str) -> Ended:
    return people.undo(f"--zone={key(PARENT)} --since={since}")


def test_a_ds_that_changed_with_its_child_is_left_to_the_child(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    is_manual = seed % 2 == 1
    with DnssecSimulation(MANUAL if is_manual else PLAIN, protected=seed % 4 >= 2) as s:
        people = People(s)
        s.secure(ttl=chance.choice([60, 300, 600]))
        spec = s.objects.claim("ds")["spec"]

        for _ in range(chance.randint(2, 3)):
            since, before = people.now, s.ds
            assert Step.SIGNING.value not in undo_in_parent(people, since).expect(0).err
            s.time.wait(chance.choice([8, SETTLED]))
            if not is_manual:
                s.blue.ask("Unsigned" if before else "Signed")
            elif before and chance.random() < 1 / 2:
                s.signer.roll()
            else:
                s.signer.set(deletes_ds=bool(before))
            s.rest()
            assert s.ds != before
            assert s.objects.claim("ds")["spec"] == spec  # so no manifest could take the change back

            last_change = people.undo(f"sub.example.com --zone={key(PARENT)}")
            all_changes = undo_in_parent(people, since)
            for ended in (last_change, all_changes):
                assert (ended.status, ended.out) == (1, "")
                assert "kubectl delete" not in ended.err
            assert Step.SIGNING.value in last_change.err
            # With --since, a new record of an older RecordSet looks like one that had to wait.
            assert (Step.SIGNING if before else Step.UNCERTAIN).value in all_changes.err


def test_an_edit_of_a_ds_that_follows_its_child_is_undone(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    old_ttl, new_ttl = chance.sample([60, 300, 600], 2)
    with DnssecSimulation(chance.choice([PLAIN, MANUAL])) as s:
        people = People(s)
        ds = s.secure(ttl=old_ttl)
        since, spec = people.now, make_movable_spec(RecordSet.read(s.objects.claim("ds")))
        s.time.wait(chance.choice([8, SETTLED]))
        s.parent.follow(ttl=new_ttl)
        s.rest()

        ended = undo_in_parent(people, since)
        assert Step.SIGNING.value not in ended.err
        (manifest,) = yaml.safe_load_all(ended.out)
        s.world.patch(RECORD_SETS, key("ds"), {"spec": manifest["spec"]})
        s.rest()

        assert (s.ds, s.world.judge.caches.current("DS").ttl) == (ds, old_ttl)
        assert make_movable_spec(RecordSet.read(s.objects.claim("ds"))) == spec


def test_no_token_is_undone_whenever_it_came_or_went(seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable story
    with ChallengeSimulation(chance.choice(PROVIDERS), protected=seed % 2 == 1) as s:
        people = People(s)
        times: list[str] = []
        running: list[str] = []
        for number in range(8):
            times.append(people.now)
            if running and chance.random() < 1 / 2:
                end = chance.choice([s.cert_manager.finish, s.cert_manager.delete])
                end(running.pop(chance.randrange(len(running))))
            else:
                running.append(f"team-a/c{number}")
                s.cert_manager.begin(running[-1], chance.choice(["_acme-challenge.www", "acme"]))
            if chance.random() < 1 / 4:
                people.pause()
            s.time.wait(chance.choice([1, 8, SETTLED]))

            ended = people.undo(f"--zone={ZONE} --since={chance.choice(times)}").expect(0)
            assert ended.out == ""
            assert "TXT" not in ended.err
            assert "kubectl delete" not in ended.err

        s.owner.resume()
        s.time.wait(SETTLED)
        assert "acmeTokens" in str(
            [s.world.api.read(ZONE_HISTORIES, page) for page in s.world.api.keys(ZONE_HISTORIES)]
        )
