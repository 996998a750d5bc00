"""`kubectl dns resume`: end a pause."""

import sys
from collections.abc import Sequence

import click

from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected
from kubectl_dns.objects.zone_actions import RESUME, annotate
from kubectl_dns.shared.deletions.resuming import WaitingChange, read_resumption
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode

SHOWN = 50


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@connected
def command(connection: ConnectionOptions, *, zone: str, yes: bool) -> int:
    """Resume a paused Zone: waiting changes are sent to the DNS provider.

    It first lists what is created, changed and deleted, and when. It warns if that overwrites a change that somebody
    made at the provider, or deletes a record in spite of its `deletion-policy`. On a terminal, it asks after a
    warning, and before any record is deleted at once.

    Exit status: 0 resumed; 1 you declined; 2 an error.
    """
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        found = read_resumption(cluster, key)
        _list_changes(found.changes)
        for line in (*found.notes, *found.warning):
            output.say(line)
        must_ask = bool(found.token or found.warning) and not yes and sys.stdin.isatty()
        if must_ask and not click.confirm("Resume anyway?", err=True):
            output.say("The Zone stays paused.")
            return ExitCode.NO
        if must_ask and read_resumption(cluster, key).token != found.token:
            raise CommandError("the waiting changes are no longer those that you saw", "Run the command again.")
        annotate(cluster, "zones", key, RESUME)
    output.say(f"Zone {key} is resumed.")
    return ExitCode.DONE


def _list_changes(changes: Sequence[WaitingChange]) -> None:
    for record, write, when in changes[:SHOWN]:
        output.say(f"  {write} {when}: {record.name}  {record.title}  {record.shown}  {record.owner}")
    if len(changes) > SHOWN:
        output.say(f"  ... {len(changes) - SHOWN} more")
