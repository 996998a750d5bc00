"""The pipelines of a forecast: the real ones, those of files, or an assumed one for a user who may not read them."""

from collections.abc import Callable, Container, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import chain

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS, ClusterDNSProvider, DNSProvider
from libdnsapi.api.meta import KubernetesObject, ObjectKey, ResourceType
from libdnsapi.api.source_metadata.names import ORPHANED_LABEL, OWNER_ANNOTATION, POLICY_ANNOTATION
from libdnsapi.rules.alias_zones import alias_zone
from libdnsapi.sources.forecast.reading import NAMESPACES, SourceObjects
from libdnsapi.sources.objects.endpoints import HostKey, SourceEndpoint
from libdnsapi.sources.objects.watches import WatchedKind
from libdnsapi.sources.pipelines.accounts.table import ACCOUNT_TYPES
from libdnsapi.sources.pipelines.building import pipeline_of
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject, chooses_zone, find_named_zones
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable, Policy, TargetZone
from libdnsapi.sources.pipelines.object_filter import RunningSources
from libdnsapi.sources.pipelines.routing import has_private_winner
from libdnsapi.sources.pipelines.tables import PipelineStores, PipelineTables
from libdnsapi.sources.pipelines.visibility import Visibility
from libdnsapi.sources.records.published import pipeline_key

ASSUMED = ObjectKey("", "assumed")
_KEEPING: tuple[Policy, ...] = ("upsert-only", "create-only")
KnownZones = Callable[[str], Sequence[TargetZone]]
"""Returns the Zones that a namespace is known to use."""


def _kind(resource: ResourceType, model: type[KubernetesObject]) -> WatchedKind:  # type: ignore[type-arg]
    return WatchedKind(resource.kind, resource.group, resource.plural, model)


