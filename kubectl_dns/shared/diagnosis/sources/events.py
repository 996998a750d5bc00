"""Finds the Event in which the sources say why they do not publish a name."""

import re
from collections.abc import Collection
from datetime import datetime
from enum import Enum, auto
from functools import lru_cache
from itertools import accumulate, chain

from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.objects.kubernetes import Event
from kubectl_dns.objects.source_kinds import Request, SourceName
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding, advice
from kubectl_dns.shared.sources.reading import REPORTERS, SourceReader
from libdnsapi.api.advice.sources import MORE_HOSTS, REMARKS, SOURCES, find_event_step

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
    *("LocalAddress", "RecordTypeNotSupported"),
}
"""The reasons that repeat a fault which the object shows, or are older than it."""
_UNFORESEEN = {
    *("RecordSetRefused", "RecordSetExists", "WebhookUnreachable", "NotUpdatedInPreview"),
    *("LeftOutByFilter", "ListenerSetsNotRead", "PodsNotRead", "TargetFromUnresolved"),
}
"""The reasons that no forecast shows, even to a user who may read everything."""
_LOSSES = {"SeveralHostnameTargets", "TargetOfAnotherObject"}
"""The remarks that are causes if another object has got the name."""
_WORD = re.compile(r"[\w*@-]+(?:\.[\w-]+)*")
_ENTRY = re.compile(r"endpoints\[(\d+)\]")


class _Scope(Enum):
    """What an Event is about, if it does not single out names or entries."""

    ALL_NAMES = auto()
    OBJECT = auto()


_Subject = _Scope | int | str
"""What an Event is about. A number is an entry, and a text is a name or its beginning."""


def find_cause(
    request: Request, reader: SourceReader, *, is_judged: bool = False, has_lost: bool = False
) -> Finding | None:
    """Return the last cause that the sources have reported for a name, unless they have published it since.

    With `is_judged`, Events about faults that the object itself can show are left out. `has_lost` says that the name
    is published for another object.
    """
    reasons = SOURCES.keys() - REMARKS - _IN_STATUS - (_OF_THE_OBJECT if is_judged else set())
    if has_lost:
        reasons |= _LOSSES
    # The forecast applies the same limits. If it finds nothing, such an Event is about an earlier version.
    if request.outcome is not None and request.outcome.cause is None:
        reasons -= {"ObjectTooLarge", "TooManyNames"}

    last = _find_last(request, reader, reasons)
    if last is None or last.reason in _PROGRESS:
        return None
    return _describe_event(last, reader)


def find_warning(request: Request, reader: SourceReader, reasons: Collection[str]) -> Finding | None:
    """Return the last Event with one of these reasons, even if the sources have published the name since."""
    warnings = reader.list_warnings(request.source.key.namespace, request.source.uid)
    if not any(event.reason in reasons for event in warnings):
        return None  # so that a healthy object costs no request of its own
    last = _find_last(request, reader, reasons)
    return _describe_event(last, reader) if last is not None else None


def _find_last(request: Request, reader: SourceReader, reasons: Collection[str]) -> Event | None:
    concerning = _list_concerning(request, reader)
    relevant = [event for event in concerning if event.reason in reasons and event.reporting_component in REPORTERS]
    return max(relevant, key=_read_time, default=None)


def _list_concerning(request: Request, reader: SourceReader) -> list[Event]:
    """Return the Events of a request's object, without those about its other names or entries."""
    names = frozenset(request.siblings)
    if request.name not in names:
        names |= {request.name}
    index = _index_events(request.source.key.namespace, request.source.uid, names, reader)

    entries = request.outcome.entries if request.outcome else ()
    subjects: list[_Scope | int | str] = [_Scope.ALL_NAMES, request.name, *_list_beginnings(request.name)]
    subjects += entries or [_Scope.OBJECT]
    found: dict[int, Event] = {}
    for subject in subjects:
        found |= index.get(subject, {})
    return [found[position] for position in sorted(found)]


