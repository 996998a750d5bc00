"""`kubectl dns migrate remove-markers`: remove ExternalDNS's TXT markers after the switch."""

import sys
import time
from collections.abc import Iterable, Sequence
from itertools import chain

import click

from kubectl_dns.client.cluster import Document
from kubectl_dns.client.patience import with_patience
from kubectl_dns.commands.migrate.progress import report
from kubectl_dns.commands.migrate.progress.comparison import Comparison, compare
from kubectl_dns.commands.migrate.progress.removal import ZoneRemoval, read_report, remove
from kubectl_dns.commands.migrate.progress.results import Result
from kubectl_dns.inputs.options import ConnectionOptions, connected, seconds
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import active_passive
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.pipelines import Pipeline
from kubectl_dns.shared.installation import pipelines
from kubectl_dns.shared.installation.pipelines import PipelineRef
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.dns.fields.marker_report import KeptMarker, KeptReason
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import REMOVE_MARKERS_ANNOTATION

NOT_A_MARKER = KeptReason.WRITTEN_BY_RECORD_SET
"""The reason for a value that only looks like a marker. Leaving it in place is not a failure."""


@click.command("remove-markers", cls=CommandWithExamples)
@click.argument("pipeline", metavar="[NAMESPACE/]PIPELINE")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--dry-run", is_flag=True, help="Only show what would be removed.")
@click.option("--timeout", default="10m", show_default=True, help="How long to wait for each step, such as 90s or 3m.")
@output_option("text", "json", "yaml")
@connected
def command(connection: ConnectionOptions, *, pipeline: str, yes: bool, dry_run: bool, timeout: str, shape: str) -> int:
    """Remove ExternalDNS's markers, its TXT ownership records, from a pipeline's Zones.

    It removes the markers of the owner id in the pipeline's `takeOver`. No other record is changed.

    Stop ExternalDNS first. Without its markers, you cannot go back to it.

    If dnsapi holds the removal because it deletes many records, confirm it with `kubectl dns confirm` and run this
    command again.

    Exit status: 0 removed; 1 refused, held, or some markers stay; 2 an error; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    with connection.open() as cluster:
        patient = with_patience(cluster, patience)
        ref = pipelines.find(patient, pipeline, connection)
        request = _make_request(ref, ref.get(patient))
        if not (yes or dry_run or sys.stdin.isatty()):
            raise CommandError("without a terminal, use --yes", "--dry-run shows what would be removed.")
        found = compare(cluster, ref, time.monotonic() + patience)
        zones = [read_report(found.zones[key]) for key in found.reports]
        begun = _find_begun(found, request)
        keys = [removal.key for removal in zones if removal.due or removal.key in begun]
        _check(found, [found.zones[key] for key in keys])
        _announce(found, zones, shape)

        if keys and not dry_run:
            # A removal that has begun in all these Zones was agreed to before.
            is_agreed = yes or begun.issuperset(keys) or click.confirm("Remove them at the provider?", err=True)
            if not is_agreed:
                output.say("Nothing was removed.")
                return ExitCode.NO
            done = {removal.key: removal for removal in remove(cluster, keys, request, time.monotonic() + patience)}
            zones = [done.get(removal.key, removal) for removal in zones]
    if shape == "json":
        output.document("MarkerRemoval", _json(found, zones, dry_run=dry_run))
    else:
        _show_kept(zones)
    return ExitCode.DONE if dry_run else _conclude(found, zones)


def _find_begun(found: Comparison, request: str) -> set[ObjectKey]:
    """Return the Zones that have this request from an earlier run."""
    zones = found.zones.values()
    return {zone.key for zone in zones if zone.metadata.annotations.get(REMOVE_MARKERS_ANNOTATION) == request}


def _make_request(ref: PipelineRef, pipeline: Pipeline) -> str:
    if pipeline.spec.preview:
        hint = "Stop ExternalDNS and remove preview from the pipeline first."
        raise CommandError(f"{ref} is a preview, and still needs the markers for the switch", hint, code=ExitCode.NO)
    if not (request := pipelines.marker_request(pipeline)):
        raise CommandError(f"{ref} has no spec.takeOver, so the owner of the markers is unknown")
    return request


def _check(found: Comparison, zones: Iterable[Zone]) -> None:
    for passive in filter(None, map(active_passive.explain_passive, found.zones.values())):
        raise CommandError("only the active cluster removes markers", passive, code=ExitCode.NO)
    if problems := list(report.problems(found)):
        raise CommandError("no removal was started, because the comparison is incomplete", *problems, code=found.code)
    for zone in zones:
        if zone.status.paused is not None:
            hint = f"To resume it: {spell_dns('resume', str(zone.key))}"
            raise CommandError(f"Zone {zone.key} is paused", hint, code=ExitCode.NO)


def _announce(found: Comparison, zones: Sequence[ZoneRemoval], shape: str) -> None:
    """Explain the consequences of the removal before asking for confirmation."""
    owner = found.owner_id
    due = sum(removal.due for removal in zones)
    if hint := report.settings_hint(found):
        output.say(f"warning: {hint}")
    if not due:
        return
    if unmanaged := found.counts[Result.UNMANAGED]:
        output.say(
            f"No RecordSet manages {output.count(unmanaged, 'marked record')}. No record is deleted, only markers:"
        )
        write = output.say if shape == "json" else output.line
        _, identities = report.identities(found)
        for row, cells in zip(found.rows, identities, strict=True):
            if row.result is Result.UNMANAGED:
                write(f"  {'  '.join(filter(None, cells))}")
        if found.unlisted:
            output.say(f"  ... {found.unlisted} more")
    output.say(f"{output.count(due, 'marker')} of the owner {owner} can be removed. After that, you cannot go back.")
    output.say(f"Every ExternalDNS with the owner id {owner} must be stopped in these zones.")


def _list_kept(zones: Iterable[ZoneRemoval]) -> list[KeptMarker]:
    kept: list[KeptMarker] = []
    for removal in zones:
        if removal.report is not None:
            kept += removal.report.kept or ()
    return kept


def _count_left(found: Comparison, zones: Iterable[ZoneRemoval]) -> int:
    """Return how many markers the owner still has. A Zone that has not answered yet has as many as before."""
    return sum((removal.report or found.reports[removal.key]).count for removal in zones)


def _show_kept(zones: Sequence[ZoneRemoval]) -> None:
    if kept := _list_kept(zones):
        cells = ((_title(marker), marker.reason, marker.message) for marker in kept)
        output.table(("MARKER THAT STAYS", "REASON", "DETAIL"), cells)


def _title(marker: KeptMarker) -> str:
    return f"{marker.name} ({marker.set_identifier})" if marker.set_identifier else marker.name


def _json(found: Comparison, zones: Sequence[ZoneRemoval], *, dry_run: bool) -> Document:
    return {
        "pipeline": found.ref.as_json(),
        "dryRun": dry_run,
        "markers": found.marker_count,
        "left": _count_left(found, zones),
        "kept": list(chain.from_iterable(removal.kept_documents for removal in zones)),
        "heldZones": [str(removal.key) for removal in zones if removal.is_held and not removal.is_done],
        "unmanaged": [row.as_json() for row in found.rows if row.result is Result.UNMANAGED],
        "unmanagedCount": found.counts[Result.UNMANAGED],
    }


def _conclude(found: Comparison, zones: Sequence[ZoneRemoval]) -> ExitCode:
    if unfinished := [removal for removal in zones if not removal.is_done]:
        for removal in unfinished:
            name = str(removal.key)
            confirm = spell_dns("confirm", name)
            held = f"Zone {name} holds the deletions, because there are unusually many. Confirm them: {confirm}"
            late = f"Timed out; Zone {name} continues the removal. {removal.waiting}".rstrip()
            output.say(held if removal.is_held else late)
        output.say(f"Then run this command again. To cancel, remove the Zone's annotation {REMOVE_MARKERS_ANNOTATION}.")
        return ExitCode.NO if all(removal.is_held for removal in unfinished) else ExitCode.TIMEOUT
    left = _count_left(found, zones)
    if (removed := found.marker_count - left) > 0:
        output.say(f"{output.count(removed, 'marker')} removed.")
    output.say(f"This owner has {output.count(left, 'marker') if left else 'no markers'} left.")
    harmless = sum(marker.reason == NOT_A_MARKER for marker in _list_kept(zones))
    return ExitCode.DONE if left == harmless else ExitCode.NO
