"""Finds the installations that the user means, in a cluster or in files."""

import re
from collections.abc import Iterator, Sequence
from functools import reduce
from pathlib import Path
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading import argo, flux, kustomizations, substitution
from kubectl_dns.commands.migrate.external_dns.reading.helm_values import NAME, are_values, from_values, unwrapped
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.origins import CHART_FILE, Origin, dependencies_of
from kubectl_dns.commands.migrate.external_dns.reading.parsing import EXPECTED
from kubectl_dns.commands.migrate.external_dns.reading.patches import FILES
from kubectl_dns.commands.migrate.external_dns.reading.shapes import merged, text
from kubectl_dns.commands.migrate.external_dns.reading.value_files import ValueFiles, beside, skipped_beside
from kubectl_dns.commands.migrate.external_dns.reading.workloads import TEMPLATES, container_of, read_installation
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey

APPS = "apps/v1"
_HINTS = {
    "Application": "No Application has a chart of ExternalDNS. Pass the manifests that it syncs.",
    "ApplicationSet": "An ApplicationSet is a template. Pass the output of kubectl get applications --output yaml.",
    "HelmRelease": "For another chart than the official one and Bitnami's, pass the output of helm get manifest.",
}
_COULD_RUN = {*_HINTS, *TEMPLATES, "HelmChart", "Job", "Pod", "ReplicaSet"}
_MENTION = re.compile(r"external-?dns(?!\.(?:alpha\.)?kubernetes\.io/)", re.IGNORECASE)
_KINDS = {"deploy", "deployment", "deployments", "deployment.apps", "deployments.apps"}


class _Reading(NamedTuple):
    """An installation, and the object that it was read from."""

    file: Path
    document: Document
    installation: Installation


def find_in_cluster(cluster: Cluster, request: Request, namespace: str) -> list[Installation]:
    """Return the named Deployments, by default of `namespace`. Without names, return all that run ExternalDNS."""
    keys = dict.fromkeys(map(_key, request.deployments))
    listed = [cluster.get("deployments", key.name, key.namespace or namespace, APPS) for key in keys]
    listed = listed or cluster.list("deployments", request.namespace, APPS)
    found = list(
        _workloads([{**deployment, "kind": "Deployment"} for deployment in listed], ObjectFinder((), cluster), request)
    )
    if not found or len(found) < len(keys):
        where = f"the namespace {request.namespace}" if request.namespace else "this cluster"
        message = "a named Deployment does not run" if keys else f"no Deployment in {where} runs"
        raise CommandError(f"{message} ExternalDNS", "For a DaemonSet or a file, use --filename.")
    return found


def find_in_files(
    documents: Sequence[Document], cluster: Cluster | None, request: Request, paths: Sequence[Path] = ()
) -> list[Installation]:
    """Return the installations in files. `paths` has the file of each document."""
    variables = substitution.variables(ObjectFinder(documents, cluster), request)
    paths = paths or [Path()] * len(documents)
    placed = list(zip(paths, substitution.substituted(documents, variables), strict=True))
    overlays = kustomizations.Kustomizations(placed)
    placed = [(path, overlays.applied(document, path, request.namespace)) for path, document in placed]
    finder = ObjectFinder([document for _, document in placed], cluster)

    loose = [(path, document) for path, document in placed if _may_be_values(path, document)]
    files = ValueFiles(_merge_by_file(loose), variables)
    readings = _read_workloads(placed, finder, request)
    rendered = {reading.installation.key for reading in readings}
    readings += _read_releases(placed, files, finder, request, rendered)
    for reading in readings:
        reading.installation.notes += overlays.notes(reading.document, reading.file)
    found = [reading.installation for reading in readings]

    # Only now is it known which files of values no release has taken.
    if any(are_values(document) for path, document in loose if path not in files.used):
        if files.releases:
            message = "the files have a HelmRelease or an Application, and values that it does not refer to"
            raise CommandError(message, "Pass one of them.")
        found.append(_read_loose_values(loose, finder, request))
    if not found:
        raise _explain_absence(documents, finder)

    if request.deployments:
        return _named(found, request.deployments)
    found[0].notes += _report_skipped(finder.documents, [reading.document for reading in readings], found)
    return found


def _may_be_values(path: Path, document: Document) -> bool:
    return "kind" not in document and path.name != CHART_FILE


def _merge_by_file(loose: Sequence[tuple[Path, Document]]) -> dict[Path, Document]:
    values: dict[Path, Document] = {}
    for path, document in loose:
        values[path] = merged(values.get(path, {}), document)
    return values


