"""Turns a batch into the calls of the protocol, and refuses what a provider would ignore or alter. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from msgspec.structs import replace

from bridge_controller.entries import Entries, Entry, record_set_of
from bridge_controller.filters import DomainFilter
from bridge_controller.values import target_of
from bridge_controller.zones import CHOOSE_TXT, ZoneView
from libdnsapi.api.providers.bridge.identity import DEFAULT_TYPES
from libdnsapi.dns.presentation import meaning
from libdnsapi.provider import Cause, NameChange, RecordKey, RecordSet, Refusal, dns_excludes

Batch = Sequence[NameChange]
Body = dict[str, list[Entry]]


def refusals(batch: Batch, view: ZoneView, accepted: DomainFilter) -> Iterator[Refusal]:
    """Yield a refusal for each change that must not be sent.

    These changes are retried, because an edit of the identity or the provider can remove the cause.
    """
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
    """Return an endpoint for each new record set. It keeps the provider-specific settings of the one it replaces."""
    return [_entry(new, view) for change in batch for new in change.after]


def _entry(new: RecordSet, view: ZoneView) -> Entry:
    key = new.key
    settings = next((old.provider_specific for old in view.entries.get(key, ())), None)
    targets = tuple(target_of(key.type, value, view.txt, keeps_dots=view.keeps_dots) for value in new.values)
    return Entry(key.name, key.type, targets, new.ttl, labels={}, provider_specific=settings or None)


def alterations(batch: Batch, view: ZoneView, adjusted: Entries) -> Iterator[Refusal]:
    """Yield the new record sets that the provider would drop, or store with another meaning."""
    for new in (new for change in batch for new in change.after):
        if new.key not in adjusted:
            yield _refusal(new.key, Cause.MALFORMED, "it would leave out this name and type")
            continue
        stored = record_set_of(new.key, adjusted[new.key], "Bare" if view.txt == "Bare" else "Quoted", view.origin)
        if stored.foreign or _meaning(stored) != _meaning(new):
            yield _refusal(new.key, Cause.MALFORMED, "it would store other values, or only some of them")


def _meaning(record_set: RecordSet) -> frozenset[str]:
    return meaning(record_set.key.type, record_set.values) or frozenset(record_set.values)


@dataclass(frozen=True, slots=True)
class Replacement:
    """A change at one name that can leave it without an answer. It shares its calls with no other change.

    The protocol does not say whether deletions come before creations. Old record sets that are in the way of new ones
    are therefore deleted in a call of their own. Some providers also carry out an update as a deletion and a creation:
    they delete all old entries of a call, and stop at the first new one that fails.
    """

    name: str
    old: Entries
    """The existing entries that the change updates or conflicts with."""
    new: Entries
    calls: Sequence[Body]
    """The request bodies of the replacement, in the order of sending."""


def calls(batch: Batch, view: ZoneView, adjusted: Entries) -> tuple[Body, list[Replacement]]:
    """Split a batch into one request body for all plain creations and deletions, and a list of replacements."""
    together: Body = {}
    replacements = []
    for change in batch:
        for part in _parts(change, view, adjusted):
            if part.old:
                replacements.append(part)
                continue
            for body in part.calls:
                for verb, entries in body.items():
                    together.setdefault(verb, []).extend(entries)
    return together, replacements


def _parts(change: NameChange, view: ZoneView, adjusted: Entries) -> Iterator[Replacement]:
    """Split a DNS name's change: one part for each edited record set, then one for all creations and deletions."""
    old = {record_set.key: as_written(record_set.key, view) for record_set in change.before}
    new = {record_set.key: adjusted[record_set.key] for record_set in change.after}
    for key in [key for key in old if key in new]:
        yield replacement(change.name, {key: old.pop(key)}, {key: new.pop(key)})
    yield replacement(change.name, old, new)


def replacement(name: str, old: Entries, new: Entries) -> Replacement:
    """Return the change from old entries to new ones.

    Providers pair `updateOld` and `updateNew` by position, so only single entries are updated.
    """
    in_the_way = {key: old[key] for key in old if any(displaces(other, key) for other in new)}
    going = _with_labels(in_the_way)
    coming = _with_labels(new)
    if old.keys() == new.keys() and len(going) == len(coming) == 1:
        return Replacement(name, old, new, [{"updateOld": going, "updateNew": coming}])

    # Only what is in the way is deleted first. The rest goes in the call that creates the new record sets.
    first: Body = {"delete": going} if going else {}
    second: Body = {"create": coming} if coming else {}
    if others := _with_labels({key: old[key] for key in old if key not in in_the_way}):
        second["delete"] = others
    return Replacement(name, in_the_way, new, [body for body in (first, second) if body])


def displaces(new: RecordKey, old: RecordKey) -> bool:
    """Return True if two record sets of one name cannot both exist."""
    return new == old or dns_excludes(new.type, old.type)


def as_written(key: RecordKey, view: ZoneView) -> Sequence[Entry]:
    """Return listed entries, with the quotes that a provider needs to find a TXT value that it lists bare."""
    return quoted(view.entries[key]) if key.type == "TXT" and view.txt == "QuotedWrites" else view.entries[key]


def quoted(entries: Sequence[Entry]) -> list[Entry]:
    """Return TXT entries with quotes around each target."""
    return [replace(entry, targets=tuple(f'"{target}"' for target in entry.targets or ())) for entry in entries]


def _with_labels(entries: Entries) -> list[Entry]:
    """Return the entries with `labels` always set, because some providers crash without that field."""
    return [replace(entry, labels=entry.labels or {}) for found in entries.values() for entry in found]
