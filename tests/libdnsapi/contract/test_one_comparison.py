"""Core and the plugin compare record sets as the providers' dialects do, for every type and in any spelling."""

from collections import Counter
from contextlib import suppress
from ipaddress import IPv6Address
from itertools import combinations
from random import Random
from typing import Any, NamedTuple

import dns.name
import dns.rdata
import pytest

from azure_controller.dialect import DIALECT as AZURE
from bridge_controller.dialect import DIALECT as BRIDGE
from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from core_controller.followers.differences import is_same
from google_controller.dialect import DIALECT as GOOGLE
from kubectl_dns.commands.plan.existing_content import compare_content
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.objects import claims, models
from kubectl_dns.shared.diagnosis.answers import is_right
from kubectl_dns.shared.diagnosis.dns_queries import _text
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.contract.content import has_same_values, read_content
from libdnsapi.dns import presentation
from libdnsapi.dns.rdata import TYPES, Value, body_field, is_generic
from libdnsapi.engine.adapter import Dialect, RecordSet, UnwritableError
from libdnsapi.engine.zone.model.spec_fields import content_of
from libdnsapi.testing.conformance._types import examples
from libdnsapi.testing.items import DOMAIN
from rfc2136_controller.dialect import Rfc2136Dialect
from route53_controller.dialect import ROUTE53

Spec = dict[str, Any]
DIALECTS = {
    "route53": ROUTE53,
    "cloudflare": CLOUDFLARE,
    "google": GOOGLE,
    "azure": AZURE,
    "rfc2136": Rfc2136Dialect(),
    "bridge": BRIDGE,
}
SPECS_OF_A_TYPE = 6
MORE_VALUES = {
    "TXT": ["One", 'a "quoted" \\ text', "x" * 300],
    "CAA": [{"flags": 0, "tag": "issue", "value": f"ca.example.net; account={account}"} for account in ("ab", "AB")],
    "MX": [{"preference": 20, "exchange": "one.example.net"}],
}
REFERENCES = {"zoneRef": {"name": "example.com"}, "provider": {"name": "any.example.com", "version": "v1"}}
RESOURCE = "/subscriptions/0b1f6471-1bf0-4dda-aec3-cb9272f09590/resourceGroups/{}/providers/Microsoft.Network/{}"


class Sample(NamedTuple):
    spec: Spec
    item: RecordSetItem
    published: RecordSet
    listed: Spec
    """The content that the inventory and the history have."""
    answer: RecordSet
    """What would be published without the fields that clients do not notice."""


def list_values(type_: str) -> list[Value]:
    row = TYPES[type_]
    values = [*MORE_VALUES.get(type_, ())]
    for edited in (False, True):
        (example,) = examples([type_], edited=edited)
        found = example[body_field(type_)][row.key]
        values += [found] if row.single else found
    return values


def respell(chance: Random, type_: str, value: Value) -> Value:
    if not isinstance(value, str):
        return value
    if type_ == "AAAA":
        return chance.choice([value, value.upper(), IPv6Address(value).exploded])
    if not is_generic(type_):
        return value  # admission allows only one spelling
    rdata = dns.rdata.from_text("IN", type_, value, origin=dns.name.root, relativize=False)
    return chance.choice([value, value.replace(" ", "  ", 1), rdata.to_text()])


def draw_options(chance: Random, provider: str, type_: str) -> Spec:
    is_host = type_ in ("A", "AAAA", "CNAME")
    if provider == "route53" and is_host:
        alias = {
            "dnsName": chance.choice(["lb.example.net.", "LB.example.net", "other.example.net."]),
            "hostedZoneID": chance.choice(["Z1", "Z1", "Z2"]),
            "evaluateTargetHealth": chance.choice([True, False]),
        }
        return {"alias": alias}
    if provider == "azure" and is_host:
        profile = chance.choice(["trafficManagerProfiles/web", "trafficManagerProfiles/WEB"])
        return {"alias": {"resourceID": RESOURCE.format(chance.choice(["shop", "blog"]), profile)}}
    if provider == "cloudflare":
        choices = [{"comment": "a"}, {"tags": ["Team:a", "b"]}, {"tags": ["b:", "team:a"]}, {"ttl": "Auto"}]
        proxying = [{"proxied": False}, {"ttl": "Auto", "proxied": True}] if is_host else []
        return chance.choice(choices + proxying)
    return {}


