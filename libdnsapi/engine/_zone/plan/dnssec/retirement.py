"""Takes the keys of `spec.dnssec.retiredKeys` out of the DS, and says when they may go (RFC 6781, 4.1.2). Pure."""

from libdnsapi.api._dnssec import SigningCause as Cause
from libdnsapi.api._dnssec import SigningState as State
from libdnsapi.api.dns._dnssec import SigningReport
from libdnsapi.dns._dnssec import ds_of, fits
from libdnsapi.engine._zone.model.dnssec import cached_until, last_expiry, shown_time
from libdnsapi.engine._zone.plan.dnssec.facts import Facts, changed, with_state

_NO_KEY = "No key has a tag of spec.dnssec.retiredKeys. Correct or remove that field."
_LAST_KEY = "spec.dnssec.retiredKeys leaves no key for the DS, so it has no effect yet. Add a key at the provider."


def retire_keys(facts: Facts, stored: SigningReport, report: SigningReport) -> SigningReport:
    """Return a Ready report whose DS lacks the retired keys, once every resolver has another key."""
    domain = facts.domain
    if not (retired := [key for key in facts.seen.keys if facts.is_retired(ds_of(domain, key))]):
        return changed(report, message=f"{report.message} {_NO_KEY}") if facts.retired_keys else report
    ds = tuple(one for one in report.ds or () if not facts.is_retired(one))
    if not facts.fits(ds):
        return with_state(report, State.READY, Cause.REPAIR, _LAST_KEY)
    if report.key_added_at and (not facts.fits(stored.ds) or fits(domain, stored.ds, retired)):
        until = cached_until(report.key_added_at + facts.propagation, report.key_ttl or 0)
        if facts.now < until:
            return with_state(changed(report, until=until), State.READY, Cause.CACHED_KEYS, shown_time(until))
    if fits(domain, stored.ds, retired) and not facts.reports:  # only now is the owner asked to replace the DS
        report = changed(report, key_added_at=facts.now.replace(microsecond=0))
    return _await_parent(facts, changed(report, ds=ds), retired)


def _await_parent(facts: Facts, report: SigningReport, retired: list[str]) -> SigningReport:
    domain, ds = facts.domain, report.ds
    if not facts.published:
        return with_state(report, State.READY, Cause.REGISTRAR_ROLLOVER)
    if any(fits(domain, one.ds, retired) for one in facts.published):
        return with_state(report, State.READY, Cause.PARENT_ROLLOVER)
    staying = [key for key in facts.seen.keys if fits(domain, ds, [key])]
    former = [one for parent in facts.reports for one in parent.former or () if not fits(domain, one.ds, staying)]
    until, about = last_expiry(former, facts.now)
    if facts.now < until:
        return with_state(changed(report, until=until), State.READY, Cause.CACHED_DS, about)
    return with_state(report, State.READY, Cause.KEY_REMOVAL)
