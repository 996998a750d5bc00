"""Finds evidence that a leader's record was deleted on request. A missing item is no such evidence. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from core_controller.followers.snapshot import Ending, as_original, owner_of, set_key
from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome
from libdnsapi.api.dns.history_pages import Document, entries_of, gaps_of
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zonehistory import WriteCause
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.record_set_key import RecordSetKey

Endings = Mapping[RecordSetKey, Ending]


def update_endings(known: Endings, old: PlacedItem | None, new: PlacedItem | None) -> Endings:
    """Return the evidence at a name after one of the leader's items has changed.

    A deletion also completes if the item had no record. The state before tells that, unless core has just started.
    """
    last = new or old
    if last is None or last.item is None:
        return known
    if last.item.is_unconfirmed:
        return known  # A deletion that only a backup shows may have been undone since.
    key = set_key(last.item)
    owner = owner_of(last.item)

    # The leader owns a record again. Earlier evidence would delete its copy if the item merely went missing.
    if new is not None and new.is_marked:
        return {other: ending for other, ending in known.items() if other != key}

    # Until the provider has completed a deletion, it can be held or taken back.
    if not last.is_clean:
        return known

    # The first evidence counts, so that a later RecordSet that never had the record cannot hide its end.
    if key in known and known[key].outcome is not None:
        return known

    # This change does not show whether the item had a record. If an earlier one showed that it had none, that counts.
    if old is None or old.is_clean:
        return {key: Ending(owner, Outcome.DELETED), **known}
    return {**known, key: Ending(owner, Outcome.DELETED if old.is_marked else None)}


def find_deleted_in_history(
    pages: Sequence[Document], domain: str, since: datetime, copies: Sequence[RecordSet]
) -> Iterator[RecordSet]:
    """Yield the copies whose record the leader certainly deleted after `since`, and has not written again."""
    newest = {(entry["name"], entry["type"], entry.get("setIdentifier")): entry for entry, _ in entries_of(pages)}
    # In a gap of the history, the record may have been written again.
    gap_ends = [datetime.fromisoformat(gap["until"]) for gap in gaps_of(pages)]
    complete_since = max((since, *gap_ends))

    for copy in copies:
        entry = newest.get((fqdn(copy.spec.name, domain), as_original(copy).type, copy.spec.set_identifier))
        if entry is None or entry["cause"] != WriteCause.DELETED:
            continue
        if entry.get("unconfirmed"):
            continue  # The provider may not have carried it out.
        # A deletion from before the copy was made is that of an earlier record.
        copied_at = copy.metadata.creation_timestamp or since
        if datetime.fromisoformat(entry["time"]) >= max(complete_since, copied_at):
            yield copy
