"""The promises about a child Zone, and about the NS RecordSet that follows it."""

from collections.abc import Callable, Collection
from math import inf

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Document, Objects, condition
from tests.simulation.judge.zones import ZoneJudge
from tests.simulation.world.records import CHILD_DOMAIN, Key, Records, at
from tests.simulation.world.zone import Write, Zone

KEY = Key(CHILD_DOMAIN, "NS")


class DelegationJudge:
    """Reads the child's log, and everything about the delegation in the parent's."""

    def __init__(self, child: Zone, parent: Objects, broken: Callable[[str, str], None], *, deletes: bool) -> None:
        self._child, self._parent, self._broken = child, parent, broken
        self._objects = Objects(parent.network)
        self.zone = _ChildJudge(child, self._objects, broken, deletes=deletes)
        self.zone.on_deletion = self._child_deleted
        self._claim: Document = {}
        self._shown: set[tuple[str, ...]] = set()
        """The name servers that the child's status has had."""
        self._abandoned: set[tuple[str, ...]] = set()
        """Those of the hosted zones that we deleted."""
        self._last = Write(True, -inf, {}, {})
        self._may_withdraw = self._is_strangers = False

    @property
    def servers(self) -> tuple[str, ...]:
        """What the parent delegates to."""
        return tuple(each.value for each in at(self._last.after, KEY))

    def takes(self, kind: str, document: Document, *, gone: bool) -> bool:
        """Follow an object, and return True, if it is the child, its ledger or the delegation."""
        spec = document.get("spec", {})
        if kind == "RecordSet" and "fromZone" in spec.get("ns", {}):
            self._claim = {} if gone else document
            if gone and self.servers and not (self._is_strangers or self._parent.was_protected):
                self._broken("No orphan", "the delegation is gone, and its record is not")
        elif kind == "Zone" and spec["domainName"] == CHILD_DOMAIN:
            self.zone.object_changed(document, gone=gone)
            self._shown.add(_plain(document.get("status", {}).get("nameServers", ())))
        else:
            return kind == "ZoneUnit" and spec["zone"]["domainName"] == CHILD_DOMAIN
        is_needed = kind == "Zone" and self.zone.shared_at < inf
        self._may_withdraw |= "deletionTimestamp" in document["metadata"] and not is_needed
        return True

    def parent_read(self, shown: Records, *, in_doubt: bool) -> None:
        self._is_strangers |= in_doubt and Excuse.LOST_ANSWER_AND_LAG.covers(
            at(shown, KEY) != at(self._last.after, KEY)
        )

    def parent_written(self, write: Write) -> None:
        self._last = write
        self._is_strangers |= not write.ours or self._objects.is_late(write.sent_at)
        if self._is_strangers:
            return
        if not self.servers and not self._may_withdraw:
            self._broken("Every deletion was asked for", "nobody asked for the deletion of the delegation")
        if self.servers and (self.servers not in self._shown or self.servers in self._abandoned):
            self._broken("One owner", f"the parent delegates to {self.servers}, which do not serve the child")

    def check_end(self) -> None:
        if self._parent.pauses[-1][1] or self._is_strangers:
            return
        child, said = self._objects.zone, condition(self._claim.get("status", {}), "Programmed")
        if "heldDeletions" in self._parent.zone.get("status", {}):
            return
        if any("deletionTimestamp" in each["metadata"] for each in (child, self._claim) if each):
            self._broken("It ends", f"a deletion waits: {child.get('status')}, {said}")
        elif not (child and self._claim):
            if self.servers and not (self._claim and self.zone.shared_at < inf):
                self._broken("No orphan", f"the parent still delegates to {self.servers}")
            elif not self.servers and said["status"] == "True":
                self._broken("The status is true", "the delegation is Programmed without a record")
        elif self._child.id and (self.servers != self._child.name_servers or said["status"] != "True"):
            self._broken("It ends", f"the parent delegates to {self.servers}, not {self._child.name_servers}: {said}")

    def _child_deleted(self, write: Write) -> None:
        if not write.ours:
            return
        now, last = self._objects.now, self._last
        self._abandoned.add(self._child.name_servers)
        is_pending = now < last.in_sync_at and self._objects.network.worked(last.sent_at, now)
        served = {self.servers, tuple(each.value for each in at(last.before, KEY)) if is_pending else ()}
        if self._child.name_servers in served and not self._is_strangers:
            self._broken("No orphan", "the child's hosted zone was deleted before its delegation")

    def written(self, write: Write) -> None:
        """The child has no records."""

    def read(self, shown: Records, names: Collection[str] | None) -> None:
        """The child has no records."""


class _ChildJudge(ZoneJudge):
    on_deletion: Callable[[Write], None]

    def deleted(self, write: Write) -> None:
        super().deleted(write)
        self.on_deletion(write)


def _plain(servers: Collection[str]) -> tuple[str, ...]:
    return tuple(each.removesuffix(".") for each in servers)
