"""Logs each write of the zone controller, and adds it to the zone's history journal."""

from collections.abc import Container, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

import structlog

from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.dns.zonehistory import WriteCause
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.dns.dnssec import fits
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.gather.stores import BY_DOMAIN, Stores
from libdnsapi.engine.zone.history.journal import Found, Journal, Ledger, Note, Write, overflow
from libdnsapi.engine.zone.history.limits import BUFFER_BYTES, HistorySettings
from libdnsapi.engine.zone.history.writer import HistoryWriter
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.changes import Affected
from libdnsapi.engine.zone.model.descriptions import in_full
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import HistoryStamp
from libdnsapi.engine.zone.plan.sending.choice import DRIFTED
from libdnsapi.engine.zone.plan.sending.written import Call, SetChange, cause_of, set_changes
from libdnsapi.runtime.clock import micro_time

_INSTANT = timedelta(microseconds=1)
_PROMPT = timedelta(seconds=5)
"""A history entry gets `pendingSince` only if the change waited longer than this, which saves space."""

log = structlog.get_logger(__name__)


class HistoryRecorder:
    """Records the zone controller's writes in the history. No method blocks, except `flush`."""

    def __init__(self, writer: HistoryWriter, stores: Stores, settings: HistorySettings) -> None:
        """Create a recorder that saves each zone's history through `writer`."""
        self._writer = writer
        self._stores = stores
        self._logs_values = settings.log_values
        self.flush = writer.flush
        self.forget = writer.changed

    def planned(self, snapshot: ZoneSnapshot, plan: Plan) -> None:
        """Tell the history about drifted records, and about batches that this process has not recorded.

        The status may not show drift until it is repaired.
        """
        unit, items, stamp = snapshot.unit, snapshot.items, snapshot.state.history
        journal = self._writer.zone(unit.key).journal
        for item in (items[notice.key] for notice in plan.notices if notice.reason == DRIFTED):
            journal.drifted[item.key] = item.generation, item.digest
        if journal.ledger is None or journal.ledger.uid != unit.metadata.uid:
            journal.ledger = Ledger(unit.metadata.uid, unit.spec.zone.domain_name, unit.spec.provider)
        elif stamp is None or (journal.last_batch is not None and stamp.last_batch <= journal.last_batch):
            return
        journal.last_batch = stamp.last_batch if stamp else None
        offered = journal.offered
        is_unsent = stamp is not None and offered is not None and offered[0] <= stamp.last_batch <= offered[1]
        journal.add(Note(snapshot.now, journal.ledger, None if is_unsent else Found(stamp), journal.last_batch))
        self._writer.changed(unit.key)

    def stamped(self, snapshot: ZoneSnapshot, plan: Plan) -> Plan:
        """Add the batch's timestamp to the planned state, so that lost history can be detected after a crash.

        The ledger stores this stamp together with the intent.
        """
        zone = self._writer.zone(snapshot.unit.key)
        journal, now = zone.journal, snapshot.now
        last_batch = now if journal.last_batch is None else max(now, journal.last_batch + _INSTANT)
        since = min(zone.unstored_since or now, now)
        journal.offered = journal.offered[0] if journal.offered else last_batch, last_batch
        state = plan.status.state.model_copy(update={"history": HistoryStamp(since=since, last_batch=last_batch)})
        return replace(plan, status=replace(plan.status, state=state))

    @contextmanager
    def recording(self, snapshot: ZoneSnapshot, calls: Iterable[Call]) -> Iterator[None]:
        """Record in the zone's history the provider calls that the `with` block adds to `calls`.

        After an exception, the next round finds the batch's stamp in the ledger and marks a gap in the history.
        """
        journal = self._writer.zone(snapshot.unit.key).journal
        offered, journal.offered = journal.offered, None
        yield
        if offered is not None and journal.ledger is not None:
            self._record(calls, snapshot, journal, journal.ledger)
            journal.last_batch = offered[1]
            journal.add(Note(offered[1], journal.ledger, last_batch=offered[1]))
            self._writer.changed(snapshot.unit.key)

    def _record(self, calls: Iterable[Call], snapshot: ZoneSnapshot, journal: Journal, ledger: Ledger) -> None:
        items = snapshot.items
        known = journal.drifted.items()
        drifted = {key: was for key, was in known if key in items and was == (items[key].generation, items[key].digest)}
        limit = BUFFER_BYTES - self._writer.buffered + journal.size
        for call in calls:
            for change in (change for group in call.batch for change in set_changes(group)):
                write = Write(self._fields(call, change, snapshot, drifted), change.old, change.new)
                self._log(change, write.fields, snapshot)
                fits = journal.size < limit
                journal.add(Note(call.time, ledger, write) if fits else overflow(call.time, call.time, ledger))
                if call.confirmed and change.writer is not None:
                    drifted.pop(change.writer.key, None)
        journal.drifted = drifted

    def _fields(
        self, call: Call, change: SetChange, snapshot: ZoneSnapshot, drifted: Container[ObjectKey]
    ) -> JsonObject:
        """Return a HistoryEntry without `old` and `new`."""
        cause = cause_of(change, snapshot, drifted)
        fields: JsonObject = {
            "time": micro_time(call.time),
            "name": change.key.name,
            "type": str(change.key.type),
            "setIdentifier": change.key.set_identifier,
            "cause": cause.value,
            "recordSet": self._record_set(change.writer or change.leaver, snapshot),
            "replaced": self._record_set(change.leaver if change.writer else None, snapshot),
            "childZone": self._child_zone(change) if change.key.type in {"NS", "DS"} else None,
            "drifted": cause in {WriteCause.EDITED, WriteCause.DELETED} and _has_drifted(change, snapshot),
            "unconfirmed": not call.confirmed or _was_ignored(change, snapshot),
        }
        return _present(fields)

    def _record_set(self, affected: Affected | None, snapshot: ZoneSnapshot) -> JsonObject | None:
        if affected is None:
            return None
        claim, item = self._stores.record_sets.digest(affected.key), snapshot.items[affected.key]
        deleted = item.waiting_since or (claim.life[1] if claim is not None and claim.life else None)
        pending = item.facts.pending_since
        fields: JsonObject = {
            "namespace": affected.namespace,
            "name": affected.name,
            "generation": item.generation,
            "deletedAt": micro_time(deleted) if deleted else None,
            "pendingSince": micro_time(pending) if pending and snapshot.now - pending > _PROMPT else None,
            "deletionPolicy": "Retain" if claim is not None and claim.retains else None,
            "source": claim.source if claim is not None else None,
            "acmeTokens": item.acme_tokens,
        }
        return _present(fields)

    def _child_zone(self, change: SetChange) -> JsonObject | None:
        sides = [side for side in (change.old, change.new) if side is not None]
        units = filter(None, map(self._stores.units.get, self._stores.units.by_index(BY_DOMAIN, change.key.name)))
        for unit in sorted(units, key=lambda unit: (not unit.spec.zone.followed, unit.key)):
            if unit.status.zone and any(_leads_to(side, unit.status.zone) for side in sides):
                return {"namespace": unit.key.namespace, "name": unit.key.name}
        return None

    def _log(self, change: SetChange, entry: JsonObject, snapshot: ZoneSnapshot) -> None:
        affected = change.writer or change.leaver
        old, new = (
            in_full(side, snapshot.dialect) if side and self._logs_values else None for side in (change.old, change.new)
        )
        log.info(
            "record written",
            name=change.key.name,
            type=entry["type"],
            set_identifier=entry.get("setIdentifier"),
            cause=entry["cause"],
            record_set=affected and str(affected.key),
            generation=affected and snapshot.items[affected.key].generation,
            confirmed="unconfirmed" not in entry,
            old=old,
            new=new,
        )


