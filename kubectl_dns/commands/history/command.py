"""`kubectl dns history`: what dnsapi wrote at the provider, with old and new content."""

from collections.abc import Sequence

import click

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.history import timeline
from kubectl_dns.commands.history.timeline import Timeline, WaitingDeletion
from kubectl_dns.inputs.options import FULL_NAME, ZONE, ConnectionOptions, all_namespaces, connected, namespace_of
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.shared.history import events, reading
from kubectl_dns.shared.history.writes import Subject, Write, shown_content, shown_time, start_of
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey

HEAD = ("TIME", "NAME", "TYPE", "CAUSE", "OLD", "NEW", "RECORDSET", "GENERATION", "ZONE")


@click.command(cls=CommandWithExamples)
@click.argument("name", type=FULL_NAME, metavar="[NAME]", default="")
@click.option("--zone", default="", type=ZONE, metavar="[NAMESPACE/]ZONE", help="Look at this Zone only.")
@click.option("--since", "start", default="", metavar="WHEN", help="A duration such as 20m or 2d, or an RFC 3339 time.")
@output_option("table", "json", "yaml")
@all_namespaces
@connected
def command(
    connection: ConnectionOptions, *, name: str, zone: str, start: str, all_namespaces: bool, shape: str
) -> int:
    """Show what dnsapi wrote at the DNS provider, oldest first.

    NAME is a full name such as www.example.com, or a RecordSet: rset/OBJECT or NAMESPACE/OBJECT. Without NAME and
    --zone, it shows the history of the namespace's Zones and RecordSets.

    If you may not read a Zone's history, it shows the Events of your RecordSets, the last edit of each, and your
    deletions that still wait.

    Exit status: 0 shown; 1 nothing is known about NAME; 2 an error, or you may read neither the history nor the Events.
    """
    namespace = namespace_of(connection)
    if name:
        subject = reading.subject_of(name, namespace)
    elif zone or all_namespaces:
        subject = Subject()
    else:
        subject = Subject(namespace=namespace)
    with connection.open() as cluster:
        since = start_of(start, cluster.now()) if start else None
        found = timeline.read_timeline(RememberingCluster(cluster), subject, zone, namespace, since)

    if shape == "json":
        output.document("History", _as_json(found))
    else:
        _print(found)
        _print_deletions(found.deletions, name)
    return _conclude(found, name)


def _conclude(found: Timeline, name: str) -> ExitCode:
    """Say how much was found and what is hidden, and return the exit code."""
    if found.zones:
        output.say(f"{output.count(len(found.writes), 'write')}, {output.count(len(found.gaps), 'gap')}.")
    for note in found.hidden:
        output.say(note)

    has_changes = bool(found.writes or found.deletions or found.edits)
    if found.hidden and found.events is None and not has_changes:
        return ExitCode.UNKNOWN
    if name and not found.is_known:
        hint = "Write a full name such as www.example.com, or NAMESPACE/OBJECT."
        if found.hidden and "." in name:
            hint = "If the name is right, ask the Zone's owner, who can read the whole history."
        output.say(f"Nothing was found for {name}. {hint}")
        return ExitCode.NO
    return ExitCode.DONE


def _as_json(found: Timeline) -> Document:
    return {
        "entries": [{"zone": as_reference(zone), **write.document} for zone, write in found.writes],
        "gaps": [{"zone": as_reference(missing.zone), **missing.gap.document} for missing in found.gaps],
        "events": None if found.events is None else [event.as_json() for event in found.events],
        "deletions": [{"deletedAt": time, **record.as_json()} for time, record in found.deletions],
        "lastEdits": [edit.as_json() for edit in found.edits],
    }


def _print_deletions(deleted: Sequence[WaitingDeletion], name: str) -> None:
    for time, record in deleted:
        what = f"{record.name} {record.title} ({record.shown}) is {record.why_unclaimed or 'waiting'}"
        output.line(f"RecordSet {record.owner.name} was deleted at {time}. Its record {what}.")
    if deleted:
        undo = spell_dns("undo", name) if name else spell_dns("undo", since=deleted[0].time)
        output.say(f"To print the manifests: {undo}")


def _print(found: Timeline) -> None:
    columns = len(HEAD) if found.zones > 1 else -1
    if found.writes:
        output.table(HEAD[:columns], (_make_row(zone, write)[:columns] for zone, write in found.writes))
    for gap in found.gaps:
        output.line(output.Sign("! "), str(gap))
    if shown := list(events.drop_progress(found.events or ())):
        rows = ((shown_time(event.time), event.record_set.name, event.reason, event.message) for event in shown)
        output.table(("TIME", "RECORDSET", "REASON", "MESSAGE"), rows)
    for edit in found.edits:
        for line in edit.describe():
            output.line(line)


def _make_row(zone: ObjectKey, write: Write) -> tuple[str, ...]:
    generation = write.record_set.generation
    return (
        shown_time(write.time),
        write.entry.name,
        write.title,
        write.cause,
        shown_content(write.entry.type, write.old),
        shown_content(write.entry.type, write.new),
        str(write.owner or "-"),
        "-" if generation is None else str(generation),
        str(zone),
    )
