"""`kubectl dns migrate status`: what a pipeline takes over from ExternalDNS, name by name."""

import time

import click

from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.commands.migrate.progress import report
from kubectl_dns.commands.migrate.progress.comparison import compare
from kubectl_dns.inputs.options import ConnectionOptions, connected, seconds
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.shared.installation import pipelines
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output


@click.command("status", cls=CommandWithExamples)
@click.argument("pipeline", metavar="[NAMESPACE/]PIPELINE")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait, such as 90s or 3m.")
@click.option("--all", "everything", is_flag=True, help="List every row, instead of one line for similar rows.")
@output_option("text", "json", "yaml")
@connected
def command(connection: ConnectionOptions, *, pipeline: str, timeout: str, everything: bool, shape: str) -> int:
    """Compare a pipeline with the DNS provider now, and list what the switch from ExternalDNS does to each record.

    A record is taken over as it is, corrected, created, left to another ExternalDNS owner id, no longer managed, or
    blocked. After the switch, the list shows what dnsapi manages and what it does not, and how to take over records
    without a marker. A marker is ExternalDNS's TXT ownership record.

    PIPELINE is a DNSProvider or ClusterDNSProvider. You need the RBAC permission to annotate its Zones.

    Exit status: 0 no DNS answer would change (a TTL may); 2 an error, or something cannot be compared; 3 an answer
    would change, or the switch has left out a record without a marker; 4 timed out.
    """
    until = time.monotonic() + seconds("--timeout", timeout)
    with connection.open() as cluster:
        ref = pipelines.find(PatientCluster(cluster, until), pipeline, connection)
        found = compare(cluster, ref, until)
    if shape == "json":
        output.document("MigrationStatus", report.as_json(found))
    else:
        report.show(found, everything=everything)
    return found.code