def _has_drifted(change: SetChange, snapshot: ZoneSnapshot) -> bool:
    """Return True if a change replaces content that dnsapi did not publish. False while a write is pending."""
    affected = change.leaver or change.writer
    if affected is None or change.old is None:
        return False
    item = snapshot.items[affected.key]
    if not item.facts.mark:
        return False
    if any(item.hash in pending.contents for pending in snapshot.state.pending_record_set_changes):
        return False
    return item.facts.mark.digest not in {"", snapshot.dialect.digest(change.old)}


def _was_ignored(change: SetChange, snapshot: ZoneSnapshot) -> bool:
    """Return True if the provider accepted this same write before without effect, so that its answer says nothing."""
    affected = change.writer or change.leaver
    return snapshot.dialect.traits.best_effort and affected is not None and affected.again


def _present(fields: JsonObject) -> JsonObject:
    return {name: value for name, value in fields.items() if value}


def _leads_to(record_set: RecordSet, zone: ZoneTargetStatus) -> bool:
    if record_set.key.type == "DS":
        return zone.dnssec is not None and fits(record_set.key.name, record_set.values, zone.dnssec.keys)
    own, added = server_names(zone.name_servers), zone.apex_servers.added if zone.apex_servers else ()
    return server_names(record_set.values) in (own, own.union(added))
