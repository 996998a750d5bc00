"""Reads our RecordSets: their objects, pipeline, values and state. Pure."""

from collections.abc import Iterable
from typing import NamedTuple

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.generated import has_mark_of_sources, is_object_of
from libdnsapi.api.source_metadata.names import (
    CONTRIBUTORS_ANNOTATION,
    HOSTNAME_ANNOTATION,
    PIPELINE_ANNOTATION,
    SETTINGS_ANNOTATION,
)
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.sources.objects.endpoints import HostKey, SourceKey


class SetKey(NamedTuple):
    """Identifies a record set among those of its name. A simple record set has an empty identifier."""

    type: RecordType
    identifier: str = ""

    def __str__(self) -> str:
        """Return the key as a text for messages."""
        return f"{self.type} member {self.identifier!r}" if self.identifier else str(self.type)

    def at(self, name: str) -> str:
        """Return the key with a record name, as a text for messages."""
        return f"{self.type} {name} (member {self.identifier!r})" if self.identifier else f"{self.type} {name}"

    def excludes(self, other: SetKey) -> bool:
        """Return True if two record sets exclude each other: a CNAME and another type, or a simple one and a member."""
        return self != other and RecordSetKey(*self).conflicts_with(RecordSetKey(*other))


def set_key(record_set: RecordSet) -> SetKey:
    """Return the type and set identifier of a RecordSet."""
    return SetKey(record_set.spec.type, record_set.spec.set_identifier or "")


def group_of(record_set: RecordSet) -> tuple[str, ...]:
    """Return the index value of a member's namespace, Zone and name; none for a simple record set."""
    spec = record_set.spec
    return (f"{record_set.metadata.namespace}/{record_set.zone_key}/{spec.name}",) if spec.set_identifier else ()


def is_ours(record_set: RecordSet) -> bool:
    """Whether we made a RecordSet."""
    return has_mark_of_sources(record_set.metadata.name, record_set.metadata.labels, record_set.metadata.annotations)


def has_record(record_set: RecordSet) -> bool:
    """Whether the provider may have the record of a RecordSet: core adds its finalizer before anything is sent."""
    return RECORDSET_FINALIZER in record_set.metadata.finalizers


def was_never_allowed(record_set: RecordSet) -> bool:
    """Return True if the Zone refuses a RecordSet without a record. Any other may be on its way to replace a record."""
    accepted = find_condition(record_set.status.conditions, ConditionType.ACCEPTED)
    is_refused = accepted is not None and accepted.reason == Reason.NOT_ALLOWED_BY_ZONE
    return is_refused and not has_record(record_set)


def is_live(record_set: RecordSet) -> bool:
    """Whether the provider serves a RecordSet."""
    found = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED)
    return found is not None and found.is_true


def is_passive(record_set: RecordSet) -> bool:
    """Whether this cluster leaves a RecordSet's record to the active one."""
    return any(condition.reason == Reason.PASSIVE for condition in record_set.status.conditions)


def is_ready(record_set: RecordSet) -> bool:
    """Whether others at its name and Zone need not wait for a RecordSet. A passive one never becomes live by itself."""
    return is_live(record_set) or is_passive(record_set)


def leaves_alias_behind(record_set: RecordSet) -> bool:
    """Whether the provider has an AAAA alias beside an A alias that was taken over, and no RecordSet asks for it."""
    return any(warning.reason == WarningReason.ALIAS_LEFT_BEHIND for warning in record_set.status.warnings or ())


def competes(record_set: RecordSet, zone: ObjectKey, key: SetKey) -> bool:
    """Whether a RecordSet cannot be published beside another of its name."""
    own = set_key(record_set)
    return record_set.zone_key == zone and (own == key or own.excludes(key))


def contributors_of(record_set: RecordSet) -> tuple[str, ...]:
    """Return the objects that a RecordSet of ours comes from, as `kind/namespace/name`.

    They are all of its own namespace. Anybody who may write RecordSets there can edit this annotation, so invalid
    entries and those of other namespaces are ignored.
    """
    text = record_set.metadata.annotations.get(CONTRIBUTORS_ANNOTATION, "")
    return tuple(part for part in text.split(",") if is_object_of(part, record_set.metadata.namespace))


def sources_of(record_set: RecordSet) -> set[SourceKey]:
    """Return the keys of the objects that a RecordSet of ours comes from."""
    return {SourceKey.parse(contributor) for contributor in contributors_of(record_set)}


def group_by_source(record_sets: Iterable[RecordSet]) -> dict[SourceKey, list[RecordSet]]:
    """Return the RecordSets of each object that has any."""
    found: dict[SourceKey, list[RecordSet]] = {}
    for record_set in record_sets:
        for source in sources_of(record_set):
            found.setdefault(source, []).append(record_set)
    return found


def host_of(record_set: RecordSet) -> HostKey | None:
    """Return the host name that a RecordSet of ours publishes; None for others' RecordSets."""
    hostname = record_set.metadata.annotations.get(HOSTNAME_ANNOTATION)
    return HostKey(record_set.metadata.namespace, hostname) if hostname and is_ours(record_set) else None


def pipeline_key(record_set: RecordSet) -> ObjectKey | None:
    """Return the pipeline of a RecordSet of ours."""
    kind, _, key = record_set.metadata.annotations.get(PIPELINE_ANNOTATION, "").partition("/")
    return ObjectKey.parse(key) if kind and key else None


def standing_in(pipeline: ObjectKey, zone: ObjectKey, existing: Iterable[RecordSet]) -> tuple[RecordSet, ...]:
    """Return the RecordSets of a pipeline in a Zone that are not being deleted."""
    return tuple(
        record_set
        for record_set in existing
        if not record_set.metadata.deleting and pipeline_key(record_set) == pipeline and record_set.zone_key == zone
    )


def settings_of(record_set: RecordSet) -> str:
    """Return the hash of the settings that decided about the name of a RecordSet of ours."""
    return record_set.metadata.annotations.get(SETTINGS_ANNOTATION, "")


def settings_annotation(naming: str) -> dict[str, str]:
    """Return the annotation that says which settings decided about a name; none for the defaults."""
    return {SETTINGS_ANNOTATION: naming} if naming else {}


def comes_from(record_set: RecordSet, source: SourceKey) -> bool:
    """Whether an object contributes to a RecordSet. This reads all contributors, so use `sources_of` in a loop."""
    return str(source) in contributors_of(record_set)


def target_of(record_set: RecordSet) -> str | None:
    """Return the host name that a CNAME or an alias leads to; None for all other record sets."""
    spec = record_set.spec
    alias = spec.options.get("alias") if spec.options else None
    found = alias.get("dnsName") if isinstance(alias, dict) else None
    if spec.type is RecordType.CNAME and spec.cname is not None:
        found = spec.cname.target
    return str(found).removesuffix(".") if found else None


def targets_of(record_set: RecordSet) -> frozenset[str]:
    """Return the addresses, or the one host name, that a RecordSet leads to; empty for types without targets."""
    if (host := target_of(record_set)) is not None:
        return frozenset({host})
    body = record_set.spec.to_json().get(record_set.spec.type.body)
    addresses = _members(body).get("addresses")
    return frozenset(map(str, addresses)) if isinstance(addresses, list) else frozenset()


def _members(body: object) -> JsonObject:
    return body if isinstance(body, dict) else {}