class Pipelines:
    """Gives each host name the table of pipelines to plan it with."""

    def __init__(
        self,
        objects: SourceObjects,
        known_zones: KnownZones,
        *,
        declared: Sequence[PipelineObject] = (),
    ) -> None:
        """Read nothing yet. `declared` are the pipelines of files. They count in place of a cluster's."""
        self._declared = declared
        self._objects = objects
        self._known_zones = known_zones
        self._assumed: dict[str, Pipeline] = {}

    @cached_property
    def real(self) -> PipelineTable | None:
        """The table of the sources, or None if the user may not read all that it is made of."""
        if self._declared:
            return self._build_declared()
        store = self._objects.store
        shared = store(_kind(CLUSTER_DNS_PROVIDERS, ClusterDNSProvider))
        own, zones = store(_kind(DNS_PROVIDERS, DNSProvider)), store(_kind(ZONES, Zone))
        if not (shared.may_list() and own.may_list() and zones.may_list()):
            return None
        accounts = ACCOUNT_TYPES.items()
        identities = {
            name: store(_kind(account.identities.resource, account.identities.model)) for name, account in accounts
        }
        stores = PipelineStores(own, shared, zones, store(NAMESPACES), identities)
        # The namespace of managed Zones is a flag of the controller. Their pipelines' statuses show it.
        managed = (source for source in stores.objects() if source.spec.is_managed and not source.key.namespace)
        home = next((zone.ref.namespace for source in managed for zone in source.status.zones or ()), "")
        return PipelineTables(stores, home, lambda: self._running).table()

    @cached_property
    def _running(self) -> RunningSources:
        """All kinds of sources. No command can read the controller's flags."""
        running = {}
        for flag, adapters in self._objects.adapters.items():
            running[flag] = frozenset(adapter.kind for adapter in adapters)
        return running

    def _build_declared(self) -> PipelineTable:
        """Return the table of the files' pipelines. A namespace that may use none of them gets the assumed one."""
        pipelines = {}
        for source in self._declared:
            pipeline = pipeline_of(source, (), {}, "", self._running)
            # Only the status of a Zone tells its visibility.
            pipelines[source.key] = replace(pipeline, zones=self._choose_zones(source), visibilities=tuple(Visibility))

        declared = PipelineTable(dict(pipelines))
        for namespace in {evaluation.source.namespace for evaluation in self._objects.evaluations}:
            if not declared.candidates(namespace):
                key = ObjectKey(namespace, ASSUMED.name)
                pipelines[key] = replace(self._assume(namespace), key=key)
        return PipelineTable(pipelines)

    def _choose_zones(self, source: PipelineObject) -> tuple[TargetZone, ...]:
        """Return the known Zones that a pipeline of the files may use. It may also have Zones outside the files."""
        known = self._known_zones(source.metadata.namespace)
        if source.spec.zones is None:  # it finds its zones at the provider
            return tuple(known)

        store = self._objects.store(_kind(ZONES, Zone))
        has_others = source.spec.zones.selector is not None or not find_named_zones(source) <= set(store.keys())
        chosen = []
        for target in known:
            zone = store.fitting(target.key)
            is_chosen = has_others if zone is None else chooses_zone(source, zone, "")
            if is_chosen:
                chosen.append(target)
        return tuple(chosen)

    def table(self, namespace: str) -> PipelineTable:
        """Return the pipelines of a namespace, as far as that does not depend on a name."""
        return self.real if self.real is not None else PipelineTable({ASSUMED: self._assume(namespace)})

    def tables(
        self,
        host: HostKey,
        endpoints: Sequence[SourceEndpoint],
        existing: Sequence[RecordSet],
        in_use: Container[ObjectKey | None],
    ) -> Iterator[tuple[PipelineTable, Sequence[RecordSet]]]:
        """Yield each table for a name, with the name's RecordSets that it decides about.

        `in_use` are the pipelines that the namespace's RecordSets name, and that therefore exist.
        """
        if self.real is not None:
            yield self.real, existing
            return
        assumed = self._assume(host.namespace)
        by_pipeline: dict[ObjectKey, list[RecordSet]] = {}
        for record_set in existing:
            if (key := pipeline_key(record_set)) is not None and ORPHANED_LABEL not in record_set.metadata.labels:
                by_pipeline.setdefault(key, []).append(record_set)
        shown = {key: _as_shown_by(own, replace(assumed, key=key), host.hostname) for key, own in by_pipeline.items()}
        if _are_two_views(list(shown.values()), host.hostname):
            yield PipelineTable(shown), list(chain.from_iterable(by_pipeline.values()))
            return
        for key, own in by_pipeline.items():
            yield PipelineTable({key: shown[key]}), own
        if not by_pipeline:
            named = [key for endpoint in endpoints for key in _named_pipelines(endpoint)]
            key = next((key for key in named if key in in_use), ASSUMED)
            yield PipelineTable({key: replace(assumed, key=key)} if assumed.zones else {}), ()

    def _assume(self, namespace: str) -> Pipeline:
        """Return the pipeline that `kubectl dns init` writes, for all known Zones and kinds of sources."""
        if namespace not in self._assumed:
            self._assumed[namespace] = Pipeline(
                ASSUMED,
                "",
                tuple(self._known_zones(namespace)),
                rdata_types=frozenset(RecordType),
            )
        return self._assumed[namespace]


def _named_pipelines(endpoint: SourceEndpoint) -> list[ObjectKey]:
    requested = endpoint.options.pipelines
    own = [ObjectKey(endpoint.source.namespace, name) for name in requested.providers]
    return own + [ObjectKey("", name) for name in requested.cluster_providers]


def _are_two_views(pipelines: list[Pipeline], hostname: str) -> bool:
    """Return True for the pipelines of a public Zone and of its inside view. They share a name's targets out."""
    zones = chain.from_iterable(pipeline.zones for pipeline in pipelines)
    return any(zone.is_inside_view for zone in zones) and has_private_winner(pipelines, hostname)


def _as_shown_by(record_sets: Sequence[RecordSet], assumed: Pipeline, hostname: str) -> Pipeline:
    """Return a pipeline with the settings and the Zones that its RecordSets of one name show."""
    annotations, known = record_sets[0].metadata.annotations, {zone.key: zone for zone in assumed.zones}
    zones = {}
    for record_set in record_sets:
        domain, key = hostname.removeprefix(f"{record_set.spec.name}."), record_set.zone_key
        zones[key] = known.get(key) or TargetZone(key, domain, record_set.spec.provider)
    policy: Policy = next((policy for policy in _KEEPING if policy == annotations.get(POLICY_ANNOTATION)), "sync")
    return replace(
        assumed,
        owner_id=annotations.get(OWNER_ANNOTATION, ""),
        policy=policy,
        zones=tuple(zones.values()),
        prefer_cname=any(
            record_set.spec.cname and alias_zone(record_set.spec.cname.target, None) for record_set in record_sets
        ),
    )
