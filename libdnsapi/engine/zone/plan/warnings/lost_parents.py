"""Warns a record that has taken a name above it from an unmanaged wildcard, until that name has an answer again. Pure.

Only the record that was sent first gets the warning, since all later ones below that name change nothing for it.
The record itself works, so the warning is no problem.
"""

from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH, StatusWarning
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.wildcards import find_ended_wildcard
from libdnsapi.engine.zone.model.actions import Waiting
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.rules.ownership.dependent_names import HarmKind, Record, find_harms
from libdnsapi.rules.warnings.visibility_advice import describe_lost_parent


def find_lost_parents(
    waiting: Waiting | None, snapshot: ZoneSnapshot, context: ZoneContext
) -> dict[ObjectKey, StatusWarning]:
    """Return the new warnings for the items of the next batch."""
    warnings: dict[ObjectKey, StatusWarning] = {}
    if waiting is None or context.surroundings is None:
        return warnings
    told = set()
    for group in waiting.batch:
        # Only a name with an Event about an unmanaged wildcard can have this effect. Its RecordSet is in the ledger.
        notice = waiting.notices.get(group.name)
        if notice is None:
            continue
        item = snapshot.items[notice.key]
        # Without patterns, the rule also reports what the Zone allows.
        for harm in find_harms(Record(item.name, item.type, item.key.namespace), context.surroundings, patterns=()):
            if harm.kind is HarmKind.ENDS_WILDCARD and not harm.is_temporary and harm.lost_name not in told:
                told.add(harm.lost_name)
                message = describe_lost_parent(item.name, harm.lost_name)[:WARNING_MAX_LENGTH]
                warnings[item.key] = StatusWarning(reason=WarningReason.PARENT_UNANSWERED, message=message)
    return warnings


def keep_lost_parent(item: Item, observation: Observation) -> tuple[StatusWarning, ...]:
    """Return an item's stored warning while it is true."""
    stored = tuple(warning for warning in item.facts.warnings if warning.reason == WarningReason.PARENT_UNANSWERED)
    if not stored:
        return ()
    records = observation.records or {}
    wildcard = find_ended_wildcard(
        item.name.partition(".")[2], lambda name: [record_set.key.type for record_set in records.get(name, ())]
    )
    return stored if wildcard else ()
