"""Turns ledger objects into the short form that plans use. Pure.

This parses all items of an object, so callers keep the result for each resource version. Equal texts, conditions and
records of thousands of items are stored once.
"""

import sys
from collections.abc import Collection, Iterable, Mapping, MutableMapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import product
from types import MappingProxyType
from typing import NamedTuple

from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.deletions.delay import ACME_TOKEN
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.adoption import CommonAdoption
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.dns.zoneunit import REJECTED_KEY, RecordSetItem, RecordSetItemStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.status.released_waits import released_cause
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.dns.names import APEX, fqdn
from libdnsapi.dns.targets import Target, targets_of
from libdnsapi.engine.adapter import Adoption, Dialect, InvalidPayloadError, RecordSet, UnwritableError
from libdnsapi.engine.dialect import parsed
from libdnsapi.engine.zone.model.items import AdjustedTtl, ConditionValue, Item, ItemFacts, LedgerObject, Mark
from libdnsapi.engine.zone.model.restored import read_restored
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.unsettled import UnsettledItems
from libdnsapi.ledger.lifecycle import successor_of
from libdnsapi.ledger.restores import is_from_backup

Seen = Mapping[str, tuple[RecordSet, ...]]
NOTHING_SEEN: Seen = MappingProxyType({})
_NO_ITEMS: Mapping[ObjectKey, Item] = MappingProxyType({})
_NO_ADOPTION = CommonAdoption()
_COMMON_KEYS = frozenset(field.alias for field in CommonAdoption.model_fields.values())


class LedgerReader(NamedTuple):
    """How to read the ledger: the provider's dialect, and our finalizer on ledger objects."""

    dialect: Dialect
    finalizer: str


def read_object(
    model: ZoneUnit | ZoneUnitSlice,
    domain: str,
    reader: LedgerReader,
    seen: Seen = NOTHING_SEEN,
    unit_uid: str = "",
    *,
    unchanged: Mapping[ObjectKey, Item] = _NO_ITEMS,
) -> LedgerObject:
    """Return one ledger object in short form. `seen` has the observed records by name; equal data is stored only once.

    `unit_uid` is the uid of the ZoneUnit. A slice of another ZoneUnit is `foreign`, and its items are left out.
    The `unchanged` items are not parsed again.
    """
    has_finalizer = reader.finalizer in model.metadata.finalizers
    if _is_foreign(model, unit_uid):
        return _foreign(model, held=has_finalizer)
    statuses = {status.key: item_facts(status) for status in model.status.record_sets if status.key not in unchanged}
    key = model.metadata.key
    places = (key,)
    items = tuple(
        unchanged.get(item.key)
        or _item(item, domain, reader.dialect, places, statuses.pop(item.key, ItemFacts()), seen)
        for item in model.spec.record_sets
    )
    return LedgerObject(
        key=key,
        generation=model.metadata.generation,
        observed_generation=model.status.observed_generation or 0,
        items=items,
        held=has_finalizer,
        deleting=model.metadata.deleting,
        stale=bool(statuses),
        removed=tuple(statuses),
        from_backup=is_from_backup(model),
    )


def _is_foreign(model: ZoneUnit | ZoneUnitSlice, unit_uid: str) -> bool:
    """Return True if a slice with items belongs to another ZoneUnit. Without an owner, its name decides."""
    if isinstance(model, ZoneUnit) or not (model.spec.record_sets or model.status.record_sets):
        return False
    return model.owner_uid not in ("", unit_uid)


def _foreign(model: ZoneUnit | ZoneUnitSlice, *, held: bool) -> LedgerObject:
    metadata = model.metadata
    return LedgerObject(
        key=metadata.key,
        generation=metadata.generation,
        observed_generation=metadata.generation,
        items=(),
        held=held,
        deleting=metadata.deleting,
        stale=False,
        foreign=True,
    )


def unit_state(unit: ZoneUnit) -> UnitState:
    """Return the state that is stored for the whole unit."""
    return UnitState.parse(unit.status.provider.state if unit.status.provider else None)


def merge(objects: Collection[LedgerObject]) -> tuple[dict[ObjectKey, Item], dict[ObjectKey, Item]]:
    """Return all items of a ledger, and separately the items that need attention.

    While an item moves between two ledger objects, it is in both. The newer generation wins. The item counts as leaving
    if either copy is leaving, except when the older copy has another name or type.
    """
    items: dict[ObjectKey, Item] = {}
    for ledger_object in objects:
        items.update(ledger_object.by_key)
    if len(items) == sum(len(ledger_object.items) for ledger_object in objects):
        return items, UnsettledItems(objects)
    items.clear()
    for item in (item for ledger_object in objects for item in ledger_object.items):
        other = items.get(item.key)
        items[item.key] = item if other is None else _merged(other, item)
    return items, {key: item for key, item in items.items() if not item.is_settled}


