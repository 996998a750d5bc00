"""The in-memory state of a private zone's network associations.

Each network has its own failures, so a wrong one delays neither the others nor any record.
"""

from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.engine.adapter import Network
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.memory.retries import RetryState
from libdnsapi.engine.zone.model.observation import ObservedNetworks
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled


@dataclass(slots=True)
class NetworkMemory:
    """Authorizations and failed calls. The associations themselves are in `ZoneLookup.zone`."""

    authorized: frozenset[Network] | None = None
    """The networks that other accounts may associate. None: not read, because no association is awaited."""
    in_doubt: bool = False
    """True if the associations must be read again before a decision."""
    look_at: datetime | None = None
    """When to check whether another account has associated its network."""
    looks: int = 0
    """How many checks in a row have found no association."""
    unanswered_until: datetime | None = None
    """Until when a call without an answer may still take effect."""
    reading: RetryState = field(default_factory=RetryState)
    changing: dict[Network, RetryState] = field(default_factory=dict)
    circumstances: tuple[object, ...] = ()
    """The inputs of the calls. When they change, everything is read and tried again at once."""

    def follow(self, circumstances: tuple[object, ...], now: datetime) -> None:
        """Schedule a new read of the associations if the inputs have changed, or if a check is due."""
        if self.circumstances and circumstances != self.circumstances:
            self.reading.clear()
            self.changing.clear()
            self.look_at, self.looks = now, 0
        self.circumstances = circumstances
        if self.look_at is not None and now >= self.look_at:
            self.doubt()
        if self.unanswered_until is not None and now >= self.unanswered_until:
            self.unanswered_until = None
            self.doubt()

    def doubt(self) -> None:
        """Schedule a new read of associations and authorizations."""
        self.in_doubt, self.authorized, self.look_at = True, None, None

    def associations_read(self) -> None:
        """Note that the zone was read again."""
        self.in_doubt = False

    def authorizations_read(
        self, authorized: frozenset[Network] | None, now: datetime, settings: ZoneUnitSettings
    ) -> None:
        """Store a private zone's authorized networks. While an association is awaited, schedule the next read."""
        self.reading.clear()
        self.authorized = authorized
        if authorized is None:
            self.look_at, self.looks = None, 0
        elif self.look_at is None:
            self.looks += 1
            self.look_at = now + doubled(settings.later_first, self.looks, settings.drift_interval)

    def changed(self, network: Network) -> None:
        """Note that the provider accepted a call for this network."""
        self.changing.pop(network, None)

    def granted(self, network: Network) -> None:
        """Note that this network is now authorized for association with the private zone."""
        self.authorized = (self.authorized or frozenset()) | {network}

    def failed(self, network: Network, error: ServiceError, now: datetime, settings: ZoneUnitSettings) -> None:
        """Note a failed call. It may have been applied, or have failed because our data was old."""
        self.changing.setdefault(network, RetryState()).note(error, now, settings)
        self.in_doubt = True
        if consequence_of(error).maybe_applied:
            self.unanswered_until = now + settings.unconfirmed_wait

    def sight(self) -> ObservedNetworks:
        """Return the state of the zone's networks for the planner."""
        failures = {network: retry.hold for network, retry in self.changing.items() if retry.hold is not None}
        return ObservedNetworks(
            self.authorized, self.in_doubt, self.look_at, self.reading.hold, failures, self.unanswered_until
        )
