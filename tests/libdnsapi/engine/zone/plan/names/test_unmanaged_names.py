"""Each sort of unmanaged record, beside each thing that `init` lets a team publish, in the dialects of six providers.

Answers judge: what a client gets for each type must stay, apart from the limits that the page of promises lists.
"""

from collections.abc import Sequence
from datetime import UTC, datetime
from itertools import product

import pytest

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.plan.evidence.context import AdoptionRules, ZoneContext
from libdnsapi.engine.zone.plan.names.records import decide_records
from tests.libdnsapi.engine.zone.plan.blanks import blank_item
from tests.simulation.world.providers import PROVIDERS

DOMAIN, NAME = "example.com", "www.example.com"
SIX = ("route53", "cloudflare", "google", "azure", "rfc2136", "bridge")
ASKED = ("A", "AAAA", "HTTPS", "TXT", "MX", "SRV", "CAA")
PROXY = {"proxied": True, "ttl": "Auto"}
AZURE_ADDRESS = "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/g/providers/Microsoft.Network"
Spec = dict[str, object]


def list_sorts(provider: str, owner: int) -> dict[str, list[Spec]]:
    """Return what somebody can have at a name. The values of two owners differ."""
    bodies: dict[str, Spec] = {
        "A": {"a": {"addresses": [f"192.0.2.{owner}"]}},
        "AAAA": {"aaaa": {"addresses": [f"2001:db8::{owner}"]}},
        "CNAME": {"cname": {"target": f"host{owner}.example.net"}},
        "TXT": {"txt": {"values": [f"text-{owner}"]}},
        "MX": {"mx": {"records": [{"preference": 10, "exchange": f"mail{owner}.example.net"}]}},
        "SRV": {"rdata": {"values": [f"0 0 443 host{owner}.example.net."]}},
        "CAA": {"caa": {"records": [{"flags": 0, "tag": "issue", "value": f"ca{owner}.example"}]}},
        "HTTPS": {"rdata": {"values": [f"1 host{owner}.example.net."]}},
    }
    plain = {type_: {"type": type_, "ttl": 300, **body} for type_, body in bodies.items()}
    if provider in {"azure", "bridge"}:
        del plain["HTTPS"]
    sorts = {type_: [spec] for type_, spec in plain.items()}
    sorts |= {"A and AAAA": [plain["A"], plain["AAAA"]], "A and MX": [plain["A"], plain["MX"]]}
    sorts["AAAA and TXT"] = [plain["AAAA"], plain["TXT"]]
    for type_ in ("A", "AAAA"):
        if provider == "route53":
            alias = {
                "dnsName": f"lb{owner}.example.net",
                "hostedZoneID": "Z2FDTNDATAQYW2",
                "evaluateTargetHealth": False,
            }
            sorts[f"{type_} alias"] = [{"type": type_, "options": {"alias": alias}}]
            sorts[f"{type_} member"] = [plain[type_] | {"setIdentifier": f"m{owner}", "options": {"weight": 1}}]
        if provider == "azure":
            alias = {"resourceID": f"{AZURE_ADDRESS}/publicIPAddresses/ip{owner}"}
            sorts[f"{type_} alias"] = [{"type": type_, "options": {"alias": alias}}]
    for type_ in ("A", "AAAA", "CNAME") if provider == "cloudflare" else ():
        sorts[f"proxied {type_}"] = [{"type": type_, **bodies[type_], "options": PROXY}]
    return sorts


def to_record_set(spec: Spec, dialect: Dialect) -> RecordSet:
    place = {"recordSetNamespace": "team", "recordSetName": "www", "observedGeneration": 1, "name": "www"}
    return dialect.desired(RecordSetItem.model_validate(place | spec), DOMAIN)


def publish(
    wanted: Sequence[RecordSet], present: Sequence[RecordSet], dialect: Dialect
) -> tuple[list[RecordSet], list[str]]:
    """Return what the name has after a team's plan, and the messages of the RecordSets that wait."""
    items = []
    for record_set in wanted:
        key = record_set.key
        identity = ObjectKey("team", key.type.lower()), NAME, key.type
        digest = dialect.digest(record_set)
        items.append(blank_item(*identity, desired=record_set, digest=digest, set_identifier=key.set_identifier))
    rules = AdoptionRules(tenancy=Tenancy("dns", allows_adoption=True), zone_namespace="dns")
    now = datetime(2026, 1, 1, tzinfo=UTC)
    context = ZoneContext(now, dialect, "zone", {NAME: (*present,)}, adoption=rules, items={NAME: items}, domain=DOMAIN)
    plan = decide_records({NAME: items}, context)
    after = [*present]
    for group in plan.groups:
        after = [*(record_set for record_set in after if record_set not in group.before), *group.after]
    return after, [result.programmed.message for result in plan.outcomes.values()]


def ask(records: Sequence[RecordSet], type_: str) -> set[RecordSet]:
    """Return the record sets that decide a client's answer. Cloudflare shows a proxied CNAME only as addresses."""
    for record_set in records:
        is_seen = type_ in {"A", "AAAA"} or not getattr(record_set.extra, "proxied", False)
        if record_set.key.type == "CNAME" and is_seen:
            return {record_set}
    return {record_set for record_set in records if record_set.key.type == type_}


@pytest.mark.parametrize("provider", SIX)
def test_an_unmanaged_name_keeps_its_answers(provider: str) -> None:
    dialect = PROVIDERS[provider].dialect
    published = 0
    for (sort, theirs), (thing, ours) in product(list_sorts(provider, 1).items(), list_sorts(provider, 2).items()):
        before = [to_record_set(spec, dialect) for spec in theirs]
        wanted = [to_record_set(spec, dialect) for spec in ours]
        after, messages = publish(wanted, before, dialect)

        case = f"{thing} beside an unmanaged {sort}"
        is_host = bool(ask(before, "A") or ask(before, "AAAA"))
        for type_ in ASKED:
            # The listed limit: a team can add a type that the name lacks, unless that leads clients to another host.
            may_be_added = not ask(before, type_) and not (is_host and type_ in {"A", "AAAA", "HTTPS"})
            assert may_be_added or ask(after, type_) == ask(before, type_), f"{case}: {type_}"
        assert len(after) - len(before) + len(messages) == len(wanted), case
        published += len(after) - len(before)
    assert published > len(ASKED) ** 2 / 2


@pytest.mark.parametrize("provider", ["route53", "azure"])
def test_an_alias_of_the_same_target_does_not_wait(provider: str) -> None:
    dialect = PROVIDERS[provider].dialect
    theirs, ours = (to_record_set(list_sorts(provider, 1)[sort][0], dialect) for sort in ("AAAA alias", "A alias"))
    assert publish([ours], [theirs], dialect) == ([theirs, ours], [])
