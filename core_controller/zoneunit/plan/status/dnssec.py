"""Warns a Zone of a broken or missing chain of trust, and of signing that needs a person."""

from collections.abc import Iterable, Iterator

from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.status.undelegated import list_reports_about
from libdnsapi.api.dns.fields.dnssec import DNSSECStatus
from libdnsapi.api.dns.zone import ZONES, Zone, ZoneStatus
from libdnsapi.api.meta import reference_to
from libdnsapi.api.provider_table import lacks_signing_reports
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.dnssec import SIGNED, SigningCause, SigningState
from libdnsapi.rules.warnings.advice import Advice
from libdnsapi.rules.zones.children import has_wrong_ds, with_vanity_servers


def signing_advice(zone: Zone, status: ZoneStatus, above: Iterable[Zone]) -> Iterator[Advice]:
    """Yield the warnings about DNSSEC. They tell only what public DNS shows of the Zones `above`."""
    domain = zone.spec.domain_name
    signing = status.dnssec
    servers = with_vanity_servers(status.name_servers, zone.spec.dnssec)
    reports = list_reports_about(domain, above)
    if any(has_wrong_ds(report, servers, signing) for _, report in reports):
        yield wrong_ds(domain)
    if signing is not None and _is_stalled(zone, signing):
        yield Advice(WarningReason.SIGNING_STALLED, signing.message)

    if not _stays_unsigned(zone, signing):
        return
    for parent, report in reports:
        has_ds = report.dnssec is not None and bool(report.dnssec.ds)
        if is_signed(parent) and report.reaches(servers) and not has_ds:
            yield Advice(
                WarningReason.INSECURE_DELEGATION,
                f"{parent.spec.domain_name} is signed, but has no DS for {domain}, so resolvers cannot validate it. "
                + _advise_signing(zone),
            )
            return


def _advise_signing(zone: Zone) -> str:
    """Return the step that is left for an unsigned child."""
    if lacks_signing_reports(zone.spec.provider.name):
        return "Sign the zone at its provider, and add a DS RecordSet with rdata.values to the parent."
    if zone.spec.dnssec is None:
        return "Give this Zone spec.dnssec, and add a DS RecordSet with rdata.fromZone to the parent."
    step = "Turn on its signing" if zone.spec.dnssec.state is None else "Set spec.dnssec.state to Signed"
    return f"{step}. The parent needs a DS RecordSet with rdata.fromZone, unless it has one."


def _is_stalled(zone: Zone, signing: DNSSECStatus) -> bool:
    """Return True if signing fails or waits for a person. Without `spec.dnssec`, only serving together counts."""
    if signing.state == SigningState.FAILING:
        return True
    wait = signing.waits_for
    if wait is None or not wait.needs_person:
        return False
    return zone.spec.dnssec is not None or wait.cause == SigningCause.TOGETHER


def _stays_unsigned(zone: Zone, signing: DNSSECStatus | None) -> bool:
    if zone.spec.dnssec is not None and zone.spec.dnssec.state == SIGNED:
        return False
    return signing is None or signing.state == SigningState.UNSIGNED


def signing_events(zone: Zone, status: ZoneStatus) -> Iterator[EmitEvent]:
    """Yield an Event if the state of signing or the offered DS has changed. A first report without keys is no news."""
    old = zone.status.dnssec
    new = status.dnssec
    if new is None:
        return
    if old is None and not new.keys:
        return
    if old is not None and (old.state, old.ds) == (new.state, new.ds):
        return
    ds = f" DS: {', '.join(new.ds)}" if new.ds and new.state == SigningState.READY else ""
    message = f"DNSSEC is {new.state}. {new.message}{ds}"
    fails = new.state == SigningState.FAILING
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
