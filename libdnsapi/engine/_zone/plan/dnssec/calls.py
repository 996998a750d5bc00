"""Decides when a zone's signing is read, and adds its new state to a plan. Pure."""

from dataclasses import replace
from datetime import timedelta
from itertools import chain

from libdnsapi.api import _dnssec
from libdnsapi.api._dnssec import SIGNED, SigningCause, SigningState
from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns._dnssec import MAX_ENTRIES, SigningReport
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from libdnsapi.dns._child_zones import with_vanity_servers
from libdnsapi.engine._zone.model.actions import Plan
from libdnsapi.engine._zone.model.dnssec import ObservedSigning, SigningCall, effective_ttl, ledger_basis
from libdnsapi.engine._zone.model.observation import LASTING, Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.work import circumstances_of, has_unclear_role, is_shared, paused
from libdnsapi.engine._zone.plan.dnssec.facts import Facts, Step, after_ttl, changed, with_state
from libdnsapi.engine._zone.plan.dnssec.states import WITHDRAWAL_TIME, error_wait, next_step
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.failures import Recovery, consequence


def with_signing(snapshot: ZoneSnapshot, observation: Observation, plan: Plan, *, is_served: bool, ends: bool) -> Plan:
    """Return the plan with the zone's signing, if that is watched. `ends`: the zone is about to be deleted."""
    spec, state = snapshot.unit.spec.zone.dnssec, plan.status.state
    if not (spec or (snapshot.parents and not state.private) or _signs_together(snapshot, observation)):
        return plan
    if not state.zone_id or state.zone_id != snapshot.state.zone_id:
        return _with_report(plan, _keep_registrar_ds(snapshot))
    is_refused = plan.status.zone.accepted.status == ConditionStatus.FALSE and not ends
    wanted = None if spec is None or spec.state is None or is_refused else spec.state == SIGNED and not ends
    read, call = _read(snapshot, observation, wanted=wanted), None
    last_read = ObservedSigning(read, Signing(Switch.OFF)) if snapshot.state.private else observation.signing
    is_due = (
        last_read is None
        or last_read.call != read
        or (last_read.again_at is not None and last_read.again_at <= snapshot.now)
    )
    stored, new = _with_largest_ttl(snapshot, observation, plan, is_due=is_due), None
    if not is_served or observation.zone.lost or (observation.reading and observation.reading.failures >= LASTING):
        new = with_state(stored, SigningState.UNKNOWN, SigningCause.PROVIDER, "See the Zone's conditions.")
    elif observation.records is not None and not plan.settles_role:
        call = read if is_due else None
        # A call that hangs can be outdated whenever it ends, so a failure counts until the next result.
        if last_read is not None and last_read.signing is None and last_read.call.circumstances == read.circumstances:
            new = _unreadable(stored, last_read)
        elif last_read is not None and last_read.signing is not None and not is_due:
            step = _step(snapshot, observation, stored, last_read, last_read.signing)
            new = step.report
            call = replace(read, switches=True, only_withdraws=step.only_withdraws) if step.switches else None
    report = _answering(snapshot, new) if new else snapshot.zone_status.dnssec and stored
    stuck_at = report.leaving_since + WITHDRAWAL_TIME if report and report.leaving_since else None
    times = (report.until if report else None, stuck_at, last_read.again_at if last_read else None)
    wake_at = earliest(plan.wake_at, *(time for time in times if time and time > snapshot.now))
    return replace(_with_report(plan, report), signing=call, wake_at=wake_at)


def _with_report(plan: Plan, report: SigningReport | None) -> Plan:
    return replace(plan, status=replace(plan.status, zone=replace(plan.status.zone, signing=report)))


