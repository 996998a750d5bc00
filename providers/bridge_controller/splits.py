"""Finds TXT values that a provider has split, because it needs quotes and the identity says Bare. Pure.

No list tells such a provider from one that takes bare text, so only a write can show it. Left alone, the pieces would
be a broken record that no RecordSet owns.
"""

import re

from msgspec.structs import replace

from bridge_controller.changes import Replacement, quoted, replacement
from bridge_controller.entries import Entries
from libdnsapi.provider import Cause, RecordKey, Refusal

_PROBLEM = "it splits TXT values that have no quotes; set spec.txt of the BridgeIdentity to QuotedWrites"
_BREAK = re.compile(r"[ ;()]")
"""What ends a string without quotes in a zone file."""


def at_risk(new: Entries) -> Entries:
    """Return the TXT entries that a provider would split if it parsed them as unquoted zone file text."""
    return {key: new[key] for key in new if key.type == "TXT" and any(map(_BREAK.search, _targets(new, key)))}


def is_split(text: str, before: set[str], after: set[str]) -> bool:
    """Return True if the targets after a write lack a text, but have gained a piece of it."""
    return text not in after and not (after - before).isdisjoint({*text.split(), *_BREAK.split(text)})


def undoing(old: Entries, sent: Entries, listed: Entries) -> dict[RecordKey, Replacement]:
    """Return the change that restores the old entries, for each TXT record set that the provider has split.

    The provider finds the pieces by the entry that made them. Labels can hold old ids.
    """
    found = {}
    for key in sent:
        if any(is_split(text, _targets(old, key), _targets(listed, key)) for text in _targets(sent, key)):
            restored = [replace(entry, labels={}) for entry in quoted(old.get(key, ()))]
            found[key] = replacement(key.name, {key: sent[key]}, {key: restored} if restored else {})
    return found


def refusal(key: RecordKey) -> Refusal:
    """Return the refusal for a TXT record set whose unquoted value the provider splits."""
    return Refusal(key.name, key.type, Cause.OTHER, _PROBLEM)


def _targets(entries: Entries, key: RecordKey) -> set[str]:
    return {target for entry in entries.get(key, ()) for target in entry.targets or ()}
