"""Reports the DS of a delegation, and what resolvers may still have cached of its earlier NS and DS. Pure.

The guard in `names/dnssec_guard.py` and the child's controller decide by these reports.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.fields.dnssec import MAX_ENTRIES, MAX_TEXT, DSReport, FormerDS, SigningReport
from libdnsapi.api.status import dnssec
from libdnsapi.dns.dnssec import canonical, fits
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.dnssec import RelatedZone, cached_until, effective_ttl
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import paused


@dataclass(frozen=True, slots=True)
class Delegation:
    """One delegated name: its stored and its new report, its record sets by type, and its items."""

    snapshot: ZoneSnapshot
    old: ChildReport
    new: ChildReport
    seen: Mapping[str, RecordSet]
    items: Sequence[Item]

    @property
    def zones(self) -> Sequence[RelatedZone]:
        """The child Zones of this domain."""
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
        zones = (zone for zone in self.zones if self.new.reaches(zone.servers) == delegated)
        return max((zone.signing.largest_ttl or 0 for zone in zones if zone.signing), default=0)


def add_dnssec(name: Delegation, observation: Observation) -> ChildReport:
    """Return the new report with the delegation's moves and its DS."""
    moves = _track_moves(name)
    return moves.model_copy(update={"dnssec": _report_ds(name, moves, observation)})


def _track_moves(name: Delegation) -> ChildReport:
    """Return the new report with the time until which resolvers may have answers from earlier name servers."""
    old = name.old
    now = name.snapshot.now
    old_ttl = _find_old_ns_ttl(name)

    ttl = None
    if ns := name.seen.get("NS"):
        ttl = effective_ttl(ns)
        if name.new.reaches(old.name_servers or ()):
            ttl = max(ttl, old_ttl)  # a lower TTL does not shorten what resolvers have

    # After a move, resolvers ask the former servers until the old NS expires. Then they still have their answers.
    former_until = old.former_until
    # Older format: 0.5.0 has this deadline only in `dnssec`.
    ends = [(old.dnssec or old).moved_until or now]
    dropped = set(old.name_servers or ()).difference(name.new.name_servers or ())
    if dropped or name.has_unknown_past:
        former_zones = []
        if name.has_unknown_past:
            old_ttl = max(old_ttl, ttl or 0, dnssec.UNSEEN_TTL)
        else:
            former_zones = _find_watched_zones(name, dropped)
        former_until = max(cached_until(now + name.snapshot.propagation, old_ttl), former_until or now)
        if former_zones:
            ends.extend(signing.lowered_until or now for signing in former_zones)
        else:  # nobody knows the TTLs of the former zone
            ends.append(cached_until(former_until, dnssec.UNSEEN_TTL))
    if former_until:  # the TTLs of the former zone can still rise
        ends.append(cached_until(former_until, name.largest_ttl(delegated=False)))

    moved_until = max(ends)
    if moved_until <= now:
        return name.new.model_copy(update={"ttl": ttl})
    return name.new.model_copy(update={"ttl": ttl, "former_until": former_until, "moved_until": moved_until})


def _find_old_ns_ttl(name: Delegation) -> int:
    """Return the NS record's TTL in the stored report."""
    if name.old.ttl:
        return name.old.ttl
    # Older format: 0.5.0 has it only as a part of `delegationTTL`.
    delegation_ttl = (name.old.dnssec or DSReport()).delegation_ttl or 0
    return delegation_ttl - name.largest_ttl(delegated=True)


def _find_watched_zones(name: Delegation, servers: set[str]) -> list[SigningReport]:
    """Return the reports of the Zones on all these servers whose TTLs are known."""
    reports = []
    for zone in name.zones:
        if servers <= zone.servers and zone.signing and zone.signing.largest_ttl:
            reports.append(zone.signing)
    return reports


def _report_ds(name: Delegation, moves: ChildReport, observation: Observation) -> DSReport | None:
    """Return a report if a DS is wanted, published or cached, or if the child has `spec.dnssec`."""
    is_wanted = any(item.type == "DS" for item in name.items) or any(zone.has_dnssec for zone in name.zones)
    if not (is_wanted or "DS" in name.seen or name.old.dnssec):
        return None

    old = name.old.dnssec or DSReport()
    ds, ttl = _read_ds(name, old)
    key_ttl = _find_key_ttl(name, old, ds)
    # Resolvers keep a DS for the TTL that it had, so a lower TTL replaces it like other values do.
    is_replaced = ds != old.ds or (ttl or 0) < (old.ttl or 0)
    former = _list_former_ds(name, old, key_ttl, is_replaced=is_replaced)
    if not (is_wanted or ds or former):
        return None

    delegation_ttl = moves.ttl
    if delegation_ttl:
        delegation_ttl += name.largest_ttl(delegated=True)
    report = DSReport(
        ds=ds,
        ttl=ttl,
        keyTTL=key_ttl or None,
        former=former,
        delegationTTL=delegation_ttl,
        moved_until=moves.moved_until,
        answers=_list_answers(name, old, observation),
    )

    # Before an NS or DS is published, the child is asked to read its keys again.
    pending = _hash_pending(name, report)
    if not pending:
        return report
    asked_at = old.asked_at if pending == old.pending else name.snapshot.now
    return report.model_copy(update={"pending": pending, "asked_at": asked_at})


