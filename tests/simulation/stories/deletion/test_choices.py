"""The owner confirms or keeps a part of a hold with the real commands, and no other record goes early."""

import json
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from unittest.mock import patch

import pytest

from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.shared.deletions import parts
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CHOSEN_DELETIONS_ANNOTATION
from tests.kubectl_dns.calls import Ended, called
from tests.simulation.helpers import answers, publish
from tests.simulation.judge.choices import note_choice
from tests.simulation.simulation import Simulation
from tests.simulation.stories.protection.zones import count_held
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import ZONE

JOB = [f"n{number}" for number in range(6)]
with_and_without_protection = pytest.mark.parametrize(
    "protected", [True, pytest.param(False, marks=pytest.mark.repetition)]
)


@contextmanager
def hold_two_teams(*, protected: bool = True, policy: str = "Delete") -> Iterator[Simulation]:
    """A job in team-a has deleted all its records, and team-b its www. All delays are over."""
    with Simulation("route53", protected=protected, most_deletions=4) as s:
        for name in ("www", "api"):
            s.tenants.create("team-b", name, "A")
        s.world.annotate(RECORD_SETS, ObjectKey("team-b", "www-a"), "deletion-policy", policy)
        publish(s, *JOB)
        s.tenants.delete_at_once(*(f"team-a/{name}-a" for name in JOB))
        s.time.wait(30)
        s.tenants.delete("team-b/www-a")
        s.time.wait(400)
        yield s


def run(s: Simulation, command: str, *arguments: str) -> Ended:
    def submit(cluster: Terminal, key: ObjectKey, part: parts.Part) -> None:
        note_choice(s.world.judge.objects, part.token, part.confirmed.values(), part.released.values())
        original(cluster, key, part)

    original = parts.submit_part
    with (
        patch.object(ConnectionOptions, "open", lambda _: nullcontext(Terminal(s.world))),
        patch.object(parts, "submit_part", submit),
        patch("time.sleep", s.time.wait),
    ):
        return called(command, str(ZONE), *arguments)


def read_token(s: Simulation, *arguments: str) -> str:
    return json.loads(run(s, "confirm", *arguments, "--dry-run", "-o=json").out)["token"]


def list_answering(s: Simulation) -> list[str]:
    return [name for name in (*JOB, "www", "api") if answers(s, name)]


@pytest.mark.parametrize(
    ("protected", "policy"),
    [pytest.param(True, "Delete", marks=pytest.mark.repetition), (True, "Immediate"), (False, "Delete")],
)
def test_one_command_confirms_a_job_and_releases_the_rest(policy: str, *, protected: bool) -> None:
    with hold_two_teams(protected=protected, policy=policy) as s, patch.object(parts, "AT_ONCE", 4):
        assert count_held(s) == {"team-a": 6, "team-b": 1}
        assert "--only NAMESPACE" in str(s.world.judge.objects.zone["status"]["warnings"])
        choice = ("--only", "*-a", "--release-rest")
        ended = run(s, "confirm", *choice, "--yes", "--held", read_token(s, *choice))
        assert "6 deletions confirmed, 1 released." in ended.err
        s.time.wait(280)
        assert (list_answering(s), count_held(s)) == (["www", "api"], {})
        s.time.wait(90)
        assert list_answering(s) == ["api"]


@with_and_without_protection
def test_a_token_outlasts_a_later_deletion_which_stays_held(*, protected: bool) -> None:
    with hold_two_teams(protected=protected) as s:
        choice = ("--only", "team-a", "--release-rest")
        token = read_token(s, *choice)
        s.tenants.delete("team-b/api-a")
        s.time.wait(30)
        assert run(s, "confirm", *choice, "--yes", "--held", token).status == 0
        s.time.wait(400)
        assert (list_answering(s), count_held(s)) == (["api"], {"team-b": 1})


@with_and_without_protection
def test_neither_a_token_nor_its_annotation_works_twice(*, protected: bool) -> None:
    with hold_two_teams(protected=protected) as s:
        token = read_token(s, "--only", "team-a")
        s.owner.choose("team-a")
        s.time.wait(90)
        assert list_answering(s) == ["www", "api"]
        assert "=" not in s.world.api.read(ZONE_UNITS, ZONE)["metadata"]["annotations"][CHOSEN_DELETIONS_ANNOTATION]
        publish(s, *JOB)
        s.tenants.delete_at_once(*(f"team-a/{name}-a" for name in JOB))
        s.time.wait(400)
        assert run(s, "confirm", "--only", "team-a", "--yes", "--held", token).status == 1
        assert count_held(s) == {"team-a": 6, "team-b": 1}


@with_and_without_protection
def test_a_released_record_can_come_back(*, protected: bool) -> None:
    with hold_two_teams(protected=protected) as s:
        s.owner.choose("team-a", releases=True)
        s.time.wait(200)
        s.tenants.create("team-b", "www", "A")
        s.time.wait(400)
        assert list_answering(s) == ["www", "api"]


def test_a_released_record_waits_without_the_annotation_that_older_releases_ignore() -> None:
    with hold_two_teams() as s:
        s.owner.choose("team-a", releases=True)
        s.time.wait(30)
        s.world.annotate(ZONES, ZONE, "chosen-deletions", None)
        s.time.wait(260)
        assert list_answering(s) == ["www", "api"]


def test_a_choice_covers_no_other_team() -> None:
    with hold_two_teams() as s:
        s.owner.choose("team-a")
        s.time.wait(400)
        assert list_answering(s) == ["www", "api"]


def test_a_zone_that_is_deleted_before_core_sees_the_choice_releases_nothing() -> None:
    with hold_two_teams() as s:
        s.owner.list_part("team-a", releases=True)
        s.owner.delete_zone()
        with patch.object(parts, "_read_ledger", lambda cluster, _: parts.ledgers.find_readable(cluster, ZONE)):
            s.owner.confirm_part()
        s.time.wait(400)
        assert count_held(s) == {"team-a": 6, "team-b": 1}


@with_and_without_protection
def test_keeping_one_name_leaves_the_rest_held(*, protected: bool) -> None:
    with hold_two_teams(protected=protected) as s:
        ended = run(s, "keep", "--only", f"www.{s.world.domain}", "--yes")
        assert (ended.status, ended.out.count("kind: RecordSet")) == (0, 1)
        s.time.wait(30)
        assert count_held(s) == {"team-a": 6}
        s.owner.choose(releases=True)
        s.time.wait(400)
        assert list_answering(s) == ["www", "api"]


def test_a_confirmation_ends_a_delay_that_still_runs() -> None:
    with hold_two_teams() as s:
        s.owner.choose(releases=True)
        s.time.wait(30)
        s.owner.choose("team-a")
        s.time.wait(60)
        assert list_answering(s) == ["www", "api"]
