"""Everything that the change of a record set can wait for, deletions included.

A status publishes the cause as `waitsFor`. A call that failed or was refused has no cause here: the reason of the
condition describes it.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import NamedTuple

from libdnsapi.api.deletions.held import NAMESPACE_CAUSE
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import Reason


class WaitCause(StrEnum):
    """What a change waits for. The values are part of the API."""

    PROPAGATION = "Propagation"
    DELETION = "Deletion"
    REPAIR = "Repair"
    LAGGING_READS = "LaggingReads"
    LOST_ANSWER = "LostAnswer"
    READ = "Read"
    SECOND_READ = "SecondRead"
    EARLIER_CHANGE = "EarlierChange"
    QUEUE = "Queue"
    NEXT_BATCH = "NextBatch"
    SUCCESSOR = "Successor"
    PUT_BACK = "PutBack"
    MEMBER = "Member"
    DELEGATION = "Delegation"
    CHILD_KEYS = "ChildKeys"
    UNREPORTED_KEYS = "UnreportedKeys"
    DS_MISMATCH = "DSMismatch"
    CACHED_DELEGATION = "CachedDelegation"
    DUPLICATE = "Duplicate"
    POLICY = "Policy"
    GUARD = "Guard"
    ACCEPTANCE = "Acceptance"
    RESUME = "Resume"
    PAUSED_REPAIR = "PausedRepair"
    CONFIRMATION = "Confirmation"
    RESTORE = "Restore"
    RESTORED_DELETION = "RestoredDeletion"
    OTHER_CLUSTER = "OtherCluster"
    ZONE_NAMESPACE = "ZoneNamespace"
    ZONE = "Zone"
    SHARED_ZONE = "SharedZone"
    UNMANAGED_ADDRESS = "UnmanagedAddress"
    UNMANAGED_RECORD = "UnmanagedRecord"
    UNMANAGED_NAME = "UnmanagedName"
    PARENT_NAME = "ParentName"
    LEDGER_SPACE = "LedgerSpace"
    SMALLER_BATCH = "SmallerBatch"
    ROOM = "Room"
    ROLE = "Role"
    WILDCARD = "Wildcard"
    PASSIVE_EQUAL = "PassiveEqual"
    PASSIVE_DIFFERING = "PassiveDiffering"
    PASSIVE_MISSING = "PassiveMissing"
    CONTROLLER = "Controller"
    HANDOVER = "Handover"
    DELETION_POLICY = "DeletionPolicy"
    DELETION_DELAY = "DeletionDelay"
    LEDGER = "Ledger"
    COMPARISON = "Comparison"
    UNLISTED_ZONE = "UnlistedZone"
    ZONE_FULL = "ZoneFull"


class WaitText(NamedTuple):
    """The Programmed condition for a cause. `message` is a template for `str.format`."""

    reason: Reason
    message: str
    needs_person: bool = False
    """False if the wait ends without help."""
    meaning: str = ""
    """For the reference, if the message does not explain the cause."""


_PENDING, _DEFERRED = Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED
_UNDECIDED = "The record set stays published until it is clear whether to delete or retain it."
_UNCOMPARED = "The zone cannot be compared with its provider now. {}"
UNREAD_CAUSES = frozenset({WaitCause.COMPARISON, WaitCause.UNLISTED_ZONE})
"""The causes of a Zone that stays Programmed although it cannot be read."""
HELD_CAUSES = frozenset(
    {WaitCause.CONFIRMATION, WaitCause.RESTORED_DELETION, WaitCause.OTHER_CLUSTER, WaitCause.ZONE_NAMESPACE}
)
"""The causes of a deletion that waits for the confirmation of the Zone's owner."""
UNMANAGED_CAUSES = frozenset({WaitCause.UNMANAGED_ADDRESS, WaitCause.UNMANAGED_RECORD, WaitCause.UNMANAGED_NAME})
"""The causes of a record that would change the answers of somebody else's record of another type or name."""
GIVE_UP_MESSAGE = (
    f"The deletion waits, because the record may still exist. To give up, set {DELETION_POLICY_ANNOTATION}: Retain."
)

