"""What a provider reports about the DNSSEC signing of a zone."""

from dataclasses import dataclass
from enum import Enum, auto


class Switch(Enum):
    """How far signing is turned on."""

    ON = auto()
    OFF = auto()
    """Nothing that `Service.set_signing` has made is left."""
    HALFWAY = auto()
    """Only some steps are done. The engine calls `Service.set_signing` again."""
    MANUAL = auto()
    """Only an administrator can turn it on and off."""


@dataclass(frozen=True, slots=True)
class Signing:
    """The signing of a zone. Values are written as in a zone file."""

    switch: Switch
    keys: tuple[str, ...] = ()
    """The DNSKEY values that a DS can refer to. Empty exactly if answers are not signed."""
    ds: tuple[str, ...] = ()
    """The DS values that the parent should have. Empty means no change."""
    deletes_ds: bool = False
    """True if the provider asks for the removal of the DS (RFC 8078, section 4)."""
    failure: str = ""
    """Why signatures may expire, and what to do: whole sentences that are safe to show."""
    unlisted_ttl: int = 0
    """The largest TTL of the records that `Service.page` leaves out."""
    key_ttl: int | None = None
    """The TTL of the DNSKEY records. If the provider does not tell, one hour is assumed."""
    parent_has_ds: bool = False
    """True if the provider finds the DS at the parent. False proves nothing."""
    can_withdraw_ds: bool = False
    """True if `Service.withdraw_ds` has a step to make."""