def _keep_registrar_ds(snapshot: ZoneSnapshot) -> SigningReport | None:
    """Return all that outlasts a lost zone. The next zone may have other keys."""
    old = snapshot.zone_status.dnssec
    if old is None or snapshot.parents or not (ds := old.registrar_ds or old.ds):
        return None
    report = SigningReport(state=SigningState.UNKNOWN, registrarDS=ds)
    return with_state(report, SigningState.UNKNOWN, SigningCause.PROVIDER, "See the Zone's conditions.")


def _serves_together(snapshot: ZoneSnapshot) -> bool:
    zone = snapshot.unit.spec.zone
    return bool(snapshot.state.added_servers or zone.additional_name_servers or zone.serving_zones)


def _signs_together(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the zone needs a report even without `spec.dnssec`, for its warning."""
    read = observation.apex.read
    return _serves_together(snapshot) and (read.is_signed if read else snapshot.zone_status.dnssec is not None)


def must_unsign(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if signing must stop before the zone is deleted. Without `spec.dnssec.state`, it is not ours."""
    spec, last_read = snapshot.unit.spec.zone.dnssec, observation.signing
    if spec is None or spec.state is None or snapshot.state.private:
        return False
    if last_read is None or last_read.call != _read(snapshot, observation, wanted=False):
        return True
    # Released IAM policies may not read the signing. Route 53's own refusal lets only their unsigned zones go.
    is_guarded = snapshot.dialect.traits.keeps_signed_zones
    if last_read.read_error is not None and (
        not is_guarded or consequence(last_read.read_error).mends is Recovery.SOON
    ):
        return True
    return (
        last_read.signing.switch in {Switch.ON, Switch.HALFWAY} if last_read.signing else bool(_stored(snapshot).keys)
    )


def _stored(snapshot: ZoneSnapshot) -> SigningReport:
    """Return the stored report. Before the first one and before a restore, there may have been any TTL or DS."""
    unit, stored = snapshot.unit, snapshot.zone_status.dnssec or SigningReport(state=SigningState.UNKNOWN)
    has_ds = any(one.dnssec and one.dnssec.ds for one in snapshot.parents)
    had_spec = stored.keys is not None if unit.spec.zone.dnssec else stored.had_spec and not has_ds
    stored = changed(stored, had_spec=had_spec or None)
    basis = ledger_basis(unit, snapshot.state.restored_at)
    if stored.basis == basis:
        return stored
    is_created = snapshot.state.zone_token.startswith(unit.metadata.uid) and not stored.basis
    if not (is_created and unit.spec.zone.dnssec and snapshot.zone_generation == 1):  # else it was always watched
        stored = after_ttl(stored, snapshot.now, _dnssec.UNSEEN_TTL)
    again = changed(stored, until=None, stopping=None, asked_at=None, answers=None, ds_ttl=stored.ds_ttl or None)
    return changed(again, basis=basis, was_ready=None, leaving_since=stored.leaving_since and snapshot.now)


def _read(snapshot: ZoneSnapshot, observation: Observation, *, wanted: bool | None) -> SigningCall:
    """Return the read that is due: with each comparison, when a wait ends, and when a parent asks or has another DS."""
    until = _stored(snapshot).until
    has_waited = until is not None and until <= snapshot.now
    parents = ((parent.dnssec.asked_at, parent.dnssec.ds) for parent in snapshot.parents if parent.dnssec)
    key = snapshot.parameters.signing_key if isinstance(snapshot.parameters, ZonePolicy) else ""
    circumstances = (snapshot.unit.metadata.uid, snapshot.state.zone_id, circumstances_of(snapshot))
    occasion = (observation.compared_at, has_waited, snapshot.unit.spec.zone.dnssec, *parents)
    has_tags = snapshot.dialect.traits.tags_zones
    record = snapshot.active_record_name, observation.active_record.found
    return SigningCall(
        snapshot.state.zone_id, wanted, occasion, circumstances, key=key, has_tags=has_tags, active_record=record
    )


def _with_largest_ttl(snapshot: ZoneSnapshot, observation: Observation, plan: Plan, *, is_due: bool) -> SigningReport:
    """Return the stored report with the zone's largest TTL. Between reads, only the next batch is searched for it."""
    stored, seen = _stored(snapshot), observation.signing and observation.signing.signing
    if observation.records is None or observation.compared_at is None:
        return stored  # the SOA and NS of a new zone were not listed yet
    record_sets = [one for group in plan.waiting.batch for one in group.record_sets] if plan.waiting else []
    if is_due or stored.largest_ttl is None:
        record_sets.extend(chain.from_iterable(observation.records.values()))
    ttl = max([seen.unlisted_ttl if seen else 0, *map(effective_ttl, record_sets)])
    if ttl < (earlier := stored.largest_ttl or 0):
        if not (is_due and seen) or snapshot.state.pending_record_set_changes:
            return stored
        stored = after_ttl(stored, snapshot.now, earlier)
    return changed(stored, largest_ttl=ttl)


def _answering(snapshot: ZoneSnapshot, report: SigningReport) -> SigningReport:
    asked = {parent.dnssec.asked_at for parent in snapshot.parents if parent.dnssec and parent.dnssec.asked_at}
    return changed(report, answers=tuple(sorted(asked)[:MAX_ENTRIES]) or None)


def _unreadable(stored: SigningReport, last_read: ObservedSigning) -> SigningReport | None:
    """Return None after a failure that may pass."""
    if last_read.read_error is None:
        return with_state(stored, SigningState.UNKNOWN, SigningCause.REPAIR, "dnsapi has no DNSSEC for this provider.")
    cause, text = error_wait(last_read.read_error)
    is_lasting = cause is SigningCause.REPAIR or last_read.attempts >= LASTING
    return with_state(stored, SigningState.UNKNOWN, cause, text) if is_lasting else None


def _step(
    snapshot: ZoneSnapshot, observation: Observation, stored: SigningReport, last_read: ObservedSigning, seen: Signing
) -> Step:
    """Return what follows from a current read."""
    wanted, spec = last_read.call.wanted, snapshot.unit.spec.zone.dnssec
    obstacle = "" if wanted is None else _obstacle(snapshot, observation, seen, signs=wanted)
    facts = Facts(
        now=snapshot.now,
        domain=snapshot.unit.spec.zone.domain_name,
        servers=with_vanity_servers(snapshot.zone_status.name_servers, spec),
        wanted=None if obstacle else wanted,
        seen=seen,
        last_read=last_read,
        parents=snapshot.parents,
        ds_removed=snapshot.unit.metadata.annotations.get(DS_REMOVED_ANNOTATION, ""),
        paused=paused(snapshot) or snapshot.is_passive,
        propagation=timedelta() if last_read.has_propagated else snapshot.propagation,
        late_call=max(snapshot.settings.unconfirmed_wait, snapshot.settings.longest_call),
        serves_together=_serves_together(snapshot),
        retired_keys=(spec.retired_keys if spec else None) or (),
    )
    step = next_step(facts, stored)
    if obstacle and step.report.state != SigningState.FAILING:
        return Step(with_state(step.report, SigningState(step.report.state), SigningCause.UNSUPPORTED, obstacle))
    cause = step.report.waits_for.cause if step.report.waits_for else None
    if (snapshot.is_passive or has_unclear_role(snapshot)) and cause in {SigningCause.RESUME, SigningCause.REGISTRAR}:
        return Step(with_state(step.report, SigningState(step.report.state), SigningCause.ROLE))
    return step


def _obstacle(snapshot: ZoneSnapshot, observation: Observation, seen: Signing, *, signs: bool) -> str:
    if snapshot.state.private:
        return "the zone is private"
    if is_shared(snapshot, observation.zone):
        return "several clusters share the zone"
    if signs and _serves_together(snapshot):
        return "another provider serves the domain too"
    return "only the server's administrator can turn signing on and off" if seen.switch is Switch.MANUAL else ""
