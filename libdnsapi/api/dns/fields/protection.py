"""The protection of a Zone: records outlive their RecordSets for a while, so that a deletion can be taken back."""

from datetime import datetime, timedelta

from pydantic import Field, field_validator

from libdnsapi.api.deletions.delay import delay_of
from libdnsapi.api.durations import API_FIELD
from libdnsapi.api.kubernetes.schema import claim_validations, rule
from libdnsapi.api.meta import WireModel

_MAX_LENGTH = 32
_VALID_DELAY = rule(
    f"self != '' && self.matches('{API_FIELD}') && duration(self) <= duration('168h')",
    "must be a duration from 0s to 168h in whole hours, minutes and seconds, such as 5m or 1h30m",
)


class Protection(WireModel):
    """Delays deletions, guards small zones, and tightens the rules between namespaces."""

    deletion_delay: str | None = Field(
        default=None, max_length=_MAX_LENGTH, json_schema_extra=claim_validations(_VALID_DELAY)
    )
    """How long a record stays after its RecordSet is deleted: 0s to 168h. Omitted: 5m."""

    @field_validator("deletion_delay", mode="before")
    @classmethod
    def _as_text(cls, value: object) -> str | None:
        """Accept any stored value. A Zone that cannot be read would stop all its records."""
        return None if value is None else str(value)[:_MAX_LENGTH]

    @property
    def delay(self) -> timedelta:
        """The delay; the longest one if the stored value is wrong."""
        return delay_of(self.deletion_delay)


class WaitingDeletions(WireModel):
    """Records that are still published although their RecordSets were deleted."""

    count: int = Field(ge=1)
    """How many record sets wait."""
    next_due_at: datetime
    """When the first delay ends. A hold, a pause or a blocked successor keeps a record longer."""
    newest_since: datetime
    """When the newest wait began. As the annotation dns.appthrust.io/end-deletion-delay, it ends all these waits."""
