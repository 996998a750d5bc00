"""Members of groups: what is written, read, compared and shown."""

from dataclasses import replace

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet, UnwritableError
from route53_controller.aws import shapes
from route53_controller.dialect import ROUTE53
from tests.route53_controller.aws.wire.record_sets import listed, read
from tests.route53_controller.members import ALIAS, CHECK, POLICIES, member

WWW = "www.example.com"


@pytest.mark.parametrize(
    ("options", "fields"),
    [
        ({"weight": 0}, {"Weight": 0}),
        ({"failover": "Secondary", "healthCheckID": CHECK}, {"Failover": "SECONDARY", "HealthCheckId": CHECK}),
        ({"latencyRegion": "eu-central-1"}, {"Region": "eu-central-1"}),
        ({"geolocation": {"continent": "NA"}}, {"GeoLocation": {"ContinentCode": "NA"}}),
        (
            {"geolocation": {"country": "US", "subdivision": "CA"}},
            {"GeoLocation": {"CountryCode": "US", "SubdivisionCode": "CA"}},
        ),
        ({"multiValueAnswer": True}, {"MultiValueAnswer": True}),
    ],
)
def test_a_policy_is_written_and_read_back(options: JsonObject, fields: JsonObject) -> None:
    wanted, shape = member("blue", ttl=300, **options), listed(f"{WWW}.", SetIdentifier="blue", **fields)

    assert shapes.record_set_shape(wanted) == shape
    assert read(shape) == wanted


def test_identifier_policy_and_health_check_all_count() -> None:
    kinds = [*POLICIES, {"weight": 0, "healthCheckID": CHECK}, {"weight": 0, **ALIAS}, {"weight": 1, **ALIAS}]
    every = [member(None), *(member(identifier, **options) for identifier in ("a", "A") for options in kinds)]

    assert len({ROUTE53.digest(each) for each in every}) == len(every)
    assert all(ROUTE53.matches(one, other) == (one is other) for one in every for other in every)


def test_stored_digests_stay_the_same() -> None:
    assert ROUTE53.digest(member(None)) == "05b25995271e28f5"
    assert ROUTE53.digest(member("blü", weight=1, healthCheckID=CHECK)) == "7509c7ae7c8b0fce"


@pytest.mark.parametrize(
    ("fields", "foreign"),
    [
        ({"HealthCheckId": CHECK}, "HealthCheckId"),
        ({"SetIdentifier": "x", "GeoProximityLocation": {"AWSRegion": "us-east-1"}}, "GeoProximityLocation"),
        ({"SetIdentifier": "x", "CidrRoutingConfig": {}, "HealthCheckId": CHECK}, "CidrRoutingConfig, HealthCheckId"),
        ({"SetIdentifier": "x", "Weight": 1, "TrafficPolicyInstanceId": "t"}, "TrafficPolicyInstanceId"),
        ({"SetIdentifier": "x", "MultiValueAnswer": False}, "MultiValueAnswer"),
    ],
)
def test_unknown_policies_and_health_checks_on_simple_records_stay_foreign(fields: JsonObject, foreign: str) -> None:
    found = read(listed(f"{WWW}.", **fields))

    assert found.foreign == foreign
    assert not ROUTE53.matches(replace(found, foreign=""), found)


@pytest.mark.parametrize(
    ("identifier", "options", "said"),
    [
        ("blue", {}, "exactly one routing policy"),
        ("blue", {"weight": 1, "failover": "Primary"}, "exactly one routing policy"),
        (None, {"weight": 0}, "needs a setIdentifier"),
        (None, {"healthCheckID": CHECK}, "needs a setIdentifier"),
        ("blue", {"weight": 256}, "weight"),
    ],
)
def test_half_a_member_is_never_written(identifier: str | None, options: JsonObject, said: str) -> None:
    with pytest.raises(UnwritableError, match=said):
        member(identifier, **options)


UNKNOWN = RecordSet(RecordKey(WWW, "A", "x"), 60, ("192.0.2.1",), foreign="GeoProximityLocation")


@pytest.mark.parametrize(
    ("other", "said"),
    [
        (RecordSet(RecordKey(WWW, "CNAME"), 60, ("example.net.",)), "CNAME"),
        (RecordSet(RecordKey(WWW, "AAAA"), 300, ("2001:db8::1",)), ""),
        (member(None), "with and without a set identifier"),
        (UNKNOWN, "the same routing policy"),
        (member("green", weight=1, ttl=61), "the same TTL"),
    ],
)
def test_a_clash_says_why_in_either_order(other: RecordSet, said: str) -> None:
    blue = member("blue", weight=1)
    found = ROUTE53.clash(blue, other)

    assert said in found
    assert (bool(found), found) == (bool(said), ROUTE53.clash(other, blue))


@pytest.mark.parametrize(
    ("record_set", "shown"),
    [
        (member("a", weight=0, healthCheckID="c"), "weight 0, 192.0.2.1, healthCheckID c"),
        (member("a", geolocation={"continent": "NA"}), "geolocation continent NA, 192.0.2.1"),
        (
            member("a", geolocation={"country": "US", "subdivision": "CA"}),
            "geolocation country US/CA, 192.0.2.1",
        ),
        (UNKNOWN, "GeoProximityLocation, 192.0.2.1"),
    ],
)
def test_a_member_is_shown_in_the_words_of_its_options(record_set: RecordSet, shown: str) -> None:
    assert ROUTE53.shown(record_set) == shown
