"""Typos in a manifest: fields that do not exist and values of the wrong form, each with the right form."""

import re
from collections.abc import Collection, Iterator, Mapping
from functools import cache
from typing import NamedTuple, get_args

from kubectl_dns.client.cluster import Document
from kubectl_dns.inputs.validation import misread, modelled
from kubectl_dns.shared.plans.spelling import closest
from libdnsapi.api.advice.omitted import OMITTED
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.dns.zoneclass import ZoneClassSpec
from libdnsapi.api.kubernetes.selectors import label_key_problem, label_value_problem
from libdnsapi.api.meta import WireModel, is_namespace_name, is_object_name
from libdnsapi.api.names import API_VERSION

SPECS: Mapping[str, type[WireModel]] = {"RecordSet": RecordSetSpec, "Zone": ZoneSpec, "ZoneClass": ZoneClassSpec}
EXAMPLES = {
    "a": "{addresses: [192.0.2.1]}",
    "aaaa": '{addresses: ["2001:db8::1"]}',
    "caa": "{records: [{flags: 0, tag: issue, value: ca.example.net}]}",
    "cname": "{target: www.example.net}",
    "mx": "{records: [{preference: 10, exchange: mail.example.net}]}",
    "ns": "{nameServers: [ns1.example.net]} or {fromZone: {name: ZONE}}",
    "txt": '{values: ["v=spf1 -all"]}',
    "rdata": '{values: ["A VALUE AS IN A ZONE FILE"]} or, for a DS, {fromZone: {name: ZONE}}',
    "dnssec": "{state: Signed}, {state: Unsigned} or {}",
    "ttl": "300",
    "provider": "{name: PROVIDER, version: v1alpha1}",
    "zoneRef": "{namespace: NAMESPACE, name: ZONE}",
    "zoneClassRef": "{namespace: NAMESPACE, name: CLASS}",
    "protection": "{} or {deletionDelay: 5m}",
    "activePassive": "{group: NAME}",
    "identityRef": "{name: IDENTITY}",
}
"""The right form of the fields of a spec."""
_TOP = ("apiVersion", "kind", "metadata", "spec", "status")
_METADATA = (
    *("name", "namespace", "labels", "annotations", "finalizers", "ownerReferences", "generateName", "uid"),
    *("resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds"),
    *("managedFields", "selfLink"),
)
NEEDS_QUOTES = "must be a text; write numbers and words such as `no` in quotes"


class _Field(NamedTuple):
    """One field of a model."""

    is_required: bool
    model: type[WireModel] | None
    """The model of its value or of its items."""


def problems(kind: str, document: Document) -> list[str]:
    """Return what is wrong with the form of a manifest. `kind` is the kind that it means."""
    return list(head_problems(kind, document)) or body_problems(SPECS[kind], document)


def body_problems(model: type[WireModel], document: Document) -> list[str]:
    """Return what is wrong with the form of a manifest whose head is right. `model` is that of its spec."""
    return list(_frame(model, document)) or _spec(model, document["spec"])


def head_problems(kind: str, document: Document, api_version: str = API_VERSION) -> Iterator[str]:
    """Yield the problems that prevent sending a manifest to a server."""
    for name, right in (("apiVersion", api_version), ("kind", kind)):
        if document.get(name) != right:
            yield f"{name}: write {right}"
    yield from name_problems(document)
    if not isinstance(document.get("spec"), dict):
        yield "spec: is required; write `spec:` and indent its fields below it"


def name_problems(document: Document) -> Iterator[str]:
    """Yield what is wrong with a manifest's namespace and name. Both become parts of a request's path."""
    for name, is_legal in (("namespace", is_namespace_name), ("name", is_object_name)):
        text = document["metadata"].get(name)
        if not isinstance(text, str):
            yield f"metadata.{name}: {NEEDS_QUOTES}"
        elif not is_legal(text):
            signs = "digits, dots and hyphens" if name == "name" else "digits and hyphens"
            yield f"metadata.{name}: only lower case letters, {signs} are allowed, with a letter or digit at each end"


