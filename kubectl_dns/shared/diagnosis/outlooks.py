"""Tells the commands that wait whether a published record works, and if not, whether waiting can help."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from kubectl_dns.objects import availability, claims, problems, reading, zone_facts
from kubectl_dns.objects.availability import KnownPlaces
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.api.status.states import CONDITIONS, State, summarise

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.record_verdicts import RecordVerdict
    from kubectl_dns.shared.diagnosis.view import View

_FOUND_HERE: dict[str, str] = {
    problems.STRAY_COPY: "it was copied or restored from another namespace, and follows no object",
    WarningReason.LIKELY_MISTAKE: "receivers ignore a mail policy that is repeated or in quotes",
}


@dataclass(frozen=True, slots=True)
class Outlook:
    """What to expect of a published record."""

    state: State
    """Live if it works, Pending if it may work later, and Failed if that needs a person."""
    problem: str = ""
    message: str = ""


class Surroundings:
    """Reads what decides about records, for one round of a wait. Nothing is read twice, or before it is needed."""

    def __init__(self, reader: SourceReader, *, is_narrow: bool = True) -> None:
        """Read nothing yet. For many records, turn `is_narrow` off: one list of all RecordSets is then cheaper."""
        self.cluster = reader.cluster
        self._is_narrow = is_narrow
        self.reader = reader
        self._views: dict[str, View] = {}
        self._zones: dict[ObjectKey, Zone | None] = {}
        self._zone_reader = reading.ModelReader(self.cluster, Zone)
        self._places = availability.PlaceReader(self.cluster)

    def view(self, namespace: str) -> View:
        """Return all that decides about the names of a namespace. That is much, so RecordSets seldom ask for it."""
        from kubectl_dns.shared.diagnosis.view import read_narrow_view, read_view  # noqa: PLC0415 — slow imports that a live RecordSet does not need

        for view in self._views.values():
            if view.namespace == namespace or (view.whole and view.context.has_all_zones):
                return view
        if self._is_narrow:
            self._views[namespace] = read_narrow_view(self.reader, namespace, None)
        else:
            view = read_view(self.cluster, namespace, None)
            self._views[namespace] = replace(view, context=replace(view.context, reader=self.reader))
        return self._views[namespace]

    def zone(self, key: ObjectKey) -> Zone | None:
        """Return a Zone, or None if it does not exist or may not be read."""
        for view in self._views.values():
            if key in view.zones:
                return view.zones[key]
        if key not in self._zones:
            self._zones[key] = self._zone_reader.find_readable(key)
        return self._zones[key]

    def places(self, namespace: str) -> KnownPlaces:
        """Return the Zones that a namespace knows of."""
        return self._places.read(namespace)


def judge_with_surroundings(
    claim: RecordSet, around: Surroundings, servers: Sequence[str] | None = None
) -> tuple[ClaimedRecord, RecordVerdict | None]:
    """Return a RecordSet's record, and its verdict if other records can change the record's own."""
    namespace = claim.key.namespace
    record = claims.describe_record(claim, {})
    own_zone = {}
    if record.summary.state is State.LIVE or record.has_shared_answer:
        if zone := around.zone(claim.zone_key):
            own_zone[zone.key] = zone
            record = claims.describe_record(claim, {}, own_zone)
    # Other objects can excuse a problem, but they cause one only through a target.
    has_target = record.summary.state is State.LIVE and bool(record.target)
    is_plain = not record.has_shared_answer and record.verdict in {Verdict.WORKS, Verdict.ON_ITS_WAY}
    if is_plain and not (has_target and around.places(namespace).find_closest(record.target)):
        return record, None

    from kubectl_dns.shared.diagnosis.record_verdicts import judge_record  # noqa: PLC0415 — slow imports that most records do not need

    view = around.view(namespace)
    domains = {place.zone: place.domain for place in view.known}
    record = marks.with_full_name(claim, claims.describe_record(claim, domains, own_zone | dict(view.zones)))
    return record, judge_record(Pair(claim, record), view, servers)


def judge_published(claim: RecordSet, around: Surroundings) -> Outlook:
    """Return the outlook of a RecordSet that is Live."""
    return describe_outlook(claim, *judge_with_surroundings(claim, around), around)


def describe_outlook(
    claim: RecordSet, record: ClaimedRecord, found: RecordVerdict | None, around: Surroundings
) -> Outlook:
    """Return the outlook of a RecordSet whose values the provider has."""
    if found is None:
        return Outlook(State.LIVE if record.verdict is Verdict.WORKS else State.PENDING)
    if found.verdict is Verdict.WORKS:
        return Outlook(State.LIVE, message=found.excuse.message if found.excuse else "")
    if not found.problem:
        message = found.step.message if found.step else found.doubt
        return Outlook(State.PENDING if found.may_pass else State.FAILED, message=message)
    cause = found.step.message if found.step else _find_cause(found.problem, claim, around.zone(claim.zone_key))
    may_pass = found.may_pass or _is_name_changing(record, around.view(claim.key.namespace))
    return Outlook(State.PENDING if may_pass else State.FAILED, found.problem, f"{found.problem}: {cause}")


def _find_cause(problem: str, claim: RecordSet, zone: Zone | None) -> str:
    """Return the message of the warning or condition that reports a problem."""
    if problem in _FOUND_HERE:
        return _FOUND_HERE[problem]
    if message := zone_facts.warnings(claim).get(problem):
        return message
    if zone is None:
        return ""
    # A zone that the provider does not find has no warning, but a condition.
    return zone_facts.warnings(zone).get(problem) or summarise(zone.document, CONDITIONS["Zone"]).message


def _is_name_changing(record: ClaimedRecord, view: View) -> bool:
    """Return True if another record of the name is being written, such as that of a child Zone, or a leaving CNAME."""
    others = [other for _, other in view.index.find_at(record.name) if other.owner != record.owner]
    return any(map(_is_being_written, others))


def _is_being_written(record: ClaimedRecord) -> bool:
    is_delayed = bool(record.due_at)
    return record.verdict is Verdict.ON_ITS_WAY and not is_delayed
