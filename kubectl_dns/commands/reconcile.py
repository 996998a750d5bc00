"""`kubectl dns reconcile`: compare a Zone with its provider now, and wait for the result."""

import time
from datetime import UTC, datetime

import click

from kubectl_dns import output
from kubectl_dns.claims import Document
from kubectl_dns.errors import ExitCode
from kubectl_dns.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.zone_actions import annotate, key_of, named_zone
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.states import CONDITIONS, State, summarise

PAUSE_SECONDS = 1.0


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--wait/--no-wait", "waits", default=True, show_default=True, help="Wait for the result.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait, such as 90s or 3m.")
@connected
def command(connection: ConnectionOptions, *, zone: str, waits: bool, timeout: str) -> int:
    """Compare a Zone and all its records with the provider now, and correct differences.

    Exit status: 0 compared, 1 the Zone cannot be compared, 4 timed out.
    """
    key, until = key_of(zone, connection), time.monotonic() + seconds("--timeout", timeout)
    request, called = datetime.now(UTC).isoformat(), f"Zone {zone}"
    with connection.open() as cluster:
        before = named_zone(cluster, key)
        annotate(cluster, "zones", key, {RECONCILE_REQUEST_ANNOTATION: request})
        if not waits:
            output.say(f"{called} is being compared. Differences are corrected and reported as Events.")
            return ExitCode.DONE
        while (code := verdict(before, now := cluster.get("zones", key[1], key[0]), request)) is None:
            if time.monotonic() > until:
                output.say(f"Timed out; {called} may still be compared. {_state(now)}")
                return ExitCode.TIMEOUT
            time.sleep(PAUSE_SECONDS)
    done = "was compared. Differences are corrected and reported as Events."
    output.say(f"{called} {done if code is ExitCode.DONE else 'cannot be compared.'} {_state(now)}".rstrip())
    return code


def verdict(before: Document, now: Document, request: str) -> ExitCode | None:
    """Return the exit code once it is clear, None to go on.

    A Zone that was in trouble before may just be mended: only new trouble ends the wait.
    """
    status = now.get("status") or {}
    if status.get("handledReconcileRequest") == request:
        return ExitCode.DONE
    changed = status.get("conditions") != (before.get("status") or {}).get("conditions")
    troubled = summarise(now, CONDITIONS["Zone"]).state in {State.REFUSED, State.CONFLICT, State.FAILED}
    return ExitCode.NO if changed and troubled else None


def _state(zone: Document) -> str:
    """Return why a Zone is not live, "" if it is."""
    found = summarise(zone, CONDITIONS["Zone"])
    return "" if found.state is State.LIVE else f"It is {found.state}: {found.message or 'not decided yet'}"
