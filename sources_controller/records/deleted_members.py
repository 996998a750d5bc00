"""Remembers the members that were deleted in protected Zones. Their records still answer, and count for `families`.

It also remembers the public RecordSets of private names, so that an object that returns in time gets its record back.

The sources may not read ledgers, but a Zone's status says when its first waiting record is due. While that record
could be a member's, the member counts as waiting. Any group that is older than this process may have lost a member
just before the start, and any new name may be one that has returned.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from functools import cached_property

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Store
from libdnsapi.sources.objects.endpoints import HostKey
from libdnsapi.sources.records.families import UNKNOWN_MEMBER
from libdnsapi.sources.records.plan import Delete, HostPlan, HostSnapshot
from libdnsapi.sources.records.private_names import is_kept_public, is_unchecked_private
from libdnsapi.sources.records.probes import has_found_nothing, is_probe
from libdnsapi.sources.records.published import competes, has_record, set_key

STATUS_LAG = timedelta(minutes=1)
"""How long core may take to begin a delay and to show it in the Zone's status."""


class DeletedMembers:
    """The members by host name, each with the end of its delay; used from one event loop."""

    def __init__(self, clock: Clock, zones: Store[Zone]) -> None:
        """Start with no deleted members."""
        self._clock = clock
        self._zones = zones
        self._members = dict[HostKey, list[tuple[RecordSet, datetime]]]()

    def __contains__(self, host: HostKey) -> bool:
        """Return True if a member of this host name is remembered."""
        return host in self._members

    @cached_property
    def _started_at(self) -> datetime:
        """The time of the first plan. Until then, another replica may have deleted members."""
        return self._clock.now()

    def note(self, snapshot: HostSnapshot, plan: HostPlan) -> None:
        """Remember the RecordSets that a plan deletes in protected Zones, and when their delay ends."""
        existing = {record_set.key: record_set for record_set in snapshot.existing}
        for action in plan.actions:
            if not isinstance(action, Delete):
                continue
            old = existing.get(action.key)
            if old is None or not has_record(old):
                continue
            if not old.spec.set_identifier and not is_kept_public(old):
                continue
            if delay := action.pipeline.deletion_delay(old.zone_key):
                self._members.setdefault(snapshot.host, []).append((old, self._clock.now() + delay))

    def waiting(self, snapshot: HostSnapshot) -> tuple[RecordSet, ...]:
        """Return a host name's deleted members whose records may still answer. Forget the others."""
        standing = [record_set for record_set in snapshot.existing if not record_set.metadata.deleting]
        found = self._guess_earlier_members(standing)
        # A probe is wanted only while its predecessor is remembered, so it must have its answer first.
        replacements = [each for each in standing if not is_probe(each) or has_found_nothing(each)]
        for old, due in self._members.pop(snapshot.host, ()):
            is_replaced = any(competes(record_set, old.zone_key, set_key(old)) for record_set in replacements)
            if not is_replaced and (due > self._clock.now() or self._may_wait(old.zone_key, due)):
                self._members.setdefault(snapshot.host, []).append((old, due))
                found.append(old)
        return tuple(found)

    def guess_zones(self, snapshot: HostSnapshot) -> frozenset[ObjectKey]:
        """Return the Zones in which a record of a new name may have waited since before the start."""
        host = snapshot.host
        found = set()
        for pipeline in snapshot.table.candidates(host.namespace):
            for zone in pipeline.zones_containing(host.hostname):
                delay = pipeline.deletion_delay(zone.key)
                if not delay or not self._may_wait(zone.key, self._started_at + delay):
                    continue
                # The process before may have ended between a name's private RecordSet and its probe.
                if not _has_older(snapshot.existing, self._started_at - delay):
                    found.add(zone.key)
        return frozenset(found)

    def awaits_status(self, snapshot: HostSnapshot) -> bool:
        """Return True if a new private name may have a waiting public record that its Zone does not show yet."""
        if not self._is_starting() or _has_older(snapshot.existing, self._started_at - STATUS_LAG):
            return False
        return any(map(is_unchecked_private, snapshot.existing))

    def _is_starting(self) -> bool:
        """Return True while a Zone's status may lack the deletions of the process before."""
        return self._clock.now() < self._started_at + STATUS_LAG

    def _guess_earlier_members(self, standing: list[RecordSet]) -> list[RecordSet]:
        """Return stand-ins for members that were deleted before the start. They have their group's present families."""
        started, found = self._started_at, list[RecordSet]()
        for member in standing:
            created = member.metadata.creation_timestamp
            if not member.spec.set_identifier or created is None or created >= started.replace(microsecond=0):
                continue
            zone = self._zones.fitting(member.zone_key)
            if zone is None or zone.spec.protection is None:
                continue
            if self._is_starting() or self._may_wait(zone.key, started + zone.spec.protection.delay):
                spec = member.spec.model_copy(update={"set_identifier": UNKNOWN_MEMBER})
                found.append(member.model_copy(update={"spec": spec}))
        return found

    def _may_wait(self, key: ObjectKey, due: datetime) -> bool:
        """Return True if a Zone still has a waiting record that is due by this time."""
        zone = self._zones.fitting(key)
        waiting = zone.status.waiting_deletions if zone is not None else None
        return waiting is not None and waiting.next_due_at <= due + STATUS_LAG


def _has_older(record_sets: Iterable[RecordSet], time: datetime) -> bool:
    created = (record_set.metadata.creation_timestamp for record_set in record_sets)
    return any(each is not None and each < time for each in created)
