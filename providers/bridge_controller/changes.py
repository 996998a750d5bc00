"""Turns a batch into the calls of the protocol, and refuses what a provider would ignore or alter. Pure."""

from collections.abc import Iterator, Sequence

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


def calls(batch: Batch, view: ZoneView, adjusted: Entries) -> list[dict[str, list[Entry]]]:
    """Return the bodies to send, in order.

    The protocol does not say whether deletions come before creations. So whatever is in the way of a new record set is
    deleted in a call of its own. Providers pair `updateOld` and `updateNew` by position, so only single entries are
    updated.
    """
    first: list[Entry] = []
    rest: dict[str, list[Entry]] = {"create": [], "updateOld": [], "updateNew": [], "delete": []}
    for change in batch:
        new = {each.key: [_with_labels(entry) for entry in adjusted[each.key]] for each in change.after}
        for key in (each.key for each in change.before):
            old = [_as_written(entry, key, view) for entry in view.entries[key]]
            if len(old) == len(new.get(key, ())) == 1:
                rest["updateOld"] += old
                rest["updateNew"] += new.pop(key)
            elif any(each.key == key or dns_excludes(each.key.type, key.type) for each in change.after):
                first += old
            else:
                rest["delete"] += old
        rest["create"] += (entry for entries in new.values() for entry in entries)
    bodies = ({name: entries for name, entries in body.items() if entries} for body in ({"delete": first}, rest))
    return [body for body in bodies if body]


def _as_written(entry: Entry, key: RecordKey, view: ZoneView) -> Entry:
    """Return a listed entry, with the quotes that a provider needs to find a TXT value that it lists bare."""
    if key.type == "TXT" and view.txt == "QuotedWrites":
        entry = replace(entry, targets=tuple(f'"{target}"' for target in entry.targets or ()))
    return _with_labels(entry)


def _with_labels(entry: Entry) -> Entry:
    """Add the field: some providers write into the labels, and crash without it."""
    return replace(entry, labels=entry.labels or {})
