"""`kubectl dns wait`: waits until records are live or gone. It ends at once if waiting cannot help."""

import time
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.commands.wait import report
from kubectl_dns.commands.wait.arguments import Awaited, read_names
from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.rows import Goal, Row, decide
from kubectl_dns.commands.wait.survey import Survey
from kubectl_dns.inputs.options import (
    FILE,
    RECORD_SET,
    ConnectionOptions,
    check_servers,
    connected,
    namespace_of,
    seconds,
)
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import active_passive
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.shared.diagnosis.first_reads import list_paths_to_wait
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State

TIMEOUT_SECONDS = 300.0
PAUSE_SECONDS = 1.0
PAUSE_PER_POLL = 2
"""After a slow poll, the pause is this many times as long as the poll, so that large waits spare the API server."""
SETTLE_SECONDS = 10.0
"""For how long no row must change before we believe that the controllers have nothing more to write."""
GRANT_SECONDS = 2.0
"""The same for a deletion. Only a ZoneGrant can be behind, and core collects changes for it for 0.2 s."""


@dataclass(frozen=True, slots=True)
class _Ending:
    """The last poll of a wait."""

    code: ExitCode
    rows: Sequence[Row]
    notes: Sequence[str]
    zones: set[ObjectKey]
    """The Zones of the RecordSets of all polls."""


@click.command(cls=CommandWithExamples)
@click.argument("names", nargs=-1, metavar="NAME...", type=RECORD_SET)
@click.option("-l", "--selector", default="", help="Wait for the RecordSets with these labels.")
@click.option(
    "-f",
    "--filename",
    "files",
    type=FILE,
    multiple=True,
    help="Wait for the RecordSets, Ingresses, routes and other source objects of this file or folder.",
)
@click.option(
    "--for",
    "goal",
    type=click.Choice(["programmed", "resolvable", "gone"]),
    default="programmed",
    show_default=True,
    help="What to wait for.",
)
@click.option(
    "--timeout",
    help="How long to wait, such as 90s or 3m. The default is 5m, counted from the end of a deletion delay.",
)
@click.option(
    "--name-server",
    "servers",
    multiple=True,
    metavar="HOST[:PORT]",
    callback=check_servers,
    help="The name server to query for --for resolvable.",
)
@output_option("text", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    names: tuple[str, ...],
    selector: str,
    files: tuple[str, ...],
    goal: str,
    timeout: str | None,
    servers: tuple[str, ...],
    shape: str,
) -> int:
    """Wait until records are live, or gone.

    NAME is an object that asks for names, such as ingress/OBJECT, service/OBJECT, httproute/OBJECT or
    dnsendpoint/OBJECT, or a RecordSet: OBJECT, NAMESPACE/OBJECT or rset/OBJECT. A full DNS name means all records that
    the namespace asks for at that name.

    `programmed`: the DNS provider has the records, and `records --problems` lists none of them. `resolvable`: the
    Zone's name servers return them too, and a CNAME leads to an address. For a routing group, the answer of any member
    is enough. For a private Zone, only --name-server is queried. `gone`: the objects, their RecordSets and their
    records no longer exist. Records that stay on purpose are named, and not awaited.

    Exit status: 0 done; 1 waiting does not help, as after a refusal, for a held deletion, or if no name is ours to
    publish; 2 an error, or you may not read enough to tell; 4 timed out, for example because a target is still missing.
    """
    if [bool(names), bool(selector), bool(files)].count(True) != 1:
        raise CommandError("name the RecordSets, or give either --selector or --filename")
    patience = TIMEOUT_SECONDS if timeout is None else seconds("--timeout", timeout)
    namespace = namespace_of(connection)
    begun = time.monotonic()
    until = begun + patience
    first_paths = list_paths_to_wait(names[0], namespace) if names and goal != Goal.GONE else []
    with connection.open() as opened, opened.read_ahead(*first_paths):
        cluster = PatientCluster(opened, until)
        if files:
            awaited = _read_files(cluster, files, namespace)
        else:
            awaited = cluster.repeat(lambda: read_names(cluster, names, namespace))
        awaited.selector = selector
        ending = _wait(cluster, awaited, namespace, Goal(goal), servers, awaits_delays=timeout is None)
        rows = ending.rows
        for note in ending.notes:
            output.say(note)
        if shape == "json":
            result = report.as_json(rows, ending.code, round(time.monotonic() - begun))
            output.document("Wait", result | ({"notes": ending.notes} if ending.notes else {}))
        else:
            report.show_result(rows, Goal(goal), ending.code)
        if goal == Goal.GONE:
            _warn_of_passive_zones(cluster, rows[0].owner.namespace if rows else namespace, ending.zones)
    return ending.code


