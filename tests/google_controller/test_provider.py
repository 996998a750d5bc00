"""The Provider object: which classes and zones admission takes."""

from pathlib import Path

import pytest
import yaml

from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.google.identity import GOOGLE_GROUP
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from tests.webhook import objects
from webhook.answer import message
from webhook.validators import provider, zone, zoneclass
from webhook.validators.snapshot import Snapshot

DOCUMENT = yaml.safe_load((Path(__file__).parents[2] / "providers/google_controller/provider.yaml").read_text())
SNAPSHOT = Snapshot(contracts={GOOGLE_GROUP: compile_contract(Provider.model_validate(DOCUMENT), InterpretingEngine())})
REFERENCE = {"name": GOOGLE_GROUP, "version": "v1alpha1"}
PRIVATE, SAME, ALL = {"zoneType": "Private"}, {"namespaces": {"from": "Same"}}, {"namespaces": {"from": "All"}}


def test_the_provider_passes_its_own_admission() -> None:
    assert provider.validate_spec(objects.creation(DOCUMENT), Snapshot()).problems == ()


@pytest.mark.parametrize(
    ("parameters", "allowed", "expected"),
    [
        ({}, ALL, ""),
        (PRIVATE, SAME, ""),
        (PRIVATE | {"zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Retain"}, SAME, ""),
        (PRIVATE | {"zoneCreationPolicy": "Create"}, SAME, "only adopted"),
        (PRIVATE | {"zoneDeletionPolicy": "Delete"}, SAME, "only adopted"),
        (PRIVATE, ALL, "domainNames is required"),
        (PRIVATE, ALL | {"domainNames": ["example.com"]}, ""),
    ],
)
def test_a_private_class_only_adopts(parameters: JsonObject, allowed: JsonObject, expected: str) -> None:
    document = objects.zone_class(spec__provider=REFERENCE, spec__parameters=parameters, spec__allowedZones=allowed)
    said = message(zoneclass.validate_spec(objects.creation(document), SNAPSHOT).problems)
    assert (expected in said, bool(said)) == (True, bool(expected)), said


@pytest.mark.parametrize(
    ("adoption", "expected"),
    [
        (None, ""),
        ({"managedZone": "example-com"}, ""),
        ({"managedZoneID": "4000000000000000001"}, ""),
        ({"managedZoneID": 4000000000000000001}, "managedZoneID"),
        ({"managedZone": "example.com"}, "managedZone"),
        ({"managedZone": "a", "managedZoneID": "1"}, "exactly one"),
    ],
)
def test_a_zone_adopts_by_name_or_by_id(adoption: JsonObject | None, expected: str) -> None:
    document = objects.zone(spec__provider=REFERENCE, spec__adoption=adoption)
    said = message(zone.validate_spec(objects.creation(document), SNAPSHOT).problems)
    assert (expected in said, bool(said)) == (True, bool(expected)), said
