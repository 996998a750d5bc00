"""Finds the installations that the user means, in a cluster or in files."""

from collections.abc import Iterator, Sequence
from functools import reduce

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.migration.installation import Installation
from kubectl_dns.migration.notes import Fate, Note
from kubectl_dns.migration.reading import flux
from kubectl_dns.migration.reading.helm_values import NAME, are_values, detected, from_values, unwrapped
from kubectl_dns.migration.reading.shapes import merged
from kubectl_dns.migration.reading.surroundings import EXPECTED, Surroundings
from kubectl_dns.migration.reading.workloads import container_of, installation_of
from kubectl_dns.migration.request import Request
from kubectl_dns.terminal.errors import CommandError

APPS = "apps/v1"
_ARGO = "An Application of Argo CD is not read: pass its values, or leave out --filename to read the Deployment."
_KINDS = {"deploy", "deployment", "deployments", "deployment.apps", "deployments.apps"}


def in_cluster(cluster: Cluster, request: Request, namespace: str) -> list[Installation]:
    """Return the named Deployments, by default of `namespace`. Without names, return all that run ExternalDNS."""
    keys = dict.fromkeys(map(_key, request.deployments))
    listed = [cluster.get("deployments", name, own or namespace, APPS) for own, name in keys]
    listed = listed or cluster.list("deployments", request.namespace, APPS)
    found = list(_workloads([{**one, "kind": "Deployment"} for one in listed], Surroundings((), cluster), request))
    if not found or len(found) < len(keys):
        where = f"the namespace {request.namespace}" if request.namespace else "this cluster"
        message = "a named Deployment does not run" if keys else f"no Deployment in {where} runs"
        raise CommandError(f"{message} ExternalDNS", "For a DaemonSet or a file, use --filename.")
    return found


def in_files(documents: Sequence[Document], cluster: Cluster | None, request: Request) -> list[Installation]:
    """Return the installations in files. Several documents with values are merged, as by Helm."""
    known = flux.variables(Surroundings(documents, cluster), request)
    around = Surroundings(flux.substituted(documents, known), cluster)
    found = list(_workloads(around.documents, around, request))
    loose = [unwrapped(one) for one in around.documents if "kind" not in one]
    values = reduce(merged, loose, dict[str, object]()) if any(map(are_values, loose)) else {}
    releases = [one for one in around.of_kind("HelmRelease") if flux.is_external_dns(one, around)]
    found += [flux.from_release(one, values, around, request) for one in releases]
    if values and not releases:
        found.append(from_values(values, request.chart or detected(values), NAME, around, request))
        words = "are merged as by Helm, and give one installation. Later ones win"
        found[-1].notes += [Note(Fate.REMARK, "several files of values", words)] if len(loose) > 1 else []
    if not found:
        hints = [_ARGO] if around.of_kind("Application") else []
        kinds = ", ".join(dict.fromkeys(str(one.get("kind") or "a document without kind")[:63] for one in documents))
        raise CommandError(
            f"the files have no installation of ExternalDNS; they have {kinds or 'nothing'}", EXPECTED, *hints
        )
    return _named(found, request.deployments)


def _workloads(documents: Sequence[Document], around: Surroundings, request: Request) -> Iterator[Installation]:
    for one in documents:
        if (container := container_of(one)) is not None:
            yield installation_of(one, container, around, request)


def _key(typed: str) -> tuple[str, str]:
    first, _, name = typed.rpartition("/")
    return "" if first.lower() in _KINDS else first, name


def _named(found: list[Installation], names: Sequence[str]) -> list[Installation]:
    chosen = []
    for namespace, name in dict.fromkeys(map(_key, names)):
        fitting = [one for one in found if one.name == name and namespace in {"", one.namespace}]
        if not fitting:
            raise CommandError(f"the files have no {name}", f"They have: {', '.join(one.title for one in found)}")
        chosen += fitting
    return chosen or found
