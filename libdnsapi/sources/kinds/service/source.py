"""Services as sources: which other kinds are watched, and when Services are evaluated again."""

from collections.abc import Iterable
from dataclasses import replace

from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.sources.kinds.service.evaluation import asks_for_name, evaluate_service, may_ask_for_name, needs_nodes
from libdnsapi.sources.kinds.service.model import (
    EXCLUSION_LABEL,
    NODE_READY,
    REMOVAL_TAINTS,
    SERVICE_NAME_LABEL,
    EndpointSlice,
    KubernetesNode,
    KubernetesService,
)
from libdnsapi.sources.kinds.service.pods import Pods
from libdnsapi.sources.kinds.service.view import HEADLESS, ServiceView
from libdnsapi.sources.objects.adapters import NOT_READ, Adapter, Evaluate
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import SourceEvaluation
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.watches import Change, WatchedKind

BY_SERVICE = "service"
BY_POD = "pod"


def services(sources: SourceWatches) -> Adapter[KubernetesService]:
    """Return the source of Services."""
    return _Services(sources).adapter


class _Services:
    """The Services, and the objects that provide their addresses."""

    def __init__(self, sources: SourceWatches) -> None:
        """Start the watches."""
        self._sources = sources
        self._services = sources.watch_sources(SERVICES)
        self._slices, self._nodes = sources.watch(ENDPOINT_SLICES), sources.watch(NODES)
        self._node_readers: set[ObjectKey] = set()
        self._slice_readers: set[ObjectKey] = set()
        """The Services whose last evaluation needed nodes, or slices. Changes of those queue no other Service."""
        self._services.add_listener(self._service_changed)
        self._slices.add_listener(self._slice_changed)
        self._nodes.add_listener(self._node_changed)
        for watch in (self._slices, self._nodes):
            watch.on_seen(lambda: sources.evaluate_all(self._services))
        self._pods = Pods(sources, self._pod_changed, lambda: sources.evaluate_all(self._services))
        self.adapter = Adapter(
            self._services,
            sources.claimants,
            self._evaluate,
            detach=self._detach,
            count_related_bytes=self._count_members_bytes,
        )

    def _service_changed(self, change: Change[KubernetesService]) -> None:
        """Forget what a Service has read. Its next evaluation is queued, and notes that again."""
        self._node_readers.discard(change.key)
        self._slice_readers.discard(change.key)

    def _slice_changed(self, change: Change[EndpointSlice]) -> None:
        """Queue the Service that a slice belongs or belonged to."""
        self._look_behind(filter(None, (change.old, change.new)))

    def _pod_changed(self, key: ObjectKey) -> None:
        self._look_behind(self._slices.objects(self._slices.by_index(BY_POD, str(key))))

    def _look_behind(self, slices: Iterable[EndpointSlice]) -> None:
        for endpoint_slice in slices:
            metadata = endpoint_slice.metadata
            key = ObjectKey(metadata.namespace, metadata.labels.get(SERVICE_NAME_LABEL, ""))
            if key in self._slice_readers:
                self._sources.evaluate(self._services, [key])

    def _node_changed(self, change: Change[KubernetesNode]) -> None:
        """Queue the Services that use node addresses, if a node's addresses or availability changed."""
        old, new = change.old, change.new
        if old is None or new is None or _list_facts(old) != _list_facts(new):
            self._sources.evaluate(self._services, sorted(self._node_readers))

    def _evaluate(self, claimant: Claimant, service: KubernetesService, rules: Rules) -> SourceEvaluation:
        """Evaluate a Service; while its EndpointSlices or nodes cannot be read, its records stay."""
        if not asks_for_name(claimant, rules):
            return evaluate_service(ServiceView(claimant, service), rules)
        members = self._read_members(service)
        if members is None:
            return SourceEvaluation(claimant.key, hold=NOT_READ)
        view = ServiceView(claimant, service, *members)
        if view.has_pods:
            self._pods.ask(service.metadata.namespace)
            view = replace(view, pods=self._pods.of(view.slices))
        return evaluate_service(view, rules)

    def _detach(self, service: KubernetesService) -> Evaluate[KubernetesService]:
        """Return `_evaluate` for one Service, with all that any reading may need from the caches."""
        if not may_ask_for_name(service, self._sources.claimants.rules):
            return lambda claimant, _, rules: evaluate_service(ServiceView(claimant, service), rules)
        members = self._read_members(service)
        if members is None:
            return lambda claimant, _service, _rules: SourceEvaluation(claimant.key, hold=NOT_READ)
        slices, nodes = members
        pods = None
        if service.spec.cluster_ip == HEADLESS and any(piece.pods for piece in slices):
            self._pods.ask(service.metadata.namespace)
            pods = self._pods.of(slices)
        return lambda claimant, _, rules: evaluate_service(ServiceView(claimant, service, slices, nodes, pods), rules)

    def _count_members_bytes(self, service: KubernetesService) -> int:
        if service.spec.cluster_ip != HEADLESS:
            return 0
        return self._slices.count_bytes(self._slices.by_index(BY_SERVICE, str(service.key)))

    def _read_members(
        self, service: KubernetesService
    ) -> tuple[tuple[EndpointSlice, ...], tuple[KubernetesNode, ...]] | None:
        """Return the EndpointSlices and nodes that a Service needs, or None if they cannot be read."""
        at_nodes = needs_nodes(service)
        needs_slices = service.spec.cluster_ip == HEADLESS or (
            at_nodes and service.spec.external_traffic_policy == "Local"
        )
        if at_nodes:
            self._node_readers.add(service.key)
        if needs_slices:
            self._slice_readers.add(service.key)
        if (needs_slices and not self._slices.seen) or (at_nodes and not self._nodes.seen):
            return None
        slices = self._slices.objects(self._slices.by_index(BY_SERVICE, str(service.key)) if needs_slices else ())
        nodes = self._nodes.objects(None if at_nodes else ())
        return tuple(slices), tuple(nodes)


