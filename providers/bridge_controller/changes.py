"""Turns a batch into the calls of the protocol, and refuses what a provider would ignore or alter. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from msgspec.structs import replace

from bridge_controller.entries import Entries, Entry, record_set_of
from bridge_controller.filters import DomainFilter
from bridge_controller.values import target_of
from bridge_controller.zones import CHOOSE_TXT, ZoneView
from libdnsapi.api.bridge.identity import DEFAULT_TYPES
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.dns.presentation import meaning
from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet
from libdnsapi.engine.errors import Cause, Refusal

Batch = Sequence[NameChange]
Body = dict[str, list[Entry]]


def refusals(batch: Batch, view: ZoneView, accepted: DomainFilter) -> Iterator[Refusal]:
    """Yield what must not be sent. An edit of the identity or the provider can mend these, so they are tried again."""
    for change in batch:
        if (domain := view.spec.domain_of(change.name)) != view.zone.domain:
            yield Refusal(change.name, "", Cause.OTHER, f"the name belongs to the zone {domain}", conflict=True)
        elif not accepted.has(change.name):
            yield Refusal(change.name, "", Cause.OTHER, "the name is outside the provider's domain filter")
        for old in change.before:
            if old.key not in view.entries or old.foreign or view.record_set(old.key).values != old.values:
                yield _refusal(old.key, Cause.STALE, "it has changed since it was read")
        for new in change.after:
            if problem := _problem(new.key, view):
                yield _refusal(new.key, Cause.OTHER, problem)


def _problem(key: RecordKey, view: ZoneView) -> str:
    if key == view.witness:
        return "it is the zone's witness, which dnsapi never writes"
    if key.type not in (view.spec.types or DEFAULT_TYPES):
        return f"{key.type} is not in spec.types of the BridgeIdentity; add it only if the provider lists this type"
    if key.type == "TXT" and view.is_txt_unclear:
        return f"the provider lists TXT values without quotes, but may need them in writes: {CHOOSE_TXT}"
    return ""


def _refusal(key: RecordKey, cause: Cause, message: str) -> Refusal:
    return Refusal(key.name, key.type, cause, message)


def proposed(batch: Batch, view: ZoneView) -> list[Entry]:
    """Return an entry for each new record set. It keeps the provider's own settings of the one that it replaces."""
    return [_entry(new, view) for change in batch for new in change.after]


def _entry(new: RecordSet, view: ZoneView) -> Entry:
    key = new.key
    settings = next((old.provider_specific for old in view.entries.get(key, ())), None)
    targets = tuple(target_of(key.type, value, view.txt) for value in new.values)
    return Entry(key.name, key.type, targets, new.ttl, labels={}, provider_specific=settings or None)


def alterations(batch: Batch, view: ZoneView, adjusted: Entries) -> Iterator[Refusal]:
    """Yield the new record sets that the provider would drop, or store with another meaning."""
    for new in (new for change in batch for new in change.after):
        if new.key not in adjusted:
            yield _refusal(new.key, Cause.MALFORMED, "it would leave out this name and type")
            continue
        stored = record_set_of(new.key, adjusted[new.key], "Bare" if view.txt == "Bare" else "Quoted")
        if stored.foreign or _meaning(stored) != _meaning(new):
            yield _refusal(new.key, Cause.MALFORMED, "it would store other values, or only some of them")


def _meaning(record_set: RecordSet) -> frozenset[str]:
    return meaning(record_set.key.type, record_set.values) or frozenset(record_set.values)


@dataclass(frozen=True, slots=True)
class Replacement:
    """The change of one name.

    The protocol does not say whether deletions come before creations. Old record sets that are in the way of new ones
    are therefore deleted in a call of their own.
    """

    name: str
    old: Entries
    """What is in the way."""
    rest: Body
    """The last call."""

    @property
    def calls(self) -> list[Body]:
        """The bodies, in their order."""
        in_the_way = [entry for entries in self.old.values() for entry in entries]
        return [{"delete": in_the_way}, self.rest] if in_the_way else [self.rest]

    def missing_in(self, listed: Entries) -> list[Entry]:
        """Return the old entries to create again, if a list shows nothing in their place. Labels can hold old ids."""
        there = [key for key in listed if key.name == self.name]
        gone = (key for key in self.old if not any(_displaces(other, key) for other in there))
        return [replace(entry, labels={}) for key in gone for entry in self.old[key]]


def calls(batch: Batch, view: ZoneView, adjusted: Entries) -> tuple[Body, list[Replacement]]:
    """Return the body for all names that need only one call, and the other names."""
    together: Body = {}
    replacements = []
    for change in batch:
        old = {each.key: _as_written(each.key, view) for each in change.before}
        planned = replacement(change.name, old, {each.key: adjusted[each.key] for each in change.after})
        if planned.old:
            replacements.append(planned)
        for verb, entries in () if planned.old else planned.rest.items():
            together.setdefault(verb, []).extend(entries)
    return together, replacements


def replacement(name: str, old: Entries, new: Entries) -> Replacement:
    """Return the change from old entries to new ones.

    Providers pair `updateOld` and `updateNew` by position, so only single entries are updated.
    """
    in_the_way = {}
    rest: Body = {"create": [], "updateOld": [], "updateNew": [], "delete": []}
    missing = _with_labels(new)
    for key, entries in _with_labels(old).items():
        if len(entries) == len(missing.get(key, ())) == 1:
            rest["updateOld"] += entries
            rest["updateNew"] += missing.pop(key)
        elif any(_displaces(other, key) for other in new):
            in_the_way[key] = entries
        else:
            rest["delete"] += entries
    rest["create"] += (entry for entries in missing.values() for entry in entries)
    return Replacement(name, in_the_way, {verb: entries for verb, entries in rest.items() if entries})


def _displaces(new: RecordKey, old: RecordKey) -> bool:
    return new == old or dns_excludes(new.type, old.type)


def _as_written(key: RecordKey, view: ZoneView) -> Sequence[Entry]:
    """Return listed entries, with the quotes that a provider needs to find a TXT value that it lists bare."""
    return quoted(view.entries[key]) if key.type == "TXT" and view.txt == "QuotedWrites" else view.entries[key]


def quoted(entries: Sequence[Entry]) -> list[Entry]:
    """Return TXT entries with quotes around each target."""
    return [replace(entry, targets=tuple(f'"{target}"' for target in entry.targets or ())) for entry in entries]


def _with_labels(entries: Entries) -> dict[RecordKey, list[Entry]]:
    """Add the field: some providers write into the labels, and crash without it."""
    return {key: [replace(entry, labels=entry.labels or {}) for entry in found] for key, found in entries.items()}
