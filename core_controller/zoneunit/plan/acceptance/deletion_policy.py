"""Decides whether the record of a deleted RecordSet is deleted or retained, and whether it gets a delay.

It is retained if the claim asks for that and the Zone's owner permits it, or if the Zone lists the claim's uid. Nobody
owns a retained record set: no policy and no quota applies to it, and only the owner of the hosted zone can remove it.
"""

from collections.abc import Iterable
from enum import Enum

from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PolicyMark, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.deletions.delay import DELETE, IMMEDIATE, asks_for_deletion, is_acme_challenge
from libdnsapi.api.dns.annotations import is_true, listed_uids
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION, KEEP_RECORDS_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import POLICY_ANNOTATION, YIELDS_TO_ANNOTATION
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused, undecided

RETAIN = "Retain"
PERMITTED = "true"


class Outcome(Enum):
    """What happens to the external record set of a deleted claim."""

    DELETED = "deleted"
    RETAINED = "retained"


def deletion_outcome(snapshot: UnitSnapshot, claim: RecordSet) -> Outcome | Verdict:
    """Return whether a deleted claim's record set is deleted or retained, or a verdict if that is undecided."""
    return Outcome.RETAINED if snapshot.is_removed(claim) else outcome_in(snapshot.key, snapshot.zone, claim)


def outcome_in(key: ObjectKey, zone: Zone | None, claim: RecordSet) -> Outcome | Verdict:
    """Decide whether a deleted RecordSet's record is deleted or retained. `zone` is None if the Zone is missing."""
    if zone is not None and _is_kept(zone, claim):
        return Outcome.RETAINED
    annotations = claim.metadata.annotations
    if asks_for_deletion(annotations):
        return Outcome.DELETED
    if annotations.get(DELETION_POLICY_ANNOTATION) != RETAIN:
        message = (
            f"The annotation {DELETION_POLICY_ANNOTATION} must be {DELETE} or {RETAIN} or {IMMEDIATE}. "
            "Correct or remove it."
        )
        return refused(Reason.DENIED_BY_POLICY, message)
    return Outcome.RETAINED if claim.metadata.namespace == key.namespace else _permission(key, zone)


def asks_to_be_kept(facts: ClaimFacts) -> bool:
    """Return True if a deleted claim says that its pipeline never deletes, and nobody asked to delete its record.

    That is so if it ends with its namespace, or has made way for a successor that is gone.
    """
    meta = facts.claim.metadata
    if not meta.deleting or POLICY_ANNOTATION not in meta.annotations:
        return False
    if facts.namespace_deleting:
        return not _was_deleted_by_hand(facts)
    has_request = any(place.item is not None and place.item.is_leaving for place in facts.placed)
    return facts.has_lost_heir and not has_request


def is_kept_by_policy(snapshot: UnitSnapshot, facts: ClaimFacts) -> bool:
    """Return True if the record of a pipeline that never deletes outlives its claim, and is not retained anyway."""
    if not asks_to_be_kept(facts):
        return False

    # A team can write the annotation itself. But a record that is kept already stays, whatever becomes of the pipeline.
    is_kept = any(place.item and place.item.kept for place in facts.own_places)
    if snapshot.policy_marks.get(facts.claim.key) is PolicyMark.REFUTED and not is_kept:
        return False
    return deletion_outcome(snapshot, facts.claim) is not Outcome.RETAINED


def _was_deleted_by_hand(facts: ClaimFacts) -> bool:
    """Return True if a person deleted a claim, and so asked to delete its record, before its namespace ended.

    Kubernetes waits five seconds before it empties a namespace (`namespaceDeletionGracePeriod`). So a claim that was
    deleted in the same second did not go with it, even if the clocks of two API servers differ a little.
    """
    meta = facts.claim.metadata
    if meta.deletion_timestamp is None or facts.namespace_deleted_at is None:
        return False
    was_deleted_by_sources = YIELDS_TO_ANNOTATION in meta.annotations  # only to make way for a successor
    return meta.deletion_timestamp <= facts.namespace_deleted_at and not was_deleted_by_sources


def _is_kept(zone: Zone, claim: RecordSet) -> bool:
    """Return True if the Zone's owner keeps this deleted claim's record. A uid never matches a later claim."""
    uids = listed_uids(zone.metadata.annotations.get(KEEP_RECORDS_ANNOTATION, ""))
    return claim.metadata.deleting and claim.metadata.uid in uids


def _permission(key: ObjectKey, zone: Zone | None) -> Outcome | Verdict:
    """Return whether the Zone's owner lets claims of other namespaces retain their record sets."""
    if zone is None:
        return undecided(Reason.ZONE_NOT_RESOLVED, f"Zone {key}, which must permit {RETAIN}, does not exist.")
    if is_true(zone.metadata.annotations.get(ALLOW_RETAIN_ANNOTATION)):
        return Outcome.RETAINED
    return refused(
        Reason.NOT_ALLOWED_BY_ZONE,
        f"Zone {key} does not let RecordSets of other namespaces retain their records. Remove the annotation "
        f"{DELETION_POLICY_ANNOTATION} to delete the record, or ask the Zone's owner for "
        f'{ALLOW_RETAIN_ANNOTATION}: "{PERMITTED}".',
    )


def gets_delay(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if the Zone's protection would delay the deletion of this ledger item's record."""
    return snapshot.protection is not None and not item.is_leaving and can_be_delayed(item)


def can_be_delayed(item: RecordSetItem) -> bool:
    """Return False for a preview, which has no record, and for the records of ACME challenges."""
    return not (is_preview(item.adoption) or item.acme_tokens or is_acme_challenge(item.name, item.type.value))


def assumed_namespaces(groups: Iterable[NameGroup]) -> tuple[str, ...]:
    """Return the namespaces that lose a record in this pass only because the cache shows them as not terminating."""
    namespaces = set()
    for group in groups:
        for facts in group.claims:
            metadata = facts.claim.metadata
            if not metadata.deleting or facts.namespace_deleting:
                continue
            if POLICY_ANNOTATION not in metadata.annotations:
                continue  # only the record of a pipeline that never deletes would outlive its namespace
            for place in facts.placed:
                if place.item is not None and not place.item.is_leaving:
                    namespaces.add(place.item.key.namespace)
    return tuple(sorted(namespaces))
