"""Takes the keys of `spec.dnssec.retiredKeys` out of the DS, and says when they may go (RFC 6781, 4.1.2). Pure."""

from libdnsapi.api.dns.fields.dnssec import SigningReport
from libdnsapi.api.status.dnssec import SigningCause as Cause
from libdnsapi.api.status.dnssec import SigningState as State
from libdnsapi.dns.dnssec import ds_of, fits
from libdnsapi.engine.zone.model.dnssec import cached_until, last_expiry, shown_time
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, changed, with_state

_NO_KEY = "No key has a tag of spec.dnssec.retiredKeys. Correct or remove that field."
_LAST_KEY = "spec.dnssec.retiredKeys leaves no key for the DS, so it has no effect yet. Add a key at the provider."


def retire_keys(facts: Facts, stored: SigningReport, report: SigningReport) -> SigningReport:
    """Return a Ready report whose DS lacks the retired keys, once every resolver has another key."""
    retired = [key for key in facts.seen.keys if facts.is_retired(ds_of(facts.domain, key))]
    if not retired:
        if facts.retired_keys:
            return changed(report, message=f"{report.message} {_NO_KEY}")
        return report

    new_ds = tuple(value for value in report.ds or () if not facts.is_retired(value))
    if not facts.fits(new_ds):
        return with_state(report, State.READY, Cause.REPAIR, _LAST_KEY)

    # A resolver that has cached only the old keys would refuse the zone with the new DS.
    # But a key that has left the DS does not come back when yet another key is added.
    was_in_ds = fits(facts.domain, stored.ds, retired)
    has_left_ds = not was_in_ds and facts.fits(stored.ds)
    if report.key_added_at and not has_left_ds:
        until = cached_until(report.key_added_at + facts.propagation, report.key_ttl or 0)
        if facts.now < until:
            return with_state(changed(report, until=until), State.READY, Cause.CACHED_KEYS, shown_time(until))

    if was_in_ds and not facts.reports:
        # Only now is the owner asked to replace the DS, so the registry's TTL counts from here (see `lost_keys`).
        report = changed(report, key_added_at=facts.now.replace(microsecond=0))
    return _await_parent(facts, changed(report, ds=new_ds), retired)


def _await_parent(facts: Facts, report: SigningReport, retired: list[str]) -> SigningReport:
    """Say that the retired keys may go only when neither the parent nor a resolver has a DS that needs them."""
    domain = facts.domain
    if not facts.published:
        return with_state(report, State.READY, Cause.REGISTRAR_ROLLOVER)
    if any(fits(domain, parent.ds, retired) for parent in facts.published):
        return with_state(report, State.READY, Cause.PARENT_ROLLOVER)

    staying_keys = [key for key in facts.seen.keys if fits(domain, report.ds, [key])]
    unfit = [former for former in facts.former_ds if not fits(domain, former.ds, staying_keys)]
    until, about = last_expiry(unfit, facts.now)
    if facts.now < until:
        return with_state(changed(report, until=until), State.READY, Cause.CACHED_DS, about)
    return with_state(report, State.READY, Cause.KEY_REMOVAL)
