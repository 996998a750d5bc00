"""What a read of the signing has shown, and the edits of a report that all steps share. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256
from typing import NamedTuple

from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.fields.dnssec import MAX_TEXT, DSReport, FormerDS, SigningReport
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.status.dnssec import CAUSES, STATES
from libdnsapi.api.status.dnssec import SigningCause as Cause
from libdnsapi.api.status.dnssec import SigningState as State
from libdnsapi.dns.dnssec import fits
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.zone.model.dnssec import ObservedSigning, cached_until


@dataclass(frozen=True, slots=True)
class Facts:
    """What is known after a successful read."""

    now: datetime
    domain: str
    servers: Sequence[str]
    wanted: bool | None
    """Whether the zone should be signed. None: it is only watched."""
    seen: Signing
    last_read: ObservedSigning
    parents: Sequence[ChildReport]
    ds_removed: str
    paused: bool
    propagation: timedelta = timedelta()
    """How long some name servers may lag behind this read."""
    late_call: timedelta = timedelta()
    """How long a call without an answer may still take effect."""
    serves_together: bool = False
    """True while resolvers may also ask another provider, which does not have these keys."""
    retired_keys: Sequence[int] = ()

    @property
    def may_sign(self) -> bool:
        """True if the zone has keys, or may have some that the provider does not show."""
        seen = self.seen
        return bool(seen.keys or seen.failure or (seen.deletes_ds and seen.switch is Switch.HALFWAY))

    def is_retired(self, ds: str) -> bool:
        """Return True if a DS has the tag of a retired key."""
        return ds.partition(" ")[0] in map(str, self.retired_keys)

    def fits(self, ds: Sequence[str] | None) -> bool:
        """Return True if a DS record set refers to one of the zone's keys."""
        return fits(self.domain, ds, self.seen.keys)

    @property
    def reports(self) -> list[DSReport]:
        """The reports of all parent Zones."""
        return [parent.dnssec for parent in self.parents if parent.dnssec]

    @property
    def published(self) -> list[DSReport]:
        """The reports with a DS that is meant for this zone, and not for another one of its domain."""
        reports = []
        for parent in self.parents:
            if parent.dnssec is None or not parent.dnssec.ds:
                continue
            if parent.reaches(self.servers) or self.fits(parent.dnssec.ds):
                reports.append(parent.dnssec)
        return reports

    @property
    def former_ds(self) -> list[FormerDS]:
        """The DS record sets that the parent Zones no longer publish, and that resolvers may still have."""
        former: list[FormerDS] = []
        for report in self.reports:
            former.extend(report.former or ())
        return former


class Step(NamedTuple):
    """The new report. If it `switches`, signing is turned on or off now."""

    report: SigningReport
    switches: bool = False
    only_withdraws: bool = False
    """True: that call only asks the registrar to remove the DS."""


def make_token(report: SigningReport, since: datetime | None) -> str:
    """Return the value of `ds-removed` for one occasion. A revert in Git or a restore cannot repeat it."""
    return "ds-" + sha256(f"{report.basis} {since}".encode()).hexdigest()[:12]


def with_state(report: SigningReport, state: State, cause: Cause | None = None, about: str = "") -> SigningReport:
    """Return a report in this state, with its message."""
    waits_for = cause and WaitsFor(cause=cause.value, needs_person=CAUSES[cause].needs_person)
    message = f"{STATES[state].meaning} {CAUSES[cause].message.format(about) if cause else ''}".strip()
    return changed(report, state=state.value, waits_for=waits_for, message=message[:MAX_TEXT])


def after_ttl(report: SigningReport, since: datetime, ttl: int) -> SigningReport:
    """Return a report that does not settle while resolvers may have an earlier answer with this TTL."""
    return changed(report, lowered_until=max(cached_until(since, ttl), report.lowered_until or since))


def changed(report: SigningReport, **fields: object) -> SigningReport:
    """Return a copy of a report with other values."""
    return report.model_copy(update=fields)
