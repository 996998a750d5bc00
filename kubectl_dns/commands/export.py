"""`kubectl dns export`: a backup of a Zone, as manifests or in another tool's format."""

import click

from kubectl_dns.exports import backup
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.terminal import output


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--unmanaged", is_flag=True, help="Add the records that no RecordSet owns. Not for manifests.")
@output_option("manifests", "bind", "octodns", "json")
@connected
def command(connection: ConnectionOptions, zone: str, shape: str, *, unmanaged: bool) -> None:
    """Write a backup of a Zone on standard output.

    Manifests are the Zone and its RecordSets with `adoption`: `kubectl apply` restores them in another cluster. The
    other formats have only the records, and `kubectl dns import` reads them again. A record set that BIND or
    octoDNS cannot load, such as one with a routing policy, becomes a comment for `import`. Standard error names these,
    all that are left out, and those that are not Live.
    """
    if unmanaged and shape == "manifests":
        message = f"--unmanaged needs -o bind, octodns or json. For manifests, run: kubectl dns import --zone {zone}"
        raise click.UsageError(message)
    with connection.open() as cluster:
        found = backup.read(cluster, typed_names.zone(cluster, zone, connection), shape, unmanaged=unmanaged)
    show(found)


def show(found: backup.Backup) -> None:
    """Print a backup as UTF-8, and its summary on standard error."""
    click.echo(found.text.encode(), nl=False)
    for note in found.notes:
        output.say(note)
