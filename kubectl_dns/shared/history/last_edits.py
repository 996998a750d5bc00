"""The last edit of each RecordSet, from its status. Unlike an Event, it has the whole old value and does not expire."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord, as_reference
from kubectl_dns.objects.contents import content_of
from kubectl_dns.objects.managed_fields import find_spec_write
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import shown_content, shown_time


@dataclass(frozen=True, slots=True)
class Edit:
    """An edit that led to the present spec of `claim`. `old` is None if it is unknown."""

    claim: RecordSet
    time: datetime
    old: Document | None = None
    reverts: bool = False
    is_timed: bool = True
    """False if `time` only says that it is the newest edit."""

    @property
    def record(self) -> ClaimedRecord:
        """The record that the RecordSet asks for now."""
        return claims.describe_record(self.claim, {})

    def describe(self) -> list[str]:
        """Return a heading, the old content and the new content."""
        record = self.record
        time = shown_time(self.time) if self.is_timed else "time unknown"
        return [
            f"Last edit of RecordSet {record.owner.name} ({record.name} {record.title}), {time}:",
            f"  old: {shown_content(record.type, self.old) if self.old else 'unknown'}",
            f"  new: {shown_content(record.type, content_of(self.claim))}",
        ]

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        record = self.record
        about = {"name": record.name, "type": record.type, "recordSet": as_reference(record.owner)}
        time = shown_time(self.time) if self.is_timed else None
        return {"time": time, **about, "old": self.old, "new": content_of(self.claim)}


def list_edits(record_sets: Iterable[RecordSet], now: datetime, since: datetime | None) -> list[Edit]:
    """Return the last edit of each RecordSet, oldest first. One without a known time counts as made `now`."""
    edits = list[Edit]()
    for claim in record_sets:
        status = claim.status
        if claim.metadata.deleting or status.observed_generation is None:
            continue
        # It was never edited, even if core has yet to see it.
        # Older format: 0.6.0 stored a RecordSet's creation as `lastEdit`.
        if claim.metadata.generation == 1:
            continue
        if status.observed_generation != claim.metadata.generation:
            written = find_spec_write(claim.document)
            edits.append(Edit(claim, written or now, is_timed=written is not None))
        elif last := status.last_edit:
            edits.append(Edit(claim, last.time, last.old, bool(last.reverts)))
    recent = (edit for edit in edits if since is None or edit.time >= since.replace(microsecond=0))
    return sorted(recent, key=lambda edit: edit.time)
