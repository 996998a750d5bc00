"""Which deleted RecordSets still have an item. For the judge, such a claim outlives its object."""

from collections import defaultdict
from collections.abc import Iterator
from math import inf

from libdnsapi.api.deletions.chosen import identify_deletion
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger.lifecycle import delay_in
from tests.simulation.judge.history import _seconds
from tests.simulation.judge.objects import Claim, Document, Objects
from tests.simulation.world.records import Key, full_name

Identity = tuple[str, str, Key]
"""Namespace, object name and record set."""


class WaitingClaims:
    """Follows the ledger objects of a Zone."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._ledgers: dict[str, list[Document]] = {}
        self._items: dict[Identity, list[Document]] = defaultdict(list)

    def object_changed(self, kind: str, ledger: Document, *, gone: bool) -> None:
        if kind not in {"ZoneUnit", "ZoneUnitSlice"}:
            return
        self._ledgers[ledger["metadata"]["uid"]] = [] if gone else ledger["spec"].get("recordSets", [])
        self._items.clear()
        for item in (each for items in self._ledgers.values() for each in items if self.is_left_behind(each)):
            key = Key(full_name(item["name"]), item["type"], item.get("setIdentifier", ""))
            self._items[item["recordSetNamespace"], item["recordSetName"].partition("~")[0], key].append(item)
        for claim in self._objects.claims.values():
            if items := self._items_of(claim):
                self._note(claim, items)

    def is_left_behind(self, item: Document) -> bool:
        """Return True for the item of a deleted RecordSet whose record waits, or is kept by the Zone's owner."""
        return bool("deletionDueAt" in item or item.get("reserved"))

    def outlives_its_object(self, claim: Claim) -> bool:
        return bool(self._items_of(claim))

    def ended(self) -> Iterator[Claim]:
        """Yield the claims without an object that have now lost their item, too."""
        return (each for each in self._objects.released if not self._items_of(each))

    def _items_of(self, claim: Claim) -> list[Document]:
        had_item = claim.deleting and claim.placed_at < inf
        return self._items[claim.namespace, claim.name, claim.key] if had_item else []

    def _note(self, claim: Claim, items: list[Document]) -> None:
        now = self._objects.now
        claim.leaves, claim.waits_since = True, min(claim.waits_since, now)
        claim.item_names = [each["recordSetName"] for each in items]
        claim.listed_since = min((_seconds(x["waitingSince"]) for x in items if "waitingSince" in x), default=inf)
        if delay := delay_in(RecordSetItem.model_validate(items[0])):
            claim.deletion_id = identify_deletion((claim.namespace, claim.item_names[0]), delay.since)
        if any(each.get("deletionRequested") and "yieldsTo" not in each for each in items):
            claim.requested_at = min(claim.requested_at, now)
