"""Decides when a zone's signing is read, and adds its new state to a plan. Pure."""

from dataclasses import replace
from datetime import datetime, timedelta
from itertools import chain

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns.fields.dnssec import MAX_ENTRIES, SigningReport
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from libdnsapi.api.status import dnssec
from libdnsapi.api.status.dnssec import SIGNED, SigningCause, SigningState
from libdnsapi.engine.adapter import RecordSet, ZonePolicy
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.failures import Recovery, consequence_of
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.dnssec import ObservedSigning, SigningCall, effective_ttl, ledger_basis
from libdnsapi.engine.zone.model.observation import LASTING, Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.work import circumstances_of, has_unclear_role, is_shared, paused
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, Step, after_ttl, changed, with_state
from libdnsapi.engine.zone.plan.dnssec.leaving import WITHDRAWAL_TIME
from libdnsapi.engine.zone.plan.dnssec.states import decide_next_step
from libdnsapi.engine.zone.plan.dnssec.switching import error_wait
from libdnsapi.rules.zones.children import with_vanity_servers


def with_signing(snapshot: ZoneSnapshot, observation: Observation, plan: Plan, *, is_served: bool, ends: bool) -> Plan:
    """Add the zone's DNSSEC status, and the next DNSSEC call, to a plan. `ends`: the zone is about to be deleted."""
    if not _is_signing_watched(snapshot, observation, plan):
        return plan

    zone_id = plan.status.state.zone_id
    if not zone_id or zone_id != snapshot.state.zone_id:
        # The provider's zone is missing or new, so only the registrar's DS is still true.
        return _with_report(plan, _keep_registrar_ds(snapshot))

    read = _read(snapshot, observation, wanted=_wants_signing(snapshot, plan, ends=ends))
    # A private zone cannot be signed, so the provider is not asked.
    last_read = ObservedSigning(read, Signing(Switch.OFF)) if snapshot.state.private else observation.signing
    is_due = _is_read_due(last_read, read, snapshot.now)
    stored = _with_largest_ttl(snapshot, observation, plan, is_due=is_due)

    new_report: SigningReport | None = None
    call: SigningCall | None = None
    if not is_served or _is_unreachable(observation):
        new_report = with_state(stored, SigningState.UNKNOWN, SigningCause.PROVIDER, "See the Zone's conditions.")
    elif observation.records is not None and not plan.settles_role:
        # A round that settles the role decides nothing, because only the active cluster may switch signing.
        new_report, call = _decide_from_read(snapshot, observation, stored, last_read, read)

    report = None
    if new_report is not None:
        report = _answering(snapshot, new_report)
    elif snapshot.zone_status.dnssec is not None:
        report = stored
    wake_at = earliest(plan.wake_at, _find_next_check(report, last_read, snapshot.now))
    return replace(_with_report(plan, report), signing=call, wake_at=wake_at)


def _is_signing_watched(snapshot: ZoneSnapshot, observation: Observation, plan: Plan) -> bool:
    if snapshot.unit.spec.zone.dnssec:
        return True
    if snapshot.parents and not plan.status.state.private:
        return True  # a parent Zone needs the keys to check its DS
    return _signs_together(snapshot, observation)


def _wants_signing(snapshot: ZoneSnapshot, plan: Plan, *, ends: bool) -> bool | None:
    """Return whether the zone should be signed, or None to leave its signing as it is."""
    spec = snapshot.unit.spec.zone.dnssec
    if spec is None or spec.state is None:
        return None  # a rollback in Git that removes the field must not stop signing
    if ends:
        return False
    if plan.status.zone.accepted.status == ConditionStatus.FALSE:
        return None  # a Zone that its class refuses must not turn signing on or off
    return spec.state == SIGNED


def _is_read_due(last_read: ObservedSigning | None, read: SigningCall, now: datetime) -> bool:
    if last_read is None or last_read.call != read:
        return True
    return last_read.again_at is not None and last_read.again_at <= now


def _is_unreachable(observation: Observation) -> bool:
    if observation.zone.lost:
        return True
    return observation.reading is not None and observation.reading.failures >= LASTING


