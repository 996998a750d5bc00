"""The Zone's annotation with which its owner confirms some deletions, and releases others from a hold.

An entry is `TIME=CONFIRMED/RELEASED`, with two lists of deletion ids. Core gives each listed item a new delay whose
`waitingSince` is TIME, and the guard lets items with such a time pass. So nothing leaves a hold before its new deadline
is stored. The new delay also changes the id, so an entry works once.
"""

import re
from base64 import urlsafe_b64encode
from collections.abc import Container, Iterable, Mapping
from datetime import UTC, datetime
from functools import lru_cache
from hashlib import sha256
from typing import NamedTuple

from libdnsapi.api.names import CHOSEN_DELETIONS_ANNOTATION

_ENTRY = re.compile(r"(2[\d-]{9}T[\d:.]+Z)(?:=([\w,-]*)/([\w,-]*))?")


class Choice(NamedTuple):
    """The ids of the deletions that go at once, and of those that wait again."""

    confirmed: frozenset[str] = frozenset()
    released: frozenset[str] = frozenset()


def identify_deletion(key: Iterable[str], origin: datetime | str) -> str:
    """Return the id of one deletion of an item. `origin` is its `waitingSince`, or else its RecordSet's uid."""
    text = origin if isinstance(origin, str) else _write_time(origin)
    return urlsafe_b64encode(sha256("/".join((*key, text)).encode()).digest()[:6]).decode()


def identify_kept_origin(record_set_uid: str | None) -> str:
    """Return the `origin` of a kept record."""
    # Older format: a record kept up to 0.5.0 has no uid, until it is kept again.
    return record_set_uid or "kept"


def read_choices(annotations: Mapping[str, str]) -> Mapping[datetime, Choice]:
    """Return the valid entries of the annotation by their time."""
    return _parse_choices(annotations.get(CHOSEN_DELETIONS_ANNOTATION, ""))


def is_chosen(since: datetime | None, choices: Container[datetime], *, unconfirmed: bool) -> bool:
    """Return True if the owner has confirmed or released a deletion. A choice from a backup does not count."""
    return since is not None and since in choices and not unconfirmed


def write_choices(choices: Mapping[datetime, Choice]) -> str:
    """Return the value of the annotation."""
    lists = {at: "/".join(",".join(sorted(ids)) for ids in choice) for at, choice in sorted(choices.items())}
    return " ".join(f"{_write_time(at)}={ids}".removesuffix("=/") for at, ids in lists.items())


def drop_ids(value: str) -> str:
    """Return the value for the ZoneUnit, which needs only the times and has no room for thousands of ids."""
    return " ".join(entry.partition("=")[0] for entry in value.split())


@lru_cache(maxsize=16)
def _parse_choices(value: str) -> Mapping[datetime, Choice]:
    found = {}
    for entry in filter(None, map(_ENTRY.fullmatch, value.split())):
        time, *lists = entry.groups("")
        try:
            found[datetime.fromisoformat(time)] = Choice(*(frozenset(ids.split(",")) - {""} for ids in lists))
        except ValueError:
            continue
    return found


def _write_time(at: datetime) -> str:
    return at.astimezone(UTC).isoformat().replace("+00:00", "Z")
