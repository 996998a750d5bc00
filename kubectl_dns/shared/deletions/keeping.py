"""Finds the RecordSets whose deletion a Zone holds. The Zone's status only counts them."""

import time
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from kubectl_dns.client.cluster import Cluster, conditions
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.choices import Only
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.waiting import beside
from kubectl_dns.shared.deletions.kept_delays import Waiting
from kubectl_dns.shared.deletions.kept_delays import find as find_waiting
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, ExitCode, RequestError
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import summarise

PAUSE_SECONDS = 2.0
_HELD = {WaitCause.CONFIRMATION, WaitCause.RESTORED_DELETION}
_HELD_OR_PAUSED = {*_HELD, WaitCause.RESUME}


@dataclass(frozen=True, slots=True)
class Hold:
    """A Zone and its held RecordSets. `others` counts held deletions without a RecordSet that the user can see.

    `blocked` are deleted RecordSets that wait because of their deletion policy. In a terminating namespace they count
    as held instead, because that namespace cannot end without them.
    """

    zone: Document
    record_sets: Sequence[Document] = ()
    others: int = 0
    blocked: Sequence[Document] = ()
    gone: Waiting = field(default_factory=Waiting)

    @property
    def listed(self) -> list[Document]:
        """The RecordSets whose records would be kept, also those that exist no more."""
        return sorted((*self.record_sets, *self.gone.record_sets), key=claims.key_of)

    @property
    def reserves(self) -> bool:
        """True if the kept records stay in the ledger for their namespaces. Otherwise they become unmanaged."""
        return zone_facts.is_protected(self.zone) and "deletionTimestamp" not in self.zone["metadata"]


def find(cluster: Cluster, key: ZoneKey, patience: float) -> Hold:
    """Return the held deletions once Zone and RecordSets agree. Raises CommandError after `patience` seconds."""
    until, is_first = time.monotonic() + patience, True
    while True:
        zone = cluster.get("zones", key[1], key[0])
        listed = listed_in(cluster, key)
        gone = _gone(cluster, zone, listed)  # second, so that a RecordSet which goes in between is not missed
        count = max(zone_facts.held_deletions(zone) - gone.count, 0)
        blocked = [one for one in listed if _is_blocked(one, zone)]
        if not count and not blocked and not gone.count:
            return Hold(zone)
        found = held_among([one for one in listed if not _is_blocked(one, zone)], count) if count else []
        if found is not None and not _more_are_coming(cluster, listed, gone) and not _are_going(listed, found, gone):
            if len(found) < count:  # a deletion that its policy stopped after the hold began still counts as held
                found += [one for one in listed if _is_blocked(one, zone) or (_is_misspelt(one) and one not in found)]
                blocked = []
            ending = {one for one in {claims.key_of(one)[0] for one in blocked} if _is_terminating(cluster, one)}
            kept = [*found, *(one for one in blocked if claims.key_of(one)[0] in ending)]
            left = [one for one in blocked if claims.key_of(one)[0] not in ending]
            return Hold(zone, sorted(kept, key=claims.key_of), max(count - len(found), 0), left, gone)
        if zone_facts.is_paused(zone):
            hint = f"Resume it first; the hold stays: {spell_dns('resume', '/'.join(key))}"
            raise CommandError("the Zone is paused, so it does not say which deletions are held now", hint)
        if time.monotonic() > until:
            hint = f"Nothing was changed. Check the controllers ({spell_dns('check')}), then try again."
            raise CommandError("the list of held deletions is still changing", hint, code=ExitCode.TIMEOUT)
        if is_first:
            output.say("Waiting until the list of held deletions is complete...")
        is_first = False
        time.sleep(PAUSE_SECONDS)


def narrow_hold(cluster: Cluster, hold: Hold, only: Only) -> Hold:
    """Return the chosen part of a hold."""
    record_sets, blocked = (list(filter(only.covers, each)) for each in (hold.record_sets, hold.blocked))
    return Hold(hold.zone, record_sets, 0, blocked, _gone(cluster, hold.zone, hold.record_sets, only))


def _gone(cluster: Cluster, zone: Document, listed: Sequence[Document], only: Only | None = None) -> Waiting:
    """Return the waiting records. Without protection, none has a delay, and some still have their RecordSet."""
    found = find_waiting(cluster, zone, only)
    if zone_facts.is_protected(zone):
        return found
    return replace(found, record_sets=beside(listed, found.record_sets), immediate=())