def _decide_from_read(
    snapshot: ZoneSnapshot,
    observation: Observation,
    stored: SigningReport,
    last_read: ObservedSigning | None,
    read: SigningCall,
) -> tuple[SigningReport | None, SigningCall | None]:
    """Return the new report, or None to keep the stored one, and the next call to the provider."""
    if last_read is None:
        return None, read
    due_read = read if _is_read_due(last_read, read, snapshot.now) else None

    if last_read.signing is None:
        # A call that hangs can be outdated whenever it ends, so a failure counts until the next result.
        if last_read.call.circumstances == read.circumstances:
            return _unreadable(stored, last_read), due_read
        return None, due_read
    if due_read is not None:
        return None, due_read  # no step rests on an old read: somebody may have stopped signing since

    step = _decide_step(snapshot, observation, stored, last_read, last_read.signing)
    if not step.switches:
        return step.report, None
    return step.report, replace(read, switches=True, only_withdraws=step.only_withdraws)


def _find_next_check(report: SigningReport | None, last_read: ObservedSigning | None, now: datetime) -> datetime | None:
    """Return the next time at which a wait ends, a withdrawal of the DS counts as stuck, or a read is repeated."""
    times = []
    if report is not None:
        times.append(report.until)
        if report.leaving_since is not None:
            times.append(report.leaving_since + WITHDRAWAL_TIME)
    if last_read is not None:
        times.append(last_read.again_at)
    return min((time for time in times if time is not None and time > now), default=None)


def _with_report(plan: Plan, report: SigningReport | None) -> Plan:
    return replace(plan, status=replace(plan.status, zone=replace(plan.status.zone, signing=report)))


def _keep_registrar_ds(snapshot: ZoneSnapshot) -> SigningReport | None:
    """Return all that outlasts a lost zone. The next zone may have other keys."""
    old = snapshot.zone_status.dnssec
    if old is None or snapshot.parents:
        return None  # a parent Zone reports its DS itself
    ds = old.registrar_ds or old.ds
    if not ds:
        return None
    report = SigningReport(state=SigningState.UNKNOWN, registrarDS=ds)
    return with_state(report, SigningState.UNKNOWN, SigningCause.PROVIDER, "See the Zone's conditions.")


def _serves_together(snapshot: ZoneSnapshot) -> bool:
    zone = snapshot.unit.spec.zone
    return bool(snapshot.state.added_servers or zone.additional_name_servers or zone.serving_zones)


