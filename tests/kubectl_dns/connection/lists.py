"""Answers a list: label selectors, field selectors and pages."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import ResourceType
from libdnsapi.ledger.lifecycle import UNCLAIMED_FIELDS
from tests.kubectl_dns.connection.kinds import BUILT_IN
from tests.kubectl_dns.connection.requests import refuse

_TERMS = re.compile(r"(?:\([^)]*\)|\\.|[^,])+")
_TERM = re.compile(r"\s*(!?)([\w./-]+)\s*(?:(==?|!=)\s*((?:[^\s\\]|\\.)*)|\s(in|notin)\s*\(([^()]*)\))?\s*")
_FIELDS = {"metadata.name", "metadata.namespace"}
_EVENT_FIELDS = {"reason", "reportingComponent", "type"}
_EVENT_FIELDS |= {f"involvedObject.{name}" for name in ("apiVersion", "kind", "name", "namespace", "uid")}
_NAME_FIELDS = {"spec.name", "status.fqdn"}
_MORE_FIELDS = {"events": _EVENT_FIELDS, "recordsets": {"spec.zoneRef.name", "spec.zoneRef.namespace", *_NAME_FIELDS}}


@dataclass(frozen=True)
class _Term:
    """One of `a`, `!a`, `a=b`, `a!=b`, `a in (b,c)` and `a notin (b,c)`."""

    name: str
    values: list[str] | None
    is_negated: bool

    def holds_for(self, value: str | None) -> bool:
        is_found = value is not None if self.values is None else value in self.values
        return is_found != self.is_negated


def answer_list(
    kind: ResourceType, objects: list[Document], options: dict[str, str], *, has_old_crds: bool = False
) -> Document:
    if "includeObject" in options:
        return _answer_table_of_slices(objects, {} if has_old_crds else UNCLAIMED_FIELDS)
    labels = _read_selector(options.get("labelSelector", ""))
    fields = _read_selector(options.get("fieldSelector", ""))
    selectable = _FIELDS | _MORE_FIELDS.get(kind.plural, set())
    if has_old_crds:
        selectable -= _NAME_FIELDS
    for term in fields:
        if term.name not in selectable:
            raise refuse(400, f"field label not supported: {term.name}")

    if labels or fields:
        objects = [stored for stored in objects if _is_selected(stored, labels, fields)]
    items, metadata = _cut_page(sorted(objects, key=_read_position), options)
    if labels or fields:
        metadata.pop("remainingItemCount", None)
    if kind in BUILT_IN:
        items = [_drop_kind(stored) for stored in items]
    return {"apiVersion": kind.api_version, "kind": f"{kind.kind}List", "items": items, "metadata": metadata}


def _answer_table_of_slices(slices: list[Document], columns: Mapping[str, str]) -> Document:
    """Return the name and the columns about items. Commands ask for no other table."""
    rows = []
    for stored in sorted(slices, key=_read_position):
        items = stored["spec"].get("recordSets", ())
        cells = [stored["metadata"]["name"]]
        for field in columns.values():
            cells.append(next((item["recordSetName"] for item in items if field in item), None))
        rows.append({"cells": cells})
    return {"kind": "Table", "columnDefinitions": [{"name": name} for name in ("Name", *columns)], "rows": rows}


def _read_selector(selector: str) -> list[_Term]:
    terms = []
    for text in _TERMS.findall(selector):
        parts = _TERM.fullmatch(text)
        if parts is None:
            raise refuse(400, f"unable to parse requirement: {text}")
        negation, name, comparison, value, set_operator, members = parts.groups()
        if comparison:
            terms.append(_Term(name, [re.sub(r"\\(.)", r"\1", value)], comparison == "!="))
        elif set_operator:
            terms.append(_Term(name, re.split(r"\s*,\s*", members.strip()), set_operator == "notin"))
        else:
            terms.append(_Term(name, None, negation == "!"))
    return terms


def _is_selected(stored: Document, labels: list[_Term], fields: list[_Term]) -> bool:
    own_labels = stored["metadata"].get("labels") or {}
    if not all(term.holds_for(own_labels.get(term.name)) for term in labels):
        return False
    return all(term.holds_for(_read_field(stored, term.name)) for term in fields)


def _read_field(stored: Document, path: str) -> str:
    *parents, last = path.split(".")
    for name in parents:
        stored = stored.get(name, {})
    return stored.get(last, "")


def _read_position(stored: Document) -> str:
    """Return what etcd sorts an object by."""
    metadata = stored["metadata"]
    return f"{metadata.get('namespace', '')}/{metadata['name']}"


def _cut_page(selected: list[Document], options: dict[str, str]) -> tuple[list[Document], Document]:
    """Return the items and the metadata of a page. Its token is the position of its last item."""
    if token := options.get("continue"):
        if "/" not in token:
            raise refuse(400, "continue key is not valid")
        selected = [stored for stored in selected if _read_position(stored) > token]

    limit = int(options.get("limit", 0))
    is_from_cache = options.get("resourceVersion") == "0"
    if is_from_cache or not limit or len(selected) <= limit:
        return selected, {}
    page = selected[:limit]
    return page, {"continue": _read_position(page[-1]), "remainingItemCount": len(selected) - limit}


def _drop_kind(stored: Document) -> Document:
    """In a list, only custom objects name their kind."""
    return {name: value for name, value in stored.items() if name not in {"apiVersion", "kind"}}
