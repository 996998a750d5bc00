"""Finds the RecordSets whose deletion a Zone holds. The Zone's status only counts them."""

import time
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import claims, reading, waiting, zone_contents, zone_facts
from kubectl_dns.objects.choices import Only
from kubectl_dns.objects.models import Namespace, RecordSet, Zone
from kubectl_dns.shared.deletions.kept_delays import Waiting, find_waiting
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import summarise
from libdnsapi.api.status.waits import HELD_CAUSES, WaitCause

PAUSE_SECONDS = 2.0
_HELD_OR_PAUSED = {*HELD_CAUSES, WaitCause.RESUME}
_LATE = "After many deletions, that can take two minutes."


@dataclass(frozen=True, slots=True)
class Hold:
    """A Zone and its held RecordSets. `others` counts held deletions without a RecordSet that the user can see.

    `blocked` are deleted RecordSets that wait because of their deletion policy. In a terminating namespace they count
    as held instead, because that namespace cannot end without them.
    """

    zone: Zone
    record_sets: Sequence[RecordSet] = ()
    others: int = 0
    blocked: Sequence[RecordSet] = ()
    gone: Waiting = field(default_factory=Waiting)

    @property
    def listed(self) -> list[RecordSet]:
        """The RecordSets whose records would be kept, also those that exist no more."""
        return sorted((*self.record_sets, *self.gone.record_sets), key=lambda claim: claim.key)

    @property
    def reserves(self) -> bool:
        """True if the kept records stay in the ledger for their namespaces. Otherwise they become unmanaged."""
        return not self.zone.metadata.deleting


def find_hold(cluster: Cluster, key: ObjectKey, patience: float) -> Hold:
    """Return the held deletions once Zone and RecordSets agree. Raises CommandError after `patience` seconds."""
    until = time.monotonic() + patience
    cluster = PatientCluster(cluster, until)
    is_first = True
    while True:
        zone = reading.get_object(cluster, Zone, key)
        hold = _read_hold(cluster, zone)
        if hold is not None:
            return hold
        if zone_facts.is_paused(zone):
            hint = f"Resume it first; the hold stays: {spell_dns('resume', str(key))}"
            raise CommandError("the Zone is paused, so it does not say which deletions are held now", hint)
        if time.monotonic() > until:
            hint = f"Nothing was changed. Try again. If that times out too, run: {spell_dns('check')}"
            raise CommandError("the list of held deletions is not complete yet", _LATE, hint, code=ExitCode.TIMEOUT)
        if is_first:
            output.say(f"Waiting until the list of held deletions is complete. {_LATE}")
        is_first = False
        time.sleep(PAUSE_SECONDS)


def _read_hold(cluster: Cluster, zone: Zone) -> Hold | None:
    """Return the held deletions, or None while their list is still changing."""
    listed = list_record_sets(cluster, zone.key)
    gone = _read_gone(cluster, zone, listed)  # second, so that a RecordSet which goes in between is not missed
    count = max(zone_facts.held_deletions(zone) - gone.count, 0)
    blocked = [claim for claim in listed if _is_blocked(claim, zone)]
    if not (count or blocked or gone.count):
        return Hold(zone)

    unblocked = [claim for claim in listed if not _is_blocked(claim, zone)]
    held = held_among(unblocked, count) if count else []
    if held is None or _more_are_coming(cluster, listed, gone) or _are_going(listed, held, gone):
        return None

    if len(held) < count:
        # A deletion that its policy stopped after the hold began still counts as held.
        known = {claim.key for claim in held}
        held += [claim for claim in unblocked if _is_misspelt(claim) and claim.key not in known]
        held += blocked
        blocked = []
    others = max(count - len(held), 0)

    namespaces = {claim.metadata.namespace for claim in blocked}
    ending = {namespace for namespace in namespaces if _is_terminating(cluster, namespace)}
    held += [claim for claim in blocked if claim.metadata.namespace in ending]
    blocked = [claim for claim in blocked if claim.metadata.namespace not in ending]
    return Hold(zone, sorted(held, key=lambda claim: claim.key), others, blocked, gone)


def narrow_hold(cluster: Cluster, hold: Hold, only: Only) -> Hold:
    """Return the chosen part of a hold."""
    record_sets = [claim for claim in hold.record_sets if only.covers(claim)]
    blocked = [claim for claim in hold.blocked if only.covers(claim)]
    return Hold(hold.zone, record_sets, 0, blocked, _read_gone(cluster, hold.zone, hold.record_sets, only))


