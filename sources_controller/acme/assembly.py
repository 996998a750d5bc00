"""The controller for Challenges put together: its caches, and which change queues which name."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.acme.caches import PolicyCaches, watch_challenges
from libdnsapi.acme.challenge import Challenge
from libdnsapi.acme.delegation import needs_token
from libdnsapi.acme.placement import ChallengeRecord, record_of
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.meta import NAMESPACES, Namespace, ObjectKey
from libdnsapi.rules.zones.other_zones import BY_DOMAIN, by_domain, visibility_of
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Change, Store
from libdnsapi.runtime.workqueue import WorkQueue
from sources_controller.acme.pacing import write_delay
from sources_controller.acme.plan import FQDN_ANNOTATION
from sources_controller.acme.reconciler import BY_NAME, ChallengeReconciler
from sources_controller.acme.wildcards.names import BY_ROLE, NAME_INDEXES, TOKENS, role_of, trim_record_set
from sources_controller.acme.wildcards.reconciler import ALL_COPIES, OPEN, WildcardReconciler

NAME = "acme-challenges"
COPIES_NAME = "acme-wildcard-copies"
WORKERS = 8


def add_challenges(manager: Manager, shared: PolicyCaches | None = None) -> None:
    """Add the controller to a process. `shared` has the caches of the sources, if they run too."""
    policies = shared or _own_caches(manager)
    challenges = watch_challenges(manager, {BY_NAME: _wanted_name, OPEN: _index_open})
    indexers = {BY_NAME: _published_name, **NAME_INDEXES}
    record_sets = manager.informer(
        RECORD_SETS, RecordSet, name="acme-recordsets", indexers=indexers, trim=trim_record_set, optional=True
    ).store
    queues = _Queues(manager.clock, manager.queue(NAME), manager.queue(COPIES_NAME), challenges.store, record_sets)
    challenges.add_listener(queues.challenge_changed)
    challenges.on_seen(queues.add_all)
    record_sets.add_listener(queues.record_set_changed)
    policies.zones.add_listener(queues.zone_changed)
    policies.namespaces.add_listener(queues.namespace_changed)
    wildcards = WildcardReconciler(manager.client, manager.clock, policies, challenges, record_sets, queues.add_tokens)
    reconciler = ChallengeReconciler(manager.client, manager.recorder, policies, challenges, record_sets, wildcards)
    manager.controller(NAME, reconciler, queues.tokens, workers=WORKERS)
    manager.controller(COPIES_NAME, wildcards, queues.copies)


@dataclass(frozen=True, slots=True)
class _Queues:
    """Queues the names of tokens, and with them the copies of wildcards."""

    clock: Clock
    tokens: WorkQueue[ObjectKey]
    copies: WorkQueue[ObjectKey]
    challenges: Store[Challenge]
    record_sets: Store[RecordSet]

    def add_tokens(self, names: Iterable[str]) -> None:
        is_running = self.challenges.count(OPEN, OPEN) > 0
        for name in names:
            can_wait = is_running and not self.challenges.count(BY_NAME, name)
            self.tokens.add_after(ObjectKey.parse(name), self._delay(can_wait=can_wait))

    def add_all(self) -> None:
        self._add(self.record_sets.index_values(BY_NAME) + self.challenges.index_values(BY_NAME))

    def challenge_changed(self, change: Change[Challenge]) -> None:
        if names := _wanted_name(change.old) + _wanted_name(change.new):
            was_last = not self.challenges.count(OPEN, OPEN)
            self._add((*names, *self.record_sets.index_values(BY_NAME)) if was_last else names)

    def record_set_changed(self, change: Change[RecordSet]) -> None:
        if self._is_busy():
            self._add(_published_name(change.old) + _published_name(change.new))

    def zone_changed(self, change: Change[Zone]) -> None:
        if self._is_busy() and _deciding(change.old) != _deciding(change.new):
            self._add(self.challenges.index_values(BY_NAME))

    def namespace_changed(self, change: Change[Namespace]) -> None:
        if self._is_busy():
            self._add(name for name in self.challenges.index_values(BY_NAME) if name.startswith(f"{change.key}/"))

    def _add(self, names: Iterable[str]) -> None:
        self.copies.add_after(ALL_COPIES, self._delay(can_wait=False))
        self.add_tokens(names)

    def _delay(self, *, can_wait: bool) -> timedelta:
        names = max(self.challenges.count(OPEN, OPEN), self.record_sets.count(BY_ROLE, TOKENS))
        return write_delay(self.clock.monotonic(), names, can_wait=can_wait)

    def _is_busy(self) -> bool:
        return bool(self.challenges.count(OPEN, OPEN) or self.record_sets.index_values(BY_ROLE))


def _own_caches(manager: Manager) -> PolicyCaches:
    zones = manager.informer(ZONES, Zone, indexers={BY_DOMAIN: by_domain})
    return PolicyCaches(zones.store, manager.informer(NAMESPACES, Namespace).store)


def _wanted_name(challenge: Challenge | None) -> tuple[str, ...]:
    record = record_of(challenge) if challenge and needs_token(challenge) else None
    return (f"{record.namespace}/{record.fqdn}",) if isinstance(record, ChallengeRecord) else ()


def _index_open(challenge: Challenge | None) -> tuple[str, ...]:
    return (OPEN,) if _wanted_name(challenge) else ()


def _published_name(found: RecordSet | None) -> tuple[str, ...]:
    if found is None or role_of(found) != TOKENS:
        return ()
    if FQDN_ANNOTATION in found.metadata.annotations:
        return (f"{found.metadata.namespace}/{found.metadata.annotations[FQDN_ANNOTATION]}",)
    # Core leaves a token's copy behind when its Zone stops following. It would block the next Challenge.
    return (str(found.key),) if found.has_copy_key else ()


def _deciding(zone: Zone | None) -> object:
    """Return the fields that decide whether a Zone gets a challenge's record. Other status fields change too often."""
    return zone and (zone.spec, zone.metadata.deleting, visibility_of(zone))
