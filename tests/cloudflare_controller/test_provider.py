"""The Provider object: what admission takes of Cloudflare's classes, zones and record sets."""

from pathlib import Path

import pytest
import yaml
from pydantic import JsonValue

from cloudflare_controller.data import FIELDS
from cloudflare_controller.dialect import CloudflareDialect
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import compile_contract
from libdnsapi.engine.adapter import UnwritableError
from tests.cloudflare_controller.builders import a
from tests.webhook.objects import creation, record_set, zone, zone_class
from webhook.answer import message
from webhook.validators import provider, recordset
from webhook.validators import zone as zones
from webhook.validators import zoneclass as classes
from webhook.validators.snapshot import Snapshot

ROOT = Path(__file__).parents[2]
FILE = ROOT / "charts/dnsapi/charts/cloudflare/files/provider.yaml"
REFERENCE: JsonValue = {"name": CLOUDFLARE_PROVIDER, "version": "v1alpha1"}
ID = "0123456789abcdef0123456789abcdef"
TUNNEL = "00000000-0000-0000-0000-000000000000.cfargotunnel.com"
AUTO: JsonObject = {"ttl": "Auto"}
PROXIED: JsonObject = {"ttl": "Auto", "proxied": True}
TXT: JsonObject = {"spec__type": "TXT", "spec__a": None, "spec__txt": {"values": ["x"]}}
HTTPS: JsonObject = {"spec__type": "HTTPS", "spec__a": None, "spec__rdata": {"values": ["1 . alpn=h2"]}}
CNAME: JsonObject = {"spec__type": "CNAME", "spec__a": None, "spec__cname": {"target": "x.example.net"}}


@pytest.fixture(scope="module")
def document() -> JsonObject:
    found: JsonObject = yaml.safe_load(FILE.read_text())
    return found


@pytest.fixture(scope="module")
def cloudflare(document: JsonObject) -> Snapshot:
    contract = compile_contract(Provider.model_validate(document), InterpretingEngine())
    return Snapshot(contracts={CLOUDFLARE_PROVIDER: contract})


