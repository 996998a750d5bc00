"""Decides a zone's next state of signing, and whether to turn signing on or off now. Pure.

A DS is offered only when no resolver has an unsigned answer. Signing stops only when no resolver has a DS.
"""

from datetime import datetime, timedelta

from libdnsapi.api._dnssec import REGISTRY_TTL
from libdnsapi.api._dnssec import SigningCause as Cause
from libdnsapi.api._dnssec import SigningState as State
from libdnsapi.api.dns._dnssec import MAX_ENTRIES, MAX_TEXT, SigningReport
from libdnsapi.dns._dnssec import canonical
from libdnsapi.engine._zone.model.dnssec import cached_until, last_expiry, shown_time
from libdnsapi.engine._zone.plan.dnssec.facts import Facts, Step, after_ttl, changed, make_token, with_state
from libdnsapi.engine._zone.plan.dnssec.lost_keys import remember_registrar_ds, track_lost_keys
from libdnsapi.engine._zone.plan.dnssec.retirement import retire_keys
from libdnsapi.engine.dnssec import Switch
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import Recovery, consequence, failure_message

FRESH = timedelta(minutes=5)
"""For this long, the parent's answer proves that it has no DS."""
WITHDRAWAL_TIME = timedelta(minutes=10)
"""A DS that stays longer does not follow this zone, or its parent is stuck."""
ASSUMED_KEY_TTL = 3600
"""The TTL of the DNSKEY records if the provider does not tell it."""
_KEY_GONE = "The provider no longer signs with the key of the DS. Sign with that key again, or delete the DS."
_STILL_SEEN = "It has not yet seen that the DS is gone."


def next_step(facts: Facts, stored: SigningReport) -> Step:
    """Return the state that follows from a read."""
    seen = facts.seen
    keys = tuple(sorted(key for key in seen.keys if len(key) <= MAX_TEXT)[:MAX_ENTRIES])
    ds_ttl = max((one.ttl or 1 for one in facts.published if facts.fits(one.ds)), default=stored.ds_ttl)
    key_ttl = (ASSUMED_KEY_TTL if seen.key_ttl is None else seen.key_ttl) if keys or seen.deletes_ds else 0
    report = changed(stored, keys=keys, ds_ttl=ds_ttl, key_ttl=max(key_ttl, stored.key_ttl or 0) or None)
    if keys and stored.keys == () and facts.reports and not facts.published:
        report = changed(report, ds=None)  # signing was interrupted, so the same key must settle again
    if len(keys) > 1 and not set(keys) <= set(stored.keys or ()):
        report = changed(report, key_added_at=facts.now.replace(microsecond=0))
    if stored.ds:
        report = changed(report, until=None)  # the deadline of a rollover must not shorten another wait
    report = track_lost_keys(facts, stored, report)
    if report.lost_at:
        return _switching(facts, report) if facts.wanted and seen.switch is not Switch.ON else Step(report)
    step = _follow_wish(facts, report)
    report = retire_keys(facts, stored, step.report) if step.report.waits_for is None else step.report
    return step._replace(report=remember_registrar_ds(facts, stored, report))


def _follow_wish(facts: Facts, report: SigningReport) -> Step:
    seen = facts.seen
    if facts.may_sign and (facts.wanted is False or (facts.wanted is None and seen.deletes_ds)):
        return _leaving(facts, report)
    if report.leaving_since is not None:
        report = _after_leaving(facts, report)
    if seen.failure:
        return Step(with_state(report, State.FAILING, Cause.REPAIR, seen.failure))
    if report.keys and facts.serves_together:
        return Step(_withhold_ds(facts, report))
    report = _signed(facts, report) if report.keys else _unsigned(facts, report)
    is_reached = facts.wanted is None or seen.switch is (Switch.ON if facts.wanted else Switch.OFF)
    return Step(report) if is_reached else _switching(facts, report)


def _withhold_ds(facts: Facts, report: SigningReport) -> SigningReport:
    """Offer no DS while another provider answers too. A published one stays: only a person gives up security."""
    state = State.FAILING if facts.published or facts.seen.parent_has_ds else State.SETTLING
    return with_state(changed(report, ds=report.ds if facts.published else None, until=None), state, Cause.TOGETHER)


def _unsigned(facts: Facts, report: SigningReport) -> SigningReport:
    may_have_ds = facts.published or (facts.wanted and not report.ds_ttl)
    if report.ds and may_have_ds and facts.wanted is not False:
        return with_state(report, State.FAILING, Cause.REPAIR, _KEY_GONE)
    return with_state(changed(report, ds=None, until=None, ds_ttl=0 if facts.wanted else None), State.UNSIGNED)


def _signed(facts: Facts, report: SigningReport) -> SigningReport:
    at_parent = next((one.ds for one in facts.published if facts.fits(one.ds)), None)
    offered = canonical(facts.seen.ds)[:MAX_ENTRIES]
    ds = next((one for one in (offered, report.ds, at_parent) if facts.fits(one)), None)  # RFC 7344, section 4.1
    if ds is None and report.ds and facts.published:
        return with_state(report, State.FAILING, Cause.REPAIR, _KEY_GONE)
    if not (at_parent or facts.fits(report.ds) or (report.ds and facts.published)):
        report = changed(report, ds=None)
        if report.largest_ttl is None or facts.last_read.change_id or facts.seen.switch is Switch.HALFWAY:
            return with_state(report, State.SETTLING, Cause.PROVIDER)
        expired_at = cached_until(facts.now + facts.propagation, report.largest_ttl)
        until = report.until or max(expired_at, report.lowered_until or facts.now)
        if facts.now < until:
            why = ", because an earlier TTL was higher or is unknown" if until == report.lowered_until else ""
            return with_state(
                changed(report, until=until), State.SETTLING, Cause.CACHED_ANSWERS, shown_time(until) + why
            )
    if ds is None:
        return with_state(report, State.SETTLING, Cause.CDS)
    return with_state(changed(report, ds=ds, until=None, ds_ttl=report.ds_ttl or None), State.READY)


