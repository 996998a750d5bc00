"""`kubectl dns confirm`: confirm deletions that are held because they are many, or wait in a protected Zone."""

import sys
from collections.abc import Sequence

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import FULL_NAME, ZONE, ConnectionOptions, connected
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.choices import ONLY_HELP, count_namespaces
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.shared.deletions import parts
from kubectl_dns.shared.deletions.deletions import Deletions, read_only
from kubectl_dns.shared.deletions.reviews import Confirmation, confirmation, review_part
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WaitCause

SHOWN = 20
_ONLY_HELD = {WaitCause.CONFIRMATION, WaitCause.ZONE_NAMESPACE}


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.argument("name", metavar="[NAME]", type=FULL_NAME, required=False)
@click.option("--only", multiple=True, metavar="NAMESPACE|NAME", help=ONLY_HELP)
@click.option(
    "--release-rest",
    is_flag=True,
    help="End the hold of the other deletions. Their records are deleted after a new delay.",
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation; requires --held or NAME.")
@click.option("--held", "token", default="", metavar="TOKEN", help="The confirmation token that --dry-run has shown.")
@click.option("--dry-run", is_flag=True, help="Only list the deletions.")
@click.option("--all", "everything", is_flag=True, help="List all record sets.")
@output_option("text", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    zone: str,
    name: str | None,
    only: tuple[str, ...],
    release_rest: bool,
    yes: bool,
    token: str,
    dry_run: bool,
    everything: bool,
    shape: str,
) -> int:
    """Confirm held or waiting deletions of a Zone. The records are then deleted at the DNS provider.

    When unusually many records of a Zone are deleted, dnsapi holds the deletions until the Zone's owner confirms them.
    In a protected Zone, each deletion also waits for a delay, and a confirmation ends that too. With NAME, a full name
    such as www.example.com, the command ends only the delay of that name. It then confirms no held deletion.

    With --only, the other deletions stay held. Add --release-rest to end their hold too: they wait the Zone's delay
    again, at least five minutes, and are then deleted. --only also deletes the chosen records that a pipeline has kept
    after their namespace was deleted.

    The list shows the values of the RecordSets. Unless the Zone is protected, a record that somebody has edited at the
    provider is deleted too.

    In a script, first run --dry-run, which shows a confirmation token. Then use --yes --held TOKEN. The token is only
    valid for the deletions that --dry-run has shown. With --only or --release-rest, it stays valid while teams delete
    more records, and those later deletions stay held.

    Exit status: 0 confirmed or listed, or nothing waits; 1 you declined, or these deletions cannot be confirmed
    with NAME or --only; 2 an error, such as an outdated token; 4 timed out.
    """
    is_partial = bool(only) or release_rest
    _check_name(name, is_partial=is_partial)
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        part = None
        released: list[ClaimedRecord] = []
        if is_partial:
            stored = reading.get_object(cluster, Zone, key)
            part = parts.read_part(cluster, stored, read_only(only, stored), token, releases=release_rest)
            found = review_part(cluster, stored, part)
            released = claims.describe_records(part.released.values(), claims.index_domains([stored]))
        else:
            found = confirmation(cluster, key, name or "")

        going = found.deletions
        if going.count and zone not in {key.name, str(key)}:
            output.say(f"{zone} is Zone {key}.")
        _show(found, released, key, shape, everything=everything)
        for note in found.notes:
            output.say(note)
        if dry_run or not (going.count or released):
            return ExitCode.DONE

        if not _is_agreed(going, len(released), token, yes=yes, is_named=bool(name)):
            output.say("Nothing was confirmed.")
            return ExitCode.NO
        _submit(cluster, key, part or going)
    rest = f", {len(released)} released" if released else ""
    output.say(f"{output.count(going.count, 'deletion')} confirmed{rest}.")
    return ExitCode.DONE


def _check_name(name: str | None, *, is_partial: bool) -> None:
    if name == "":
        raise CommandError("NAME is empty", "To confirm all deletions, leave it out.")
    if name and is_partial:
        raise CommandError("NAME does not go with --only or --release-rest", f"Write --only {name}.")


def _submit(cluster: Cluster, key: ObjectKey, agreed: parts.Part | Deletions) -> None:
    if isinstance(agreed, Deletions):
        annotate(cluster, "zones", key, agreed.annotations)
    else:
        parts.submit_part(cluster, key, agreed)


def _show(
    found: Confirmation, released: Sequence[ClaimedRecord], zone: ObjectKey, shape: str, *, everything: bool
) -> None:
    going = found.deletions
    if shape == "json":
        fields = {
            "zone": str(zone),
            "token": going.token,
            "since": going.since,
            "count": going.count,
            "recordSets": [record.as_json() for record in found.records],
            "namespaces": count_namespaces(going.record_sets),
            "released": [record.as_json() for record in released],
        }
        output.document("HeldDeletions", fields)
        return
    if going.count or released:
        state = f"held since {going.since}" if going.since else "waiting"
        output.line(f"{output.count(going.count, 'deletion')} {state}, token {going.token}")
    _list_records(found.records, everything=everything)
    if released:
        output.line(f"{output.count(len(released), 'deletion')} to release")
        _list_records(released, everything=everything)


def _list_records(records: Sequence[ClaimedRecord], *, everything: bool) -> None:
    shown = records if everything else records[:SHOWN]
    for record in shown:
        has_own_cause = record.due_at and record.summary.waits_for not in _ONLY_HELD
        why = f"  {record.summary.message}" if has_own_cause else ""
        output.line(f"  {record.name}  {record.title}  {', '.join(record.values)}  {record.owner}{why}".rstrip())
    if len(shown) < len(records):
        output.line(f"  ... {len(records) - len(shown)} more (--all)")
    if any(record.due_at and record.summary.waits_for == WaitCause.SUCCESSOR for record in records):
        output.say("After a confirmation, a record no longer stays for a blocked RecordSet of another namespace.")


def _is_agreed(going: Deletions, released: int, token: str, *, yes: bool, is_named: bool) -> bool:
    """Return True if the user confirms exactly these deletions."""
    if token and token != going.token:
        raise CommandError(
            "the token is wrong, or the held deletions have changed since it was shown",
            "Look at them again with --dry-run.",
        )
    if yes:
        if not (token or is_named):
            raise CommandError("--yes needs --held TOKEN, so that only what you have seen is deleted")
        return True
    if not sys.stdin.isatty():
        raise CommandError(f"without a terminal, use --yes{'' if is_named else ' --held TOKEN'}")
    later = f" now, and {released} more after their delay" if released else ""
    what = "this record set" if going.count == 1 else f"these {going.count} record sets"
    return click.confirm(f"Delete {what} at the provider{later}?", err=True)
