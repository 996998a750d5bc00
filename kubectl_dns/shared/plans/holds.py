"""Says whether a protected Zone will hold the deletions of a plan, by the rule of the provider's controller."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.plans import forms
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.output import count
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.deletions.delay import asks_for_deletion, is_acme_challenge
from libdnsapi.api.dns.zoneunit import has_mark
from libdnsapi.api.reasons import Reason
from libdnsapi.ledger.transitions import guard
from libdnsapi.ledger.zone_size import is_too_small, would_hold


def is_owner(stored: RecordSet, context: PlanContext) -> bool:
    """Return True if a stored RecordSet owns its name. If core refuses the end of a preview, it is still one."""
    if claims.has_no_ds(stored) or not claims.has_name(stored):
        return False
    accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or accepted.reason == Reason.ACCEPTED or stored.spec.adoption is None:
        return True
    previews = context.previews(stored.zone_key)
    if previews is None:
        return accepted.reason != Reason.RECORD_SET_CONFLICT
    return stored.key not in previews


def has_record(change: PlannedChange, context: PlanContext) -> bool:
    """Return True if a RecordSet owns a record before the plan. Without a cluster, each valid old manifest does."""
    stored = change.stored_record_set
    if stored is None or change.is_unpublished:
        return False
    if context.is_online:
        return is_owner(stored, context)
    return not forms.problems("RecordSet", stored.document) and not claims.is_preview(stored)


def is_new(change: PlannedChange, context: PlanContext) -> bool:
    """Return True if a RecordSet asks for a record that it does not have yet."""
    if not change.after or change.new_record_set is None:
        return False
    return not claims.is_preview(change.new_record_set) and not has_record(change, context)


def is_settled(change: PlannedChange, context: PlanContext) -> bool:
    """Return True if a RecordSet is accepted, has its record, and the plan leaves it alone."""
    stored = change.stored_record_set
    if stored is None or change.action is not PlannedAction.NONE:
        return False
    is_accepted = not context.is_online or claims.is_accepted(stored)
    return is_accepted and has_record(change, context)


def is_delayed(change: PlannedChange, context: PlanContext) -> bool:
    """Return True for a deletion whose record waits if the Zone is protected."""
    stored = change.stored_record_set
    if change.action is not PlannedAction.DELETE or change.place is None or stored is None:
        return False
    if not has_record(change, context):
        return False
    is_challenge = is_acme_challenge(change.place.name, change.place.type)
    return asks_for_deletion(stored.metadata.annotations) and not is_challenge


def describe_deletions(
    zone: Zone, changes: Sequence[PlannedChange], lost: Sequence[RecordSet], context: PlanContext
) -> Iterator[str]:
    """Yield a plan's notes about the held and waiting deletions of a protected Zone.

    `lost` are its deleted RecordSets and waiting records that nobody takes over.
    """
    ledger = context.ledger(zone.key)
    disposable = {change.key.object_key for change in changes if change.is_disposable}
    guarded = [old for old in lost if not old.is_unguarded and old.key not in disposable]
    guarded_waiting = sum(bool(old.due_at) for old in guarded)

    adds_guarded = len(guarded) > guarded_waiting
    if adds_guarded and (verb := _predict_hold(zone, changes, guarded, context)):
        confirm = spell_dns("confirm", str(zone.key))
        yield f"Zone {zone.key} {verb} hold {count(len(guarded), 'deletion')} until its owner runs: {confirm}"

    due_times = [old.due_at for old in lost if old.due_at]
    if due_times:
        when = _describe_end_of_wait(zone, due_times, guarded_waiting)
        listing = spell_dns("records", all_namespaces=True)
        yield f"Zone {zone.key} has {count(len(due_times), 'waiting record set')}{when}: {listing}"
    elif ledger is None and (number := zone_facts.waiting_deletions(zone)):
        yield f"Zone {zone.key} has {count(number, 'waiting record set')} that you may not read. New names may wait."


def _describe_end_of_wait(zone: Zone, due_times: Sequence[str], guarded: int) -> str:
    """Return how many waiting records are held, or else when the first is due."""
    if guarded and zone_facts.held_deletions(zone):
        return f", {guarded} held" if guarded < len(due_times) else ", held"
    return f", due from {min(due_times)}" if zone_facts.is_protected(zone) else ""


def _predict_hold(zone: Zone, changes: Sequence[PlannedChange], lost: Sequence[RecordSet], context: PlanContext) -> str:
    """Predict if a Zone holds the deletions: "will", "may" or "". Only the ledger has all records and their ages."""
    if zone_facts.held_deletions(zone):
        return "will"
    ledger = context.ledger(zone.key)
    if ledger is not None and not any(stored.unfit for stored in ledger.objects):
        return "will" if _leaves_too_few(ledger, lost, context.now()) else ""

    visible = context.all_record_sets({change.key.namespace for change in changes})
    owners = sum(claim.zone_key == zone.key and claims.has_name(claim) for claim in visible)
    size = max(owners, sum(change.stored is not None for change in changes))
    return "may" if is_too_small(size - len(lost), size) else ""


def _leaves_too_few(ledger: Ledger, lost: Sequence[RecordSet], now: datetime) -> bool:
    places = {(old.spec.name, old.spec.type, old.spec.set_identifier) for old in lost}
    published = [row.item for row in ledger.rows() if has_mark(row.entry)]
    # A lost record can still have the mark that this plan takes away.
    going = [guard(item) for item in published if (item.name, item.type, item.set_identifier) in places]
    return would_hold(ledger.unit, [*published, *going], going, now)
