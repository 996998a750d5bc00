"""Decides a zone's next state of signing, and whether to turn signing on or off now. Pure.

A DS is offered only when no resolver has an unsigned answer. Signing stops only when no resolver has a DS.
"""

from libdnsapi.api.dns.fields.dnssec import MAX_ENTRIES, MAX_TEXT, SigningReport
from libdnsapi.api.status.dnssec import SigningCause as Cause
from libdnsapi.api.status.dnssec import SigningState as State
from libdnsapi.dns.dnssec import canonical
from libdnsapi.engine.dnssec import Switch
from libdnsapi.engine.zone.model.dnssec import cached_until, shown_time
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, Step, changed, with_state
from libdnsapi.engine.zone.plan.dnssec.leaving import decide_unsigning, end_leaving
from libdnsapi.engine.zone.plan.dnssec.lost_keys import remember_registrar_ds, track_lost_keys
from libdnsapi.engine.zone.plan.dnssec.retirement import retire_keys
from libdnsapi.engine.zone.plan.dnssec.switching import switch_signing

ASSUMED_KEY_TTL = 3600
"""The TTL of the DNSKEY records if the provider does not tell it."""
_KEY_GONE = "The provider no longer signs with the key of the DS. Sign with that key again, or delete the DS."


def decide_next_step(facts: Facts, stored: SigningReport) -> Step:
    """Return the state that follows from a read."""
    report = _note_ttls(facts, _note_keys(facts, stored))
    if stored.ds:
        report = changed(report, until=None)  # the deadline of a rollover must not shorten another wait

    # A lost key may be an outage, so it goes before all else. Signing that somebody has stopped is turned on again.
    report = track_lost_keys(facts, stored, report)
    if report.lost_at:
        if facts.wanted and facts.seen.switch is not Switch.ON:
            return switch_signing(facts, report)
        return Step(report)

    step = _follow_wish(facts, report)
    report = step.report
    if report.waits_for is None:
        report = retire_keys(facts, stored, report)
    return step._replace(report=remember_registrar_ds(facts, stored, report))


def _note_keys(facts: Facts, stored: SigningReport) -> SigningReport:
    """Return the report with the keys that were read."""
    keys = tuple(sorted(key for key in facts.seen.keys if len(key) <= MAX_TEXT)[:MAX_ENTRIES])
    report = changed(stored, keys=keys)

    # Resolvers may have unsigned answers from an interruption. So the same key must settle again, unless the parent
    # has its DS already.
    was_interrupted = bool(keys) and stored.keys == ()
    if was_interrupted and facts.reports and not facts.published:
        report = changed(report, ds=None)

    # A new key beside another begins a rollover.
    if len(keys) > 1 and not set(keys) <= set(stored.keys or ()):
        report = changed(report, key_added_at=facts.now.replace(microsecond=0))
    return report


def _note_ttls(facts: Facts, report: SigningReport) -> SigningReport:
    """Return the report with the TTLs that `Leaving` must wait for. By then, the DS can no longer be read."""
    # In the report, 0 means that no DS was ever offered.
    ds_ttls = [parent.ttl or 1 for parent in facts.published if facts.fits(parent.ds)]
    ds_ttl = max(ds_ttls, default=report.ds_ttl)

    # The highest TTL counts, because a lower one does not shorten what resolvers have.
    seen = facts.seen
    key_ttl = report.key_ttl or 0
    if report.keys or seen.deletes_ds:
        key_ttl = max(key_ttl, ASSUMED_KEY_TTL if seen.key_ttl is None else seen.key_ttl)
    return changed(report, ds_ttl=ds_ttl, key_ttl=key_ttl or None)


