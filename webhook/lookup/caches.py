"""The webhook's caches, and counters that follow them."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from libdnsapi.acme.caches import PolicyCaches
from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.externaldns.dnsprovider import (
    CLUSTER_DNS_PROVIDERS,
    DNS_PROVIDERS,
    ClusterDNSProvider,
    DNSProvider,
)
from libdnsapi.api.meta import NAMESPACES, Namespace, ObjectKey
from libdnsapi.rules.zones.followers import BY_LEADER, by_leader, class_visibility
from libdnsapi.rules.zones.other_zones import BY_DOMAIN, ZoneVisibility, by_domain
from libdnsapi.runtime.informer import Informer, SummaryInformer
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Change, Store
from libdnsapi.runtime.summary_store import News
from webhook.lookup import trims
from webhook.lookup.tallies import KnownRecordSets, Tally, known_record_set, provider_version
from webhook.validators.pipelines import PipelineObject, known_pipeline
from webhook.validators.snapshot import KnownPipeline, Usage

_UNITS_A_PAGE = 10
"""Until it is trimmed, a ZoneUnit with a hundred items is a hundred times larger than other objects."""


class KnownClass(NamedTuple):
    """The part of a ZoneClass that rules for other kinds need."""

    provider: tuple[str, str]
    visibility: ZoneVisibility


@dataclass(frozen=True, slots=True)
class Caches:
    """The caches for snapshots, and counters for the kinds that are not cached."""

    providers: Store[Provider]
    zones: Store[Zone]
    units: Store[ZoneUnit]
    namespaces: Store[Namespace]
    record_sets: KnownRecordSets = field(default_factory=KnownRecordSets)
    pipelines: dict[ObjectKey, KnownPipeline] = field(default_factory=dict)
    """DNSProviders, and ClusterDNSProviders with an empty namespace."""
    classes: dict[ObjectKey, KnownClass] = field(default_factory=dict)
    users: dict[str, Tally[tuple[str, str]]] = field(default_factory=dict)
    """For each kind: which objects use which Provider version."""
    synced: tuple[asyncio.Event, ...] = ()
    """Set when the first complete list of each kind has been read."""

    @property
    def policies(self) -> PolicyCaches:
        """The caches that decide about the records of ACME challenges."""
        return PolicyCaches(self.zones, self.namespaces)

    async def complete(self) -> None:
        """Wait for the first complete list of every kind. Before that, a Provider could seem to be unused."""
        for event in self.synced:
            await event.wait()

    def usage(self, provider: str) -> dict[str, Usage]:
        """Return how many objects use each version of a Provider. Unused versions are left out."""
        found: dict[str, Usage] = {}
        for kind, tally in self.users.items():
            for name, version in list(tally.values()):
                if name == provider:
                    found[version] = found.get(version, Usage()).plus(tally.usage((name, version), kind))
        return found

    def ledgers(self, provider: str) -> Usage:
        """Return the number of ZoneUnits of a Provider."""
        tally, found = self.users["ZoneUnit"], Usage()
        for name, version in list(tally.values()):
            if name == provider:
                found = found.plus(tally.usage((name, version), "ZoneUnit"))
        return found


def caches(manager: Manager) -> Caches:
    """Add the caches that the rules need to a manager. A kind that is not installed yet counts as empty."""
    providers = manager.informer(PROVIDERS, Provider, optional=True)
    indexers = {BY_DOMAIN: by_domain, BY_LEADER: by_leader}
    zones = manager.informer(ZONES, Zone, trim=trims.trim_zone, indexers=indexers, optional=True)
    units = manager.informer(ZONE_UNITS, ZoneUnit, trim=trims.trim_unit, optional=True, page=_UNITS_A_PAGE)
    classes = manager.roster(ZONE_CLASSES, ZoneClass, _class, trim=trims.trim_class, optional=True)
    record_sets = manager.roster(RECORD_SETS, RecordSet, known_record_set, trim=trims.trim_record_set, optional=True)
    namespaces = manager.informer(NAMESPACES, Namespace, trim=trims.trim_namespace)
    pipelines = manager.roster(DNS_PROVIDERS, DNSProvider, _pipeline, trim=trims.trim_pipeline, optional=True)
    cluster = manager.roster(
        CLUSTER_DNS_PROVIDERS, ClusterDNSProvider, _pipeline, trim=trims.trim_pipeline, optional=True
    )
    every = (providers, zones, units, classes, record_sets, namespaces, pipelines, cluster)
    found = Caches(
        providers=providers.store,
        zones=zones.store,
        units=units.store,
        namespaces=namespaces.store,
        synced=tuple(informer.synced for informer in every),
    )
    record_sets.add_listener(lambda news: found.record_sets.move(news.before, news.after))
    pipelines.add_listener(lambda news: _note(found.pipelines, news))
    cluster.add_listener(lambda news: _note(found.pipelines, news))
    classes.add_listener(lambda news: _note(found.classes, news))
    found.users["ZoneClass"] = _counted(classes, lambda known: known.provider)
    found.users["Zone"] = _users(zones)
    found.users["RecordSet"] = _counted(record_sets, lambda known: known.provider)
    found.users["ZoneUnit"] = _users(units)
    return found


def _note[D](known: dict[ObjectKey, D], news: News[D]) -> None:
    """Store the part of an object that rules for others need. None: the object was deleted."""
    if news.after is None:
        known.pop(news.key, None)
    else:
        known[news.key] = news.after


def _users[User: (Zone, ZoneUnit)](informer: Informer[User]) -> Tally[tuple[str, str]]:
    tally: Tally[tuple[str, str]] = Tally()

    def note(change: Change[User]) -> None:
        tally.put(change.key, None if change.new is None else provider_version(change.new.spec.provider))

    informer.add_listener(note)
    return tally


def _counted[Counted: (ZoneClass, RecordSet), D](
    informer: SummaryInformer[Counted, D], version: Callable[[D], tuple[str, str]]
) -> Tally[tuple[str, str]]:
    tally: Tally[tuple[str, str]] = Tally()

    def note(news: News[D]) -> None:
        tally.put(news.key, None if news.after is None else version(news.after))

    informer.add_listener(note)
    return tally


def _class(key: ObjectKey, zone_class: ZoneClass) -> KnownClass:
    del key
    return KnownClass(provider_version(zone_class.spec.provider), class_visibility(zone_class))


def _pipeline(key: ObjectKey, source: PipelineObject) -> KnownPipeline:
    del key
    return known_pipeline(source)
