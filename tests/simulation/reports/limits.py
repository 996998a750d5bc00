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
from tests.simulation.sources.views import INSIDE
from tests.simulation.sources.wishes import GRACE
from tests.simulation.world.records import Records
from tests.simulation.world.world import World
from tests.simulation.world.zone import Write, Zone

AFTER_READ = 60
"""Seconds of undisturbed work in which the statuses must show what a read has found."""
GRANT_DELAY = 1


class Limit(StrEnum):
    UNREAD_CHANGE = "a stranger's change that no read has shown"
    STALE_READ = "a record that the provider's last read showed, although it was gone"
    UNSEEN_GATEWAY = "a Gateway that the user may not read, and that the sources may not have seen"
    UNLISTED_DELETION = "a deleted record that the ZoneGrant does not list"
    COUNTED_AS_KEPT = "a kept record that the command can count, but not name"
    WITHHELD_IPV6 = "a member whose IPv6 is withheld, because its group has none"
    SURPLUS_OF_OTHERS = "a name that somebody else's records answer with its targets, and with further ones"
    OUTSIDE = "a name whose Zone is deleted, and that has no record of ours"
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
        self._misread: set[str] = set()
        """The names whose last read showed a record that was gone."""
        self._deleted_at: dict[str, float] = {}
        """By full name: when a RecordSet last went."""
        self._namespace_times: dict[str, str] = {}
        self._deleted: set[tuple[str, str]] = set()
        """The namespaces and full names whose RecordSet has gone."""
        self._of_earlier_namespace: set[tuple[str, str]] = set()
        """Those that a ZoneGrant takes for an earlier namespace's, and hides."""
        world.api.watchers.append(self._note_object)
        for zone in (world.zone, world.child):  # the inside view has no strangers, and its reads never lag
            log = zone.logs[world.network]
            log.written = partial(self._note_write, zone.domain, log.written)
            log.read = partial(self._note_read, zone, log.read)

    @property
    def now(self) -> float:
        return self._network.clock.monotonic()

    def find(self, ask: Ask, heard: Heard, user: User, lasted: float) -> Limit | None:
        """Return why a user need not be told of a wrong name. It has been so for at least `lasted` seconds."""
        is_hidden = user is not User.ADMIN and (ask.namespace, ask.host) in self._of_earlier_namespace
        if is_hidden and heard.truth in {Truth.UNASKED, Truth.SURPLUS}:
            return Limit.UNLISTED_DELETION
        if heard.truth is Truth.UNASKED:
            # A route leaves one view when its Gateway has only addresses of the other.
            is_moved = any(other[:4] == ask[:4] for other in self._askers.list_asks())
            is_unseen = is_moved and self._hides_gateway(ask, user, lasted, GRACE + REACTION)
            return Limit.UNSEEN_GATEWAY if is_unseen else None
        has_our_record = self._askers.has_our_record(ask, heard)
        if self._askers.is_left_out(ask) and not (has_our_record and self._askers.has_record_set(ask)):
            return Limit.LEFT_OUT
        if not has_our_record:
            if not self._is_in_zone(ask, user):
                return Limit.OUTSIDE
            if heard.records and self._askers.lacks_pipeline(ask):
                return Limit.LEFT_TO_OTHERS
            if heard.truth is Truth.SURPLUS:
                return Limit.SURPLUS_OF_OTHERS
        lacking = set(ask.targets) - heard.targets
        if ask.member and heard.truth is Truth.PARTIAL and all(":" in target for target in lacking):
            whole_group = self._askers.compare(ask._replace(member=""), [])
            if not any(record.key.type == "AAAA" for record in whole_group.records):
                return Limit.WITHHELD_IPV6
        if not ask.is_inside and self._is_unread(ask):
            return Limit.UNREAD_CHANGE
        if heard.truth is Truth.NONE and ask.host in self._misread:
            return Limit.STALE_READ
        is_listed = self._deleted_at.get(ask.host, -inf) <= self._find_calm(GRANT_DELAY)
        if heard.truth is Truth.SURPLUS and user is not User.ADMIN and not is_listed:
            return Limit.UNLISTED_DELETION
        # The sources keep the address of a route that has gone with its CRD.
        seconds = GRACE + REACTION if heard.truth is Truth.SURPLUS else REACTION
        return Limit.UNSEEN_GATEWAY if self._hides_gateway(ask, user, lasted, seconds) else None

    def _hides_gateway(self, ask: Ask, user: User, lasted: float, seconds: float) -> bool:
        """Return True if the user cannot read a route's Gateway, and the sources have not had these seconds for it."""
        is_seen = self.now - lasted <= self._find_calm(seconds)
        has_route = any(other.kind.endswith("Route") and other.host == ask.host for other in self._askers.list_asks())
        return has_route and user is not User.ADMIN and not is_seen

    def _is_in_zone(self, ask: Ask, user: User) -> bool:
        """A Zone that is being deleted has no ZoneGrants, so its names look like those of a foreign domain."""
        for key in self._api.keys(ZONES):
            zone = self._api.read(ZONES, key)
            is_seen = user is User.ADMIN or "deletionTimestamp" not in zone["metadata"]
            is_of_view = (key.name == INSIDE) == ask.is_inside
            if is_seen and is_of_view and is_within(ask.host, zone["spec"]["domainName"]):
                return True
        return False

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
        if (kind, event) == ("Namespace", "ADDED"):
            self._namespace_times[metadata["name"]] = metadata["creationTimestamp"]
            self._of_earlier_namespace |= {place for place in self._deleted if place[0] == metadata["name"]}
        if kind != "RecordSet":
            return
        place = metadata["namespace"], status.get("fqdn", "")
        if event == "DELETED":
            self._deleted_at[place[1]] = self.now
            self._deleted.add(place)
            # A record that was never Programmed has only the second of its creation to show its age.
            programmed = condition(status, "Programmed")
            created = self._namespace_times.get(place[0], "")
            if programmed["status"] != "True" and programmed.get("lastTransitionTime") == created:
                self._of_earlier_namespace.add(place)

    def _note_write(self, domain: str, forward: Callable[[Write], None], write: Write) -> None:
        forward(write)
        if not write.ours:
            for record in set(write.before.values()) ^ set(write.after.values()):
                self._changed_at[domain, record.key.name] = self.now
                self._read_at.pop((domain, record.key.name), None)

    def _note_read(self, zone: Zone, forward: Callable[..., None], *shown: Records | Container[str] | None) -> None:
        """A read of the networks has no arguments. One that lags shows nothing new."""
        forward(*shown)
        if not shown:
            return
        records, names = shown
        gone = {record.key.name for record in set(records.values()) - set(zone.records.values())}
        self._misread = {name for name in self._misread if names is not None and name not in names}
        self._misread |= {name for name in gone if names is None or name in names}
        if not self._network.worked(self.now, self.now):
            return
        lagging = {record.key.name for record in set(records.values()) ^ set(zone.records.values())}
        for place in self._changed_at:
            if place[0] == zone.domain and (names is None or place[1] in names) and place[1] not in lagging:
                self._read_at.setdefault(place, self.now)
