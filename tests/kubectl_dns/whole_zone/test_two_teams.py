"""In a protected Zone, a team learns no value of another team or of a stranger, whatever it tries."""

import json
import random
from collections.abc import Callable
from itertools import count
from pathlib import Path

import pytest

from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.running import SERVED, TEAMS, ZONE, Running, record_set, stranger

NAMES = ("a", "*.a", "b.a", "_verify.b.a", "c.b.a", "d", "e.d")
MARKS = {"team-a": ("198.51.100.", "apricot"), "team-b": ("203.0.113.", "bravo"), "": ("192.0.2.", "stranger")}
"""The beginning of a writer's addresses, and the word in its other values."""
COMMANDS = (
    *(("records",), ("records", "--problems"), ("records", "--unmanaged"), ("records", "--points-to=0.0.0.0/0")),
    *(("zones",), ("export", str(ZONE)), ("import", f"--zone={ZONE}")),
    *(("explain", f"{name}.example.com", "--no-dns") for name in (*NAMES, "x.a", "x.d")),
)


def make_records(chance: random.Random, writer: str) -> list[tuple[str, str, str]]:
    (address, word), numbers, records = MARKS[writer], count(1), []
    for name in chance.sample(NAMES, 3):
        type_ = "TXT" if name[0] == "_" else chance.choice(("A", "A", "TXT", "CNAME", "NS")[: 4 + (name[0] != "*")])
        records.append((name, type_, f"{address}{next(numbers)}" if type_ == "A" else f"{word}.example.net"))
    return records


def read_all(running: Running, team: str, manifests: Path) -> str:
    """Return all that a team's commands print, and all that its namespace has."""
    running.tenant, said = team, []
    for command in (*COMMANDS, ("plan", "-f", manifests)):
        ended = called(*command, f"--namespace={team}", "-ojson")
        said += [ended.out, ended.err]
    for resource in SERVED:
        said += [json.dumps(running.api.read(resource, key)) for key in running.api.keys(resource) if key[0] == team]
    return " ".join(said)


@pytest.mark.parametrize("seed", range(4))
def test_neither_team_sees_a_foreign_value(seed: int, start: Callable[..., Running], tmp_path: Path) -> None:
    chance = random.Random(seed)  # noqa: S311 — repeatable, and no secret
    forms = {"A": "{}", "TXT": '"{}"'}
    strangers = [stranger(name, x, forms.get(x, "{}.").format(value)) for name, x, value in make_records(chance, "")]
    running = start(*strangers, protection={})
    for team in TEAMS:
        adoption = chance.choice(({}, {"adoption": {"enabled": True}}))
        documents = [record_set(team, *record, **adoption) for record in make_records(chance, team)]
        (tmp_path / f"{team}.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": documents}))
        running.apply(*documents)

    for team in TEAMS:
        seen = read_all(running, team, tmp_path / f"{team}.json")
        assert {writer for writer, marks in MARKS.items() if any(mark in seen for mark in marks)} == {team}
    assert {key.namespace for key in running.api.keys(ZONE_INVENTORIES)} == {ZONE.namespace}
