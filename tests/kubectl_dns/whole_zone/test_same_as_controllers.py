"""For random manifests, a plan says what the engine and the sources do once they are applied.

To search further, set PLAN_SEED to the first seed and PLAN_ZONES to their number.
"""

import json
import os
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from random import Random
from typing import NamedTuple

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from tests.kubectl_dns.whole_zone.planned_records import Records, follow_plan, read_records
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, read_json, record_set, stranger
from tests.kubectl_dns.whole_zone.source_edits import USERS, EditedSources, list_hosts

Publish = Callable[..., Publishing]
FIRST_SEED = int(os.environ.get("PLAN_SEED", "0"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("PLAN_ZONES", "4")))
NAMES = [f"n{number:02}" for number in range(20)]
VALUES = {"A": ("192.0.2.1", "192.0.2.2"), "TXT": ("one", "two"), "CNAME": ("a.example.net", "b.example.net")}
AT_PROVIDER = {"A": "{}", "TXT": '"{}"', "CNAME": "{}."}
EDITS = 10


def choose_record(chance: Random) -> tuple[str, str]:
    type_ = chance.choice(("A", "A", "A", "TXT", "CNAME"))
    return type_, chance.choice(VALUES[type_])


def choose_fields(chance: Random) -> Document:
    fields: Document = {"ttl": chance.choice((300, 300, 300, 600))}
    if chance.random() < 0.15:
        fields |= {"setIdentifier": "blue", "options": {"weight": 1}}
    if chance.random() < 0.8:
        adoption: Document = {"enabled": chance.random() < 0.9}
        adoption |= chance.choice(({}, {"whenMissing": "Create"}))
        if adoption["enabled"]:
            adoption |= chance.choice(({}, {}, {"whenDifferent": "Overwrite"}))
        fields["adoption"] = adoption
    return fields


def read_changes(running: Publishing, *manifests: Document) -> list[Document]:
    changes: list[Document] = json.loads(running.plan(*manifests, options=("-ojson",)).out)["changes"]
    return changes


@pytest.mark.parametrize("seed", SEEDS)
def test_a_plan_accepts_exactly_the_record_sets_that_get_past_unmanaged_records(seed: int, publish: Publish) -> None:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    existing = []
    manifests = []
    for name in NAMES:
        type_, value = choose_record(chance)
        if chance.random() < 0.8:
            existing.append(stranger(name, type_, AT_PROVIDER[type_].format(value)))
        if chance.random() < 0.6:
            type_, value = choose_record(chance)
        namespace = chance.choice((ZONE.namespace, TEAMS[0]))
        manifests.append(record_set(namespace, name, type_, value, **choose_fields(chance)))
    running = publish(*existing, **chance.choice(({}, {"protection": {}})))
    running.annotate(ALLOW_ADOPTION_ANNOTATION, chance.choice(("true", None)))
    before = {name: running.answers(name) for name in NAMES}

    changes = read_changes(running, *manifests)
    running.apply(*manifests)
    running.run(seconds=120)

    states = {record["name"]: record["state"] for record in read_json("records", "-A")["items"]}
    for name, change in zip(NAMES, changes, strict=True):
        assert (change["verdict"] == "accepted") == (states[change["name"]] == "Live"), change
        if change["verdict"] == "refused" or change.get("adoption") == "equal":
            assert running.answers(name) == before[name], change


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_a_plan_of_a_source_object_says_what_dns_will_have_or_that_it_cannot_tell(
    seed: int, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, record_property: Callable[[str, object], None]
) -> None:
    running = EditedSources(monkeypatch, tmp_path, Random(seed))  # noqa: S311 — repeatable, and no secret
    limits = Counter[str]()
    with closing(running.clock):
        for _ in range(EDITS):
            old, new = running.choose_edit()
            before = read_records(running, running.zone_id)
            plans = {user: running.plan_edit(user, old, new) for user in USERS}

            running.make_edit(old, new)
            if running.confirm_hold():
                assert "will hold" in str(plans["owner"]["notes"]), plans

            edit = Edit(running.pipeline, old, new, before, read_records(running, running.zone_id))
            assert plans["ci"] == plans["owner"], edit
            for user in ("owner", "team"):
                limits.update(compare_plan(user, plans[user]["changes"], edit, list_inherited_names(plans["owner"])))
    record_property("limits", dict(limits))


class Edit(NamedTuple):
    """An edit of a source object, and the provider's records before it and after all its waits."""

    pipeline: Document
    old: Document | None
    new: Document | None
    before: Records
    after: Records


def compare_plan(user: str, changes: list[Document], edit: Edit, inherited: set[str]) -> Iterator[str]:
    """Yield the limit that explains each name at which a plan differs from what happened."""
    hosts = list_hosts(edit.new) if edit.new else ()
    assert {line["name"] for line in changes}.issuperset(hosts), (user, edit, changes)
    if user == "owner":
        assert all(line["verdict"] != "unknown" or not line["addressKnown"] for line in changes), (edit, changes)

    changed = list_differing_names(edit.before, edit.after)
    for name in list_differing_names(follow_plan(edit.before, changes), edit.after):
        lines = [line for line in changes if line["name"] == name]
        if name in inherited:
            limit = "another namespace gets the name"
        else:
            limit = find_limit(user, lines, edit.pipeline, is_unchanged=name not in changed)
        assert limit, (user, name, edit, lines)
        yield f"{user}: {limit}"


def list_differing_names(first: Records, second: Records) -> set[str]:
    return {
        name for name, type_ in first.keys() | second.keys() if first.get((name, type_)) != second.get((name, type_))
    }


def list_inherited_names(plan: Document) -> set[str]:
    """A note names the RecordSet that gets a freed name. A team cannot see that of another namespace."""
    return {line["name"] for line in plan["changes"] if "waits for this name, and gets it" in str(line["notes"])}


def find_limit(user: str, lines: list[Document], pipeline: Document, *, is_unchanged: bool) -> str:
    """Return why a plan may differ from what happened at a name, or "". Each limit is in the reference."""
    if any(not line["addressKnown"] for line in lines):
        return "the address is not known yet"
    if user != "team":
        return ""
    if any(line["verdict"] == "unknown" or "Cannot tell" in str(line["notes"]) for line in lines):
        return "it says that it cannot tell"
    if is_unchanged and any(line.get("nameChecked") is False for line in lines):
        return "the name was not free"
    return "the pipeline has a filter" if pipeline.keys() - {"policy"} else ""
