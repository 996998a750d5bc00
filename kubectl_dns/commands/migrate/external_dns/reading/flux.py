"""Reads a HelmRelease of Flux: its chart, and its values with `valuesFrom`."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Note, Option, SettingOutcome, blank
from kubectl_dns.commands.migrate.external_dns.reading.helm_values import NAME, are_values, from_values, unwrapped
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.origins import Origin
from kubectl_dns.commands.migrate.external_dns.reading.parameters import is_path, with_parameter
from kubectl_dns.commands.migrate.external_dns.reading.parsing import parsed
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, merged, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.reading.value_files import ValueFiles, beside, inside, skipped_beside
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.readers.expansion import Expansion

_REPOSITORY = "ocirepository.yaml"


def is_external_dns(release: Document, finder: ObjectFinder) -> bool:
    """Return True if a HelmRelease installs one of the charts of ExternalDNS."""
    origin = _origin(release, finder)
    values = unwrapped(mapping(release, "spec.values"))
    if origin.name:
        return origin.is_external_dns(values)
    names = (text(release, "spec.chartRef.name"), text(release, "metadata.name"))
    has_values = {"provider", "txtOwnerId", "domainFilters"} & values.keys()
    is_generic = names[0] == "app-template" or "controllers" in values
    return not is_generic and (bool(has_values) or any(NAME in name for name in names))


def _origin(release: Document, finder: ObjectFinder) -> Origin:
    chart = mapping(release, "spec.chart.spec")
    reference = mapping(release, "spec.chartRef") or mapping(chart, "sourceRef")
    namespace = text(reference, "namespace") or text(release, "metadata.namespace")
    source = finder.in_files(text(reference, "kind"), text(reference, "name"), namespace)
    chart = chart or mapping(source, "spec")  # a HelmChart has the same fields
    is_tagged = not (at(chart, "ref.semver") or at(chart, "ref.digest"))
    revision = text(chart, "version") or (text(chart, "ref.tag") if is_tagged else "")
    path = text(chart, "chart")
    repository = text(source, "spec.url") or text(chart, "sourceRef.name")
    if text(chart, "sourceRef.kind") in {"GitRepository", "Bucket"}:  # Flux ignores the version for these
        return Origin(path, repository, is_folder=True)
    return Origin(path, repository, revision)


def _origin_beside(release: Document, file: Path, finder: ObjectFinder, notes: list[Note]) -> Origin:
    """Return where a HelmRelease gets its chart. A missing OCIRepository is looked for in the release's folder."""
    if (given := _origin(release, finder)).name:
        return given
    notes += skipped_beside(file, _REPOSITORY)
    if (found := _origin(release, ObjectFinder([beside(file, _REPOSITORY)]))).name:
        notes.append(Note(SettingOutcome.REMARK, "chartRef", f"is read from {file.with_name(_REPOSITORY)}"))
    return found


def read_release(
    release: Document, file: Path, files: ValueFiles, finder: ObjectFinder, request: Request
) -> Installation:
    """Return the installation of a HelmRelease.

    Values are merged as by Flux: `valuesFrom` in order, then `values`, then the entries with `targetPath`.
    """
    name = text(release, "metadata.name")
    target = text(release, "spec.targetNamespace")
    namespace = text(release, "metadata.namespace") or request.namespace
    notes: list[Note] = []

    sources = [_Source.read(entry, namespace, finder) for entry in objects(release, "spec.valuesFrom")]
    whole = _read_whole_values([source for source in sources if not source.path], file, files, notes)
    values: Document = reduce(merged, [*whole, mapping(release, "spec.values")], {})
    for source in sources:
        if source.path:
            values = _set_target_path(values, source, notes)
    if at(release, "spec.postRenderers"):
        notes.append(
            Note(SettingOutcome.WIDER, "postRenderers", "may change any flag. Translate the running Deployment")
        )

    default_name = f"{target}-{name}" if target else name
    release_name = text(release, "spec.releaseName") or default_name
    request = replace(request, namespace=target or namespace)
    found = from_values(values, _origin_beside(release, file, finder, notes), release_name, finder, request)
    found.notes += notes
    found.is_partial = any(note.outcome is SettingOutcome.REFUSED for note in notes)
    return found


@dataclass(frozen=True, slots=True)
class _Source:
    """An entry of `valuesFrom`. Its content is None if it is missing or encrypted."""

    kind: str
    namespace: str
    name: str
    key: str
    path: str
    is_optional: bool
    content: str | None

    @classmethod
    def read(cls, entry: Document, namespace: str, finder: ObjectFinder) -> _Source:
        kind = text(entry, "kind")
        name = text(entry, "name")
        key = text(entry, "valuesKey") or "values.yaml"
        content = (finder.data(kind, name, namespace) or {}).get(key)
        content = None if content is None or content.startswith("ENC[") else content
        return cls(kind, namespace, name, key, text(entry, "targetPath"), bool(entry.get("optional")), content)

    @property
    def subject(self) -> str:
        return f"valuesFrom {self.kind} {self.name}"


def _set_target_path(values: Document, source: _Source, notes: list[Note]) -> Document:
    """Return the values with the content of a `valuesFrom` entry at its `targetPath`."""
    if not is_path(source.path):
        notes.append(Note(SettingOutcome.WIDER, source.subject, "has a targetPath that is not a path of values"))
        return values
    content = f"$({source.key})" if source.content is None else source.content
    if re.fullmatch(r"""(["']).*\1""", content):
        return with_parameter(values, source.path, content[1:-1], is_string=True)
    return with_parameter(values, source.path, content)


def _read_whole_values(
    sources: Sequence[_Source], file: Path, files: ValueFiles, notes: list[Note]
) -> Iterator[Document]:
    """Yield the Helm values of each `valuesFrom` entry. If its object is missing, read local values files instead."""
    generated = {source: _generated(source, file) for source in sources if source.content is None}
    has_entry_without_file = None in generated.values()
    spare = [path for path in files.near(file) if path not in generated.values()]
    if not any(are_values(files.given[path]) for path in spare):
        spare = []

    for source in sources:
        if source.content is not None:
            yield from parsed(source.content, source.subject, Expansion())
            continue

        # The user's spare files replace a generator's file that was not passed, unless another entry needs them.
        own = generated[source]
        is_replaced = bool(spare) and own not in files.given and not has_entry_without_file
        if own is not None and not is_replaced:
            paths = [own]
        else:
            paths = spare
            spare = []

        if not paths:
            notes.append(_describe_missing(source))
        for path in paths:
            notes.append(Note(SettingOutcome.REMARK, source.subject, f"was not found; {path} is read instead"))
            yield unwrapped(files.take(path, f"{source.namespace}/{source.name}".lstrip("/")))


def _describe_missing(source: _Source) -> Note:
    words = "cannot be read. Add it or its values with --filename, or translate the running Deployment"
    if source.is_optional:
        return Note(SettingOutcome.WIDER, source.subject, words)
    option = Option("--filename", blank(f"file-of-{source.name}"), is_shared=True)
    return Note(SettingOutcome.REFUSED, source.subject, words, (option,))


def _generated(source: _Source, file: Path) -> Path | None:
    """Return the file from which the kustomization.yaml beside a release generates a ConfigMap."""
    if source.kind != "ConfigMap":
        return None
    generators = objects(beside(file, "kustomization.yaml"), "configMapGenerator")
    paths = {}
    for generator in generators:
        if generator.get("name") == source.name:
            for entry in texts(generator, "files"):
                key, _, path = entry.rpartition("=")
                paths[key or Path(path).name] = path
    return inside(file.parent, paths[source.key]) if source.key in paths else None
