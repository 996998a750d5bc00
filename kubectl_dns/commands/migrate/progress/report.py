"""Prints a comparison: a row for each name and type, warnings, a summary and the next step."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from itertools import chain

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.progress.comparison import Comparison
from kubectl_dns.commands.migrate.progress.results import CHANGING, WORDS, Result, Row
from kubectl_dns.commands.migrate.progress.way_back import describe_way_back, list_not_resumed
from kubectl_dns.objects import active_passive, zone_facts
from kubectl_dns.shared.takeovers import folding, lines
from kubectl_dns.shared.takeovers.codes import Codes
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.advice.differences import DIFFERENCES
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.externaldns.compatibility import MAX_OMITTED

VERDICTS = {
    ExitCode.DONE: "unchanged",
    ExitCode.CHANGES: "changes",
    ExitCode.UNKNOWN: "unknown",
    ExitCode.TIMEOUT: "timeout",
}
_SWITCH = '{"spec":{"preview":null}}'
_WITH_DIFFERENCE = frozenset({Result.CORRECTED, Result.OVERWRITTEN, Result.CREATED, Result.LEFT})
_FOLDABLE = frozenset({Result.LIVE, Result.ADOPTED, Result.CORRECTED, Result.OVERWRITTEN, Result.UNMARKED})
_SCREEN_ROWS = 20
_WITH_CAUSE = frozenset({Result.HELD, Result.BLOCKED, Result.UNKNOWN, Result.PENDING})


def as_json(found: Comparison) -> Document:
    """Return the fields that scripts read."""
    counts = found.counts
    return {
        "pipeline": found.ref.as_json(),
        "preview": found.is_preview,
        "result": VERDICTS[found.code],
        "summary": {result.value: counts[result] for result in Result},
        "markers": found.marker_count,
        "items": [row.as_json() for row in found.rows],
        "notResumed": [row.as_json() for row in list_not_resumed(found)],
        "message": _pipeline_says(found),
        "warnings": list(warnings(found)),
        "problems": list(problems(found)),
    }


def show(found: Comparison, *, everything: bool = False) -> None:
    """Print the table on standard output, and all else on standard error."""
    if found.rows:
        _show_table(found, folds=not everything and len(found.rows) > _SCREEN_ROWS)
    for difference in sorted(set(chain.from_iterable(row.differences for row in found.rows))):
        output.say(f"{difference}: {DIFFERENCES[difference]}")
    counts = found.counts
    parts = "; ".join(f"{counts[result]} {WORDS[result]}" for result in Result if counts[result])
    output.say(f"{found.ref}{' (preview)' if found.is_preview else ''}: {parts or 'no records'}.")
    if message := _pipeline_says(found):
        output.say(f"The pipeline {message}.")
    for warning in warnings(found):
        output.say(f"warning: {warning}")
    for problem in problems(found):
        output.say(f"error: {problem}")
    for line in _conclusion(found, everything=everything):
        output.say(line)


def _show_table(found: Comparison, *, folds: bool) -> None:
    """Print a row for each record. If it `folds`, rows that are alike share one, and come first."""
    headings, cells = identities(found)
    alike = defaultdict[tuple[Result, str], list[int]](list)
    for number, row in enumerate(found.rows):
        is_equal = row.takeover is not None and not (row.takeover.wanted or row.takeover.rivals)
        detail = "Equal." if is_equal else _detail(row)
        # Old values that are cut may differ, although they look the same.
        if folds and row.result in _FOLDABLE and folding.CUT not in detail:
            alike[row.result, detail].append(number)

    table = []
    folded: set[int] = set()
    for (result, detail), numbers in alike.items():
        if len(numbers) >= folding.SEVERAL:
            name = f"{found.rows[numbers[0]].name} and {len(numbers) - 1} more"
            types = ",".join(sorted({found.rows[number].type for number in numbers}))
            blanks = [""] * (len(headings) - 2)
            table.append([name, types, *blanks, WORDS[result], detail])
            folded.update(numbers)
    for number, row in enumerate(found.rows):
        if number not in folded:
            table.append([*cells[number], WORDS[row.result], _detail(row)])
    output.table((*headings, "RESULT", "DETAIL"), table)
    if folded:
        output.say("--all shows each row.")


def identities(found: Comparison) -> tuple[list[str], list[list[str]]]:
    """Return the headings and cells that tell rows apart. Set identifier and Zone appear only if they are needed."""
    rows = found.rows
    private = {key for key, zone in found.zones.items() if zone_facts.is_private(zone)}
    columns: dict[str, Callable[[Row], str]] = {"NAME": lambda row: row.name, "TYPE": lambda row: row.type}
    if any(row.set_identifier for row in rows):
        columns["IDENTIFIER"] = lambda row: row.set_identifier
    if len({(row.name, row.zone) for row in rows}) > len({row.name for row in rows}):
        columns["ZONE"] = lambda row: f"{row.zone} (private)" if row.zone in private else str(row.zone)
    return list(columns), [[cell(row) for cell in columns.values()] for row in rows]


def _detail(row: Row) -> str:
    causes = f" (possible cause: {' or '.join(row.differences)})" if row.differences else ""
    return _result_detail(row) + causes


def _result_detail(row: Row) -> str:
    if takeover := row.takeover:
        values = f"Equal: {takeover.found}."
        if takeover.wanted:
            values = f"The provider has {takeover.found}, the RecordSet {takeover.wanted}."
        others = f" Also wanted by {', '.join(map(str, takeover.rivals))}." if takeover.rivals else ""
        return values + others
    if row.result in _WITH_CAUSE and row.reason:
        return f"{row.reason}: {row.message}"
    if row.result is Result.UNMANAGED and (row.message or row.differences):
        reason = f"{row.reason}: " if row.reason else ""
        return f"{reason}{row.message or 'The pipeline does not publish it.'} It stays as it is."
    if row.result is Result.UNMANAGED:
        return "It has the marker, but no object requests this name. It stays as it is."
    return row.message if row.result in _WITH_DIFFERENCE else ""


def problems(found: Comparison) -> Iterator[str]:
    """Yield why the result is incomplete."""
    yield from found.problems
    if unknown := [row for row in found.rows if row.result is Result.UNKNOWN]:
        first = unknown[0]
        yield f"{output.count(len(unknown), 'name')} cannot be compared, such as {first.name}: {_detail(first)}"
    if found.seems_encrypted:
        yield (
            "The markers seem to be encrypted, and dnsapi cannot read them. Use adoption: Matching instead of "
            "takeOver, or have ExternalDNS write plain markers first."
        )
    if found.waits:
        yield f"Timed out. {found.waits}"


def warnings(found: Comparison) -> Iterator[str]:
    """Yield warnings about a comparison that its table does not show, such as truncated lists."""
    if found.unlisted:
        yield f"{found.unlisted} more records are no longer managed. A Zone lists only the first ones."
    if found.counts[Result.UNMANAGED] and len(found.pipeline.status.omitted or ()) >= MAX_OMITTED:
        yield "The pipeline lists only the first names that it omits. For other causes, see the Events of your objects."
    for key in sorted(found.unread):
        yield f"You may not read the ledger of Zone {key}, so a record left to an owner may have no marker."
    yield from filter(None, map(active_passive.explain_passive, found.zones.values()))
    yield from _requested_in_vain(found)
    if hint := settings_hint(found):
        yield hint


def _requested_in_vain(found: Comparison) -> Iterator[str]:
    if refused := [row for row in found.rows if row.result is Result.UNMANAGED and row.reason]:
        yield (
            f"Objects still request {output.count(len(refused), 'record')} listed as no longer managed. "
            "Their Events say what to do. Solve this before the next step."
        )
    omissions = found.pipeline.status.omitted or ()
    if names := sorted({omitted.name for omitted in omissions if omitted.cause == "AmbiguousPipeline"}):
        yield (
            f"Several pipelines select {output.count(len(names), 'name')}, such as {names[0]}. After the switch, none "
            "publishes such a name. Narrow their filters, or name one in the annotation cluster-provider or provider."
        )


def _pipeline_says(found: Comparison) -> str:
    """Return the message of a Ready pipeline. It names what the spec asks for and the pipeline does not serve."""
    ready = find_condition(found.pipeline.status.conditions, ConditionType.READY)
    return ready.message if ready is not None and ready.is_true else ""


def settings_hint(found: Comparison) -> str | None:
    """Return advice if records exist, but the settings select none of them."""
    counts = found.counts
    # After the switch, the live records may be new ones.
    is_taken = any(counts[result] for result in (Result.ADOPTED, Result.CORRECTED, Result.OVERWRITTEN))
    if not found.reports or is_taken or counts[Result.LEFT] + counts[Result.UNMARKED] <= counts[Result.LIVE]:
        return None
    owner = found.owner_id
    if total := found.marker_count:
        return (
            f"Owner {owner} has {output.count(total, 'marker')}, but most records of this pipeline have none. Check "
            "txtPrefix, txtSuffix and txtWildcardReplacement in spec.takeOver."
        )
    others = sorted(set(chain.from_iterable(report.other_owners or () for report in found.reports.values())))
    seen = f" The markers there name: {', '.join(others)}." if others else ""
    return f"No marker names the owner {owner}. Check spec.takeOver.txtOwnerId.{seen}"


def _unmarked(found: Comparison, *, everything: bool) -> Iterator[str]:
    """Yield the list of `take-over` for the records without a marker. Each may be somebody else's."""
    listed = [row.takeover for row in found.rows if row.takeover]
    records = f"{output.count(len(listed), 'record')} without a marker"
    if listed and found.is_preview:
        yield f"The switch leaves out {records}. Run this command again afterwards: it then prints the step for each."
    elif listed:
        yield f"The switch is not complete: dnsapi does not update {records}."
        yield from lines.describe_list(listed, everything=everything)
        yield "If a record is somebody else's, stop publishing its name. If it is yours, the Zone's owner runs"
        yield from _spell_takeovers(listed, Codes(found.offers), everything=everything)