def _frame(model: type[WireModel], document: Document) -> Iterator[str]:
    for name in document:
        if name in _TOP:
            continue
        if name in _fields(model):
            yield f"{name}: indent it below spec"
        elif name in _METADATA:
            yield f"{name}: indent it below metadata"
        else:
            yield _unknown(name, name, _TOP)

    metadata = document["metadata"]
    yield from (_unknown(f"metadata.{name}", name, _METADATA) for name in metadata if name not in _METADATA)
    for name in ("labels", "annotations"):
        entries = metadata.get(name, {})
        if not isinstance(entries, dict):
            yield f"metadata.{name}: must be an object, such as {{key: value}}"
            continue
        for key, text in entries.items():
            if problem := _entry_problem(name, str(key), text):
                yield f"metadata.{name}.{key}: {problem}"


def _entry_problem(field: str, key: str, text: object) -> str | None:
    """Return why the API server refuses a label or an annotation, or None."""
    if not isinstance(text, str):
        return NEEDS_QUOTES
    if field == "labels":
        return label_key_problem(key) or label_value_problem(text)
    return label_key_problem(key.lower())


def _spec(model: type[WireModel], spec: Document) -> list[str]:
    if unknown := list(_unknown_fields(model, spec, "spec")):
        return unknown
    try:
        return list(misread(spec, modelled(model, spec).to_json()))
    except ValueError as error:
        omitted = str(error).removeprefix("spec.").removesuffix(": is required")
        advice = OMITTED.get(omitted) if model is RecordSetSpec else None
        return [f"{error}; {advice}" if advice else f"{error}{_example(str(error))}"]


def _unknown_fields(model: type[WireModel], given: object, path: str) -> Iterator[str]:
    if isinstance(given, list):
        for number, item in enumerate(given):
            yield from _unknown_fields(model, item, f"{path}[{number}]")
    if not isinstance(given, dict):
        return
    known = _fields(model)
    for name, value in given.items():
        if name not in known:
            yield _misnamed(model, path, name, given)
        elif inner := known[name].model:
            yield from _unknown_fields(inner, value, f"{path}.{name}")


def _misnamed(model: type[WireModel], path: str, name: str, given: Document) -> str:
    known = _fields(model)
    meant = closest(name, known)
    if meant and known[meant].is_required and meant not in given:
        return f"{path}.{meant}: is required; rename {name} to {meant}"
    type_ = str(given.get("type"))
    if model is RecordSetSpec and type_ in RecordType.__members__ and RecordType(type_).body not in given:
        is_body = not meant or meant in {other.body for other in RecordType}
        if is_body:
            return f"{path}.{name}: there is no such field{_example(f'spec.{RecordType(type_).body}')}"
    return _unknown(f"{path}.{name}", name, known)


def _unknown(path: str, name: str, known: Collection[str]) -> str:
    meant = closest(name, known)
    return f"{path}: there is no such field; " + (f"write {meant}" if meant else f"there are {', '.join(known)}")


def _example(problem: str) -> str:
    field = re.split(r"\W", problem.removeprefix("spec."), maxsplit=1)[0]
    return f"; write {field}: {EXAMPLES[field]}" if field in EXAMPLES else ""


@cache
def _fields(model: type[WireModel]) -> Mapping[str, _Field]:
    """Return the fields of a model by their names in a manifest."""
    fields = model.model_fields.items()
    return {field.alias or name: _Field(field.is_required(), _model_in(field.annotation)) for name, field in fields}


def _model_in(annotation: object) -> type[WireModel] | None:
    if inner := get_args(annotation):
        return next(filter(None, map(_model_in, inner)), None)
    return annotation if isinstance(annotation, type) and issubclass(annotation, WireModel) else None
