"""The Events of a namespace's RecordSets, for those who may not read a Zone's history."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.history.reading import full_name
from kubectl_dns.shared.history.writes import Subject, key_of
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.reasons import Reason

_WRITE = "RecordSetChangeSubmitted"
"""The end of the reason of a write's Event. It begins with the provider's name."""


@dataclass(frozen=True, slots=True)
class Event:
    """An Event of a RecordSet."""

    time: str
    record_set: ZoneKey
    reason: str
    message: str

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        about = as_reference(self.record_set)
        return {"time": self.time, "recordSet": about, "reason": self.reason, "message": self.message}


def read(cluster: Cluster, namespace: str) -> list[Document] | None:
    """Return the Events of a namespace's RecordSets, or None if they may not be listed."""
    path = f"{collection('events', namespace, 'v1')}?fieldSelector=involvedObject.kind%3DRecordSet"
    try:
        return list(cluster.request("GET", path).document["items"])
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def selected(
    events: Iterable[Document],
    own: Iterable[Document],
    subject: Subject,
    since: datetime | None,
    is_wanted: Callable[[ZoneKey], bool],
) -> list[Event]:
    """Return the Events of the RecordSets that the user asked about, in the wanted Zones, oldest first.

    The Zone of a deleted RecordSet is unknown, and its DNS name can only be read from an Event's message.
    """
    existing, listed = (
        {claims.key_of(one): one for one in own},
        [(key_of(one["involvedObject"]), one) for one in events],
    )
    owners = {key for key, one in existing.items() if subject.has(full_name(one), key)}
    owners |= {key for key, one in listed if key not in existing and _is_about(one, key, subject)}
    owners -= {key for key, one in existing.items() if not is_wanted(claims.zone_of(one))}
    found = [_event(one, key) for key, one in listed if key in owners]
    return sorted((one for one in found if since is None or _time(one) >= since), key=_time)


def drop_progress(events: Iterable[Event]) -> Iterator[Event]:
    """Leave one Event for each write. Problems stay, and so does the Programmed that ends one."""
    last_reasons: dict[ZoneKey, str] = {}
    for event in events:
        if event.reason in {Reason.ACCEPTED, Reason.PROVIDER_CHANGE_PENDING} or event.reason.endswith("ChangeInSync"):
            continue
        before = last_reasons.get(event.record_set, Reason.PROGRAMMED)
        last_reasons[event.record_set] = event.reason
        ends_write = before.endswith(_WRITE) and event.reason in {Reason.PROGRAMMED, "ExternalResourceDeleted"}
        if not (ends_write or event.reason == before == Reason.PROGRAMMED):
            yield event


def _is_about(event: Document, key: ZoneKey, subject: Subject) -> bool:
    words = {word.rstrip(".") for word in re.findall(r"[\w*./-]+", event.get("message", ""))}
    return subject.has("", key) if not subject.name else subject.name in words or key == subject.owner


def _event(event: Document, key: ZoneKey) -> Event:
    last = (event.get("series") or {}).get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime")
    return Event(last or event["metadata"]["creationTimestamp"], key, event.get("reason", ""), event.get("message", ""))


def _time(event: Event) -> datetime:
    return datetime.fromisoformat(event.time)
