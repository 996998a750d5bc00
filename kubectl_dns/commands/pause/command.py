"""`kubectl dns pause`: change nothing at the provider for a while."""

import click

from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected
from kubectl_dns.objects.zone_actions import PAUSE, PAUSE_EFFECT, annotate
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@connected
def command(connection: ConnectionOptions, zone: str) -> None:
    """Pause a Zone: dnsapi still checks it for drift, but changes nothing at the DNS provider.

    Exit status: 0 paused; 2 an error.
    """
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        annotate(cluster, "zones", key, PAUSE)
    output.say(f"Zone {key} is paused. {PAUSE_EFFECT}")
    output.say(f"To resume: {spell_dns('resume', str(key))}")
