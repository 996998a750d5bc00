"""Lists what the end of a restore would change. The provider's controller has compared; this only reads its results."""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster, conditions
from kubectl_dns.objects import claims, followers, ledgers
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.takeovers.takeovers import is_over_quota
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from libdnsapi.api._lifecycle import fields_of
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import RESTORED_ANNOTATION
from libdnsapi.api.reasons import Reason

_COMPARED = {
    Reason.PROGRAMMED,
    Reason.PASSIVE,
    Reason.PROVIDER_CHANGE_DEFERRED,
    Reason.PROVIDER_CONFLICT,
    Reason.PROVIDER_INVALID_REQUEST,
    Reason.EXTERNAL_RESOURCE_MISMATCH,
    Reason.EXTERNAL_RESOURCE_NOT_FOUND,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED,
}


class Row(NamedTuple):
    """One record set. `action` is write, delete, release, compare or leave."""

    action: str
    record: ClaimedRecord
    note: str


@dataclass(frozen=True, slots=True)
class Review:
    """A ledger that needs the operator, with its Zone and RecordSets."""

    ledger: Ledger
    zone: Document | None
    record_sets: Mapping[ZoneKey, Document]
    obstacle: str = ""
    """Why a follower's restore must wait, and what to do."""

    @property
    def lacks_zone(self) -> bool:
        """True if the ledger's Zone is missing and the ledger is not being deleted, so the controllers wait."""
        return self.zone is None and "deletionTimestamp" not in self.ledger.unit["metadata"]

    @property
    def is_complete(self) -> bool:
        """True if the controllers have seen all objects, and have compared each item with the provider."""
        seen = all(map(_is_observed, (*self.ledger.objects, *self.record_sets.values())))
        return seen and all(self._is_compared(item, entry) for item, entry in self.ledger.pairs())

    @property
    def is_ready(self) -> bool:
        """True if the ledger's restore can be finished."""
        return not (self.lacks_zone or self.obstacle) and self.is_complete

    def may_adopt(self, *, offered: bool) -> bool:
        """Return True if --adopt-matching would compare a record. `offered`: also count those that can be confirmed."""
        entries = {ledgers.owner(item): entry for item, entry in self.ledger.pairs()}
        compared = (row.record.owner for row in self.rows(adopts=True) if row.action == "compare")
        return any(offered or not entries.get(owner, {}).get("adoptable", {}).get("found") for owner in compared)

    def rows(self, *, adopts: bool) -> Iterator[Row]:
        """Yield all record sets that are not simply live."""
        placed = set()
        for item, entry in self.ledger.pairs():
            placed.add(ledgers.owner(item) if not ledgers.is_deleted(item) else None)
            if found := self._ending(item) or _change(item, entry, adopts=adopts):
                yield Row(found[0], claims.record(self.ledger.as_claim(item), self.ledger.domains), found[1])
        for key, claim in self.record_sets.items():
            if key not in placed and "deletionTimestamp" not in claim["metadata"]:
                yield self._outside(claim, adopts=adopts)

    def stale_copies(self, existing: Container[str]) -> list[str]:
        """Return the names of the copies that would be written, although their originals are not among `existing`."""
        written = (row.record.owner for row in self.rows(adopts=False) if row.action == "write")
        originals = {key[1]: found for key in written if (found := followers.original(self.record_sets.get(key)))}
        return sorted(name for name, original in originals.items() if original not in existing)

    def is_released(self, item: Document) -> bool:
        """Return True if an item leaves the ledger, and its record stays."""
        return ledgers.is_left_over(item) or (ledgers.is_unconfirmed(item) and self._is_deleted(item))

    def _is_deleted(self, item: Document) -> bool:
        """Return True if an item or its RecordSet is being deleted.

        The item shows the deletion only once core waits for no successor and no permission.
        """
        claim = self.record_sets.get(ledgers.owner(item))
        return bool(ledgers.is_deleted(item) or (claim and "deletionTimestamp" in claim["metadata"]))

    def _ending(self, item: Document) -> tuple[str, str] | None:
        if self.is_released(item):
            why = "does not exist" if fields_of(item).orphaned else "was deleted, perhaps with Retain"
            return "release", f"Its RecordSet {why}. The provider keeps what it has."
        if due := ledgers.due_at(item):
            return "delete", f"Its RecordSet was deleted. The record stays at least until {due}."
        claim = self.record_sets.get(owner := ledgers.owner(item))
        is_following = (
            claim and "deletionTimestamp" not in claim["metadata"] and claims.child_of(claim["spec"], owner[0])
        )
        if is_following and ledgers.is_deleted(item):
            return "delete", "It is withdrawn for the Zone that its fromZone names."
        return ("delete", "Its RecordSet was deleted.") if self._is_deleted(item) else None

    def _outside(self, claim: Document, *, adopts: bool) -> Row:
        record, said = claims.record(claim, self.ledger.domains), conditions(claim).get(ConditionType.ACCEPTED, {})
        freed = (item["name"] for item, _ in self.ledger.pairs() if self._ending(item))
        if said.get("status") != ConditionStatus.FALSE or claim["spec"]["name"] in freed:
            note = "It waits for its name. It is then published like any new RecordSet."
            return Row("write", record, f"{note} It may adopt an equal record." if adopts else note)
        return Row("leave", record, said.get("message", ""))

    def _is_compared(self, item: Document, entry: Document) -> bool:
        claim = self.record_sets.get(ledgers.owner(item))
        if claim is None or self._is_deleted(item):
            return bool(fields_of(item).kept or self._ending(item))
        is_refused = conditions(claim).get(ConditionType.ACCEPTED, {}).get("status") == ConditionStatus.FALSE
        said = ledgers.programmed(entry)
        is_current = said.get("observedGeneration") == claim["metadata"]["generation"]
        return is_refused or claims.is_preview(claim) or (is_current and said.get("reason") in _COMPARED)


