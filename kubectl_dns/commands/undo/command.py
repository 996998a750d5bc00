"""`kubectl dns undo`: the manifests that bring back an earlier state. It changes nothing itself."""

import click

from kubectl_dns.commands.undo import lookup, report
from kubectl_dns.inputs.options import FULL_NAME, NAMESPACE, ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output, yaml_output
from kubectl_dns.terminal.errors import CommandError, ExitCode


@click.command(cls=CommandWithExamples)
@click.argument("name", type=FULL_NAME, metavar="[NAME]", default="")
@click.option("--zone", default="", type=ZONE, metavar="[NAMESPACE/]ZONE", help="Look at this Zone only.")
@click.option("--since", "start", default="", metavar="WHEN", help="A duration such as 20m or 2d, or an RFC 3339 time.")
@click.option(
    "--deleted-from",
    default="",
    type=NAMESPACE,
    help="Undo only this namespace's deletions. Records that stayed at the provider without their RecordSets are "
    "adopted again.",
)
@connected
def command(connection: ConnectionOptions, *, name: str, zone: str, start: str, deleted_from: str) -> int:
    """Print the manifests that undo the last change of NAME, or all changes since a time.

    The command itself changes nothing: apply its output with `kubectl apply`. It checks the manifests in the same way
    as `plan`.

    NAME is a full name such as www.example.com, or a RecordSet: rset/OBJECT or NAMESPACE/OBJECT. For a whole Zone, give
    --zone and --since. --since alone undoes the deletions of the namespace, and NAME with --deleted-from only those at
    that name. A change that is not published yet, as in a paused or protected Zone, counts too.

    If you may not read a Zone's history, you can undo your deletions that still wait, and the last edit of each
    RecordSet.

    Exit status: 0 the manifests undo everything; 1 the history has no such change, or standard error lists further
    steps, refusals or doubts; 2 an error, or you may not read enough to find the change.
    """
    if not (name or start):
        hint = "For your deletions: undo --since 20m. For a whole Zone: undo --zone example.com --since 20m"
        raise CommandError("give NAME or --since", hint)
    if deleted_from and not start:
        raise CommandError("--deleted-from needs --since")
    namespace = namespace_of(connection)
    with connection.open() as opened:
        cluster = RememberingCluster(opened)
        found = lookup.find_undo(cluster, namespace, name=name, zone=zone, start=start, deleted_from=deleted_from)
    yaml_output.write(found.manifests)
    for line in report.describe_undo(found, output.find_output_file()):
        output.say_indented(line)
    return ExitCode.DONE if found.is_complete else ExitCode.NO
