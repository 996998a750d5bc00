"""Decides when a zone's signing is read, and adds its new state to a plan. Pure."""

from dataclasses import replace
from datetime import timedelta
from hashlib import sha256

from libdnsapi.api._dnssec import SIGNED, SigningCause, SigningState
from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns._dnssec import MAX_ENTRIES, SigningReport
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from libdnsapi.engine._zone.model.actions import Plan
from libdnsapi.engine._zone.model.dnssec import AUTOMATIC_TTL, SigningCall, SigningSight, cached_until
from libdnsapi.engine._zone.model.observation import LASTING, Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.work import circumstances_of, is_shared, paused
from libdnsapi.engine._zone.plan.signing.states import (
    WITHDRAWAL_TIME,
    Facts,
    Step,
    changed,
    error_wait,
    next_step,
    told,
)
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.failures import Recovery, consequence
from libdnsapi.engine.signing import Signing, Switch
from libdnsapi.ledger._restores import is_in_review


def with_signing(snapshot: ZoneSnapshot, observation: Observation, plan: Plan, *, is_served: bool, ends: bool) -> Plan:
    """Return the plan with the zone's signing, if that is watched. `ends`: the zone is about to be deleted."""
    spec, state = snapshot.unit.spec.zone.dnssec, plan.status.state
    if (
        not state.zone_id
        or state.zone_id != snapshot.state.zone_id
        or not (spec or (snapshot.parents and not state.private))
    ):
        return plan
    is_refused = plan.status.zone.accepted.status == ConditionStatus.FALSE and not ends
    wanted = None if spec is None or spec.state is None or is_refused else spec.state == SIGNED and not ends
    stored, call, sight = _stored(snapshot), None, observation.signing
    report = snapshot.zone_status.dnssec and stored
    if not is_served or observation.zone.lost or (observation.reading and observation.reading.failures >= LASTING):
        unknown = told(stored, SigningState.UNKNOWN, SigningCause.PROVIDER, "See the Zone's conditions.")
        report = _answering(snapshot, unknown)
    elif observation.records is not None:
        new, call = _next(snapshot, observation, stored, wanted=wanted)
        report = report if new is None else _answering(snapshot, new)
    stuck_at = report.leaving_since + WITHDRAWAL_TIME if report and report.leaving_since else None
    times = (report.until if report else None, stuck_at, sight.again_at if sight else None)
    wake_at = earliest(plan.wake_at, *(time for time in times if time and time > snapshot.now))
    status = replace(plan.status, zone=replace(plan.status.zone, signing=report))
    return replace(plan, status=status, signing=call, wake_at=wake_at)


