"""`kubectl dns set`: replace, add or remove values of a RecordSet, or change its TTL."""

from contextlib import suppress
from dataclasses import replace
from functools import partial

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.set import edit, selection
from kubectl_dns.inputs.options import FULL_NAME, ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.edits import additions, placement, progress, results, run, writers
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.status.states import State

RETRIES = 20
"""How often --add and --remove begin again because somebody else has written first."""


@click.command(cls=CommandWithExamples)
@click.argument("name", type=FULL_NAME)
@click.argument("words", nargs=-1, metavar="TYPE [VALUE]...")
@click.option(
    "--add", is_flag=True, help="Add the VALUEs to the old ones. Merges SPF policies, and creates a missing record."
)
@click.option("--remove", is_flag=True, help="Remove only these values, or these senders from the SPF policy.")
@click.option("--ttl", default="", help="Seconds, or a time such as 1h. Default: the TTL stays.")
@click.option("--zone", default="", type=ZONE, metavar="NAMESPACE/ZONE", help="The Zone, if several have the record.")
@results.options
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    name: str,
    words: tuple[str, ...],
    ttl: str,
    zone: str,
    add: bool,
    remove: bool,
    **shared: object,
) -> int:
    """Change the values or the TTL of a record.

    NAME is a full DNS name or rset/OBJECT. The VALUEs are written as for `create`. Without --add or --remove, they
    replace all old values. With --ttl and no VALUE, only the TTL changes.

    Exit status: 0 saved or unchanged, and with --wait also live without a problem; 1 no such record, refused, in
    conflict or not confirmed, somebody else has changed it, or --wait does not help; 2 an error; 4 timed out.
    """
    options = results.read_options(shared)
    request = selection.read(name, words, namespace_of(connection), ttl, zone)
    if add or remove:
        if (add and remove) or not request.values:
            raise CommandError("give either --add or --remove, and at least one VALUE")
        request = replace(request, mode="add" if add else "remove")
    with connection.open() as cluster:
        for _ in range(RETRIES if add or remove else 0):
            with suppress(results.OvertakenError):
                return _write_record(cluster, request, options)
        return _write_record(cluster, request, options)


def _write_record(cluster: Cluster, request: selection.Request, options: results.WriteOptions) -> ExitCode:
    try:
        return _edit_record(cluster, request, options)
    except selection.AbsentError:
        zone = placement.ZoneOptions(request.namespace, request.zone)
        addition = additions.Addition(partial(edit.is_applied, request.name, request), sets_ttl=bool(request.ttl))
        return run.create_record(cluster, edit.plan_first(request), zone, options, addition=addition)


def _edit_record(cluster: Cluster, request: selection.Request, options: results.WriteOptions) -> ExitCode:
    claim, record = selection.find_record_set(cluster, request)
    change = edit.plan_edit(claim, record.name, request)
    if request.mode == "add":
        additions.check_keeps_unmanaged(cluster, change.result, record.name)
    results.warn_of(change.adjustments)
    if change.fields:
        claim = edit.submit(cluster, change, options)

    shape = options.shape
    result = ("changed" if change.fields else "unchanged") + results.DRY_RUNS[options.dry_run]
    is_live_already = not change.fields and record.summary.state is State.LIVE
    is_over = options.dry_run != "none" or (is_live_already and not options.wait)
    if is_over or shape in {None, "name"}:
        results.show(claim, shape, result)
    _print_change(change, shape)
    if is_over:
        return ExitCode.DONE

    pipeline = writers.reverting_pipeline(change.claim)
    way_back = "" if pipeline else change.spell_way_back(request)
    if way_back:
        output.say(f"To take it back: {way_back}")
    has_edit = partial(edit.is_applied, record.name, request)
    claim, outlook = progress.follow(
        cluster, claim, record.name, options, is_new=False, writer=pipeline, has_edit=has_edit
    )
    if shape in {"json", "yaml"}:
        results.show(claim, shape, result)
    return results.conclude(claim, outlook, f"{record.name} {record.title} in Zone {record.zone}", wait=options.wait)


def _print_change(change: edit.Edit, shape: str | None) -> None:
    """Print the old and the new content, and the notes. With -o, standard output has only the object."""
    if change.fields:
        write = output.say if shape else output.line
        write(f"  old: {_describe_content(change.claim)}")
        write(f"  new: {_describe_content(change.result)}")
    if change.combined:
        for note in change.combined.notes:
            output.say(f"  note: {note}")


def _describe_content(claim: RecordSet) -> str:
    texts = claims.list_values(claim) or ("no values",)
    return ", ".join([*texts, "no TTL" if claim.spec.ttl is None else f"TTL {claim.spec.ttl}"])