def _read_gone(cluster: Cluster, zone: Zone, listed: Sequence[RecordSet], only: Only | None = None) -> Waiting:
    """Return the waiting records. Without protection, none has a delay, and some still have their RecordSet."""
    found = find_waiting(cluster, zone, only)
    if zone_facts.is_protected(zone):
        return found
    return replace(found, record_sets=waiting.drop_shown(listed, found.record_sets), immediate=())


def list_record_sets(cluster: Cluster, key: ObjectKey) -> list[RecordSet]:
    """Return the RecordSets of a Zone that the user may list."""
    listed, _ = zone_contents.list_record_sets(cluster, key)
    return listed


def held_among(record_sets: Sequence[RecordSet], count: int) -> list[RecordSet] | None:
    """Return the RecordSets whose deletion the Zone holds, or None if that is not clear yet.

    After a mass deletion, statuses can be two minutes late, so the right number is enough. The Zone's count is higher
    if it includes markers, withdrawn delegations or RecordSets that the user may not list. Then the statuses decide.
    """
    found = list_waiting(record_sets)
    if len(found) == count:
        return found
    if len(found) < count and all(_read_cause(claim) in HELD_CAUSES for claim in found):
        return found
    return None


def list_waiting(record_sets: Sequence[RecordSet]) -> list[RecordSet]:
    """Return the deleted RecordSets that wait for a confirmation or the end of a pause, or may do so."""
    return [claim for claim in record_sets if _is_deleted(claim) and not _waits_for_something_else(claim)]


def may_retain(claim: RecordSet, zone: Zone) -> bool:
    """Return True if the Zone lets this RecordSet keep its record."""
    is_own = claim.metadata.namespace == zone.metadata.namespace
    return is_own or zone_facts.allows(zone, ALLOW_RETAIN_ANNOTATION)


def _is_deleted(claim: RecordSet) -> bool:
    return claim.metadata.deleting and claims.has_finalizer(claim)


def _is_misspelt(claim: RecordSet) -> bool:
    return _is_deleted(claim) and claims.deletion_policy(claim) not in {"Delete", "Retain", "Immediate"}


def _is_blocked(claim: RecordSet, zone: Zone) -> bool:
    """Return True if a deletion waits for the permission to retain, and is neither held nor paused."""
    is_refused = claims.deletion_policy(claim) == "Retain" and not may_retain(claim, zone)
    return _is_deleted(claim) and is_refused and _read_cause(claim) not in _HELD_OR_PAUSED


def _waits_for_something_else(claim: RecordSet) -> bool:
    """Return True if the deletion waits for a successor, a permission or the provider, and not for a confirmation."""
    if _read_cause(claim) in _HELD_OR_PAUSED:
        return False
    accepted = find_current(claim, ConditionType.ACCEPTED)
    if accepted is not None and not accepted.is_true:
        return True
    programmed = find_current(claim, ConditionType.PROGRAMMED)
    if programmed is not None and programmed.reason not in {Reason.PROVIDER_CHANGE_PENDING, Reason.RECONCILING}:
        return True
    return claims.has_tokens(claim)


def _read_cause(claim: RecordSet) -> str:
    return summarise(claim.document, [ConditionType.PROGRAMMED]).waits_for


def find_current(claim: RecordSet, type_: ConditionType) -> Condition | None:
    """Return a condition that was written after the deletion, or None. A deletion raises the generation."""
    condition = find_condition(claim.status.conditions, type_)
    if condition is None or (condition.observed_generation or 0) != claim.metadata.generation:
        return None
    return condition


def _are_going(record_sets: Sequence[RecordSet], held: Sequence[RecordSet], gone: Waiting) -> bool:
    """Return True while core is still turning deleted RecordSets into waiting records."""
    if not gone.count:
        return False
    fresh = {claim.key for claim in list_waiting(record_sets) if find_current(claim, ConditionType.PROGRAMMED) is None}
    return not fresh <= {claim.key for claim in held}


def _more_are_coming(cluster: Cluster, record_sets: Sequence[RecordSet], gone: Waiting) -> bool:
    """Return True if a terminating namespace has RecordSets left. Kubernetes deletes them one by one."""
    with_deleted = {claim.metadata.namespace for claim in gone.record_sets}
    with_live = set()
    for claim in record_sets:
        if _is_deleted(claim):
            with_deleted.add(claim.metadata.namespace)
        elif claims.has_finalizer(claim):
            with_live.add(claim.metadata.namespace)
    return any(_is_terminating(cluster, namespace) for namespace in with_deleted & with_live)


def _is_terminating(cluster: Cluster, name: str) -> bool:
    namespace = reading.find_readable(cluster, Namespace, ObjectKey("", name))
    return namespace is not None and namespace.metadata.deleting
