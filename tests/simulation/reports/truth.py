"""Compares what DNS answers with what an object's own fields ask for. It knows no pipeline, status or reason."""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from tests.simulation.judge.resolver import FAMILIES, Served, Service, is_within, resolve
from tests.simulation.world.records import Record, alias_target


class Ask(NamedTuple):
    """One name of a source object, or the record set of a hand-written RecordSet."""

    kind: str
    namespace: str
    name: str
    host: str
    targets: tuple[str, ...]
    member: str
    type: str = ""
    """Empty if the object's address decides it."""
    is_inside: bool = False
    """Whether it has the targets for the inside view."""

    @property
    def source(self) -> str:
        return f"{self.kind}/{self.namespace}/{self.name}"


class Truth(StrEnum):
    """What the clients of a name get."""

    RIGHT = "right"
    OPEN = "open"
    """The object names no target, other name servers decide, or a public and a private zone differ."""
    NONE = "no answer"
    OTHER = "another answer"
    PARTIAL = "only some of the targets"
    SURPLUS = "also a target that nobody asks for"
    DEAD_END = "a target without an answer"
    UNASKED = "a record that no object asks for"

    @property
    def is_wrong(self) -> bool:
        return self not in {Truth.RIGHT, Truth.OPEN}


class Heard(NamedTuple):
    """The result for one name of one object."""

    truth: Truth
    records: frozenset[Record] = frozenset()

    @property
    def targets(self) -> frozenset[str]:
        return frozenset(alias_target(record) or record.value for record in self.records)


def compare(zones: Mapping[str, Served], private: str, ask: Ask, asks: Sequence[Ask]) -> Heard:
    """`private` is the domain of the private zone, or "". `asks` are those of all objects."""
    public = {domain: zone for domain, zone in zones.items() if domain != private}
    outside = _compare_in(public, ask, asks)
    if not private or not is_within(ask.host, private):
        return outside
    inside = _compare_in({private: zones[private]}, ask, asks)
    if inside.truth is Truth.RIGHT and outside.truth in {Truth.RIGHT, Truth.NONE}:
        return inside
    if inside.truth.is_wrong and outside.truth.is_wrong:
        return inside if inside.records else outside
    return Heard(Truth.OPEN, inside.records)


def _compare_in(zones: Mapping[str, Served], ask: Ask, asks: Sequence[Ask]) -> Heard:
    answers = [resolve(zones, ask.host, type_) for type_ in ([ask.type] if ask.type else FAMILIES)]
    if not answers[0].domain:
        return Heard(Truth.OPEN)
    records = frozenset(record for answer in answers for record in answer.records)
    if not records:
        return Heard(Truth.NONE if ask.targets or not ask.type else Truth.OPEN)
    if ask.member and any(record.key.member for record in records):
        records = frozenset(record for record in records if record.key.member == ask.member)

    heard = Heard(Truth.OPEN, records)
    if not ask.targets:
        return heard
    if heard.targets.isdisjoint(ask.targets):
        return Heard(Truth.OTHER, records)
    if not heard.targets.issuperset(ask.targets):
        return Heard(Truth.PARTIAL, records)
    if _leads_nowhere(zones, ask):
        return Heard(Truth.DEAD_END, records)

    # Source objects may share a name. One that has lost its address may keep the earlier one.
    names = {ask.host, *(record.key.name for record in records)}
    sharing = [ask] if ask.type else [other for other in asks if other.host in names]
    asked = {target for other in sharing for target in other.targets}
    if heard.targets <= asked:
        return Heard(Truth.RIGHT, records)
    return Heard(Truth.SURPLUS if all(other.targets for other in sharing) else Truth.OPEN, records)


def _leads_nowhere(zones: Mapping[str, Served], ask: Ask) -> bool:
    """A name with an underscore leads to no host (RFC 8552)."""
    if ask.type not in {"", "CNAME", *FAMILIES} or "_" in ask.host:
        return False
    return all(resolve(zones, ask.host, family).service is Service.NONE for family in FAMILIES)
