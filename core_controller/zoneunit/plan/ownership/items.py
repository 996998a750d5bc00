"""The ledger item that a RecordSet asks for, and the one that it has."""

from collections.abc import Iterable
from typing import Any

from core_controller.zoneunit.facts.acme_copies import WildcardCopy
from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.child_zones import child_values
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.deletions.delay import is_token_set
from libdnsapi.api.dns.bodies import CONTENT_FIELDS, NSBody, RdataBody
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import is_wildcard_copy
from libdnsapi.api.status.previews import is_preview
from libdnsapi.contract.conversion import Converted
from libdnsapi.ledger import transitions

_PAYLOAD_FIELDS = frozenset({"options", "adoption"})
"""The Provider defines these, so an item has them only as converted to its storage version."""


def desired_item(facts: ClaimFacts) -> RecordSetItem:
    """Return the ledger item that an accepted claim asks for, its payload in the storage version."""
    spec = facts.claim.spec
    place = newest_place(facts)
    stored = place.item if place is not None else None
    item = RecordSetItem(
        record_set_namespace=facts.claim.metadata.namespace,
        record_set_name=facts.claim.metadata.name,
        observed_generation=facts.claim.metadata.generation,
        name=spec.name,
        type=spec.type,
        set_identifier=spec.set_identifier,
        disposable=_was_created_disposable(facts) or None,
        quotas=stored.quotas if stored is not None else None,
        **_build_content(facts),
    )
    return transitions.for_challenges(item) if _has_only_had_tokens(facts, item) else item


def _build_content(facts: ClaimFacts) -> dict[str, Any]:
    """Return the fields of a claim's item that say what is published."""
    spec = facts.claim.spec
    content: dict[str, Any] = {}
    for field in CONTENT_FIELDS:
        if field not in _PAYLOAD_FIELDS and (value := getattr(spec, field)) is not None:
            content[field] = value

    if isinstance(facts.conversion, Converted):
        for field, value in facts.conversion.payload.items():
            if isinstance(value, dict):
                content[field] = value

    # With `fromZone`, the values come from the child Zone. The item gets only the values, never the reference.
    if spec.ns is not None:
        servers = spec.ns.name_servers or child_values(facts)
        content["ns"] = NSBody(name_servers=servers) if servers else None
    if spec.rdata is not None and not spec.rdata.values:
        values = child_values(facts)
        content["rdata"] = RdataBody(values=values) if values else None
    return content


def _was_created_disposable(facts: ClaimFacts) -> bool:
    """Return True if the guard ignores a claim's record. Only a new one qualifies, so a wrong label unguards none."""
    if places := facts.own_places:
        return all(place.item and place.item.disposable for place in places)
    return bool(facts.is_disposable) and not is_preview(facts.claim.spec.adoption)


def _has_only_had_tokens(facts: ClaimFacts, wanted: RecordSetItem) -> bool:
    """Return True if a RecordSet has only ever served Challenges. No label or edit ends another record's protection."""
    spec, labels = facts.claim.spec, facts.claim.metadata.labels
    has_tokens = spec.txt is not None and is_token_set(labels, spec.txt.values)
    # A copy follows its wildcard a moment later, and outlives it. So it is compared only when its content is new.
    is_unchanged = any(place.item and has_same_content(place.item, wanted) for place in facts.own_places)
    is_copy = facts.wildcard_copy is WildcardCopy.EQUAL or (is_wildcard_copy(labels) and is_unchanged)
    if spec.adoption is not None or not (has_tokens or is_copy):
        return False
    return all(place.item and place.item.acme_tokens for place in facts.own_places)


def newest_places(items: Iterable[PlacedItem]) -> dict[ObjectKey, PlacedItem]:
    """Return each RecordSet's newest ledger item. An item that moves between ledger objects has two copies."""
    found: dict[ObjectKey, PlacedItem] = {}
    for placed in items:
        if placed.item is None:
            continue
        old = found.get(placed.item.key)
        if old is None or placed.generation > old.generation:
            found[placed.item.key] = placed
    return found


def subject(record_set: RecordSetSpec | RecordSetItem) -> str:
    """Return how messages name a record set."""
    member = f" setIdentifier={record_set.set_identifier}" if record_set.set_identifier else ""
    return f"RecordSet type={record_set.type.value} name={record_set.name}{member}"


def newest_place(facts: ClaimFacts) -> PlacedItem | None:
    """Return the newest item with a RecordSet's key. It may belong to an earlier RecordSet of that name."""
    return newest_places(facts.placed).get(facts.claim.key)


def has_same_content(item: RecordSetItem, other: RecordSetItem) -> bool:
    """Return True if two items would publish the same."""
    return all(getattr(item, field) == getattr(other, field) for field in CONTENT_FIELDS if field != "adoption")


def live_place(facts: ClaimFacts) -> PlacedItem | None:
    """Return a RecordSet's stored ledger item and its location, if the provider may publish the item."""
    place = newest_places(facts.own_places).get(facts.claim.key)
    return place if place is not None and is_served(place.item) else None


def is_served(item: RecordSetItem | None) -> bool:
    """Return True if the provider may publish an item."""
    return item is not None and item.is_allowed and not item.is_leaving and not is_preview(item.adoption)


def has_item(facts: ClaimFacts) -> bool:
    """Return True if a RecordSet has an item that owns its name and stays."""
    items = (place.item for place in facts.placed)
    return any(item is not None and not (item.is_leaving or item.kept or is_preview(item.adoption)) for item in items)
