"""The promises about the zone itself: there is one, it goes only on request, and a shared one is left alone."""

from collections.abc import Callable
from math import inf

from libdnsapi.api.names import SHARED_TAG
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import COMPARISON, PREPARATION, Document, Objects, condition
from tests.simulation.world.records import Key
from tests.simulation.world.zone import THEIR_TAG, Write, Zone

DENIAL = 180
"""Seconds after which we may believe a provider that says that the zone does not exist."""


class ZoneJudge:
    """Reads the log's entries about one zone, for one cluster."""

    def __init__(self, zone: Zone, objects: Objects, broken: Callable[[str, str], None], *, deletes: bool) -> None:
        self._zone, self._objects, self._broken, self.deletes = zone, objects, broken, deletes
        self.exists = self._was_asked_for = self._came_too_late = self._had_their_tag = False
        self.shared_at = self._shown_shared_at = inf
        self.is_strangers = False
        """True for a zone that somebody else has created, until the Zone's status shows its id."""
        self.is_left_to_others = False
        self.check_role: Callable[..., None] = lambda *_, **__: None

    def is_shared(self, time: float) -> bool:
        """Return True if the cluster has seen the tag by then, or must have."""
        is_overdue = self.shared_at < time - COMPARISON and self._objects.network.worked(time - COMPARISON, time)
        return self._shown_shared_at < time or is_overdue

    @property
    def may_be_shared(self) -> bool:
        """True if the zone has the tag, or a class asked for it."""
        return self.shared_at < inf or self._was_asked_for

    def has_refused(self, name: str, *, since: float) -> bool:
        """Return True if the provider has refused new content at a name since this time."""
        return self._zone.refuses.get(name, -inf) >= since

    def find_collision(self, key: Key) -> float:
        """Return when the provider last refused to create a record set, which existed."""
        return self._zone.collided_at.get(key, -inf)

    def respect_the_pause(self, what: str, sent_at: float, *, ends_zone: bool = False) -> None:
        """Any role but the active one counts as a pause."""
        self.check_role(what, sent_at, ends_zone=ends_zone)
        if self._objects.is_paused(sent_at):
            self._broken("One owner", f"{what} while the Zone was paused")

    def class_changed(self, document: Document) -> None:
        self._was_asked_for |= SHARED_TAG in document["spec"]["parameters"].get("tags", ())

    def created(self, *, is_late: bool) -> None:
        """A zone that is created too late counts as a stranger's until a Zone has it."""
        if self.exists:
            self._broken("No orphan", "a second zone was created")
        self.exists, self._came_too_late = True, Excuse.LATE_CALL.covers(is_late)

    def deleted(self, write: Write) -> None:
        if write.ours and (not self.deletes or self._objects.zone_deleted_at == inf):
            self._broken("Every deletion was asked for", "nobody asked for the deletion of the zone")
        if write.ours:
            self.respect_the_pause("the zone was deleted", write.sent_at, ends_zone=True)
        is_new = self.shared_at >= write.sent_at - PREPARATION
        if write.ours and self.shared_at < inf and not Excuse.SHARED_JUST_BEFORE_DELETION.covers(is_new):
            self._broken("Strangers are safe", "a shared zone was deleted")
        self.exists, self.shared_at, self._shown_shared_at = False, inf, inf

    def object_changed(self, document: Document, *, gone: bool) -> None:
        self._objects.zone_changed(document, gone=gone)
        self._came_too_late &= condition(document.get("status", {}), "Programmed")["status"] != "True"
        self.is_strangers &= self._zone.id not in str(document.get("status", {}).get("provider"))
        if (
            gone
            and self.deletes
            and self.exists
            and not (self.is_strangers or self.may_be_shared or self._came_too_late or self.is_left_to_others)
            and not Excuse.ZONE_DENIED.covers(self._was_denied_for_long())
        ):
            self._broken("No orphan", "the Zone is gone, and its zone at the provider is not")

    def _was_denied_for_long(self) -> bool:
        zone, now = self._zone, self._objects.now
        return min(now, zone.hidden_until) - zone.hidden_since >= DENIAL and now - zone.hidden_until < COMPARISON

    def tagged(self) -> None:
        if self._had_their_tag and THEIR_TAG not in self._zone.tags:
            self._broken("Strangers are safe", "a stranger's tag was removed")
        self._had_their_tag = THEIR_TAG in self._zone.tags
        if SHARED_TAG in self._zone.tags:
            self.shared_at = min(self.shared_at, self._objects.now)
        elif self.shared_at < inf:
            self._broken("Strangers are safe", "the tag of a shared zone was removed")

    def tags_read(self) -> None:
        if self.shared_at < inf:
            self._shown_shared_at = min(self._shown_shared_at, self._objects.now)

    def tags_written(self, sent_at: float) -> None:
        self.respect_the_pause("the tags were written", sent_at)
        if self.is_shared(sent_at):
            self._broken("Strangers are safe", "the tags of a shared zone were written")
