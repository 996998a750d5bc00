"""What the engine knows about an item from a backup. Pure."""

from dataclasses import dataclass
from datetime import datetime

from pydantic import ValidationError

from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.engine.adapter import Dialect, RecordSet, UnwritableError


@dataclass(frozen=True, slots=True)
class Restored:
    """The short form of an item's field `restored`."""

    at: datetime
    confirmed: bool
    saved: RecordSet | None = None
    """The record set in the backup. None if the provider cannot have stored it."""
    overwrote: bool = False
    """True if the item's `adoption` in the backup allowed it to overwrite records that differ."""


def read_restored(item: RecordSetItem, domain: str, dialect: Dialect) -> Restored | None:
    """Return the short form of an item's field `restored`, or None if the item does not come from a backup."""
    restored = item.restored
    if restored is None:
        return None
    try:
        saved = RecordSetItem.model_validate(item.to_json() | dict.fromkeys(CONTENT_FIELDS) | restored.content)
        overwrote = (saved.adoption or {}).get("whenDifferent") == "Overwrite"
        return Restored(restored.at, restored.confirmed, dialect.desired(saved, domain), overwrote)
    except ValidationError, UnwritableError:
        return Restored(restored.at, restored.confirmed)
