"""What has happened to some records: from the histories of their Zones, or else from Events."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.reading import list_readable
from kubectl_dns.shared.history import events, reading
from kubectl_dns.shared.history.events import RecordSetEvent
from kubectl_dns.shared.history.last_edits import Edit, list_edits
from kubectl_dns.shared.history.writes import Gap, History, Subject, Write, shown_time
from libdnsapi.api.meta import ObjectKey


class ZoneWrite(NamedTuple):
    """A write, and the Zone whose history has it."""

    zone: ObjectKey
    write: Write


class WaitingDeletion(NamedTuple):
    """A deletion that has not reached the provider."""

    time: str
    record: ClaimedRecord


@dataclass(frozen=True, slots=True)
class ZoneGap:
    """A gap, and the Zone whose history has it."""

    zone: ObjectKey
    gap: Gap

    def __str__(self) -> str:
        """Return the gap as sentences."""
        return f"Gap in Zone {self.zone}. {self.gap}"


@dataclass(frozen=True, slots=True)
class Timeline:
    """All lists begin with the oldest entry."""

    zones: int
    """The number of histories that were read."""
    writes: Sequence[ZoneWrite]
    gaps: Sequence[ZoneGap]
    events: Sequence[RecordSetEvent] | None
    """None if Events were not needed, or may not be listed."""
    deletions: Sequence[WaitingDeletion]
    """The waiting deletions in Zones whose history may not be read."""
    edits: Sequence[Edit]
    """The last edit of each RecordSet in those Zones."""
    hidden: Sequence[str]
    """What the user may not read."""
    is_known: bool
    """False if nothing was found at any time."""


def read_timeline(
    cluster: Cluster, subject: Subject, zone: str, namespace: str, since: datetime | None = None
) -> Timeline:
    """Read what the user may see of a subject. `zone` is a Zone as the user typed it, or ""."""
    found = reading.read_histories(cluster, subject, zone, namespace, exact=False)
    writes = _select_writes(found.readable, subject, with_copies=bool(zone))
    recent = [written for written in writes if since is None or written.write.time >= since]
    gaps: list[ZoneGap] = []
    for history in found.readable:
        gaps += (ZoneGap(history.key, gap) for gap in history.gaps(since))

    # Without a history, the namespace's own objects tell a part of it.
    own: list[RecordSet] = []
    own_events = None
    hidden = []
    if found.forbidden or not found.readable:
        record_sets = [*found.own.records, *list_readable(cluster, RecordSet, [found.home])]
        all_events = events.read_events(cluster, found.home)
        if all_events is not None:
            own_events = events.select_events(all_events, record_sets, subject, since, found.forbidden)
        own = [claim for claim in record_sets if subject.has_claim(claim)]
        hidden = list(_describe_hidden(found, subject, has_events=own_events is not None))
    unrecorded = [claim for claim in own if claim.zone_key in found.forbidden]

    return Timeline(
        zones=len(found.readable),
        writes=sorted(recent, key=lambda written: written.write.time),
        gaps=gaps,
        events=own_events,
        deletions=_list_deletions(unrecorded, since),
        edits=list_edits(unrecorded, cluster.now(), since) if unrecorded else [],
        hidden=hidden,
        is_known=bool(writes or own_events or own),
    )


def _select_writes(histories: Sequence[History], subject: Subject, *, with_copies: bool) -> list[ZoneWrite]:
    """Return the subject's writes. Without `with_copies`, those of a follower's copies count only if they are alone."""
    writes = []
    originals = []
    for history in histories:
        is_own_zone = history.key.namespace == subject.namespace
        for write in history.writes():
            if not (is_own_zone or subject.covers(write)):
                continue
            writes.append(ZoneWrite(history.key, write))
            if not with_copies and not history.is_copy(write.record_set.key, write.key):
                originals.append(ZoneWrite(history.key, write))
    return originals or writes


def _list_deletions(own: Sequence[RecordSet], since: datetime | None) -> list[WaitingDeletion]:
    """Return the deletions that have not reached the provider, oldest first."""
    deleted = [claim for claim in own if claim.metadata.deleting and claims.has_name(claim)]
    if since is not None:
        deleted = [claim for claim in deleted if waiting.since(claim) >= since.replace(microsecond=0)]
    deleted.sort(key=waiting.since)
    return [WaitingDeletion(shown_time(waiting.since(claim)), claims.describe_record(claim, {})) for claim in deleted]


def _describe_hidden(found: reading.Histories, subject: Subject, *, has_events: bool) -> Iterator[str]:
    yield _explain_missing_history(found, subject)
    if not has_events:
        ask = "Ask for the role dnsapi-tenant-view, or ask the Zone's owner to run this command."
        yield f"You may not list the Events of {found.home}, which show your recent changes. {ask}"
    else:
        yield "The Events of your RecordSets last about an hour. A change of many records at once has none."
    if found.own.omitted:
        yield found.own.doubt


def _explain_missing_history(found: reading.Histories, subject: Subject) -> str:
    if found.forbidden:
        return f"You may not read the history of Zone {', '.join(map(str, found.forbidden))}."
    if subject.namespace:
        return f"Found no Zone or RecordSet in namespace {subject.namespace}. Try --all-namespaces, --zone or a name."
    return "No Zone was found whose history you may read."