def _read_files(cluster: PatientCluster, files: Sequence[str], namespace: str) -> Awaited:
    from kubectl_dns.commands.wait.files import read_files  # noqa: PLC0415 — slow imports that the other ways do not need

    return read_files(cluster, files, namespace)


def _wait(
    cluster: PatientCluster,
    awaited: Awaited,
    namespace: str,
    goal: Goal,
    servers: Sequence[str],
    *,
    awaits_delays: bool,
) -> _Ending:
    """Poll until the result is known, or the time is up. With `awaits_delays`, a deletion delay extends that."""
    survey = Survey(awaited, namespace)
    progress = report.Progress(goal)
    zones: set[ObjectKey] = set()
    rows: list[Row] = []
    changed_at = time.monotonic()
    reader = SourceReader(cluster, skips_failed_kinds=True)

    def look(*, is_stalled: bool) -> tuple[Poll, list[Row]]:
        nonlocal reader
        reader = reader.renew(RememberingCluster(cluster))
        poll = Poll(reader, goal, servers, is_stalled=is_stalled, is_narrow=awaited.is_small)
        return poll, survey.list_rows(poll)

    while True:
        outages = cluster.repetitions
        started = time.monotonic()
        is_settled = started >= changed_at + (GRANT_SECONDS if goal is Goal.GONE else SETTLE_SECONDS)
        # A RecordSet on its way may be what answers for another object's name.
        is_writing = any(map(_is_being_written, rows))
        before = _list_progress(rows)
        poll, rows = cluster.repeat(partial(look, is_stalled=is_settled and not is_writing))
        cluster.drop_early_answers()  # they were meant for the first poll
        if not rows and not awaited.selector and goal is not Goal.GONE:
            raise CommandError("no object in these files asks for a name that dnsapi publishes", *poll.notes)
        zones.update(row.record_set.zone_key for row in rows if row.record_set)
        # In an outage the controllers could not write either, so their time begins anew.
        was_interrupted = cluster.repetitions != outages
        if was_interrupted:
            started = time.monotonic()
        if was_interrupted or _list_progress(rows) != before:
            changed_at = started
            is_settled = False
            if poll.is_stalled:  # a new cause gets its time too
                continue

        now = time.monotonic()
        if awaits_delays and (due_at := max((row.due_at for row in rows if row.due_at), default=None)):
            cluster.until = max(cluster.until, now + (due_at - reader.now()).total_seconds() + TIMEOUT_SECONDS)
        until = cluster.until
        code = decide(rows, goal, is_settled=is_settled, is_late=now >= until)
        # A kind that failed in this poll may tell in the next.
        may_learn_more = code is ExitCode.UNKNOWN and bool(reader.failed) and now < until
        if code is not None and not may_learn_more:
            return _Ending(code, rows, [*poll.notes, *reader.describe_failures()], zones)
        progress.show(rows)
        time.sleep(min(max(PAUSE_SECONDS, PAUSE_PER_POLL * (now - started)), until - now))


def _is_being_written(row: Row) -> bool:
    return row.record_set is not None and row.state is State.PENDING and not row.problem


def _list_progress(rows: Sequence[Row]) -> list[tuple[str, str, bool]]:
    """Return what changes while the controllers work. A cause that begins to count as a refusal is no change."""
    return [(row.label, row.reason, row.state is State.LIVE) for row in rows]


def _warn_of_passive_zones(cluster: Cluster, namespace: str, used: set[ObjectKey]) -> None:
    known = active_passive.read_zones(cluster, namespace)
    # A RecordSet that was gone from the start may have been in any Zone.
    for key in sorted(used or known):
        if passive := active_passive.explain_passive(known.get(key)):
            output.say(f"{passive} The active cluster's records stay when you delete RecordSets here.")
