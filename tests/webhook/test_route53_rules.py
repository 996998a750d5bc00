"""Admission and `plan` say early what Route 53 refuses. Stored objects keep working."""

import botocore.session
import pytest
from pydantic import JsonValue

from kubectl_dns.inputs.validation import new_value_problem
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.contract.targets import Target
from route53_controller.dialect import ROUTE53
from route53_controller.tags import tags_refusal
from tests.route53_controller.members import ALIAS, CHECK, alias_to
from tests.webhook.objects import creation, update, zone_class
from tests.webhook.route53 import ALIASED, BUILT_IN, REFERENCE, member, refusal
from webhook.answer import message
from webhook.validators import recordset, zoneclass

PRIMARY: JsonObject = {"failover": "Primary"}


def class_with(**parameters: JsonValue) -> JsonObject:
    return zone_class(spec__provider=REFERENCE, spec__parameters=parameters)


def warnings(options: JsonObject) -> str:
    document = member("main", options, **(ALIASED if "alias" in options else {}))
    answer = recordset.validate_spec(creation(document), BUILT_IN)
    assert answer.allowed
    return " ".join(answer.warnings)


def test_a_new_primary_needs_a_health_check_or_an_alias() -> None:
    new = member("main", PRIMARY)
    assert refusal(new).startswith("spec.options.healthCheckID: is required")
    assert new_value_problem(new["spec"]) == refusal(new)
    for before in ({"failover": "Secondary"}, {**PRIMARY, "healthCheckID": CHECK}):
        assert not recordset.validate_spec(update(member("main", before), new), BUILT_IN).allowed


def test_a_stored_primary_can_be_edited_and_core_accepts_it() -> None:
    stored, edited = member("main", PRIMARY), member("main", PRIMARY, spec__ttl=61)
    assert recordset.validate_spec(update(stored, edited), BUILT_IN).allowed
    assert not new_value_problem(edited["spec"], stored["spec"])
    assert not BUILT_IN.contracts[ROUTE53_PROVIDER].version("v1alpha1").rule_problems(Target.RECORD_SET, edited)


@pytest.mark.parametrize(
    "tag", [{"team": "R&D"}, {"a,b": ""}, {"a": "*"}, {"a": "b\n"}, {"aws:a": ""}, {"a": "b" * 257}]
)
def test_a_wrong_tag_is_refused_only_if_it_is_new(tag: JsonObject) -> None:
    stored = class_with(tags=tag)
    assert "spec.parameters.tags" in message(zoneclass.validate_spec(creation(stored), BUILT_IN).problems)
    assert new_value_problem(stored["spec"])
    assert zoneclass.validate_spec(update(stored, class_with(tags={**tag, "für": "1 _.:/=+-@"})), BUILT_IN).allowed
    assert not zoneclass.validate_spec(update(stored, class_with(tags={**tag, "more": "&"})), BUILT_IN).allowed


def test_the_controller_accepts_a_stored_class_with_a_wrong_character() -> None:
    assert tags_refusal(ROUTE53.policy({"tags": {"team": "R&D"}})) is None


@pytest.mark.parametrize(
    ("options", "said"),
    [
        ({"latencyRegion": "eu-east-1"}, "latencyRegion: eu-east-1 is not a known AWS region"),
        ({"geolocation": {"country": "UK"}}, "country: UK is not"),
        ({**PRIMARY, **alias_to("lb.example.net.")}, "never fails over"),
        ({"weight": 1, **alias_to("d1.cloudfront.net.", "Z2FDTNDATAQYW2", evaluates=True)}, "CloudFront"),
    ],
)
def test_a_likely_mistake_is_admitted_with_a_warning(options: JsonObject, said: str) -> None:
    assert said in warnings(options)


def test_good_members_and_all_regions_of_the_sdk_get_no_warning() -> None:
    model = botocore.session.Session().get_service_model("route53")
    regions = {*model.shape_for("ResourceRecordSetRegion").enum, *model.shape_for("VPCRegion").enum}
    good = [{**PRIMARY, **ALIAS}, {**PRIMARY, "healthCheckID": CHECK, **alias_to("lb.example.net.")}]
    good += [{"geolocation": {"country": each}} for each in ("GB", "*")]
    assert not [each for each in (*good, *({"latencyRegion": each} for each in regions)) if warnings(each)]


def test_the_unknown_region_of_a_vpc_gets_a_warning() -> None:
    document = class_with(zoneType="Private", vpcs=[{"id": "vpc-1", "region": "eu-east-1"}])
    document["spec"]["allowedZones"] = {"namespaces": {"from": "Same"}}
    answer = zoneclass.validate_spec(creation(document), BUILT_IN)
    assert answer.allowed
    assert "vpcs[0].region: eu-east-1" in answer.warnings[0]
