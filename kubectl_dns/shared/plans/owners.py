"""Decides who owns each name after the whole plan. A dry run alone sees neither other manifests nor deletions."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects import claims, followers, ledgers, waiting, zone_facts
from kubectl_dns.objects.claimed_record import DUE_AT
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import holds, replies, rules
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, place_of
from kubectl_dns.shared.plans.contests import Claim, Contest
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.outcomes import outcome
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.surroundings import Surroundings
from libdnsapi.api._deletion_delay import IMMEDIATE, ended_until
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, END_DELAY_ANNOTATION

UNSEEN = "You may not list all RecordSets. A RecordSet with this name in another namespace can still block it."
RETAINED = f"Its record stays in DNS, because {DELETION_POLICY_ANNOTATION} is Retain."
_NEW = "~"
"""The age of an object that does not exist yet. It sorts after every time."""


def judged(changes: Sequence[PlannedChange], pairs: PairRules, around: Surroundings) -> list[PlannedChange]:
    """Refuse each RecordSet that will not get its name, and add notes about gaps and records that stay."""
    result = {one.key: one.noted(RETAINED) if _is_retained(one) else one for one in changes}
    zones = {one.key[1:]: [one] for one in changes if one.key[0] == "Zone"}
    names = defaultdict[tuple[ZoneKey, str], list[PlannedChange]](list)
    for one in (one for one in changes if one.key[0] == "RecordSet"):
        if spec := one.after if one.after and _is_applied(one) else one.before:
            names[place_of(one.key, spec)[:2]].append(one)
    positions = {one.key: n for n, one in enumerate(changes) if not one.lacks_permission or _arrival(one) == _NEW}
    records = _deleted_records(changes, around)
    for (zone, name), own in names.items():
        contest = Contest(zone, name, pairs, around.protected_zone(zone) is not None, leaving=records[zone, name])
        others = rules.judged([*zones.get(zone, ()), *_others(contest, own, around)], around)
        entering = [*filter(_is_applied, own), *(one for one in others if one.place)]
        entered = {
            one.key: _enter(contest, one, positions.get(one.key, -1), around) for one in sorted(entering, key=_arrival)
        }
        contest.play()
        for key in (one.key for one in own if not one.is_refused):
            result[key] = outcome(contest, entered[key], result[key]).noted(*_doubts(contest, entered[key], around))
    return list(result.values())


def _is_applied(one: PlannedChange) -> bool:
    """Return False if the API server refuses a change, so that the stored object stays as it is."""
    return not one.is_refused or one.is_refused_by_core


def _is_retained(one: PlannedChange) -> bool:
    if one.action is not PlannedAction.DELETE or one.is_refused or one.place is None or one.stored is None:
        return False
    return claims.deletion_policy(one.stored) == "Retain"


def _deleted_records(changes: Sequence[PlannedChange], around: Surroundings) -> dict[tuple[ZoneKey, str], list[Claim]]:
    """Return the waiting and reserved records by name. A ledger is read only if somebody can meet them."""
    found = defaultdict[tuple[ZoneKey, str], list[Claim]](list)
    for zone in {one.place[0] for one in changes if one.place and not holds.is_settled(one, around)}:
        for old in around.deleted(zone):
            found[zone, old["spec"]["name"]].append(_deleted_record(old, around.zone(zone) or {}, around.now()))
    return found


def _deleted_record(old: Document, zone: Document, now: datetime) -> Claim:
    claim = Claim(ObjectKey(*claims.key_of(old)), old["spec"], is_delayed=True, can_wait=True)
    if DUE_AT not in old:
        return claim
    since, due_at = waiting.since(old), datetime.fromisoformat(old[DUE_AT])
    until = ended_until(ledgers.annotations(zone).get(END_DELAY_ANNOTATION, ""), old["spec"]["name"])
    is_immediate = due_at <= since or (until is not None and since <= until)
    return replace(claim, is_delayed=due_at > now or zone_facts.is_protected(zone), is_immediate=is_immediate)


def _others(name: Contest, own: Sequence[PlannedChange], around: Surroundings) -> Iterator[PlannedChange]:
    """Yield the stored RecordSets at a name that the plan does not write, as changes that change nothing."""
    found = {one.key: one.stored for one in own if one.stored and not _is_applied(one)}
    for namespace in {one.key[1] for one in own if _depends_on_others(name, one, around)}:
        listed = around.record_sets(name.zone, name.name, namespace)
        found |= {("RecordSet", *claims.key_of(one)): one for one in listed if conditions(one) or claims.has_name(one)}
    applied = {one.key for one in own if _is_applied(one)}
    return (_unchanged(key, one) for key, one in found.items() if key not in applied)


def _unchanged(key: Key, stored: Document) -> PlannedChange:
    change = PlannedChange(PlannedAction.NONE, key, stored["spec"], stored["spec"], stored=stored)
    return replace(change, preview=replies.stored_verdict(change))


def _depends_on_others(name: Contest, one: PlannedChange, around: Surroundings) -> bool:
    """Return True if the dry run does not show what becomes of a RecordSet.

    The webhook names only the first owner. It knows neither previews, nor ledgers, nor a Provider's rules for pairs.
    """
    if one.is_refused or holds.is_settled(one, around):
        return False
    if one.after is None or "setIdentifier" in one.after:
        return True
    is_clear = one.preview is not None and not one.preview.conflict and not claims.is_preview({"spec": one.after})
    return not holds.has_record(one, around) and (not is_clear or bool(name.leaving) or name.rules.has_rules(one.after))


def _since(one: PlannedChange) -> str:
    return _NEW if one.stored is None else str(one.stored["metadata"].get("creationTimestamp", ""))


def _arrival(one: PlannedChange) -> str:
    """Return when core sees a RecordSet ask for its name. New ones and ended previews follow in the files' order."""
    is_edited = one.before and one.after and one.before.get("adoption") != one.after.get("adoption")
    return _NEW if is_edited else _since(one)


