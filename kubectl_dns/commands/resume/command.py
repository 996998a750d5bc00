"""`kubectl dns resume`: end a pause."""

import sys

import click

from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected
from kubectl_dns.objects.zone_actions import RESUME, annotate
from kubectl_dns.shared.deletions.reviews import resumption
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@connected
def command(connection: ConnectionOptions, *, zone: str, yes: bool) -> int:
    """Resume a paused Zone: waiting changes are sent to the DNS provider.

    It warns if a deleted RecordSet has the annotation `deletion-policy`, but its record would be deleted anyway. On a
    terminal, it then asks.

    Exit status: 0 resumed; 1 you declined; 2 an error.
    """
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        found = resumption(cluster, key)
        for line in found.warning:
            output.say(line)
        if found.warning and not yes and sys.stdin.isatty() and not click.confirm("Resume anyway?", err=True):
            output.say("The Zone stays paused.")
            return ExitCode.NO
        annotate(cluster, "zones", key, RESUME)
    output.say(f"Zone {key} is resumed. {found.effect}")
    return ExitCode.DONE
