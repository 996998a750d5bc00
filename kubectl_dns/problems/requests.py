"""Finds the requests of source objects that get no record, or keep an outdated one."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from kubectl_dns.explain import availability
from kubectl_dns.explain.other_answers import OtherAnswer, find_answer
from kubectl_dns.explain.sources import events, statuses
from kubectl_dns.explain.sources.findings import advice
from kubectl_dns.explain.sources.served import NOT_WRITTEN, find_stale_answer
from kubectl_dns.explain.view import View
from kubectl_dns.objects.claims import ALIAS
from kubectl_dns.objects.source_kinds import USUAL_KINDS, Request
from kubectl_dns.problems.model import Problem, ProblemList
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi._sources.forecast.outcomes import DELIBERATE, Fate, Outcome
from libdnsapi.api.advice import AUTHOR, OPERATOR

SOURCES_NEED = timedelta(seconds=10)
"""How long the sources may take for a new object."""
SHOWN = 3


def check_requests(requests: Sequence[Request], view: View, servers: Sequence[str] | None) -> ProblemList:
    """Return the problems of these requests, and a sentence for the names that cannot be told."""
    check = _Check(view, servers)
    items = [
        problem for request in requests if request.outcome and (problem := check.request(request, request.outcome))
    ]
    names = sorted(check.untold)
    shown = ", ".join(names[:SHOWN]) + (f" and {len(names) - SHOWN} more" if names[SHOWN:] else "")
    way = ("To see why: " if servers is not None else "To ask DNS: ") + spell_dns("explain", "NAME")
    return ProblemList(items, [f"Cannot tell whether DNS gives what objects ask for at {shown}. {way}"] * bool(names))


class _Check:
    def __init__(self, view: View, servers: Sequence[str] | None) -> None:
        self._view, self._servers = view, servers
        self._now = view.around.reader.now()
        self._troubled = {record.owner for _, record in view.pairs if record.problem}
        self.untold: set[str] = set()

    def request(self, request: Request, outcome: Outcome) -> Problem | None:
        """Return the problem of a request. What its RecordSets lack is a problem of theirs."""
        if outcome.fate is Fate.NOT_OURS:
            return None
        if outcome.fate is Fate.WRITTEN and outcome.stored:
            return self._check_current(request, outcome)
        if outcome.cause is not None and outcome.fate is not Fate.UNKNOWN:
            if self._is_served_otherwise(outcome):
                return None
            action = advice(outcome.cause.reason)
            actor = action.who if action and not self._is_outside(outcome) else AUTHOR
            reason, message = outcome.cause.reason, outcome.describe(outcome.cause)
            if reason == statuses.ROUTE_NOT_ACCEPTED:
                step = statuses.judged(request, self._view.around.reader).step
                reason, message = step.reason, step.message.removeprefix(f"{request.source.key}: ")
            return self._problem(request, reason, message, actor)
        return None if self._is_new(request) else self._check_unwritten(request, outcome)

    def _is_served_otherwise(self, outcome: Outcome) -> bool:
        """Return True if an object without a value of its own has an answer from another record, or it is reported."""
        if outcome.stored:
            return outcome.fate is Fate.NO_ADDRESS and any(tuple(one.key) in self._troubled for one in outcome.stored)
        return outcome.fate is Fate.NO_ADDRESS and any(one.answers for one in self._find_answers(outcome))

    def _check_current(self, request: Request, outcome: Outcome) -> Problem | None:
        """Return a problem if the RecordSets still show an earlier version of the object."""
        if not outcome.is_stale:
            return None
        if found := find_stale_answer(
            request, self._view.around.reader, is_assumed=self._view.around.forecaster.is_assumed
        ):
            return self._problem(
                request, found.step.reason, found.step.message, found.action.who if found.action else OPERATOR
            )
        self.untold.add(outcome.name)
        return None

    def _check_unwritten(self, request: Request, outcome: Outcome) -> Problem | None:
        """Return a problem if a name has neither its RecordSet nor the requested answer from elsewhere."""
        answers, forecaster = self._find_answers(outcome), self._view.around.forecaster
        if any(one.answers and _fits(one, outcome) for one in answers):
            return None
        if forecaster.is_assumed and (told := events.cause(request, self._view.around.reader)):
            reason, actor = told.step.reason, told.action.who if told.action else AUTHOR
            return None if reason in DELIBERATE else self._problem(request, reason, told.step.message, actor)
        is_expected = bool(outcome.entries) and forecaster.serves(outcome.source.namespace)
        if not is_expected and (not answers or any(one.answers is None for one in answers)):
            self.untold.add(outcome.name)
            return None
        flag = f"--source={request.source.kind.flag}"
        cause = f"check that they run with {flag}" + " (it is no default)" * (request.source.kind not in USUAL_KINDS)
        message = f"the sources have made no RecordSet for {outcome.name}: {cause}, and that a pipeline selects it"
        return self._problem(request, NOT_WRITTEN, message, OPERATOR)

    def _is_new(self, request: Request) -> bool:
        created = request.source.document["metadata"].get("creationTimestamp")
        return bool(created) and self._now - datetime.fromisoformat(created) < SOURCES_NEED

    def _is_outside(self, outcome: Outcome) -> bool:
        return bool(outcome.name) and not availability.places_of(outcome.name, self._view.known)

    def _find_answers(self, outcome: Outcome) -> list[OtherAnswer]:
        places = availability.places_of(outcome.name, self._view.known)
        type_ = "" if outcome.type in {"A", "CNAME"} else outcome.type
        return [find_answer(self._view, place, outcome.name, type_, self._servers) for place in places]

    def _problem(self, request: Request, reason: str, message: str, actor: str) -> Problem:
        places = availability.places_of(request.name, self._view.known)
        return Problem(
            request.source.key, request.name, request.type, places[0].zone if places else None, reason, message, actor
        )


def _fits(answer: OtherAnswer, outcome: Outcome) -> bool:
    """Return True if an answer has a value of the request. A host name may have become an alias with any address."""
    given = {value.removeprefix(ALIAS).strip('"').lower() for value in answer.values}
    is_host = any(value[-1].isalpha() and ":" not in value for value in outcome.values)
    may_be_alias = is_host and answer.heard is not None and answer.heard.type in {"A", "AAAA"}
    return not outcome.values or may_be_alias or not given.isdisjoint(value.lower() for value in outcome.values)