def _read_ds(name: Delegation, old: DSReport) -> tuple[tuple[str, ...] | None, int | None]:
    """Return the values and the TTL of the published DS."""
    if seen := name.seen.get("DS"):
        values = canonical(seen.values)[:MAX_ENTRIES]
        return tuple(value[:MAX_TEXT] for value in values), effective_ttl(seen)
    if name.is_changing:
        return old.ds, old.ttl  # some name servers may still have it, so the child's wait must not begin yet
    return None, None


def _find_key_ttl(name: Delegation, old: DSReport, ds: Sequence[str] | None) -> int:
    """Return for how long resolvers may trust a child's keys after their DS. The value outlives a deleted child."""
    values = [*(ds or ()), *(old.ds or ())]
    for former in old.former or ():
        values.extend(former.ds)
    if not values and not old.former:
        return 0

    key_ttl = old.key_ttl or 0
    for zone in name.zones:
        if zone.signing and fits(zone.domain, values, zone.signing.keys):
            key_ttl = max(key_ttl, zone.signing.key_ttl or 0)
    return key_ttl


def _list_former_ds(name: Delegation, old: DSReport, key_ttl: int, *, is_replaced: bool) -> tuple[FormerDS, ...] | None:
    """Return the DS record sets that resolvers may still have. A lower TTL does not shorten what they have."""
    now = name.snapshot.now
    # Each deadline includes the TTL of the keys, so it moves when a higher one becomes known.
    raised = timedelta(seconds=key_ttl - (old.key_ttl or 0))
    until = {former.ds: former.until + raised for former in old.former or () if former.until > now}

    ended_ttls: dict[tuple[str, ...], int] = {}
    if old.ds and is_replaced:
        ended_ttls[old.ds] = old.ttl or 0
    if name.has_unknown_past:
        ended_ttls[()] = dnssec.UNSEEN_TTL  # a DS of unknown values may have just gone
    for ds, ttl in ended_ttls.items():
        end = cached_until(now + name.snapshot.propagation, ttl) + timedelta(seconds=key_ttl)
        until[ds] = max(until.get(ds, now), end)

    latest = sorted(until, key=until.__getitem__)[-MAX_ENTRIES:]
    return tuple(FormerDS(ds=ds, until=until[ds]) for ds in latest) or None


def _hash_pending(name: Delegation, report: DSReport) -> str | None:
    """Return a digest of the unpublished NS and DS. It also changes after a wait or a restore, which age an answer."""
    snapshot = name.snapshot
    wanted = sorted(item.digest for item in name.items if _is_unpublished(name, item))
    if not wanted:
        return None
    ledgers = [snapshot.unit.metadata.uid, str(snapshot.state.restored_at), *(zone.uid for zone in name.zones)]
    running_deadlines = len(report.former or ()) + (1 if report.moved_until else 0)
    waits = (paused(snapshot), name.is_changing, report.ds, running_deadlines)
    return sha256(" ".join([*wanted, *ledgers, str(waits)]).encode()).hexdigest()[:12]


def _is_unpublished(name: Delegation, item: Item) -> bool:
    """Return True for an accepted NS or DS that the provider does not show as it is wanted."""
    if item.type not in {"NS", "DS"}:
        return False
    if item.desired is None or not item.allowed or item.leaving:
        return False
    seen = name.seen.get(item.type)
    return seen is None or not name.snapshot.dialect.matches(item.desired, seen)


def _list_answers(name: Delegation, old: DSReport, observation: Observation) -> tuple[datetime, ...] | None:
    """Return the children's questions for which the delegation was read again. A child stops signing on that answer."""
    domain = name.new.domain_name
    is_read = domain not in observation.stale_names and not name.is_changing
    answered = set()
    for zone in name.zones:
        asked_at = zone.signing.asked_at if zone.signing else None
        if asked_at is None:
            continue
        was_answered = asked_at in (old.answers or ())
        if was_answered or (is_read and (domain, asked_at) in observation.questions):
            answered.add(asked_at)
    return tuple(sorted(answered)[:MAX_ENTRIES]) or None