def test_the_provider_passes_its_own_admission(document: JsonObject) -> None:
    assert provider.validate_spec(creation({**document, "kind": "Provider"}), Snapshot()).problems == ()


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, ""),
        ({"spec__ttl": 60}, ""),
        ({"spec__ttl": 86400}, ""),
        ({"spec__ttl": 59}, "60 to 86400"),
        ({"spec__ttl": 1}, "set spec.options.ttl to Auto"),
        ({"spec__ttl": 86401}, "60 to 86400"),
        ({"spec__ttl": None}, "spec.ttl: is required"),
        ({"spec__ttl": None, "spec__options": AUTO}, ""),
        ({"spec__options": AUTO}, "spec.ttl must be absent"),
        ({"spec__ttl": None, "spec__options": PROXIED}, ""),
        ({"spec__options": {"proxied": True}}, "needs spec.options.ttl Auto"),
        ({"spec__options": {"proxied": False}}, ""),
        ({"spec__ttl": None, "spec__options": PROXIED, **TXT}, "only when spec.type is A, AAAA or CNAME"),
        ({"spec__ttl": None, "spec__options": PROXIED, **CNAME}, ""),
        ({**CNAME, "spec__name": "@"}, ""),
        ({"spec__ttl": None, "spec__options": AUTO, **HTTPS}, ""),
        ({"spec__ttl": None, "spec__options": PROXIED, **HTTPS}, "only when spec.type is A, AAAA or CNAME"),
        ({"spec__options": {"comment": "x" * 100}}, ""),
        ({"spec__options": {"comment": "x" * 101}}, "spec.options.comment"),
        ({"spec__options": {"tags": ["team:dns"] * 20}}, ""),
        ({"spec__options": {"tags": ["team:dns"] * 21}}, "spec.options.tags"),
        ({"spec__options": {"tags": ["team", "empty:", "url:https://example.com/ü", "A_b-1:x"]}}, ""),
        ({"spec__options": {"tags": ["a:two\nlines"]}}, "spec.options.tags[0]"),
        ({"spec__options": {"tags": [":value"]}}, "spec.options.tags[0]"),
        ({"spec__options": {"tags": ["x" * 33]}}, "spec.options.tags[0]"),
        ({"spec__options": {"comment": "für alle\t😺"}}, ""),
        ({"spec__options": {"weight": 1}}, "spec.options.weight"),
        ({"spec__adoption": {"enabled": True}}, ""),
        ({"spec__adoption": {"enabled": False}}, ""),
        ({"spec__adoption": {"enabled": True, "whenMissing": "Create"}}, ""),
        ({"spec__adoption": {"enabled": True, "recordIDs": [ID]}}, ""),
        ({"spec__adoption": {}}, "needs enabled or recordIDs"),
        ({"spec__adoption": {"whenMissing": "Create"}}, "needs enabled or recordIDs"),
        ({"spec__adoption": {"enabled": "yes"}}, "spec.adoption.enabled"),
        ({"spec__adoption": {"recordIDs": [ID]}}, ""),
        ({"spec__adoption": {"recordIDs": []}}, "spec.adoption.recordIDs"),
        ({"spec__adoption": {"recordIDs": [ID, ID]}}, "spec.adoption.recordIDs: the value has non-unique elements"),
        ({"spec__adoption": {"recordIDs": [f"{number:032x}" for number in range(400)]}}, ""),
        ({"spec__adoption": {"recordIDs": [ID.upper()]}}, "spec.adoption.recordIDs[0]"),
        (
            {"spec__type": "MX", "spec__a": None, "spec__mx": {"records": [{"preference": 0, "exchange": "."}]}},
            "",
        ),
    ],
)
def test_admission_takes_what_the_controller_can_write(
    changes: dict[str, JsonValue], expected: str, cloudflare: Snapshot
) -> None:
    wanted = record_set(spec__provider=REFERENCE, **changes)
    answer = recordset.validate_spec(creation(wanted), cloudflare)
    assert expected in message(answer.problems)
    assert len(answer.problems) == (1 if expected else 0)
    spec = wanted["spec"]
    assert isinstance(spec, dict)
    item = RecordSetItem.model_validate({**spec, "recordSetNamespace": "app", "recordSetName": "r"})
    if not expected:
        CloudflareDialect().desired(item, "example.com")
    elif "adoption" not in expected and "adoption" not in spec:
        with pytest.raises(UnwritableError):
            CloudflareDialect().desired(item, "example.com")


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"comment": "two\nlines"}, "spec.options.comment must be one line"),
        ({"comment": "from a block of YAML\n"}, "spec.options.comment must be one line"),
        ({"comment": "two\rlines"}, "spec.options.comment must be one line"),
        ({"tags": ["ok", "my tag:x"]}, "spec.options.tags must be"),
        ({"tags": ["app.kubernetes.io/name:x"]}, "spec.options.tags must be"),
        ({"tags": ["two\nlines:x"]}, "spec.options.tags must be"),
    ],
)
def test_notes_that_cloudflare_refuses_are_not_admitted_but_stay_valid_where_they_are_stored(
    options: JsonObject, expected: str, cloudflare: Snapshot
) -> None:
    wanted = record_set(spec__provider=REFERENCE, spec__options=options)
    assert expected in message(recordset.validate_spec(creation(wanted), cloudflare).problems)
    # Core checks stored objects against the schema in each pass, and against the rules only after an edit.
    storage = cloudflare.contracts[CLOUDFLARE_PROVIDER].storage
    assert storage.payload_problems(Target.RECORD_SET, {"options": options}) == ()
    assert a("192.0.2.1", **options).values == ("192.0.2.1",)


