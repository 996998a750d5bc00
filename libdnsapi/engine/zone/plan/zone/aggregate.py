"""The unit's own Programmed condition.

It is True if the zone and all records are programmed; False wins over Unknown.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import ZONE_UNIT_REASONS, Reason, is_known
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.engine.zone.model.actions import ZoneOutcome
from libdnsapi.engine.zone.model.items import ConditionValue, Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.unsettled import is_served

_TRUE = ConditionStatus.TRUE.value
_WORST_FIRST = (ConditionStatus.FALSE.value, ConditionStatus.UNKNOWN.value)
_ZONE = ObjectKey("", "")
"""The key for the zone itself. It sorts before all record sets."""
_OPEN = ConditionValue(ConditionStatus.UNKNOWN, Reason.RECONCILING, "not known yet.", 0)
_PENDING = ConditionValue(
    ConditionStatus.FALSE, Reason.PROVIDER_CHANGE_PENDING, WAITS[WaitCause.PROPAGATION].message, 0
)
ALL_MESSAGE = "The zone and all its record sets are live as desired."


class Failing(NamedTuple):
    """The first of some record sets whose conditions have the same status, and their number."""

    key: ObjectKey
    fact: ConditionValue
    number: int


def summarise_results(items: Collection[Item]) -> dict[str, Failing]:
    """Return the items that are not programmed, by their stored status."""
    return _group_by_status(dict(_record_targets({item.key: item for item in items}, {})))


def _group_by_status(targets: Mapping[ObjectKey, ConditionValue]) -> dict[str, Failing]:
    groups = {}
    for status in _WORST_FIRST:
        if keys := [key for key, fact in targets.items() if fact.status == status]:
            first = min(keys)
            groups[status] = Failing(first, targets[first], len(keys))
    return groups


def aggregate(  # noqa: PLR0913 — the zone, and three sorts of items
    zone: ZoneOutcome,
    zone_programmed: ConditionValue | None,
    items: Mapping[ObjectKey, Item],
    outcomes: Mapping[ObjectKey, RecordOutcome],
    generation: int,
    in_bulk: frozenset[ObjectKey] = frozenset(),
    *,
    unchanged: Sequence[Mapping[str, Failing]] = (),
) -> ConditionValue:
    """Return the unit's Programmed condition.

    `zone_programmed` and `outcomes` are the new conditions of the zone and of changed items. `items` needs to contain
    only items that may not be programmed. `in_bulk` are pending items without a status. `unchanged` are from
    `summarise_results`, for further items.
    """
    targets = dict.fromkeys(in_bulk.difference(outcomes), _PENDING)
    targets[_ZONE] = _zone_fact(zone, zone_programmed)
    targets.update(_record_targets({key: items[key] for key in set(items).difference(targets)}, outcomes))
    parts = (_group_by_status(targets), *unchanged)
    for status in _WORST_FIRST:
        if groups := [part[status] for part in parts if status in part]:
            first = min(groups)
            return _summary(first.key, first.fact, sum([group.number for group in groups]) - 1, generation)
    return ConditionValue(ConditionStatus.TRUE, Reason.PROGRAMMED, ALL_MESSAGE, generation)


def _zone_fact(zone: ZoneOutcome, programmed: ConditionValue | None) -> ConditionValue:
    if zone.accepted.status == ConditionStatus.FALSE:
        message = f"not accepted: {zone.accepted.message}"
        return ConditionValue(ConditionStatus.FALSE, Reason.PROVIDER_INVALID_REQUEST, message, zone.accepted.generation)
    unknown = ConditionValue(ConditionStatus.UNKNOWN, Reason.RECONCILING, "not known yet.", zone.accepted.generation)
    if zone.accepted.status == ConditionStatus.UNKNOWN:
        return unknown
    return programmed or unknown


def _record_targets(
    items: Mapping[ObjectKey, Item], outcomes: Mapping[ObjectKey, RecordOutcome]
) -> Iterator[tuple[ObjectKey, ConditionValue]]:
    for key, item in items.items():
        result, facts = outcomes.get(key), item.facts
        fact = result.programmed if result is not None and result.programmed is not None else facts.programmed
        if fact is not None and fact.status == _TRUE:
            continue
        accepted = result.accepted if result is not None else facts.accepted
        if not is_served(item) or accepted is None or accepted.status != _TRUE:
            continue
        yield key, fact or _OPEN


def _summary(key: ObjectKey, fact: ConditionValue, others: int, generation: int) -> ConditionValue:
    name = "the zone" if key == _ZONE else f"RecordSet {key}"
    known = is_known(ZONE_UNIT_REASONS, ConditionType.PROGRAMMED, fact.status, fact.reason)
    reason = fact.reason if known else Reason.PROVIDER_INVALID_REQUEST
    more = f" ({others} more are not programmed.)" if others else ""
    return ConditionValue(fact.status, reason, f"{name}: {fact.message}{more}", generation)