def draw_specs(chance: Random, provider: str, type_: str) -> list[Spec]:
    """Return specs with only a few sets of values, so that many pairs are equal or nearly so."""
    row = TYPES[type_]
    known = list_values(type_)
    value_sets = [chance.sample(known, 1), chance.sample(known, 1), chance.sample(known, 1 if row.single else 2)]
    specs = []
    for _ in range(SPECS_OF_A_TYPE):
        values = [respell(chance, type_, value) for value in chance.choice(value_sets)]
        chance.shuffle(values)
        options = draw_options(chance, provider, type_) if chance.random() < 0.6 else {}
        spec: Spec = {"name": "www", "type": type_}
        if options:
            spec["options"] = options
        if "alias" not in options:
            spec[body_field(type_)] = row.body(values)
        if "alias" not in options and "ttl" not in options:
            spec["ttl"] = chance.choice([300, 300, 600])
        specs.append(spec)
    return specs


def make_item(spec: Spec) -> RecordSetItem:
    return RecordSetItem.model_validate(spec | {"recordSetNamespace": "team-a", "recordSetName": "www"})


def keep_only_answer(spec: Spec) -> Spec:
    options = spec.get("options", {})
    if "dnsName" in options.get("alias", ()):
        return spec | {"options": {"alias": options["alias"] | {"hostedZoneID": "Z1", "evaluateTargetHealth": False}}}
    if "alias" in options or options.get("proxied"):
        return spec
    return spec | {"ttl": 300, "options": None}


def publish(spec: Spec, dialect: Dialect) -> Sample:
    item = make_item(spec)
    published = dialect.desired(item, DOMAIN)
    listed = content_of(published, DOMAIN, dialect) | {"type": spec["type"]}
    return Sample(spec, item, published, listed, dialect.desired(make_item(keep_only_answer(spec)), DOMAIN))


def check_pair(old: Sample, new: Sample, dialect: Dialect) -> tuple[bool, bool]:
    """Return whether the dialect finds two samples equal, and alike in their answers. All others must agree."""
    pair = old.spec, new.spec
    is_equal = dialect.matches(new.published, old.published)
    mismatch = compare_content(old.listed, new.spec)
    assert (read_content(old.spec) == read_content(new.spec)) == is_equal, pair
    assert mismatch.is_equal == is_equal, pair
    assert looks_like(new.spec["type"], new.spec, old.listed) == is_equal, pair
    assert is_same(RecordSetSpec.model_validate(new.spec | REFERENCES), old.item) == is_equal, pair

    is_alike = dialect.matches(new.answer, old.answer)
    assert has_same_values(new.item.to_json(), old.item.to_json()) == is_alike, pair
    assert mismatch.has_same_answers == is_alike, pair

    # DNS shows the values only of a record set that is no alias and has no proxy.
    if "options" not in old.spec and "options" not in new.spec:
        record = claims.describe_record(models.RecordSet.read({"spec": new.spec}), {})
        assert is_right([record], serve(old.item)) == is_alike, pair
    return is_equal, is_alike


def serve(item: RecordSetItem) -> list[str]:
    """Return the values that `explain` and `wait` would read in a name server's answer."""
    return [_text(dns.rdata.from_text("IN", item.type, text)) for text in presentation.write(item.type, item)]


@pytest.mark.parametrize("provider", DIALECTS)
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.repetition) for seed in (1, 2))])
def test_all_comparisons_agree_with_the_dialect(provider: str, seed: int) -> None:
    chance = Random(f"{provider} {seed}")  # noqa: S311 — repeatable, and no secret
    dialect = DIALECTS[provider]
    verdicts = Counter[tuple[bool, bool]]()
    for type_ in TYPES:
        samples = []
        for spec in draw_specs(chance, provider, type_):
            with suppress(UnwritableError):  # Azure lacks some types, and the bridge some texts
                samples.append(publish(spec, dialect))
        for old, new in combinations(samples, 2):
            verdicts[check_pair(old, new, dialect)] += 1

    assert verdicts.keys() == {(True, True), (False, True), (False, False)}
    assert min(verdicts.values()) >= 10
    assert verdicts.total() >= 100
