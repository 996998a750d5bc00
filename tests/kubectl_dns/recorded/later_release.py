"""Turns a recording into what a later release could store: unknown fields, record types and values."""

from collections.abc import Callable, Iterator

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.connection.requests import copy_json
from tests.kubectl_dns.recorded.server import Recording

FIELD = "laterField"
TYPE = "ZONEMD"
VALUE = "LaterValue"
RETYPED = ("gone.apps", "gitops.apps", "legacy.apps", "host-3")
"""A waiting deletion, a live record, an unmanaged one, and a held deletion."""
_DIGEST = f"2018031900 1 1 {'ab' * 48}"
_FREE_FORM = {"matchLabels", "options", "parameters", "state", "data", "answers", "takeOver"}
"""Maps, the parts that each provider defines, and the settings for which a Zone has recorded its report."""
_ENUMS = {"state", "role", "visibility", "delegation", "cause", "reason"}

Place = tuple[str, ...]
"""The names of the fields that lead to a part of an object, without positions in lists."""


def walk(part: object, place: Place = ()) -> Iterator[tuple[Place, Document]]:
    """Yield each JSON object in a part that has a fixed set of fields."""
    if isinstance(part, list):
        for item in part:
            yield from walk(item, place)
    elif isinstance(part, dict):
        yield place, part
        for name in [name for name in part if name not in _FREE_FORM]:
            yield from walk(part[name], (*place, name))


def _change(recording: Recording, edit: Callable[[Place, Document], None]) -> Recording:
    objects = copy_json(recording.objects)
    for stored in objects:
        if stored["kind"].startswith(("Zone", "RecordSet", "ClusterDNSProvider")):
            for half in ("spec", "status"):
                for place, part in walk(stored.get(half), (half,)):
                    edit(place, part)
    return Recording(recording.now, objects)


def add_fields(recording: Recording) -> Recording:
    """Add a field at each level of spec and status."""
    return _change(recording, lambda _, part: part.update({FIELD: "later"}))


def change_types(recording: Recording) -> Recording:
    """Give some records an unknown type: in RecordSets, ledgers, grants, histories and inventories."""

    def edit(_: Place, part: Document) -> None:
        if "types" in part:
            part["types"].append(TYPE)
        if part.get("type") == "A" and part.get("name", "").startswith(RETYPED):
            part["type"] = TYPE
            for _, content in walk(part):
                if content.pop("a", None):
                    content["rdata"] = {"values": [_DIGEST]}

    return _change(recording, edit)


def change_values(recording: Recording) -> Recording:
    """Give each enum in a status an unknown value. Conditions that are true keep their reasons."""

    def edit(place: Place, part: Document) -> None:
        if place[0] == "status" and part.get("status") != "True":
            part.update({name: VALUE for name in _ENUMS if isinstance(part.get(name), str)})

    return _change(recording, edit)


def find_lost_fields(before: Document, after: Document) -> set[Place]:
    """Return the parts of a spec that are still there, but have lost their unknown field."""
    marked = {place for place, part in walk(before["spec"]) if FIELD in part}
    return {place for place, part in walk(after["spec"]) if place in marked and FIELD not in part}
