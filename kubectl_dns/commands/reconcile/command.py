"""`kubectl dns reconcile`: compare a Zone with its provider now, and wait for the result."""

import time
from collections import Counter
from datetime import UTC, datetime

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.objects import drift, reading, zone_contents, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.states import CONDITIONS, State, summarise

PAUSE_SECONDS = 0.25
SETTLE_SECONDS = 2.0
"""Events and the statuses of RecordSets are written a moment after the status of the Zone."""
SHOWN = 50


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--wait/--no-wait", "waits", default=True, show_default=True, help="Wait for the result.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait, such as 90s or 3m.")
@connected
def command(connection: ConnectionOptions, *, zone: str, waits: bool, timeout: str) -> int:
    """Check a Zone for drift now: compare all its records with the DNS provider, and list what differed.

    Differences are corrected, unless the Zone is paused. In a zone that several clusters share, a record with other
    content is never overwritten.

    Exit status: 0 compared, or with --no-wait requested; 1 the Zone cannot be compared; 2 an error; 4 timed out.
    """
    until = time.monotonic() + seconds("--timeout", timeout)
    request = datetime.now(UTC).isoformat()
    with connection.open() as opened:
        cluster = PatientCluster(opened, until) if waits else opened
        key = typed_names.zone(cluster, zone, connection)
        before = reading.get_object(cluster, Zone, key)
        called = f"Zone {key}"
        if not waits:
            annotate(cluster, "zones", key, {RECONCILE_REQUEST_ANNOTATION: request})
            output.say(f"{called} is being compared. {drift.limits(cluster, before) or 'Events report differences.'}")
            return ExitCode.DONE

        # Count the Events before the request, so that the new ones can be told from them.
        listed, _ = zone_contents.list_record_sets(cluster, key, exact=False)
        namespaces = {claim.metadata.namespace for claim in listed}
        known, _ = drift.reported(cluster, namespaces)
        annotate(cluster, "zones", key, {RECONCILE_REQUEST_ANNOTATION: request})
        if _is_troubled(before):
            output.say(f"Waiting for {called} to recover. {_state(before)}")
        while True:
            now = reading.get_object(cluster, Zone, key)
            code = verdict(before, now, request)
            if code is not None:
                break
            if time.monotonic() > until:
                output.say(f"Timed out; {called} may still be compared. {_state(now)}")
                return ExitCode.TIMEOUT
            time.sleep(PAUSE_SECONDS)
        if code is not ExitCode.DONE:
            output.say(f"{called} cannot be compared. {_state(now)}")
            return code
        counts, all_events = _settled(cluster, namespaces, known, until)
        _report(cluster, now, set(counts - known))
    if not all_events:
        output.say("You may not read all Events, so records that were restored may be missing here.")
    return code


def _settled(
    cluster: Cluster, namespaces: set[str], counts: Counter[ObjectKey], until: float
) -> tuple[Counter[ObjectKey], bool]:
    """Return the reported drift once no more Events arrive."""
    while True:
        time.sleep(SETTLE_SECONDS)
        earlier = counts
        counts, whole = drift.reported(cluster, namespaces)
        if not any(key.namespace in namespaces for key in counts - earlier) or time.monotonic() > until:
            return counts, whole


def _report(cluster: Cluster, zone: Zone, drifted: set[ObjectKey]) -> None:
    key = zone.key
    listed, whole = zone_contents.list_record_sets(cluster, key, exact=False)
    rows = []
    for record, text in drift.differences(zone, listed, drifted):
        rows.append((record.name, record.title, str(record.owner), text))
    if rows:
        output.table(("NAME", "TYPE", "OWNER", "RESULT"), rows[:SHOWN])
    found = f"{output.count(len(rows), 'record set')} differed" if rows else "No difference was reported"
    cut = f"; the first {SHOWN} are listed" if len(rows) > SHOWN else ""
    sentences = (f"Zone {key} was compared. {found}{cut}.", drift.limits(cluster, zone), _state(zone))
    output.say(" ".join(filter(None, sentences)))
    if stalled := zone_facts.warnings(reading.get_object(cluster, Zone, key)).get(WarningReason.SIGNING_STALLED):
        output.say(f"Warning: {stalled}")
    if not whole:
        output.say(f"You may not list RecordSets in all namespaces, so only those of {key.namespace} are listed.")


def verdict(before: Zone, now: Zone, request: str) -> ExitCode | None:
    """Return the exit code once it is known, or None to keep waiting.

    A Zone that already had a problem may be about to recover, so only a new problem ends the wait.
    """
    if now.status.handled_reconcile_request == request:
        return ExitCode.DONE
    changed = now.status.conditions != before.status.conditions
    return ExitCode.NO if changed and _is_troubled(now) else None


def _is_troubled(zone: Zone) -> bool:
    found = summarise(zone.document, CONDITIONS["Zone"])
    is_unread = found.reason == Reason.PROVIDER_IDENTITY_NOT_READY or bool(zone_facts.why_unread(zone))
    return is_unread or found.state in {State.REFUSED, State.CONFLICT, State.FAILED}


def _state(zone: Zone) -> str:
    """Return what is wrong with a Zone, "" if nothing is."""
    found = summarise(zone.document, CONDITIONS["Zone"])
    if found.state is State.LIVE:
        return zone_facts.why_unread(zone)
    return f"It is {found.state}: {found.message or 'not decided yet'}"
