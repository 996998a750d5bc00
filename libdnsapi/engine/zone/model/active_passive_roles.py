"""A ledger's role among clusters that replace each other, and the TXT record that decides it. Pure."""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta
from hashlib import sha256
from typing import NamedTuple

from libdnsapi.api.dns.fields.adoptable import adoption_token
from libdnsapi.api.meta import ObjectKey, WireModel
from libdnsapi.api.status.active_passive import ACTIVE_RECORD_PREFIX, CLUSTER_NAME, Role
from libdnsapi.engine.adapter import RecordSet

SECOND_COMPARISON = timedelta(minutes=1)
"""The zone is compared this long after a switch, because a call of the old cluster may have been under way."""
FIRST_TURN = 1
"""The turn of a ledger that has published the zone from the beginning. Every activation has a later one."""
_VALUE = re.compile(rf"v=1 ledger=([0-9a-f]{{16}}) turn=(\d{{1,15}})(?: name=({CLUSTER_NAME}))?", re.ASCII)


class ActiveLedger(NamedTuple):
    """The content of the record. Each activation raises `turn`. A rebuilt cluster recognises its `name`."""

    ledger: str
    turn: int
    name: str = ""

    @classmethod
    def parse(cls, found: Sequence[RecordSet]) -> ActiveLedger | None:
        """Return None unless there is exactly one value of the known form."""
        if len(found) != 1 or len(found[0].values) != 1 or found[0].foreign or found[0].key.set_identifier:
            return None
        parts = _VALUE.fullmatch(found[0].values[0].strip('"'))
        return cls(parts[1], int(parts[2]), parts[3] or "") if parts else None

    @property
    def value(self) -> str:
        """The record's text."""
        return f"v=1 ledger={self.ledger} turn={self.turn}" + (f" name={self.name}" if self.name else "")

    @property
    def title(self) -> str:
        """The cluster, for people."""
        return self.name or self.ledger


class StoredRole(WireModel):
    """What a ledger has last concluded from the record. Plans follow only a role that is stored."""

    ledger: str
    """The hash of the ZoneUnit's uid. A restored ledger has another, so this role does not count there."""
    group: str
    """Empty between the last read of an old group's record and the first of the new one's."""
    own_names: str = ""
    role: Role = Role.UNKNOWN
    """The last role that was clear."""
    is_unclear: bool = False
    """True while the record does not support that role. The zone is then paused, and the marks stay."""
    turn: int = 0
    """The highest turn that was read."""
    active: str = ""
    """The active cluster, for people. Empty if none is known."""
    predecessor: str = ""
    """The last other ledger that the record named."""
    changes: int = 0
    """How often `active` has changed. So an old token stays void when a deleted record comes back."""
    since: datetime
    """When the role or the turn last changed."""
    distrusted: tuple[str, ...] = ()
    """The digests of what a RecordSet may have written at the record's name, before the Zone had a group."""
    own_turn: int = 0
    """With `Automatic`: the turn that the ledger takes, or has taken, without a person. 0: none."""
    is_replaced: bool = False
    """True if the ledger has published the zone, or was about to, and another one has taken over."""
    follows_successor: bool = False
    """True if only its cluster was replaced, and the record names another ledger of that cluster's name."""

    @property
    def awaits_own_turn(self) -> bool:
        """True if the ledger is passive only until it has made itself active."""
        return self.role is Role.PASSIVE and bool(self.own_turn)

    @property
    def effective(self) -> Role:
        """The role that the status shows."""
        return Role.UNKNOWN if self.is_unclear else self.role

    def is_displaced(self, own_name: str) -> bool:
        """Return True if another cluster of this one's name is active. In a planned switch, the names differ."""
        return self.role is Role.PASSIVE and bool(own_name) and self.active == own_name

    def suspects_writes(self, old: StoredRole) -> bool:
        """Return True if another cluster may have changed many records since the role was `old`."""
        return (self.role is Role.PASSIVE and self.since != old.since) or (old.is_unclear and not self.is_unclear)

    @property
    def activation_token(self) -> str:
        """Confirms an activation. It changes with each one, whoever makes it."""
        return adoption_token(self.ledger, self.group, self.turn, self.changes, self.since.isoformat())

    @property
    def takeover_turn(self) -> int:
        """The turn in which this ledger can take records over. Their tokens are valid only in that one."""
        if self.effective is Role.ACTIVE:
            return self.turn
        return max(self.turn, FIRST_TURN) + 1


class GroupZones(NamedTuple):
    """The other Zones of a namespace and group, and a few of the cluster, while a ledger waits for its own turn."""

    asked_at: datetime | None = None
    """When the newest waiting ledger first read its record. A waiting one hears only of those that came later."""
    has_passive: bool = False
    """For a waiting ledger: True if another one is passive, and does not wait."""
    unread: ObjectKey | None = None
    """For a waiting ledger: a Zone that has yet to read its record again."""


def hash_ledger(uid: str) -> str:
    """Return what stands for a ZoneUnit in the record. Unlike a name, Git cannot give it to two clusters."""
    return sha256(uid.encode()).hexdigest()[:16]


def name_active_record(group: str, domain: str) -> str:
    """Return the full name of a group's record."""
    return f"{ACTIVE_RECORD_PREFIX}{group}.{domain}"