def listed_in(cluster: Cluster, key: ZoneKey) -> list[Document]:
    """Return the RecordSets of a Zone that the user may list."""
    return [one for one in claims.widest(cluster, "recordsets", key[0])[0] if claims.zone_of(one) == key]


def held_among(record_sets: Sequence[Document], count: int) -> list[Document] | None:
    """Return the RecordSets whose deletion the Zone holds, or None if that is not clear yet.

    After a mass deletion, statuses can be two minutes late, so the right number is enough. The Zone's count is higher
    if it includes markers, withdrawn delegations or RecordSets that the user may not list. Then the statuses decide.
    """
    found = waiting(record_sets)
    is_clear = len(found) == count or (len(found) < count and all(_cause(one) in _HELD for one in found))
    return found if is_clear else None


def waiting(record_sets: Sequence[Document]) -> list[Document]:
    """Return the deleted RecordSets that wait for a confirmation or the end of a pause, or may do so."""
    return [one for one in record_sets if _is_deleted(one) and not _waits_for_something_else(one)]


def may_retain(claim: Document, zone: Document) -> bool:
    """Return True if the Zone lets this RecordSet keep its record."""
    is_own = claims.key_of(claim)[0] == claims.key_of(zone)[0]
    return is_own or zone_facts.allows(zone, ALLOW_RETAIN_ANNOTATION)


def _is_deleted(claim: Document) -> bool:
    return "deletionTimestamp" in claim["metadata"] and claims.has_finalizer(claim)


def _is_misspelt(claim: Document) -> bool:
    return _is_deleted(claim) and claims.deletion_policy(claim) not in {"Delete", "Retain", "Immediate"}


def _is_blocked(claim: Document, zone: Document) -> bool:
    """Return True if a deletion waits for the permission to retain. An older core ignores a Retain that came later."""
    is_refused = claims.deletion_policy(claim) == "Retain" and not may_retain(claim, zone)
    return _is_deleted(claim) and is_refused and _cause(claim) not in _HELD_OR_PAUSED


def _waits_for_something_else(claim: Document) -> bool:
    """Return True if the deletion waits for a successor, a permission or the provider, and not for a confirmation."""
    accepted, programmed = (_current(claim, type_) for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED))
    if _cause(claim) in _HELD_OR_PAUSED:
        return False
    is_undecided = accepted.get("status", ConditionStatus.TRUE) != ConditionStatus.TRUE
    is_stopped = programmed.get("reason") not in {None, Reason.PROVIDER_CHANGE_PENDING, Reason.RECONCILING}
    return is_undecided or is_stopped or claims.has_tokens(claim)


def _cause(claim: Document) -> str:
    return summarise(claim, [ConditionType.PROGRAMMED]).waits_for


def _current(claim: Document, type_: ConditionType) -> Document:
    """Return a condition that was written after the deletion, or an empty one. A deletion raises the generation."""
    found = conditions(claim).get(type_, {})
    return found if found.get("observedGeneration") == claim["metadata"].get("generation") else {}


def _are_going(record_sets: Sequence[Document], held: Sequence[Document], gone: Waiting) -> bool:
    """Return True while core is still turning deleted RecordSets into waiting records."""
    fresh = (one for one in waiting(record_sets) if not _current(one, ConditionType.PROGRAMMED))
    return bool(gone.count) and not set(map(claims.key_of, fresh)) <= set(map(claims.key_of, held))


def _more_are_coming(cluster: Cluster, record_sets: Sequence[Document], gone: Waiting) -> bool:
    """Return True if a terminating namespace has RecordSets left. Kubernetes deletes them one by one."""
    deleted = {claims.key_of(one)[0] for one in (*filter(_is_deleted, record_sets), *gone.record_sets)}
    live = {claims.key_of(one)[0] for one in record_sets if claims.has_finalizer(one) and not _is_deleted(one)}
    return any(_is_terminating(cluster, namespace) for namespace in deleted & live)


def _is_terminating(cluster: Cluster, namespace: str) -> bool:
    try:
        return "deletionTimestamp" in cluster.get("namespaces", namespace, group="v1")["metadata"]
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
    return False
