"""Finds the pipelines that manifests create, change or delete. A plan does not predict what that does to records."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.plans.manifests import Key, Manifests, spec_of
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS

NOT_PREDICTED = "This plan does not predict what a pipeline's change does to records."
_RESOURCES = {resource.kind: resource for resource in (DNS_PROVIDERS, CLUSTER_DNS_PROVIDERS)}


def list_pipelines(manifests: Manifests) -> dict[Key, Document]:
    """Return the pipelines among manifests."""
    return {key: document for key, document in manifests.unplanned.items() if key[0] in _RESOURCES}


def find_changes(cluster: Cluster | None, new: Manifests, old: Manifests, prune: str = "") -> dict[Key, str]:
    """Return a note for each pipeline that differs, or may. The old manifests stand in for one that cannot be read."""
    reader = SourceReader(cluster) if cluster else None
    given = list_pipelines(new)
    earlier = list_pipelines(old)
    labelled = _list_labelled(cluster, prune) if cluster and prune else []

    notes = {}
    for key in dict.fromkeys([*given, *earlier, *labelled]):
        resource = _RESOURCES[key[0]]
        stored = reader.named_object(resource.group, resource.plural, key[1:]) if reader else None
        if stored is not None:
            change = _describe_change(next(iter(stored), None), given.get(key))
        elif key in earlier:
            change = _describe_change(earlier[key], given.get(key))
        else:
            change = "may be new or changed" if key in given else "is deleted"
        if change:
            name = "/".join(filter(None, key[1:]))
            notes[key] = f"{key[0]} {name} {change}. {NOT_PREDICTED}"
    return notes


def _describe_change(before: Document | None, after: Document | None) -> str:
    if before is None:
        return "" if after is None else "is new"
    if after is None:
        return "is deleted"
    return "" if spec_of(before) == spec_of(after) else "changes"


def _list_labelled(cluster: Cluster, selector: str) -> list[Key]:
    keys: list[Key] = []
    for kind, resource in _RESOURCES.items():
        try:
            listed = cluster.list(resource.plural, "", resource.api_version, selector)
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            continue
        for pipeline in listed:
            metadata = pipeline["metadata"]
            keys.append((kind, metadata.get("namespace", ""), metadata["name"]))
    return keys
