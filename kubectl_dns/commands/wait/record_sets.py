"""The row of one RecordSet."""

from dataclasses import replace
from typing import TYPE_CHECKING

from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.rows import ABSENT, Goal, Row
from kubectl_dns.objects import claims, problems, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.outlooks import judge_published
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.results import Result
from kubectl_dns.shared.diagnosis.sources import marks
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.states import State
from libdnsapi.api.status.waits import IS_PASSIVE, WaitCause

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.view import View


class RecordSetJudge:
    """Judges RecordSets in all polls. It remembers those that DNS has answered for, so that each is asked once."""

    def __init__(self) -> None:
        """Know of no answer yet."""
        self._resolved: dict[tuple[ObjectKey, str, int], str] = {}

    def judge(self, poll: Poll, key: ObjectKey, claim: RecordSet | None) -> Row:
        """Return the row of a RecordSet, which is None if it does not exist."""
        if claim is None:
            return Row(key, str(key), None, ABSENT)
        record = claims.describe_record(claim, {})
        row = _read_status(claim, record)
        if poll.goal is Goal.GONE:
            return row
        if needless := problems.explain_needless(claim, record.summary):
            return replace(row, state=State.LIVE, message=needless, reason="")
        if row.state is State.CONFLICT or problems.has_shared_answer(claim) or _is_refused_host(row, claim):
            row, record = _judge_conflict(poll, row, claim, record)
        if record.summary.state is State.LIVE or problems.has_shared_answer(claim):
            return self._judge_published(poll, row, claim, record)
        return self._ask_dns(poll, row, claim, record)

    def _judge_published(self, poll: Poll, row: Row, claim: RecordSet, record: ClaimedRecord) -> Row:
        """Return the row of a record that the provider has."""
        outlook = judge_published(claim, poll, poll.dns)
        if outlook.is_in_child:  # the name servers of its own Zone do not answer for it
            return replace(row, state=State.LIVE, message=outlook.message, reason="", is_provisional=False)

        # The name servers know of a target that somebody has added by hand before the controller does.
        follows_target = poll.goal is Goal.RESOLVABLE and row.state is State.LIVE and record.type == "CNAME"
        if follows_target and outlook.problem in {"", WarningReason.DANGLING_TARGET}:
            return self._ask_dns(poll, row, claim, record)

        if outlook.state is not State.LIVE:
            problem = outlook.problem
            return replace(row, state=outlook.state, message=outlook.message, reason=problem, problem=problem)
        row = replace(row, is_provisional=row.is_provisional or outlook.is_unchecked)
        return self._ask_dns(poll, row, claim, record)

    def _ask_dns(self, poll: Poll, row: Row, claim: RecordSet, record: ClaimedRecord) -> Row:
        """Return the row with what the name servers say, if the goal asks for them and all else is well."""
        if poll.goal is not Goal.RESOLVABLE or row.state is not State.LIVE:
            return row

        from kubectl_dns.commands.wait.resolving import resolve  # noqa: PLC0415 — slow imports that the other goals do not need

        version = (row.owner, claim.metadata.uid, claim.metadata.generation)
        if version not in self._resolved:
            state, message = resolve(poll, record)
            if state is not State.LIVE:
                return replace(row, state=state, message=message)
            self._resolved[version] = message
        return replace(row, message=self._resolved[version] or row.message)


def _read_status(claim: RecordSet, record: ClaimedRecord) -> Row:
    summary = record.summary
    message = f"{summary.reason}: {summary.message}" if summary.reason else "not decided yet"
    row = Row(record.owner, str(record.owner), summary.state, message, summary.reason, record_set=claim)
    if summary.state is State.LIVE:
        remark = "no DS is published, because the child Zone offers none" if record.has_no_ds else ""
        return replace(row, message=remark)
    if summary.state is State.PASSIVE:  # the state says so already
        return replace(row, message=summary.message.removeprefix(f"{IS_PASSIVE} "))
    if problems.awaits_takeover(summary):
        return replace(row, state=State.PENDING)
    if on_its_way := zone_facts.warnings(claim).get(WarningReason.SAME_VALUES_PENDING):
        return replace(row, state=State.PENDING, message=on_its_way)

    # The edits of a group arrive one by one. So do the deletion and the creation when the sources change a type.
    is_group_edited = bool(record.set_identifier) and summary.reason == Reason.PROVIDER_CONFLICT
    may_change_type = summary.state is State.CONFLICT and bool(marks.contributors(claim))
    return replace(row, is_provisional=is_group_edited or may_change_type)


def _is_refused_host(row: Row, claim: RecordSet) -> bool:
    return row.reason == Reason.NOT_ALLOWED_BY_ZONE and bool(marks.contributors(claim))


def _describe_fully(claim: RecordSet, view: View) -> ClaimedRecord:
    domains = {place.zone: place.domain for place in view.known}
    return marks.with_full_name(claim, claims.describe_record(claim, domains, view.zones))


def _judge_conflict(poll: Poll, row: Row, claim: RecordSet, record: ClaimedRecord) -> tuple[Row, ClaimedRecord]:
    """Ask the list of problems whether DNS gives the values anyway. Also return the record with its full name."""
    from kubectl_dns.shared.diagnosis.sources import excuses  # noqa: PLC0415 — slow imports for conflicts only

    view = poll.view(record.owner.namespace)
    record = _describe_fully(claim, view)
    excuse = excuses.find_excuse(Pair(claim, record), view, poll.dns)
    if excuse is not None and excuse.result is Result.OTHER_RECORD:
        return replace(row, state=State.LIVE, message=excuse.message, reason="", is_provisional=False), record
    if excuse is not None and excuse.result is Result.UNKNOWN:
        return replace(row, message=excuse.message, is_unknown=True), record
    if excuses.may_be_answered(Pair(claim, record), view, poll.dns):
        message = f"an unmanaged record is in its way, and may give the same answer. {row.message}"
        return replace(row, message=message, is_unknown=True), record
    if _is_refused_host(row, claim):
        return replace(row, is_provisional=True), record  # its wildcard may have come with the same apply

    beside = view.at_name(record.zone, record.name)
    deleted = [other for _, other in beside if other.deleted and other.owner.namespace == record.owner.namespace]
    # A record that waits for this RecordSet is not what keeps it out.
    is_old_type_leaving = any(other.summary.waits_for != WaitCause.SUCCESSOR for other in deleted)
    if is_old_type_leaving and marks.contributors(claim):
        return replace(row, state=State.PENDING), record
    return row, record
