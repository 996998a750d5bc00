"""Says whether a protected Zone will hold the deletions of a plan, by the rule of the provider's controller."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import datetime

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects import claims, members, zone_facts
from kubectl_dns.objects.claimed_record import DUE_AT, UNGUARDED
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.plans import forms
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.surroundings import Surroundings
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.output import count
from libdnsapi.api._deletion_delay import IMMEDIATE, is_acme_challenge
from libdnsapi.api._transitions import guard
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.dns.zoneunit import REJECTED_KEY, RecordSetItem, ZoneUnit
from libdnsapi.api.reasons import Reason
from libdnsapi.ledger._zone_size import is_too_small, would_hold


def is_owner(stored: Document, around: Surroundings) -> bool:
    """Return True if a stored RecordSet owns its name. If core refuses the end of a preview, it is still one."""
    if claims.has_no_ds(stored):
        return False
    reason = conditions(stored).get(ConditionType.ACCEPTED, {}).get("reason", Reason.ACCEPTED)
    if not claims.has_name(stored) or reason == Reason.ACCEPTED or "adoption" not in stored["spec"]:
        return claims.has_name(stored)
    previews = around.previews(claims.zone_of(stored))
    return reason != Reason.RECORD_SET_CONFLICT if previews is None else claims.key_of(stored) not in previews


def has_record(change: PlannedChange, around: Surroundings) -> bool:
    """Return True if a RecordSet owns a record before the plan. Without a cluster, each valid old manifest does."""
    if change.stored is None or change.is_unpublished:
        return False
    if around.is_online:
        return is_owner(change.stored, around)
    return not forms.problems("RecordSet", change.stored) and not claims.is_preview(change.stored)


def is_new(change: PlannedChange, around: Surroundings) -> bool:
    """Return True if a RecordSet asks for a record that it does not have yet."""
    is_asked = bool(change.place and change.after) and not claims.is_preview({"spec": change.after})
    return is_asked and not has_record(change, around)


def is_settled(change: PlannedChange, around: Surroundings) -> bool:
    """Return True if a RecordSet is accepted, has its record, and the plan leaves it alone."""
    is_accepted = not around.is_online or claims.accepted(change.stored or {})
    return change.action is PlannedAction.NONE and is_accepted and has_record(change, around)


def is_delayed(change: PlannedChange, around: Surroundings) -> bool:
    """Return True for a deletion whose record waits if the Zone is protected."""
    if change.action is not PlannedAction.DELETE or not change.place or not has_record(change, around):
        return False
    is_deleted = claims.deletion_policy(change.stored or {}) in ("Delete", IMMEDIATE)
    return is_deleted and not is_acme_challenge(*change.place[1:])


def notes(
    zone: Document, own: Sequence[PlannedChange], lost: Sequence[Document], around: Surroundings
) -> Iterator[str]:
    """Yield a plan's notes about the held and waiting deletions of a protected Zone.

    `lost` are its deleted RecordSets and waiting records that nobody takes over.
    """
    key, waiting = claims.key_of(zone), [one[DUE_AT] for one in lost if DUE_AT in one]
    name, ledger = "/".join(key), around.ledger(key)
    disposable = {one.key[1:] for one in own if one.is_disposable}
    lost = [one for one in lost if not one.get(UNGUARDED) and claims.key_of(one) not in disposable]
    held = sum(DUE_AT in one for one in lost)
    if len(lost) > held and (verb := _holds(zone, own, lost, around)):
        confirm = spell_dns("confirm", name)
        yield f"Zone {name} {verb} hold {count(len(lost), 'deletion')} until its owner runs: {confirm}"
    if waiting:
        due = f", due from {min(waiting)}" if zone_facts.is_protected(zone) else ""
        when = (
            (f", {held} held" if held < len(waiting) else ", held") if held and zone_facts.held_deletions(zone) else due
        )
        listing = spell_dns("records", all_namespaces=True)
        yield f"Zone {name} has {count(len(waiting), 'waiting record set')}{when}: {listing}"
    elif ledger is None and (number := zone_facts.waiting_deletions(zone)):
        yield f"Zone {name} has {count(number, 'waiting record set')} that you may not read. New names may wait."


def _holds(zone: Document, own: Sequence[PlannedChange], lost: Sequence[Document], around: Surroundings) -> str:
    """Predict if a Zone holds the deletions: "will", "may" or "". Only the ledger has all records and their ages."""
    key = claims.key_of(zone)
    if zone_facts.held_deletions(zone):
        return "will"
    if ledger := around.ledger(key):
        with suppress(ValueError):  # a later release has stored what these models cannot read
            return "will" if _is_too_small(ledger, lost, around.now()) else ""
    stored = (one for one in around.all_record_sets({one.key[1] for one in own}) if claims.zone_of(one) == key)
    size = max(sum(map(claims.has_name, stored)), sum(one.stored is not None for one in own))
    return "may" if is_too_small(size - len(lost), size) else ""


def _is_too_small(ledger: Ledger, lost: Sequence[Document], now: datetime) -> bool:
    places = {(one["spec"]["name"], one["spec"]["type"], members.identifier(one["spec"])) for one in lost}
    states = ((item, (entry.get("provider") or {}).get("state") or {}) for item, entry in ledger.pairs())
    marked = (item for item, state in states if state.keys() - {REJECTED_KEY})
    published = [RecordSetItem.model_validate(item) for item in marked]
    # A lost record can still have the mark that this plan takes away.
    going = [guard(one) for one in published if (one.name, one.type.value, one.set_identifier or "") in places]
    return would_hold(ZoneUnit.model_validate(ledger.unit), [*published, *going], going, now)
