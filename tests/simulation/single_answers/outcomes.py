"""How a story has ended: all records and objects, without the times and counters that a retry changes."""

import re
from collections.abc import Iterable, Iterator

from pydantic import JsonValue

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.zone.inventory.writer import DIGEST_ANNOTATION
from tests.simulation.sources.world import SourcesWorld

Outcome = dict[str, object]
"""Each value by its path, such as `Zone dns/example.com.status.conditions[0].reason`."""

_TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z")
_COUNTED_DELETIONS = re.compile(r"deletionGuard\.sizes\[\d+\]\.deleted$")
_IGNORED = frozenset({"apiVersion", "kind", "uid", "resourceVersion", "generation"})


def read_outcome(world: SourcesWorld) -> Outcome:
    objects = world.api.snapshot().objects
    del objects[PROVIDERS]  # large, and nobody writes it
    outcome: Outcome = {f"record {record}": "exists" for record in world.zone.records.values()}
    outcome.update(_flatten("history", _summarize_history(objects.pop(ZONE_HISTORIES, {}).values())))
    for resource, documents in objects.items():
        for key, document in documents.items():
            document["metadata"].get("finalizers", []).sort()
            _hide_digest(document)
            _mark_current(document.get("status", {}), document)
            for item in _list_items(document):
                owner = ObjectKey(item["recordSetNamespace"], item["recordSetName"])
                _mark_current(item, objects[RECORD_SETS].get(owner))
            outcome.update(_flatten(f"{resource.kind} {key}", document))
    return outcome


def list_differences(expected: Outcome, found: Outcome) -> list[str]:
    paths = [path for path in expected | found if expected.get(path) != found.get(path)]
    differences = []
    for path in paths:
        if not _is_counted_twice(path, expected.get(path), found.get(path)):
            differences.append(f"{path} is {found.get(path)!r}, not {expected.get(path)!r}")
    return differences


def _is_counted_twice(path: str, expected: object, found: object) -> bool:
    """The one exception. A protected Zone counts a deletion with its intent, so that no crash can hide it.

    If the answer to that write is lost, a second intent counts it again. A hold may then begin earlier, never later.
    """
    return _COUNTED_DELETIONS.search(path) is not None and (expected, found) == (1, 2)


def _summarize_history(pages: Iterable[JsonObject]) -> JsonObject:
    """Return the last change of each record set, and the gaps.

    An edit may take two steps, because the sources remove no address while a kind cannot be listed.
    """
    summary: JsonObject = {"gaps": []}
    for page in pages:
        summary["gaps"] += page["spec"]["gaps"]
        for entry in page["spec"]["entries"]:
            summary[f"{entry['type']} {entry['name']}"] = {"cause": entry["cause"], "new": entry.get("new")}
    return summary


def _list_items(document: JsonObject) -> list[JsonObject]:
    """Return the items and entries of a ledger object."""
    return [*document.get("spec", {}).get("recordSets", ()), *document.get("status", {}).get("recordSets", ())]


def _hide_digest(document: JsonObject) -> None:
    """An inventory's digest is made of its spec, which is compared, and a UID, which depends on the order of writes."""
    annotations = document["metadata"].get("annotations", {})
    if DIGEST_ANNOTATION in annotations:
        annotations[DIGEST_ANNOTATION] = "<digest>"


def _mark_current(report: JsonObject, subject: JsonObject | None) -> None:
    """Replace each generation in a report about an object by whether it is the newest."""
    newest = subject and subject["metadata"]["generation"]
    for part in (report, *report.get("conditions", ())):
        if "observedGeneration" in part:
            part["observedGeneration"] = part["observedGeneration"] == newest


def _flatten(path: str, value: JsonValue) -> Iterator[tuple[str, object]]:
    if isinstance(value, dict):
        for name in sorted(value.keys() - _IGNORED):
            yield from _flatten(f"{path}.{name}", value[name])
    elif isinstance(value, list):
        for position, member in enumerate(value):
            yield from _flatten(f"{path}[{position}]", member)
    else:
        yield path, _TIME.sub("<time>", value) if isinstance(value, str) else value
