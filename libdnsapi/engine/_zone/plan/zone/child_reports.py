"""Reports how a zone delegates the Zones below it. Only the provider's controller sees others' records. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from libdnsapi.api.dns._child_report import MAX_CHILDREN, MAX_SERVERS, ChildReport, server_names
from libdnsapi.api.dns._dnssec import MAX_ENTRIES, MAX_TEXT, DSReport, FormerDS
from libdnsapi.dns._ds import canonical, fits
from libdnsapi.dns.visibility import ancestors
from libdnsapi.engine._zone.model.dnssec import AUTOMATIC_TTL, RelatedZone, cached_until
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.ledger import at_names
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import paused
from libdnsapi.engine.adapter import RecordSet

Records = Mapping[str, tuple[RecordSet, ...]]


def child_reports(snapshot: ZoneSnapshot, observation: Observation) -> tuple[ChildReport, ...] | None:
    """Return a report for each Zone below. None before the records are read.

    A report outlives its Zone while resolvers may have the DS, because the Zone can come back with other keys.
    """
    if (records := observation.records) is None:
        return None
    stored = {one.domain_name: one for one in snapshot.zone_status.child_zones or ()}
    watched = {domain for domain, one in stored.items() if one.dnssec is not None}
    domains = sorted(
        sorted({*watched, *snapshot.child_domains}, key=lambda one: (one not in watched, one))[:MAX_CHILDREN]
    )
    items, found = at_names(set(domains), snapshot.objects, snapshot.items) if domains else {}, list[ChildReport]()
    for domain in domains:
        report = _report(domain, snapshot.unit.spec.zone.domain_name, records)
        seen = {one.key.type: one for one in records.get(domain, ())}
        name = _Delegation(snapshot, stored.get(domain, report), report, seen, items.get(domain, ()))
        if not report.is_indirect and (dnssec := _ds_report(name, observation)):
            found.append(report.model_copy(update={"dnssec": dnssec}))
        elif domain in snapshot.child_domains:
            found.append(report)
    return tuple(found)


def deadlines(report: DSReport) -> Iterator[datetime | None]:
    """Yield the times at which a report changes by itself."""
    yield report.moved_until
    yield from (one.until for one in report.former or ())


def _report(domain: str, apex: str, records: Records) -> ChildReport:
    """Report the NS record that is nearest to the apex, because resolvers follow it (RFC 1034, 4.3.2)."""
    for name in reversed((domain, *ancestors(domain))):
        values = (value for each in records.get(name, ()) if each.key.type == "NS" for value in each.values)
        if len(name) > len(apex) and (servers := sorted(server_names(values))):
            return ChildReport(domain_name=domain, delegated_at=name, name_servers=tuple(servers[:MAX_SERVERS]))
    return ChildReport(domain_name=domain)


@dataclass(frozen=True, slots=True)
class _Delegation:
    """One delegated name: its stored and its new report, its record sets by type, and its items."""

    snapshot: ZoneSnapshot
    old: ChildReport
    new: ChildReport
    seen: Mapping[str, RecordSet]
    items: Sequence[Item]

    @property
    def zones(self) -> Sequence[RelatedZone]:
        return self.snapshot.children.get(self.new.domain_name, ())

    @property
    def is_changing(self) -> bool:
        """True while a write of the DS may not have reached all name servers."""
        return any(item.type == "DS" and item.hash in self.snapshot.state.changing for item in self.items)


def _ds_report(name: _Delegation, observation: Observation) -> DSReport | None:
    is_wanted = any(item.type == "DS" for item in name.items) or any(one.has_dnssec for one in name.zones)
    if not (is_wanted or "DS" in name.seen or name.old.dnssec):
        return None
    old, now = name.old.dnssec or DSReport(), name.snapshot.now
    ds, ttl = (old.ds, old.ttl) if name.is_changing else (None, None)
    if seen := name.seen.get("DS"):
        ds, ttl = tuple(one[:MAX_TEXT] for one in canonical(seen.values)[:MAX_ENTRIES]), _ttl(seen)
    key_ttl = _key_ttl(name, old, ds)
    report = DSReport(
        ds=ds,
        ttl=ttl,
        keyTTL=key_ttl or None,
        former=_former(name.snapshot, old, key_ttl, is_replaced=ds != old.ds or (ttl or 0) < (old.ttl or 0)),
        delegationTTL=_delegation_ttl(name, old),
        moved_until=_moved_until(name, old),
        answers=_answers(name, old, observation),
    )
    if pending := _pending(name, report):
        asked_at = old.asked_at if pending == old.pending else now
        report = report.model_copy(update={"pending": pending, "asked_at": asked_at})
    return report if is_wanted or ds or any(deadlines(report)) else None


def _ttl(record_set: RecordSet) -> int:
    return AUTOMATIC_TTL if record_set.ttl in (None, 1) else record_set.ttl or 0


def _key_ttl(name: _Delegation, old: DSReport, ds: Sequence[str] | None) -> int:
    """Return for how long resolvers may trust a child's keys after their DS. The value outlives a deleted child."""
    values = [*(ds or ()), *(old.ds or ()), *(value for one in old.former or () for value in one.ds)]
    signed = (one.signing for one in name.zones if one.signing and fits(one.domain, values, one.signing.keys))
    return max([old.key_ttl or 0, *(one.key_ttl or 0 for one in signed)]) if values else 0


