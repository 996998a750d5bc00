"""Promise 6 for `waitsFor`: it agrees with the Programmed condition beside it."""

from collections.abc import Iterator

from libdnsapi.api.status.waits import WAITS
from tests.simulation.judge.objects import Document, condition
from tests.simulation.judge.writes import Finding

_ALSO_OF_RECORDS = {"ProviderConflict", "ExternalResourceNotFound", "ExternalResourceMismatch"}
"""The reasons of a Zone that a record could also have for itself. Only they need the cause outside of a deletion."""


def false_waits(kind: str, document: Document) -> Iterator[Finding]:
    status = document.get("status", {})
    parts = [status] if kind in {"RecordSet", "Zone"} else []
    if kind in {"ZoneUnit", "ZoneUnitSlice"}:
        parts = [status.get("zone", {}), *status.get("recordSets", ())]
    for part in parts:
        said, wait = condition(part, "Programmed"), part.get("waitsFor")
        if not _agrees(wait, said):
            yield "The status is true", f"a {kind} waits for {wait}, but says {said['reason']}: {said['message']}"


def _agrees(wait: Document | None, said: Document) -> bool:
    if wait is None:
        return said["reason"] != "ProviderChangeDeferred"
    text = WAITS[wait["cause"]]
    if wait["needsPerson"] != text.needs_person:
        return False
    if wait["cause"] == "Zone":
        return said["status"] == "False" and _blames_zone(said)
    beginning = text.message.partition("{}")[0].partition(":")[0]
    return said["reason"] == text.reason and said["message"].startswith(beginning)


def _blames_zone(said: Document) -> bool:
    """The reason and the explanation are the Zone's. A deletion first says how to give it up."""
    if said["message"].startswith(WAITS["Zone"].message.removesuffix("{}")):
        return True
    return said["reason"] in _ALSO_OF_RECORDS and said["message"].startswith("The zone: ")
