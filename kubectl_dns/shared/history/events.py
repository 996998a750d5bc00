"""The Events of a namespace's RecordSets, for those who may not read a Zone's history."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Cluster, Document, collection
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.kubernetes import Event
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.reading import index_by_key, read_stored
from kubectl_dns.shared.history.writes import Subject
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason

_WRITE = "RecordSetChangeSubmitted"
"""The end of the reason of a write's Event. It begins with the provider's name."""


@dataclass(frozen=True, slots=True)
class RecordSetEvent:
    """An Event of a RecordSet."""

    time: datetime
    stored_time: str
    """The same time as the API server writes it."""
    record_set: ObjectKey
    reason: str
    message: str

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        about = as_reference(self.record_set)
        return {"time": self.stored_time, "recordSet": about, "reason": self.reason, "message": self.message}


def read_events(cluster: Cluster, namespace: str) -> list[Event] | None:
    """Return the Events of a namespace's RecordSets, or None if they may not be listed."""
    path = f"{collection('events', namespace, 'v1')}?fieldSelector=involvedObject.kind%3DRecordSet"
    try:
        documents = cluster.request("GET", path).document["items"]
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return None
    return [read_stored(Event, document) for document in documents]


def select_events(
    events: Sequence[Event],
    own: Iterable[RecordSet],
    subject: Subject,
    since: datetime | None,
    zones: Container[ObjectKey],
) -> list[RecordSetEvent]:
    """Return the Events of the RecordSets that the user asked about, in these Zones, oldest first.

    The Zone of a deleted RecordSet is unknown, and its DNS name can only be read from an Event's message.
    """
    existing = index_by_key(own)
    owners = {key for key, claim in existing.items() if subject.has_claim(claim) and claim.zone_key in zones}
    for event in events:
        key = _get_record_set(event)
        if key not in existing and _is_about(event, subject):
            owners.add(key)

    found = [_describe_event(event) for event in events if _get_record_set(event) in owners]
    recent = [event for event in found if since is None or event.time >= since]
    return sorted(recent, key=lambda event: event.time)


def drop_progress(events: Iterable[RecordSetEvent]) -> Iterator[RecordSetEvent]:
    """Leave one Event for each write. Problems stay, and so does the Programmed that ends one."""
    last_reasons: dict[ObjectKey, str] = {}
    for event in events:
        if event.reason in {Reason.ACCEPTED, Reason.PROVIDER_CHANGE_PENDING} or event.reason.endswith("ChangeInSync"):
            continue
        before = last_reasons.get(event.record_set, Reason.PROGRAMMED)
        last_reasons[event.record_set] = event.reason
        ends_write = before.endswith(_WRITE) and event.reason in {Reason.PROGRAMMED, "ExternalResourceDeleted"}
        stays_programmed = event.reason == before == Reason.PROGRAMMED
        if not (ends_write or stays_programmed):
            yield event


def _get_record_set(event: Event) -> ObjectKey:
    return ObjectKey(event.involved_object.namespace, event.involved_object.name)


def _is_about(event: Event, subject: Subject) -> bool:
    key = _get_record_set(event)
    if not subject.name:
        return subject.has("", key)
    words = {word.rstrip(".") for word in re.findall(r"[\w*./-]+", event.message)}
    return subject.name in words or key == subject.owner


def _describe_event(event: Event) -> RecordSetEvent:
    time = _spell_last_time(event.document)
    return RecordSetEvent(datetime.fromisoformat(time), time, _get_record_set(event), event.reason, event.message)


def _spell_last_time(event: Document) -> str:
    """Return when an Event last happened. Scripts get the stored text, whose precision depends on the field."""
    series = event.get("series") or {}
    last = series.get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime")
    return str(last or event["metadata"]["creationTimestamp"])
