"""The possible decisions about one record set. Pure."""

from dataclasses import dataclass
from datetime import datetime

from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.marker_survey import Marker


@dataclass(frozen=True, slots=True)
class Keep:
    """The record set is right as it is. The item owns it, and is Programmed."""

    observed: RecordSet


@dataclass(frozen=True, slots=True)
class Put:
    """The decision to write a record set, replacing exactly the content that was read."""

    desired: RecordSet
    overwrites: str = ""
    """A description of somebody else's record set that this write replaces, or ""."""
    again: bool = False
    """True if the provider accepted the same change before, but does not show it."""
    markers: tuple[Marker, ...] = ()
    """The ExternalDNS markers that permit this write to overwrite a record set."""


@dataclass(frozen=True, slots=True)
class Delete:
    """Delete our records within the observed record set. Those of others stay."""

    observed: RecordSet
    ours: RecordSet
    again: bool = False


@dataclass(frozen=True, slots=True)
class HandOver:
    """Another item replaces the record set in the same batch."""

    observed: RecordSet


@dataclass(frozen=True, slots=True)
class Complete:
    """The decision that a ledger item's deletion is complete: it has nothing left at the provider."""


@dataclass(frozen=True, slots=True)
class Wait:
    """The decision to send nothing until `cause` is gone. `about` fills the placeholder in the cause's message."""

    cause: WaitCause
    about: str = ""
    drops_mark: bool = False


@dataclass(frozen=True, slots=True)
class Refuse:
    """The record set cannot be written as it is. `until` is the time of the next try, if there is one."""

    reason: str
    message: str
    until: datetime | None = None
    rejected: str = ""
    """The digest of content that the provider will never accept."""
    drops_mark: bool = False
    cause: WaitCause | None = None
    adoptable: Adoptable | None = None
    """What the Zone's owner can confirm to end the refusal."""


Decision = Keep | Put | Delete | HandOver | Complete | Wait | Refuse
