"""Restores record sets that a change has removed without creating their replacements: plans the calls. Pure."""

from msgspec.structs import replace

from bridge_controller.changes import Body, Replacement, as_written, displaces, replacement
from bridge_controller.entries import Entries, Entry, record_set_of
from bridge_controller.zones import ZoneView
from libdnsapi.dns.presentation import meaning
from libdnsapi.provider import RecordKey


def put_back(change: Replacement, view: ZoneView, *, failed: bool) -> list[Body]:
    """Return the calls that restore old record sets that were removed but not replaced, or left half written."""
    listed = [key for key in view.entries if key.name == change.name]
    gone: list[Entry] = []
    repairs: list[Body] = []
    for key, old_entries in change.old.items():
        entries = [replace(entry, labels={}) for entry in old_entries]  # labels can hold old ids
        # An old record set must not push out what has taken its place, be it the new one or somebody else's.
        if not any(displaces(other, key) for other in listed):
            gone += entries
        elif failed and key in listed and _is_cut_short(key, change, view):
            repairs += replacement(key.name, {key: as_written(key, view)}, {key: entries}).calls

    creations: list[Body] = [{"create": gone}] if gone else []
    return creations + repairs


def _is_cut_short(key: RecordKey, change: Replacement, view: ZoneView) -> bool:
    """Return True if a failed call left a record set half written: it lacks old values and is not the new one.

    A value that is neither old nor new belongs to somebody else, so the result is then False.
    """
    old = _values(key, change.old, view.origin)
    new = _values(key, change.new, view.origin)
    listed = _values(key, {key: as_written(key, view)}, view.origin)
    if not listed <= old | new:
        return False
    if listed == new:  # the call has worked, although it failed
        return False
    if old <= listed:  # nothing is lost
        return False
    return not view.record_set(key).foreign


def _values(key: RecordKey, entries: Entries, origin: str) -> frozenset[str]:
    values = record_set_of(key, entries.get(key, ()), "Quoted", origin).values
    return meaning(key.type, values) or frozenset(values)
