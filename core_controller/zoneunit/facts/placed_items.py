"""A ledger item with its place and its status entry, as a snapshot shows it."""

from dataclasses import dataclass

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus, has_mark
from libdnsapi.api.reasons import UNPUBLISHABLE_REASONS, Reason
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.rules.ownership.waiting_teams import yields_to_zone_owner

_NOT_PUBLISHED = UNPUBLISHABLE_REASONS | {Reason.PASSIVE}


@dataclass(frozen=True, slots=True)
class PlacedItem:
    """An item and its status entry in one ledger object. `item` is None where only the status entry is left."""

    ref: LedgerRef
    item: RecordSetItem | None
    status: RecordSetItemStatus | None
    foreign: bool = False
    """True in a slice of another ZoneUnit with the same name, and in an object that was just restored.

    Its status counts only after core has adopted the object.
    """
    unobserved: bool = False
    """The provider has not seen the newest version of the ledger object."""

    @property
    def generation(self) -> int:
        """The claim's generation that the item was built from; -1 without an item."""
        return (self.item.observed_generation or 0) if self.item else -1

    @property
    def is_marked(self) -> bool:
        """Whether the provider keeps state for the item, which it does for every record set that it published."""
        return has_mark(self.status)

    @property
    def is_refused(self) -> bool:
        """Whether the provider's result for this version of the item says that it cannot be published."""
        return self.is_reported and self.reason in _NOT_PUBLISHED

    @property
    def has_digest(self) -> bool:
        """Whether the mark has a digest of the content. Those of early releases and other implementations have none."""
        output = self.status.provider if self.status is not None else None
        return output is not None and "digest" in (output.state or ())

    @property
    def is_programmed(self) -> bool:
        """Whether the provider says that any generation of the item is published."""
        programmed = find_condition(self.status.conditions if self.status is not None else (), ConditionType.PROGRAMMED)
        return programmed is not None and programmed.is_true

    @property
    def reason(self) -> str:
        """The reason of the provider's Programmed condition, or ""."""
        programmed = find_condition(self.status.conditions if self.status is not None else (), ConditionType.PROGRAMMED)
        return programmed.reason if programmed is not None else ""

    @property
    def cause(self) -> str:
        """What the provider waits for, or ""."""
        return self.status.waits_for.cause if self.status is not None and self.status.waits_for is not None else ""

    @property
    def may_have_record(self) -> bool:
        """False only if the item has no mark and the provider's latest result says that it could not be published."""
        return self.is_marked or not self.is_refused

    @property
    def is_reported(self) -> bool:
        """Whether the provider has seen this version of the item or a later one."""
        status = None if self.foreign else self.status
        return status is not None and (status.observed_generation or 0) >= self.generation

    @property
    def has_answer(self) -> bool:
        """Whether the provider has a result for the newest version of the ledger object."""
        return not self.unobserved and self.reason not in {Reason.PROVIDER_UNAVAILABLE, Reason.RECONCILING}

    @property
    def is_settled(self) -> bool:
        """Whether it has that result, and no change is on its way. A revocation has then come in time."""
        return self.has_answer and self.reason != Reason.PROVIDER_CHANGE_PENDING

    @property
    def has_saved_result(self) -> bool:
        """Whether the item is restored, and its entry still has the result from the backup."""
        is_reset = self.item is not None and self.item.restored is not None and not self.generation
        return is_reset and self.status is not None and bool(self.status.observed_generation)

    @property
    def is_clean(self) -> bool:
        """Whether the provider has deleted the record set, so that the item can be removed."""
        return not self.foreign and self.status is not None and bool(self.status.deletion_completed)

    def yields_to(self, zone_namespace: str) -> bool:
        """Return whether this is a team's item that does not hold its name against the Zone's own namespace."""
        return (
            self.item is not None and not self.foreign and yields_to_zone_owner(self.item, self.status, zone_namespace)
        )


def is_item_of(item: RecordSetItem, claim: RecordSet) -> bool:
    """Return whether an item has the claim's name, type and set identifier. A claim cannot change these."""
    spec = claim.spec
    return (item.name, item.type, item.set_identifier) == (spec.name, spec.type, spec.set_identifier)
