"""Notices that a key is gone whose DS a registrar may have. Below a parent Zone, its report decides instead. Pure."""

from collections.abc import Sequence

from libdnsapi.api.dns.fields.dnssec import MAX_ENTRIES, SigningReport
from libdnsapi.api.status.dnssec import REGISTRY_TTL
from libdnsapi.api.status.dnssec import SigningCause as Cause
from libdnsapi.api.status.dnssec import SigningState as State
from libdnsapi.dns.dnssec import canonical, ds_of, fits
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, changed, make_token, with_state


def track_lost_keys(facts: Facts, stored: SigningReport, report: SigningReport) -> SigningReport:
    """Return the new report. It is Failing, with `lost_at`, until the key is back or a person confirms the DS."""
    lost_ds = None if facts.reports else _find_lost_ds(facts, stored)
    if not lost_ds:
        return changed(report, lost_at=None)

    # Each further loss gets a new token, so that the confirmation of an earlier one does not cover it.
    lost_at = stored.lost_at
    keeps_all_keys = set(stored.keys or ()) <= set(report.keys or ())
    if lost_at is None or not keeps_all_keys:
        lost_at = facts.now
    token = make_token(report, lost_at)
    new_ds = _choose_new_ds(facts)
    if facts.ds_removed == token:
        return changed(report, lost_at=None, registrar_ds=None, ds=new_ds)

    report = changed(report, lost_at=lost_at, registrar_ds=lost_ds, until=None, was_ready=None)
    if new_ds:  # it ends an outage, so it waits for no cache
        return with_state(changed(report, ds=new_ds, ds_ttl=None), State.FAILING, Cause.NEW_DS, token)
    return with_state(report, State.FAILING, Cause.LOST_KEY, token)


def remember_registrar_ds(facts: Facts, stored: SigningReport, report: SigningReport) -> SigningReport:
    """Return the report with the DS that a registrar may have although none is offered.

    Without it, the loss of that key would raise no alarm.
    """
    if facts.reports or report.ds:
        return changed(report, registrar_ds=None)  # the parent Zone's report or `ds` shows the DS
    if not facts.may_sign or _ends_in_order(facts, report):
        return changed(report, registrar_ds=None)

    earlier = stored.registrar_ds or stored.ds
    if earlier or _may_have_unoffered_ds(facts, stored, report):
        return changed(report, registrar_ds=_compute_ds(facts, facts.seen.keys) or earlier)
    return report


def _ends_in_order(facts: Facts, report: SigningReport) -> bool:
    """Return True if the keys are about to go on purpose, which must raise no alarm."""
    if report.stopping:
        return True
    # The CDS of a watched zone announces the end. That does not count while the provider still finds the DS.
    return facts.wanted is None and facts.seen.deletes_ds and not facts.seen.parent_has_ds


def _may_have_unoffered_ds(facts: Facts, stored: SigningReport, report: SigningReport) -> bool:
    """Return True if a registrar may have a DS that it did not get from `status.dnssec.ds`."""
    # Serving together needs unsigned zones. There the first read may come only because signing has just begun.
    if stored.keys is None and not facts.serves_together:
        return True  # the zone was signed at the first read
    if report.waits_for is not None and report.waits_for.cause == Cause.CDS:
        return True  # the zone has settled without a CDS, so its owner may have made the DS from the key
    # The provider finds a DS, or has refused to stop signing because of one.
    return facts.seen.parent_has_ds or bool(report.was_refused)


def _find_lost_ds(facts: Facts, stored: SigningReport) -> tuple[str, ...] | None:
    """Return a DS that a registrar may have, and whose key is gone."""
    if facts.may_sign and not facts.seen.keys:
        # The provider may only hide its keys, so this read neither begins nor ends an alarm.
        return stored.registrar_ds if stored.lost_at else None

    for ds in (stored.registrar_ds, stored.ds):
        if ds and not facts.fits(ds):
            return ds

    # Today's DS fits. But soon after a key was added, the registrar or a resolver may still have a DS with only the
    # old key. In an orderly rollover, the old key first leaves the CDS, or outlives that DS.
    if stored.key_added_at is None or stored.key_added_at + REGISTRY_TTL <= facts.now:
        return None
    gone = set(stored.keys or ()).difference(facts.seen.keys)
    # A retired key has left `ds` already, but the registrar need not have followed yet.
    retired = [key for key in gone if facts.is_retired(ds_of(facts.domain, key))]
    if retired:
        return _compute_ds(facts, retired)
    offered = [key for key in gone if fits(facts.domain, stored.ds, [key])]
    return _compute_ds(facts, offered)


def _choose_new_ds(facts: Facts) -> tuple[str, ...] | None:
    """Return the DS that should replace the lost one. None: the registrar should have no DS."""
    seen = facts.seen
    if facts.wanted is False or seen.deletes_ds:
        return None  # signing is about to stop
    if facts.serves_together or seen.failure:
        return None  # with a DS, resolvers would refuse the other provider's answers, or expired signatures
    if facts.fits(seen.ds):
        return canonical(seen.ds)[:MAX_ENTRIES]
    return _compute_ds(facts, seen.keys)


def _compute_ds(facts: Facts, keys: Sequence[str]) -> tuple[str, ...] | None:
    """Prefer keys with the SEP flag (RFC 4034, section 2.1.1), because servers replace the others unasked."""
    chosen = [key for key in keys if key.startswith("257 ")] or keys
    return canonical(filter(None, (ds_of(facts.domain, key) for key in chosen)))[:MAX_ENTRIES] or None
