"""`kubectl dns migrate remove-markers`: remove ExternalDNS's TXT markers after the switch."""

import sys
import time
from collections.abc import Iterable, Sequence

import click

from kubectl_dns.commands.migrate.progress import report
from kubectl_dns.commands.migrate.progress.comparison import Comparison, compare
from kubectl_dns.commands.migrate.progress.removal import ZoneRemoval, remove
from kubectl_dns.commands.migrate.progress.results import Result
from kubectl_dns.inputs.options import ConnectionOptions, connected, seconds
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import active_passive
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.installation import pipelines
from kubectl_dns.shared.installation.pipelines import PipelineRef, annotations, status
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.names import REMOVE_MARKERS_ANNOTATION

NOT_A_MARKER = "WrittenByRecordSet"
"""The reason for a value that only looks like a marker. Leaving it in place is not a failure."""


@click.command("remove-markers")
@click.argument("pipeline", metavar="[NAMESPACE/]PIPELINE")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--dry-run", is_flag=True, help="Only show what would be removed.")
@click.option("--timeout", default="10m", show_default=True, help="How long to wait for each step, such as 90s or 3m.")
@output_option("text", "json", "yaml")
@connected
def command(connection: ConnectionOptions, *, pipeline: str, yes: bool, dry_run: bool, timeout: str, shape: str) -> int:
    """Remove the TXT markers of the owner in a pipeline's takeOver from its Zones. No other record is changed.

    Stop ExternalDNS first. Without its markers, you cannot go back to it.

    If the deletion guard holds the removal, confirm it with `kubectl dns confirm` and run this command again.

    Exit status: 0 removed, 1 refused, held, or some markers stay, 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    with connection.open() as cluster:
        ref = pipelines.find(cluster, pipeline, connection)
        request = _request(ref, ref.get(cluster))
        if not (yes or dry_run or sys.stdin.isatty()):
            raise CommandError("without a terminal, use --yes", "--dry-run shows what would be removed.")
        found = compare(cluster, ref, time.monotonic() + patience)
        begun = {
            key for key, zone in found.zones.items() if annotations(zone).get(REMOVE_MARKERS_ANNOTATION) == request
        }
        zones = [ZoneRemoval(key, one) for key, one in found.reports.items()]
        keys = [one.key for one in zones if one.due or one.key in begun]
        _check(found, [found.zones[key] for key in keys])
        _announce(found, zones, shape)
        if keys and not dry_run:
            if not (yes or begun >= set(keys) or click.confirm("Remove them at the provider?", err=True)):
                output.say("Nothing was removed.")
                return ExitCode.NO
            done = {one.key: one for one in remove(cluster, keys, request, time.monotonic() + patience)}
            zones = [done.get(one.key, one) for one in zones]
    if shape == "json":
        output.document("MarkerRemoval", _json(found, zones, dry_run=dry_run))
    else:
        _show_kept(zones)
    return ExitCode.DONE if dry_run else _conclude(found, zones)


def _request(ref: PipelineRef, pipeline: Document) -> str:
    if pipeline["spec"].get("preview"):
        hint = "Stop ExternalDNS and remove preview from the pipeline first."
        raise CommandError(f"{ref} is a preview, and still needs the markers for the switch", hint, code=ExitCode.NO)
    if not (request := pipelines.marker_request(pipeline)):
        raise CommandError(f"{ref} has no spec.takeOver, so the owner of the markers is unknown")
    return request


def _check(found: Comparison, zones: Iterable[Document]) -> None:
    for passive in filter(None, map(active_passive.explain_passive, found.zones.values())):
        raise CommandError("only the active cluster removes markers", passive, code=ExitCode.NO)
    if problems := list(report.problems(found)):
        raise CommandError("no removal was started, because the comparison is incomplete", *problems, code=found.code)
    for metadata in (zone["metadata"] for zone in zones if status(zone).get("paused")):
        name = f"{metadata['namespace']}/{metadata['name']}"
        raise CommandError(f"Zone {name} is paused", f"To resume it: {spell_dns('resume', name)}", code=ExitCode.NO)


def _announce(found: Comparison, zones: Sequence[ZoneRemoval], shape: str) -> None:
    """Explain the consequences of the removal before asking for confirmation."""
    owner, due = found.pipeline["spec"]["takeOver"]["txtOwnerId"], sum(one.due for one in zones)
    if hint := report.settings_hint(found):
        output.say(f"warning: {hint}")
    if not due:
        return
    if unmanaged := found.counts[Result.UNMANAGED]:
        output.say(
            f"No RecordSet manages {output.count(unmanaged, 'marked record')}. No record is deleted, only markers:"
        )
        for row, cells in zip(found.rows, report.identities(found)[1], strict=True):
            if row.result is Result.UNMANAGED:
                (output.say if shape == "json" else output.line)(f"  {'  '.join(filter(None, cells))}")
        if found.unlisted:
            output.say(f"  ... {found.unlisted} more")
    output.say(f"{output.count(due, 'marker')} of the owner {owner} can be removed. After that, you cannot go back.")
    output.say(f"Every ExternalDNS with the owner id {owner} must be stopped in these zones.")


def _kept(zones: Iterable[ZoneRemoval]) -> list[Document]:
    return [marker for one in zones for marker in one.report.get("kept") or ()]


def _show_kept(zones: Sequence[ZoneRemoval]) -> None:
    if kept := _kept(zones):
        cells = ((_title(one), one["reason"], one["message"]) for one in kept)
        output.table(("MARKER THAT STAYS", "REASON", "DETAIL"), cells)


def _title(marker: Document) -> str:
    return str(marker["name"]) + (f" ({marker['setIdentifier']})" if marker.get("setIdentifier") else "")


def _json(found: Comparison, zones: Sequence[ZoneRemoval], *, dry_run: bool) -> Document:
    return {
        "pipeline": found.ref.as_json(),
        "dryRun": dry_run,
        "markers": found.total("count"),
        "left": sum((one.report or found.reports[one.key])["count"] for one in zones),
        "kept": _kept(zones),
        "heldZones": ["/".join(one.key) for one in zones if one.is_held and not one.is_done],
        "unmanaged": [row.as_json() for row in found.rows if row.result is Result.UNMANAGED],
        "unmanagedCount": found.counts[Result.UNMANAGED],
    }


def _conclude(found: Comparison, zones: Sequence[ZoneRemoval]) -> ExitCode:
    if unfinished := [one for one in zones if not one.is_done]:
        for one in unfinished:
            name = "/".join(one.key)
            confirm = spell_dns("confirm", name)
            held = f"Zone {name} holds the deletions, because there are unusually many. Confirm them: {confirm}"
            late = f"Timed out; Zone {name} continues the removal. {one.report.get('waiting', '')}".rstrip()
            output.say(held if one.is_held else late)
        output.say(f"Then run this command again. To cancel, remove the Zone's annotation {REMOVE_MARKERS_ANNOTATION}.")
        return ExitCode.NO if all(one.is_held for one in unfinished) else ExitCode.TIMEOUT
    left = sum(one.report["count"] for one in zones)
    if (removed := found.total("count") - left) > 0:
        output.say(f"{output.count(removed, 'marker')} removed.")
    output.say(f"This owner has {output.count(left, 'marker') if left else 'no markers'} left.")
    return ExitCode.DONE if left == sum(marker["reason"] == NOT_A_MARKER for marker in _kept(zones)) else ExitCode.NO
