"""The row of one RecordSet."""

from dataclasses import replace

from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.rows import ABSENT, Goal, Row
from kubectl_dns.objects import claims, problems, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.outlooks import describe_outlook, judge_with_surroundings
from kubectl_dns.shared.diagnosis.sources import marks
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.api.status.states import State
from libdnsapi.api.status.waits import IS_PASSIVE, WaitCause


class RecordSetJudge:
    """Judges RecordSets in all polls. It remembers those that DNS has answered for, so that each is asked once."""

    def __init__(self) -> None:
        """Know of no answer yet."""
        self._resolved: dict[tuple[ObjectKey, str, int], str] = {}

    def judge(self, poll: Poll, key: ObjectKey, claim: RecordSet | None) -> Row:
        """Return the row of a RecordSet, which is None if it does not exist."""
        if claim is None:
            return Row(key, str(key), None, ABSENT)
        if poll.goal is Goal.GONE:
            return _read_status(claim, claims.describe_record(claim, {}))
        record, found = judge_with_surroundings(claim, poll, poll.dns)
        row = _read_status(claim, record)
        is_answered = row.state is State.LIVE or record.has_shared_answer
        if found is not None and found.verdict is Verdict.NOT_NEEDED and row.state is not State.PASSIVE:
            return replace(row, message=found.excuse.message if found.excuse else row.message, is_needed=False)
        if found is not None and found.verdict is Verdict.CANNOT_TELL and found.step is None:
            message = f"{found.doubt}. {row.message}" if found.problem else found.doubt
            return replace(row, state=State.FAILED if is_answered else row.state, message=message, is_unknown=True)
        if found is not None and not is_answered and found.verdict is not Verdict.WORKS:
            return _await_remedy(poll, row, claim, record)
        if found is None and not is_answered:
            return row

        outlook = describe_outlook(claim, record, found, poll)
        if found is not None and found.excuse is not None:
            row = replace(row, state=outlook.state, message=outlook.message, reason="", is_provisional=False)
            # The name servers of its own Zone do not answer for a record that a child has.
            return row if record.summary.state is State.LIVE else self._ask_dns(poll, row, claim, record)
        # The name servers know of a target that somebody has added by hand before the controller does.
        follows_target = poll.goal is Goal.RESOLVABLE and row.state is State.LIVE and record.type == "CNAME"
        if outlook.state is State.LIVE or (follows_target and outlook.problem == WarningReason.DANGLING_TARGET):
            return self._ask_dns(poll, row, claim, record)
        row = replace(
            row, state=outlook.state, message=outlook.message, reason=outlook.problem, problem=outlook.problem
        )
        # The sources take this warning back within seconds if the remedy came with the same apply.
        return replace(row, is_provisional=row.is_provisional or outlook.problem == WarningReason.OUTDATED)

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


def _await_remedy(poll: Poll, row: Row, claim: RecordSet, record: ClaimedRecord) -> Row:
    """Return the row of a RecordSet that has no record. The sources may be about to end its refusal."""
    if not marks.contributors(claim):
        return row
    if row.reason == Reason.NOT_ALLOWED_BY_ZONE:
        return replace(row, is_provisional=True)  # its wildcard may have come with the same apply
    if row.state is not State.CONFLICT:
        return row
    beside = poll.view(record.owner.namespace).at_name(record.zone, record.name)
    deleted = [other for _, other in beside if other.deleted and other.owner.namespace == record.owner.namespace]
    # A record that waits for this RecordSet is not what keeps it out.
    is_old_type_leaving = any(other.summary.waits_for != WaitCause.SUCCESSOR for other in deleted)
    return replace(row, state=State.PENDING) if is_old_type_leaving else row
