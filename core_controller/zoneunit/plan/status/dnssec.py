"""Warns a Zone of a broken or missing chain of trust, and of signing that needs a person."""

from collections.abc import Iterable, Iterator

from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.status.undelegated import current_reports
from libdnsapi.api._dnssec import SIGNED, SigningCause, SigningState
from libdnsapi.api.dns.zone import ZONES, Zone, ZoneStatus
from libdnsapi.api.meta import reference_to
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._child_zones import has_wrong_ds, with_vanity_servers
from libdnsapi.dns.advice import Advice


def signing_advice(zone: Zone, status: ZoneStatus, above: Iterable[Zone]) -> Iterator[Advice]:
    """Yield the warnings about DNSSEC. They tell only what public DNS shows of the Zones `above`."""
    domain, signing = zone.spec.domain_name, status.dnssec
    servers = with_vanity_servers(status.name_servers, zone.spec.dnssec)
    reports = [(one, each) for one in above for each in current_reports(one) if each.domain_name == domain]
    if any(has_wrong_ds(report, servers, signing) for _, report in reports):
        yield wrong_ds(domain)
    wait = signing.waits_for if signing else None
    is_stalled = wait and wait.needs_person and (zone.spec.dnssec or wait.cause == SigningCause.TOGETHER)
    if signing is not None and (is_stalled or signing.state == SigningState.FAILING):
        yield Advice(WarningReason.SIGNING_STALLED, signing.message)
    is_asked = zone.spec.dnssec is not None and zone.spec.dnssec.state == SIGNED
    is_unsigned = not is_asked and (signing is None or signing.state == SigningState.UNSIGNED)
    without_ds = (one for one, each in reports if each.reaches(servers) and not (each.dnssec and each.dnssec.ds))
    if is_unsigned and (parent := next(filter(is_signed, without_ds), None)):
        yield Advice(
            WarningReason.INSECURE_DELEGATION,
            f"{parent.spec.domain_name} is signed, but has no DS for {domain}, so resolvers cannot validate it. "
            "Give this Zone spec.dnssec, and add a DS RecordSet with rdata.fromZone to the parent.",
        )


def signing_events(zone: Zone, status: ZoneStatus) -> Iterator[EmitEvent]:
    """Yield an Event if the state of signing or the offered DS has changed. A first report without keys is no news."""
    old, new = zone.status.dnssec, status.dnssec
    if new is not None and ((old.state, old.ds) != (new.state, new.ds) if old else new.keys):
        ds = f" DS: {', '.join(new.ds)}" if new.ds and new.state == SigningState.READY else ""
        message, fails = f"DNSSEC is {new.state}. {new.message}{ds}", new.state == SigningState.FAILING
        yield EmitEvent(reference_to(ZONES, zone), warning=fails, reason="SigningChanged", message=message)


def is_signed(zone: Zone | None) -> bool:
    """Return True if a Zone is watched, and has keys."""
    return zone is not None and zone.status.dnssec is not None and bool(zone.status.dnssec.keys)


def wrong_ds(domain: str) -> Advice:
    """Return the warning for a child Zone, and for the RecordSet of its DS."""
    return Advice(
        WarningReason.DS_MISMATCH,
        f"The published DS of {domain} fits no key of its Zone, so validating resolvers answer SERVFAIL. Sign with "
        "the old key again, or correct or delete the DS.",
    )