def _merged(first: Item, second: Item) -> Item:
    newer = second if second.generation > first.generation else first
    known = first.facts if first.facts.mark or not second.facts.mark else second.facts
    same = (first.name, first.set_key) == (second.name, second.set_key)
    leaving = first.leaving or second.leaving if same else newer.leaving
    return replace(newer, places=(*first.places, *second.places), facts=known, leaving=leaving)


def item_facts(status: RecordSetItemStatus) -> ItemFacts:
    """Return the content of an item's status."""
    state = (status.provider.state if status.provider else None) or {}
    pending = (condition.last_transition_time for condition in status.conditions if condition.status != "True")
    return ItemFacts(
        observed_generation=status.observed_generation or 0,
        accepted=fact(status.conditions, ConditionType.ACCEPTED),
        programmed=fact(status.conditions, ConditionType.PROGRAMMED, status.waits_for),
        mark=_mark(state),
        rejected=str(state.get(REJECTED_KEY) or ""),
        deletion_completed=bool(status.deletion_completed),
        data=status.provider.data if status.provider else None,
        warnings=status.warnings or (),
        pending_since=min(pending, default=None),
        adoptable=status.adoptable,
    )


def fact(
    conditions: Sequence[Condition], type_: ConditionType, waits_for: WaitsFor | None = None
) -> ConditionValue | None:
    """Return the condition of this type without its timestamp, or None. `waits_for` is the status's `waitsFor`."""
    found = find_condition(conditions, type_)
    if found is None:
        return None
    cause = waits_for.cause if waits_for and type_ == ConditionType.PROGRAMMED else ""
    return _shared_fact(found.status, found.reason, found.message, found.observed_generation or 0, cause)


@lru_cache(maxsize=256)
def _shared_fact(status: str, reason: str, message: str, generation: int, cause: str) -> ConditionValue:
    # Older format: a status up to 0.3.0 has no `waitsFor`, so its message tells the cause.
    known = WaitCause(cause) if cause in WAITS else released_cause(reason, message)
    return ConditionValue(status, reason, message, generation, known)


def _mark(state: JsonObject) -> Mark | None:
    zone, name, type_ = (state.get(field) for field in ("hostedZoneID", "recordName", "recordType"))
    if isinstance(zone, str) and isinstance(name, str) and isinstance(type_, str):
        identifier, digest, records = (str(state.get(field) or "") for field in ("setIdentifier", "digest", "records"))
        asked, stored = state.get("askedTTL"), state.get("storedTTL")
        ttl = AdjustedTtl(asked, stored) if isinstance(asked, int) and isinstance(stored, int) else None
        zone, name, type_ = map(sys.intern, (zone, _canonical(name), type_))
        return Mark(zone, name, type_, identifier, digest, ttl=ttl, records=records)
    return None


def _canonical(name: str) -> str:
    r"""Return a stored name in the form for comparisons. Other implementations write a wildcard as `\052`."""
    return name.replace("\\052", "*").lower().removesuffix(".")


def mark_state(mark: Mark) -> JsonObject:
    """Return an ownership mark in its stored form."""
    return {
        "hostedZoneID": mark.zone_id,
        "recordName": f"{mark.record_name}.",
        "recordType": mark.record_type,
        **({"setIdentifier": mark.set_identifier} if mark.set_identifier else {}),
        **({"digest": mark.digest} if mark.digest else {}),
        **({"records": mark.records} if mark.records else {}),
        **({"askedTTL": mark.ttl.asked, "storedTTL": mark.ttl.stored} if mark.ttl else {}),
    }


