"""Users learn which records wait for an unmanaged record of another type, and which end an unmanaged wildcard."""

import json
from collections.abc import Callable
from itertools import product

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.engine.adapter import RecordKey, RecordSet
from route53_controller.aws.api import AliasRecord
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, read_json, record_set, stranger

Publish = Callable[..., Publishing]
TEAM = TEAMS[0]
THEIRS = {"A": "192.0.2.1", "AAAA": "2001:db8::1", "TXT": '"text"'}
OURS = {"A": "203.0.113.8", "AAAA": "2001:db8::8"}
RECORDS = [{"name": {"pattern": ".*"}, "types": ["A", "AAAA", "TXT"]}]
OPEN = {"allowedRecordSets": [{"namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "records": RECORDS}]}
PROTECTED = OPEN | {"protection": {}}
BALANCER_ZONE = "Z2FDTNDATAQYW2"


def alias_at_provider(name: str, type_: str, target: str) -> RecordSet:
    return RecordSet(RecordKey(f"{name}.example.com", type_), None, extra=AliasRecord(target, BALANCER_ZONE, False))


def alias(name: str, type_: str, target: str) -> Document:
    options = {"alias": {"dnsName": f"{target}.", "hostedZoneID": BALANCER_ZONE, "evaluateTargetHealth": False}}
    manifest = record_set(TEAM, name, type_, "", options=options)
    del manifest["spec"]["ttl"], manifest["spec"][type_.lower()]
    return manifest


def test_a_plan_accepts_exactly_the_addresses_that_get_past_other_types(publish: Publish) -> None:
    existing = []
    manifests = []
    overwrite = {"adoption": {"enabled": True, "whenMissing": "Create", "whenDifferent": "Overwrite"}}
    cases = product(("A", "AAAA", "TXT"), ("A", "AAAA", "A AAAA"), (TEAM, ZONE.namespace), ({}, overwrite))
    for number, (theirs, ours, namespace, fields) in enumerate(cases):
        existing.append(stranger(f"n{number}", theirs, THEIRS[theirs]))
        manifests += [record_set(namespace, f"n{number}", type_, OURS[type_], **fields) for type_ in ours.split()]
    for name, target in (("same", "one.example.net"), ("other", "two.example.net")):
        existing.append(alias_at_provider(name, "A", "one.example.net"))
        manifests.append(alias(name, "AAAA", target))
    running = publish(*existing, **PROTECTED)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")

    changes = json.loads(running.plan(*manifests, options=("-ojson",)).out)["changes"]
    running.apply(*manifests)
    running.run(seconds=120)

    states = {(record["name"], record["type"]): record["state"] for record in read_json("records", "-A")["items"]}
    for change in changes:
        assert (change["verdict"] == "accepted") == (states[change["name"], change["type"]] == "Live"), change
    assert (states["same.example.com", "AAAA"], states["other.example.com", "AAAA"]) == ("Live", "Conflict")

    edit = running.plan(alias("same", "AAAA", "two.example.net"))
    assert (edit.status, "would take some of its clients" in edit.out) == (1, True)


def test_all_commands_tell_of_the_wait_and_its_step_works(publish: Publish, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)
    running = publish(stranger("www", "A", THEIRS["A"]), **PROTECTED)
    running.start_sources()
    manifest = ingress(TEAM, "www", OURS["AAAA"])

    free = called("explain", "www.example.com", "AAAA", "--no-dns", f"--namespace={TEAM}")
    assert "would take clients from the unmanaged A" in free.err
    planned = running.plan(manifest)
    assert (planned.status, "--replace-other-types" in planned.out) == (1, True)

    running.put(manifest)
    assert running.answers("www") == {"A": (THEIRS["A"],)}
    for tenant in (TEAM, ""):
        running.tenant = tenant
        for command, status in (
            ("wait ingress/www --timeout=0", 1),
            ("explain ingress/www --no-dns", 1),
            ("records --problems", 0),
        ):
            ended = called(*command.split(), f"--namespace={TEAM}")
            assert (ended.status, "--replace-other-types" in ended.out + ended.err) == (status, True), ended
            assert not tenant or THEIRS["A"] not in ended.out + ended.err

    running.take_over(planned.out)
    assert running.answers("www") == {"AAAA": (OURS["AAAA"],)}


def test_a_shared_name_is_a_problem_and_wait_succeeds_with_a_remark(publish: Publish) -> None:
    running = publish(**PROTECTED)
    running.start_sources()
    running.put(ingress(TEAM, "www", OURS["A"]))
    running.route53.put(running.zone_id, stranger("www", "AAAA", THEIRS["AAAA"]))
    running.compare()

    waited = called("wait", "ingress/www", "--timeout=0", f"--namespace={TEAM}")
    assert (waited.status, "Failed, SharedName" in waited.out) == (1, True)
    problems = called("records", "--problems", f"--namespace={TEAM}")
    assert "(owner of the Zone): www.example.com also has an unmanaged AAAA" in problems.err

    running.take_over(problems.err)
    assert running.answers("www") == {"A": (OURS["A"],)}
    assert read_json("records", "--problems", f"--namespace={TEAM}")["items"] == []


def test_a_zone_without_unmanaged_records_gets_no_further_call(publish: Publish) -> None:
    calls = []
    for spec in (OPEN, PROTECTED):
        running = publish(**spec)
        running.apply(record_set(TEAM, "www", "A", OURS["A"]))
        before = running.route53.calls.total()
        running.apply(record_set(TEAM, "www", "AAAA", OURS["AAAA"]), record_set(TEAM, "www", "TXT", "text"))
        calls.append(running.route53.calls.total() - before)
        assert len(running.answers("www")) == 3
    assert calls[1] == calls[0]


@pytest.mark.parametrize(
    ("hosts", "type_", "lost"),
    [
        ("api.shop.apps www.shop.apps", "A", "for shop.apps.example.com and the names below it"),
        ("shop.apps", "TXT", "A for shop.apps.example.com"),
        ("shop.apps", "A", ""),
        ("api.used.apps", "A", ""),
        ("api.elsewhere", "A", ""),
    ],
)
def test_a_host_that_ends_an_unmanaged_wildcard_gets_an_event(
    publish: Publish, hosts: str, type_: str, lost: str
) -> None:
    running = publish(stranger("*.apps", "A", THEIRS["A"]), stranger("old.used.apps", "A", THEIRS["A"]), **PROTECTED)

    running.apply(*(record_set(ZONE.namespace, host, type_, OURS["A"]) for host in hosts.split()))

    notes = [event.note for event in running.events if event.reason == "EndsWildcard"]
    assert bool(notes) == bool(lost)
    assert all(f"the wildcard *.apps.example.com (unmanaged) no longer answers {lost}." in note for note in notes)
