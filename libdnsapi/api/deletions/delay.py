"""How long a protected Zone delays a deletion."""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import MAXYEAR, MINYEAR, UTC, datetime, timedelta
from functools import lru_cache
from typing import Final

from libdnsapi.api.durations import API_FIELD, read_seconds
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, DELETION_POLICY_ANNOTATION
from libdnsapi.api.source_metadata.names import GRACE_SPENT_ANNOTATION

DEFAULT_DELAY = timedelta(minutes=5)
LONGEST_DELAY = timedelta(hours=168)
SHORTEST_AFTER_GRACE = timedelta(minutes=1)
"""What grace time leaves of the delay, so that the guard counts the deletions of the sources together."""
REVERT_TIME = timedelta(seconds=10)
"""Without protection: how long a record outlasts its blocked successor. Some tools prune before they apply."""
MAX_WAITING = 500
"""A namespace with this many waiting deletions in a Zone gets no new record sets there."""
DELETE: Final = "Delete"
IMMEDIATE: Final = "Immediate"
WITHDRAWAL: Final = "Withdrawal"
MOVED_SEPARATOR = "~"
"""In the key of a moved item. No object name has it."""
ALL_NAMES = ""
ACME_TOKEN = re.compile(r"[A-Za-z0-9_-]{43}")
"""A SHA-256 digest in base64url (RFC 8555, 8.4). It serves one validation, so nothing is lost without it."""


def duration_of(text: object) -> timedelta | None:
    """Return the duration of a text such as `1h30m`, or None if it is none."""
    if not isinstance(text, str) or not re.fullmatch(API_FIELD, text):
        return None
    seconds = read_seconds(text)
    return None if seconds is None else timedelta(seconds=seconds)


def delay_of(deletion_delay: object) -> timedelta:
    """Return the delay for a value of `deletionDelay`. A wrong value gives the longest, so that nothing goes early."""
    delay = DEFAULT_DELAY if deletion_delay is None else duration_of(deletion_delay)
    return LONGEST_DELAY if delay is None else min(delay, LONGEST_DELAY)


def asks_for_deletion(annotations: Mapping[str, str]) -> bool:
    """Return True if a RecordSet's deletion policy lets its record go with it. A misspelt one does not."""
    return annotations.get(DELETION_POLICY_ANNOTATION, DELETE) in (DELETE, IMMEDIATE)


def delay_for(delay: timedelta, annotations: Mapping[str, str]) -> timedelta:
    """Return what is left of a Zone's delay for a RecordSet with these annotations."""
    if annotations.get(DELETION_POLICY_ANNOTATION) == IMMEDIATE:
        return timedelta()
    spent = duration_of(annotations.get(GRACE_SPENT_ANNOTATION)) or timedelta()
    return max(delay - spent, min(delay, SHORTEST_AFTER_GRACE))


def is_acme_challenge(name: str, type_: str) -> bool:
    """Return True for the TXT set of a DNS-01 challenge (RFC 8555, 8.4). `name` is a full or a relative name."""
    return type_ == "TXT" and name.partition(".")[0].lower() == "_acme-challenge"


def is_token_set(labels: Mapping[str, str], texts: Sequence[str]) -> bool:
    """Return True if a RecordSet has the ACME label and, as anybody can set that label, only ACME tokens as values."""
    return labels.get(ACME_CHALLENGE_LABEL) == "true" and bool(texts) and all(map(ACME_TOKEN.fullmatch, texts))


def object_name(item_name: str) -> str:
    """Return the name of the RecordSet that an item came from. A moved item keeps its first 240 characters."""
    return item_name.partition(MOVED_SEPARATOR)[0]


def ended_until(annotation: str, name: str) -> datetime | None:
    """Return the newest `waitingSince` for which `end-deletion-delay` ends the wait at an owner name, or None."""
    times = ended_waits(annotation)
    return max((times[key] for key in (ALL_NAMES, name) if key in times), default=None)


def end_wait(annotation: str, since: datetime, names: Iterable[str] = ()) -> str:
    """Return the value of `end-deletion-delay` that also ends the waits up to `since`. Without names: all of them."""
    added = dict.fromkeys(names, since)
    times = {**ended_waits(annotation), **added} if added else {ALL_NAMES: since}
    texts = ((name, at.astimezone(UTC).isoformat().replace("+00:00", "Z")) for name, at in sorted(times.items()))
    return ",".join(f"{name}={at}" if name else at for name, at in texts)


@lru_cache(maxsize=16)
def ended_waits(annotation: str) -> Mapping[str, datetime]:
    """Return the times in `end-deletion-delay` by owner name. Parts without a valid time are left out."""
    parts = (part.strip().rpartition("=") for part in annotation.split(","))
    return {name: at for name, _, text in parts if (at := _read_time(text)) is not None}


def _read_time(text: str) -> datetime | None:
    try:
        at = datetime.fromisoformat(text)
    except ValueError:
        return None
    return at.astimezone(UTC) if at.tzinfo is not None and MINYEAR < at.year < MAXYEAR else None