def _after_leaving(facts: Facts, report: SigningReport) -> SigningReport:
    """End `Leaving`. A zone that was Ready, and has been signed ever since, need not settle again."""
    if report.stopping and facts.seen.keys:  # the call may still arrive
        report = after_ttl(report, facts.now + facts.late_call, 0)
    until = facts.now if report.was_ready and not report.stopping else None
    report = changed(report, withdraws=None, was_refused=None)
    return changed(report, leaving_since=None, stopping=None, asked_at=None, until=until, was_ready=None)


def _leaving(facts: Facts, report: SigningReport) -> Step:
    now, was_stored = facts.now, report.leaving_since is not None
    if not was_stored:
        report = changed(report, ds=None, leaving_since=now, until=None, was_ready=report.state == State.READY or None)
        report = changed(report, withdraws=(facts.seen.can_withdraw_ds and not facts.reports) or None)
    if facts.published:
        stuck_at = (report.leaving_since or now) + WITHDRAWAL_TIME
        cause = Cause.PARENT_DS if now < stuck_at else Cause.REMAINING_DS
        return Step(with_state(changed(report, until=None, asked_at=None), State.LEAVING, cause))
    if facts.wanted is None:
        return Step(with_state(changed(report, until=None, asked_at=None), State.LEAVING, Cause.PROVIDER))
    if report.withdraws and facts.seen.can_withdraw_ds:
        report = with_state(changed(report, until=None, stopping=None), State.LEAVING, Cause.PROVIDER)
        return _switching(facts, report)._replace(only_withdraws=True) if was_stored else Step(report)
    return _stop_signing(facts, _restart_after_refusal(facts, report))


def _restart_after_refusal(facts: Facts, report: SigningReport) -> SigningReport:
    """Begin again, with a new token, if the provider found a DS after the wait. Nothing shows when that DS goes."""
    refused_at = facts.last_read.ds_found_at
    if refused_at is None or report.until is None or refused_at < report.until:
        return report
    report = changed(report, until=None, stopping=None, asked_at=None, was_ready=None, ds_ttl=report.ds_ttl or None)
    return changed(report, leaving_since=facts.now, was_refused=True)


def _stop_signing(facts: Facts, report: SigningReport) -> Step:
    report, wait = _cached_ds(facts, report)
    if wait is not None:
        return Step(with_state(report, State.LEAVING, *wait))
    if facts.paused:
        return Step(with_state(report, State.LEAVING, Cause.RESUME))
    # Storing `stopping` first also shows whether the ledger still asks for it.
    stopping = with_state(changed(report, stopping=True), State.LEAVING, Cause.PROVIDER)
    return _switching(facts, stopping) if report.stopping else Step(stopping)


def _cached_ds(facts: Facts, report: SigningReport) -> tuple[SigningReport, tuple[Cause, str] | None]:
    """Return the report with its deadline, and why resolvers may still have a DS that no parent Zone shows.

    A Zone above proves that there is none only if it had ours, or we offered none. Otherwise it may be a copy of the
    real parent, or be unable to list DS records. It is asked at the start and at the end of the wait.
    """
    now, token = facts.now, make_token(report, report.leaving_since)
    if facts.reports and report.ds_ttl is not None:
        is_answered = all(report.asked_at in (one.answers or ()) for one in facts.reports)
        if report.asked_at is None or (is_answered and _is_outdated(facts, report.asked_at, report.until)):
            return changed(report, asked_at=now), (Cause.PARENT, "")
        if not is_answered:
            return report, (Cause.PARENT, "")
        until = report.until or cached_until(now, report.ds_ttl and report.ds_ttl + (report.key_ttl or 0))
    elif facts.ds_removed == token:
        until = report.until or now.replace(microsecond=0) + REGISTRY_TTL + timedelta(seconds=report.key_ttl or 0)
    else:
        return changed(report, until=None, asked_at=None), (
            Cause.REFUSED_STOP if report.was_refused else Cause.REGISTRAR,
            token,
        )
    if facts.seen.parent_has_ds and facts.seen.deletes_ds:  # only then does the provider look for the removal
        wait = (Cause.PROVIDER, _STILL_SEEN) if facts.reports else (Cause.REGISTRAR_DS, "")
        return changed(report, until=None), wait
    until, about = last_expiry([one for parent in facts.reports for one in parent.former or ()], until)
    return changed(report, until=until), (Cause.CACHED_DS, about) if now < until else None


def _is_outdated(facts: Facts, asked_at: datetime, until: datetime | None) -> bool:
    """Return True if signing could stop now, but the parent's answer is too old for that."""
    if until is None or facts.now < until or facts.paused or facts.last_read.again_at:
        return False
    return asked_at < max(until, facts.now - FRESH)


def _switching(facts: Facts, report: SigningReport) -> Step:
    state, error = State(report.state), facts.last_read.switch_error
    if facts.paused:
        return Step(with_state(report, state, Cause.RESUME))
    report = with_state(report, state, *(error_wait(error) if error else (Cause.PROVIDER, "")))
    return Step(report, switches=facts.last_read.again_at is None)


def error_wait(error: ServiceError) -> tuple[Cause, str]:
    """Return the cause and the text for a failed call."""
    cause = Cause.PROVIDER if consequence(error).mends is Recovery.SOON else Cause.REPAIR
    return cause, f"{failure_message(error).removesuffix('.')}."
