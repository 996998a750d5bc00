"""The controller for Challenges put together: its caches, and which change queues which name."""

from collections.abc import Iterable

from libdnsapi._acme.caches import PolicyCaches, watch_challenge_records, watch_challenges
from libdnsapi._acme.challenge import Challenge
from libdnsapi._acme.placement import ChallengeRecord, record_of
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.meta import NAMESPACES, Namespace, ObjectKey
from libdnsapi.dns._other_zones import BY_DOMAIN, by_domain, visibility_of
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Change
from sources_controller.challenges.pacing import write_delay
from sources_controller.challenges.plan import FQDN_ANNOTATION
from sources_controller.challenges.reconciler import BY_NAME, ChallengeReconciler

NAME = "acme-challenges"
WORKERS = 8
_OPEN = "open"


def add_challenges(manager: Manager, shared: PolicyCaches | None = None) -> None:
    """Add the controller to a process. `shared` has the caches of the sources, if they run too."""
    policies, queue = shared or _own_caches(manager), manager.queue(NAME)
    challenges = watch_challenges(manager, {BY_NAME: _wanted_name, _OPEN: lambda one: (_OPEN,) if one.is_open else ()})
    record_sets = watch_challenge_records(manager, {BY_NAME: _published_name}).store

    def add(names: Iterable[str]) -> None:
        running = challenges.store.count(_OPEN, _OPEN)
        for name in names:
            can_wait = running > 0 and not challenges.store.count(BY_NAME, name)
            delay = write_delay(manager.clock.monotonic(), max(running, len(record_sets)), can_wait=can_wait)
            queue.add_after(ObjectKey.parse(name), delay)

    def challenge_changed(change: Change[Challenge]) -> None:
        names = _wanted_name(change.old) + _wanted_name(change.new)
        was_last = names and not challenges.store.count(_OPEN, _OPEN)
        add((*names, *record_sets.index_values(BY_NAME)) if was_last else names)

    def zone_changed(change: Change[Zone]) -> None:
        names = challenges.store.index_values(BY_NAME)
        if names and _deciding(change.old) != _deciding(change.new):
            add(names)

    def namespace_changed(change: Change[Namespace]) -> None:
        add(name for name in challenges.store.index_values(BY_NAME) if name.startswith(f"{change.key}/"))

    challenges.add_listener(challenge_changed)
    challenges.on_seen(lambda: add(record_sets.index_values(BY_NAME) + challenges.store.index_values(BY_NAME)))
    record_sets.add_listener(lambda change: add(_published_name(change.old) + _published_name(change.new)))
    policies.zones.add_listener(zone_changed)
    policies.namespaces.add_listener(namespace_changed)
    reconciler = ChallengeReconciler(manager.client, manager.recorder, policies, challenges, record_sets)
    manager.controller(NAME, reconciler, queue, workers=WORKERS)


def _own_caches(manager: Manager) -> PolicyCaches:
    zones = manager.informer(ZONES, Zone, indexers={BY_DOMAIN: by_domain})
    return PolicyCaches(zones.store, manager.informer(NAMESPACES, Namespace).store)


def _wanted_name(challenge: Challenge | None) -> tuple[str, ...]:
    record = record_of(challenge) if challenge and challenge.is_open else None
    return (f"{record.namespace}/{record.fqdn}",) if isinstance(record, ChallengeRecord) else ()


def _published_name(found: RecordSet | None) -> tuple[str, ...]:
    if found is None or FQDN_ANNOTATION not in found.metadata.annotations:
        return ()
    return (f"{found.metadata.namespace}/{found.metadata.annotations[FQDN_ANNOTATION]}",)


def _deciding(zone: Zone | None) -> object:
    """Return the fields that decide whether a Zone gets a challenge's record. Other status fields change too often."""
    return zone and (zone.spec, zone.metadata.deleting, visibility_of(zone))
