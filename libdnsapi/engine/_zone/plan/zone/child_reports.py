"""Reports how a zone delegates the Zones below it. Only the provider's controller sees others' records. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from libdnsapi.api import _dnssec
from libdnsapi.api.dns._child_report import MAX_CHILDREN, MAX_SERVERS, ChildReport, server_names
from libdnsapi.api.dns._dnssec import MAX_ENTRIES, MAX_TEXT, DSReport, FormerDS
from libdnsapi.dns._dnssec import canonical, fits
from libdnsapi.dns.visibility import ancestors
from libdnsapi.engine._zone.model.dnssec import RelatedZone, cached_until, effective_ttl, ledger_basis
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.ledger import at_names
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import paused
from libdnsapi.engine.adapter import RecordSet

Records = Mapping[str, tuple[RecordSet, ...]]


def child_reports(snapshot: ZoneSnapshot, observation: Observation) -> tuple[ChildReport, ...] | None:
    """Return a report for each Zone below. None before the records are read.

    A report outlives its Zone while resolvers may have its NS or DS, because the Zone can come back with other keys.
    """
    if (records := observation.records) is None:
        return None
    stored = {one.domain_name: one for one in snapshot.zone_status.child_zones or ()}
    watched = {domain for domain, one in stored.items() if one.dnssec is not None}
    domains = sorted([*dict.fromkeys((*sorted(watched), *snapshot.child_domains, *stored))][:MAX_CHILDREN])
    items, found = at_names(set(domains), snapshot.objects, snapshot.items) if domains else {}, list[ChildReport]()
    for domain in domains:
        report = _report(domain, snapshot, records)
        seen = {one.key.type: one for one in records.get(domain, ())}
        name = _Delegation(snapshot, stored.get(domain, report), report, seen, items.get(domain, ()))
        if not report.is_indirect:
            moves = _track_moves(name)
            report = moves.model_copy(update={"dnssec": _ds_report(name, moves, observation)})
        if report.dnssec or report.moved_until or domain in snapshot.child_domains:
            found.append(report)
    return tuple(found)


def deadlines(report: DSReport) -> Iterator[datetime | None]:
    """Yield the times at which a report changes by itself."""
    yield report.moved_until
    yield from (one.until for one in report.former or ())


def _report(domain: str, snapshot: ZoneSnapshot, records: Records) -> ChildReport:
    """Report the NS record that is nearest to the apex, because resolvers follow it (RFC 1034, 4.3.2)."""
    apex, basis = snapshot.unit.spec.zone.domain_name, ledger_basis(snapshot.unit, snapshot.state.restored_at)
    for name in reversed((domain, *ancestors(domain))):
        values = (value for each in records.get(name, ()) if each.key.type == "NS" for value in each.values)
        if len(name) > len(apex) and (servers := sorted(server_names(values))[:MAX_SERVERS]):
            return ChildReport(domain_name=domain, delegated_at=name, name_servers=tuple(servers), basis=basis)
    return ChildReport(domain_name=domain, basis=basis)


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

    @property
    def has_unknown_past(self) -> bool:
        """True after a restore, and if the NS is older than its reports. Its NS and DS may have just changed."""
        is_tracked = self.old.dnssec or self.old.ttl is not None or not self.old.name_servers
        return not is_tracked or self.old.basis not in (None, self.new.basis)

    def largest_ttl(self, *, delegated: bool) -> int:
        """Return the largest known TTL of the Zones that the NS leads to, or of the domain's other Zones."""
        zones = (one for one in self.zones if self.new.reaches(one.servers) == delegated)
        return max((one.signing.largest_ttl or 0 for one in zones if one.signing), default=0)


