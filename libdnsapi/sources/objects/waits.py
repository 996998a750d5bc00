"""The waits that a plan asks for. `Grace` times them. Pure."""

from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True, slots=True)
class Wait:
    """A wait that belongs to a name, not to one of its objects. Without a `length`, it lasts the grace time."""

    cause: str
    subject: ObjectKey
    length: timedelta | None = None
