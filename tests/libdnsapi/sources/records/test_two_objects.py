"""Two source objects at one name: every pair of requests, then every edit and deletion of either object."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from itertools import combinations, product

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.names import CLOUDFLARE_PROVIDER, RECORDSET_FINALIZER, ROUTE53_PROVIDER
from libdnsapi.sources.objects.cloudflare import CloudflareOptions
from libdnsapi.sources.objects.endpoints import HostKey, SourceEndpoint, SourceKey
from libdnsapi.sources.records.plan import Create, Delete, HostSnapshot, Update
from libdnsapi.sources.records.previews import plan_host
from libdnsapi.sources.records.published import contributors_of, is_live
from tests.libdnsapi.sources.pipelines.zones import pipeline, table, zone

HOST = HostKey("apps", "www.example.com")
ADDRESSES = {"A", "AAAA", "CNAME"}
DELETED = "deleted"
REQUESTS = {
    # the types with their values, and whether an annotation gives them (None for a DNSEndpoint)
    "IPv4": ({"A": "192.0.2.{}"}, False),
    "IPv6": ({"AAAA": "2001:db8::{}"}, False),
    "both families": ({"A": "192.0.2.{}", "AAAA": "2001:db8::{}"}, False),
    "host name": ({"CNAME": "lb-{}.example.net"}, False),
    "AWS load balancer": ({"CNAME": "lb-{}.eu-west-1.elb.amazonaws.com"}, False),
    "annotated address": ({"A": "198.51.100.{}"}, True),
    "annotated host name": ({"CNAME": "cdn-{}.example.net"}, True),
    "itself": ({"CNAME": HOST.hostname}, True),
    "TXT": ({"TXT": "verify={}"}, None),
    "MX": ({"MX": "10 mx-{}.example.net"}, None),
    "NS": ({"NS": "ns-{}.example.net"}, None),
    "invalid MX": ({"MX": "mx-{}"}, None),
    "CNAME and TXT": ({"CNAME": "docs-{}.example.net", "TXT": "verify={}"}, None),
    DELETED: ({}, None),
}
MISTAKES = {"itself", "invalid MX"}


@dataclass(frozen=True)
class Setting:
    provider: str = ROUTE53_PROVIDER
    refused_type: str = ""
    """A type that the Zone does not grant."""
    is_proxied: bool = True

    def can_coexist(self, one: str, other: str) -> bool:
        """Sources: RFC 1034, section 3.6.2, and Cloudflare's page "Records with the same name"."""
        beside_cname = {"TXT", "MX"} if self.provider == CLOUDFLARE_PROVIDER else set()
        return one == other or "CNAME" not in (one, other) or bool(beside_cname & {one, other})


SETTINGS = {
    "Route 53": Setting(),
    "Cloudflare": Setting(CLOUDFLARE_PROVIDER),
    "no AAAA granted": Setting(refused_type="AAAA"),
    "Cloudflare without the proxy": Setting(CLOUDFLARE_PROVIDER, is_proxied=False),
    "no CNAME granted": Setting(refused_type="CNAME"),
    "no TXT granted at Cloudflare": Setting(CLOUDFLARE_PROVIDER, refused_type="TXT"),
}


def ask(number: int, request: str) -> tuple[SourceEndpoint, ...]:
    values, is_annotated = REQUESTS[request]
    source = SourceKey("Object", "apps", str(number))
    created = datetime(2026, 1, number, tzinfo=UTC)
    return tuple(
        SourceEndpoint(HOST.hostname, RecordType(type_), (value.format(number),), source, created, written=is_annotated)
        for type_, value in values.items()
    )


