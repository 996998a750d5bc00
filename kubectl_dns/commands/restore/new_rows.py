"""Decides whether a person's answer still covers a Zone whose list has changed while the prompt was open.

Finishing lets the whole Zone run. So a row that nobody has seen must not overwrite, delete or adopt a record.
"""

from kubectl_dns.commands.restore.review import Action, Change, Review
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.takeovers.takeovers import find_offers, has_state
from libdnsapi.api.meta import ObjectKey


def find_harmless_rows(shown: Review, now: Review, *, adopts: bool) -> list[Change] | None:
    """Return the new rows, if they are all creations or conflicts. None if the list has changed in another way."""
    before = _group_by_owner(shown, adopts=adopts)
    after = _group_by_owner(now, adopts=adopts)
    if any(after.get(owner) != changes for owner, changes in before.items()):
        return None

    new = [change for change in now.list_changes(adopts=adopts) if change.record.owner not in before]
    # An item that needed no row in the list has been edited since.
    known = {item.key for item in shown.ledger.items()}
    creating = _find_creating(now, adopts=adopts) - known
    for change in new:
        is_creation = change.action is Action.WRITE and change.record.owner in creating
        if not is_creation and change.action is not Action.LEAVE:
            return None
    return new


def has_new_offers(shown: Review, now: Review) -> bool:
    """Return True if a further RecordSet has met a record that it can take over."""
    offered = {offer.row.item.key for offer in find_offers([shown.ledger])}
    return any(offer.row.item.key not in offered for offer in find_offers([now.ledger]))


def _group_by_owner(review: Review, *, adopts: bool) -> dict[ObjectKey, list[Change]]:
    """Return the rows of each RecordSet. One that was deleted and created again has two."""
    grouped: dict[ObjectKey, list[Change]] = {}
    for change in review.list_changes(adopts=adopts):
        grouped.setdefault(change.record.owner, []).append(change)
    return grouped


def _find_creating(review: Review, *, adopts: bool) -> set[ObjectKey]:
    """Return the RecordSets whose write can only add a record."""
    placed = set()
    with_record = set()
    freed_names = set()
    for row in review.ledger.rows():
        item = row.item
        placed.add(item.key)
        if has_state(row) or item.restored is not None or row.entry.adoptable is not None:
            with_record.add(item.key)
        if review.is_ending(item):
            freed_names.add(item.name)

    creating = set()
    for key, claim in review.record_sets.items():
        # A successor replaces the record of a deleted RecordSet.
        if key in with_record or claim.spec.name in freed_names or _may_overwrite(claim):
            continue
        # Without an item it was not compared, so --adopt-matching may give it a stranger's record.
        if key in placed or not adopts:
            creating.add(key)
    return creating


def _may_overwrite(claim: RecordSet) -> bool:
    adoption = claim.spec.adoption or {}
    return adoption.get("whenDifferent") == "Overwrite" or "marker" in adoption
