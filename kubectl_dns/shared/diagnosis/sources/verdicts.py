"""Decides whether DNS gives what a source object asks for. The list of problems, `explain` and `wait` all ask here.

It judges answers, not RecordSets: a name that another record answers needs none of its own.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cached_property

from kubectl_dns.objects import availability
from kubectl_dns.objects.source_kinds import Request
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.lookup import Origin
from kubectl_dns.shared.diagnosis.other_answers import OtherAnswer, find_answer
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.results import Result
from kubectl_dns.shared.diagnosis.sources import events, excuses, marks, setup, statuses
from kubectl_dns.shared.diagnosis.sources.excuses import Excuse
from kubectl_dns.shared.diagnosis.sources.findings import NOT_WRITTEN, Finding, advice
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.terminal.commands import omit_identity, spell_dns
from libdnsapi.api.advice.reasons import AUTHOR, OPERATOR
from libdnsapi.dns.shown_values import ALIAS
from libdnsapi.sources.forecast.outcomes import DELIBERATE, Outcome, RequestOutcome
from libdnsapi.sources.objects.endpoints import NOT_SELECTED
from libdnsapi.sources.pipelines.routing import UNROUTED

__all__ = ["RequestCheck", "Result", "Verdict"]

SOURCES_NEED = timedelta(seconds=10)
"""How long the sources may take for a new object."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """What becomes of one request. With MISSING and UNKNOWN, `finding` has the cause and the next step."""

    request: Request
    result: Result
    finding: Finding | None = None
    needs_dns: bool = False
    """True if a record that the user cannot see may answer, and no name server was asked."""

    @property
    def reason(self) -> str:
        """The reason of the cause, or ""."""
        return self.finding.step.reason if self.finding else ""

    @property
    def message(self) -> str:
        """The cause as a part of a sentence, or ""."""
        return self.finding.step.message if self.finding else ""

    @property
    def passes(self) -> bool:
        """True if the cause may end without help: a load balancer, or the sources, may only be slow."""
        outcome = self.request.outcome
        return self.reason == NOT_WRITTEN or (outcome is not None and outcome.fate is RequestOutcome.NO_ADDRESS)


class RequestCheck:
    """Judges requests from what the user may read. Unless `servers` is None, DNS decides what that leaves open."""

    def __init__(self, view: View, servers: Sequence[str] | None) -> None:
        """Read nothing yet. Empty `servers` are each Zone's own."""
        self._view = view
        self._servers = servers
        self._reader = view.context.reader

    def judge(self, request: Request) -> Verdict:
        """Return whether DNS gives a request. What its RecordSets lack is a problem of theirs."""
        outcome = request.outcome
        if outcome is None:
            return Verdict(request, Result.NOT_WANTED)
        if outcome.stored:
            return self._judge_published(request, outcome)

        is_ours = outcome.fate is not RequestOutcome.NOT_OURS
        if outcome.is_tls_wildcard or (outcome.has_opted_out and not is_ours):
            return Verdict(request, Result.NOT_WANTED)
        # No cause matters while the name answers as its objects ask.
        if outcome.has_same_target and self._is_answered(outcome):
            return Verdict(request, Result.OTHER_RECORD)
        if outcome.asks_only_for_name and is_ours and self._has_record_at_name(outcome):
            return Verdict(request, Result.OTHER_RECORD)
        if outcome.lacks_pipeline:
            lack = setup.explain_lack(
                request.source.kind, outcome, self._find_place(request), self._view.context.forecaster
            )
            return self._judge_overlooked(request, outcome, lack)
        if not is_ours:
            return self._judge_foreign(request, outcome)

        # The forecast has nothing certain against the request.
        if outcome.cause is None or outcome.fate is RequestOutcome.UNKNOWN:
            if self._is_new(request):
                return Verdict(request, Result.ON_ITS_WAY)
            return self._judge_unwritten(request, outcome)

        if outcome.fate is RequestOutcome.NO_ADDRESS:
            return self._judge_without_address(request, outcome)
        return Verdict(request, Result.MISSING, self._explain_cause(request, outcome))

    def excuse(self, pair: Pair) -> Excuse | None:
        """Return why a RecordSet that is not live is no problem, or may be none."""
        return excuses.find_excuse(pair, self._view, self._servers)

    def _is_answered(self, outcome: Outcome) -> bool:
        return _has_fitting_answer(self._find_answers(outcome), outcome)

    def _has_record_at_name(self, outcome: Outcome) -> bool:
        """Return True if a name has an address of its own, whoever publishes it. A known wildcard does not count."""
        answers = self._find_answers(outcome)
        return any(answer.answers and answer.predicted.origin is not Origin.WILDCARD for answer in answers)

    def _judge_foreign(self, request: Request, outcome: Outcome) -> Verdict:
        """Judge a name that the sources leave to others. It still needs an answer if the object only lacks a target."""
        if outcome.fault is None or outcome.fault.reason != "NoTarget":
            return Verdict(request, Result.NOT_WANTED)
        return self._judge_overlooked(request, outcome, self._explain_cause(request, outcome))

    def _judge_published(self, request: Request, outcome: Outcome) -> Verdict:
        """Judge a request that has RecordSets. They may show an earlier version of the object."""
        if outcome.fate is RequestOutcome.NOT_OURS:
            return Verdict(request, Result.OWN_RECORD)
        if outcome.fate is RequestOutcome.WRITTEN:
            return self._judge_stale(request, outcome) if outcome.is_stale else self._judge_current(request, outcome)
        if outcome.fate is RequestOutcome.UNKNOWN:
            return self._judge_unwritten(request, outcome)
        if outcome.fate is RequestOutcome.NO_ADDRESS and self._has_troubled_record_set(outcome):
            return Verdict(request, Result.OWN_RECORD)
        return Verdict(request, Result.MISSING, self._explain_cause(request, outcome))

    def _judge_stale(self, request: Request, outcome: Outcome) -> Verdict:
        reported = events.find_cause(request, self._reader, is_judged=True)
        if reported is None and self._view.context.forecaster.is_assumed and not outcome.entries:
            causes = "its pipeline may replace targets, or the sources may not run"
            return _unknown(request, f"{request.name} has other values than {request.source.key}; {causes}")
        if reported is None:
            step = Step("pipeline", ExplanationResult.FAIL, "the sources have not updated its RecordSet", NOT_WRITTEN)
            with omit_identity(when=not self._view.whole):
                command = spell_dns("check")
            reported = Finding(step, Action(OPERATOR, f"See whether the sources run: {command}"))
        step = replace(reported.step, message=f"{request.name} still has earlier values: {reported.step.message}")
        return Verdict(request, Result.MISSING, Finding(step, reported.action))

    def _judge_current(self, request: Request, outcome: Outcome) -> Verdict:
        """Judge RecordSets that show no fault. If the user may not read the Gateway, only an Event can tell of one."""
        is_unread = outcome.source in self._view.context.forecaster.objects.unread_inputs
        if is_unread and events.has_warning(request, self._reader):
            # The Event may be older than its remedy, so it proves nothing.
            if reported := events.find_cause(request, self._reader):
                return _unknown(request, f"{request.name} may still have earlier values: {reported.step.message}")
        return Verdict(request, Result.OWN_RECORD)

    def _judge_without_address(self, request: Request, outcome: Outcome) -> Verdict:
        """Judge an object that has no address yet. Any answer will do, and without one that is its own fault."""
        answers = self._find_answers(outcome)
        if any(answer.answers for answer in answers):
            return Verdict(request, Result.OTHER_RECORD)
        needs_dns = self._servers is None and any(answer.answers is None for answer in answers)
        return Verdict(request, Result.MISSING, self._explain_cause(request, outcome), needs_dns=needs_dns)

    def _judge_overlooked(self, request: Request, outcome: Outcome, cause: Finding) -> Verdict:
        """Judge a name that nobody publishes for the object. In one of our Zones, something else must answer."""
        answers = self._find_answers(outcome, asks_dns=False)
        if not any(answer.answers for answer in answers):  # a wildcard may serve thousands of objects
            answers = self._find_answers(outcome)
        answers = [answer for answer in answers if not answer.is_delegated]
        if not answers:
            return Verdict(request, Result.NOT_WANTED)
        given = [answer for answer in answers if answer.answers]
        # A hand-made record may lead to a proxy on purpose. A DNSEndpoint, or a record once made for it, may not.
        needs_own_values = bool(outcome.entries) or self._has_left_over(request)
        if any(not needs_own_values or _fits(answer, outcome) for answer in given):
            return Verdict(request, Result.OTHER_RECORD)
        if given or all(answer.answers is False for answer in answers):
            return Verdict(request, Result.MISSING, cause)
        step = replace(cause.step, result=ExplanationResult.UNKNOWN)
        return Verdict(request, Result.UNKNOWN, Finding(step, cause.action), needs_dns=self._servers is None)

    def _judge_unwritten(self, request: Request, outcome: Outcome) -> Verdict:
        """Judge a request that should have its RecordSet by now, as far as the user can see."""
        forecaster = self._view.context.forecaster
        answers = self._find_answers(outcome)
        rival = self._find_rival(request)
        # Without the object's address, any answer fits, unless the sources made it without this object.
        can_compare = bool(outcome.values) or not rival
        if can_compare and _has_fitting_answer(answers, outcome):
            return Verdict(request, Result.OTHER_RECORD)

        is_guess = forecaster.is_assumed or outcome.fate is RequestOutcome.UNKNOWN
        reported = events.find_cause(request, self._reader, has_lost=bool(rival)) if is_guess else None
        if reported is not None:
            return self._judge_event(request, outcome, reported)
        if not can_compare and outcome.cause is not None:
            return _unknown(request, f"{rival} has the name, and {outcome.cause.note}")

        cause = self._explain_unwritten(request)
        if rival or self._is_left_out(outcome, answers):
            return Verdict(request, Result.MISSING, cause)
        if not answers:
            return _unknown(request, f"you can see no Zone for {request.name}")
        return self._judge_overlooked(request, outcome, cause)

    def _is_left_out(self, outcome: Outcome, answers: Sequence[OtherAnswer]) -> bool:
        """Return True if the sources are known to publish objects like this one. `answers` do not fit the request."""
        forecaster = self._view.context.forecaster
        if outcome.entries and forecaster.serves(outcome.source.namespace):
            return True
        is_displaced = any(answer.answers for answer in answers)
        return is_displaced and forecaster.reads(outcome.source.kind)

    def _judge_event(self, request: Request, outcome: Outcome, reported: Finding) -> Verdict:
        """Judge a request by what the sources have reported about it."""
        reason = reported.step.reason
        # An object without DNS annotations gets NotSelected only for what it has chosen, such as its class.
        if reason == UNROUTED or (reason == NOT_SELECTED and outcome.is_asked):
            return self._judge_overlooked(request, outcome, reported)
        if reason in DELIBERATE:
            return Verdict(request, Result.NOT_WANTED)
        return Verdict(request, Result.MISSING, reported)

    def _explain_cause(self, request: Request, outcome: Outcome) -> Finding:
        """Return what the forecast has against a request."""
        if outcome.cause is None or outcome.cause.reason == statuses.ROUTE_NOT_ACCEPTED:
            step, action = statuses.diagnose_object(request, self._reader)
            return Finding(replace(step, message=step.message.removeprefix(f"{request.source.key}: ")), action)
        step = Step("source", ExplanationResult.FAIL, outcome.describe(outcome.cause), outcome.cause.reason)
        if outcome.name and self._find_place(request) is None:
            return Finding(step, Action(AUTHOR, f"Use a name of a Zone that {outcome.source.namespace} may use."))
        if outcome.cause == outcome.fault:
            return Finding(step, statuses.diagnose_object(request, self._reader).action)
        return Finding(replace(step, id="pipeline"), advice(outcome.cause.reason, outcome.cause.step))

    def _explain_unwritten(self, request: Request) -> Finding:
        step = Step("pipeline", ExplanationResult.FAIL, "the sources have made no RecordSet for it", NOT_WRITTEN)
        forecaster = self._view.context.forecaster
        reported = None if forecaster.is_assumed else events.find_unforeseen_cause(request, self._reader)
        if reported is not None:
            # The Event may be older than its remedy, so the reason stays one that may pass.
            return Finding(replace(step, message=f"{step.message}: {reported.step.message}"), reported.action)
        return Finding(step, setup.advise_unwritten(request.source.kind, self._find_place(request), forecaster))

    def _has_troubled_record_set(self, outcome: Outcome) -> bool:
        """Return True if a RecordSet of a request is among the problems already."""
        keys = {record_set.key for record_set in outcome.stored}
        return any(record.problem for _, record in self._list_at(outcome.name) if record.owner in keys)

    def _list_at(self, name: str) -> list[Pair]:
        return self._view.keep_chosen(self._view.index.find_at(name))

    def _list_made(self, request: Request) -> list[Pair]:
        """Return the RecordSets that the sources have made for a request's name in its namespace."""
        made = []
        for pair in self._list_at(request.name):
            is_present = pair.record.owner.namespace == request.source.key.namespace and not pair.record.deleted
            if is_present and marks.contributors(pair.claim):
                made.append(pair)
        return made

    def _find_rival(self, request: Request) -> str:
        """Return the object of the same namespace for which the sources have published the name instead, or ""."""
        for claim, record in self._list_made(request):
            if request.fits(record.type) and not record.set_identifier and not marks.is_made_for(claim, request):
                return str(marks.contributors(claim)[0])
        return ""

    def _has_left_over(self, request: Request) -> bool:
        """Return True if a pipeline that no longer exists has made a RecordSet for a request."""
        return any(marks.is_made_for(claim, request) for claim, _ in self._list_made(request))

    def _is_new(self, request: Request) -> bool:
        created = request.source.document["metadata"].get("creationTimestamp")
        return bool(created) and self._now - datetime.fromisoformat(created) < SOURCES_NEED

    @cached_property
    def _now(self) -> datetime:
        return self._reader.now()

    def _find_place(self, request: Request) -> availability.Place | None:
        return next(iter(self._view.known.find_closest(request.name)), None)

    def _find_answers(self, outcome: Outcome, *, asks_dns: bool = True) -> list[OtherAnswer]:
        places = self._view.known.find_closest(outcome.name)
        type_ = "" if outcome.type in {"A", "CNAME"} else outcome.type
        servers = self._servers if asks_dns else None
        return [find_answer(self._view, place, outcome.name, type_, servers) for place in places]


def _unknown(request: Request, message: str) -> Verdict:
    return Verdict(request, Result.UNKNOWN, Finding(Step("pipeline", ExplanationResult.UNKNOWN, message)))


def _has_fitting_answer(answers: Sequence[OtherAnswer], outcome: Outcome) -> bool:
    return any(answer.answers and _fits(answer, outcome) for answer in answers)


def _fits(answer: OtherAnswer, outcome: Outcome) -> bool:
    """Return True if an answer has a value of the request. A host name may have become an alias with any address."""
    is_host = any(value[-1].isalpha() and ":" not in value for value in outcome.values)
    is_address = answer.heard is not None and answer.heard.type in {"A", "AAAA"}
    if is_host and is_address:
        if not answer.predicted.records:
            return True
        # Where the record behind an address is known, its target decides.
        given: set[str] = set()
        for record in answer.predicted.records:
            given.update(value.removeprefix(ALIAS).lower() for value in record.values)
    else:
        given = {value.removeprefix(ALIAS).strip('"').lower() for value in answer.values}
    return not outcome.values or not given.isdisjoint(value.lower() for value in outcome.values)
