"""Decides which RecordSet owns a name: the current owner, otherwise the oldest RecordSet that asks for it.

Two RecordSets conflict only at the same owner name: if they have one type and are not members of one group, if one is a
CNAME, or if a rule of the Provider forbids the pair. The decision therefore needs only the RecordSets of one name,
however large the zone is. Core decides with these functions, and admission predicts the result with them.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Protocol

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.dns.record_set_key import RecordSetKey

MAX_MEMBERS = 100
"""The size of a group. It is Route 53's limit, and it bounds the work for one name."""
_FULL = f"at most {MAX_MEMBERS} RecordSets can have the same name and type"


class NameClaim(Protocol):
    """A RecordSet that asks for an owner name, or has it. A member of a group also has a `set_identifier`."""

    @property
    def key(self) -> ObjectKey:
        """The key of the RecordSet."""
        ...

    @property
    def type(self) -> RecordType:
        """The record type."""
        ...

    @property
    def leaving(self) -> bool:
        """True if the record set is being deleted."""
        ...

    def to_json(self) -> JsonObject:
        """Return the ledger item, or its known part, for the rules of a Provider."""
        ...


class PairRules(Protocol):
    """A Provider's rules for two items with the same owner name. Their order does not matter."""

    def coexist(self, one: NameClaim, other: NameClaim) -> bool:
        """Return whether a CNAME and a record set of another type may both exist."""
        ...

    def problem(self, one: NameClaim, other: NameClaim) -> str:
        """Return why two RecordSets cannot share a name, apart from the CNAME rule, or ""."""
        ...


@dataclass(frozen=True, slots=True)
class NameConflict[C: NameClaim]:
    """The owner that prevents a RecordSet from having its name. `problem` is a further reason, or ""."""

    owner: C
    problem: str = ""


def seniority(created: datetime | None, key: ObjectKey) -> tuple[datetime, ObjectKey]:
    """Return the sort key for RecordSets of one name: the oldest first, then by namespace and name."""
    return created or datetime.max.replace(tzinfo=UTC), key


def conflict[C: NameClaim](claim: NameClaim, owners: Iterable[C], rules: PairRules) -> NameConflict[C] | None:
    """Return the first conflict with an owner of the same name, or None.

    An owner that is being deleted does not block a successor in its own namespace. The provider then replaces one
    record set by the other in a single change. An owner can name another `successor_namespace`.
    """
    members = 0
    for owner in owners:
        if owner.leaving and getattr(owner, "successor_namespace", owner.key.namespace) == claim.key.namespace:
            continue
        if _excludes(claim, owner, rules):
            return NameConflict(owner)
        members += owner.type == claim.type
        if problem := _FULL if members == MAX_MEMBERS else rules.problem(claim, owner):
            return NameConflict(owner, problem)
    return None


def displaced[C: NameClaim](claims: Iterable[C], rules: PairRules, is_published: Callable[[C], bool]) -> list[C]:
    """Return the RecordSets that lose their DNS name to an earlier one. `claims` begins with the highest priority.

    Two owners conflict only after somebody edited or restored a ledger. A published record set gives way only to
    an owner of the same record set, because the provider may allow any other pair.
    """
    kept: list[C] = []
    found: list[C] = []
    for claim in claims:
        wanted = _record_set_key(claim)
        gives_way = any(
            _record_set_key(other) == wanted or (not is_published(claim) and _excludes(claim, other, rules))
            for other in kept
        )
        (found if gives_way else kept).append(claim)
    return found


def group_advice(claim: NameClaim, owner: NameClaim) -> str:
    """Return a sentence about a conflict within a group. It begins with a space. Empty if neither is a member."""
    mine, theirs = _record_set_key(claim), _record_set_key(owner)
    if mine.type != theirs.type or not (mine.set_identifier or theirs.set_identifier):
        return ""
    if claim.key.namespace != owner.key.namespace:
        return " All RecordSets of one name and type must be in one namespace."
    if mine == theirs:
        return " Each member of a group needs its own setIdentifier."
    old = "all RecordSets with a setIdentifier" if theirs.set_identifier else "that RecordSet"
    return f" Records with and without a setIdentifier exclude each other. To switch without a gap, delete {old}."


def _record_set_key(claim: NameClaim) -> RecordSetKey:
    return RecordSetKey(claim.type, getattr(claim, "set_identifier", ""))


def _excludes(claim: NameClaim, other: NameClaim, rules: PairRules) -> bool:
    if claim.type != other.type:
        return dns_excludes(claim.type, other.type) and not rules.coexist(claim, other)
    # Whoever joins a group takes traffic from it, so it has one namespace.
    if claim.key.namespace != other.key.namespace:
        return True
    return _record_set_key(claim).conflicts_with(_record_set_key(other))
