"""`kubectl dns export`: a backup of a Zone, as manifests or in another tool's format."""

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.export import backup
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import grants, reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.meta import ObjectKey


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--unmanaged", is_flag=True, help="Add the records that no RecordSet owns. Not for manifests.")
@output_option("manifests", "bind", "octodns", "json", "csv", "tsv")
@connected
def command(connection: ConnectionOptions, zone: str, shape: str, *, unmanaged: bool) -> None:
    """Write a backup of a Zone on standard output.

    The format `manifests` has the Zone and its RecordSets with `adoption`, so `kubectl apply` restores them in another
    cluster. The other formats have only the records, and `kubectl dns import` reads them again.

    A record set that BIND or octoDNS cannot load, such as one with a routing policy, becomes a comment that only
    `import` reads. Standard error names these record sets, those that are left out, and those that are not Live.

    To change many records, export csv or tsv, edit the table, and `import` it. A team that may not read the Zone gets
    the records of its namespace. Whoever may read the Zone gets those of all namespaces, even with --namespace.

    Exit status: 0 written, even if something is left out; 2 an error.
    """
    if unmanaged and shape == "manifests":
        importing = spell_dns("import", zone=zone, namespace=connection.namespace)
        message = f"--unmanaged needs -o bind, octodns or json. For manifests, run: {importing}"
        raise click.UsageError(message)
    with connection.open() as opened:
        cluster = RememberingCluster(opened)
        key = _find_zone(cluster, zone, connection)
        found = backup.read(cluster, key, shape, unmanaged=unmanaged, find_team=lambda: namespace_of(connection))
    if connection.namespace and connection.namespace != key.namespace:
        found = backup.note_other_namespaces(found, connection.namespace)
    show(found)


def _find_zone(cluster: Cluster, text: str, connection: ConnectionOptions) -> ObjectKey:
    """Find the Zone in --namespace, or else among those that give this namespace a grant."""
    key = typed_names.zone(cluster, text, connection)
    team = connection.namespace
    if key.namespace != team or reading.find_readable(cluster, Zone, key) is not None:
        return key
    elsewhere = typed_names.find_zone(cluster, text, team)
    return elsewhere if elsewhere in grants.read_domains(cluster, [team]) else key


def show(found: backup.Backup) -> None:
    """Print a backup as UTF-8, and its summary on standard error."""
    click.echo(found.text.encode(), nl=False)
    for note in found.notes:
        output.say(str(note))
