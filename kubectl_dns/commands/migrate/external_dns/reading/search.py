"""Finds the installations that the user means, in a cluster or in files."""

import re
from collections.abc import Iterator, Sequence
from functools import reduce
from pathlib import Path

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Fate, Note
from kubectl_dns.commands.migrate.external_dns.reading import argo, flux, kustomizations, substitution
from kubectl_dns.commands.migrate.external_dns.reading.helm_values import NAME, are_values, from_values, unwrapped
from kubectl_dns.commands.migrate.external_dns.reading.origins import CHART_FILE, Origin, dependencies_of
from kubectl_dns.commands.migrate.external_dns.reading.patches import FILES
from kubectl_dns.commands.migrate.external_dns.reading.shapes import merged, text
from kubectl_dns.commands.migrate.external_dns.reading.surroundings import EXPECTED, Surroundings
from kubectl_dns.commands.migrate.external_dns.reading.value_files import ValueFiles, beside, skipped_beside
from kubectl_dns.commands.migrate.external_dns.reading.workloads import TEMPLATES, container_of, installation_of
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.terminal.errors import CommandError

APPS = "apps/v1"
_HINTS = {
    "Application": "No Application has a chart of ExternalDNS. Pass the manifests that it syncs.",
    "ApplicationSet": "An ApplicationSet is a template. Pass the output of kubectl get applications --output yaml.",
    "HelmRelease": "For another chart than the official one and Bitnami's, pass the output of helm get manifest.",
}
_COULD_RUN = {*_HINTS, *TEMPLATES, "HelmChart", "Job", "Pod", "ReplicaSet"}
_MENTION = re.compile(r"external-?dns(?!\.(?:alpha\.)?kubernetes\.io/)", re.IGNORECASE)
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


def in_files(
    documents: Sequence[Document], cluster: Cluster | None, request: Request, paths: Sequence[Path] = ()
) -> list[Installation]:
    """Return the installations in files. `paths` has the file of each document."""
    known = substitution.variables(Surroundings(documents, cluster), request)
    placed = list(zip(paths or [Path()] * len(documents), substitution.substituted(documents, known), strict=True))
    overlays = kustomizations.Kustomizations(placed)
    placed = [(path, overlays.applied(one, path, request.namespace)) for path, one in placed]
    around = Surroundings([one for _, one in placed], cluster)
    loose = [(path, one) for path, one in placed if "kind" not in one and path.name != CHART_FILE]
    given: dict[Path, Document] = {}
    for path, one in loose:
        given[path] = merged(given.get(path, {}), one)
    files = ValueFiles(given, known)
    read = [(path, one, each) for path, one in placed for each in _workloads([one], around, request)]
    read += _releases(placed, files, around, request, {(each.namespace, each.name) for *_, each in read})
    for path, one, each in read:
        each.notes += overlays.notes(one, path)
    found = [each for *_, each in read]
    if any(are_values(one) for path, one in loose if path not in files.used):
        if files.releases:
            message = "the files have a HelmRelease or an Application, and values that it does not refer to"
            raise CommandError(message, "Pass one of them.")
        found.append(_of_values(loose, around, request))
    if not found:
        hints = [hint for kind, hint in _HINTS.items() if around.of_kind(kind)]
        kinds = ", ".join(dict.fromkeys(str(one.get("kind") or "a document without kind")[:63] for one in documents))
        raise CommandError(
            f"the files have no installation of ExternalDNS; they have {kinds or 'nothing'}", EXPECTED, *hints
        )
    chosen = _named(found, request.deployments)
    if not request.deployments:
        chosen[0].notes += _skipped([one for _, one in placed], [one for _, one, _ in read], found)
    return chosen


def _skipped(documents: Sequence[Document], used: Sequence[Document], found: Sequence[Installation]) -> Iterator[Note]:
    """Yield a note on each object that mentions ExternalDNS and could run it, but gave no installation."""
    names = {one.name for one in found}
    for one in documents:
        kind = str(one.get("kind"))
        if kind in _COULD_RUN and one not in used and _MENTION.search(str(one.get("spec"))):
            name = text(one, "metadata.name")[:253]
            words = "is skipped, although it mentions ExternalDNS. If it runs another one, translate that Deployment"
            yield from () if name in names else (Note(Fate.REMARK, f"{kind} {name}", words),)


def _of_values(loose: Sequence[tuple[Path, Document]], around: Surroundings, request: Request) -> Installation:
    """Read an ExternalDNS installation from Helm values files. A Chart.yaml beside the first identifies the chart."""
    values: Document = reduce(merged, (unwrapped(one) for _, one in loose), {})
    origin = Origin()
    if chart := beside(loose[0][0], CHART_FILE):
        defaults = loose[0][0].with_name("values.yaml")
        has_defaults = defaults in dict(loose) or not defaults.exists()
        origin = Origin(has_defaults=has_defaults, is_folder=True, dependencies=dependencies_of(chart))
        values = {NAME: values} if any(unwrapped(one) is not one for _, one in loose) else values
    found = from_values(values, origin, NAME, around, request)
    words = "are merged as by Helm, and give one installation. Later ones win"
    found.notes += [Note(Fate.REMARK, "several files of values", words)] if len(loose) > 1 else []
    found.notes += [note for name in (CHART_FILE, *FILES) for note in skipped_beside(loose[0][0], name)]
    return found


def _releases(
    placed: Sequence[tuple[Path, Document]],
    files: ValueFiles,
    around: Surroundings,
    request: Request,
    rendered: set[tuple[str, str]],
) -> Iterator[tuple[Path, Document, Installation]]:
    """Yield each release with its file and installation. An Application is skipped if the files have its workload."""
    releases = [(path, one) for path, one in placed if one.get("kind") == "HelmRelease"]
    releases = [(path, one) for path, one in releases if flux.is_external_dns(one, around)]
    applications = [(path, one) for path, one in placed if one.get("kind") == "Application"]
    applications = [(path, one) for path, one in applications if any(argo.sources(one, path))]
    files.releases = [path for path, _ in (*releases, *applications)]
    yield from ((path, one, flux.from_release(one, path, files, around, request)) for path, one in releases)
    for path, application in applications:
        found = argo.from_application(application, path, files, around, request)
        new = (one for one in found if rendered.isdisjoint({("", one.name), (one.namespace, one.name)}))
        yield from ((path, application, one) for one in new)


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
