"""What the judge of reports excuses. Each is a limit, or a name that is not needed, in docs/reference/verdicts.md."""

from collections.abc import Callable, Container
from enum import StrEnum
from functools import partial
from math import inf

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.judge.objects import COMPARISON, REACTION, Document, condition
from tests.simulation.judge.resolver import is_within
from tests.simulation.reports.askers import Askers
from tests.simulation.reports.readers import User
from tests.simulation.reports.truth import Ask, Heard, Truth
from tests.simulation.world.records import Records
from tests.simulation.world.world import World
from tests.simulation.world.zone import Write

AFTER_READ = 60
"""Seconds of undisturbed work in which the statuses must show what a read has found."""
GRANT_DELAY = 1


class Limit(StrEnum):
    UNREAD_CHANGE = "a stranger's change that no read has shown"
    UNSEEN_GATEWAY = "a Gateway that the user may not read, and that the sources may not have seen"
    UNLISTED_DELETION = "a deleted record that the ZoneGrant does not list"
    WITHHELD_IPV6 = "a member whose IPv6 is withheld, because its group has none"
    SURPLUS_OF_OTHERS = "a name that somebody else's records answer with its targets, and with further ones"
    LEFT_OUT = "a name that is left out on purpose, and has no record of ours"
    LEFT_TO_OTHERS = "a name that no pipeline takes, and that somebody else's record answers"


class Limits:
    """Create it before the first step."""

    def __init__(self, world: World, askers: Askers) -> None:
        self._network = world.network
        self._api = world.api
        self._askers = askers
        self._changed_at: dict[tuple[str, str], float] = {}
        """By domain and name: when a stranger last changed it."""
        self._read_at: dict[tuple[str, str], float] = {}
        """When a read first showed that change."""
        self._deleted_at: dict[str, float] = {}
        """By full name: when a RecordSet last went."""
        self._namespace_times: dict[str, str] = {}
        self._as_old_as_namespace: set[tuple[str, str]] = set()
        """The RecordSets that were never Programmed. A ZoneGrant cannot tell them from an earlier namespace's."""
        world.api.watchers.append(self._note_object)
        for zone in (world.zone, world.child):
            log = zone.logs[world.network]
            log.written = partial(self._note_write, zone.domain, log.written)
            log.read = partial(self._note_read, zone.domain, log.read)

    @property
    def now(self) -> float:
        return self._network.clock.monotonic()

    def find(self, ask: Ask, heard: Heard, user: User, lasted: float) -> Limit | None:
        """Return why a user need not be told of a wrong name. It has been so for at least `lasted` seconds."""
        if heard.truth is Truth.UNASKED:
            is_as_old_as_namespace = (ask.namespace, ask.name) in self._as_old_as_namespace
            return Limit.UNLISTED_DELETION if user is User.TEAM and is_as_old_as_namespace else None
        has_our_record = self._askers.has_our_record(ask, heard)
        if self._askers.is_left_out(ask) and not (has_our_record and self._askers.has_record_set(ask)):
            return Limit.LEFT_OUT
        if not has_our_record:
            if user is not User.ADMIN and self._askers.lacks_pipeline(ask) and self._is_zone_deleted:
                return Limit.LEFT_OUT
            if heard.records and self._askers.lacks_pipeline(ask):
                return Limit.LEFT_TO_OTHERS
            if heard.truth is Truth.SURPLUS:
                return Limit.SURPLUS_OF_OTHERS
        lacking = set(ask.targets) - heard.targets
        if ask.member and heard.truth is Truth.PARTIAL and all(":" in target for target in lacking):
            whole_group = self._askers.compare(ask._replace(member=""), [])
            if not any(record.key.type == "AAAA" for record in whole_group.records):
                return Limit.WITHHELD_IPV6
        if self._is_unread(ask):
            return Limit.UNREAD_CHANGE
        is_listed = self._deleted_at.get(ask.host, -inf) <= self._find_calm(GRANT_DELAY)
        if heard.truth is Truth.SURPLUS and user is not User.ADMIN and not is_listed:
            return Limit.UNLISTED_DELETION
        is_seen = self.now - lasted <= self._find_calm(REACTION)
        has_route = any(other.kind == "HTTPRoute" and other.host == ask.host for other in self._askers.list_asks())
        if has_route and user is not User.ADMIN and not is_seen:
            return Limit.UNSEEN_GATEWAY
        return None

    @property
    def _is_zone_deleted(self) -> bool:
        """It has no ZoneGrant then, so its names look like those of a foreign domain."""
        return any("deletionTimestamp" in self._api.read(ZONES, key)["metadata"] for key in self._api.keys(ZONES))

    def _is_unread(self, ask: Ask) -> bool:
        for place, changed_at in self._changed_at.items():
            changed = place[1].removeprefix("*.")
            if not any(is_within(name, changed) or is_within(changed, name) for name in (ask.host, *ask.targets)):
                continue
            is_shown = self._read_at.get(place, inf) <= self._find_calm(AFTER_READ)
            if not is_shown and changed_at > self._find_calm(COMPARISON):
                return True
        return False

    def _find_calm(self, seconds: float) -> float:
        """Return the start of the last time of this length in which everything worked."""
        end = self.now
        while not self._network.worked(end - seconds, end):
            end -= REACTION
        return end - seconds

    def _note_object(self, kind: str, event: str, document: Document) -> None:
        metadata, status = document["metadata"], document.get("status", {})
        if kind == "Namespace":
            self._namespace_times[metadata["name"]] = metadata["creationTimestamp"]
        if (kind, event) == ("RecordSet", "DELETED"):
            self._deleted_at[status.get("fqdn", "")] = self.now
            programmed = condition(status, "Programmed")
            created = self._namespace_times.get(metadata["namespace"])
            if programmed["status"] != "True" and created and programmed.get("lastTransitionTime") == created:
                self._as_old_as_namespace.add((metadata["namespace"], metadata["name"]))

    def _note_write(self, domain: str, forward: Callable[[Write], None], write: Write) -> None:
        forward(write)
        if not write.ours:
            for record in set(write.before.values()) ^ set(write.after.values()):
                self._changed_at[domain, record.key.name] = self.now
                self._read_at.pop((domain, record.key.name), None)

    def _note_read(self, domain: str, forward: Callable[..., None], *shown: Records | Container[str] | None) -> None:
        """A read of the networks has no arguments. One that lags shows nothing new."""
        forward(*shown)
        if not shown or not self._network.worked(self.now, self.now):
            return
        names = shown[1]
        for place in self._changed_at:
            if place[0] == domain and (names is None or place[1] in names):
                self._read_at.setdefault(place, self.now)
