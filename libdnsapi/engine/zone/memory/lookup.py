"""Remembers the search for a unit's zone at the provider: what was found, and when to look again."""

from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.engine.adapter import ProviderZone
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.memory.retries import AT_ONCE
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled


@dataclass(slots=True)
class ZoneLookup:
    """The state of the search for a unit's zone at the provider. It is kept as long as the unit exists."""

    is_managed: bool = False
    """True if the last observation reached the zone's content. Otherwise no read of the content is scheduled."""
    zone: ProviderZone | None = None
    """The provider's zone as it was last read, or None if it must be read again."""
    missing: str = ""
    """The id of a zone that does not exist."""
    adoption: object = None
    """The Zone's `spec.adoption` at the last observation."""
    identity_generation: int | None = None
    """With `Traits.grants_zones`: the identity's generation at the last observation."""
    same_name: tuple[ProviderZone, ...] | None = None
    """All zones of the unit's domain. None: they must be listed."""
    listed_at: datetime | None = None
    """When `same_name` was listed."""
    used_tokens: dict[str, datetime] = field(default_factory=dict)
    """Tokens that the provider reports as already used, each with the time when we learned that."""
    tried_at: datetime | None = None
    """When a zone may last have been created without our knowledge.

    That is the time of a creation without an answer, or the start of this process if it found a token.
    """
    look_again_at: datetime | None = None
    """When to look again at a zone that cannot be used now."""
    looks: int = 0
    """How often in a row the zone could not be used."""

    def zone_in_doubt(self) -> None:
        """Schedule a new read of the zone."""
        self.zone = None

    def zones_listed(self, zones: tuple[ProviderZone, ...], now: datetime) -> None:
        """Store all zones of the unit's domain."""
        self.same_name, self.listed_at = zones, now

    def drop_old_list(self, now: datetime, settings: ZoneUnitSettings) -> None:
        """Forget an old list of the zones of this domain, because a zone may have appeared since.

        That happens when the answer to a creation was lost.
        """
        if self.listed_at is None:
            return
        sure_at = None if self.tried_at is None else self.tried_at + settings.unconfirmed_wait
        missed = sure_at is not None and self.listed_at < sure_at <= now
        if missed or now - self.listed_at >= settings.unconfirmed_wait:
            self.same_name, self.listed_at = None, None

    def zone_decided(self, *, managed: bool) -> None:
        """Note whether the zone belongs to this unit, so that its content must be read."""
        self.is_managed = managed

    def zone_needs_no_look(self) -> None:
        """Cancel the next check of the provider's zone, because waiting would not change the decision about it."""
        self.look_again_at, self.looks = None, 0

    def zone_unusable(self, now: datetime, settings: ZoneUnitSettings) -> None:
        """Schedule the next check of a zone that cannot be used, unless one is already scheduled."""
        if self.look_again_at is None or now >= self.look_again_at:
            self.looks += 1
            self.look_again_at = now + doubled(settings.later_first, self.looks, settings.drift_interval)

    def look_again_now(self) -> None:
        """End the wait for the next check of a zone that cannot be used."""
        if self.look_again_at is not None:
            self.look_again_at, self.looks = AT_ONCE, 0

    def pause(self) -> None:
        """Schedule no read, because the provider cannot or need not be asked."""
        self.is_managed, self.look_again_at = False, None

    def found(self, zone: ProviderZone) -> None:
        """Store the zone as the provider shows it."""
        self.zone, self.missing = zone, ""

    def not_found(self, zone_id: str) -> None:
        """Note that this zone does not exist."""
        self.zone, self.missing = None, zone_id

    def start_again(self) -> None:
        """Schedule a new read of the zone and of the list of the domain's zones."""
        self.zone, self.missing, self.same_name = None, "", None

    def creation_failed(self, token: str, error: ServiceError, now: datetime) -> None:
        """Note that the call to create a zone failed. The zone may still have been created."""
        self.same_name = None
        if consequence_of(error).maybe_applied:
            self.tried_at = now
        if error.failure is Failure.ZONE_TOKEN_USED:
            self.used_tokens.setdefault(token, now)

    def note_adoption(self, adoption: object) -> None:
        """Store the Zone's `spec.adoption`."""
        self.adoption = adoption

    def note_identity(self, generation: int) -> None:
        """Store the identity's generation."""
        self.identity_generation = generation
