"""Reads an Application of Argo CD that installs a chart of ExternalDNS."""

import posixpath
import re
from collections.abc import Iterator
from dataclasses import replace
from functools import reduce
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Note, Option, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.helm_values import from_values, unwrapped
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.origins import CHART_FILE, Origin, dependencies_of
from kubectl_dns.commands.migrate.external_dns.reading.parameters import is_path, with_parameter
from kubectl_dns.commands.migrate.external_dns.reading.parsing import parsed
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, merged, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.reading.value_files import (
    ValueFiles,
    beside,
    checkout_of,
    inside,
    skipped_beside,
)
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.readers.expansion import Expansion

_BUILD_VARIABLE = re.compile(r"\$\$|\$\{(ARGOCD_\w+)\}|\$(ARGOCD_\w+)")
_RUNNING = "Translate the running Deployment"


def sources(application: Document, file: Path) -> Iterator[Document]:
    """Yield the sources with a chart of ExternalDNS. Argo CD ignores `source` beside `sources`."""
    for source in objects(application, "spec.sources") or [mapping(application, "spec.source")]:
        is_chart = not _folder(source) or "helm" in source or _chart_file(source, file)
        values = _inline(source) if re.search("txtOwnerId|domainFilters", str(source)) else {}
        if (
            (source.get("chart") or source.get("path"))
            and is_chart
            and _origin(source, file).is_external_dns(unwrapped(values))
        ):
            yield source


def _folder(source: Document) -> str:
    """Return the folder of a chart that is in Git, or ""."""
    return "" if source.get("chart") or text(source, "repoURL").startswith("oci://") else text(source, "path")


def _chart_file(source: Document, file: Path) -> Path | None:
    return inside(checkout_of(file), f"{_folder(source)}/{CHART_FILE}")


def _origin(source: Document, file: Path) -> Origin:
    path = text(source, "chart") or text(source, "path")
    repository = text(source, "repoURL")
    if not _folder(source):
        return Origin(path, repository, text(source, "targetRevision"))
    dependencies = dependencies_of(beside(_chart_file(source, file), CHART_FILE))
    return Origin(path, repository, has_defaults=True, is_folder=True, dependencies=dependencies)


def from_application(
    application: Document, file: Path, files: ValueFiles, finder: ObjectFinder, request: Request
) -> Iterator[Installation]:
    """Yield the ExternalDNS installations of an Argo CD Application.

    Inline values override `valueFiles`, and `parameters` override both.
    """
    name = text(application, "metadata.name")
    namespace = text(application, "spec.destination.namespace") or request.namespace
    known = {"ARGOCD_APP_NAME": name, "ARGOCD_APP_NAMESPACE": namespace, **files.variables}
    for source in sources(application, file):
        notes = list(skipped_beside(_chart_file(source, file) if _folder(source) else None, CHART_FILE))
        values: Document = reduce(merged, [*_read_value_files(source, file, files, notes), _inline(source)], {})
        values = _with_parameters(values, source, known, notes)
        unread = (key for key in ("helm.fileParameters", "plugin") if at(source, key))
        notes += [Note(SettingOutcome.WIDER, key, f"is not read, and may set any flag. {_RUNNING}") for key in unread]
        own = replace(request, namespace=text(source, "helm.namespace") or namespace)
        found = from_values(values, _origin(source, file), text(source, "helm.releaseName") or name, finder, own)
        found.notes += notes
        found.is_partial = any(note.outcome is SettingOutcome.REFUSED for note in notes)
        yield found


def _inline(source: Document) -> Document:
    """Return a source's inline Helm values. Argo CD ignores `values` if `valuesObject` is set."""
    if at(source, "helm.valuesObject") is not None:
        return mapping(source, "helm.valuesObject")
    return reduce(merged, parsed(text(source, "helm.values"), "helm.values", Expansion()), {})


def _wanted(source: Document) -> Iterator[str]:
    """Yield the files of values, with paths from the root of their repository."""
    folder = _folder(source)
    for name in (*(["values.yaml"] if folder else ()), *texts(source, "helm.valueFiles")):
        if "://" in name:  # the rest of an address may have a password
            yield re.split(r"[?#]", name)[0].rpartition("/")[2].rpartition("@")[2]
        elif name.startswith(("$", "/")):
            yield posixpath.normpath(name.partition("/")[2])
        elif folder or name != "values.yaml":  # that file of a packaged chart has its defaults
            yield posixpath.normpath(posixpath.join(folder, name))


def _read_value_files(source: Document, file: Path, files: ValueFiles, notes: list[Note]) -> Iterator[Document]:
    """Yield the values of each file of a source, and note where it was read from, or that it is missing."""
    wanted = list(_wanted(source))
    paths = _locate_value_files(wanted, source, file, files)
    for name in wanted:
        subject = f"valueFiles {name}"
        words = "cannot be read. Add it with --filename"
        if path := paths[name]:
            notes.append(
                Note(SettingOutcome.REMARK, subject, f"is read from {path}, which must be what Argo CD has synced")
            )
            yield files.take(path, name)
        elif at(source, "helm.ignoreMissingValueFiles"):
            notes.append(Note(SettingOutcome.WIDER, subject, f"{words} if it exists"))
        else:
            option = Option("--filename", f"<CHECKOUT>/{name}", is_shared=True)
            notes.append(Note(SettingOutcome.REFUSED, subject, words, (option,)))


def _locate_value_files(wanted: list[str], source: Document, file: Path, files: ValueFiles) -> dict[str, Path | None]:
    """Find each wanted file among the user's files, or in the Git checkout of the Application's `file`."""
    paths = {name: files.named(name) for name in wanted}
    spare = [path for path in files.near(file) if path not in paths.values()]
    missing = [name for name, path in paths.items() if path is None]
    is_only_match = len(missing) == 1 and len(spare) == 1
    is_in_git = bool(_folder(source)) or all(name.startswith("$") for name in texts(source, "helm.valueFiles"))

    for name in missing:
        alike = spare if is_only_match else [path for path in spare if path.name == posixpath.basename(name)]
        stored = inside(checkout_of(file), name) if is_in_git else None
        # With several releases, a file that is only alike may belong to another one, so the checkout's goes first.
        prefers_stored = stored is not None and len(files.releases) != 1
        if len(alike) == 1 and not prefers_stored:
            paths[name] = alike[0]
        else:
            paths[name] = stored
    return paths


def _with_parameters(values: Document, source: Document, known: dict[str, str], notes: list[Note]) -> Document:
    def expanded(match: re.Match[str]) -> str:
        name = match[1] or match[2]
        return (known.get(name) or f"${{{name}}}") if name else "$"

    for parameter in sorted(objects(source, "helm.parameters"), key=lambda entry: bool(entry.get("forceString"))):
        path = text(parameter, "name")
        value = _BUILD_VARIABLE.sub(expanded, text(parameter, "value"))
        if is_path(path):
            values = with_parameter(values, path, value, is_string=bool(parameter.get("forceString")))
        else:
            notes.append(
                Note(SettingOutcome.WIDER, "helm.parameters", f"has a name that is not a path of values. {_RUNNING}")
            )
    return values
