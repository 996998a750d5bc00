"""What a RecordSet's last edit replaced. A team may not read its Zone's history, so this is its way back."""

from datetime import datetime

from pydantic import Field

from libdnsapi.api.meta import JsonObject, WireModel
from libdnsapi.api.schema import OPEN_OBJECT

MAX_OLD_BYTES = 64 * 1024


class LastEdit(WireModel):
    """The last change of TTL, values or options, up to the status's observedGeneration."""

    time: datetime
    """When core saw the edit."""
    old: JsonObject | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """The content that core had accepted before, as fields of the spec. Absent if it is unknown or too large."""
    reverts: bool | None = None
    """True if the edit brought back what the edit before it had replaced."""
