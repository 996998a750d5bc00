"""Notices that a key is gone whose DS a registrar may have. Below a parent Zone, its report decides instead. Pure."""

from collections.abc import Sequence

from libdnsapi.api._dnssec import REGISTRY_TTL
from libdnsapi.api._dnssec import SigningCause as Cause
from libdnsapi.api._dnssec import SigningState as State
from libdnsapi.api.dns._dnssec import MAX_ENTRIES, SigningReport
from libdnsapi.dns._dnssec import canonical, ds_of, fits
from libdnsapi.engine._zone.plan.dnssec.facts import Facts, changed, make_token, with_state


def track_lost_keys(facts: Facts, stored: SigningReport, report: SigningReport) -> SigningReport:
    """Return the new report. It is Failing, with `lost_at`, until the key is back or a person confirms the DS."""
    if facts.reports or not (lost := _find_lost_ds(facts, stored)):
        return changed(report, lost_at=None)
    lost_at = stored.lost_at if stored.lost_at and set(stored.keys or ()) <= set(report.keys or ()) else facts.now
    token, ds = make_token(report, lost_at), _choose_new_ds(facts)
    if facts.ds_removed == token:
        return changed(report, lost_at=None, registrar_ds=None, ds=ds)
    report = changed(report, lost_at=lost_at, registrar_ds=lost, until=None, was_ready=None)
    if ds:  # it ends an outage, so it waits for no cache
        return with_state(changed(report, ds=ds, ds_ttl=None), State.FAILING, Cause.NEW_DS, token)
    return with_state(report, State.FAILING, Cause.LOST_KEY, token)


def remember_registrar_ds(facts: Facts, stored: SigningReport, report: SigningReport) -> SigningReport:
    """Return the report with the DS that a registrar may have although none is offered."""
    seen = facts.seen
    ends_in_order = report.stopping or (facts.wanted is None and seen.deletes_ds and not seen.parent_has_ds)
    if facts.reports or report.ds or ends_in_order or not facts.may_sign:
        return changed(report, registrar_ds=None)
    earlier = stored.registrar_ds or stored.ds
    was_found_signed = stored.keys is None and not facts.serves_together
    lacks_cds = report.waits_for is not None and report.waits_for.cause == Cause.CDS
    if earlier or was_found_signed or lacks_cds or seen.parent_has_ds or report.was_refused:
        return changed(report, registrar_ds=_compute_ds(facts, seen.keys) or earlier)
    return report


def _find_lost_ds(facts: Facts, stored: SigningReport) -> tuple[str, ...] | None:
    """In an orderly rollover, the old key first leaves the CDS, or outlives the last DS that had only that key."""
    if facts.may_sign and not facts.seen.keys:
        return stored.registrar_ds if stored.lost_at else None
    if lost := next((one for one in (stored.registrar_ds, stored.ds) if one and not facts.fits(one)), None):
        return lost
    if stored.key_added_at is None or stored.key_added_at + REGISTRY_TTL <= facts.now:
        return None
    gone = set(stored.keys or ()).difference(facts.seen.keys)
    retired = [key for key in gone if facts.is_retired(ds_of(facts.domain, key))]
    return _compute_ds(facts, retired or [key for key in gone if fits(facts.domain, stored.ds, [key])])


def _choose_new_ds(facts: Facts) -> tuple[str, ...] | None:
    seen = facts.seen
    if facts.wanted is False or facts.serves_together or seen.deletes_ds or seen.failure:
        return None
    return canonical(seen.ds)[:MAX_ENTRIES] if facts.fits(seen.ds) else _compute_ds(facts, seen.keys)


def _compute_ds(facts: Facts, keys: Sequence[str]) -> tuple[str, ...] | None:
    """Prefer keys with the SEP flag (RFC 4034, section 2.1.1), because servers replace the others unasked."""
    chosen = [key for key in keys if key.startswith("257 ")] or keys
    return canonical(filter(None, (ds_of(facts.domain, key) for key in chosen)))[:MAX_ENTRIES] or None
