"""What the CRDs alone accept and refuse on a real API server, with no webhook installed."""

from uuid import uuid4

import pytest

from e2e.kube import Kube, KubeError
from tests.apiserver.definitions import install
from tests.apiserver.manifests import (
    ABSENT,
    NAMESPACE,
    RECORD_SET,
    ZONE,
    ZONE_CLASS,
    ZONE_UNIT,
    ZONE_UNIT_SLICE,
    Document,
    changed,
)
from tests.apiserver.schema_cases import (
    ACCEPTED,
    REFUSED,
)

pytestmark = pytest.mark.apiserver


@pytest.fixture(scope="module", autouse=True)
def installed(kube: Kube) -> None:
    install(kube, namespaces=(NAMESPACE,))


def renamed(document: Document) -> Document:
    """Give it a name of its own; a ZoneUnit is named as its Zone."""
    name = f"{document['metadata']['name']}-{uuid4().hex[:8]}"
    fresh = changed(document, metadata__name=name)
    return changed(fresh, spec__zone__ref__name=name) if fresh["kind"] == "ZoneUnit" else fresh


@pytest.mark.spec("CORE-RB-010")
@pytest.mark.parametrize("document", ACCEPTED.values(), ids=ACCEPTED.keys())
def test_a_valid_object_is_accepted(kube: Kube, document: Document) -> None:
    wanted = renamed(document)

    assert kube.create(wanted)["spec"] == wanted["spec"]


@pytest.mark.spec(
    "CORE-ZC-006",
    "CORE-ZN-003",
    "CORE-AR-013",
    "CORE-RS-005",
    "CORE-RN-012",
    "CORE-RB-002",
    "CORE-RB-006",
    "CORE-RB-019",
    "CORE-RB-024",
    "CORE-RB-026",
    "CORE-RB-033",
    "CORE-ZU-009",
    "PC-PV-004",
    "PC-PV-010",
    "PC-PV-018",
    "PC-AD-006",
    "PC-AM-005",
)
@pytest.mark.parametrize(("document", "field", "message"), REFUSED.values(), ids=REFUSED.keys())
def test_an_invalid_object_is_refused_with_the_field_and_the_rule(
    kube: Kube, document: Document, field: str, message: str
) -> None:
    with pytest.raises(KubeError) as refusal:
        kube.create(renamed(document))

    assert_cause(refusal.value, field, message)


@pytest.mark.parametrize("type_", ["MX", "CAA", "HTTPS"])
def test_options_can_replace_a_body(kube: Kube, type_: str) -> None:
    alias = changed(RECORD_SET, spec__type=type_, spec__a=ABSENT, spec__options={"alias": {}})

    stored = kube.apply(changed(alias, metadata__name=f"alias-{type_.lower()}"))

    assert stored["spec"] == alias["spec"]


@pytest.mark.spec("CORE-ZU-002")
def test_a_unit_is_named_as_its_zone(kube: Kube) -> None:
    with pytest.raises(KubeError) as refusal:
        kube.create(changed(ZONE_UNIT, metadata__name="another"))

    assert_cause(refusal.value, "", "metadata.name must equal spec.zone.ref.name")