@pytest.mark.parametrize(
    ("name", "target", "options", "told"),
    [
        ("app", TUNNEL, AUTO, "is a Cloudflare Tunnel"),
        ("app", TUNNEL, {**AUTO, "proxied": False}, "is a Cloudflare Tunnel"),
        ("app", TUNNEL, PROXIED, ""),
        ("app", "x.notcfargotunnel.com", AUTO, ""),
        ("_acme-challenge", "x.example.net", PROXIED, "hides this CNAME"),
        ("_acme-challenge.www", "x.example.net", PROXIED, "hides this CNAME"),
        ("s1._domainkey", "x.example.net", PROXIED, "hides this CNAME"),
        ("_acme-challenge", "x.example.net", AUTO, ""),
        ("acme-challenge", "x.example.net", PROXIED, ""),
    ],
)
def test_a_cname_that_cannot_work_is_admitted_with_a_warning(
    name: str, target: str, options: JsonObject, told: str, cloudflare: Snapshot
) -> None:
    changes = {**CNAME, "spec__name": name, "spec__cname": {"target": target}, "spec__ttl": None}
    wanted = record_set(spec__provider=REFERENCE, spec__options=options, **changes)
    answer = recordset.validate_spec(creation(wanted), cloudflare)
    assert answer.allowed
    assert len(answer.warnings) == bool(told)
    assert told in "".join(answer.warnings)


@pytest.mark.parametrize(
    ("one", "other", "allowed"),
    [
        ("CNAME", "TXT", True),
        ("MX", "CNAME", True),
        ("CNAME", "CAA", True),
        ("CNAME", "A", False),
        ("AAAA", "CNAME", False),
        ("CNAME", "SSHFP", True),
        *((type_, "CNAME", True) for type_ in ("SRV", "PTR", "DS", "HTTPS", "SVCB", "TLSA", "NAPTR")),
        ("NS", "CNAME", False),
        ("NS", "SRV", False),
        ("NS", "TXT", False),
        ("A", "NS", False),
        ("NS", "DS", True),
        ("A", "TXT", True),
    ],
)
def test_what_may_stand_at_one_name(one: str, other: str, allowed: bool, cloudflare: Snapshot) -> None:
    storage = cloudflare.contracts[CLOUDFLARE_PROVIDER].storage
    assert storage is not None
    items: tuple[JsonObject, JsonObject] = {"name": "www", "type": one}, {"name": "www", "type": other}
    exclusive = "CNAME" in {one, other} and not storage.coexistence_allowed(*items, {})
    assert (not exclusive and not storage.pair_problems(*items, {})) is allowed
    assert CloudflareDialect().excludes(one, other) is not allowed


def test_the_dialect_has_fields_for_each_declared_type(document: JsonObject) -> None:
    (version,) = Provider.model_validate(document).spec.versions
    assert set(version.record_set.rdata_types) == {"PTR", *FIELDS}


def test_ns_records_at_the_apex_exclude_nothing(cloudflare: Snapshot) -> None:
    storage = cloudflare.contracts[CLOUDFLARE_PROVIDER].storage
    assert storage is not None
    assert storage.pair_problems({"name": "@", "type": "NS"}, {"name": "@", "type": "A"}, {}) == ()


@pytest.mark.parametrize(
    ("parameters", "allowed"),
    [
        ({}, True),
        ({"zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Delete"}, True),
        ({"zoneDeletionPolicy": "Destroy"}, False),
        ({"tags": {"team": "dns"}}, False),
    ],
)
def test_a_class_has_two_policies(parameters: JsonValue, allowed: bool, cloudflare: Snapshot) -> None:
    document = zone_class(spec__provider=REFERENCE, spec__parameters=parameters)
    assert classes.validate_spec(creation(document), cloudflare).allowed is allowed


@pytest.mark.parametrize(("identifier", "allowed"), [(ID, True), (ID.upper(), False), ("example.com", False)])
def test_a_zone_adopts_by_its_id(identifier: str, allowed: bool, cloudflare: Snapshot) -> None:
    document = zone(spec__provider=REFERENCE, spec__adoption={"zoneID": identifier})
    assert zones.validate_spec(creation(document), cloudflare).allowed is allowed
