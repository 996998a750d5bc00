"""Collects the rows of everything that the user waits for."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from kubectl_dns.commands.wait.arguments import Awaited
from kubectl_dns.commands.wait.names import NameJudge
from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.record_sets import RecordSetJudge
from kubectl_dns.commands.wait.rows import Goal, Row
from kubectl_dns.objects import active_passive, reading
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import PREVIEW_REASONS
from libdnsapi.api.status.states import State

if TYPE_CHECKING:
    from kubectl_dns.commands.wait.departures import Departures


class Survey:
    """Looks at the same objects in each poll."""

    def __init__(self, awaited: Awaited, namespace: str) -> None:
        """Read nothing yet."""
        self._awaited = awaited
        self._namespace = namespace
        self._record_sets = RecordSetJudge()
        self._names = NameJudge(awaited.names, namespace, self._record_sets)
        self._departures: Departures | None = None

    def list_rows(self, poll: Poll) -> list[Row]:
        """Return the rows as they are now: first the RecordSets, then the source objects."""
        awaited = self._awaited
        found = poll.find_record_sets(awaited.record_sets)
        if awaited.selector:
            selected = reading.list_objects(poll.cluster, RecordSet, self._namespace, awaited.selector)
            found |= reading.index_by_key(selected)
        rows = [self._record_sets.judge(poll, key, claim) for key, claim in found.items()]
        rows += self._names.judge(poll)

        if awaited.objects:
            from kubectl_dns.commands.wait.source_objects import judge_objects  # noqa: PLC0415 — slow imports for these only

            rows += judge_objects(poll, awaited.objects, self._record_sets)
        if poll.goal is Goal.GONE:
            return self._add_records(poll, rows)
        return _await_activation(poll, _skip_needless(poll, rows))

    def _add_records(self, poll: Poll, rows: Sequence[Row]) -> list[Row]:
        from kubectl_dns.commands.wait.departures import Departures  # noqa: PLC0415 — slow imports for this goal only

        if self._departures is None:
            self._departures = Departures(self._awaited, self._namespace)
        return self._departures.add_records(poll, rows)


def _skip_needless(poll: Poll, rows: Sequence[Row]) -> list[Row]:
    """Leave out the RecordSets that only look at the provider, and say so. They alone are no success."""
    needed = [row for row in rows if row.is_needed]
    skipped = [row for row in rows if not row.is_needed]
    # The end of a preview may have come with the same apply.
    may_change = any(row.reason in PREVIEW_REASONS for row in skipped)
    if skipped and not needed:
        return [replace(row, state=State.REFUSED, is_provisional=may_change) for row in skipped]
    for row in skipped:
        if row.record_set is not None:
            poll.notes.append(f"Not waiting for {row.label}: {row.message.removesuffix('.')}.")
    return [replace(row, is_provisional=row.is_provisional or may_change) for row in needed]


def _await_activation(poll: Poll, rows: Sequence[Row]) -> list[Row]:
    """Return the rows, with Pending for those that say Passive although their Zone is active, or about to be."""
    passive = [row for row in rows if row.state is State.PASSIVE]
    if not passive:
        return list(rows)
    zones = active_passive.read_zones(poll.cluster, passive[0].owner.namespace)
    return [_judge_passive(row, zones) if row.state is State.PASSIVE else row for row in rows]


def _judge_passive(row: Row, zones: Mapping[ObjectKey, Zone]) -> Row:
    zone = zones.get(row.record_set.zone_key) if row.record_set else None
    if zone is None:
        return row
    explanation = active_passive.explain_passive(zone)
    if not explanation:
        return replace(row, state=State.PENDING)
    if active_passive.is_activating_itself(zone):
        return replace(row, state=State.PENDING, message=explanation)
    # A team's ZoneGrant does not say whether another cluster is active, or this one is about to be.
    may_activate_itself = active_passive.is_automatic(zone) and active_passive.needs_activation(zone)
    return replace(row, is_provisional=row.is_provisional or may_activate_itself)
