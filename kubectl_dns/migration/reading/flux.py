"""Reads a HelmRelease of Flux: its chart, its values with `valuesFrom`, and the variables of its Kustomization."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.imports.expansion import Expansion
from kubectl_dns.inputs.limits import SUBSTITUTED_CHARACTERS
from kubectl_dns.migration.installation import Installation
from kubectl_dns.migration.notes import Fate, Note
from kubectl_dns.migration.reading.helm_values import NAME, detected, from_values
from kubectl_dns.migration.reading.shapes import as_text, at, mapping, merged, nested, objects, text
from kubectl_dns.migration.reading.surroundings import Surroundings, parsed
from kubectl_dns.migration.request import BITNAMI, OFFICIAL, Request
from kubectl_dns.terminal.errors import CommandError

_VARIABLE = re.compile(r"\$\{([A-Za-z_]\w*)(?::?[-=][^{}]{0,200})?\}")
"""Matches a variable. Its default is not used, because a Kustomization outside these files may set it."""
_DEEPEST_PATH = 16


def variables(around: Surroundings, request: Request) -> dict[str, str]:
    """Return the variables of `--var`, and those on which the Kustomizations among the files agree."""
    found: dict[str, set[str]] = {}
    for one in around.of_kind("Kustomization"):
        own: dict[str, str] = {}
        for source in objects(one, "spec.postBuild.substituteFrom"):
            own |= around.data(text(source, "kind"), text(source, "name"), text(one, "metadata.namespace")) or {}
        own |= {key: as_text(value, "substitute") for key, value in mapping(one, "spec.postBuild.substitute").items()}
        for name, value in own.items():
            found.setdefault(name, set()).add(value)
    agreed = {name: value for name, (value, *others) in found.items() if not others and not value.startswith("ENC[")}
    return agreed | {name: given[-1] for name, given in request.variables.items()}


def substituted(documents: Sequence[Document], known: Mapping[str, str]) -> list[Document]:
    """Replace `${NAME}` in all texts. An unknown variable stays."""
    if known and sum(len(known.get(name, "")) for name in _VARIABLE.findall(str(documents))) > SUBSTITUTED_CHARACTERS:
        raise CommandError(f"variables add more than {SUBSTITUTED_CHARACTERS:,} characters")
    return [_replaced(one, known) if known else one for one in documents]


def _replaced(value: Any, known: Mapping[str, str]) -> Any:  # noqa: ANN401 — whatever a file has
    if isinstance(value, dict):
        return {key: _replaced(one, known) for key, one in value.items()}
    if isinstance(value, list):
        return [_replaced(one, known) for one in value]
    return _VARIABLE.sub(lambda match: known.get(match[1]) or match[0], value) if isinstance(value, str) else value


def is_external_dns(release: Document, around: Surroundings) -> bool:
    """Return True if a HelmRelease installs one of the charts of ExternalDNS."""
    chart = text(release, "spec.chart.spec.chart") or text(_repository(release, around), "spec.url")
    if chart:
        return chart.rstrip("/").rpartition("/")[2] == NAME
    names = (text(release, "spec.chartRef.name"), text(release, "metadata.name"))
    has_values = {"provider", "txtOwnerId", "domainFilters"} & mapping(release, "spec.values").keys()
    return names[0] != "app-template" and (bool(has_values) or any(NAME in name for name in names))


def _repository(release: Document, around: Surroundings) -> Document | None:
    reference = mapping(release, "spec.chartRef") or mapping(release, "spec.chart.spec.sourceRef")
    return around.in_files(text(reference, "kind"), text(reference, "name"), text(reference, "namespace"))


def from_release(release: Document, loose: Document, around: Surroundings, request: Request) -> Installation:
    """Return the installation of a HelmRelease. `loose` are values of other files, for a missing `valuesFrom`."""
    name, target = text(release, "metadata.name"), text(release, "spec.targetNamespace")
    namespace = text(release, "metadata.namespace") or request.namespace
    notes: list[Note] = []
    values = _values(release, loose, around, namespace, notes)
    if at(release, "spec.postRenderers"):
        notes.append(Note(Fate.WIDER, "postRenderers", "may change any flag. Translate the running Deployment"))
    chart = request.chart or _chart(release, around) or detected(values)
    release_name = text(release, "spec.releaseName") or (f"{target}-{name}" if target else name)
    found = from_values(values, chart, release_name, around, replace(request, namespace=target or namespace))
    found.notes += notes
    return found


def _chart(release: Document, around: Surroundings) -> str:
    origin = text(_repository(release, around), "spec.url") or text(release, "spec.chart.spec.sourceRef.name")
    major = re.match(r"[~^v>= ]*(\d+)\.", text(release, "spec.chart.spec.version"))
    if "bitnami" in origin:
        return BITNAMI
    if major:  # the official chart has only versions 1.x
        return OFFICIAL if major[1] == "1" else BITNAMI
    return OFFICIAL if "kubernetes-sigs" in origin else ""


def _values(release: Document, loose: Document, around: Surroundings, namespace: str, notes: list[Note]) -> Document:
    """Merge as Flux does: `valuesFrom` in order, then `values`, then the entries with `targetPath`."""
    whole, single = dict[str, Any](), dict[str, Any]()
    for source in objects(release, "spec.valuesFrom"):
        kind, name, key = text(source, "kind"), text(source, "name"), text(source, "valuesKey") or "values.yaml"
        subject, path = f"valuesFrom {kind} {name}", text(source, "targetPath")
        content = (around.data(kind, name, namespace) or {}).get(key)
        content = None if content is None or content.startswith("ENC[") else content
        if path and re.fullmatch(rf"[\w-]+(\.[\w-]+){{0,{_DEEPEST_PATH}}}", path) and "{" not in (content or ""):
            single = merged(single, nested(path, f"$({key})" if content is None else content))
        elif path:
            notes.append(Note(Fate.WIDER, subject, "has a targetPath or value with Helm's syntax, which is not read"))
        elif content is not None:
            for document in parsed(content, subject, Expansion()):
                whole = merged(whole, document)
        elif loose:
            whole, loose = merged(whole, loose), {}
            notes.append(Note(Fate.REMARK, subject, "was not found; the values file is read instead"))
        else:
            words = "cannot be read. Add it or its values with --filename, or translate the running Deployment"
            notes.append(Note(Fate.WIDER if source.get("optional") else Fate.REFUSED, subject, words))
    if loose:
        raise CommandError("the files have a HelmRelease, and values that it does not refer to", "Pass one of them.")
    return merged(merged(whole, mapping(release, "spec.values")), single)
