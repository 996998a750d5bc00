"""The caches that several controllers share, and which identities and classes a change enqueues."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.cluster.secrets import CredentialSecret
from libdnsapi.engine.zone.gather.stores import BY_IDENTITY
from libdnsapi.runtime.indexer import Indexers
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.store import Change

Add = Callable[[ObjectKey], None]

BY_SECRET = "secret"  # noqa: S105 — the name of an index
BY_PROVIDER = "provider"


def _secret_of(identity: Identity) -> Iterable[str]:
    name = identity.secret_name
    return (str(ObjectKey(identity.metadata.namespace, name)),) if name else ()


IDENTITY_INDEXES: Indexers[Identity] = {BY_SECRET: _secret_of}
ZONE_CLASS_INDEXES: Indexers[ZoneClass] = {
    BY_IDENTITY: lambda zone_class: (str(zone_class.identity_key),),
    BY_PROVIDER: lambda zone_class: (zone_class.spec.provider.name,),
}


@dataclass(frozen=True, slots=True)
class SharedCaches:
    """The caches that more than one controller of a provider reads."""

    providers: Informer[Provider]
    zone_classes: Informer[ZoneClass]
    identities: Informer[Identity]
    secrets: Mapping[str, Informer[CredentialSecret]]


def watch_identities(caches: SharedCaches, add: Add) -> None:
    """Enqueue an identity when it or its Secret changes."""
    caches.identities.add_listener(lambda change: add(change.key))

    def on_secret(change: Change[CredentialSecret]) -> None:
        add_all(caches.identities.store.by_index(BY_SECRET, str(change.key)), add)

    for informer in caches.secrets.values():
        informer.add_listener(on_secret)


def watch_zone_classes(caches: SharedCaches, add: Add, controller_name: str) -> None:
    """Enqueue a class of this controller when it, its Provider or the acceptance of its identity changes."""
    classes = caches.zone_classes.store

    def on_class(change: Change[ZoneClass]) -> None:
        if change.new is not None and change.new.spec.controller_name == controller_name:
            add(change.key)

    def on_identity(change: Change[Identity]) -> None:
        if not same_acceptance(change.old, change.new):
            add_all(classes.by_index(BY_IDENTITY, str(change.key)), add)

    def on_provider(change: Change[Provider]) -> None:
        if not same_generation(change.old, change.new):
            add_all(classes.by_index(BY_PROVIDER, change.key.name), add)

    caches.zone_classes.add_listener(on_class)
    caches.identities.add_listener(on_identity)
    caches.providers.add_listener(on_provider)


def same_acceptance(old: Identity | None, new: Identity | None) -> bool:
    """Return True if nothing changed that the identity's classes depend on."""
    return acceptance_of(old) == acceptance_of(new)


def acceptance_of(identity: Identity | None) -> tuple[object, ...]:
    """Return the parts of an identity that its classes depend on."""
    if identity is None:
        return ()
    accepted = find_condition(identity.status.conditions, ConditionType.ACCEPTED)
    verdict = accepted and (accepted.status, accepted.observed_generation)
    return identity.metadata.uid, identity.metadata.generation, verdict


def same_generation(old: Provider | None, new: Provider | None) -> bool:
    """Return True if this is the same Provider with the same spec."""
    versions = [(provider.metadata.uid, provider.metadata.generation) if provider else None for provider in (old, new)]
    return versions[0] == versions[1]


def add_all(keys: Iterable[ObjectKey], add: Add) -> None:
    """Enqueue each key."""
    for key in keys:
        add(key)