def _spell_takeovers(listed: list[Takeover], codes: Codes, *, everything: bool) -> Iterator[str]:
    """Yield a command for each fold, and for each other row."""
    folded = folding.fold_takeovers(listed)
    single = []
    for group in folded.groups:
        if everything or len(group) < folding.SEVERAL:
            single += group
            continue
        for namespace in sorted({takeover.zone.namespace for takeover in group}):
            rows = [takeover for takeover in group if takeover.zone.namespace == namespace]
            command = spell_dns("take-over", namespace=namespace, confirm=codes.spell_group(rows))
            yield f"  {command}   # {_name_effect(rows[0])} {lines.name_group(rows)}"
    for takeover in [*single, *folded.others]:
        command = spell_dns("take-over", namespace=takeover.zone.namespace, confirm=takeover.code)
        yield f"  {command}   # {_name_effect(takeover)} {takeover.name} {takeover.title}"


def _name_effect(takeover: Takeover) -> str:
    return "overwrites" if takeover.wanted else "keeps"


def _conclusion(found: Comparison, *, everything: bool) -> Iterator[str]:
    counts = found.counts
    ref = found.ref
    changes = output.count(sum(counts[result] for result in CHANGING), "answer")
    if found.code not in {ExitCode.DONE, ExitCode.CHANGES}:
        yield "The result is incomplete. Run this command again when the errors are solved."
        return
    if found.is_preview:
        yield f"The switch would change {changes if found.code is ExitCode.CHANGES else 'no answer'}."
    elif not CHANGING.isdisjoint(counts):
        yield f"The switch is not complete: {changes} will still change."
    if stale := counts[Result.BLOCKED] + counts[Result.UNMANAGED]:
        yield f"dnsapi does not update the {output.count(stale, 'record')} listed as blocked or no longer managed."
    yield from _unmarked(found, everything=everything)
    yield from describe_way_back(found, everything=everything)
    if found.is_preview:
        where = ["-n", ref.namespace] if ref.namespace else []
        patch = ["patch", ref.kind.lower(), ref.name, *where, "--field-manager=dnsapi"]
        patch += ["--type=merge", "-p", _SWITCH]
        yield "Next, if the list is right: stop ExternalDNS, then remove preview from the pipeline's manifest, or run"
        yield f"  {spell_kubectl(*patch)}"
    elif found.marker_count > found.kept_count and not counts[Result.UNMARKED]:
        yield "Next, when you no longer want to go back to ExternalDNS, run"
        yield f"  {spell_dns('migrate remove-markers', ref.path)}"
