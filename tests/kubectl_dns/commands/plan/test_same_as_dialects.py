"""A plan compares a manifest with an unmanaged record as the provider's controller does."""

from itertools import product

import pytest

from azure_controller.dialect import DIALECT as AZURE
from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan.adoptions import read_wish
from kubectl_dns.commands.plan.existing_content import compare_content
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.engine._specs import content_of
from libdnsapi.engine.adapter import Dialect, RecordSet
from route53_controller.dialect import ROUTE53

A = {"a": {"addresses": ["192.0.2.1", "192.0.2.2"]}}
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


def publish(content: Document, dialect: Dialect) -> RecordSet:
    item = content | {"recordSetNamespace": "team-a", "recordSetName": "www", "name": "www", "type": "A"}
    return dialect.desired(RecordSetItem.model_validate(item), "example.com")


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
        wish = read_wish({"adoption": adoption})
        read = CLOUDFLARE.adoption(adoption)

        assert (wish.is_asked, wish.creates_missing) == (read.enabled, read.creates_missing)
        assert wish.record_ids == len(read.handles)