def _track_moves(name: _Delegation) -> ChildReport:
    """Return the new report with the time until which resolvers may have answers from earlier name servers."""
    old, new, now, unseen = name.old, name.new, name.snapshot.now, _dnssec.UNSEEN_TTL
    # Earlier releases have their TTL and deadline only in `dnssec`.
    old_ttl = old.ttl or ((old.dnssec or DSReport()).delegation_ttl or 0) - name.largest_ttl(delegated=True)
    ends, former_until, ttl = [(old.dnssec or old).moved_until or now], old.former_until, None
    if seen := name.seen.get("NS"):
        ttl = max(effective_ttl(seen), old_ttl if new.reaches(old.name_servers or ()) else 0)
    dropped = set(old.name_servers or ()).difference(new.name_servers or ())
    left = [one.signing for one in name.zones if dropped <= one.servers and one.signing and one.signing.largest_ttl]
    if name.has_unknown_past:
        old_ttl, left = max(old_ttl, ttl or 0, unseen), []
    if dropped or name.has_unknown_past:
        former_until = max(cached_until(now + name.snapshot.propagation, old_ttl), former_until or now)
        ends += [one.lowered_until or now for one in left] or [cached_until(former_until, unseen)]
    if former_until:  # the TTLs of the former zone can still rise
        ends.append(cached_until(former_until, name.largest_ttl(delegated=False)))
    moved = {"former_until": former_until, "moved_until": max(ends)} if max(ends) > now else {}
    return new.model_copy(update={"ttl": ttl, **moved})


def _ds_report(name: _Delegation, moves: ChildReport, observation: Observation) -> DSReport | None:
    is_wanted = any(item.type == "DS" for item in name.items) or any(one.has_dnssec for one in name.zones)
    if not (is_wanted or "DS" in name.seen or name.old.dnssec):
        return None
    old, now = name.old.dnssec or DSReport(), name.snapshot.now
    ds, ttl = (old.ds, old.ttl) if name.is_changing else (None, None)
    if seen := name.seen.get("DS"):
        ds, ttl = tuple(one[:MAX_TEXT] for one in canonical(seen.values)[:MAX_ENTRIES]), effective_ttl(seen)
    key_ttl = _key_ttl(name, old, ds)
    report = DSReport(
        ds=ds,
        ttl=ttl,
        keyTTL=key_ttl or None,
        former=_former(name, old, key_ttl, is_replaced=ds != old.ds or (ttl or 0) < (old.ttl or 0)),
        delegationTTL=moves.ttl and moves.ttl + name.largest_ttl(delegated=True),
        moved_until=moves.moved_until,
        answers=_answers(name, old, observation),
    )
    if pending := _pending(name, report):
        asked_at = old.asked_at if pending == old.pending else now
        report = report.model_copy(update={"pending": pending, "asked_at": asked_at})
    return report if is_wanted or ds or report.former else None


def _key_ttl(name: _Delegation, old: DSReport, ds: Sequence[str] | None) -> int:
    """Return for how long resolvers may trust a child's keys after their DS. The value outlives a deleted child."""
    values = [*(ds or ()), *(old.ds or ()), *(value for one in old.former or () for value in one.ds)]
    signed = (one.signing for one in name.zones if one.signing and fits(one.domain, values, one.signing.keys))
    return max([old.key_ttl or 0, *(one.key_ttl or 0 for one in signed)]) if values or old.former else 0


def _former(name: _Delegation, old: DSReport, key_ttl: int, *, is_replaced: bool) -> tuple[FormerDS, ...] | None:
    """Return the DS record sets that resolvers may still have. A lower TTL does not shorten what they have."""
    now, raised = name.snapshot.now, timedelta(seconds=key_ttl - (old.key_ttl or 0))
    until = {one.ds: one.until + raised for one in old.former or () if one.until > now}
    ended = {old.ds: old.ttl or 0} if old.ds and is_replaced else {}
    if name.has_unknown_past:
        ended[()] = _dnssec.UNSEEN_TTL
    for ds, ttl in ended.items():
        end = cached_until(now + name.snapshot.propagation, ttl) + timedelta(seconds=key_ttl)
        until[ds] = max(until.get(ds, now), end)
    return tuple(FormerDS(ds=ds, until=until[ds]) for ds in sorted(until, key=until.__getitem__)[-MAX_ENTRIES:]) or None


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
    is_read = domain not in observation.stale_names and not name.is_changing
    answered = {at for at in asked if at in (old.answers or ()) or (is_read and (domain, at) in observation.questions)}
    return tuple(sorted(answered)[:MAX_ENTRIES]) or None
