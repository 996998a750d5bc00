"""Reviews of private ZoneClasses with the built-in Route 53 Provider."""

import pytest
import yaml
from pydantic import JsonValue

from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from tests.webhook.objects import creation, zone_class
from tests.webhook.route53 import FILE, REFERENCE
from webhook.answer import message
from webhook.validators import zoneclass
from webhook.validators.snapshot import Snapshot

OWN: JsonObject = {"id": "vpc-0a1b2c3d", "region": "eu-central-1"}
OTHER: JsonObject = {"id": "vpc-0e4f5a6b", "region": "eu-west-1", "association": "Authorize"}
SAME: JsonObject = {"namespaces": {"from": "Same"}}


def private(*vpcs: JsonValue, **more: JsonValue) -> JsonObject:
    return {"zoneType": "Private", **({"vpcs": list(vpcs)} if vpcs else {}), **more}


@pytest.fixture(scope="module")
def route53() -> Snapshot:
    provider = Provider.model_validate(yaml.safe_load(FILE.read_text()))
    return Snapshot(contracts={ROUTE53_PROVIDER: compile_contract(provider, InterpretingEngine())})


def said(route53: Snapshot, parameters: JsonObject, allowed: JsonObject) -> str:
    document = zone_class(spec__provider=REFERENCE, spec__parameters=parameters, spec__allowedZones=allowed)
    problems = zoneclass.validate_spec(creation(document), route53).problems
    assert len(problems) <= 1, problems
    return message(problems) if problems else ""


@pytest.mark.parametrize(
    ("parameters", "expected"),
    [
        (private(OWN), ""),
        (private(OTHER, OWN), ""),
        (private(*({**OWN, "id": f"vpc-{number:08x}"} for number in range(30))), ""),
        (private(*({**OWN, "id": f"vpc-{number:08x}"} for number in range(300))), ""),
        (private(zoneCreationPolicy="Deny"), ""),
        (private(OTHER, zoneCreationPolicy="Deny"), ""),
        ({"zoneType": "Public"}, ""),
        ({"tags": {"appthrust.io/shared": "true"}}, ""),
        (private(), "spec.parameters.vpcs needs a VPC of this account"),
        (private(OTHER), "spec.parameters.vpcs needs a VPC of this account"),
        ({"vpcs": [OWN]}, "only when spec.parameters.zoneType is Private"),
        ({"zoneType": "Public", "vpcs": [OWN]}, "only when spec.parameters.zoneType is Private"),
        (private(OWN, {**OWN, "association": "Authorize"}), "must not list a VPC twice"),
        ({"zoneType": "private"}, "spec.parameters.zoneType"),
        (private(vpcs=[]), "spec.parameters.vpcs"),
        (private("vpc-0a1b2c3d"), "spec.parameters.vpcs[0]"),
        (private({"id": "vpc-0a1b2c3d"}), "spec.parameters.vpcs[0].region: is required"),
        (private({**OWN, "region": "eu-central-1a"}), "spec.parameters.vpcs[0].region"),
        (private({**OWN, "id": "subnet-0a1b2c3d"}), "spec.parameters.vpcs[0].id"),
        (private(OWN, {**OTHER, "association": "Authorise"}), "spec.parameters.vpcs[1].association"),
    ],
)
def test_a_private_class_names_its_vpcs(parameters: JsonObject, expected: str, route53: Snapshot) -> None:
    found = said(route53, parameters, SAME)
    assert expected in found
    assert bool(found) == bool(expected)


@pytest.mark.parametrize(
    ("allowed", "is_refused"),
    [
        (SAME, False),
        ({"namespaces": {}}, False),
        ({"namespaces": {"from": "All"}}, True),
        ({"namespaces": {"from": "Selector", "selector": {"matchLabels": {"team": "a"}}}}, True),
        ({"namespaces": {"from": "All"}, "domainNames": ["internal.example.com"]}, False),
    ],
)
def test_a_private_class_for_other_namespaces_names_its_domains(
    allowed: JsonObject, is_refused: bool, route53: Snapshot
) -> None:
    assert ("spec.allowedZones.domainNames is required" in said(route53, private(OWN), allowed)) is is_refused
    assert said(route53, {}, allowed) == ""
