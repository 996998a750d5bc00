"""What has happened to some records: from the histories of their Zones, or else from Events."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.history import events, reading
from kubectl_dns.shared.history.events import Event
from kubectl_dns.shared.history.last_edits import Edit, list_edits
from kubectl_dns.shared.history.writes import Subject, Write, shown_gap, shown_time


@dataclass(frozen=True, slots=True)
class Gap:
    """A time in which writes may be missing. `stored` is the gap as the history has it."""

    zone: ZoneKey
    stored: Document

    def __str__(self) -> str:
        """Return the gap as sentences."""
        return f"Gap in Zone {'/'.join(self.zone)}. {shown_gap(self.stored)}"


@dataclass(frozen=True, slots=True)
class Timeline:
    """All lists begin with the oldest entry."""

    zones: int
    """The number of histories that were read."""
    writes: Sequence[tuple[ZoneKey, Write]]
    gaps: Sequence[Gap]
    events: Sequence[Event] | None
    """None if Events were not needed, or may not be listed."""
    deletions: Sequence[tuple[str, ClaimedRecord]]
    """The waiting deletions in Zones whose history may not be read, each with its time."""
    edits: Sequence[Edit]
    """The last edit of each RecordSet in those Zones."""
    hidden: Sequence[str]
    """What the user may not read."""
    is_known: bool
    """False if nothing was found at any time."""


def read(cluster: Cluster, subject: Subject, zone: str, namespace: str, since: datetime | None = None) -> Timeline:
    """Read what the user may see of a subject. `zone` is a Zone as the user typed it, or ""."""
    found, told = reading.read(cluster, subject, zone, namespace, exact=False), None
    writes = [
        (history.key, write)
        for history in found.readable
        for write in history.writes()
        if history.key[0] == subject.namespace or subject.covers(write)
    ]
    if not zone:
        histories = {one.key: one for one in found.readable}
        writes = [(key, one) for key, one in writes if not histories[key].is_copy(one.record_set, one.key)] or writes
    is_hidden, own = bool(found.forbidden or not found.readable), list[Document]()
    if is_hidden:
        own = [*found.own.records, *claims.readable(cluster, "recordsets", [found.home])]
        if (listed := events.read(cluster, found.home)) is not None:
            told = events.selected(listed, own, subject, since, found.forbidden.__contains__)
        own = [one for one in own if subject.has(reading.full_name(one), claims.key_of(one))]
    unrecorded = [claim for claim in own if claims.zone_of(claim) in found.forbidden]
    return Timeline(
        zones=len(found.readable),
        writes=sorted((one for one in writes if since is None or one[1].time >= since), key=lambda one: one[1].time),
        gaps=[Gap(one.key, gap) for one in found.readable for gap in one.gaps(since)],
        events=told,
        deletions=_deletions(unrecorded, since),
        edits=list_edits(unrecorded, cluster.now(), since) if unrecorded else [],
        hidden=[*_hidden(found, subject, told)] if is_hidden else [],
        is_known=bool(writes or told or own),
    )


def _deletions(own: Sequence[Document], since: datetime | None) -> list[tuple[str, ClaimedRecord]]:
    """Return the deletions that have not reached the provider, each with its time, oldest first."""
    deleted = (one for one in own if one["metadata"].get("deletionTimestamp") and claims.has_name(one))
    chosen = (one for one in deleted if since is None or waiting.since(one) >= since.replace(microsecond=0))
    return [(shown_time(waiting.since(one)), claims.record(one, {})) for one in sorted(chosen, key=waiting.since)]


def _hidden(found: reading.Histories, subject: Subject, told: Sequence[Event] | None) -> Iterator[str]:
    yield _why_events(found, subject)
    if told is None:
        ask = "Ask for the role dnsapi-tenant-view, or ask the Zone's owner to run this command."
        yield f"You may not list the Events of {found.home}, which show your recent changes. {ask}"
    else:
        yield "The Events of your RecordSets last about an hour. A change of many records at once has none."
    if found.own.omitted:
        yield found.own.doubt


def _why_events(found: reading.Histories, subject: Subject) -> str:
    if found.forbidden:
        return f"You may not read the history of Zone {', '.join(map('/'.join, found.forbidden))}."
    if subject.namespace:
        return f"Found no Zone or RecordSet in namespace {subject.namespace}. Try --all-namespaces, --zone or a name."
    return "No Zone was found whose history you may read."
