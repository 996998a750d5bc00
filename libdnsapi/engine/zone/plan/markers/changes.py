"""Builds the change that removes one ExternalDNS owner's markers from a TXT record set, if that is allowed. Pure."""

from collections.abc import Collection, Container, Sequence
from dataclasses import dataclass, replace

from libdnsapi.api.dns.fields.marker_report import MAX_MESSAGE, MAX_NAME, KeptMarker, KeptReason
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_survey import Marker, marker_key
from libdnsapi.engine.zone.model.record_sets import Seen, fits, picked
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.evidence.fingerprints import has_ids
from libdnsapi.rules.ownership.markers import marker_names, owner_of, owners_in

TXT = "TXT"
ALIASED = ("A", "AAAA", "CNAME")
"""Types that can be aliases. The marker of one may also cover an alias of another type."""
_MESSAGES = {
    KeptReason.STILL_NEEDED: (
        "A RecordSet of this name has not taken over a record yet, and may need this marker. Solve the problem in "
        "its status, or stop publishing the name."
    ),
    KeptReason.WRITTEN_BY_RECORD_SET: "A RecordSet manages this TXT record, or did earlier. Remove the value there.",
    KeptReason.OTHER_NAME: (
        "It belongs to no record, and its name does not fit the prefix or suffix. Another deployment may use the same "
        "owner id. If not, remove it at the provider."
    ),
    KeptReason.NOT_REMOVABLE: (
        "dnsapi cannot change this record set safely, for example because of its routing policy or size. "
        "Remove the marker at the provider."
    ),
}


@dataclass(frozen=True, slots=True)
class MarkerRemoval(ChangeGroup):
    """Removes markers. It counts as a deletion even if other values of the record set stay."""

    @property
    def removal(self) -> bool:
        """Always True, because removing ExternalDNS markers creates no new values."""
        return True

    @property
    def gone(self) -> Seen:
        """The record sets with the markers."""
        return self.before

    @property
    def parts(self) -> tuple[ChangeGroup, ...]:
        """The removal as a single part, because all markers of a name share one key."""
        return (self,)

    @property
    def guarded_part(self) -> ChangeGroup:
        """The whole removal, or nothing if the markers only follow their record."""
        return ChangeGroup(self.name, (), (), ()) if self.affected[0].unguarded else self


def kept(key: RecordKey, reason: KeptReason, message: str = "") -> KeptMarker:
    """Return the status entry for a marker that stays."""
    return KeptMarker(
        name=key.name[:MAX_NAME],
        set_identifier=key.set_identifier[:MAX_NAME] or None,
        reason=reason.value,
        message=(message or _MESSAGES[reason])[:MAX_MESSAGE],
    )


def has_marker(record_set: RecordSet, owner: str) -> bool:
    """Return True if this is a TXT record set with a marker of this owner."""
    return record_set.key.type == TXT and owner in owners_in(record_set.values)


def removal_of(markers: RecordSet, seen: Seen, owner: str, dialect: Dialect) -> MarkerRemoval | None:
    """Return the change that removes only this owner's markers from a TXT record set, or None if that is unsafe."""
    name = markers.key.name
    staying = [place for place, value in enumerate(markers.values) if owner_of(value) != owner]
    if not staying:
        after: Seen = ()
    elif has_ids(markers):
        after = (picked(markers, staying),)
    elif dialect.traits.atomic:
        after = (replace(markers, values=tuple(markers.values[place] for place in staying), handles=()),)
    else:
        return None  # a failure between deletion and creation would lose values that nobody restores
    if markers.foreign or not fits(dialect.load((markers, *after)), dialect):
        return None
    # With `again`, a marker that still shows after its removal is not sent at once a second time.
    affected = Affected(*marker_key(name), type=TXT, again=True)
    return MarkerRemoval(name, (markers,), after, (affected,), tuple(other for other in seen if other is not markers))


def together(removals: Sequence[MarkerRemoval], relied_on: Sequence[Marker], dialect: Dialect) -> MarkerRemoval:
    """Return one change for as many removals at a name as fit into a batch."""
    group = removals[0]
    for removal in removals[1:]:
        if fits(dialect.load((*group.record_sets, *removal.record_sets)), dialect):
            beside = tuple(other for other in group.beside if other.key != removal.before[0].key)
            group = replace(
                group, before=group.before + removal.before, after=group.after + removal.after, beside=beside
            )
    return replace(group, affected=(replace(group.affected[0], markers=tuple(relied_on)),))


def needed_keys(snapshot: ZoneSnapshot, owner: str) -> set[RecordKey]:
    """Return the keys of this owner's markers with which items may still take over a record."""
    keys: set[RecordKey] = set()
    for item in snapshot.unsettled_items.values():
        settings = item.marker
        if settings is None or settings.txt_owner_id != owner or item.leaving:
            continue
        if item.facts.mark != item.mark_in(snapshot.state.zone_id):
            for type_ in ALIASED if item.type in ALIASED else (item.type,):
                names = marker_names(item.name, type_, settings)
                keys.update(RecordKey(name, TXT, item.set_identifier) for name in names)
    return keys


def is_claimed(key: RecordKey, items: Sequence[Item], owner: str, changing: Container[bytes]) -> bool:
    """Return True if one of a name's items owns this TXT record set, or may own it soon."""
    return any(
        item.facts.mark is not None or item.hash in changing or item.adopts or owner in owners_in(_values(item))
        for item in items
        if item.set_key == key.set_key
    )


def _values(item: Item) -> Collection[str]:
    return () if item.desired is None else item.desired.values
