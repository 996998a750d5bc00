"""The Provider object: which classes, Zones and RecordSets admission takes."""

from pathlib import Path

import pytest
import yaml

from azure_controller.dialect import DIALECT
from kubectl_dns.objects import models
from kubectl_dns.shared.exports.manifests import of_zone
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.azure.resources import AZURE_GROUP
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from libdnsapi.engine.adapter import ProviderZone
from tests.azure_controller.builders import PROFILE, PROVIDERS, scope_of
from tests.webhook.objects import creation, record_set, zone, zone_class
from webhook.answer import message
from webhook.validators import provider, recordset
from webhook.validators import zone as zones
from webhook.validators import zoneclass as classes
from webhook.validators.snapshot import Snapshot

DOCUMENT = yaml.safe_load((Path(__file__).parents[2] / "providers/azure_controller/provider.yaml").read_text())
REFERENCE = {"name": AZURE_GROUP, "version": "v1alpha1"}
ALIAS = {"spec__ttl": None, "spec__a": None, "spec__options": {"alias": {"resourceID": PROFILE}}}
ZONE_ID = scope_of().zone_id("example.com")


@pytest.fixture(scope="module")
def azure() -> Snapshot:
    return Snapshot(contracts={AZURE_GROUP: compile_contract(Provider.model_validate(DOCUMENT), InterpretingEngine())})


def test_the_provider_passes_its_own_admission() -> None:
    assert provider.validate_spec(creation(DOCUMENT), Snapshot()).problems == ()


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, ""),
        *(({**ALIAS, "spec__type": type_}, "") for type_ in ("A", "AAAA", "CNAME")),
        ({**ALIAS, "spec__type": "TXT", "spec__txt": {"values": ["x"]}}, "only when spec.type is A, AAAA or CNAME"),
        ({**ALIAS, "spec__ttl": 60}, "must be absent"),
        ({**ALIAS, "spec__a": {"addresses": ["192.0.2.1"]}}, "must be absent"),
        ({**ALIAS, "spec__options": {"alias": {"resourceID": "shop.trafficmanager.net"}}}, "resourceID"),
        ({"spec__type": "CNAME", "spec__a": None}, "spec.cname: is required"),
    ],
)
def test_a_record_set_has_values_or_an_alias(changes: JsonObject, expected: str, azure: Snapshot) -> None:
    answer = recordset.validate_spec(creation(record_set(spec__provider=REFERENCE, **changes)), azure)
    assert (expected in message(answer.problems), answer.allowed) == (True, not expected)


@pytest.mark.parametrize(
    ("parameters", "allowed"),
    [
        ({"zoneDeletionPolicy": "Delete"}, True),
        ({"zoneType": "Private", "zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Retain"}, True),
        ({"zoneType": "Private", "zoneCreationPolicy": "Create"}, False),
        ({"zoneType": "Private", "zoneDeletionPolicy": "Delete"}, False),
    ],
)
def test_a_private_class_only_adopts(parameters: JsonObject, azure: Snapshot, *, allowed: bool) -> None:
    own = {"namespaces": {"from": "Same"}}
    document = zone_class(spec__provider=REFERENCE, spec__parameters=parameters, spec__allowedZones=own)
    assert classes.validate_spec(creation(document), azure).allowed is allowed


@pytest.mark.parametrize(
    ("zone_type", "zones", "allowed"),
    [
        ("Private", {"namespaces": {"from": "All"}}, False),
        ("Private", {"namespaces": {"from": "All"}, "domainNames": ["example.com"]}, True),
        ("Private", {"namespaces": {"from": "Same"}}, True),
        ("Public", {"namespaces": {"from": "All"}}, True),
    ],
)
def test_an_open_private_class_names_its_domains(
    zone_type: str, zones: JsonObject, azure: Snapshot, *, allowed: bool
) -> None:
    document = zone_class(spec__provider=REFERENCE, spec__parameters={"zoneType": zone_type}, spec__allowedZones=zones)
    answer = classes.validate_spec(creation(document), azure)
    assert (answer.allowed, "domainNames is required" in message(answer.problems)) == (allowed, not allowed)


@pytest.mark.parametrize(
    ("adoption", "allowed"),
    [
        *(({"resourceID": f"{PROVIDERS}/{kind}/example.com"}, True) for kind in ("dnszones", "privateDnsZones")),
        ({"zoneID": ZONE_ID}, True),
        ({"resourceID": PROFILE}, False),
        ({"zoneID": ZONE_ID, "resourceID": f"{PROVIDERS}/dnsZones/example.com"}, False),
    ],
)
def test_a_zone_adopts_by_one_id(adoption: JsonObject, azure: Snapshot, *, allowed: bool) -> None:
    document = zone(spec__provider=REFERENCE, spec__adoption=adoption)
    assert zones.validate_spec(creation(document), azure).allowed is allowed


@pytest.mark.parametrize("dnssec", [{}, {"state": "Signed"}, {"state": "Unsigned"}])
def test_a_zone_cannot_switch_signing(dnssec: JsonObject, azure: Snapshot) -> None:
    answer = zones.validate_spec(creation(zone(spec__provider=REFERENCE, spec__dnssec=dnssec)), azure)
    assert (answer.allowed, "spec.dnssec.state" in message(answer.problems)) == (not dnssec, bool(dnssec))


def test_the_backup_of_a_zone_adopts_it() -> None:
    status = {"provider": {"data": DIALECT.zone_data(ProviderZone(ZONE_ID, "example.com"))}}
    backup = of_zone(models.Zone.read({**zone(spec__provider=REFERENCE), "status": status}))
    assert DIALECT.adopted_zone(backup["spec"]["adoption"]) == ZONE_ID