ANOTHER = {"name": "another.example.org", "version": "v1"}
MEMBER = changed(RECORD_SET, spec__setIdentifier="blue")
IMMUTABLE: dict[str, tuple[Document, dict[str, object], str]] = {
    "the provider of a class": (ZONE_CLASS, {"spec__provider": ANOTHER}, "provider is immutable"),
    "the controller of a class": (ZONE_CLASS, {"spec__controllerName": "a.example/b"}, "controllerName is immutable"),
    "the domain of a zone": (ZONE, {"spec__domainName": "example.net"}, "domainName is immutable"),
    "the class of a zone": (ZONE, {"spec__zoneClassRef": {"name": "private"}}, "zoneClassRef is immutable"),
    "the class of a zone, made explicit": (
        ZONE,
        {"spec__zoneClassRef__namespace": NAMESPACE},
        "zoneClassRef is immutable",
    ),
    "the provider of a zone": (ZONE, {"spec__provider": ANOTHER}, "provider is immutable"),
    "the zone of a record set": (RECORD_SET, {"spec__zoneRef": {"name": "other"}}, "zoneRef is immutable"),
    "the provider of a record set": (RECORD_SET, {"spec__provider": ANOTHER}, "provider is immutable"),
    "the name of a record set": (RECORD_SET, {"spec__name": "web"}, "name is immutable"),
    "the type of a record set": (
        RECORD_SET,
        {"spec__type": "TXT", "spec__a": ABSENT, "spec__txt": {"values": ["x"]}},
        "type is immutable",
    ),
    "an identifier is added": (RECORD_SET, {"spec__setIdentifier": "blue"}, "cannot be added or removed"),
    "an identifier is removed": (MEMBER, {"spec__setIdentifier": ABSENT}, "cannot be added or removed"),
    "the identifier of a record set": (MEMBER, {"spec__setIdentifier": "green"}, "setIdentifier is immutable"),
    "the provider of a unit": (ZONE_UNIT, {"spec__provider": ANOTHER}, "provider is immutable"),
    "the name of an item": (ZONE_UNIT, {"spec__recordSets__0__name": "web"}, "name is immutable"),
    "the type of an item": (ZONE_UNIT, {"spec__recordSets__0__type": "TXT"}, "type is immutable"),
    "the unit of a slice": (ZONE_UNIT_SLICE, {"spec__zoneUnitRef__name": "other"}, "zoneUnitRef is immutable"),
}


@pytest.mark.spec("CORE-ZC-002", "CORE-ZN-005", "CORE-RS-002", "CORE-ZU-005")
@pytest.mark.parametrize(("document", "changes", "message"), IMMUTABLE.values(), ids=IMMUTABLE.keys())
def test_an_immutable_field_cannot_be_changed(
    kube: Kube, document: Document, changes: dict[str, object], message: str
) -> None:
    stored = kube.create(renamed(document))

    with pytest.raises(KubeError, match=message):
        kube.replace(changed(stored, **changes))


@pytest.mark.parametrize(("document", "field"), [(RECORD_SET, "zoneRef"), (ZONE, "zoneClassRef")])
@pytest.mark.parametrize(
    ("before", "after", "written"),
    [
        ({"name": "x"}, {"namespace": NAMESPACE, "name": "x"}, "{name: x}"),
        ({"namespace": NAMESPACE, "name": "x"}, {"name": "x"}, f"{{namespace: {NAMESPACE}, name: x}}"),
    ],
)
def test_another_spelling_of_a_reference_is_not_answered_with_a_deletion(
    kube: Kube, document: Document, field: str, before: Document, after: Document, written: str
) -> None:
    stored = kube.create(changed(renamed(document), **{f"spec__{field}": before}))

    with pytest.raises(KubeError) as refusal:
        kube.replace(changed(stored, **{f"spec__{field}": after}))

    assert_cause(refusal.value, f"spec.{field}", f"keep this object and write {field}: {written}")


def test_status_is_written_only_through_its_subresource(kube: Kube) -> None:
    condition = {
        "type": "Accepted",
        "status": "True",
        "reason": "Accepted",
        "message": "fine",
        "lastTransitionTime": "2026-01-01T00:00:00Z",
    }
    stored = kube.create(changed(renamed(ZONE), status__conditions=[condition]))
    path = kube.path(stored["apiVersion"], "Zone", NAMESPACE, stored["metadata"]["name"])

    written = kube.request("PUT", f"{path}/status", changed(stored, status__conditions=[condition]))

    assert stored["status"] == {"observedGeneration": 0}
    assert written["status"]["conditions"] == [condition]


def assert_cause(refusal: KubeError, field: str, message: str) -> None:
    causes = [(cause.get("field", ""), cause.get("message", "")) for cause in refusal.details.get("causes", [])]
    fitting = [text for at, text in causes if field in {at, ""} and message in text]

    assert refusal.status == 422
    assert fitting, causes
