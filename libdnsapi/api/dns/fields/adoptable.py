"""The ledger's status field `adoptable`: what the Zone's owner can take over with the annotation confirm-adoptions.

It is never copied to a RecordSet, because teams must not see other people's values.
"""

from hashlib import sha256
from typing import Annotated

from pydantic import Field

from libdnsapi.api.meta import WireModel

MOST_OWNERS, OWNER_LENGTH = 4, 64
FOUND_LENGTH = 1024
LOSS_LENGTH = 200
NAMESPACE_LENGTH = 63
TOKEN_DIGITS = 20
_Owner = Annotated[str, Field(max_length=OWNER_LENGTH)]


class OtherType(WireModel):
    """An unowned A, AAAA or CNAME record set that excludes the wanted one, or has the other address family."""

    token: str = Field(min_length=1, max_length=64)
    """Confirms its removal. It changes with what is found, what is wanted, who wants it, and the markers."""
    type: str = Field(max_length=16)
    """Its record type."""
    found: str = Field(max_length=FOUND_LENGTH)
    """What the provider has, for people."""
    marker_owners: tuple[_Owner, ...] | None = Field(default=None, max_length=MOST_OWNERS)
    """The owner ids in ExternalDNS's markers for it."""


class Adoptable(WireModel):
    """A record set or zone that exists at the provider, and that the ledger does not own."""

    token: str = Field(min_length=1, max_length=64)
    """Confirms the takeover. It changes with what is found, what is wanted, who wants it, and the markers."""
    found: str = Field(max_length=FOUND_LENGTH)
    """What the provider has, for people. Empty if there are only otherTypes; the token then confirms nothing."""
    wanted: str | None = Field(default=None, max_length=1024)
    """What would replace it, for people. Absent if both are equal."""
    mail_loss: str | None = Field(default=None, max_length=LOSS_LENGTH)
    """Present if the takeover removes or weakens a mail policy, such as SPF: what is lost, for people."""
    marker_owners: tuple[_Owner, ...] | None = Field(default=None, max_length=MOST_OWNERS)
    """The owner ids in ExternalDNS's markers for this name, except the one that the RecordSet takes over from."""
    marker_namespace: str | None = Field(default=None, max_length=NAMESPACE_LENGTH)
    """The other namespace that ExternalDNS's marker names. A RecordSet of that one gets the name first."""
    other_types: tuple[OtherType, ...] | None = None
    """The record sets of other types that can be removed in the same change."""
    values_digest: str | None = Field(default=None, max_length=64)
    """Present if the takeover keeps the TTL. Offers with the same found and wanted values share it, at any TTL."""
    harm: str | None = Field(default=None, max_length=FOUND_LENGTH)
    """Present if nothing is taken over: what the new record would do to other people's names, for people."""
    lost_name: str | None = Field(default=None, max_length=253)
    """The name above that record which would lose a wildcard's answers."""


def adoption_token(ledger_uid: str, *facts: object) -> str:
    """Return the token that confirms a takeover with exactly these facts, in this ledger only."""
    return sha256(repr((ledger_uid, *facts)).encode()).hexdigest()[:TOKEN_DIGITS]