def _enter(name: Contest, change: PlannedChange, position: int, around: Surroundings) -> Claim:
    """Add a RecordSet to the lists that it starts in. If core refuses an edit, the ledger keeps the old content."""
    stored, is_pruned = change.stored or {}, change.action is PlannedAction.DELETE
    is_deleted = "deletionTimestamp" in stored.get("metadata", ())
    old = Claim(ObjectKey(*change.key[1:]), change.before or {}, _since(change), position)
    is_owner = bool(stored) and _is_owner(name, old, stored, around)
    one = replace(
        old,
        spec=old.spec if change.after is None or (is_owner and change.is_refused) else change.after,
        conflict=change.preview.conflict if change.preview else "",
        is_delayed=name.is_protected and holds.is_delayed(change, around),
        can_wait=holds.is_delayed(change, around),
        is_immediate=is_pruned and claims.deletion_policy(stored) == IMMEDIATE,
        original=followers.original(stored),
        is_held=is_deleted and not is_pruned and not _waits_for_successor(stored),
    )
    if is_owner:
        (name.leaving if is_deleted else name.owners).append(one)
    elif stored and claims.has_finalizer(stored):
        name.previews.append(one)
    if is_pruned:
        name.pruned.append(one)
    elif change.lacks_permission:
        name.faulty.append(one)
    elif not (is_owner or is_deleted or change.is_refused or (one.is_preview and one in name.previews)):
        name.asking.append(one)
    return one


def _waits_for_successor(stored: Document) -> bool:
    waits_for = (stored.get("status") or {}).get("waitsFor") or {}
    return waits_for.get("cause") in {WaitCause.SUCCESSOR, WaitCause.MEMBER}


def _is_owner(name: Contest, old: Claim, stored: Document, around: Surroundings) -> bool:
    """Return True if a RecordSet owns its name. Without a cluster, it does unless an earlier one conflicts."""
    if around.is_online:
        return holds.is_owner(stored, around)
    return not old.is_preview and not any(name.excludes(old, other) for other in name.owners)


def _doubts(name: Contest, one: Claim, around: Surroundings) -> Iterator[str]:
    if not around.sees_all and one in name.admitted and any(old.type != one.type for old in name.gone):
        yield UNSEEN
