"""`undo` compares a RecordSet with the history. It must find them equal exactly if the engine has nothing to write."""

import random
from itertools import product

import pytest

from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from kubectl_dns.commands.undo.manifests import looks_like
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.model.spec_fields import content_of
from libdnsapi.testing.items import DOMAIN, item
from rfc2136_controller.dialect import Rfc2136Dialect
from route53_controller.dialect import ROUTE53

DIALECTS = {"route53": ROUTE53, "cloudflare": CLOUDFLARE, "rfc2136": Rfc2136Dialect()}


def draw_content(chance: random.Random, dialect: Dialect) -> JsonObject:
    """Return one of a few AAAA record sets, in one of the spellings that people use."""
    if dialect is ROUTE53 and chance.random() < 0.4:
        alias = {"dnsName": chance.choice(["lb.example.net.", "lb.example.net", "LB.example.net.", "b.example.net."])}
        alias |= {"hostedZoneID": "Z1", "evaluateTargetHealth": chance.random() < 0.5}
        return {"options": {"alias": alias}}

    spellings = ["2001:db8::{}", "2001:DB8::{}", "2001:db8:0:0:0:0:0:{}"]
    addresses = [chance.choice(spellings).format(number) for number in chance.sample([1, 2], chance.randint(1, 2))]
    content = {"ttl": chance.choice([60, 300]), "aaaa": {"addresses": addresses}}
    if dialect is CLOUDFLARE:
        options = chance.choice([None, {}, {"proxied": False}, {"comment": "a"}, {"comment": "a", "proxied": False}])
        content |= {} if options is None else {"options": options}
    return content


@pytest.mark.parametrize("provider", DIALECTS)
@pytest.mark.parametrize("seed", range(3))
def test_a_spec_looks_like_a_write_if_the_engine_would_write_the_same(provider: str, seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable test
    dialect = DIALECTS[provider]
    specs = [draw_content(chance, dialect) for _ in range(20)]
    record_sets = [dialect.desired(RecordSetItem.model_validate(item("www", "AAAA", content=s)), DOMAIN) for s in specs]

    for (spec, desired), published in product(zip(specs, record_sets, strict=True), record_sets):
        written = content_of(published, DOMAIN, dialect)
        assert looks_like("AAAA", spec, written) == dialect.matches(desired, published), (spec, written)
