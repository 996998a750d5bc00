"""Takes back TXT values that a provider has split, because it needs quotes and the identity says Bare.

No list tells such a provider from one that takes bare text, so only the first write can show it. Left alone, the
pieces would be a broken record that no RecordSet owns.
"""

import re
from collections.abc import Iterator
from contextlib import suppress

from msgspec.structs import replace

from bridge_controller.entries import Entries, Entry
from bridge_controller.webhook import Webhook
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError

_PROBLEM = "it splits TXT values that have no quotes; set spec.txt of the BridgeIdentity to QuotedWrites"
_BREAK = re.compile(r"[ ;()]")
"""What ends a string without quotes in a zone file."""


def is_split(text: str, before: set[str], after: set[str]) -> bool:
    """Return True if the targets after a write lack a text, but have gained a piece of it."""
    return text not in after and not (after - before).isdisjoint({*text.split(), *_BREAK.split(text)})


def refusals(webhook: Webhook, new: Entries) -> Iterator[Refusal]:
    """Yield the bare texts that must not be sent, because the provider has split others."""
    return map(_refusal, _at_risk(new) if webhook.splits_bare_text else ())


async def take_back(webhook: Webhook, caller: str, old: Entries, new: Entries) -> None:
    """Read bare texts that were just written. If they are split, restore the old entries and raise BATCH_REFUSED."""
    listed: Entries = {}
    if keys := _at_risk(new):
        with suppress(ServiceError):  # the write stands, and the engine reads it back too
            listed = (await webhook.records(caller)).entries
    split = [
        key
        for key in keys
        if any(is_split(text, _targets(old, key), _targets(listed, key)) for text in _targets(new, key))
    ]
    if not split:
        return
    webhook.splits_bare_text = True
    await webhook.apply(caller, {"delete": [replace(entry, labels={}) for key in split for entry in new[key]]})
    if restored := [_quoted(entry) for key in split for entry in old.get(key, ())]:
        await webhook.apply(caller, {"create": restored})
    raise ServiceError(Failure.BATCH_REFUSED, _PROBLEM, refusals=tuple(map(_refusal, split)))


def _at_risk(new: Entries) -> list[RecordKey]:
    return [key for key in new if key.type == "TXT" and any(map(_BREAK.search, _targets(new, key)))]


def _targets(entries: Entries, key: RecordKey) -> set[str]:
    return {target for entry in entries.get(key, ()) for target in entry.targets or ()}


def _quoted(entry: Entry) -> Entry:
    return replace(entry, targets=tuple(f'"{target}"' for target in entry.targets or ()), labels={})


def _refusal(key: RecordKey) -> Refusal:
    return Refusal(key.name, key.type, Cause.OTHER, _PROBLEM)
