"""The values with which the engine decides about signing, and about the DS records of child Zones. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from hashlib import sha256

from libdnsapi.api.dns.fields.child_report import ChildReport, server_names
from libdnsapi.api.dns.fields.dnssec import DSReport, FormerDS, SigningReport
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.provider_table import lacks_signing_reports
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.dnssec import Signing
from libdnsapi.engine.errors import ServiceError
from libdnsapi.ledger.restores import is_in_review
from libdnsapi.rules.zones.children import with_vanity_servers

AUTOMATIC_TTL = 300
"""Stands for the TTL of an alias, and for one that the provider chooses."""
ANSWER_TIME = timedelta(minutes=2)
"""How long a DS waits for the first report of a child. A controller without DNSSEC never makes one."""


def cached_until(now: datetime, ttl: int) -> datetime:
    """Return when no resolver has an answer that was last given now. The margin is for name servers that lag."""
    return now.replace(microsecond=0) + timedelta(seconds=ttl + ttl // 20 + 5)


def effective_ttl(record_set: RecordSet) -> int:
    """Return for how long resolvers keep a record set."""
    return AUTOMATIC_TTL if record_set.ttl in (None, 1) else record_set.ttl or 0


def ledger_basis(unit: ZoneUnit, restored_at: datetime | None) -> str:
    """Return a value that changes with each restore. A report with another one may lack a part of the past."""
    return sha256(f"{unit.metadata.uid} {restored_at} {is_in_review(unit)}".encode()).hexdigest()[:12]


def shown_time(moment: datetime) -> str:
    """Return a time for a message."""
    return f"{moment:%Y-%m-%dT%H:%M:%SZ}"


def last_expiry(former: Sequence[FormerDS], at_least: datetime) -> tuple[datetime, str]:
    """Return when no resolver has any of these DS record sets, and that time for a message."""
    until = max([at_least, *(former_ds.until for former_ds in former)])
    is_assumed = FormerDS(ds=(), until=until) in former
    return until, shown_time(until) + (", because the delegation's past is unknown" if is_assumed else "")


@dataclass(frozen=True, slots=True)
class RelatedZone:
    """What the ZoneUnits above and below a ZoneUnit need to know of it."""

    uid: str
    domain: str
    servers: frozenset[str] = frozenset()
    has_dnssec: bool = False
    """True if it has `spec.dnssec`."""
    signing: SigningReport | None = None
    children: Mapping[str, ChildReport] = field(default_factory=dict, compare=False)
    """Those of its reports that are about DNSSEC, by domain."""
    is_followed: bool = False
    lacks_reports: bool = False
    """True if its provider never reports keys."""

    @property
    def had_dnssec(self) -> bool:
        """True if it has `spec.dnssec`, or lost that while its first DS waited."""
        return self.has_dnssec or bool(self.signing and self.signing.had_spec)

    @classmethod
    def of(cls, unit: ZoneUnit) -> RelatedZone:
        """Summarise a ZoneUnit."""
        zone, status = unit.spec.zone, unit.status.zone or ZoneTargetStatus()
        children = {child.domain_name: child for child in status.child_zones or () if child.dnssec is not None}
        servers = server_names(with_vanity_servers(status.name_servers, zone.dnssec))
        return cls(
            unit.metadata.uid,
            zone.domain_name,
            servers,
            has_dnssec=zone.dnssec is not None,
            signing=status.dnssec,
            children=children,
            is_followed=bool(zone.followed),
            lacks_reports=lacks_signing_reports(unit.spec.provider.name),
        )


@dataclass(frozen=True, slots=True)
class Chain:
    """Both sides of a delegation: the parent's new report, and the Zones of the delegated domain."""

    report: DSReport
    zones: Sequence[RelatedZone]


@dataclass(frozen=True, slots=True, eq=False)
class ObservedSigning:
    """The result of a `SigningCall`. `signing` is None if the read has failed, or the provider cannot tell."""

    call: SigningCall
    signing: Signing | None
    read_error: ServiceError | None = None
    switch_error: ServiceError | None = None
    """The error of the last attempt to turn signing on or off."""
    change_id: str = ""
    """The change that has yet to reach all name servers."""
    has_propagated: bool = False
    """True if the provider has just confirmed that. A crash or a lost answer leaves no change to ask about."""
    attempts: int = 0
    """How many calls in a row have not led to a result."""
    again_at: datetime | None = None
    """When to read again. Nothing is turned on or off before that."""
    ds_found_at: datetime | None = None
    """When the provider last refused to stop signing because of a DS."""


@dataclass(frozen=True, slots=True)
class SigningCall:
    """Read the zone's signing. If it `switches`, turn signing on or off first."""

    zone_id: str
    wanted: bool | None
    """Whether the zone should be signed. None: it is only watched."""
    occasion: tuple[object, ...]
    """When this changes, the signing is read again."""
    circumstances: tuple[object, ...]
    """When these change, earlier failures are forgotten too."""
    switches: bool = field(default=False, compare=False)
    key: str = field(default="", compare=False)
    only_withdraws: bool = field(default=False, compare=False)
    """True: the zone stays signed, and the provider asks the registrar to remove the DS."""
    has_tags: bool = field(default=False, compare=False)
    active_record: tuple[str, object] = field(default=("", None), compare=False)
    """The name and content of the record that names the active ledger. A switch needs it to be unchanged."""
