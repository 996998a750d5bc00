"""Tells for each entry of a DNSEndpoint which RecordSets to wait for, or why there are none."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.explain import availability
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.sources import stored
from kubectl_dns.sources.forecasts import Forecaster
from kubectl_dns.sources.reading import SourceReader
from libdnsapi._sources.forecast.outcomes import Fate, Outcome
from libdnsapi._sources.objects.endpoints import SourceKey
from libdnsapi.api._source_advice import REMARKS
from libdnsapi.api.externaldns._open_endpoints import entry_path
from libdnsapi.api.externaldns.names import HOSTNAME_ANNOTATION
from libdnsapi.api.states import State

_NOT_YET = "the sources have not written its RecordSet yet; the Events of the DNSEndpoint may say why"
_PASSING = frozenset({"WaitsForHeldObject", "AliasZoneUnknown", "ZoneVisibilityUnknown"})
"""The causes that end without help."""


@dataclass(frozen=True, slots=True)
class Step:
    """One thing to wait for: an up-to-date RecordSet, or else a state and its message."""

    source: ZoneKey
    entry: Outcome | None = None
    record_set: Document | None = None
    state: State | None = None
    message: str = ""
    reason: str = ""
    replaces: bool = False
    """True if an earlier RecordSet of the name is still being deleted."""


def steps(cluster: Cluster, keys: Sequence[ZoneKey], *, gone: bool, is_stalled: bool) -> Iterator[Step]:
    """Yield the steps of DNSEndpoints. With `is_stalled`, the sources had time to write the missing RecordSets."""
    reader = SourceReader(cluster)
    for namespace in dict.fromkeys(key[0] for key in keys):
        sources = {claims.key_of(one): one for one in stored.listed(cluster, namespace)}
        record_sets = cluster.list("recordsets", namespace)
        forecaster = Forecaster(reader, record_sets, partial(availability.read_places, cluster, record_sets))
        for key in (key for key in keys if key[0] == namespace):
            own = [one for one in record_sets if stored.contributor(key) in stored.contributors(one)]
            if gone and (own or key in sources):
                left = ", ".join(one["metadata"]["name"] for one in own)
                message = "it still exists" if key in sources else f"these RecordSets still exist: {left}"
                yield Step(key, state=State.LEAVING, message=message)
            elif key not in sources:
                yield Step(key, message="it does not exist")
            else:
                yield from _steps_of_object(sources[key], own, forecaster, reader if is_stalled else None)


def _steps_of_object(
    source: Document, own: Sequence[Document], forecaster: Forecaster, reader: SourceReader | None
) -> Iterator[Step]:
    """Yield the steps of a stored DNSEndpoint. `reader` is None while the sources may still be at work."""
    key = claims.key_of(source)
    outcomes = sorted(forecaster.predict([SourceKey(stored.KIND, *key)]).outcomes, key=lambda one: one.entries)
    if not outcomes:
        is_deleted = source["metadata"].get("deletionTimestamp")
        yield Step(
            key,
            state=State.REFUSED,
            message="it is being deleted" if is_deleted else "spec.endpoints: it has no entries",
        )
    by_name = {one["metadata"]["name"]: one for one in own}
    leaving = {
        one["metadata"]["annotations"].get(HOSTNAME_ANNOTATION) for one in own if "deletionTimestamp" in one["metadata"]
    }
    for outcome in outcomes:
        current = [one.key.name for one in outcome.stored if outcome.is_followed_by(one) and one.key.name in by_name]
        if outcome.fate is Fate.WRITTEN:
            yield from (Step(key, outcome, by_name[name], replaces=outcome.name in leaving) for name in current)
        # Where the pipelines are known, each of their Zones must have its RecordSet.
        zones = {one.zone_key for one in outcome.stored if one.key.name in current}
        is_missing = not forecaster.is_assumed and any(one.zone not in zones for one in outcome.wanted)
        if outcome.fate is not Fate.WRITTEN or not current or len(current) < len(outcome.stored) or is_missing:
            step = _explain_missing(key, outcome, is_stalled=reader is not None)
            is_open = reader is not None and (step.state is State.PENDING or outcome.fate is Fate.UNKNOWN)
            yield _with_event(step, source, reader) if reader and is_open and forecaster.is_assumed else step


def _explain_missing(key: ZoneKey, outcome: Outcome, *, is_stalled: bool) -> Step:
    """Say why an entry has no RecordSet. A cause in a pipeline counts only after a while, because a Zone may be new."""
    if (cause := outcome.cause) is None:
        return Step(key, outcome, state=State.PENDING, message=_NOT_YET)
    is_final = outcome.fate is not Fate.UNKNOWN and cause.reason not in _PASSING
    is_certain = cause == outcome.fault and not cause.lacks_targets
    state = State.REFUSED if is_final and (is_stalled or is_certain) else State.PENDING
    return Step(key, outcome, state=state, message=outcome.describe(cause), reason=cause.reason)


def _with_event(step: Step, source: Document, reader: SourceReader) -> Step:
    """Prefer what the sources have reported about an entry to an assumption about their pipelines."""
    paths = set(map(entry_path, step.entry.entries if step.entry else ()))
    events = reader.events(step.source[0], f"involvedObject.uid={source['metadata']['uid']}")
    for event in sorted(events, key=lambda one: one.get("eventTime") or "", reverse=True):
        is_refusal = event.get("action") == "Publish" and event.get("reason") not in REMARKS | _PASSING
        lacks_targets = event.get("reason") == "InvalidTarget" and step.reason == "InvalidTarget"
        if event["involvedObject"].get("fieldPath") in paths and (is_refusal or lacks_targets):
            return replace(step, state=State.REFUSED, message=event["message"], reason=event["reason"])
    return step
