"""Admission of members of groups, with the built-in Providers."""

import pytest

from kubectl_dns.generated.built_in import PROVIDERS
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import RECORDSET_FINALIZER, ROUTE53_PROVIDER, WILDCARD_COPY_LABEL
from tests.route53_controller.members import ALIAS, CHECK, POLICIES
from tests.webhook.objects import creation, record_set, update, zone
from tests.webhook.route53 import ALIASED, BUILT_IN, member, refusal
from webhook.answer import message
from webhook.lookup.tallies import known_record_set
from webhook.lookup.trims import trim_record_set
from webhook.validators import previews, recordset
from webhook.validators.snapshot import Snapshot

UNCHECKED: JsonObject = {"alias": {"dnsName": "lb.example.net.", "hostedZoneID": "ZELB", "evaluateTargetHealth": False}}
CNAME: JsonObject = {"spec__type": "CNAME", "spec__a": None, "spec__cname": {"target": "blue.example.net"}}
NS: JsonObject = {"spec__type": "NS", "spec__a": None, "spec__ns": {"nameServers": ["ns.example.net"]}}
DS: JsonObject = {"spec__type": "DS", "spec__a": None, "spec__rdata": {"values": [f"1 13 2 {'AB' * 32}"]}}


@pytest.mark.parametrize(
    "document",
    [
        *(member("blue", policy) for policy in POLICIES),
        member("it's [grün], " + "x" * 115, {"weight": 1, "healthCheckID": CHECK}),
        member("blue", {"weight": 1}, **CNAME),
        member("blue", {"weight": 1, **UNCHECKED}, **ALIASED),
        member("blue", {"failover": "Primary", **ALIAS}, **ALIASED),
        member("blue", {"failover": "Secondary", **UNCHECKED}, **ALIASED),
    ],
)
def test_a_member_with_one_policy_is_allowed(document: JsonObject) -> None:
    assert refusal(document) == ""


@pytest.mark.parametrize(
    ("document", "said"),
    [
        *((member(None, policy), "spec.setIdentifier is required") for policy in POLICIES),
        (member(None, {"healthCheckID": CHECK}), "spec.setIdentifier is required"),
        (member("blue", None), "exactly one of weight"),
        (member("blue", {"healthCheckID": CHECK}), "exactly one of weight"),
        (member("blue", {"weight": 1, "failover": "Primary"}), "exactly one of weight"),
        (member("", {"weight": 1}), "spec.setIdentifier"),
        (member("x" * 129, {"weight": 1}), "spec.setIdentifier"),
        (member("blue\n", {"weight": 1}), "spec.setIdentifier: must not contain line breaks"),
        *((member("blue", {"weight": wrong}), "spec.options.weight") for wrong in (-1, 256, "90", 0.5, True)),
        (member("blue", {"failover": "PRIMARY"}), "spec.options.failover"),
        (member("blue", {"latencyRegion": "eu-central-1a"}), "spec.options.latencyRegion"),
        (member("blue", {"multiValueAnswer": False}), "spec.options.multiValueAnswer: must be one of true"),
        (member("blue", {"weight": 1, "healthCheckId": CHECK}), "healthCheckID"),
        (member("blue", {"weight": 1, "healthCheckID": "arn:aws:route53:::healthcheck/x"}), "options.healthCheckID"),
        (member("blue", {"geolocation": {}}), "either continent or country"),
        (member("blue", {"geolocation": {"continent": "EU", "country": "DE"}}), "either continent or country"),
        (member("blue", {"geolocation": {"continent": "NA", "subdivision": "CA"}}), "subdivision needs"),
        (member("blue", {"geolocation": {"country": "*", "subdivision": "CA"}}), "subdivision needs"),
        (member("blue", {"geolocation": {"country": "de"}}), "spec.options.geolocation.country"),
        (member("blue", {"geolocation": {"country": False}}), "spec.options.geolocation.country"),  # NO in YAML
        (member("blue", {"weight": 1}, **NS), "NS or DS"),
        (member("blue", {"weight": 1}, **DS), "NS or DS"),
        (member("blue", {"multiValueAnswer": True}, **CNAME), "a CNAME or an alias"),
        (member("blue", {"multiValueAnswer": True, **ALIAS}, **ALIASED), "a CNAME or an alias"),
    ],
)
def test_a_wrong_member_is_refused_by_its_field(document: JsonObject, said: str) -> None:
    assert said in refusal(document)


@pytest.mark.parametrize("provider", sorted(PROVIDERS.keys() - {ROUTE53_PROVIDER}))
def test_other_providers_refuse_an_identifier(provider: str) -> None:
    assert refusal(member("blue", None, provider)).startswith(f"spec.setIdentifier: Provider {provider}")


@pytest.mark.parametrize(("old", "new"), [("blue", "green"), ("blue", None), (None, "blue")])
def test_an_identifier_never_changes(old: str | None, new: str | None) -> None:
    before, after = (member(each, {"weight": 1} if each else None) for each in (old, new))
    answer = recordset.validate_spec(update(before, after), BUILT_IN)
    assert message(answer.problems).startswith("spec.setIdentifier: is immutable")


@pytest.mark.parametrize(
    ("team", "identifier", "said"),
    [
        ("app", "green", ""),
        ("app", "blue", "its own setIdentifier"),
        ("app", None, "gap"),
        ("x", "green", "one namespace"),
    ],
)
def test_admission_predicts_conflicts_in_a_group_from_its_cache(team: str, identifier: str | None, said: str) -> None:
    cached = record_set(
        metadata__namespace=team,
        metadata__name="other",
        metadata__finalizers=[RECORDSET_FINALIZER],
        spec__setIdentifier=identifier,
    )
    trim_record_set(cached)
    other = RecordSet.model_validate(cached)
    seen = Snapshot(record_sets=(known_record_set(other.key, other),), zone=Zone.model_validate(zone()))
    warnings = previews.preview_record_set(creation(record_set(spec__setIdentifier="blue")), seen).warnings

    assert [said in each for each in warnings] == ([True] if said else [])


def test_admission_predicts_no_conflict_with_the_copy_of_a_wildcard() -> None:
    cached = record_set(
        metadata__name="copy",
        metadata__finalizers=[RECORDSET_FINALIZER],
        metadata__labels={WILDCARD_COPY_LABEL: "true"},
    )
    trim_record_set(cached)
    copy = RecordSet.model_validate(cached)
    seen = Snapshot(record_sets=(known_record_set(copy.key, copy),), zone=Zone.model_validate(zone()))

    assert not previews.preview_record_set(creation(record_set()), seen).warnings