def _signs_together(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the zone needs a report even without `spec.dnssec`, for its warning."""
    if not _serves_together(snapshot):
        return False
    read = observation.apex.read
    if read is None:
        return snapshot.zone_status.dnssec is not None
    return read.is_signed


def must_unsign(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if signing must stop before the zone is deleted. Without `spec.dnssec.state`, it is not ours."""
    spec = snapshot.unit.spec.zone.dnssec
    if spec is None or spec.state is None or snapshot.state.private:
        return False

    last_read = observation.signing
    if last_read is None or last_read.call != _read(snapshot, observation, wanted=False):
        return True  # only a current read can show that the zone is unsigned

    if last_read.read_error is not None:
        # Released IAM policies may not read the signing. Route 53's own refusal lets only their unsigned zones go.
        is_guarded = snapshot.dialect.traits.keeps_signed_zones
        if not is_guarded:
            return True
        if consequence_of(last_read.read_error).mends is Recovery.SOON:
            return True  # a throttled read must not count as proof that the zone is unsigned

    if last_read.signing is None:
        return bool(_load_report(snapshot).keys)
    return last_read.signing.switch in {Switch.ON, Switch.HALFWAY}


def _load_report(snapshot: ZoneSnapshot) -> SigningReport:
    """Return the stored report. Before the first one and before a restore, there may have been any TTL or DS."""
    stored = snapshot.zone_status.dnssec or SigningReport(state=SigningState.UNKNOWN)
    had_spec = _has_had_spec(snapshot, stored)
    stored = changed(stored, had_spec=had_spec or None)

    basis = ledger_basis(snapshot.unit, snapshot.state.restored_at)
    if stored.basis == basis:
        return stored

    # This is the first report, or it comes from a backup. Its waits and answers may be outdated, so all begin again.
    if not _was_always_watched(snapshot, stored):
        stored = after_ttl(stored, snapshot.now, dnssec.UNSEEN_TTL)
    return changed(
        stored,
        basis=basis,
        until=None,
        stopping=None,
        asked_at=None,
        answers=None,
        was_ready=None,
        ds_ttl=stored.ds_ttl or None,  # 0 says that no DS was ever offered, which a backup cannot know
        leaving_since=snapshot.now if stored.leaving_since else None,
    )


def _has_had_spec(snapshot: ZoneSnapshot, stored: SigningReport) -> bool:
    """Return True if the keys were read for `spec.dnssec`.

    That outlasts the field until the parent has a DS. Otherwise a rollback would release a DS that waits.
    """
    if snapshot.unit.spec.zone.dnssec:
        return stored.keys is not None
    parent_has_ds = any(parent.dnssec and parent.dnssec.ds for parent in snapshot.parents)
    return bool(stored.had_spec) and not parent_has_ds


def _was_always_watched(snapshot: ZoneSnapshot, stored: SigningReport) -> bool:
    """Return True if this ledger has created the zone with `spec.dnssec`. Then no TTL of the zone was unseen."""
    unit = snapshot.unit
    if stored.basis or not snapshot.state.zone_token.startswith(unit.metadata.uid):
        return False
    return unit.spec.zone.dnssec is not None and snapshot.zone_generation == 1


def _read(snapshot: ZoneSnapshot, observation: Observation, *, wanted: bool | None) -> SigningCall:
    """Return the read that is due: with each comparison, when a wait ends, and when a parent asks or has another DS."""
    until = _load_report(snapshot).until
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
    stored = _load_report(snapshot)
    if observation.records is None or observation.compared_at is None:
        return stored  # the SOA and NS of a new zone were not listed yet

    # A record can come and go between two comparisons, and resolvers still have it. So each batch counts.
    record_sets: list[RecordSet] = []
    if plan.waiting:
        for group in plan.waiting.batch:
            record_sets.extend(group.record_sets)
    if is_due or stored.largest_ttl is None:
        record_sets.extend(chain.from_iterable(observation.records.values()))
    seen = observation.signing.signing if observation.signing else None
    ttl = max([seen.unlisted_ttl if seen else 0, *map(effective_ttl, record_sets)])

    earlier = stored.largest_ttl or 0
    if ttl < earlier:
        if not is_due or seen is None:
            return stored  # only a part of the zone was searched
        if snapshot.state.pending_record_set_changes:
            return stored  # name servers may still answer with the higher TTL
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


def _decide_step(
    snapshot: ZoneSnapshot, observation: Observation, stored: SigningReport, last_read: ObservedSigning, seen: Signing
) -> Step:
    """Return what follows from a current read."""
    wanted = last_read.call.wanted
    spec = snapshot.unit.spec.zone.dnssec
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
    step = decide_next_step(facts, stored)

    report = step.report
    if obstacle and report.state != SigningState.FAILING:  # the message must not hide a failure
        return Step(with_state(report, SigningState(report.state), SigningCause.UNSUPPORTED, obstacle))
    if snapshot.is_passive or has_unclear_role(snapshot):
        # This cluster will not switch signing, so it asks nobody to resume the Zone or to remove the registrar's DS.
        cause = report.waits_for.cause if report.waits_for else None
        if cause in {SigningCause.RESUME, SigningCause.REGISTRAR}:
            return Step(with_state(report, SigningState(report.state), SigningCause.ROLE))
    return step


def _obstacle(snapshot: ZoneSnapshot, observation: Observation, seen: Signing, *, signs: bool) -> str:
    if snapshot.state.private:
        return "the zone is private"
    if is_shared(snapshot, observation.zone):
        return "several clusters share the zone"
    if signs and _serves_together(snapshot):
        return "another provider serves the domain too"
    if seen.switch is Switch.MANUAL:
        return "only the server's administrator can turn signing on and off"
    return ""
