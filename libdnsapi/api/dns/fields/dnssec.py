"""The fields for DNSSEC: what a Zone asks for, its signing, and what its parent knows about its DS.

Parent and child can have different controllers, and either status can be old. So before a step that depends on the
other side, a controller sets `askedAt`. The other one reads its provider again, and repeats that time in `answers`.
"""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.meta import WireModel

MAX_ENTRIES = 16
MAX_TEXT = 1024
Text = Annotated[str, Field(max_length=MAX_TEXT)]


class DNSSEC(WireModel):
    """The signing of a zone. The provider signs, and holds the keys."""

    state: Literal["Signed", "Unsigned"] | None = None
    """Signed turns signing on. Unsigned turns it off, once no resolver can have the zone's DS in its cache.

    Omitted: dnsapi only reports the signing, and never stops it.
    """
    retired_keys: tuple[Annotated[int, Field(ge=0, le=65535)], ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """The key tags of old keys, during a key rollover. A key's tag is the first number of its DS.

    dnsapi removes these keys from status.dnssec.ds once resolvers have another key.
    """
    vanity_name_servers: tuple[Annotated[str, Field(max_length=253)], ...] | None = Field(
        default=None, max_length=MAX_ENTRIES
    )
    """Your own names for the servers in status.nameServers, if the parent Zone delegates to such names.

    dnsapi does not check that these names lead to those servers.
    """


class DNSSECStatus(WireModel):
    """The observed signing of a zone."""

    state: str = Field(max_length=32)
    """Unsigned, Settling, Ready, Leaving, Failing or Unknown."""
    ds: tuple[Text, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """The DS values for the parent or the registrar. Absent while the parent should have none."""
    keys: tuple[Text, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """The DNSKEY values that a DS can refer to, as last read. Absent if they could never be read."""
    message: Text = ""
    """What the state means, and what happens next."""
    waits_for: WaitsFor | None = None
    """What the next state waits for."""
    until: datetime | None = None
    """When the present waiting time ends."""


class SigningReport(DNSSECStatus):
    """The observed signing of a zone, with what its controller must remember."""

    basis: Text = ""
    """Identifies the ledger and its last restore. If it changes, all waiting times begin again."""
    had_spec: bool | None = None
    """True: the keys were read for spec.dnssec. It outlasts a rollback of that field until the parent has a DS."""
    largest_ttl: int | None = Field(default=None, ge=0, alias="largestTTL")
    """The largest TTL in the zone."""
    key_ttl: int | None = Field(default=None, ge=0, alias="keyTTL")
    """The highest TTL of its DNSKEY records. Unbound trusts validated keys for that long after their DS has expired."""
    lowered_until: datetime | None = None
    """Until when resolvers may have answers from before largestTTL was lowered, or first read."""
    ds_ttl: int | None = Field(default=None, ge=0, alias="dsTTL")
    """The TTL of the last DS at a parent Zone; 0 if no DS was ever offered. Absent: a registrar may have one."""
    registrar_ds: tuple[Text, ...] | None = Field(default=None, max_length=MAX_ENTRIES, alias="registrarDS")
    """The DS that a registrar may have, if ds does not show it."""
    lost_at: datetime | None = None
    """Since when the key of registrarDS has been missing."""
    key_added_at: datetime | None = None
    """When a key last appeared beside another, or took the place of a retired one in a registrar's DS."""
    withdraws: bool | None = None
    """True: this Leaving begins with the provider's own request to remove the DS."""
    was_refused: bool | None = None
    """True: Leaving has begun again, because the provider found a DS."""
    leaving_since: datetime | None = None
    """When the DS was given up."""
    was_ready: bool | None = None
    """True: the zone was Ready then, so it need not settle if signing is wanted again."""
    stopping: bool | None = None
    """True: the call that stops signing may have been sent."""
    asked_at: datetime | None = None
    """When the parent was last asked to read the delegation again."""
    answers: tuple[datetime, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """The askedAt of the parents for which the keys were read again."""

    def public(self) -> DNSSECStatus:
        """Return the part that a Zone shows."""
        return DNSSECStatus(**{name: getattr(self, name) for name in DNSSECStatus.model_fields})


class FormerDS(WireModel):
    """A DS record set that is no longer published in this form."""

    ds: tuple[Text, ...] = Field(max_length=MAX_ENTRIES)
    """Its values. Empty: they are unknown, as after a restore."""
    until: datetime
    """Until when resolvers may have it, or keys that they validated with it."""


class DSReport(WireModel):
    """The DS of a delegation, and what resolvers may still have of its past."""

    ds: tuple[Text, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """The published values, whoever wrote them."""
    ttl: int | None = Field(default=None, ge=0)
    """Their TTL."""
    key_ttl: int | None = Field(default=None, ge=0, alias="keyTTL")
    """The highest keyTTL of the Zones that a published or former DS has fitted."""
    former: tuple[FormerDS, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """Earlier record sets whose TTL has not passed."""
    delegation_ttl: int | None = Field(default=None, ge=0, alias="delegationTTL")
    """The TTL of the NS record plus the largest TTL of the zone that it leads to."""
    moved_until: datetime | None = None
    """Until when resolvers may have answers from the delegation's earlier name servers."""
    pending: Text | None = None
    """A digest of the NS and DS that are wanted, but not published."""
    asked_at: datetime | None = None
    """When the child was asked to read its keys again, because pending has changed."""
    answers: tuple[datetime, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """The askedAt of the children for which the delegation was read again."""
