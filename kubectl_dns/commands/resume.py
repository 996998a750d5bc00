"""`kubectl dns resume`: end a pause."""

import click

from kubectl_dns import output, typed_names
from kubectl_dns.options import ZONE, ConnectionOptions, connected
from kubectl_dns.zone_actions import annotate
from libdnsapi.api.names import PAUSED_ANNOTATION


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@connected
def command(connection: ConnectionOptions, zone: str) -> None:
    """Resume a Zone: waiting changes are sent to the provider."""
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        annotate(cluster, "zones", key, {PAUSED_ANNOTATION: None})
    output.say(f"Zone {'/'.join(key)} is resumed. Waiting changes are sent to the provider.")
