"""The status field `waitsFor`.

It describes the Programmed condition, and is added only by a write that changes a condition. So it costs no write of
its own, and an older CRD that drops it causes no loop.
"""

from typing import Self

from pydantic import Field

from libdnsapi.api.meta import WireModel
from libdnsapi.api.status.waits import WAITS, WaitCause


class WaitsFor(WireModel):
    """What the Programmed condition waits for."""

    cause: str = Field(min_length=1, max_length=128)
    """A CamelCase word for machines, such as Confirmation. Later releases may add causes."""
    needs_person: bool
    """True if somebody must act; false if the wait ends without help."""

    @classmethod
    def of(cls, cause: WaitCause) -> Self:
        """Return the status field `waitsFor` for the cause of a wait."""
        return cls(cause=cause.value, needs_person=WAITS[cause].needs_person)
