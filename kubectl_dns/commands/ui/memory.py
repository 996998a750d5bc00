"""What a console remembers of the forms that it got. Each POST ends in a redirect, so no browser sends one again."""

import secrets
import threading
from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple

from libdnsapi.api.meta import ObjectKey

MOST_DRAFTS = 50
"""A draft can have 1 MiB."""


class Confirmed(NamedTuple):
    """A confirmation that this console has sent. The cluster forgets it together with the deleted records."""

    token: str
    deletions: int
    name: str
    """The full name, or "" for all of the Zone's deletions."""
    time: datetime


class Memory:
    """The previews and confirmations of one console, for all threads."""

    def __init__(self) -> None:
        self.acting = threading.Lock()
        """Held during an action, so that the second request of a double click sees what the first has done."""
        self._confirmed: dict[ObjectKey, list[Confirmed]] = {}
        self._drafts: dict[str, Mapping[str, str]] = {}
        self._drafting = threading.Lock()

    def add_confirmation(self, zone: ObjectKey, confirmed: Confirmed) -> None:
        """Remember that a confirmation has reached the API server."""
        self._confirmed.setdefault(zone, []).append(confirmed)

    def has_confirmed(self, zone: ObjectKey, token: str) -> bool:
        """Return True if this console has confirmed the deletions of a token."""
        return any(confirmed.token == token for confirmed in self._confirmed.get(zone, ()))

    def find_last_confirmation(self, zone: ObjectKey) -> Confirmed | None:
        """Return a Zone's newest confirmation."""
        return next(reversed(self._confirmed.get(zone, ())), None)

    def keep_draft(self, fields: Mapping[str, str]) -> str:
        """Store the fields of a preview, which can be too long for an address. Return their key."""
        key = secrets.token_hex(8)
        with self._drafting:
            self._drafts[key] = fields
            if len(self._drafts) > MOST_DRAFTS:
                del self._drafts[next(iter(self._drafts))]
        return key

    def find_draft(self, key: str) -> Mapping[str, str] | None:
        """Return the fields of a preview, or None if newer ones have replaced them."""
        return self._drafts.get(key)
