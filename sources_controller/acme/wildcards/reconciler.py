"""Writes the copies of wildcards, and tells the controller for tokens when they are live."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import timedelta

from libdnsapi.acme.caches import PolicyCaches
from libdnsapi.acme.challenge import Challenge
from libdnsapi.acme.placement import PlacedRecord, gets_tokens_of, record_of
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import AlreadyExistsError, ConflictError, ForbiddenError, InvalidError, NotFoundError
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Store
from sources_controller.acme.wildcards.copies import CoveredToken, Wildcard
from sources_controller.acme.wildcards.names import COPIES, FOLLOWERS_TOKENS, TOKENS, ZoneNames, role_of
from sources_controller.acme.wildcards.plan import (
    CopiesSnapshot,
    CopyAction,
    CreateCopy,
    DeleteCopy,
    UpdateCopy,
    plan_copies,
)
from sources_controller.acme.wildcards.readiness import loss, should_wait

ALL_COPIES = ObjectKey("", "wildcard-copies")
"""The only key of the queue. Tokens of several namespaces share copies, and cert-manager runs only 60 Challenges."""
OPEN = "open"
"""The index of open Challenges, and its only value."""
LONGEST_WAIT = timedelta(minutes=5)
"""After this time a token is published without its copies, so that no renewal stalls."""
RETRY = timedelta(seconds=30)


@dataclass(slots=True)
class WildcardReconciler:
    """Keeps the copies equal to their wildcards. A restart only makes tokens wait longer."""

    client: Kubernetes
    clock: Clock
    policies: PolicyCaches
    challenges: Informer[Challenge]
    record_sets: Store[RecordSet]
    wake: Callable[[Iterable[str]], None]
    """Queues the names of tokens, each as `namespace/fqdn`."""
    _refused: dict[ObjectKey, str] = field(default_factory=dict)
    _waiting_since: dict[str, float] = field(default_factory=dict)
    """By the uid of a Challenge."""

    async def reconcile(self, key: ObjectKey) -> Result:
        """Write all copies, and queue the tokens that wait for them."""
        del key
        if not self.challenges.installed:  # The cache then does not show which Challenges are over.
            return Result()
        store = self.challenges.store
        running = [*filter(None, map(store.fitting, store.by_index(OPEN, OPEN)))]
        refused: dict[ObjectKey, str] = {}
        is_behind = False
        for action in [*plan_copies(self._gather(running))]:
            try:
                await self._apply(action)
            except AlreadyExistsError, ConflictError, NotFoundError:
                is_behind = True  # The cache's next event queues this again, unless the answer was false.
            except (ForbiddenError, InvalidError) as error:
                refused[action.key] = "a quota or policy" if isinstance(error, ForbiddenError) else "as invalid"
        self._refused = refused
        self._wake_waiting_tokens(running)
        return Result(RETRY if refused or is_behind else None)

    def _wake_waiting_tokens(self, running: Iterable[Challenge]) -> None:
        """Queue the tokens that wait for copies, and forget those whose Challenge is over."""
        waiting = {
            challenge.metadata.uid: challenge for challenge in running if challenge.metadata.uid in self._waiting_since
        }
        self._waiting_since = {uid: self._waiting_since[uid] for uid in waiting}
        places = (self.policies.place(record_of(challenge)) for challenge in waiting.values())
        self.wake(
            f"{place.record.namespace}/{place.record.fqdn}" for place in places if isinstance(place, PlacedRecord)
        )

    def admit(self, place: PlacedRecord, challenges: Iterable[Challenge]) -> timedelta | str:
        """Return how long a new token still waits at most. If it may go on, return a warning for it, or ""."""
        uids = frozenset(challenge.metadata.uid for challenge in challenges)
        if not (tokens := self._in_all_zones(place.zone, place.name, uids)):
            return ""
        copies = self._find_copies_for(tokens)
        now = self.clock.monotonic()
        if any(should_wait(token, copies, self._refused) for token in tokens):
            since = min(self._waiting_since.setdefault(uid, now) for uid in sorted(uids))
            if (left := LONGEST_WAIT - timedelta(seconds=now - since)) > timedelta():
                return left
        return next(filter(None, (loss(token, copies, self._refused) for token in tokens)), "")

    def _find_copies_for(self, tokens: Iterable[CoveredToken]) -> dict[ObjectKey, RecordSet]:
        """Return the stored copies that these tokens need. Each new token asks, so the others are not read."""
        keys: list[ObjectKey] = []
        for token in tokens:
            for level in token.levels:
                keys += [copy.key for copy in level]
        return {stored.key: stored for stored in filter(None, map(self._find_copy, keys))}

    def _find_copy(self, key: ObjectKey) -> RecordSet | None:
        stored = self.record_sets.fitting(key)
        return stored if stored is not None and role_of(stored) == COPIES else None

    def _copies(self) -> dict[ObjectKey, RecordSet]:
        return {copy.key: copy for copy in ZoneNames(self.record_sets).with_role(COPIES)}

    def _gather(self, running: Iterable[Challenge]) -> CopiesSnapshot:
        names, copies = ZoneNames(self.record_sets), self._copies()
        successors = {key: successor for key, copy in copies.items() if (successor := names.successor(copy))}
        return CopiesSnapshot(tuple(filter(None, self._tokens(running, names))), copies, successors, self._refused)

    def _tokens(self, running: Iterable[Challenge], names: ZoneNames) -> Iterator[CoveredToken | None]:
        for challenge in running:
            if isinstance(place := self.policies.place(record_of(challenge)), PlacedRecord):
                yield from self._in_all_zones(place.zone, place.name, frozenset({challenge.metadata.uid}))
        for found in names.with_role(TOKENS):
            if zone := self.policies.zones.fitting(found.zone_key):
                yield from self._in_all_zones(zone, found.spec.name, frozenset())
        for found in names.with_role(FOLLOWERS_TOKENS):  # They outlast their originals.
            if zone := self.policies.zones.fitting(found.zone_key):
                yield self._covered(zone, found.spec.name, frozenset())

    def _in_all_zones(self, zone: Zone, name: str, challenges: frozenset[str]) -> list[CoveredToken]:
        """Return a token in its Zone and in the followers that get it. Each has its own wildcards and names."""
        followers = (other for other in self.policies.containing(zone.spec.domain_name) if gets_tokens_of(other, zone))
        copied = (self._covered(follower, name, challenges) for follower in followers)
        return [*filter(None, (self._covered(zone, name, challenges), *copied))]

    def _covered(self, zone: Zone, name: str, challenges: frozenset[str]) -> CoveredToken | None:
        hosts, wildcard = ZoneNames(self.record_sets).ended_by(zone.key, name)
        if not wildcard:
            return None
        namespaces = (
            self.policies.namespaces.fitting(ObjectKey("", record_set.key.namespace)) for record_set in wildcard
        )
        labels = {namespace.metadata.name: namespace.metadata.labels for namespace in namespaces if namespace}
        levels = Wildcard(zone, wildcard, labels, self._find_copy).list_levels(hosts)
        return CoveredToken(zone, wildcard, levels, challenges)

    async def _apply(self, action: CopyAction) -> None:
        match action:
            case CreateCopy(key, body):
                self.record_sets.observe(await self.client.create(RECORD_SETS, key.namespace, body))
            case UpdateCopy(key, patch):
                self.record_sets.observe(await self.client.merge_patch(RECORD_SETS, key, patch))
            case DeleteCopy(key, version):
                await self.client.delete(RECORD_SETS, key, resource_version=version)