def _explain_absence(documents: Sequence[Document], finder: ObjectFinder) -> CommandError:
    hints = [hint for kind, hint in _HINTS.items() if finder.of_kind(kind)]
    kinds = dict.fromkeys(str(document.get("kind") or "a document without kind")[:63] for document in documents)
    message = f"the files have no installation of ExternalDNS; they have {', '.join(kinds) or 'nothing'}"
    return CommandError(message, EXPECTED, *hints)


def _report_skipped(
    documents: Sequence[Document], used: Sequence[Document], found: Sequence[Installation]
) -> Iterator[Note]:
    """Yield a note on each object that mentions ExternalDNS and could run it, but gave no installation."""
    names = {installation.name for installation in found}
    for document in documents:
        kind = str(document.get("kind"))
        if kind not in _COULD_RUN or document in used or not _MENTION.search(str(document.get("spec"))):
            continue
        name = text(document, "metadata.name")[:253]
        if name not in names:
            words = "is skipped, although it mentions ExternalDNS. If it runs another one, translate that Deployment"
            yield Note(SettingOutcome.REMARK, f"{kind} {name}", words)


def _read_loose_values(loose: Sequence[tuple[Path, Document]], finder: ObjectFinder, request: Request) -> Installation:
    """Read an ExternalDNS installation from Helm values files. A Chart.yaml beside the first identifies the chart."""
    paths = [path for path, _ in loose]
    documents = [document for _, document in loose]
    values: Document = reduce(merged, map(unwrapped, documents), {})
    origin = Origin()
    if chart := beside(paths[0], CHART_FILE):
        defaults = paths[0].with_name("values.yaml")
        has_defaults = defaults in paths or not defaults.exists()
        origin = Origin(has_defaults=has_defaults, is_folder=True, dependencies=dependencies_of(chart))
        if any(unwrapped(document) is not document for document in documents):
            values = {NAME: values}

    found = from_values(values, origin, NAME, finder, request)
    if len(loose) > 1:
        words = "are merged as by Helm, and give one installation. Later ones win"
        found.notes.append(Note(SettingOutcome.REMARK, "several files of values", words))
    for name in (CHART_FILE, *FILES):
        found.notes += skipped_beside(paths[0], name)
    return found


def _read_releases(
    placed: Sequence[tuple[Path, Document]],
    files: ValueFiles,
    finder: ObjectFinder,
    request: Request,
    rendered: set[ObjectKey],
) -> Iterator[_Reading]:
    """Yield each release with its file and installation. An Application is skipped if the files have its workload."""
    releases = [(path, document) for path, document in placed if document.get("kind") == "HelmRelease"]
    releases = [(path, release) for path, release in releases if flux.is_external_dns(release, finder)]
    applications = [(path, document) for path, document in placed if document.get("kind") == "Application"]
    applications = [(path, document) for path, document in applications if any(argo.sources(document, path))]
    files.releases = [path for path, _ in (*releases, *applications)]

    for path, release in releases:
        yield _Reading(path, release, flux.read_release(release, path, files, finder, request))
    for path, application in applications:
        for installation in argo.from_application(application, path, files, finder, request):
            is_rendered = installation.key in rendered or ObjectKey("", installation.name) in rendered
            if not is_rendered:
                yield _Reading(path, application, installation)


def _read_workloads(placed: Sequence[tuple[Path, Document]], finder: ObjectFinder, request: Request) -> list[_Reading]:
    readings = []
    for path, document in placed:
        for installation in _workloads([document], finder, request):
            readings.append(_Reading(path, document, installation))
    return readings


def _workloads(documents: Sequence[Document], finder: ObjectFinder, request: Request) -> Iterator[Installation]:
    for document in documents:
        if (container := container_of(document)) is not None:
            yield read_installation(document, container, finder, request)


def _key(typed: str) -> ObjectKey:
    first, _, name = typed.rpartition("/")
    namespace = "" if first.lower() in _KINDS else first
    return ObjectKey(namespace, name)


def _named(found: list[Installation], names: Sequence[str]) -> list[Installation]:
    chosen = []
    for namespace, name in dict.fromkeys(map(_key, names)):
        fitting = [
            installation
            for installation in found
            if installation.name == name and namespace in {"", installation.namespace}
        ]
        if not fitting:
            raise CommandError(
                f"the files have no {name}", f"They have: {', '.join(installation.title for installation in found)}"
            )
        chosen += fitting
    return chosen
