"""Checks one manifest without a server, with the same rules as the webhook."""

from collections.abc import Iterator

from kubectl_dns.inputs.validation import new_value_problem
from kubectl_dns.objects.claims import Document
from kubectl_dns.plans import forms
from kubectl_dns.plans.providers import ProviderContracts
from kubectl_dns.plans.spelling import closest
from libdnsapi.api._deletion_delay import duration_of
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.api._references import OTHER_ZONE, ZONE_FIELDS
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.references import LocalRef
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.meta import ObjectMeta
from libdnsapi.contract.record_sets import own_problems
from libdnsapi.contract.targets import Target, payload_of
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.patterns import pattern_problem
from libdnsapi.dns.problems import all_at
from libdnsapi.dns.records import content_problems
from libdnsapi.dns.validations import RecordSetValidation

IMMUTABLE = {
    "RecordSet": ("zoneRef", "provider", "type", "name", "setIdentifier"),
    "Zone": ("domainName", "zoneClassRef", "provider"),
    "ZoneClass": ("provider", "controllerName"),
}
_OPTIONAL = {"setIdentifier"}
"""Immutable fields that cannot be added later either."""
_NEARLY_EQUAL = 0.92
"""The similarity above which a Provider name counts as misspelt. It is high, because all names share a suffix."""


def problems(kind: str, document: Document, before: Document | None, providers: ProviderContracts) -> list[str]:
    """Return why a server would refuse a manifest. `before` is the spec of the object that it edits."""
    if wrong := forms.problems(kind, document):
        return wrong
    spec, namespace = document["spec"], document["metadata"]["namespace"]
    found = [*_edited(kind, spec, before, namespace), *_references(spec), *_provider(spec["provider"], providers)]
    if found:
        return found
    contract = providers.contract(spec["provider"]["name"])
    version = contract.version(spec["provider"]["version"]) if contract else None
    own = _record_set(spec, namespace, version) if kind == "RecordSet" else _zone(spec) if kind == "Zone" else ()
    found = list(own) or _payload(Target(kind), document, version)
    return found or list(filter(None, [new_value_problem(spec, before)]))


def _edited(kind: str, spec: Document, before: Document | None, namespace: str) -> Iterator[str]:
    for name in IMMUTABLE[kind]:
        if before is not None and (name in before or name in _OPTIONAL) and before.get(name) != spec.get(name):
            yield f"spec.{name}: is immutable{_advice(kind, name, before.get(name), spec.get(name), namespace)}"


def _advice(kind: str, name: str, old: object, new: object, namespace: str) -> str:
    own = {"namespace": namespace}
    if isinstance(old, dict) and isinstance(new, dict) and own | old == own | new:
        written = ", ".join(f"{field}: {old[field]}" for field in ("namespace", "name") if field in old)
        return f", also in how it is written; keep this object and write {name}: {{{written}}}"
    if kind == "RecordSet" and name in ZONE_FIELDS:
        return f"; {OTHER_ZONE}"
    was = f" (it is {old})" if isinstance(old, str) else ""
    return f"{was}; give the manifest another metadata.name to replace the object"


def _references(spec: Document) -> Iterator[str]:
    for name in ("zoneRef", "zoneClassRef"):
        if name in spec and not LocalRef.model_validate(spec[name]).is_legal:
            yield f"spec.{name}: is not a valid object name; write {name}: {forms.EXAMPLES[name]}"


def _provider(reference: Document, providers: ProviderContracts) -> Iterator[str]:
    name, contract = reference["name"], providers.contract(reference["name"])
    if contract is None:
        known = {row.name: row.group for row in BUILT_IN}
        if meant := known.get(name.lower()) or closest(name, known.values(), _NEARLY_EQUAL):
            yield f'spec.provider.name: Provider "{name}" does not exist; write {meant}'
    elif contract.version(reference["version"]) is None:
        yield f"spec.provider.version: Provider {name} has no such version; write {' or '.join(contract.versions)}"


def _record_set(spec: Document, namespace: str, version: VersionContract | None) -> Iterator[str]:
    claim = RecordSet(metadata=ObjectMeta(namespace=namespace), spec=RecordSetSpec.model_validate(spec))
    found = list(own_problems(claim, version))
    if not found and version is None and "options" not in spec:  # only options can replace a TTL or a body
        ignored = frozenset({RecordSetValidation.FORBID_CNAME_APEX})
        found = list(all_at("spec", content_problems(claim.spec.name, claim.spec.type, claim.spec, ignored)))
    yield from map(str, found)


def _zone(spec: Document) -> Iterator[str]:
    zone = ZoneSpec.model_validate(spec)
    if wrong := domain_name_problem(zone.domain_name):
        yield f"spec.domainName: {wrong}"
    protection = zone.protection
    if (
        protection
        and protection.deletion_delay is not None
        and duration_of(protection.deletion_delay) != protection.delay
    ):
        yield "spec.protection.deletionDelay: must be a duration from 0s to 168h, such as 5m or 1h30m"
    for position, rule in enumerate(zone.allowed_record_sets or ()):
        path = f"spec.allowedRecordSets[{position}]"
        if rule.namespaces.selector.is_empty:
            yield f"{path}.namespaces.selector: must not be empty; select namespaces by a label"
        for number, records in enumerate(rule.records):
            if wrong := pattern_problem(records.name.pattern):
                yield f"{path}.records[{number}].name.pattern: {wrong}"
            for name in (name for name in records.types if name not in RecordType.__members__):
                known = ", ".join(RecordType)
                yield f'{path}.records[{number}].types: "{name}" is not a record type; write one of {known}'


def _payload(target: Target, document: Document, version: VersionContract | None) -> list[str]:
    """Check the Provider's schemas, then its rules, which are written for valid payloads."""
    if version is None:
        return []
    found = all_at("spec", version.payload_problems(target, payload_of(target, document["spec"])))
    return list(map(str, found or version.rule_problems(target, document)))
