"""Tells the commands that wait whether a published record works, and if not, whether waiting can help."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from kubectl_dns.objects import availability, claims, problems, reading, zone_facts
from kubectl_dns.objects.availability import KnownPlaces
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.managed_fields import list_managed_fields
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.states import CONDITIONS, State, summarise
from libdnsapi.dns.targets import Target

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.view import View

MAY_PASS = frozenset(
    {
        WarningReason.ANSWERS_DIFFER,
        WarningReason.DANGLING_TARGET,
        WarningReason.ENDS_WILDCARD,
        WarningReason.KEPT_WITHOUT_ADDRESS,
        WarningReason.NOT_DELEGATED,
        WarningReason.ONLY_STANDBYS,
    }
)
"""The problems that end when something missing arrives: a copy, a target, an address, a delegation or a member."""
TARGET_CHECK_NEEDS = timedelta(seconds=10)
"""How long after a write the provider's controller may still report a target as missing."""
_FOUND_HERE: dict[str, str] = {
    problems.STRAY_COPY: "it was copied or restored from another namespace, and follows no object",
    WarningReason.LIKELY_MISTAKE: "receivers ignore a mail policy that is repeated or in quotes",
}


@dataclass(frozen=True, slots=True)
class Outlook:
    """What to expect of a published record."""

    state: State = State.LIVE
    """Live if it works, Pending if it may work later, and Failed if that needs a person."""
    problem: str = ""
    message: str = ""
    is_in_child: bool = False
    """True if a Zone further down gives its answer."""
    is_unchecked: bool = False
    """True if it is so new that a warning about its target may still come."""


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


def judge_published(claim: RecordSet, around: Surroundings, servers: Sequence[str] | None = None) -> Outlook:
    """Return the outlook of a RecordSet that is Live, or that shares the record of another one."""
    namespace = claim.key.namespace
    zone = around.zone(claim.zone_key)
    own_zone = {zone.key: zone} if zone else {}
    all_targets = claims.list_targets(claim, claims.list_values(claim))
    targets = [target for target in all_targets if around.places(namespace).find_closest(target.name)]
    # Other objects can excuse a problem, but they cause one only through a target. So most records need no view.
    if not targets and not claims.describe_record(claim, {}, own_zone).problem:
        return Outlook()

    from kubectl_dns.shared.diagnosis.record_verdicts import judge_record  # noqa: PLC0415 — slow imports that most records do not need
    from kubectl_dns.shared.diagnosis.sources.excuses import IN_CHILD  # noqa: PLC0415 — the same

    view = around.view(namespace)
    domains = {place.zone: place.domain for place in view.known}
    zones = own_zone | dict(view.zones)
    record = marks.with_full_name(claim, claims.describe_record(claim, domains, zones))
    verdict = judge_record(Pair(claim, record), view, servers)
    if verdict.excuse == IN_CHILD:
        return Outlook(message=IN_CHILD.message, is_in_child=True)
    if not verdict.problem:
        return _await_targets(claim, targets, view)

    cause = verdict.step.message if verdict.step else _find_cause(verdict.problem, claim, zones.get(claim.zone_key))
    may_pass = verdict.problem in MAY_PASS or _is_name_changing(record, view)
    return Outlook(State.PENDING if may_pass else State.FAILED, verdict.problem, f"{verdict.problem}: {cause}")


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
    return record.summary.state in {State.PENDING, State.LEAVING} and not record.problem and not is_delayed


def _await_targets(claim: RecordSet, targets: Sequence[Target], view: View) -> Outlook:
    """Return the outlook of a record without a problem. The controller is slow to call a target missing."""
    is_unchecked = False
    for target in targets:
        answers = [other for _, other in view.index.find_at(target.name) if other.type in target.types]
        if any(answer.is_published for answer in answers):
            continue
        if any(map(_is_being_written, answers)):
            return Outlook(State.PENDING, message=f"its target {target.name} is not published yet")
        is_unchecked = _is_just_written(claim, view)
    return Outlook(is_unchecked=is_unchecked)


def _is_just_written(claim: RecordSet, view: View) -> bool:
    times = [write.time for write in list_managed_fields(claim.document) if write.time is not None]
    return bool(times) and view.context.reader.now() - max(times) < TARGET_CHECK_NEEDS
