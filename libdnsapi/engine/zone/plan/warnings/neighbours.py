"""Warns about unmanaged records that change the answers for dnsapi's records. Core cannot see unmanaged records.

Only the names of the current decision are examined, each in time proportional to its depth. Every comparison with the
provider decides about all names, so it finds a foreign record that has come or gone.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import cache

from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import COMPARED_REASONS, Reason, WarningReason
from libdnsapi.api.status.reason_table import find_reason, is_under_way
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.descriptions import same_answers, shown
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, outcome, says_programmed, unprogrammed
from libdnsapi.engine.zone.model.record_sets import blocked_by, same_set, standby_advice
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.ttls import ttl_warnings
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.names.confirmations import has_receipt
from libdnsapi.engine.zone.plan.warnings.cnames import cname_warnings
from libdnsapi.engine.zone.plan.warnings.lost_parents import find_lost_parents, keep_lost_parent
from libdnsapi.engine.zone.plan.warnings.targets import stored_warnings, target_warnings
from libdnsapi.engine.zone.plan.warnings.wildcards import wildcard_warnings

_SAME_VALUES = StatusWarning(
    reason=WarningReason.SAME_VALUES,
    message="A record that dnsapi does not manage already answers with these values. It follows no edit or deletion.",
)
_REPAIRED_TWICE = StatusWarning(
    reason=WarningReason.REPEATED_DRIFT,
    message="The same change at the provider was undone twice within an hour, so answers alternate. Stop the other "
    "writer. If it is a second cluster, one side gives the record up: annotate its RecordSet with "
    f"{DELETION_POLICY_ANNOTATION}=Retain, and then delete it. The record stays.",
)


def note_neighbours(
    snapshot: ZoneSnapshot,
    observation: Observation,
    context: ZoneContext,
    items: Iterable[Item],
    work: ZoneWork,
    shared_names: Mapping[ObjectKey, StatusWarning],
) -> None:
    """Add warnings, including the dialect's, and conflicts to these items' statuses. Call this after all decisions."""
    results = work.items
    lost_parents = find_lost_parents(work.waiting, snapshot, context)
    # All members of a group get the same advice. The members of others count, too.
    advise_group = cache(lambda name, type_: standby_advice(type_, context.records.get(name, ()), snapshot.dialect))
    for item in items:
        if item.leaving:
            continue
        result = results.get(item.key)
        warnings = _collect_warnings(item, result, snapshot, observation, context, advise_group)
        if item.key in shared_names:
            warnings += (shared_names[item.key],)
        if item.key in lost_parents:
            warnings += (lost_parents[item.key],)
        else:
            warnings += keep_lost_parent(item, observation)
        conflict = _describe_conflict(item, snapshot, context)

        if result is None:
            # The decision had no news about this item. If it is Programmed, its neighbours can still change its status.
            has_news = conflict or warnings != item.facts.warnings
            if not (has_news and says_programmed(item)):
                continue
            result = outcome(item, item.facts.programmed)

        if conflict and result.programmed is not None and result.programmed.reason == Reason.PROGRAMMED:
            result = replace(result, programmed=unprogrammed(item, Reason.PROVIDER_CONFLICT, conflict))
        if _may_differ(item, warnings):
            result = replace(result, warnings=warnings)
        results[item.key] = result


def _collect_warnings(
    item: Item,
    result: RecordOutcome | None,
    snapshot: ZoneSnapshot,
    observation: Observation,
    context: ZoneContext,
    advise_group: Callable[[str, str], str],
) -> tuple[StatusWarning, ...]:
    """Return all warnings of an item, in the order of its status. `result` is what the decision says about it."""
    # A record that resolvers do not see takes no host from a wildcard.
    warnings = _warn_if_hidden(item, snapshot, context) or wildcard_warnings(item, snapshot, observation)
    warnings += cname_warnings(item, snapshot, context)
    if item.desired is not None:
        for text in snapshot.dialect.advice(item.desired):
            warnings += (StatusWarning(reason=WarningReason.LIKELY_MISTAKE, message=text),)
    warnings += _warn_of_left_alias(item, result, snapshot, context)
    if item.key in observation.repaired_twice and not item.passive:
        warnings += (_REPAIRED_TWICE,)
    is_published_member = item.set_identifier and same_set(item, context.list_near(item)) is not None
    if is_published_member and (advice := advise_group(item.name, item.type)):
        warnings += (StatusWarning(reason=WarningReason.ONLY_STANDBYS, message=advice),)

    programmed = (result.programmed if result is not None else None) or item.facts.programmed
    reason = programmed.reason if programmed is not None else ""
    mark = (result or item.facts).mark
    is_shared = mark is None and find_reason(reason).is_conflict and _has_unmanaged_twin(item, snapshot, context)
    if is_shared:
        warnings += (_SAME_VALUES,)

    # While a record is on its way, its target may be in the same batch.
    is_published = mark is not None and (not is_under_way(reason) or bool(stored_warnings(item)))
    if is_published or is_shared:
        warnings += target_warnings(item, _get_dangling_targets(item, observation))
    warnings += ttl_warnings(item, mark, snapshot.dialect)
    return warnings


def _has_unmanaged_twin(item: Item, snapshot: ZoneSnapshot, context: ZoneContext) -> bool:
    """Return True if the record in an item's place has its values, and the item's readers may know that."""
    if item.desired is None or item.set_identifier or item.acme_tokens or item.preview or not item.allowed:
        return False
    observed = same_set(item, context.list_near(item))
    if observed is None or not same_answers(item.desired, observed, snapshot.dialect):
        return False
    # Otherwise a team could test guesses about values that DNS does not show to everybody.
    is_public = not snapshot.state.private and not snapshot.dialect.is_proxied(observed)
    return is_public or not snapshot.tenancy.hides_from(item)


def _get_dangling_targets(item: Item, observation: Observation) -> tuple[str, ...] | None:
    if observation.deleted_targets is None:
        return None
    return observation.deleted_targets.get(item.name, {}).get(item.key, ())


def _may_differ(item: Item, warnings: tuple[StatusWarning, ...]) -> bool:
    """Return True if an item has or gets warnings, or has a copy in another ledger object that may have some."""
    return bool(warnings or item.facts.warnings) or len(item.places) > 1


def _warn_of_left_alias(
    item: Item, result: RecordOutcome | None, snapshot: ZoneSnapshot, context: ZoneContext
) -> tuple[StatusWarning, ...]:
    """Return a warning if an adoption or a rebuild has left an AAAA alias beside an A, and no item asks for it."""
    if item.type != "A":
        return ()
    mark = (result or item.facts).mark
    programmed = result.programmed if result is not None else None
    is_compared = programmed is not None and programmed.reason in COMPARED_REASONS
    if mark is None and not is_compared:
        return ()

    for found in context.list_near(item):
        if found.key.set_key != ("AAAA", item.set_identifier) or found.foreign:
            continue
        if not item.adopts and not has_receipt(item, found, context):
            continue
        if snapshot.dialect.targets(found) and not _is_in_ledger(found, snapshot):
            alias = shown(found, snapshot.dialect, hidden=snapshot.tenancy.hides_from(item))
            message = f"No RecordSet manages the {alias} at the same name, so it is not updated."
            return (StatusWarning(reason=WarningReason.ALIAS_LEFT_BEHIND, message=message),)
    return ()


def _describe_conflict(item: Item, snapshot: ZoneSnapshot, context: ZoneContext) -> str:
    """Return a message if the provider has a record beside ours that excludes it, otherwise ""."""
    dialect = snapshot.dialect
    if item.desired is None or len(context.records.get(item.name, ())) <= 1:
        return ""
    foreign = [record_set for record_set in context.list_near(item) if record_set.foreign]
    other = blocked_by(item.desired, foreign, dialect)
    if other is None:
        return ""
    found = shown(other, dialect, hidden=snapshot.tenancy.hides_from(item))
    return (
        f"{dialect.words.subject} also has {found} at this name, so answers can come from both. "
        "Remove it there, or delete this RecordSet."
    )


def _warn_if_hidden(item: Item, snapshot: ZoneSnapshot, context: ZoneContext) -> tuple[StatusWarning, ...]:
    cut = _cut_above(item, context)
    if cut is None or _is_in_ledger(cut, snapshot):
        return ()
    name, provider = cut.key.name, snapshot.dialect.words.provider
    if cut.key.type == "NS":
        why = f"is delegated to other name servers at {provider}. Create it there, or have the delegation removed"
    else:
        why = f"has a DNAME at {provider}, which redirects all names below it. Use another name, or have it removed"
    message = f"Resolvers do not see {item.name} here: {name} {why}."
    return (StatusWarning(reason=WarningReason.HIDDEN_BY_DELEGATION, message=message),)


def _cut_above(item: Item, context: ZoneContext) -> RecordSet | None:
    """Return the delegation or DNAME nearest to the apex that hides an item (RFC 1034, 4.3.2; RFC 6672, 2.4)."""
    for name in reversed((item.name, *ancestors(item.name))):
        seen = context.list_near(item) if name == item.name else context.records.get(name, ())
        for found in seen:
            if found.key.type == "DNAME" and name != item.name:
                return found
            if found.key.type == "NS" and name != context.domain and not _belongs_to(item, found):
                return found
    return None


def _belongs_to(item: Item, delegation: RecordSet) -> bool:
    """Return True if the item is the delegation itself, its DS, or the address of one of its name servers."""
    if item.type in {"NS", "DS"}:
        return item.name == delegation.key.name
    return item.type in {"A", "AAAA"} and any(value.rstrip(".").lower() == item.name for value in delegation.values)


def _is_in_ledger(cut: RecordSet, snapshot: ZoneSnapshot) -> bool:
    """Return True if a RecordSet of this Zone declares the record set. Core itself warns of such a delegation."""
    there = (
        item for ledger_object in snapshot.objects.values() for item in ledger_object.by_name.get(cut.key.name, ())
    )
    return any(item.set_key == cut.key.set_key for item in there)