def _list_facts(node: KubernetesNode) -> tuple[object, ...]:
    """Return all that Services read of a node."""
    return node.status, node.is_leaving, node.is_excluded


def _slice_service(piece: EndpointSlice) -> Iterable[str]:
    name = piece.metadata.labels.get(SERVICE_NAME_LABEL)
    return (f"{piece.metadata.namespace}/{name}",) if name else ()


def _trim_service(document: JsonObject) -> None:
    spec = document.get("spec")
    if not isinstance(spec, dict):
        return
    ports = spec.get("ports")
    spec["ports"] = [_trim_port(port) for port in ports if isinstance(port, dict)] if isinstance(ports, list) else []


def _trim_port(port: JsonObject) -> JsonObject:
    return {key: port[key] for key in ("port", "protocol") if key in port}


def _trim_node(document: JsonObject) -> None:
    status = document.get("status")
    addresses = status.get("addresses") if isinstance(status, dict) else None
    conditions = status.get("conditions") if isinstance(status, dict) else None
    document["status"] = {"addresses": addresses or [], "conditions": _readiness(conditions)}

    spec = document.get("spec")
    spec = spec if isinstance(spec, dict) else {}
    document["spec"] = {
        "unschedulable": spec.get("unschedulable") is True,
        "taints": _removal_taints(spec.get("taints")),
    }

    metadata = document.get("metadata")
    if isinstance(metadata, dict):
        metadata.pop("annotations", None)
        labels = metadata.pop("labels", None)
        if isinstance(labels, dict) and EXCLUSION_LABEL in labels:
            metadata["labels"] = {EXCLUSION_LABEL: labels[EXCLUSION_LABEL]}


def _removal_taints(taints: JsonValue) -> list[JsonValue]:
    """Return the keys of the taints that announce a node's removal."""
    listed = taints if isinstance(taints, list) else []
    keys = [taint.get("key") for taint in listed if isinstance(taint, dict)]
    return [{"key": key} for key in REMOVAL_TAINTS if key in keys]


def _readiness(conditions: JsonValue) -> list[JsonValue]:
    """Return the condition Ready without its heartbeat, which changes all the time."""
    listed = conditions if isinstance(conditions, list) else []
    found = (condition for condition in listed if isinstance(condition, dict) and condition.get("type") == NODE_READY)
    return [{"type": NODE_READY, "status": condition.get("status") or ""} for condition in found]


SERVICES = WatchedKind(
    "Service",
    "",
    "services",
    KubernetesService,
    trim=_trim_service,
)
ENDPOINT_SLICES = WatchedKind(
    "EndpointSlice",
    "discovery.k8s.io",
    "endpointslices",
    EndpointSlice,
    {BY_SERVICE: _slice_service, BY_POD: lambda piece: map(str, piece.pods)},
)
NODES = WatchedKind("Node", "", "nodes", KubernetesNode, trim=_trim_node)
