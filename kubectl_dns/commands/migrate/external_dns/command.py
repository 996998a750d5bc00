"""`kubectl dns migrate external-dns`: the pipeline that replaces an ExternalDNS. Nothing is written to the cluster."""

from typing import Any

import click

from kubectl_dns.commands.migrate.external_dns.request import BLANK, CHARTS, Request
from kubectl_dns.commands.migrate.external_dns.run import run
from kubectl_dns.inputs.options import FILE, NAMESPACE, ZONE, ConnectionOptions, check_namespace, connected
from kubectl_dns.shared.accounts import rebuilds
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal.errors import CommandError


def _pairs(ctx: click.Context, param: click.Parameter, given: tuple[str, ...]) -> dict[str, list[str]]:
    """Return the values of each name. The error does not repeat the text, which may be a secret."""
    found: dict[str, list[str]] = {}
    for text in given:
        name, equals, value = text.partition("=")
        if not equals or not name:
            raise click.BadParameter(f"write {param.metavar}", ctx, param)
        found.setdefault(name.removeprefix("--"), []).append(value)
    return found


@click.command("external-dns", cls=CommandWithExamples)
@click.argument("deployments", nargs=-1, metavar="[[NAMESPACE/]DEPLOYMENT]...")
@click.option(
    "-f",
    "--filename",
    "files",
    type=FILE,
    multiple=True,
    help="Read a manifest, Helm values, HelmRelease or Application (- for standard input); can be given several times.",
)
@click.option("--chart", type=click.Choice(CHARTS), help="The chart that the values are for. Default: detected.")
@click.option(
    "--var",
    "variables",
    multiple=True,
    callback=_pairs,
    metavar="NAME=VALUE",
    help="The value of a variable in ExternalDNS's settings that cannot be read; can be given several times.",
)
@click.option(
    "--set",
    "flags",
    multiple=True,
    callback=_pairs,
    metavar="FLAG=VALUE",
    help="Translate as if ExternalDNS had this value for a flag; FLAG= removes the flag. Can be given several times.",
)
@click.option(
    "--aws-account-id", "aws_account_ids", multiple=True, metavar="ID", help="The AWS account, if no role names it."
)
@click.option("--name", default="", help="The name of the ClusterDNSProvider. Default: that of the Deployment.")
@click.option(
    "--zone",
    "zones",
    type=ZONE,
    multiple=True,
    metavar="NAMESPACE/NAME",
    help="Publish into this existing Zone; can be given several times. Default: the controller creates Zones.",
)
@click.option(
    "--witness",
    "witnesses",
    multiple=True,
    metavar="DOMAIN=NAME/TYPE",
    help="For a webhook provider: a zone, and a record in it that you manage yourself. dnsapi trusts only lists of "
    "records that include it. Can be given several times.",
)
@click.option("--protect", is_flag=True, hidden=True, expose_value=False)  # Scripts have it. It is always on.
@click.option("--rebuildable", is_flag=True, help=rebuilds.HELP)
@click.option("--create-zones", is_flag=True, help="Create Zones even if Zones for the same domains exist.")
@click.option(
    "--pipeline-namespace",
    type=NAMESPACE,
    default="",
    help="The namespace of the pipeline's Zones and Secret. Default: that of dnsapi.",
)
@click.option(
    "--values-file", type=click.Path(dir_okay=False), help="Write the values for dnsapi's chart to this file."
)
@click.option("--offline", is_flag=True, help="Read only the files. Do not connect to a cluster.")
@connected
def command(connection: ConnectionOptions, **options: Any) -> int:  # noqa: ANN401 — click hands over one argument an option
    """Print a ClusterDNSProvider for each ExternalDNS, as a preview that changes no record.

    It reads running Deployments: those that you name, or all that it finds. With --filename it reads files instead.

    The pipeline's Zones are protected. Of the names with a label that begins with _, such as _acme-challenge.shop, they
    admit only those that objects in the cluster or in the files ask for today.

    A report on standard error says how each flag was translated, and names the chart values, the missing permissions
    and the next steps. No secret is printed.

    If something is missing, the report ends with the command to run next. With several Deployments, you can give --set,
    --var, --witness, --zone or --aws-account-id to only one of them: write `DEPLOYMENT:` before the value.

    Exit status: 0 translated; 1 an installation cannot be translated, dnsapi could publish more than ExternalDNS did,
    or an upgrade of dnsapi has not finished; 2 an error.
    """
    request = Request(namespace=connection.namespace, **options)
    if blanks := dict.fromkeys([*BLANK.findall(str(connection.flags)), *request.blanks]):
        raise CommandError(f"the command still has blanks: replace {', '.join(blanks)}")
    check_namespace("--pipeline-namespace", request.pipeline_namespace)
    return run(connection, request)
