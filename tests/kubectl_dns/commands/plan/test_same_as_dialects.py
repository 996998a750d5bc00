"""A plan compares a manifest with an unmanaged record as the provider's controller does."""

from itertools import product
from random import Random

import pytest

from azure_controller.dialect import DIALECT as AZURE
from bridge_controller.dialect import DIALECT as BRIDGE
from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from google_controller.dialect import DIALECT as GOOGLE
from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan.adoptions import read_wish
from kubectl_dns.commands.plan.existing_content import compare_content
from kubectl_dns.objects import models
from libdnsapi.api.dns.fields.adoption import CommonAdoption
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.model.spec_fields import content_of
from route53_controller.dialect import ROUTE53
from tests.kubectl_dns.commands.plan.manifests import A, publish

PLAIN = [A | {"ttl": 300}, A | {"ttl": 600}, {"ttl": 300, "a": {"addresses": ["192.0.2.2", "192.0.2.1"]}}]
BALANCER = {"dnsName": "lb.elb.amazonaws.com.", "hostedZoneID": "Z1", "evaluateTargetHealth": False}
ADDRESS = "/subscriptions/0b1f6471-1bf0-4dda-aec3-cb9272f09590/resourceGroups/g/providers/Microsoft.Network"


def alias(**fields: object) -> Document:
    return {"options": {"alias": fields}}


CONTENTS = {
    "route53": [
        alias(**BALANCER),
        alias(**BALANCER | {"dnsName": "LB.elb.amazonaws.com"}),
        alias(**BALANCER | {"dnsName": "dualstack.lb.elb.amazonaws.com"}),
        alias(**BALANCER | {"hostedZoneID": "Z2"}),
        alias(**BALANCER | {"evaluateTargetHealth": True}),
        A | {"ttl": 300, "setIdentifier": "blue", "options": {"weight": 0}},
        A | {"ttl": 300, "setIdentifier": "blue", "options": {"weight": 1}},
    ],
    "cloudflare": [
        A | {"options": {"ttl": "Auto"}},
        A | {"options": {"ttl": "Auto", "proxied": False}},
        A | {"options": {"ttl": "Auto", "proxied": True}},
        A | {"ttl": 300, "options": {"comment": "old"}},
        A | {"ttl": 300, "options": {"tags": ["Team:a", "b"]}},
        A | {"ttl": 300, "options": {"tags": ["b:", "team:a"]}},
        A | {"ttl": 300, "options": {"tags": ["team:A", "b"]}},
    ],
    "azure": [
        alias(resourceID=f"{ADDRESS}/publicIPAddresses/web"),
        alias(resourceID=f"{ADDRESS}/publicIPAddresses/WEB"),
        alias(resourceID=f"{ADDRESS}/publicIPAddresses/api"),
    ],
}


@pytest.mark.parametrize(("name", "dialect"), [("route53", ROUTE53), ("cloudflare", CLOUDFLARE), ("azure", AZURE)])
def test_a_plan_calls_equal_what_the_dialect_does(name: str, dialect: Dialect) -> None:
    for old, new in product(PLAIN + CONTENTS[name], repeat=2):
        observed = publish(old, dialect)
        listed = content_of(observed, "example.com", dialect) | {"type": "A"}

        mismatch = compare_content(listed, new | {"type": "A"})

        assert mismatch.is_equal == dialect.matches(publish(new, dialect), observed), (old, new)


@pytest.mark.parametrize(
    ("provider", "adoption", "is_equal"),
    [
        ("route53", {}, False),
        ("bridge", {}, True),
        ("bridge", {"whenDifferent": "Overwrite"}, False),
        ("bridge", {"whenDifferent": "Overwrite", "keepTTL": True}, True),
    ],
)
def test_another_ttl_is_equal_only_where_providers_adjust_it(provider: str, adoption: Document, is_equal: bool) -> None:
    wanted = PLAIN[1] | {"type": "A", "provider": {"name": f"{provider}.dns.appthrust.io"}, "adoption": adoption}

    assert compare_content(PLAIN[0] | {"type": "A"}, wanted).is_equal == is_equal


@pytest.mark.parametrize("ids", [{}, {"recordIDs": ["a" * 32]}])
@pytest.mark.parametrize("more", [{"enabled": True}, {"enabled": False}, {"enabled": True, "whenMissing": "Create"}])
def test_a_plan_reads_an_adoption_as_the_dialect_does(ids: Document, more: Document) -> None:
    for adoption in filter(None, (ids, ids | more)):
        wish = read_wish(models.RecordSet.read({"spec": {"adoption": adoption}}))
        read = CLOUDFLARE.adoption(adoption)

        assert (wish.is_asked, wish.creates_missing) == (read.enabled, read.creates_missing)
        assert wish.record_ids == len(read.handles)


DIALECTS = {"route53": ROUTE53, "cloudflare": CLOUDFLARE, "azure": AZURE, "google": GOOGLE, "bridge": BRIDGE}


def choose_content(chance: Random, provider: str) -> Document:
    if provider in CONTENTS and chance.random() < 0.3:
        return chance.choice(CONTENTS[provider])
    addresses = chance.sample(["192.0.2.1", "192.0.2.2", "192.0.2.3"], chance.randint(2, 3))
    content: Document = {"ttl": chance.choice((300, 300, 600)), "a": {"addresses": addresses}}
    if provider == "cloudflare" and chance.random() < 0.5:
        tags = chance.sample(["team:a", "Tier:1"], chance.randint(1, 2))
        content["options"] = chance.choice(({"tags": tags}, {"proxied": False}, {"comment": "old"}))
    return content


@pytest.mark.parametrize("provider", DIALECTS)
def test_random_contents_are_equal_for_both_or_for_neither(provider: str) -> None:
    dialect = DIALECTS[provider]
    results = set()
    for seed in range(200):
        chance = Random(seed)  # noqa: S311 — repeatable, and no secret
        observed = publish(choose_content(chance, provider), dialect)
        wanted = choose_content(chance, provider)
        listed = content_of(observed, "example.com", dialect) | {"type": "A"}

        is_equal = compare_content(listed, wanted | {"type": "A"}).is_equal

        assert is_equal == dialect.matches(publish(wanted, dialect), observed), seed
        results.add(is_equal)
    assert results == {True, False}


@pytest.mark.parametrize("provider", DIALECTS)
def test_random_adoptions_mean_the_same_to_both(provider: str) -> None:
    for seed in range(50):
        chance = Random(seed)  # noqa: S311 — repeatable, and no secret
        own: Document = {"enabled": chance.choice((True, False))}
        own |= chance.choice(({}, {"whenMissing": "Create"}, {"whenMissing": "Fail"}))
        common: Document = chance.choice(({}, {"whenDifferent": "Overwrite"}, {"whenDifferent": "Fail"}))
        common |= chance.choice(({}, {"marker": {"txtOwnerId": "old"}}))

        wish = read_wish(models.RecordSet.read({"spec": {"adoption": own | common}}))

        read = DIALECTS[provider].adoption(own)
        read_common = CommonAdoption.model_validate(common)
        assert (wish.is_asked, wish.creates_missing) == (read.enabled, read.creates_missing), seed
        assert wish.overwrites == (read_common.when_different == "Overwrite"), seed
        assert wish.needs_marker == (read_common.marker is not None), seed
