"""Remembers the members that were deleted in protected Zones. Their records still answer, and count for `families`.

The sources may not read ledgers. So a member is forgotten after the delay, even if it is held, and at a restart.
"""

from datetime import datetime

from libdnsapi._sources.objects.endpoints import HostKey
from libdnsapi._sources.records.plan import Delete, HostPlan, HostSnapshot
from libdnsapi._sources.records.published import competes, has_record, set_key
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.runtime.clock import Clock
from sources_controller.objects.grace import End


class DeletedMembers:
    """The members by host name, each with the end of its delay; used from one event loop."""

    def __init__(self, clock: Clock) -> None:
        """Start with no deleted members."""
        self._clock = clock
        self._members = dict[HostKey, list[tuple[RecordSet, datetime]]]()

    def note(self, snapshot: HostSnapshot, plan: HostPlan) -> None:
        """Remember the routing group members that a plan deletes in protected Zones, and when their delay ends."""
        members = {one.key: one for one in snapshot.existing if one.spec.set_identifier and has_record(one)}
        for action in (one for one in plan.actions if isinstance(one, Delete)):
            if (old := members.get(action.key)) and (delay := action.pipeline.deletion_delay(old.zone_key)):
                self._members.setdefault(snapshot.host, []).append((old, self._clock.now() + delay))

    def waiting(self, snapshot: HostSnapshot) -> list[tuple[RecordSet, End]]:
        """Return a host name's routing group members whose deletion is still delayed. Forget due or replaced ones."""
        now, standing = self._clock.now(), [one for one in snapshot.existing if not one.metadata.deleting]
        left = [
            (old, due)
            for old, due in self._members.pop(snapshot.host, ())
            if due > now and not any(competes(one, old.zone_key, set_key(old)) for one in standing)
        ]
        if left:
            self._members[snapshot.host] = left
        return [(old, End(due, due - now)) for old, due in left]