def _follow_wish(facts: Facts, report: SigningReport) -> Step:
    """Return the step towards what the Zone asks for."""
    seen = facts.seen
    # A zone that is half turned off may show no key, and must still wait for its DS to go.
    if facts.may_sign and _is_asked_to_stop(facts):
        return decide_unsigning(facts, report)
    if report.leaving_since is not None:
        report = end_leaving(facts, report)

    if seen.failure:
        return Step(with_state(report, State.FAILING, Cause.REPAIR, seen.failure))
    if report.keys and facts.serves_together:
        return Step(_withhold_ds(facts, report))

    report = _report_signed(facts, report) if report.keys else _report_unsigned(facts, report)
    if facts.wanted is None:
        return Step(report)
    wanted_switch = Switch.ON if facts.wanted else Switch.OFF
    if seen.switch is wanted_switch:
        return Step(report)
    return switch_signing(facts, report)


def _is_asked_to_stop(facts: Facts) -> bool:
    """Return True if the Zone asks for the end of signing. If it is only watched, the provider's CDS can ask."""
    if facts.wanted is None:
        return facts.seen.deletes_ds
    return not facts.wanted


def _withhold_ds(facts: Facts, report: SigningReport) -> SigningReport:
    """Offer no DS while another provider answers too. A published one stays: only a person gives up security."""
    state = State.FAILING if facts.published or facts.seen.parent_has_ds else State.SETTLING
    return with_state(changed(report, ds=report.ds if facts.published else None, until=None), state, Cause.TOGETHER)


def _report_unsigned(facts: Facts, report: SigningReport) -> SigningReport:
    """Return Unsigned, or Failing if somebody else has stopped signing. Then the DS stays for a person to decide."""
    # Without a known TTL at a parent Zone, the offered DS may be at a registrar.
    may_have_ds = facts.published or (facts.wanted and not report.ds_ttl)
    if report.ds and may_have_ds and facts.wanted is not False:
        return with_state(report, State.FAILING, Cause.REPAIR, _KEY_GONE)
    # If dnsapi signs the zone from the start, it knows that no DS was offered yet.
    ds_ttl = 0 if facts.wanted else None
    return with_state(changed(report, ds=None, until=None, ds_ttl=ds_ttl), State.UNSIGNED)


def _report_signed(facts: Facts, report: SigningReport) -> SigningReport:
    """Return Settling while a resolver may have an unsigned answer, and then Ready with the DS."""
    at_parent = next((parent.ds for parent in facts.published if facts.fits(parent.ds)), None)
    offered = canonical(facts.seen.ds)[:MAX_ENTRIES]
    # A DS must fit a published key (RFC 7344, section 4.1). Without such a CDS, the DS stays as it is.
    ds = next((values for values in (offered, report.ds, at_parent) if facts.fits(values)), None)

    is_ds_in_use = bool(report.ds and facts.published)
    if ds is None and is_ds_in_use:
        return with_state(report, State.FAILING, Cause.REPAIR, _KEY_GONE)

    # Only the first DS waits. If the parent has one, or this key has settled before, waiting protects nobody.
    has_settled = at_parent or facts.fits(report.ds) or is_ds_in_use
    if not has_settled:
        report = changed(report, ds=None)
        if settling := _await_unsigned_answers(facts, report):
            return settling

    if ds is None:
        return with_state(report, State.SETTLING, Cause.CDS)
    # From now on a registrar may have the DS, so the report no longer says that none was offered.
    return with_state(changed(report, ds=ds, until=None, ds_ttl=report.ds_ttl or None), State.READY)


def _await_unsigned_answers(facts: Facts, report: SigningReport) -> SigningReport | None:
    """Return Settling while resolvers may have unsigned answers. With a DS, they would refuse those."""
    # The wait begins only when its length is known, and all name servers sign.
    if report.largest_ttl is None or facts.last_read.change_id or facts.seen.switch is Switch.HALFWAY:
        return with_state(report, State.SETTLING, Cause.PROVIDER)

    expired_at = cached_until(facts.now + facts.propagation, report.largest_ttl)
    until = report.until or max(expired_at, report.lowered_until or facts.now)
    if facts.now < until:
        why = ", because an earlier TTL was higher or is unknown" if until == report.lowered_until else ""
        return with_state(changed(report, until=until), State.SETTLING, Cause.CACHED_ANSWERS, shown_time(until) + why)
    return None
