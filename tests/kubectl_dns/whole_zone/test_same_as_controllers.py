"""For random manifests, a plan says what the engine and the sources do once they are applied.

To search further, set PLAN_SEED to the first seed and PLAN_ZONES to their number.
"""

import json
import os
from collections.abc import Callable
from random import Random

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, read_json, record_set, stranger

Publish = Callable[..., Publishing]
FIRST_SEED = int(os.environ.get("PLAN_SEED", "0"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("PLAN_ZONES", "4")))
NAMES = [f"n{number:02}" for number in range(20)]
VALUES = {"A": ("192.0.2.1", "192.0.2.2"), "TXT": ("one", "two"), "CNAME": ("a.example.net", "b.example.net")}
AT_PROVIDER = {"A": "{}", "TXT": '"{}"', "CNAME": "{}."}
TARGETS = (*VALUES["A"], *VALUES["CNAME"])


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


@pytest.mark.parametrize("seed", SEEDS)
def test_a_plan_says_what_the_hosts_of_ingresses_will_answer(
    seed: int, publish: Publish, monkeypatch: pytest.MonkeyPatch
) -> None:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)
    names = NAMES[:8]
    running = publish(*(stranger(name, "TXT", '"verify=1"') for name in chance.sample(names, 3)))
    running.start_sources()
    running.put(*(ingress(TEAMS[0], name, chance.choice(VALUES["A"])) for name in names))
    # The team either edits its Ingress, or the other team asks for the same host.
    teams = {name: chance.choice(TEAMS) for name in names}
    targets = {name: chance.choice((*TARGETS, "https://cdn.example/")) for name in names}
    manifests = [ingress(teams[name], name, targets[name]) for name in names]
    before = {name: running.answers(name) for name in names}

    changes = read_changes(running, *manifests)
    running.put(*manifests)
    running.run(seconds=600)

    for name in names:
        lines = [change for change in changes if change["object"]["name"] == name]
        is_refused = any(line["verdict"] != "accepted" for line in lines)
        answers = running.answers(name)
        values = {value.rstrip(".") for type_ in ("A", "CNAME") for value in answers.get(type_, ())}
        assert is_refused == (values != {targets[name]}), lines
        if is_refused:
            old_answer_stays = any("The old answer stays" in " ".join(line["notes"]) for line in lines)
            assert (answers == before[name]) == (old_answer_stays or teams[name] != TEAMS[0]), lines
            assert not old_answer_stays or all(line["action"] != "delete" for line in lines), lines