@lru_cache(maxsize=1)
def _index_events(
    namespace: str, uid: str, names: frozenset[str], reader: SourceReader
) -> dict[_Subject, dict[int, Event]]:
    """Return an object's Events with their positions, by what they are about.

    The last result is kept, because an object can have thousands of names and hundreds of Events.
    """
    beginnings = set(chain.from_iterable(map(_list_beginnings, names)))
    index: dict[_Subject, dict[int, Event]] = {}
    for position, event in enumerate(_list_events(namespace, uid, reader)):
        for subject in _list_subjects(event.message, names, beginnings):
            index.setdefault(subject, {})[position] = event
    return index


def _list_subjects(message: str, names: frozenset[str], beginnings: set[str]) -> Collection[_Subject]:
    """Return what a message is about. It may have a name without its domain."""
    if entries := _ENTRY.findall(message):
        return [int(entry) for entry in entries]
    if MORE_HOSTS in message:
        return [_Scope.ALL_NAMES]
    words = set(_WORD.findall(message.lower()))
    if full := words & names:
        return full
    shortened = {f"{word}." for word in words} & beginnings
    return shortened or [_Scope.OBJECT]


def _list_beginnings(name: str) -> list[str]:
    """Return `www.` and `www.example.` for `www.example.com`."""
    return list(accumulate(f"{label}." for label in name.split(".")[:-1]))


def _list_events(namespace: str, uid: str, reader: SourceReader) -> list[Event]:
    """Return the Events of an object. The last requests are kept for its namespace, which may have many faults."""
    if reader.event_lookups_left > 2 * len(REPORTERS):
        return reader.events(namespace, f"involvedObject.uid={uid}")
    return [event for event in _list_namespace(namespace, reader) if event.involved_object.uid == uid]


def _list_namespace(namespace: str, reader: SourceReader) -> list[Event]:
    events: list[Event] = []
    for reporter in REPORTERS:
        events += reader.events(namespace, f"reportingComponent={reporter}")
    return events


def find_unforeseen_cause(request: Request, reader: SourceReader) -> Finding | None:
    """Return why running sources have not written a RecordSet that the forecast expects, if they have said so."""
    if not has_warning(request, reader):
        return None
    reported = find_cause(request, reader)
    return reported if reported is not None and reported.step.reason in _UNFORESEEN else None


def has_warning(request: Request, reader: SourceReader) -> bool:
    """Return True if the sources have warned of an object."""
    return bool(reader.list_warnings(request.source.key.namespace, request.source.uid))


def find_causes_of_unread_kinds(name: str, namespace: str, reader: SourceReader) -> dict[SourceName, Finding]:
    """Return the last cause for each object that the user may not read, if an Event about it has this name."""
    unread = {kind.name for kind in reader.unread}
    if not unread:
        return {}
    last: dict[SourceName, Event] = {}
    for event in sorted(_list_namespace(namespace, reader), key=_read_time):
        about = event.involved_object
        if about.kind in unread and name in _WORD.findall(event.message.lower()):
            last[SourceName(about.kind, namespace, about.name)] = event
    causes = SOURCES.keys() - _PROGRESS - REMARKS
    return {key: _describe_event(event, reader) for key, event in last.items() if event.reason in causes}


def _describe_event(event: Event, reader: SourceReader) -> Finding:
    age = reader.now() - _read_time(event)
    minutes = max(0, int(age.total_seconds() // 60))
    cause = event.message
    if step := find_event_step(event.reason):
        cause = cause.removesuffix(f". {step}")  # it is shown as the action
    message = f"{cause} (Event, {minutes}m ago)"
    return Finding(Step("pipeline", ExplanationResult.FAIL, message, event.reason), advice(event.reason))


def _read_time(event: Event) -> datetime:
    last_observed = event.series.last_observed_time if event.series else None
    return last_observed or event.event_time or event.metadata.creation_timestamp or UNKNOWN_TIME
