"""Reads a HelmRelease of Flux: its chart, and its values with `valuesFrom`."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Fate, Note, Option, blank
from kubectl_dns.commands.migrate.external_dns.reading.helm_values import NAME, are_values, from_values, unwrapped
from kubectl_dns.commands.migrate.external_dns.reading.origins import Origin
from kubectl_dns.commands.migrate.external_dns.reading.parameters import is_path, with_parameter
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, merged, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.reading.surroundings import Surroundings, parsed
from kubectl_dns.commands.migrate.external_dns.reading.value_files import ValueFiles, beside, inside, skipped_beside
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.readers.expansion import Expansion

_REPOSITORY = "ocirepository.yaml"


def is_external_dns(release: Document, around: Surroundings) -> bool:
    """Return True if a HelmRelease installs one of the charts of ExternalDNS."""
    origin, values = _origin(release, around), unwrapped(mapping(release, "spec.values"))
    if origin.name:
        return origin.is_external_dns(values)
    names = (text(release, "spec.chartRef.name"), text(release, "metadata.name"))
    has_values = {"provider", "txtOwnerId", "domainFilters"} & values.keys()
    is_generic = names[0] == "app-template" or "controllers" in values
    return not is_generic and (bool(has_values) or any(NAME in name for name in names))


def _origin(release: Document, around: Surroundings) -> Origin:
    chart = mapping(release, "spec.chart.spec")
    reference = mapping(release, "spec.chartRef") or mapping(chart, "sourceRef")
    namespace = text(reference, "namespace") or text(release, "metadata.namespace")
    source = around.in_files(text(reference, "kind"), text(reference, "name"), namespace)
    chart = chart or mapping(source, "spec")  # a HelmChart has the same fields
    is_tagged = not (at(chart, "ref.semver") or at(chart, "ref.digest"))
    revision = text(chart, "version") or (text(chart, "ref.tag") if is_tagged else "")
    path, repository = text(chart, "chart"), text(source, "spec.url") or text(chart, "sourceRef.name")
    if text(chart, "sourceRef.kind") in {"GitRepository", "Bucket"}:  # Flux ignores the version for these
        return Origin(path, repository, is_folder=True)
    return Origin(path, repository, revision)


def _origin_beside(release: Document, file: Path, around: Surroundings, notes: list[Note]) -> Origin:
    """Return where a HelmRelease gets its chart. A missing OCIRepository is looked for in the release's folder."""
    if (given := _origin(release, around)).name:
        return given
    notes += skipped_beside(file, _REPOSITORY)
    if (found := _origin(release, Surroundings([beside(file, _REPOSITORY)]))).name:
        notes.append(Note(Fate.REMARK, "chartRef", f"is read from {file.with_name(_REPOSITORY)}"))
    return found


def from_release(
    release: Document, file: Path, files: ValueFiles, around: Surroundings, request: Request
) -> Installation:
    """Return the installation of a HelmRelease.

    Values are merged as by Flux: `valuesFrom` in order, then `values`, then the entries with `targetPath`.
    """
    name, target = text(release, "metadata.name"), text(release, "spec.targetNamespace")
    namespace = text(release, "metadata.namespace") or request.namespace
    notes: list[Note] = []
    sources = [_Source.read(one, namespace, around) for one in objects(release, "spec.valuesFrom")]
    whole = _whole([one for one in sources if not one.path], file, files, notes)
    values: Document = reduce(merged, [*whole, mapping(release, "spec.values")], {})
    for source in (one for one in sources if one.path):
        if is_path(source.path):
            content = f"$({source.key})" if source.content is None else source.content
            is_quoted = bool(re.fullmatch(r"""(["']).*\1""", content))
            values = with_parameter(values, source.path, content[1:-1] if is_quoted else content, is_string=is_quoted)
        else:
            notes.append(Note(Fate.WIDER, source.subject, "has a targetPath that is not a path of values"))
    if at(release, "spec.postRenderers"):
        notes.append(Note(Fate.WIDER, "postRenderers", "may change any flag. Translate the running Deployment"))
    release_name = text(release, "spec.releaseName") or (f"{target}-{name}" if target else name)
    request = replace(request, namespace=target or namespace)
    found = from_values(values, _origin_beside(release, file, around, notes), release_name, around, request)
    found.notes += notes
    found.is_partial = any(one.fate is Fate.REFUSED for one in notes)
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
    def read(cls, entry: Document, namespace: str, around: Surroundings) -> "_Source":
        kind, name, key = text(entry, "kind"), text(entry, "name"), text(entry, "valuesKey") or "values.yaml"
        content = (around.data(kind, name, namespace) or {}).get(key)
        content = None if content is None or content.startswith("ENC[") else content
        return cls(kind, namespace, name, key, text(entry, "targetPath"), bool(entry.get("optional")), content)

    @property
    def subject(self) -> str:
        return f"valuesFrom {self.kind} {self.name}"


def _whole(sources: Sequence[_Source], file: Path, files: ValueFiles, notes: list[Note]) -> Iterator[Document]:
    """Yield the Helm values of each `valuesFrom` entry. If its object is missing, read local values files instead."""
    generated = {one: _generated(one, file) for one in sources if one.content is None}
    spare = [one for one in files.near(file) if one not in generated.values()]
    spare = spare if any(are_values(files.given[one]) for one in spare) else []
    for source in sources:
        if source.content is not None:
            yield from parsed(source.content, source.subject, Expansion())
            continue
        if (own := generated[source]) and (own in files.given or not spare or not all(generated.values())):
            paths = [own]
        else:
            paths, spare = spare, []
        for path in paths:
            notes.append(Note(Fate.REMARK, source.subject, f"was not found; {path} is read instead"))
            yield unwrapped(files.take(path, f"{source.namespace}/{source.name}".lstrip("/")))
        words = "cannot be read. Add it or its values with --filename, or translate the running Deployment"
        if not paths and source.is_optional:
            notes.append(Note(Fate.WIDER, source.subject, words))
        elif not paths:
            option = Option("--filename", blank(f"file-of-{source.name}"), is_shared=True)
            notes.append(Note(Fate.REFUSED, source.subject, words, (option,)))


def _generated(source: _Source, file: Path) -> Path | None:
    """Return the file from which the kustomization.yaml beside a release generates a ConfigMap."""
    if source.kind != "ConfigMap":
        return None
    generators = objects(beside(file, "kustomization.yaml"), "configMapGenerator")
    entries = (entry for one in generators if one.get("name") == source.name for entry in texts(one, "files"))
    paths = {key or Path(path).name: path for key, _, path in (entry.rpartition("=") for entry in entries)}
    return inside(file.parent, paths[source.key]) if source.key in paths else None
