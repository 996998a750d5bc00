"""The rows of the names that source objects ask for.

The list of problems says whether DNS gives a name. This adds only whether to go on waiting.
"""

from dataclasses import replace

from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.record_sets import RecordSetJudge
from kubectl_dns.commands.wait.rows import Row
from kubectl_dns.objects.managed_fields import find_last_write
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.source_kinds import Request, SourceName
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.diagnosis.sources.findings import AS_LAST_SEEN, NOT_WRITTEN
from kubectl_dns.shared.diagnosis.sources.verdicts import SOURCES_NEED, RequestCheck, RequestVerdict
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.api.status.states import State
from libdnsapi.sources.forecast.outcomes import Outcome
from libdnsapi.sources.objects.endpoints import INVALID_HOSTNAME, NOT_SELECTED
from libdnsapi.sources.objects.targets import INVALID_TARGET
from libdnsapi.sources.pipelines.routing import UNROUTED
from libdnsapi.sources.pipelines.spelling import DomainSpeller

_NOT_YET = "the sources have not written its RecordSet yet"
_PASSING = frozenset({"WaitsForHeldObject", "AliasZoneUnknown", "ZoneVisibilityUnknown", "RouteStatusOutdated"})
"""More causes that end without help."""


class RequestJudge:
    """Judges the requests of one view in one poll."""

    def __init__(self, poll: Poll, view: View, record_sets: RecordSetJudge) -> None:
        """Read nothing yet."""
        self._poll = poll
        self._view = view
        self._record_sets = record_sets
        self._check = RequestCheck(view, poll.dns)

    def judge(self, request: Request) -> list[Row]:
        """Return the rows of a request. It has none if nobody expects a record of it."""
        outcome = request.outcome
        if outcome is None:
            return []
        found = self._check.judge(request)
        row = _begin_row(request, outcome)
        if found.own:
            return self._judge_own(found, outcome, row)
        match found.verdict:
            case Verdict.NOT_NEEDED:
                return []
            case Verdict.WORKS:
                message = "another record answers for this name"
                # It may still get a record of its own.
                return [replace(row, state=State.LIVE, message=message, is_provisional=not outcome.asks_only_for_name)]
            case Verdict.ON_ITS_WAY:
                return [replace(row, message=found.message or _NOT_YET, reason=found.reason)]
            case _:
                return [self._judge_cause(found, outcome, row)]

    def judge_made_for(self, source: SourceName) -> list[Row]:
        """Return the rows of an object's RecordSets, for one whose names we cannot work out."""
        rows = []
        for claim, record in self._view.index.find_made_for(source):
            if record.deleted or record.unclaimed:
                continue
            row = Row(ObjectKey(source.namespace, source.name), f"{source} {record.name}", None, kind=source.kind)
            # The sources may be about to delete it.
            rows.append(replace(self._judge_record_set(row, record.owner, claim), is_provisional=True))
        return rows

    def _judge_own(self, found: RequestVerdict, outcome: Outcome, row: Row) -> list[Row]:
        """Return a row for each RecordSet of a request. A wildcard that only names a certificate may need none."""
        if outcome.is_tls_wildcard and not any(record.is_published for _, record in found.own):
            if found.verdict in {Verdict.WORKS, Verdict.NOT_NEEDED}:
                return []
        # The user cannot see whether the sources have followed an edit, for example of a route's parents.
        changed = find_last_write(found.request.source.document) if found.is_as_last_seen else None
        is_fresh = changed is not None and self._view.context.reader.now() - changed < SOURCES_NEED

        has_several_zones = len({record.zone for _, record in found.own}) > 1
        rows = []
        for claim, record in found.own:
            named = row if outcome.entries else replace(row, label=f"{row.label} {record.title}")
            if has_several_zones:
                named = replace(named, label=f"{named.label} in Zone {record.zone}")
            own = self._judge_record_set(named, record.owner, claim)
            if found.is_as_last_seen and own.state is State.LIVE and not own.message:
                own = replace(own, message=AS_LAST_SEEN)
            rows.append(replace(own, is_provisional=own.is_provisional or is_fresh))
        return rows

    def _judge_record_set(self, row: Row, key: ObjectKey, claim: RecordSet) -> Row:
        own = self._record_sets.judge(self._poll, key, claim)
        return replace(own, owner=row.owner, label=row.label, kind=row.kind, more=row.more)

    def _judge_cause(self, verdict: RequestVerdict, outcome: Outcome, row: Row) -> Row:
        """Return the row of a name that DNS does not give, or may not."""
        action = verdict.finding.action if verdict.finding else None
        next_step = f"Who can act: {action.who}. {action.text}" if action else ""
        row = replace(row, message=verdict.message, reason=verdict.reason, next_step=next_step)
        if verdict.verdict is Verdict.CANNOT_TELL:
            is_lasting = verdict.reason in {UNROUTED, NOT_SELECTED}
            # Somebody who can read the pipelines knows that the RecordSet is due, whatever else answers meanwhile.
            is_due = verdict.reason == NOT_WRITTEN and not self._view.context.forecaster.is_assumed
            # A DNSEndpoint is good for nothing else, so another answer for its name could not excuse it.
            row = replace(row, is_unknown=not is_due and not outcome.entries)
        else:
            is_lasting = not _may_pass(verdict)

        # Most causes count only after a while, because the Zone, the pipeline or the Gateway may be just as new.
        if is_lasting and (self._poll.is_stalled or self._is_mistake(outcome)):
            return replace(row, state=State.REFUSED)
        return replace(row, is_lasting=is_lasting and not row.is_unknown)

    def _is_mistake(self, outcome: Outcome) -> bool:
        """Return True for a cause that only an edit of the object ends."""
        cause = outcome.cause
        if cause is None:
            return False
        if cause.reason == UNROUTED:
            return bool(DomainSpeller(self._view.known.domains).find_meant_name(outcome.name))
        is_own_text = bool(outcome.entries) or cause.reason in {INVALID_HOSTNAME, INVALID_TARGET}
        return is_own_text and cause == outcome.fault and not cause.lacks_targets


def _may_pass(verdict: RequestVerdict) -> bool:
    awaits_gateway = verdict.finding is not None and verdict.finding.step.result is ExplanationResult.WAIT
    return verdict.passes or awaits_gateway or verdict.reason in _PASSING


def _begin_row(request: Request, outcome: Outcome) -> Row:
    """Return the row of a request that the sources have not seen yet."""
    key = request.source.key
    words = [str(key), outcome.name]
    if outcome.entries:
        # The message of a bad entry has its path.
        words = [str(key)] if outcome.fault else [str(key), outcome.path, outcome.name, outcome.type]
    more = {"kind": key.kind, "entry": outcome.path or None, "name": outcome.name or None}
    label = " ".join(filter(None, words))
    return Row(ObjectKey(key.namespace, key.name), label, State.PENDING, _NOT_YET, kind=key.kind, more=more)
