"""The state `Leaving`: a zone stays signed until no resolver has its DS. Pure.

The DS is withdrawn first. The parent Zone's report or a person confirms that it is gone. Then its TTL must pass.
"""

from datetime import datetime, timedelta
from typing import NamedTuple

from libdnsapi.api.dns.fields.dnssec import SigningReport
from libdnsapi.api.status.dnssec import REGISTRY_TTL
from libdnsapi.api.status.dnssec import SigningCause as Cause
from libdnsapi.api.status.dnssec import SigningState as State
from libdnsapi.engine.zone.model.dnssec import cached_until, last_expiry
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, Step, after_ttl, changed, make_token, with_state
from libdnsapi.engine.zone.plan.dnssec.switching import switch_signing

FRESH = timedelta(minutes=5)
"""For this long, the parent's answer proves that it has no DS."""
WITHDRAWAL_TIME = timedelta(minutes=10)
"""A DS that stays longer does not follow this zone, or its parent is stuck."""
_STILL_SEEN = "It has not yet seen that the DS is gone."


class _Wait(NamedTuple):
    """Why signing cannot stop yet."""

    cause: Cause
    about: str = ""


def decide_unsigning(facts: Facts, report: SigningReport) -> Step:
    """Return the next step of a zone that may still sign, and is about to stop."""
    leaving_since = report.leaving_since
    was_stored = leaving_since is not None
    if leaving_since is None:
        leaving_since = facts.now
        report = _begin_leaving(facts, report)

    # Resolvers refuse an unsigned zone whose parent has a DS. If a DS comes back, the wait begins again.
    if facts.published:
        cause = Cause.PARENT_DS if facts.now < leaving_since + WITHDRAWAL_TIME else Cause.REMAINING_DS
        return Step(with_state(changed(report, until=None, asked_at=None), State.LEAVING, cause))

    if facts.wanted is None:  # the zone is only watched, so dnsapi never stops its signing
        return Step(with_state(changed(report, until=None, asked_at=None), State.LEAVING, Cause.PROVIDER))

    if report.withdraws and facts.seen.can_withdraw_ds:
        report = with_state(changed(report, until=None, stopping=None), State.LEAVING, Cause.PROVIDER)
        if not was_stored:
            return Step(report)  # like `stopping`, the intent is stored before its call
        return switch_signing(facts, report)._replace(only_withdraws=True)

    return _stop_signing(facts, _restart_after_refusal(facts, report))


def _begin_leaving(facts: Facts, report: SigningReport) -> SigningReport:
    """Stop offering the DS. Below a registry, some providers can also ask the registrar to remove it."""
    was_ready = report.state == State.READY
    withdraws = facts.seen.can_withdraw_ds and not facts.reports
    return changed(
        report, ds=None, leaving_since=facts.now, until=None, was_ready=was_ready or None, withdraws=withdraws or None
    )


def end_leaving(facts: Facts, report: SigningReport) -> SigningReport:
    """End `Leaving`. A zone that was Ready, and has been signed ever since, need not settle again."""
    if report.stopping and facts.seen.keys:  # the call may still arrive, and must meet no new DS
        report = after_ttl(report, facts.now + facts.late_call, 0)
    has_settled = report.was_ready and not report.stopping
    return changed(
        report,
        until=facts.now if has_settled else None,
        leaving_since=None,
        stopping=None,
        asked_at=None,
        was_ready=None,
        withdraws=None,
        was_refused=None,
    )


def _restart_after_refusal(facts: Facts, report: SigningReport) -> SigningReport:
    """Begin again, with a new token, if the provider found a DS after the wait. Nothing shows when that DS goes."""
    refused_at = facts.last_read.ds_found_at
    if refused_at is None or report.until is None or refused_at < report.until:
        return report
    report = changed(report, until=None, stopping=None, asked_at=None, was_ready=None, ds_ttl=report.ds_ttl or None)
    return changed(report, leaving_since=facts.now, was_refused=True)


def _stop_signing(facts: Facts, report: SigningReport) -> Step:
    report, wait = _await_cached_ds(facts, report)
    if wait is not None:
        return Step(with_state(report, State.LEAVING, wait.cause, wait.about))
    if facts.paused:
        return Step(with_state(report, State.LEAVING, Cause.RESUME))
    # Storing `stopping` first also shows whether the ledger still asks for it.
    stopping = with_state(changed(report, stopping=True), State.LEAVING, Cause.PROVIDER)
    return switch_signing(facts, stopping) if report.stopping else Step(stopping)


def _await_cached_ds(facts: Facts, report: SigningReport) -> tuple[SigningReport, _Wait | None]:
    """Return the report with its deadline, and why resolvers may still have a DS that no parent Zone shows."""
    now = facts.now
    key_ttl = report.key_ttl or 0  # Unbound trusts validated keys for this long after their DS has expired
    token = make_token(report, report.leaving_since)

    if facts.reports and report.ds_ttl is not None:
        # A Zone above proves that there is no DS only if it had ours, or we offered none. Otherwise it may be a copy of
        # the real parent, or be unable to list DS records. It is asked at the start and at the end of the wait.
        if report.asked_at is None:
            return changed(report, asked_at=now), _Wait(Cause.PARENT)
        if not all(report.asked_at in (parent.answers or ()) for parent in facts.reports):
            return report, _Wait(Cause.PARENT)
        if _is_outdated(facts, report.asked_at, report.until):
            return changed(report, asked_at=now), _Wait(Cause.PARENT)
        cached_for = report.ds_ttl + key_ttl if report.ds_ttl else 0
        until = report.until or cached_until(now, cached_for)
    elif facts.ds_removed == token:
        # A person says that the registrar's DS is gone. The token of an earlier occasion does not count.
        until = report.until or now.replace(microsecond=0) + REGISTRY_TTL + timedelta(seconds=key_ttl)
    else:
        cause = Cause.REFUSED_STOP if report.was_refused else Cause.REGISTRAR
        return changed(report, until=None, asked_at=None), _Wait(cause, token)

    # The provider's evidence outranks both. It looks for the removal of the DS only while it asks for that.
    if facts.seen.parent_has_ds and facts.seen.deletes_ds:
        wait = _Wait(Cause.PROVIDER, _STILL_SEEN) if facts.reports else _Wait(Cause.REGISTRAR_DS)
        return changed(report, until=None), wait

    # An earlier DS can outlast the last one, if it had a higher TTL.
    until, about = last_expiry(facts.former_ds, until)
    report = changed(report, until=until)
    if now < until:
        return report, _Wait(Cause.CACHED_DS, about)
    return report, None


def _is_outdated(facts: Facts, asked_at: datetime, until: datetime | None) -> bool:
    """Return True if signing could stop now, but the parent's answer is too old: somebody may have put the DS back."""
    if until is None or facts.now < until:
        return False
    if facts.paused or facts.last_read.again_at:
        return False  # no call can follow now, so a new answer would only grow old too
    return asked_at < max(until, facts.now - FRESH)