def _former(snapshot: ZoneSnapshot, old: DSReport, key_ttl: int, *, is_replaced: bool) -> tuple[FormerDS, ...] | None:
    """Return the DS record sets that resolvers may still have. A lower TTL does not shorten what they have."""
    now, raised = snapshot.now, timedelta(seconds=key_ttl - (old.key_ttl or 0))
    until = {one.ds: one.until + raised for one in old.former or () if one.until > now}
    if old.ds and is_replaced:
        end = cached_until(now + snapshot.propagation, old.ttl or 0) + timedelta(seconds=key_ttl)
        until[old.ds] = max(until.get(old.ds, now), end)
    return tuple(FormerDS(ds=ds, until=until[ds]) for ds in sorted(until, key=until.__getitem__)[-MAX_ENTRIES:]) or None


def _delegation_ttl(name: _Delegation, old: DSReport) -> int | None:
    """Return the highest value since these name servers were published, because a deleted Zone is emptied first."""
    if "NS" not in name.seen:
        return None
    inner = (one.signing.largest_ttl or 0 for one in name.zones if one.signing and name.new.reaches(one.servers))
    earlier = old.delegation_ttl if name.new.reaches(name.old.name_servers or ()) else 0
    return max(_ttl(name.seen["NS"]) + max(inner, default=0), earlier or 0)


def _moved_until(name: _Delegation, old: DSReport) -> datetime | None:
    now = name.snapshot.now
    until = old.moved_until or now
    if old.delegation_ttl and not name.new.reaches(name.old.name_servers or ()):
        until = max(until, cached_until(now + name.snapshot.propagation, old.delegation_ttl))
    return until if until > now else None


def _pending(name: _Delegation, report: DSReport) -> str | None:
    """Return a digest of the unpublished NS and DS. It also changes after a wait or a restore, which age an answer."""
    matches = name.snapshot.dialect.matches
    wanted = sorted(
        item.digest
        for item in name.items
        if item.type in {"NS", "DS"} and item.desired and item.allowed and not item.leaving
        if item.type not in name.seen or not matches(item.desired, name.seen[item.type])
    )
    ledgers = [name.snapshot.unit.metadata.uid, str(name.snapshot.state.restored_at), *(one.uid for one in name.zones)]
    waits = (paused(name.snapshot), name.is_changing, report.ds, sum(map(bool, deadlines(report))))
    return sha256(" ".join([*wanted, *ledgers, str(waits)]).encode()).hexdigest()[:12] if wanted else None


def _answers(name: _Delegation, old: DSReport, observation: Observation) -> tuple[datetime, ...] | None:
    domain = name.new.domain_name
    asked = (one.signing.asked_at for one in name.zones if one.signing and one.signing.asked_at)
    is_read = domain not in observation.doubtful and not name.is_changing
    answered = {at for at in asked if at in (old.answers or ()) or (is_read and (domain, at) in observation.questions)}
    return tuple(sorted(answered)[:MAX_ENTRIES]) or None
