"""The fields of a spec that never change, and the CRD rule for references among them."""

from pydantic.config import JsonDict

from libdnsapi.api.kubernetes.schema import immutable, rule

ZONE_FIELDS = ("zoneRef", "provider")
OTHER_ZONE = "for another Zone, keep this object and use another metadata.name (kubectl dns import: --name-suffix)"
"""The advice when one of those fields of a RecordSet changes. A public and a private Zone often have equal names of
objects, and to delete the stored one would delete a live record."""
IMMUTABLE_FIELDS = {
    "RecordSet": ("zoneRef", "provider", "type", "name", "setIdentifier"),
    "Zone": ("domainName", "zoneClassRef", "provider"),
    "ZoneClass": ("provider", "controllerName"),
}


def immutable_reference(name: str, *, in_parent: bool = False, advice: str = "") -> JsonDict:
    """Return the rule for a reference whose namespace is optional.

    CEL cannot see the object's namespace, so the two spellings cannot count as equal. But to replace the object for a
    spelling would delete its records, so that case gets other advice.
    """
    new, old = (f"self.{name}", f"oldSelf.{name}") if in_parent else ("self", "oldSelf")
    namespace = "__namespace__"  # CEL reserves the word
    message = f"{name} is immutable: {advice}" if advice else str(immutable(name)[0]["message"])
    words = (
        f"{new}.name != {old}.name || has({new}.{namespace}) == has({old}.{namespace}) ? '{message}' : "
        f"'{name} is immutable, also in how it is written. If you mean the same, keep this object and write {name}: {{'"
        f" + (has({old}.{namespace}) ? 'namespace: ' + {old}.{namespace} + ', ' : '') + 'name: ' + {old}.name + '}}'"
    )
    return rule(f"{new} == {old}", message, name if in_parent else "", words=words)
