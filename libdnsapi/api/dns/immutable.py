"""The fields of a spec that never change, and the CRD rule for references among them."""

from pydantic.config import JsonDict

from libdnsapi.api.deletions.retain_advice import CORRECT_RECORD_SET
from libdnsapi.api.kubernetes.schema import rule

ZONE_FIELDS = ("zoneRef", "provider")
OTHER_OBJECT_NAME = "for another Zone, use another metadata.name (kubectl dns import: --name-suffix)"
OTHER_ZONE = f"{CORRECT_RECORD_SET}. Otherwise keep this object; {OTHER_OBJECT_NAME}"
"""The advice when one of those fields of a RecordSet changes. A public and a private Zone often have equal names of
objects, and to delete the stored one would delete a live record."""
IMMUTABLE_FIELDS = {
    "RecordSet": ("zoneRef", "provider", "type", "name", "setIdentifier"),
    "Zone": ("domainName", "zoneClassRef", "provider"),
    "ZoneClass": ("provider", "controllerName"),
}


def immutable_reference(name: str, *, correction: str, advice: str, in_parent: bool = False) -> JsonDict:
    """Return the rule for a reference whose namespace is optional.

    CEL cannot see the object's namespace, so the two spellings cannot count as equal. But to replace the object for a
    spelling would delete its records, so that case gets other advice. A forgotten namespace looks the same to CEL, so
    that advice begins with `correction`, which says how to replace an object that never worked.
    """
    new, old = (f"self.{name}", f"oldSelf.{name}") if in_parent else ("self", "oldSelf")
    namespace = "__namespace__"  # CEL reserves the word
    message = f"{name} is immutable: {advice}"
    words = (
        f"{new}.name != {old}.name || has({new}.{namespace}) == has({old}.{namespace}) ? '{message}' : "
        f"'{name} is immutable, also in how it is written: {correction}. "
        f"Otherwise give the new object another metadata.name, or keep this object and write {name}: {{'"
        f" + (has({old}.{namespace}) ? 'namespace: ' + {old}.{namespace} + ', ' : '') + 'name: ' + {old}.name + '}}'"
    )
    return rule(f"{new} == {old}", message, name if in_parent else "", words=words)
