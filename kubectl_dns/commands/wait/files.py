"""Finds the RecordSets and source objects in the files of `wait --filename`."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.commands.wait.arguments import Awaited, Need
from kubectl_dns.objects import availability
from kubectl_dns.objects.source_kinds import BY_NAME, DNS_ENDPOINT, SourceName
from kubectl_dns.shared.plans import manifests
from kubectl_dns.shared.plans.manifests import Manifests
from kubectl_dns.shared.sources.forecasts import Forecaster, index_generated
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.forecast.outcomes import Outcome, RequestOutcome
from libdnsapi.sources.objects.endpoints import SourceKey


def read_files(cluster: PatientCluster, paths: Sequence[str], namespace: str) -> Awaited:
    """Return what to wait for. Most Services ask for no name, and must not hold up the others."""
    found = manifests.read(paths, namespace)
    _check_names(found)
    if not (_list_record_sets(found) or found.endpoints or manifests.source_keys(found)):
        raise CommandError("there are no RecordSets or source objects, such as Ingresses, in these files")

    awaited = Awaited(record_sets=_list_record_sets(found))
    for key in found.endpoints:
        awaited.objects[SourceName(*key)] = Need.NAMED

    keys = [SourceKey(*key) for key in manifests.source_keys(found)]
    outcomes = cluster.repeat(lambda: _predict(cluster, found, keys)) if keys else []
    for outcome in outcomes:
        source = outcome.source
        awaited.hosts.setdefault(SourceName(source.kind, source.namespace, source.name), set()).add(outcome.name)
    asking = {outcome.source for outcome in outcomes if outcome.fate is not RequestOutcome.NOT_OURS}
    for source in keys:
        need = Need.IN_FILE if source in asking else Need.NONE
        awaited.objects.setdefault(SourceName(source.kind, source.namespace, source.name), need)
    return awaited


def _check_names(found: Manifests) -> None:
    """Raise CommandError for an object that cannot have been applied under its name. Success would leave it out."""
    for unnamed in found.unnamed:
        kind = unnamed.key.kind
        if kind in BY_NAME and kind != DNS_ENDPOINT.name:
            raise CommandError(f"{unnamed.file}: {kind}: {unnamed.problem}")
    for key, document in {**found.objects, **found.endpoints}.items():
        if problem := manifests.find_unquoted_name(document):
            raise CommandError(f"{found.files[key]}: {key.kind}: {problem}")


def _list_record_sets(found: Manifests) -> list[ObjectKey]:
    return [ObjectKey(key.namespace, key.name) for key in found.objects if key.kind == "RecordSet"]


def _predict(cluster: Cluster, found: Manifests, keys: Sequence[SourceKey]) -> list[Outcome]:
    """Return what the manifests of these objects ask for."""
    edits = {(resource.group, resource.plural): documents for resource, documents in found.inputs.items()}
    reader = SourceReader(cluster, skips_failed_kinds=True)
    forecaster = Forecaster(reader, index_generated([]), availability.PlaceReader(cluster).read, edits)
    return forecaster.predict(keys).outcomes
