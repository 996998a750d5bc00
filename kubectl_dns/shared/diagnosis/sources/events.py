"""Finds the Event in which the sources say why they do not publish a name."""

import re
from datetime import datetime

from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import Request, SourceName
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding, advice
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api._source_advice import REMARKS, SOURCES

_REPORTERS = ("dnsapi-sources", "dnsapi-core")
"""The sources run alone, or in the process of core."""
_PROGRESS = {"RecordSetCreated", "RecordSetProgrammed"}
"""The reasons that end all earlier causes."""
_IN_STATUS = {
    "IngressWithoutAddress",
    "LoadBalancerWithoutAddress",
    "NoGateway",
    "RouteNotAccepted",
    "RouteNotAdmitted",
}
"""The reasons that an object shows for as long as they apply."""
_OF_THE_OBJECT = {
    *("GatewayNotFound", "GatewayWithoutAddress", "InvalidRecord", "InvalidTarget", "NoTarget"),
    "RecordTypeNotSupported",
}
"""The reasons that repeat a fault which the object shows, or are older than it."""
_UNFORESEEN = {
    *("RecordSetRefused", "RecordSetExists", "WebhookUnreachable", "NotUpdatedInPreview"),
    *("LeftOutByFilter", "ListenerSetsNotRead", "PodsNotRead"),
}
"""The reasons that no forecast shows, even to a user who may read everything."""
_LOSSES = {"SeveralHostnameTargets", "TargetOfAnotherObject"}
"""The remarks that are causes if another object has got the name."""
_WORD = re.compile(r"[\w*@-]+(?:\.[\w-]+)*")
_ENTRY = re.compile(r"endpoints\[(\d+)\]")


def cause(request: Request, reader: SourceReader, *, is_judged: bool = False, has_lost: bool = False) -> Finding | None:
    """Return the last cause that the sources have reported for a name, unless they have published it since.

    With `is_judged`, Events about faults that the object itself can show are left out. `has_lost` says that the name
    is published for another object.
    """
    reasons = SOURCES.keys() - REMARKS - _IN_STATUS - (_OF_THE_OBJECT if is_judged else set())
    if has_lost:
        reasons |= _LOSSES
    metadata = request.source.document["metadata"]
    events = reader.events(metadata["namespace"], f"involvedObject.uid={metadata.get('uid')}")
    ours = [one for one in events if one.get("reason") in reasons and one.get("reportingComponent") in _REPORTERS]
    names = {request.name, *request.siblings}
    last = max((one for one in ours if _concerns(one.get("message", ""), request, names)), key=_time, default=None)
    return None if last is None or last["reason"] in _PROGRESS else _finding(last, reader)


def find_unforeseen_cause(request: Request, reader: SourceReader) -> Finding | None:
    """Return why running sources have not written a RecordSet that the forecast expects, if they have said so."""
    told = cause(request, reader) if has_warning(request, reader) else None
    return told if told is not None and told.step.reason in _UNFORESEEN else None


def has_warning(request: Request, reader: SourceReader) -> bool:
    """Return True if the sources have warned of an object. All objects of a namespace share the requests."""
    metadata = request.source.document["metadata"]
    for reporter in _REPORTERS:
        warnings = reader.events(metadata["namespace"], f"reportingComponent={reporter},type=Warning")
        if any(event["involvedObject"].get("uid") == metadata.get("uid") for event in warnings):
            return True
    return False


def of_unread_kinds(name: str, namespace: str, reader: SourceReader) -> dict[SourceName, Finding]:
    """Return the last cause for each object that the user may not read, if an Event about it has this name."""
    unread, last = {one.name for one in reader.unread}, dict[SourceName, Document]()
    events = (one for each in _REPORTERS if unread for one in reader.events(namespace, f"reportingComponent={each}"))
    for one in sorted(events, key=_time):
        about = one["involvedObject"]
        if about["kind"] in unread and name in _WORD.findall(one.get("message", "").lower()):
            last[SourceName(about["kind"], namespace, about["name"])] = one
    causes = SOURCES.keys() - _PROGRESS - REMARKS
    return {key: _finding(one, reader) for key, one in last.items() if one.get("reason") in causes}


def _finding(last: Document, reader: SourceReader) -> Finding:
    minutes = max(0, int((reader.now() - _time(last)).total_seconds() // 60))
    message = f"{last.get('message', '')} (Event, {minutes}m ago)"
    return Finding(Step("pipeline", ExplanationResult.FAIL, message, last["reason"]), advice(last["reason"]))


def _concerns(message: str, request: Request, names: set[str]) -> bool:
    """Return False for a message about other names or entries of the object. It may have a name without its domain."""
    indexes = set(request.outcome.entries if request.outcome else ())
    if entries := _ENTRY.findall(message):
        return not indexes.isdisjoint(map(int, entries))
    words = set(_WORD.findall(message.lower()))
    if full := words & names:
        return request.name in full
    shortened = {name for name in names for word in words if name.startswith(f"{word}.")}
    return request.name in shortened or (not shortened and not indexes)


def _time(event: Document) -> datetime:
    last = (event.get("series") or {}).get("lastObservedTime") or event.get("eventTime")
    return datetime.fromisoformat(last or event["metadata"]["creationTimestamp"])