def read(cluster: Cluster, namespace: str) -> list[Review]:
    """Return the ledgers of a namespace ("" for all) that need the operator."""
    found = [one for one in ledgers.read(cluster, namespace) if one.is_unfinished]
    record_sets = defaultdict[ZoneKey, dict[ZoneKey, Document]](dict)
    for claim in cluster.list("recordsets") if found else ():
        record_sets[claims.zone_of(claim)][claims.key_of(claim)] = claim
    reviews = [Review(one, cluster.find("zones", one.key), record_sets[one.key]) for one in found]
    unfinished = {one.ledger.key for one in reviews if one.zone}
    return [replace(one, obstacle=_obstacle(one, unfinished, record_sets)) for one in reviews]


def _obstacle(one: Review, unfinished: Container[ZoneKey], by_zone: Mapping[ZoneKey, dict[ZoneKey, Document]]) -> str:
    """Return why a follower may have outdated copies, or "". No manifest updates or prunes a copy."""
    if (leader := followers.leader_of(one.zone)) is None:
        return ""
    way_out = "If the leader is lost for good, remove spec.follows instead."
    if leader in unfinished:
        command = spell_dns("restore", namespace=leader[0])
        return f"its leader {'/'.join(leader)} comes first. Then run `{command}` again. {way_out}"
    staying = (key for key, claim in by_zone.get(leader, {}).items() if "deletionTimestamp" not in claim["metadata"])
    if stale := one.stale_copies({"/".join(key) for key in staying}):
        command = spell_kubectl("delete", "recordset", *stale, "--namespace", leader[0], "--wait=false")
        return f"copies without an original would bring their records back. First run `{command}`. {way_out}"
    return ""


def _is_observed(one: Document) -> bool:
    metadata = one["metadata"]
    is_marked = ledgers.annotations(one).get(RESTORED_ANNOTATION, metadata["uid"]) == metadata["uid"]
    return bool(is_marked and (one.get("status") or {}).get("observedGeneration") == metadata["generation"])


def _change(item: Document, entry: Document, *, adopts: bool) -> tuple[str, str] | None:
    said = ledgers.programmed(entry)
    if fields_of(item).kept or said.get("status") == ConditionStatus.TRUE or said.get("reason") == Reason.PASSIVE:
        return None
    offer = entry["adoptable"] if entry.get("adoptable", {}).get("found") else None
    if offer and is_over_quota(item):
        return None  # only a confirmation lets it in
    if offer and ("wanted" in offer or not adopts) and not claims.is_preview({"spec": item}):
        return None  # it is in the list of takeovers
    may_write = fields_of(item).is_allowed or (ledgers.is_unconfirmed(item) and item.get("observedGeneration"))
    is_marked = bool((entry.get("provider") or {}).get("state"))
    if adopts and may_write and not is_marked and (offer or said.get("reason") == Reason.PROVIDER_CONFLICT):
        # The message's advice is for those who do not adopt.
        facts = said.get("message", "").partition(" Remove the other one, or adopt it")[0]
        facts = f"The provider has {offer['found']}." if offer else facts
        is_restored = fields_of(item).is_restored
        warning = "Warning: in the backup, this RecordSet did not own the record. " if is_restored else ""
        return "compare", f"{warning}It adopts the record if that is equal, and leaves it otherwise. {facts}"
    is_written = may_write and said.get("reason") == Reason.PROVIDER_CHANGE_DEFERRED
    return "write" if is_written else "leave", said.get("message", "")
