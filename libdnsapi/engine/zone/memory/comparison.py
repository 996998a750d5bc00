"""Remembers the last complete list of a zone, the one in progress, and when the next one is due."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.zone.memory.listing import RecordListing
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.runtime.backoff import Random

_LARGEST_RISE = 100_000
"""A version that moves further between two reads is no count of changes."""


@dataclass(slots=True)
class Comparison:
    """The schedule and progress of a zone's drift checks. It is reset if the unit gets another provider zone."""

    version: str = ""
    """The zone's version that the known record sets belong to. Empty if the provider has no versions."""
    outdated: bool = False
    """True if we have changed the zone since we read its version."""
    refresh_at: datetime | None = None
    """When to look at the zone's version or, at `list_at`, to compare the whole zone."""
    list_at: datetime | None = None
    """When to read the whole zone, whatever its version says. Not every change at a provider raises the version."""
    listing: RecordListing | None = None
    """The complete list that is being read. Changes of the ledger may interrupt it."""
    request: str | None = None
    """The last reconcile request (annotation reconcile-request) that was answered."""
    compared_at: datetime | None = None
    """When the last complete list was read."""
    watches_version: bool = False
    _accepted: int = 0
    """How many of our calls the provider has accepted. The next two fields are earlier values of this count."""
    _accepted_at_version: int = 0
    _accepted_at_list: int = 0

    def version_read(self, version: str) -> None:
        """Store the zone's version after our own changes, if they alone explain it.

        Otherwise the old version stays, so that the next look at the version finds the change of somebody else. A hash
        or an exact time cannot tell the two apart, and is stored; only the regular complete list finds such a change.
        """
        self.outdated = False
        own_changes = self._accepted - self._accepted_at_version
        if version.isdecimal():
            rise = int(version) - int(self.version) if self.version.isdecimal() else None
            if rise is None or (abs(rise) <= _LARGEST_RISE and rise != own_changes):
                return
        self.version, self._accepted_at_version = version, self._accepted

    def batch_accepted(self) -> None:
        """Count a call that has raised the zone's version."""
        self._accepted += 1

    def list_began(self, listing: RecordListing) -> None:
        """Remember a listing of the whole zone while its pages are being read."""
        self.listing, self._accepted_at_list = listing, self._accepted

    def list_failed(self) -> None:
        """Drop the pages that were read so far."""
        self.listing = None

    def schedule(self, snapshot: ZoneSnapshot, random: Random) -> None:
        """Set the times of the next checks: the interval plus a random part, so that zones are spread over time."""
        settings, policy = snapshot.settings, snapshot.parameters
        stretch = 1 + settings.drift_jitter * random()
        self.refresh_at = self.list_at = self.list_at or snapshot.now + settings.drift_interval * stretch
        is_shared = not isinstance(policy, ZonePolicy) or policy.shared
        self.watches_version = snapshot.dialect.traits.versions and is_shared
        if self.watches_version:
            self.refresh_at = min(self.list_at, snapshot.now + settings.version_interval * stretch)

    def list_ended(self, listing: RecordListing, now: datetime | None) -> None:
        """Note that the listing of the whole zone is complete."""
        self.compared_at, self.listing, self.request = now, None, listing.request
        self.version, self.list_at = listing.version, None if listing.whole else self.list_at
        self._accepted_at_version = self._accepted_at_list

    def make_due(self) -> None:
        """Compare the whole zone at the next observation."""
        self.refresh_at = self.list_at = None

    def batch_sent(self, names: Iterable[str]) -> None:
        """Mark the zone's known version as stale after our write, and also these names in a listing in progress."""
        self.overtaken(names)
        self.outdated = True

    def overtaken(self, names: Iterable[str]) -> None:
        """Note that the list in progress may have older data for these names than we have."""
        if self.listing is not None:
            self.listing.touched.update(names)

    def zone_created(self, snapshot: ZoneSnapshot, random: Random) -> None:
        """Schedule the first comparison of a new zone. It needs none now, even on request."""
        self.request = snapshot.reconcile_request
        self.schedule(snapshot, random)

    def zone_lost(self) -> None:
        """Forget the list in progress and the version of a zone that is missing."""
        self.listing, self.version = None, ""
