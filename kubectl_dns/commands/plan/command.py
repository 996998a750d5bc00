"""`kubectl dns plan`: shows what manifests would change in DNS, without changing anything."""

from collections.abc import Sequence

import click

from kubectl_dns.commands.plan import markdown, pipelines, planning
from kubectl_dns.inputs import options
from kubectl_dns.inputs.options import FILE, ConnectionOptions, connected, namespace_of
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.shared.plans import manifests, texts
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode

LIMIT = 65000
"""The maximum length of a GitHub comment, minus a margin."""


@click.command(cls=CommandWithExamples)
@click.option(
    "-f", "--filename", "files", type=FILE, multiple=True, required=True, help="File or folder; - for standard input."
)
@click.option("-R", "--recursive", is_flag=True, help="Also read subfolders.")
@click.option(
    "--old",
    type=FILE,
    multiple=True,
    metavar="PATH",
    help="The previous manifests. Objects that are missing from -f count as deleted.",
)
@click.option(
    "--prune",
    default="",
    metavar="SELECTOR",
    help="Objects with these labels count as deleted if they are missing from -f.",
)
@click.option("--dns", "ask", is_flag=True, help="Warn about new names that already exist in DNS.")
@click.option("--offline", is_flag=True, help="Use no cluster: check the manifests and compare them with --old.")
@click.option("--exit-code", is_flag=True, help="Exit with 3 if anything changes.")
@click.option("--name", default="default", show_default=True, help="Name to show in the first line of the Markdown.")
@click.option("--limit", default=LIMIT, show_default=True, help="Maximum length of the Markdown, in characters.")
@options.output("text", "markdown", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    files: tuple[str, ...],
    old: tuple[str, ...],
    recursive: bool,
    prune: str,
    ask: bool,
    offline: bool,
    exit_code: bool,
    name: str,
    limit: int,
    shape: str,
) -> int:
    """Show what manifests would change in DNS. Nothing is written.

    Each change is sent to the API server as a dry run, so you need the RBAC permission to make it. All changes are then
    judged together: a deletion frees its name, and a Zone's new rules apply. An Ingress, route, Service or DNSEndpoint
    gets a line for each record set that dnsapi would publish for it. A new, changed or deleted pipeline adds a line
    for each record set of the cluster's objects that it concerns. Changed rules of a Zone, or changed labels of a
    Namespace, add a line for each record that gets published, freezes or follows edits again. These lines never change
    the exit status.

    A line begins with + for a new record, ~ for a change, - for a deletion, or = for the adoption of an existing
    record. With !, the change would be refused; for an invalid value, the line names the file, the field and the
    correct form. With ?, the result is unknown.

    Only values that differ are shown, and another spelling is no difference. In a protected Zone, notes say which
    deletions wait or are held, and which records are taken over.

    Exit status: 0 all would be accepted; 1 something would be refused; 2 an error, or a result is unknown; 3 with
    --exit-code: all would be accepted, and there are changes.
    """
    if prune and offline:
        raise CommandError("--prune needs a cluster. With --offline, use --old")
    namespace = "default" if offline and not connection.namespace else namespace_of(connection)
    new = manifests.read(files, namespace, recursive=recursive)
    before = manifests.read(old, namespace, recursive=recursive)
    has_sources = new.endpoints or before.endpoints or manifests.source_keys(new) or manifests.source_keys(before)
    has_pipelines = pipelines.list_pipelines(new) or pipelines.list_pipelines(before)
    has_own_kinds = new.objects or new.unnamed or before.objects or (offline and new.unplanned)
    if not (has_own_kinds or has_sources or has_pipelines or new.labels):
        raise CommandError(
            f"there are no Zones, ZoneClasses, RecordSets and source objects in these files: {', '.join(files)}"
        )
    if offline:
        plan = planning.offline(new, before)
    else:
        with connection.open() as cluster:
            plan = planning.online(RememberingCluster(cluster), new, before, prune, ask=ask)
    _print(plan, shape, name, limit)
    output.say(plan.summary)
    return _choose_exit_code([change for change in plan.changes if not change.is_indirect], exit_code=exit_code)


def _print(plan: planning.Plan, shape: str, name: str, limit: int) -> None:
    if shape == "json":
        listed = [texts.as_json(change, plan.domains) for change in plan.changes]
        output.document("Plan", {"summary": texts.totals(plan.changes), "changes": listed, "notes": plan.notes})
    elif shape == "markdown":
        comment = markdown.comment(plan.changes, plan.domains, plan.notes, name, limit, notes_matter=plan.notes_matter)
        click.echo(comment, nl=False)
    else:
        for line in texts.lines(plan.changes, plan.domains):
            output.line(line[:2], output.Sign(line[2]), line[3:])
        for note in plan.notes:
            output.paragraph(note)


def _choose_exit_code(changes: Sequence[PlannedChange], *, exit_code: bool) -> ExitCode:
    verdicts = {change.verdict for change in changes}
    if PlanVerdict.REFUSED in verdicts:
        return ExitCode.NO
    if PlanVerdict.UNKNOWN in verdicts:
        return ExitCode.UNKNOWN
    if exit_code and any(change.action is not PlannedAction.NONE for change in changes):
        return ExitCode.CHANGES
    return ExitCode.DONE
