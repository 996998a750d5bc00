"""Remembers which kinds of call have failed for a unit, and the inputs whose change ends their wait."""

from dataclasses import dataclass, field

from libdnsapi.api.dns.fields.notices import REQUEST_MAX_LENGTH
from libdnsapi.engine.zone.memory.retries import RetryState
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot


@dataclass(slots=True)
class Backoffs:
    """The retry state of a unit's reads, writes and tag changes. It is kept as long as the unit exists."""

    reading: RetryState = field(default_factory=RetryState)
    """Failures of reads, and of getting credentials."""
    writing: RetryState = field(default_factory=RetryState)
    """Failures of creating or deleting the zone, and of batches of records."""
    tagging: RetryState = field(default_factory=RetryState)
    """Failures of changing tags."""
    circumstances: tuple[object, ...] = ()
    """The inputs of failed calls. When they change, these calls are tried again at once."""
    retried: str | None = None
    """The last reconcile request for which refused record sets were released for another try."""

    def start_again(self, circumstances: tuple[object, ...]) -> None:
        """Forget all failures, because the calls have new inputs."""
        for retries in (self.reading, self.writing, self.tagging):
            retries.clear()
        self.circumstances = circumstances

    def take_request(self, snapshot: ZoneSnapshot) -> bool:
        """Store the Zone's reconcile request. Return True if it is new."""
        request, handled = snapshot.reconcile_request, snapshot.zone_status.handled_reconcile_request
        last, self.retried = handled if self.retried is None else self.retried, request[:REQUEST_MAX_LENGTH]
        return bool(request) and last not in (None, self.retried)
