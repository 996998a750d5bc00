"""Compares a RecordSet's spec with the spec of an unmanaged record, by meaning. Pure.

A provider's controller compares in its own dialect, which a command cannot load. `test_same_as_dialects.py` checks that
both agree.
"""

from dataclasses import dataclass

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import differences
from kubectl_dns.shared.plans.pairs import provider_field
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.dns._adoption_rule import accepts_adjusted_ttl
from libdnsapi.dns.presentation import split_tag

_NOTES = ("options.ttl", "options.comment", "options.tags")
"""The options that do not change which values clients get."""


@dataclass(frozen=True, slots=True)
class Mismatch:
    """The fields in which a RecordSet differs from an existing record."""

    has_other_values: bool
    fields: dict[str, tuple[object, object]]
    """The existing and the wanted value of the TTL and of each option, by path."""

    @property
    def is_equal(self) -> bool:
        """True if nothing differs."""
        return not self.has_other_values and not self.fields

    @property
    def has_same_answers(self) -> bool:
        """True if clients get the same values from both."""
        return not self.has_other_values and self.fields.keys() <= {"ttl", *_NOTES}

    def __str__(self) -> str:
        """Return what the existing record has, such as `ttl 300, not 3600`."""
        if self.has_other_values:
            return "other values"
        parts = []
        for path, (existing, wanted) in self.fields.items():
            parts.append(f"{path} {differences.shown(existing)}, not {differences.shown(wanted)}")
        return " and ".join(parts)


def compare_content(existing: Document, wanted: Document) -> Mismatch:
    """Return how the wanted spec differs from the existing one, for an adoption."""
    values = differences.values(_with_plain_alias(existing), _with_plain_alias(wanted))
    existing_fields = _read_fields(existing)
    wanted_fields = _read_fields(wanted)
    fields = {}
    for path in existing_fields | wanted_fields:
        if existing_fields.get(path) != wanted_fields.get(path):
            fields[path] = existing_fields.get(path), wanted_fields.get(path)
    if _accepts_other_ttl(wanted):
        fields.pop("ttl", None)
    return Mismatch(bool(values.added or values.removed), fields)


def _accepts_other_ttl(spec: Document) -> bool:
    """Return True if the provider may store other TTLs than it gets, and the adoption leaves the stored one alone."""
    provider = provider_field(spec, "name")
    if not any(row.keeps_ttls and row.group == provider for row in BUILT_IN):
        return False
    adoption = spec.get("adoption") or {}
    overwrites = adoption.get("whenDifferent") == "Overwrite"
    return accepts_adjusted_ttl(keeps_ttl=adoption.get("keepTTL") is True, overwrites=overwrites)


def _with_plain_alias(spec: Document) -> Document:
    """Return a spec whose alias has one spelling. Names and resource ids have no case, and a zone's id has no path."""
    options = spec.get("options") or {}
    if not isinstance(options.get("alias"), dict):
        return spec
    alias = dict(options["alias"])
    for name in alias.keys() & {"dnsName", "resourceID"}:
        alias[name] = str(alias[name]).lower().removesuffix(".")
    if "hostedZoneID" in alias:
        alias["hostedZoneID"] = str(alias["hostedZoneID"]).rpartition("/")[2]
    return spec | {"options": options | {"alias": alias}}


def _read_fields(spec: Document) -> dict[str, object]:
    """Return the TTL and the options by their paths. An option that is off or empty equals a missing one."""
    options = dict(_with_plain_alias(spec).get("options") or {})
    if isinstance(options.get("tags"), list):
        options["tags"] = sorted({":".join(split_tag(str(tag))) for tag in options["tags"]})
    fields: dict[str, object] = {"ttl": spec.get("ttl")}
    for path, _, value in differences.fields({}, {"options": options}):
        is_unset = value is False or value in ("", [])  # but a weight of 0 counts
        if not is_unset:
            fields[path] = value
    return fields
