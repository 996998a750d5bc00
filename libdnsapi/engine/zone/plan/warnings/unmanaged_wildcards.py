"""Tells a new record that it ends the answers of an unmanaged wildcard. Core tells of the managed ones. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.domains import relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.visibility import Published, find_lost_wildcard
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.zone.model.actions import Notice
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.rules.warnings.visibility_advice import describe_lost_wildcard

_NOBODY = ObjectKey("", "")
_KNOWN_TYPES = frozenset(RecordType)


@dataclass(frozen=True, slots=True)
class _Record:
    key: ObjectKey
    name: str
    type: RecordType
    servers: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class _ProviderNames:
    """The provider's record sets by relative name, before the batch."""

    domain: str
    observation: Observation

    def at(self, name: str) -> Sequence[Published]:
        found = (self.observation.records or {}).get(fqdn(name, self.domain), ())
        types = [record_set.key.type for record_set in found if record_set.key.type in _KNOWN_TYPES]
        return [_Record(_NOBODY, name, RecordType(type_)) for type_ in types]

    def count_below(self, name: str) -> int:
        return self.observation.parents.count_below(fqdn(name, self.domain))


def note_ended_wildcards(
    batch: Iterable[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation
) -> dict[str, Notice]:
    """Return, by name, the Events for the new names of a batch that an unmanaged wildcard answered for."""
    records = observation.records or {}
    notices = {}
    for group in batch:
        is_new_name = not records.get(group.name)
        if not is_new_name or not any(f"*.{above}" in records for above in ancestors(group.name)):
            continue
        if notice := _describe_loss(group, snapshot, observation):
            notices[group.name] = notice
    return notices


def _describe_loss(group: ChangeGroup, snapshot: ZoneSnapshot, observation: Observation) -> Notice | None:
    # An address at the name itself replaces the wildcard's on purpose, so the first of these types decides.
    affected = min(group.affected, key=lambda new: new.type not in {"A", "AAAA", "CNAME"})
    item = snapshot.items.get(affected.key)
    # A Challenge gets its own Event.
    if item is None or item.acme_tokens or item.type not in _KNOWN_TYPES:
        return None

    domain = snapshot.unit.spec.zone.domain_name
    new = _Record(item.key, relative_name(item.name, domain), RecordType(item.type))
    lost = find_lost_wildcard(new, _ProviderNames(domain, observation))
    if lost is None:
        return None
    wildcard = fqdn(lost.records[0].name, domain)
    if any(wildcard in ledger_object.by_name for ledger_object in snapshot.objects.values()):
        return None
    # At such a provider, a wildcard goes on answering for a name that only has records below it.
    if not lost.types and wildcards_cover_empty_names(snapshot.unit.spec.provider.name):
        return None
    message = describe_lost_wildcard(new, lost, domain, whose=" (unmanaged)")
    return Notice("RecordSet", item.key, WarningReason.ENDS_WILDCARD, message, "Publish", "Warning")
