"""Every exception to the promises that the judge makes, with its reason.

A rule asks for an exception last, so that it is counted only when it changes what the judge concludes.
"""

from collections import Counter
from enum import Enum, unique

USES = Counter[str]()
"""By name: how often the judge has made each exception in the present story."""


@unique
class Excuse(Enum):
    """One exception."""

    # First limit: something changed after our last read.
    NOT_NOTICED_YET = "A controller needs 10 s of undisturbed work to see a pause, a policy or Retain."
    NOT_COMPARED_YET = "Only the next undisturbed comparison shows that a Programmed record has drifted."
    CALL_OUTLIVES_RETAIN = "A call that is on its way cannot be stopped when its RecordSet is retained."
    GOES_WITH_THE_ZONE = "Some providers delete a zone with a record that came after the last list."
    MARKER_EDITED_AFTER_READ = "A marker that a call does not compare can change after the read right before that call."
    WRITTEN_AFTER_READ = "Without a guard, nothing shows a stranger's write between our read and our call."
    OTHER_TYPE_AFTER_READ = "A write cannot require that its name has got no record of another type since our read."
    OTHER_NAME_AFTER_LIST = "Only an up-to-date list of the whole zone shows what has happened at other names."
    CHANGED_BEFORE_ADOPTION = "An adoption makes no call, so a change right after its read cannot be told from drift."
    MEMBERS_DELETED_UNSEEN = "A batch cannot require that the other members of its group still exist."
    KEPT_VALUE_DELETED = "Without atomic batches, a value is dropped although a stranger has just replaced the others."
    VALUE_WITHDRAWN = "Where values have ids, ours can join a stranger's new record set, and must leave it again."
    GROUP_BEGUN_AFTER_READ = "A batch cannot require that no other member exists."
    GROUP_JUST_RETAINED = "The engine may not have seen yet that our last member was retained."
    SHARED_JUST_BEFORE_DELETION = "The deletion of a zone cannot require that it has no tag."
    OLD_CONTENT_UNKNOWN = "The history has what we read; a provider that does not compare may have had something else."
    REPORT_AFTER_NEXT_CALL = "A status about one change can be stored just after the next call."
    ANSWER_BETWEEN_READS = (
        "Nothing shows a stranger's DS, key or TTL that lasts only between two reads, or is brand new."
    )

    # Second limit: two histories look the same.
    EQUAL_WHILE_UNANSWERED = "Content that equals an unanswered call cannot be told from that call's result."
    PROPAGATES_UNANSWERED = "Without its id, a change can be awaited only for the usual time, and if a read shows it."
    TWIN_OF_NEW_VALUE = "If an adapter returns no ids, the next read can show a stranger's copy of our new value."
    VPC_BESIDE_OUR_CALL = "A stranger's association cannot be told from the result of our own recent call."
    MIXED_VALUES = "At the bridge, a mixture of old and new values cannot be told from a call that broke off."
    PUT_BACK_OF_DELETED = "At the bridge, a deletion does not say that a stranger had just deleted the record."
    PUT_BACK_OF_REPLACED = "At the bridge, a deletion does not say that a stranger had just replaced the record."
    EQUAL_AFTER_RESTORE = (
        "A backup cannot tell a stranger's record from ours if it has the saved or the wanted content."
    )
    LATE_CALL = "A call that arrives after 30 s may be left alone, because a stranger's equal record looks the same."
    LOST_ANSWER_AND_LAG = "A call without an answer that reads show late may be left alone, like one that arrives late."
    DELETED_WHILE_UNCONFIRMED = "A stranger's deletion looks like half of our failed replacement, so it is undone."
    PUT_BACK_OF_VALUE = "At the bridge, a value that a stranger deletes during a failed edit looks like our damage."
    DELETED_BUT_SHOWN = "While reads lag, a deletion without an answer looks like one that never arrived."
    RESTORED_WITHOUT_ITEM = "A RecordSet that a backup tool restores without an item looks like a new one."
    OUTDATED_RECEIPT = (
        "Until the pages follow, a receipt fits a retained record, or a stranger's copy of the published one."
    )
    ZONE_DENIED = "A zone that the provider denies for three minutes looks like a deleted one."

    # Third limit: the provider cannot do better.
    PUT_BACK_DELAYED = "During an outage or a pause, a put-back waits like every other change."
    ADJUSTED_TTL = "A webhook provider may store another TTL; a warning then has to say so."
    SPLIT_TEXT = "Nobody can know beforehand that a webhook provider splits a text."
    CHANGE_IN_TWO_STEPS = "Without atomic batches, a name is empty between a deletion and the creation that follows."

    # Intended behaviour: the manual promises it.
    ANOTHER_SUCCESSOR_WON = "Of two successors that exclude each other, only one gets the name."
    KEPT_BY_POLICY = "A RecordSet that upsert-only or create-only keeps can leave no room for a new one."
    ORPHAN_KEEPS_ITS_NAME = "What a new pipeline would not have made stays until a person deletes it."
    DRIFT = "What replaces our record while a RecordSet owns it may be overwritten or deleted."
    ZONE_DELETED_UNGUARDED = "The guard holds nothing while a Zone is deleted with zoneDeletionPolicy Delete."
    GAP_AT_THE_END = "No deletion waits for a successor while its Zone or namespace is deleted."
    GAP_BETWEEN_NAMESPACES = (
        "Without protection, no deletion waits for another namespace's RecordSet that core cannot check yet, whose "
        "finalizer the API server keeps refusing, or that comes after a successor in the record's own namespace."
    )
    HEALTH_CHECK_RETRIED = "A member with a missing health check is tried again for ever."
    WAITS_BEHIND_RETAIN = "A successor waits while its predecessor's deletion policy is misspelt or not permitted."
    DS_WAITS_BEHIND_NS = "A new DS waits while the deletion of its NS is held."
    MEMBERS_CONFLICT_IN_PAUSE = "A member conflicts with what a pause holds back."
    OWN_SUCCESSOR_FIRST = "A successor in the record's own namespace replaces it, whoever else waits for the name."
    NAME_STILL_TAKEN = "No record stays for another namespace's RecordSet that a third one keeps out."
    ORDER_BEFORE_GAP = "A record that must go at once does not wait for a blocked hand-over between namespaces."
    SUCCESSOR_NEEDS_A_PERSON = (
        "No record stays for another namespace's RecordSet that the provider refuses, or that a stranger's keeps out."
    )
    KEPT_GOES_WITH_ZONE = "A confirmed deletion of the Zone also takes its kept records."
    GAP_BEFORE_FREEZE = "A frozen follower still gets the copy that keeps a name answering."

    # Avoidable: another design would not need these. Add none: mend a new fault, or name it in causes.py.
    SPLIT_TEXT_STAYS = "The engine puts back only into an empty place, so a split text stays after a second fault."
    IGNORED_IN_HISTORY = "The history lists a write that a webhook provider accepted and ignored."
    PUT_BACK_WITHOUT_HISTORY = "The engine does not learn of the bridge's own deletion and put-back."
    HISTORY_GAP = "A crash loses the history of the last batch."
    OWN_MARKER_FORGOTTEN = "Only the ledger knows which markers a RecordSet wrote."
    MARKER_AT_WANTED_NAME = "A marker is distrusted at a name that a RecordSet once wanted."

    def covers(self, applies: object = True) -> bool:
        """Return whether the exception applies, and count it if so."""
        if applies:
            USES[self.name] += 1
        return bool(applies)
