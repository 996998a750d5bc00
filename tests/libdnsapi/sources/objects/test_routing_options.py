"""What the routing annotations of an object, and the properties of a DNSEndpoint, ask for."""

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.providers.route53.payloads import RecordSetOptions
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.endpoints import read_options
from libdnsapi.sources.objects.routing_options import RoutingOptions, RoutingWishError
from libdnsapi.sources.records.object_names import RecordIdentity
from tests.sources_controller.world import PREFIX

CONTINENT, COUNTRY, STATE = (f"aws-geolocation-{part}-code" for part in ("continent", "country", "subdivision"))
MULTIVALUE = "aws-multi-value-answer"


def wish(annotations: dict[str, str]) -> RoutingOptions:
    given = {PREFIX + name: text for name, text in {"set-identifier": "blue", **annotations}.items()}
    return read_options(Annotations(given))[0].routing


@pytest.mark.parametrize(
    ("annotations", "options"),
    [
        ({"aws-weight": "0"}, {"weight": 0}),
        ({"aws-weight": " 255\n", "aws-health-check-id": "ab-12"}, {"weight": 255, "healthCheckID": "ab-12"}),
        ({"aws-weight": "010", "aws-region": "", MULTIVALUE: ""}, {"weight": 10}),
        ({"aws-weight": "1", MULTIVALUE: "false"}, {"weight": 1}),
        ({"aws-failover": "PRIMARY"}, {"failover": "Primary"}),
        ({"aws-failover": "secondary"}, {"failover": "Secondary"}),
        ({"aws-region": "us-gov-west-1"}, {"latencyRegion": "us-gov-west-1"}),
        ({CONTINENT: "eu"}, {"geolocation": {"continent": "EU"}}),
        ({COUNTRY: "*"}, {"geolocation": {"country": "*"}}),
        ({COUNTRY: "US", STATE: "CA"}, {"geolocation": {"country": "US", "subdivision": "CA"}}),
        ({MULTIVALUE: "True"}, {"multiValueAnswer": True}),
        ({MULTIVALUE: ""}, {"multiValueAnswer": True}),
    ],
)
def test_annotations_become_the_options_of_a_member(annotations: dict[str, str], options: JsonObject) -> None:
    assert wish(annotations).options() == options
    assert RecordSetOptions.model_validate(options).to_json() == options


@pytest.mark.parametrize(
    ("annotations", "told"),
    [
        *(
            ({"aws-weight": text}, "must be a whole number from 0 to 255")
            for text in ("256", "-1", "1.5", "50%", "ten", "\u0665", "9" * 5000)
        ),
        ({"aws-failover": "main"}, "aws-failover is 'main', but must be PRIMARY or SECONDARY"),
        ({"aws-region": "eu-west-1a"}, "aws-region is 'eu-west-1a'"),
        ({COUNTRY: "Germany"}, "must be a country code"),
        ({MULTIVALUE: "yes"}, "must be true or false"),
        ({"aws-weight": "1", "aws-health-check-id": "arn:aws:x"}, "must be the id of a health check"),
        ({}, "set-identifier needs a routing policy"),
        ({"aws-weight": " "}, "set-identifier needs a routing policy"),
        ({MULTIVALUE: "false"}, "set-identifier needs a routing policy"),
        ({"aws-health-check-id": "abc"}, "set-identifier needs a routing policy"),
        ({"aws-weight": "1", "set-identifier": "x" * 129}, "at most 128 characters"),
        ({"aws-weight": "1", "set-identifier": "a\nb"}, "must be one line"),
        ({"aws-weight": "1", "aws-failover": "PRIMARY"}, "set only one of aws-weight, aws-failover"),
        ({CONTINENT: "EU", COUNTRY: "DE"}, "set only one of"),
        ({STATE: "CA"}, "needs a country"),
        ({COUNTRY: "*", STATE: "CA"}, "needs a country"),
        ({"aws-geoproximity-region": "us-east-1"}, "aws-geoproximity-region is not supported"),
    ],
    ids=lambda value: str(value)[:60],
)
def test_a_wrong_or_incomplete_policy_is_named(annotations: dict[str, str], told: str) -> None:
    with pytest.raises(RoutingWishError, match=told):
        wish(annotations).options()


def names(identifier: str, hostname: str = "a.example.com") -> list[str]:
    provider = ProviderRef(name="route53.dns.appthrust.io", version="v1alpha1")
    return RecordIdentity(hostname, RecordType.A, "main", ObjectKey("dns", "zone"), provider, identifier).names()


def test_each_identifier_has_object_names_of_its_own() -> None:
    identifiers = ("", "blue", "Blue", "blue|2", "2", "|2", "\u9752", "x" * 128)
    made = [name for identifier in identifiers for name in names(identifier)]

    assert len(set(made)) == len(made)
    assert names("EU west/1")[0].startswith("a.example.com-a-eu-west-1-")
    assert len(names("x" * 128, ".".join(["a" * 62] * 4))[0]) <= 253
