"""The copy of a wildcard, which is published during an ACME challenge, never takes the place of another record."""

from core_controller.zoneunit.facts.acme_copies import WildcardCopy
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import is_wildcard_copy
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused, undecided


def copy_verdict(name: NameState, facts: ClaimFacts) -> Verdict | None:
    """Refuse a copy at a name that has another record, such as one whose deletion is delayed."""
    # Its wildcard was edited a moment ago. As an ordinary record it would be sent alone, which ends the wildcard.
    if facts.wildcard_copy is WildcardCopy.DIFFERENT:
        return undecided(Reason.RECONCILING, "This copy of a wildcard waits until it has the wildcard's content.")
    others = (owner.item for owner in name.owners if not is_preview(owner.item.adoption))
    if all(may_replace(facts.claim, item) for item in others):
        return None
    return refused(Reason.RECORD_SET_CONFLICT, "This name has a record of its own, so it gets no copy of a wildcard.")


def may_replace(new: RecordSet, old: RecordSetItem) -> bool:
    """Return False if a RecordSet is a wildcard's copy and the item is not."""
    return bool(old.acme_tokens) or not is_wildcard_copy(new.metadata.labels)
