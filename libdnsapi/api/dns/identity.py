"""The common part of all identities: whether their spec is valid and their credentials work."""

from abc import abstractmethod
from dataclasses import dataclass
from datetime import datetime

from pydantic import Field

from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.kubernetes.schema import CONDITIONS_LIST
from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel

MAX_DISCOVERED = 500
"""How many zones the status of an identity lists at most."""


class ZoneDiscovery(WireModel):
    """Listing of the account's public zones."""

    enabled: bool
    """Whether zones are listed into status."""
    domains: tuple[str, ...] | None = Field(default=None, max_length=100)
    """Only zones at or below these domains; omitted: all."""

    def includes(self, domain: str) -> bool:
        """Return True if the zone of this domain is to be listed."""
        return not self.domains or any(is_subdomain(domain, listed.lower().strip(".")) for listed in self.domains)


class IdentityStatus(WireModel):
    """Whether the identity works. The engine writes these fields; a kind adds what its live check finds out."""

    observed_generation: int | None = Field(default=None, ge=0)
    """The metadata.generation that this status was computed from."""
    last_credential_check_time: datetime | None = None
    """When the last live check finished."""
    next_credential_check_time: datetime | None = None
    """About when the next live check is due; absent while none is scheduled."""
    conditions: tuple[Condition, ...] = Field(default=(), json_schema_extra=CONDITIONS_LIST)
    """Accepted (the spec is usable), Ready (the credentials work), and ZonesListed=False while discovery fails."""


class Identity(KubernetesObject):
    """An account at a provider, and the credentials for it.

    The identity of a provider inherits from this class. It declares `spec` and `status` with its own models, and
    `account`.
    """

    spec: WireModel
    """The account and its credentials."""
    status: IdentityStatus = Field(default_factory=IdentityStatus)
    """Whether the identity works."""

    @property
    @abstractmethod
    def account(self) -> str:
        """Identifies the account that the zones of this identity belong to. Empty if only a credentials test can tell.

        It appears in no status or message, because it can be an AWS account id, or the server, view and key name of a
        DNS server. The text for an account must never change, because a digest of it is stored with each zone.
        """

    @property
    def secret_name(self) -> str:
        """The name of the Secret with the credentials, in the same namespace. Empty if no Secret is used."""
        return ""

    @property
    def is_looked_at_again(self) -> bool:
        """True if an older generation was accepted and the current one has not been checked yet.

        An edit creates a new generation, and so does a deletion that waits for the cleanup. The controller checks it
        after a credentials test, which takes a moment.
        """
        accepted = find_condition(self.status.conditions, ConditionType.ACCEPTED)
        if accepted is None or not accepted.is_true:
            return False
        return (accepted.observed_generation or 0) < self.metadata.generation


@dataclass(frozen=True, slots=True)
class IdentityKind[IdentityT: Identity]:
    """One kind of identity: its resource at the API server, and its model."""

    resource: ResourceType
    model: type[IdentityT]
