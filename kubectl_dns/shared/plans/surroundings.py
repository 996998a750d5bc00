"""The facts that a plan needs besides its manifests. They come from the cluster, if the user may read them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import Enum, auto
from functools import cache

from kubectl_dns.client.cluster import DNS, Cluster
from kubectl_dns.objects import active_passive, claims, grants, ledgers, unclaimed, waiting, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import forms
from kubectl_dns.shared.plans.manifests import RESOURCES, Key, Manifests
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.meta import ResourceType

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


class Surroundings:
    """Reads each object once, and only when it is needed."""

    def __init__(self, new: Manifests, old: Manifests, cluster: Cluster | None = None) -> None:
        """Take a plan's new and old manifests. Without a cluster, all other objects are unknown."""
        self._new, self._old, self._cluster = new, old, cluster
        self._objects: dict[tuple[str, str, str], Document | Absent] = {}
        self._listed: dict[str, dict[tuple[ZoneKey, str], list[Document]]] = {}
        self.zone = cache(self._zone)
        self.own_domains = cache(self._own_domains)
        self.known_zones = cache(lambda namespace: active_passive.read_zones(cluster, namespace) if cluster else {})
        self.ledger = cache(self._ledger)
        self.waiting = cache(self._waiting)
        self.deleted = cache(self._deleted)
        self.previews = cache(self._previews)
        self.sees_all = True
        """False once a list of RecordSets had only one namespace."""

    @property
    def is_online(self) -> bool:
        """True if there is a cluster."""
        return self._cluster is not None

    def now(self) -> datetime:
        """Return the API server's time, or this machine's if there is no cluster."""
        return datetime.now(UTC) if self._cluster is None else self._cluster.now()

    def stored(self, key: Key) -> Document | Absent:
        """Return a Zone or ZoneClass as it is today."""
        return self._get(RESOURCES[key[0]], key[1], key[2])

    def provider(self, name: str) -> Document | None:
        """Return a Provider object, or None if it does not exist or may not be read."""
        found = self._get("providers", "", name)
        return None if isinstance(found, Absent) else found

    def find_previous(self, kind: ResourceType, key: tuple[str, str]) -> Document | None:
        """Return a stored object of a kind that is not planned, or else its old manifest."""
        found = self._get(kind.plural, *key, kind.api_version)
        return self._old.unplanned.get((kind.kind, *key)) if isinstance(found, Absent) else found

    def labels(self, namespace: str) -> NamespaceLabels:
        """Return a namespace's labels. Its manifest adds its own, and removes those that only the old one has."""
        live, given = self._get("namespaces", "", namespace, "v1"), self._new.labels.get(namespace)
        own = {**(given or {}), NAME_LABEL: namespace}
        if isinstance(live, Absent):
            return NamespaceLabels(own, complete=given is not None)
        today = live["metadata"].get("labels") or {}
        removed = self._old.labels.get(namespace, {}) if given is not None else {}
        labels = {name: value for name, value in today.items() if name not in removed} | own
        return NamespaceLabels(labels, changed=labels != today)

    def has_manifest(self, namespace: str) -> bool:
        """Return True if the files have this Namespace."""
        return namespace in self._new.labels

    def record_sets(self, zone: ZoneKey, name: str, namespace: str) -> Sequence[Document]:
        """Return the stored RecordSets at a name: of all namespaces or, if that is forbidden, of this one."""
        return self._list(namespace).get((zone, name), ())

    def all_record_sets(self, namespaces: Iterable[str]) -> Iterator[Document]:
        """Yield the stored RecordSets: of all namespaces or, if that is forbidden, of these."""
        for namespace in sorted(namespaces):
            yield from (one for at_name in self._list(namespace).values() for one in at_name)
            if self.sees_all:
                return

    def grants(self, namespace: str) -> Sequence[Document]:
        """Return a namespace's ZoneGrants, if they may be read."""
        return (self._cluster and grants.read(self._cluster, namespace)) or ()

    def protected_zone(self, key: ZoneKey) -> Document | None:
        """Return a Zone as it is after the plan, if it is known to be protected then."""
        zone = self.zone(key)
        return zone if zone and zone_facts.is_protected(zone) else None

    def _zone(self, key: ZoneKey) -> Document | None:
        """Return a Zone as it is after the plan, if it is known."""
        if not all(map(is_object_name, key)):
            return None
        stored, given = self.stored(("Zone", *key)), self._new.objects.get(("Zone", *key))
        zone = None if isinstance(stored, Absent) else stored
        if given is not None and not forms.problems("Zone", given):
            annotations = ledgers.annotations(zone or given) | ledgers.annotations(given)
            zone = (zone or {}) | {"metadata": given["metadata"] | {"annotations": annotations}, "spec": given["spec"]}
        return zone

    def _own_domains(self, namespace: str) -> Mapping[ZoneKey, str]:
        """Return the domains of a namespace's Zones. A team may list these, but not all Zones."""
        return claims.domains(claims.readable(self._cluster, "zones", [namespace])) if self._cluster else {}

    def _ledger(self, key: ZoneKey) -> ledgers.Ledger | None:
        """Return a ledger that can have records of deleted RecordSets or has quotas, if it may be read."""
        zone = self.zone(key) if self._cluster else None
        is_needed = zone is not None and (zone_facts.delays_deletions(zone) or zone["spec"].get("quotas"))
        return ledgers.readable(self._cluster, key) if self._cluster and is_needed else None

    def _waiting(self, key: ZoneKey) -> Sequence[Document]:
        """Return the records that are known to wait for their deletion in a Zone."""
        return waiting.of(ledger) if (ledger := self.ledger(key)) else ()

    def _deleted(self, key: ZoneKey) -> Sequence[Document]:
        """Return the records that outlive their deleted RecordSets: those that wait, and reserved ones."""
        if (ledger := self.ledger(key)) is None:
            return ()
        provider = {"provider": ledger.unit["spec"]["provider"]}
        return (*self.waiting(key), *(one | {"spec": one["spec"] | provider} for one in unclaimed.reserved(ledger)))

    def _previews(self, key: ZoneKey) -> set[tuple[str, str]] | None:
        """Return the RecordSets that a Zone's ledger has as previews, or None if it may not be read."""
        ledger = self.ledger(key) or (ledgers.readable(self._cluster, key) if self._cluster else None)
        if ledger is None:
            return None
        return {ledgers.owner(item) for item, _ in ledger.pairs() if claims.is_preview({"spec": item})}

    def _list(self, namespace: str) -> Mapping[tuple[ZoneKey, str], Sequence[Document]]:
        if self._cluster is None:
            return {}
        scope = "" if self.sees_all else namespace
        if scope not in self._listed:
            found, self.sees_all = claims.widest(self._cluster, "recordsets", namespace)
            scope = "" if self.sees_all else namespace
            by_name = self._listed[scope] = {}
            for one in found:
                by_name.setdefault((claims.zone_of(one), one["spec"]["name"]), []).append(one)
        return self._listed[scope]

    def _get(self, resource: str, namespace: str, name: str, group: str = DNS) -> Document | Absent:
        key = resource, namespace, name
        if self._cluster is not None and key not in self._objects:
            try:
                self._objects[key] = self._cluster.get(resource, name, namespace, group)
            except RequestError as error:
                if error.status not in {FORBIDDEN, NOT_FOUND}:
                    raise
                self._objects[key] = Absent.MISSING if error.status == NOT_FOUND else Absent.UNKNOWN
        return self._objects.get(key, Absent.UNKNOWN)
