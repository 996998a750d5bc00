"""Checks one manifest without a server, with the same rules as the webhook."""

from collections.abc import Iterable, Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import forms, schema_rules
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.spelling import closest
from libdnsapi.api.deletions.retain_advice import REPLACE_ZONE
from libdnsapi.api.dns.immutable import IMMUTABLE_FIELDS, OTHER_ZONE, ZONE_FIELDS
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.contract.specs.deletion_policy import misplaced_policy_problems
from libdnsapi.contract.specs.record_sets import record_set_problems
from libdnsapi.contract.specs.versions import Declared, served_version
from libdnsapi.contract.specs.zone_classes import zone_class_problems
from libdnsapi.contract.specs.zones import zone_problems
from libdnsapi.contract.targets import Target
from libdnsapi.dns.problems import Problem, all_at
from libdnsapi.dns.records import content_problems
from libdnsapi.dns.validations import RecordSetValidation

_OPTIONAL = {"setIdentifier"}
"""Immutable fields that cannot be added later either."""
_NEARLY_EQUAL = 0.92
"""The similarity above which a Provider name counts as misspelt. It is high, because all names share a suffix."""


def problems(kind: str, document: Document, before: Document | None, providers: ProviderContracts) -> list[str]:
    """Return why a server would refuse a manifest. `before` is the spec of the object that it edits."""
    if wrong := forms.problems(kind, document):
        return wrong
    spec, namespace = document["spec"], document["metadata"]["namespace"]
    return (
        [*_edited(kind, spec, before, namespace), *_misspelt_provider(spec["provider"]["name"], providers)]
        or list(map(str, find_admission_problems(kind, document, before, providers)))
        or list(schema_rules.problems(forms.SPECS[kind], spec, before))
    )


def _edited(kind: str, spec: Document, before: Document | None, namespace: str) -> Iterator[str]:
    for name in IMMUTABLE_FIELDS[kind]:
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
    if kind == "Zone":
        return f"{was}; {REPLACE_ZONE}"
    return f"{was}; give the manifest another metadata.name to replace the object"


def _misspelt_provider(name: str, providers: ProviderContracts) -> Iterator[str]:
    """Yield a problem for nearly the name of a built-in Provider. The cluster may have any other."""
    if providers.contract(name) is None:
        known = {row.name: row.group for row in BUILT_IN}
        if meant := known.get(name.lower()) or closest(name, known.values(), _NEARLY_EQUAL):
            yield f'spec.provider.name: Provider "{name}" does not exist; write {meant}'


def find_admission_problems(
    kind: str, document: Document, before: Document | None, providers: ProviderContracts
) -> Iterable[Problem]:
    """Apply the webhook's rules to a manifest of the right form."""
    reference = ProviderRef.model_validate(document["spec"]["provider"])
    contract = providers.contract(reference.name)
    declared = served_version(reference, Target(kind), contract) if contract else Declared()
    stored: Document = {} if before is None else {"spec": before}
    plain = {"metadata": {name: document["metadata"][name] for name in ("namespace", "name")}, "spec": document["spec"]}
    # The stored metadata is unknown, and may have the mistake already.
    misplaced = tuple(misplaced_policy_problems(kind, document, {})) if before is None else ()
    if kind == "Zone":
        return (*zone_problems(Zone.model_validate(plain), document, declared, old=stored), *misplaced)
    if kind == "ZoneClass":
        return (*zone_class_problems(ZoneClass.model_validate(plain), document, stored, declared), *misplaced)
    claim = RecordSet.model_validate(plain)
    found = record_set_problems(claim, document, stored, declared) + misplaced
    if not found and contract is None and claim.spec.options is None:  # only options can replace a TTL or a body
        ignored = frozenset({RecordSetValidation.FORBID_CNAME_APEX})
        return all_at("spec", content_problems(claim.spec.name, claim.spec.type, claim.spec, ignored))
    return found