@dataclass(frozen=True)
class Name:
    """The real planner, and a core that publishes each RecordSet as soon as nothing is in its way."""

    setting: Setting
    requests: tuple[str, str] = (DELETED, DELETED)
    record_sets: tuple[RecordSet, ...] = ()
    edits: int = 0

    @property
    def endpoints(self) -> tuple[SourceEndpoint, ...]:
        return ask(1, self.requests[0]) + ask(2, self.requests[1])

    @property
    def answers(self) -> dict[str, RecordSet]:
        return {record_set.spec.type.value: record_set for record_set in self.record_sets if is_live(record_set)}

    def gives(self, endpoint: SourceEndpoint) -> bool:
        value = endpoint.values[0].split()[-1]
        return any(value in str(answer.spec.to_json()) for answer in self.answers.values() if value != HOST.hostname)

    def edit(self, number: int, request: str) -> Name:
        """Return the name when the sources have settled after the edit, and all waits are over."""
        requests = (request, self.requests[1]) if number == 1 else (self.requests[0], request)
        name = replace(self, requests=requests, edits=self.edits + 1)
        for _ in range(8):
            following = name._play_round()
            if following is None:
                return name
            name = following
        raise AssertionError(f"{self.requests} to {requests} does not settle")

    def _play_round(self) -> Name | None:
        target = replace(zone("example.com"), provider=ProviderRef(name=self.setting.provider, version="v1alpha1"))
        defaults = CloudflareOptions(proxied=self.setting.is_proxied)
        pipelines = table(pipeline("main", target, cloudflare=defaults))
        snapshot = HostSnapshot(HOST, self.endpoints, pipelines, self.record_sets)
        plan = plan_host(snapshot)
        if plan.waits:
            plan = plan_host(replace(snapshot, waited=frozenset(plan.waits)))
        if not plan.actions:
            return None
        stored = {record_set.key: record_set.to_json() for record_set in self.record_sets}
        for action in plan.actions:
            match action:
                case Create():
                    stored[action.desired.key] = action.desired.body()
                    stored[action.desired.key]["metadata"]["creationTimestamp"] = f"2026-02-0{self.edits}T00:00:00Z"
                case Update():
                    stored[action.key]["spec"] = action.desired.spec
                    stored[action.key]["metadata"] |= action.desired.body()["metadata"]
                case Delete():
                    del stored[action.key]
        return replace(self, record_sets=tuple(self._judge(list(stored.values()))))

    def _judge(self, documents: list[dict]) -> Iterator[RecordSet]:
        published = [document["spec"]["type"] for document in documents if document["metadata"].get("finalizers")]
        for document in documents:
            type_ = document["spec"]["type"]
            reasons = {"Accepted": "Accepted", "Programmed": "Programmed"}
            if type_ == self.setting.refused_type:
                reasons = {"Accepted": "NotAllowedByZone"}
            elif not all(self.setting.can_coexist(type_, other) for other in published):
                reasons = {"Accepted": "RecordSetConflict"}
            else:
                document["metadata"]["finalizers"] = [RECORDSET_FINALIZER]
                published.append(type_)
            since = {"message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}
            conditions = [{"type": t, "status": str(r == t), "reason": r, **since} for t, r in reasons.items()]
            yield RecordSet.model_validate(document | {"status": {"conditions": conditions}})


def play_all(setting: Setting) -> Iterator[tuple[Name, int, Name]]:
    for first in REQUESTS:
        alone = Name(setting).edit(1, first)
        yield Name(setting), 1, alone
        for second in REQUESTS:
            both = alone.edit(2, second)
            yield alone, 2, both
            for number, request in product((1, 2), REQUESTS):
                if request != both.requests[number - 1]:
                    yield both, number, both.edit(number, request)


def find_lost_answers(before: Name, number: int, after: Name) -> Iterator[str]:
    """Yield the types that an object lost by its own edit, although it gets nothing of what should replace them."""
    asked = ask(number, after.requests[number - 1])
    is_overruled = any(other.written and after.gives(other) for other in after.endpoints)
    for type_, record_set in before.answers.items():
        if type_ in after.answers or f"Object/apps/{number}" not in contributors_of(record_set):
            continue
        if type_ in ADDRESSES and any(endpoint.type in ADDRESSES for endpoint in asked):
            replacements = [endpoint for endpoint in asked if endpoint.type in ADDRESSES]
        else:
            replacements = [
                endpoint for endpoint in asked if endpoint.type == type_ or "CNAME" in (type_, endpoint.type)
            ]
        is_displaced = any(not after.setting.can_coexist(type_, other) for other in ADDRESSES & after.answers.keys())
        if is_displaced or (type_ in ADDRESSES and is_overruled):
            continue  # the other object's target is published in its place
        if replacements and not any(map(after.gives, asked if type_ not in ADDRESSES else replacements)):
            yield type_


def find_wrong_results(name: Name) -> Iterator[str]:
    """If nothing speaks against the requests, the name must give exactly them."""
    setting, endpoints = name.setting, name.endpoints
    types = {endpoint.type.value for endpoint in endpoints}
    rule = setting if setting.is_proxied else Setting()
    hosts = [endpoint for endpoint in endpoints if endpoint.type == "CNAME"]
    targets_differ = len({endpoint.written for endpoint in endpoints} - {None}) > 1 or len(hosts) > 1
    has_conflict = not all(rule.can_coexist(*pair) for pair in combinations(types, 2))
    if MISTAKES & {*name.requests} or setting.refused_type in types or targets_differ or has_conflict:
        return
    if "AWS load balancer" in name.requests and setting.provider == ROUTE53_PROVIDER:
        types = types - {"CNAME"} | {"A"}
    yield from (f"{endpoint.values} is missing" for endpoint in endpoints if not name.gives(endpoint))
    yield from (f"{type_} is left" for type_ in name.answers.keys() - types)


@pytest.mark.slow
@pytest.mark.parametrize("setting", repeated(SETTINGS, first=("Route 53",)))
def test_no_answer_is_deleted_for_a_replacement_that_is_refused(setting: str) -> None:
    faults = []
    for before, number, after in play_all(SETTINGS[setting]):
        found = [f"{type_} is lost" for type_ in find_lost_answers(before, number, after)]
        found += find_wrong_results(after)
        faults += [f"{before.requests} to {after.requests}: {fault}" for fault in found]

    assert not faults, f"{len(faults)} faults:\n" + "\n".join(faults[:20])
