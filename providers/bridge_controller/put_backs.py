"""Restores record sets that a change has removed without creating their replacements: plans the calls. Pure."""

from msgspec.structs import replace

from bridge_controller.changes import Body, Replacement, as_written, displaces, replacement
from bridge_controller.entries import Entries, record_set_of
from bridge_controller.zones import ZoneView
from libdnsapi.dns.presentation import meaning
from libdnsapi.engine.adapter import RecordKey


def put_back(change: Replacement, view: ZoneView, *, failed: bool) -> list[Body]:
    """Return the calls that restore old record sets that were removed but not replaced, or left half written."""
    there = [key for key in view.entries if key.name == change.name]
    # Labels can hold old ids.
    old = {key: [replace(entry, labels={}) for entry in entries] for key, entries in change.old.items()}
    gone = [entry for key in old if not any(displaces(other, key) for other in there) for entry in old[key]]
    calls: list[Body] = [{"create": gone}] if gone else []
    for key, entries in old.items():
        if failed and key in there and _is_cut_short(key, change, view):
            calls += replacement(key.name, {key: as_written(key, view)}, {key: entries}).calls
    return calls


def _is_cut_short(key: RecordKey, change: Replacement, view: ZoneView) -> bool:
    """Return True if a failed call left a record set half written: it lacks old values and is not the new one.

    A value that is neither old nor new belongs to somebody else, so the result is then False.
    """
    old, new, listed = (_values(key, each) for each in (change.old, change.new, {key: as_written(key, view)}))
    return listed <= old | new and listed != new and not old <= listed and not view.record_set(key).foreign


def _values(key: RecordKey, entries: Entries) -> frozenset[str]:
    values = record_set_of(key, entries.get(key, ()), "Quoted").values
    return meaning(key.type, values) or frozenset(values)
