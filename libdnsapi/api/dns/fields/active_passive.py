"""`spec.activePassive` and its status: several clusters have the same Zone, and one of them publishes."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.api.meta import WireModel
from libdnsapi.api.status.active_passive import Role

MAX_GROUP = 48
"""With its prefix, a group must fit into one label."""


class ActivePassive(WireModel):
    """The clusters that replace each other. It is the same in all of them."""

    group: str = Field(min_length=1, max_length=MAX_GROUP, pattern=r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
    """A name for these clusters. The TXT record _dnsapi-active-GROUP says which of them is active."""
    own_names: str | None = Field(default=None, min_length=1, max_length=1024)
    """The names that a cluster publishes even while it is passive: an RE2 expression for the whole relative name."""
    activation: Literal["Manual", "Automatic"] | None = None
    """Manual, the default: a person switches clusters with `kubectl dns activate`.

    Automatic: a new cluster with the active one's global.clusterName takes over what that one published.
    """

    @property
    def is_automatic(self) -> bool:
        """True if a rebuilt cluster gets its names back without a command."""
        return self.activation == "Automatic"


class Displacement(WireModel):
    """Two clusters have one name, so only the hashes of their ledgers tell them apart."""

    ledger: str = Field(max_length=64)
    """The hash of this cluster's ledger."""
    by: str = Field(max_length=64)
    """The hash of the other cluster's ledger, as in the TXT record."""
    since: datetime
    """When this cluster noticed it."""


class ActivePassiveStatus(WireModel):
    """The role of this cluster."""

    role: str = Field(max_length=16)
    """Active, Passive, or Unknown. With Unknown nothing is written, and the condition Programmed says why."""
    active: str | None = Field(default=None, max_length=64)
    """The active cluster's name, or else its ledger's hash. Absent if no cluster is known to publish the Zone."""
    equal: int | None = Field(default=None, ge=0)
    """In a passive cluster: how many of its record sets the provider has as declared."""
    differing: int | None = Field(default=None, ge=0)
    """In a passive cluster: for how many the provider has something else."""
    missing: int | None = Field(default=None, ge=0)
    """In a passive cluster: how many the provider lacks."""
    other_group: str | None = Field(default=None, max_length=MAX_GROUP)
    """Another group that has a record in the zone, while this group has none. The group may be mistyped."""
    token: str | None = Field(default=None, max_length=64)
    """In the annotation confirm-adoptions, it makes this cluster active. It works once."""
    left_over: int | None = Field(default=None, ge=0)
    """After a rebuild: how many record sets the earlier cluster published that no RecordSet has taken over."""
    rebuild_problem: str | None = Field(default=None, max_length=WARNING_MAX_LENGTH)
    """With Automatic: why a rebuild does not get all names back. It is also the warning NotRebuildable."""
    displaced: Displacement | None = None
    """Set if another cluster of the same name has taken this one's place. It is also the warning Displaced."""

    @property
    def needs_activation(self) -> bool:
        """True if no cluster is known to publish the Zone. The Zone then has a conflict, which an activation mends."""
        return self.role != Role.ACTIVE and self.active is None and self.displaced is None


class OtherActive(WireModel):
    """A cluster that is active in the zone, while this cluster's Zone lacks spec.activePassive."""

    group: str = Field(max_length=MAX_GROUP)
    """The group whose TXT record names that cluster."""
    cluster: str = Field(max_length=64)
    """That cluster's name, or else its ledger's hash."""
