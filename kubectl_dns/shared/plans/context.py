"""The facts that a plan needs besides its manifests. They come from the cluster, if the user may read them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import Enum, auto
from functools import cache

from kubectl_dns.client.cluster import DNS, Cluster, Document
from kubectl_dns.client.kind_reader import KindReader
from kubectl_dns.objects import active_passive, claims, grants, ledgers, reading, unclaimed, waiting, zone_facts
from kubectl_dns.objects.models import Namespace, RecordSet, Stored, Zone, ZoneClass, ZoneGrant
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.shared.plans import forms
from kubectl_dns.shared.plans.changes import PlannedChange
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.meta import ObjectKey, ResourceType, is_object_name
from libdnsapi.api.status.previews import is_preview
from libdnsapi.rules.ownership.waiting_teams import yields_to_zone_owner

NAME_LABEL = "kubernetes.io/metadata.name"
"""Kubernetes gives every namespace this label."""


class Absent(Enum):
    """The reason why an object is not available."""

    MISSING = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True)
class NamespaceLabels:
    """The labels of a namespace after the plan."""

    known: Mapping[str, str]
    complete: bool = True
    changed: bool = False
    today: Mapping[str, str] = field(default_factory=dict)
    """The stored labels, if they may be read."""


class PlanContext:
    """Reads each object once, and only when it is needed."""

    def __init__(
        self, new: Manifests, old: Manifests, cluster: Cluster | None = None, zone_edits: Iterable[PlannedChange] = ()
    ) -> None:
        """Take a plan's new and old manifests. Without a cluster, all other objects are unknown.

        `zone_edits` are those that managed pipelines will make. They count like manifests.
        """
        self._managed_specs = {change.key.object_key: change.after for change in zone_edits}
        self._new = new
        self._old = old
        self._cluster = cluster
        self._grant_reader = None if cluster is None else grants.GrantReader(cluster)
        self._ledger_reader = None if cluster is None else ledgers.LedgerReader(cluster)
        self._kinds: dict[tuple[str, str], KindReader] = {}
        self._models: dict[tuple[str, ObjectKey], Stored] = {}
        self._listed: dict[str, dict[RecordPlace, list[RecordSet]]] = {}
        self.labels = cache(self._read_labels)
        self.zone = cache(self._find_zone)
        self.own_domains = cache(self._read_own_domains)
        self.known_zones = cache(self._read_known_zones)
        self.ledger = cache(self._read_ledger)
        self.waiting = cache(self._list_waiting)
        self.deleted = cache(self._list_deleted)
        self.previews = cache(self._read_previews)
        self.yielding_teams = cache(self._read_yielding_teams)
        self.sees_all = True
        """False once a list of RecordSets had only one namespace."""

    @property
    def is_online(self) -> bool:
        """True if there is a cluster."""
        return self._cluster is not None

    def now(self) -> datetime:
        """Return the API server's time, or this machine's if there is no cluster."""
        return datetime.now(UTC) if self._cluster is None else self._cluster.now()

    def stored_zone(self, key: ObjectKey) -> Zone | Absent:
        """Return a Zone as it is today."""
        return self._get_model(Zone, key)

    def stored_class(self, key: ObjectKey) -> ZoneClass | Absent:
        """Return a ZoneClass as it is today."""
        return self._get_model(ZoneClass, key)

    def provider(self, name: str) -> Document | None:
        """Return a Provider object, or None if it does not exist or may not be read."""
        found = self._get_document("providers", ObjectKey("", name), DNS)
        return None if isinstance(found, Absent) else found

    def find_previous(self, kind: ResourceType, key: ObjectKey) -> Document | None:
        """Return a stored object of a kind that is not planned, or else its old manifest."""
        found = self._get_document(kind.plural, key, kind.api_version)
        return self._old.unplanned.get(ManifestKey(kind.kind, *key)) if isinstance(found, Absent) else found

    def has_manifest(self, namespace: str) -> bool:
        """Return True if the files have this Namespace."""
        return namespace in self._new.labels

    def record_sets(self, zone: ObjectKey, name: str, namespace: str) -> Sequence[RecordSet]:
        """Return the stored RecordSets at a name: of all namespaces or, if that is forbidden, of this one."""
        return self._index_record_sets(namespace).get(RecordPlace(zone, name), ())

    def all_record_sets(self, namespaces: Iterable[str]) -> Iterator[RecordSet]:
        """Yield the stored RecordSets: of all namespaces or, if that is forbidden, of these."""
        for namespace in sorted(namespaces):
            for at_name in self._index_record_sets(namespace).values():
                yield from at_name
            if self.sees_all:
                return

    def grants(self, namespace: str) -> Sequence[ZoneGrant]:
        """Return a namespace's ZoneGrants, if they may be read."""
        if self._grant_reader is None:
            return ()
        return self._grant_reader.read_grants(namespace) or ()

    def any_ledger(self, key: ObjectKey) -> ledgers.Ledger | None:
        """Return a Zone's ledger, if it may be read. That takes long in a large Zone."""
        return None if self._ledger_reader is None else self._ledger_reader.find_readable(key)

    def protected_zone(self, key: ObjectKey) -> Zone | None:
        """Return a Zone as it is after the plan, if it is known to be protected then."""
        zone = self.zone(key)
        return zone if zone and zone_facts.is_protected(zone) else None

    def _read_labels(self, namespace: str) -> NamespaceLabels:
        """Return a namespace's labels. Its manifest adds its own, and removes those that only the old one has."""
        live = self._get_model(Namespace, ObjectKey("", namespace))
        given = self._new.labels.get(namespace)
        own = {**(given or {}), NAME_LABEL: namespace}
        if isinstance(live, Absent):
            return NamespaceLabels(own, complete=given is not None)
        today = {**live.metadata.labels, NAME_LABEL: namespace}
        removed = self._old.labels.get(namespace, {}) if given is not None else {}
        labels = {name: value for name, value in today.items() if name not in removed} | own
        return NamespaceLabels(labels, changed=labels != today, today=today)

    def _find_zone(self, key: ObjectKey) -> Zone | None:
        """Return a Zone as it is after the plan, if it is known."""
        if not all(map(is_object_name, key)):
            return None
        found = self.stored_zone(key)
        stored = None if isinstance(found, Absent) else found
        if stored is not None and key in self._managed_specs:
            return Zone.read(stored.document | {"spec": self._managed_specs[key]})
        manifest = self._new.objects.get(ManifestKey("Zone", *key))
        if manifest is None or forms.problems("Zone", manifest):
            return stored
        if stored is None:
            return Zone.read({"metadata": manifest["metadata"], "spec": manifest["spec"]})

        # The stored Zone keeps its status, and the annotations that the manifest does not set.
        annotations = stored.metadata.annotations | (manifest["metadata"].get("annotations") or {})
        metadata = manifest["metadata"] | {"annotations": annotations}
        return Zone.read(stored.document | {"metadata": metadata, "spec": manifest["spec"]})

    def _read_own_domains(self, namespace: str) -> Mapping[ObjectKey, str]:
        """Return the domains of a namespace's Zones. A team may list these, but not all Zones."""
        if self._cluster is None:
            return {}
        return claims.index_domains(reading.list_readable(self._cluster, Zone, [namespace]))

    def _read_known_zones(self, namespace: str) -> Mapping[ObjectKey, Zone]:
        """Return the stored Zones that may be read, and what a namespace's ZoneGrants tell of the others."""
        return {} if self._cluster is None else active_passive.read_zones(self._cluster, namespace)

    def _read_ledger(self, key: ObjectKey) -> ledgers.Ledger | None:
        """Return a ledger that can have records of deleted RecordSets or has quotas, if it may be read."""
        if self._ledger_reader is None:
            return None
        zone = self.zone(key)
        if zone is None or not (zone_facts.may_have_unclaimed_records(zone) or zone.spec.quotas):
            return None
        return self._ledger_reader.find_readable(key)

    def _list_waiting(self, key: ObjectKey) -> Sequence[RecordSet]:
        """Return the records that are known to wait for their deletion in a Zone."""
        ledger = self.ledger(key)
        return () if ledger is None else waiting.list_waiting_records(ledger)

    def _list_deleted(self, key: ObjectKey) -> Sequence[RecordSet]:
        """Return the records that outlive their deleted RecordSets: those that wait, and reserved ones."""
        return (*self.waiting(key), *unclaimed.reserved(self.ledger(key)))

    def _read_previews(self, key: ObjectKey) -> set[ObjectKey] | None:
        """Return the RecordSets that a Zone's ledger has as previews, or None if it may not be read."""
        ledger = self.any_ledger(key)
        if ledger is None:
            return None
        return {item.key for item in ledger.items() if is_preview(item.adoption)}

    def _read_yielding_teams(self, key: ObjectKey) -> set[ObjectKey]:
        """Return the RecordSets that are known not to hold their names against a Zone's own namespace."""
        ledger = self.any_ledger(key)
        rows = ledger.rows() if ledger else ()
        return {row.item.key for row in rows if yields_to_zone_owner(row.item, row.entry, key.namespace)}

    def _index_record_sets(self, namespace: str) -> Mapping[RecordPlace, Sequence[RecordSet]]:
        if self._cluster is None:
            return {}
        scope = "" if self.sees_all else namespace
        if scope not in self._listed:
            listed, self.sees_all = reading.list_all_or_own_namespace(self._cluster, RecordSet, namespace)
            by_place: dict[RecordPlace, list[RecordSet]] = {}
            for claim in listed:
                by_place.setdefault(RecordPlace(claim.zone_key, claim.spec.name), []).append(claim)
            scope = "" if self.sees_all else namespace
            self._listed[scope] = by_place
        return self._listed[scope]

    def _get_model[S: Stored](self, model: type[S], key: ObjectKey) -> S | Absent:
        resource = model.resource
        known = self._models.get((resource.plural, key))
        if isinstance(known, model):
            return known
        document = self._get_document(resource.plural, key, resource.api_version)
        if isinstance(document, Absent):
            return document
        stored = reading.read_stored(model, document)
        self._models[resource.plural, key] = stored
        return stored

    def _get_document(self, plural: str, key: ObjectKey, api_version: str) -> Document | Absent:
        if self._cluster is None:
            return Absent.UNKNOWN
        if (plural, api_version) not in self._kinds:
            self._kinds[plural, api_version] = KindReader(self._cluster, plural, api_version)
        try:
            document = self._kinds[plural, api_version].find(key)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            return Absent.UNKNOWN
        return Absent.MISSING if document is None else document
