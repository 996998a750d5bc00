"""Finds the pipelines that manifests create, change or delete. A plan does not predict what that does to records."""

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Stored
from kubectl_dns.objects.pipelines import ClusterDNSProvider, DNSProvider
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests, spec_of
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError

NOT_PREDICTED = "This plan does not predict what a pipeline's change does to records."
_MODELS: dict[str, type[Stored]] = {"DNSProvider": DNSProvider, "ClusterDNSProvider": ClusterDNSProvider}


def list_pipelines(manifests: Manifests) -> dict[ManifestKey, Document]:
    """Return the pipelines among manifests."""
    return {key: document for key, document in manifests.unplanned.items() if key.kind in _MODELS}


def find_changes(cluster: Cluster | None, new: Manifests, old: Manifests, prune: str = "") -> dict[ManifestKey, str]:
    """Return a note for each pipeline that differs, or may. The old manifests stand in for one that cannot be read."""
    reader = SourceReader(cluster) if cluster else None
    given = list_pipelines(new)
    earlier = list_pipelines(old)
    labelled = _list_labelled(cluster, prune) if cluster and prune else []

    notes = {}
    for key in dict.fromkeys([*given, *earlier, *labelled]):
        resource = _MODELS[key.kind].resource
        stored = reader.named_object(resource.group, resource.plural, key.object_key) if reader else None
        if stored is not None:
            change = _describe_change(next(iter(stored), None), given.get(key))
        elif key in earlier:
            change = _describe_change(earlier[key], given.get(key))
        else:
            change = "may be new or changed" if key in given else "is deleted"
        if change:
            name = str(key.object_key) if key.name else key.namespace
            notes[key] = f"{key.kind} {name} {change}. {NOT_PREDICTED}"
    return notes


def _describe_change(before: Document | None, after: Document | None) -> str:
    if before is None:
        return "" if after is None else "is new"
    if after is None:
        return "is deleted"
    return "" if spec_of(before) == spec_of(after) else "changes"


def _list_labelled(cluster: Cluster, selector: str) -> list[ManifestKey]:
    keys: list[ManifestKey] = []
    for kind, model in _MODELS.items():
        try:
            listed = reading.list_objects(cluster, model, selector=selector)
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            continue
        keys += [ManifestKey(kind, *pipeline.key) for pipeline in listed]
    return keys