def _item(
    item: RecordSetItem, domain: str, dialect: Dialect, places: tuple[ObjectKey, ...], facts: ItemFacts, seen: Seen
) -> Item:
    problem, digest, desired = "", "", None
    name = sys.intern(fqdn(item.name, domain))
    try:
        desired = _shared(_desired(item, domain, dialect), seen.get(name, ()))
        digest = dialect.digest(desired)
    except UnwritableError as error:
        problem = str(error)
    adoption, common, invalid = _adoption(item.adoption, dialect)
    return Item(
        key=item.key,
        generation=item.observed_generation or 0,
        name=name,
        type=item.type.value,
        desired=desired,
        digest=digest,
        places=places,
        set_identifier=item.set_identifier or "",
        targets=_targets(item, desired, dialect),
        problem=problem,
        invalid_adoption=invalid,
        adopts=adoption.enabled,
        creates_missing=adoption.creates_missing,
        adopted_handles=adoption.handles,
        overwrites=common.when_different == "Overwrite",
        keeps_ttl=adoption.keeps_ttl,
        marker=common.marker,
        adoption_permitted=bool(item.adoption_permitted),
        preview=is_preview(item.adoption),
        over_quota=bool(item.over_quota),
        reserved=bool(item.reserved),
        allowed=item.is_allowed,
        leaving=item.is_leaving,
        revoked=item.is_revoked,
        yields_to=item.yields_to or "",
        successor=successor_of(item),
        restored=read_restored(item, domain, dialect),
        due_at=item.deletion_due_at,
        waiting_since=item.waiting_since,
        skips_delay=item.skips_delay or "",
        moved_from=ObjectKey(item.record_set_namespace, item.moved_from) if item.moved_from else None,
        returned=bool(item.returned),
        acme_tokens=bool(item.acme_tokens),
        copies_wildcard=bool(item.acme_tokens) and not (item.txt and all(map(ACME_TOKEN.fullmatch, item.txt.values))),
        disposable=bool(item.disposable),
        zones_own=_is_zones_own(item),
        # The zone's own NS records are never ours. A mark on them is a mistake or a forgery.
        facts=replace(facts, mark=None) if _is_zones_own(item) else facts,
    )


def _targets(item: RecordSetItem, desired: RecordSet | None, dialect: Dialect) -> tuple[Target, ...]:
    values = item.rdata.values if item.rdata is not None else (name for _, name in item.targets())
    return () if desired is None else targets_of(item.name, item.type.value, values, dialect.targets(desired))


def _is_zones_own(item: RecordSetItem) -> bool:
    return item.type is RecordType.NS and item.name == APEX


def _desired(item: RecordSetItem, domain: str, dialect: Dialect) -> RecordSet:
    if _is_zones_own(item):
        raise UnwritableError("the name servers of the zone itself belong to the provider")
    desired = dialect.desired(item, domain)
    if desired.key.set_identifier != (item.set_identifier or ""):
        raise UnwritableError("it has no set identifiers")
    return desired


def _shared(desired: RecordSet, seen: Iterable[RecordSet]) -> RecordSet:
    """Return the observed record set if it equals the desired one, so that memory holds only one of them."""
    return next((observed for observed in seen if observed == desired), desired)


def share(items: Iterable[Item], records: MutableMapping[str, tuple[RecordSet, ...]]) -> None:
    """Replace observed record sets by equal desired ones, so that memory holds only one of them."""
    for item in items:
        seen = records.get(item.name, ())
        if item.desired is not None and item.desired in seen:
            records[item.name] = tuple(item.desired if found == item.desired else found for found in seen)


def _adoption(payload: JsonObject | None, dialect: Dialect) -> tuple[Adoption, CommonAdoption, str]:
    if payload is None:
        return Adoption(), _NO_ADOPTION, ""
    own = {key: value for key, value in payload.items() if key not in _COMMON_KEYS}
    try:
        return dialect.adoption(own), _shared_adoption(parsed(CommonAdoption, payload)), ""
    except InvalidPayloadError as error:
        return Adoption(), _NO_ADOPTION, f"adoption does not fit the Provider's schema: {error}"


@lru_cache(maxsize=64)
def _shared_adoption(adoption: CommonAdoption) -> CommonAdoption:
    return adoption


Objects = Mapping[ObjectKey, LedgerObject]


def at_names(
    names: Collection[str] | None, objects: Objects, items: Mapping[ObjectKey, Item]
) -> Mapping[str, Sequence[Item]]:
    """Return the items at these owner names, grouped and sorted by name. None: all items.

    `items` is the merged view. During a move, an old ledger object may still have an item under its previous name, and
    that entry does not count.
    """
    candidates: Iterable[Item] = items.values()
    if names is not None and len(names) * len(objects) < len(items):
        places = product(sorted(names), objects.values())
        copies = (item for name, holder in places for item in holder.by_name.get(name, ()))
        candidates = {item.key: items[item.key] for item in copies}.values()
    found: dict[str, list[Item]] = {}
    for item in candidates:
        if names is None or item.name in names:
            found.setdefault(item.name, []).append(item)
    return {name: found[name] for name in sorted(found)}