def must_unsign(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if signing must stop before the zone is deleted. Without `spec.dnssec.state`, it is not ours."""
    spec, sight = snapshot.unit.spec.zone.dnssec, observation.signing
    if spec is None or spec.state is None or snapshot.state.private:
        return False
    if sight is None or sight.call != _read(snapshot, observation, wanted=False):
        return True
    if sight.read_error is not None and consequence(sight.read_error).mends is Recovery.SOON:
        return True
    return sight.signing.switch in {Switch.ON, Switch.HALFWAY} if sight.signing else bool(_stored(snapshot).keys)


def _stored(snapshot: ZoneSnapshot) -> SigningReport:
    """Return the stored report. After a restore its waiting times begin again, because a DS may have come since."""
    unit, stored = snapshot.unit, snapshot.zone_status.dnssec or SigningReport(state=SigningState.UNKNOWN)
    has_ds = any(one.dnssec and one.dnssec.ds for one in snapshot.parents)
    had_spec = stored.keys is not None if unit.spec.zone.dnssec else stored.had_spec and not has_ds
    stored = changed(stored, had_spec=had_spec or None)
    basis = sha256(f"{unit.metadata.uid} {snapshot.state.restored_at} {is_in_review(unit)}".encode()).hexdigest()[:12]
    if stored.basis == basis:
        return stored
    again = changed(stored, until=None, stopping=None, asked_at=None, answers=None, ds_ttl=stored.ds_ttl or None)
    return changed(again, basis=basis, was_ready=None, leaving_since=stored.leaving_since and snapshot.now)


def _read(snapshot: ZoneSnapshot, observation: Observation, *, wanted: bool | None) -> SigningCall:
    """Return the read that is due: with each comparison, when a wait ends, and when a parent asks or has another DS."""
    until = _stored(snapshot).until
    has_waited = until is not None and until <= snapshot.now
    parents = ((one.dnssec.asked_at, one.dnssec.ds) for one in snapshot.parents if one.dnssec)
    key = snapshot.parameters.signing_key if isinstance(snapshot.parameters, ZonePolicy) else ""
    circumstances = (snapshot.unit.metadata.uid, snapshot.state.zone_id, circumstances_of(snapshot))
    occasion = (observation.compared_at, has_waited, *parents)
    return SigningCall(snapshot.state.zone_id, wanted, occasion, circumstances, key=key)


def _largest_ttl(observation: Observation) -> int | None:
    """Return None for a zone that was just created, because its SOA and NS were not listed yet."""
    record_sets = (one for at_name in (observation.records or {}).values() for one in at_name)
    ttls = (AUTOMATIC_TTL if one.ttl is None else one.ttl for one in record_sets)
    return max(ttls, default=0) if observation.compared_at else None


def _answering(snapshot: ZoneSnapshot, report: SigningReport) -> SigningReport:
    asked = {one.dnssec.asked_at for one in snapshot.parents if one.dnssec and one.dnssec.asked_at}
    return changed(report, answers=tuple(sorted(asked)[:MAX_ENTRIES]) or None)


def _next(
    snapshot: ZoneSnapshot, observation: Observation, stored: SigningReport, *, wanted: bool | None
) -> tuple[SigningReport | None, SigningCall | None]:
    """Return the new report, if the last read allows one, and the call to make."""
    read = _read(snapshot, observation, wanted=wanted)
    sight = SigningSight(read, Signing(Switch.OFF)) if snapshot.state.private else observation.signing
    is_due = sight is None or sight.call != read or (sight.again_at is not None and sight.again_at <= snapshot.now)
    call = replace(read, largest_ttl=_largest_ttl(observation)) if is_due else None
    # A call that hangs can be outdated whenever it ends, so a failure counts until the next result.
    if sight is not None and sight.signing is None and sight.call.circumstances == read.circumstances:
        return _unreadable(stored, sight), call
    if sight is None or sight.signing is None or is_due:
        return None, call
    step = _step(snapshot, observation, stored, sight, sight.signing)
    return step.report, replace(sight.call, switches=True) if step.switches else None


def _unreadable(stored: SigningReport, sight: SigningSight) -> SigningReport | None:
    """Return None after a failure that may pass."""
    if sight.read_error is None:
        return told(stored, SigningState.UNKNOWN, SigningCause.REPAIR, "dnsapi has no DNSSEC for this provider.")
    cause, text = error_wait(sight.read_error)
    is_lasting = cause is SigningCause.REPAIR or sight.attempts >= LASTING
    return told(stored, SigningState.UNKNOWN, cause, text) if is_lasting else None


def _step(
    snapshot: ZoneSnapshot, observation: Observation, stored: SigningReport, sight: SigningSight, seen: Signing
) -> Step:
    """Return what follows from a current read."""
    wanted = sight.call.wanted
    obstacle = "" if wanted is None else _obstacle(snapshot, observation, seen, signs=wanted)
    facts = Facts(
        now=snapshot.now,
        domain=snapshot.unit.spec.zone.domain_name,
        servers=snapshot.zone_status.name_servers or (),
        wanted=None if obstacle else wanted,
        seen=seen,
        sight=sight,
        parents=snapshot.parents,
        ds_removed=snapshot.unit.metadata.annotations.get(DS_REMOVED_ANNOTATION, ""),
        paused=paused(snapshot),
        propagation=timedelta() if sight.has_propagated else snapshot.propagation,
        late_call=max(snapshot.settings.unconfirmed_wait, snapshot.settings.longest_call),
    )
    step = next_step(facts, _with_ttl(facts, stored))
    if obstacle and step.report.state != SigningState.FAILING:
        return Step(told(step.report, SigningState(step.report.state), SigningCause.UNSUPPORTED, obstacle))
    return step


def _obstacle(snapshot: ZoneSnapshot, observation: Observation, seen: Signing, *, signs: bool) -> str:
    if snapshot.state.private:
        return "the zone is private"
    if is_shared(snapshot, observation.zone):
        return "several clusters share the zone"
    if signs and (snapshot.state.added_servers or snapshot.unit.spec.zone.additional_name_servers):
        return "another provider serves the domain too"
    return "only the server's administrator can turn signing on and off" if seen.switch is Switch.MANUAL else ""


def _with_ttl(facts: Facts, stored: SigningReport) -> SigningReport:
    """Note the zone's largest TTL. Lowering it does not shorten what resolvers already have."""
    if facts.sight.call.largest_ttl is None:
        return stored
    ttl, until = max(facts.sight.call.largest_ttl, facts.seen.unlisted_ttl), stored.lowered_until
    if stored.largest_ttl and ttl < stored.largest_ttl:
        until = max(until or facts.now, cached_until(facts.now, stored.largest_ttl))
    return changed(stored, largest_ttl=ttl, lowered_until=until)