IS_PASSIVE = "This cluster is passive."
WAITS: Mapping[WaitCause, WaitText] = {
    WaitCause.PROPAGATION: WaitText(_PENDING, "The change is on its way to the provider's name servers."),
    WaitCause.DELETION: WaitText(_PENDING, "The record set is being deleted at the provider."),
    WaitCause.REPAIR: WaitText(
        _PENDING,
        "The provider no longer has this record set as declared. Most likely somebody changed it there, or the "
        "provider lost it. It is restored with the next change that can be sent.",
    ),
    WaitCause.LAGGING_READS: WaitText(
        _PENDING,
        "The provider accepted the change but does not show it yet. Its reads lag, or somebody undid the change. It is "
        "read again for up to ten minutes.",
    ),
    WaitCause.LOST_ANSWER: WaitText(
        Reason.PROVIDER_UNAVAILABLE,
        "The provider did not confirm the change. The controller reads the record again before it sends anything more.",
    ),
    WaitCause.READ: WaitText(_DEFERRED, "Waiting for the record sets to be read from the provider."),
    WaitCause.SECOND_READ: WaitText(
        _DEFERRED, "The deletion waits until the provider's controller has read the zone and all its RecordSets again."
    ),
    WaitCause.EARLIER_CHANGE: WaitText(
        _DEFERRED, "An earlier change of this name is still being propagated; this change is sent after it."
    ),
    WaitCause.QUEUE: WaitText(_DEFERRED, "Queued: this zone already has the maximum number of pending changes."),
    WaitCause.NEXT_BATCH: WaitText(
        _DEFERRED,
        "Queued behind a change of another record type at this name: together they are too large for one batch.",
    ),
    WaitCause.SUCCESSOR: WaitText(
        _DEFERRED,
        "The record stays until RecordSet {} can replace it; see that RecordSet's status. To delete the record now, "
        "delete all RecordSets that would replace it.",
        needs_person=True,
    ),
    WaitCause.PUT_BACK: WaitText(
        _PENDING, "The record was deleted, and its replacement does not exist yet. If that fails, it is put back."
    ),
    WaitCause.MEMBER: WaitText(
        _DEFERRED,
        "This change moves traffic in its group, so it waits until RecordSet {} can be published too. Correct or "
        "delete that RecordSet; see its status.",
        needs_person=True,
    ),
    WaitCause.DELEGATION: WaitText(
        _DEFERRED,
        "Waiting for an NS record at this name: a DS record is published only with its delegation. Create the NS "
        "RecordSet, or check its status.",
        needs_person=True,
    ),
    WaitCause.CHILD_KEYS: WaitText(
        _DEFERRED,
        "Waiting for the DNSSEC keys of the child Zone; see its status.dnssec.{}",
    ),
    WaitCause.UNREPORTED_KEYS: WaitText(
        _DEFERRED,
        "The change waits for the keys of the child Zone, whose provider reports none. Remove that Zone's spec.dnssec.",
        needs_person=True,
    ),
    WaitCause.DS_MISMATCH: WaitText(
        _DEFERRED,
        "The change waits, because resolvers would refuse the child zone: {}",
        needs_person=True,
        meaning="The DS does not fit the Zone that the delegation leads to. Correct or delete the DS.",
    ),
    WaitCause.CACHED_DELEGATION: WaitText(
        _DEFERRED,
        "Resolvers may have an earlier DS or NS of this name, and would refuse the child zone. The change waits {}.",
    ),
    WaitCause.DUPLICATE: WaitText(
        _DEFERRED,
        "Another RecordSet of this Zone is recorded with this name and type: nothing is sent until one of the two is "
        "deleted.",
        needs_person=True,
    ),
    WaitCause.POLICY: WaitText(
        _DEFERRED, "Policy does not allow this record set now: it is neither created nor changed.", needs_person=True
    ),
    WaitCause.GUARD: WaitText(
        _DEFERRED,
        "The record exists already, so it is not disposable. It is adopted once core has noted that.",
        meaning="A disposable namespace adopts an existing record. The adoption waits until core has noted that "
        "this record is not disposable, so that it is protected like any other.",
    ),
    WaitCause.ACCEPTANCE: WaitText(_DEFERRED, "The edit is not sent until it is accepted.", needs_person=True),
    WaitCause.RESUME: WaitText(
        _DEFERRED, "The zone is paused: this change is not sent until the Zone is resumed.", needs_person=True
    ),
    WaitCause.PAUSED_REPAIR: WaitText(
        _DEFERRED,
        "Somebody changed this record at the provider, and the Zone is paused. Resuming overwrites that change. To "
        "keep it, first put it into this RecordSet or its source object.",
        needs_person=True,
    ),
    # With a count in the message, each further held deletion would cause a write of all the others.
    WaitCause.CONFIRMATION: WaitText(
        _DEFERRED,
        "Deletion held: this Zone has unusually many deletions. The record stays in DNS until the Zone's owner runs "
        "`kubectl dns confirm` to delete it or `kubectl dns keep` to keep it.",
        needs_person=True,
    ),
    WaitCause.RESTORE: WaitText(
        _DEFERRED,
        "{}. Waits for `kubectl dns restore`.",
        needs_person=True,
        meaning="The ledger comes from a backup. The change waits until `kubectl dns restore` finishes the restore.",
    ),
    WaitCause.RESTORED_DELETION: WaitText(
        _DEFERRED,
        "Deletion held: after a restore it needs a confirmation, as unusually many deletions do. The Zone's owner runs "
        "`kubectl dns confirm` to delete the record or `kubectl dns keep` to keep it.",
        needs_person=True,
    ),
    WaitCause.OTHER_CLUSTER: WaitText(
        _DEFERRED,
        "Deletion held: another cluster is active in this zone, so it needs a confirmation, as unusually many "
        "deletions do. The Zone's owner runs `kubectl dns confirm` to delete the record or `kubectl dns keep` to "
        "keep it.",
        needs_person=True,
    ),
    WaitCause.ZONE_NAMESPACE: WaitText(
        _DEFERRED,
        f"Deletion held: {NAMESPACE_CAUSE}. The record stays in DNS until the Zone's owner runs "
        "`kubectl dns confirm` to delete it or `kubectl dns keep` to keep it.",
        needs_person=True,
    ),
    # If the zone is missing at the provider, the condition has the Zone's reason instead.
    WaitCause.ZONE: WaitText(
        _DEFERRED,
        GIVE_UP_MESSAGE + " The zone: {}",
        needs_person=True,
        meaning="The Zone is at fault, and its status says why. Until then, no record is written or deleted.",
    ),
    WaitCause.SHARED_ZONE: WaitText(
        Reason.PROVIDER_CONFLICT, "{}", needs_person=True, meaning="The record may belong to another cluster."
    ),
    WaitCause.UNMANAGED_ADDRESS: WaitText(
        Reason.PROVIDER_CONFLICT,
        "{}",
        needs_person=True,
        meaning="The record would take clients from an unmanaged address at its name.",
    ),
    WaitCause.UNMANAGED_RECORD: WaitText(
        Reason.PROVIDER_CONFLICT,
        "{}",
        needs_person=True,
        meaning="The CNAME would hide a record at its name that the team does not own.",
    ),
    WaitCause.UNMANAGED_NAME: WaitText(
        Reason.PROVIDER_CONFLICT,
        "{}",
        needs_person=True,
        meaning="The record would change the answers of other people's names.",
    ),
    WaitCause.PARENT_NAME: WaitText(
        _DEFERRED, "This record is sent after the address of {}, so that this name keeps an answer meanwhile."
    ),
    WaitCause.LEDGER_SPACE: WaitText(
        _DEFERRED, "{}", needs_person=True, meaning="The ZoneUnit is too large to store the change."
    ),
    WaitCause.SMALLER_BATCH: WaitText(_DEFERRED, "A batch with this change failed, so smaller ones are sent. {}"),
    WaitCause.ROOM: WaitText(
        Reason.PROVIDER_INVALID_REQUEST,
        "This change waits because the zone is full. It is sent when there is room. The Zone's owner can have records "
        "deleted, or the provider's quota raised.",
        needs_person=True,
    ),
    WaitCause.ROLE: WaitText(
        _DEFERRED,
        "The change waits until it is clear which cluster is active; see the Zone's status.",
        needs_person=True,
    ),
    WaitCause.WILDCARD: WaitText(
        _DEFERRED,
        "The token would stop the wildcard {}. It waits while this cluster is passive, and up to five minutes longer. "
        "Give the host its own record, use a wildcard certificate, or copy the active cluster's Secret.",
        needs_person=True,
        meaning="An ACME token would stop a wildcard record from answering for the host. The token waits while this "
        "cluster is passive, and up to five minutes longer. Give the host its own record, use a wildcard certificate, "
        "or copy the active cluster's Secret.",
    ),
    WaitCause.PASSIVE_EQUAL: WaitText(
        Reason.PASSIVE,
        f"{IS_PASSIVE} At the last read, the provider had an equal record. {{}}",
        needs_person=True,
    ),
    WaitCause.PASSIVE_DIFFERING: WaitText(
        Reason.PASSIVE,
        f"{IS_PASSIVE} At the last read, the provider's answer differed. {{}}",
        needs_person=True,
    ),
    WaitCause.PASSIVE_MISSING: WaitText(
        Reason.PASSIVE,
        f"{IS_PASSIVE} At the last read, the provider had no such record. {{}}",
        needs_person=True,
    ),
    WaitCause.DELETION_DELAY: WaitText(
        _DEFERRED,
        "The RecordSet was deleted in a protected Zone. Its record is left as it is until it is due.",
        meaning="The RecordSet was deleted in a protected Zone. Its record stays until the deletion delay ends.",
    ),
    # Core reports the next four, and also SUCCESSOR and MEMBER if it refuses the other RecordSet itself.
    WaitCause.CONTROLLER: WaitText(_PENDING, "Waiting for the provider controller to delete it from DNS."),
    WaitCause.HANDOVER: WaitText(_DEFERRED, "The record stays until RecordSet {} replaces it."),
    WaitCause.DELETION_POLICY: WaitText(
        _PENDING,
        _UNDECIDED,
        needs_person=True,
        meaning="The deletion policy is misspelt or not permitted; see Accepted.",
    ),
    WaitCause.LEDGER: WaitText(
        _PENDING,
        _UNDECIDED,
        needs_person=True,
        meaning="The ledger object of a deleted RecordSet is missing; see Accepted.",
    ),
    WaitCause.COMPARISON: WaitText(
        Reason.PROGRAMMED,
        _UNCOMPARED,
        meaning="Only for Zones: reads of the provider keep failing. That changes no record, so Programmed stays True.",
    ),
    WaitCause.UNLISTED_ZONE: WaitText(
        Reason.PROGRAMMED,
        _UNCOMPARED,
        needs_person=True,
        meaning="Only for Zones: the provider lists no record of the zone, which may have been deleted.",
    ),
    WaitCause.ZONE_FULL: WaitText(
        Reason.PROGRAMMED,
        "The zone is full, so new records wait. Delete records, or have the provider's quota raised. Namespaces with "
        "the most record sets: {}.",
        needs_person=True,
        meaning="Only for Zones: the provider has no room for new records. Edits and deletions go on.",
    ),
}


def delayed_for(*, unconfirmed: bool, requested: bool, replaced: bool, held: bool = False) -> WaitCause | None:
    """Return why core does not request a delayed deletion. Once it has, the provider's controller knows the cause."""
    if unconfirmed:
        return WaitCause.RESTORE
    if requested:
        return None
    if replaced:
        return WaitCause.SUCCESSOR
    return WaitCause.CONFIRMATION if held else WaitCause.DELETION_DELAY


def waits_for_member(member: str) -> str:
    """Return the message for a change that would move traffic while another member cannot be written."""
    return WAITS[WaitCause.MEMBER].message.format(member)
