"""Prints the answer of `kubectl dns records`."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import compress
from typing import TYPE_CHECKING, Any

from kubectl_dns.commands.records.listing import KEPT_UNSEEN, RecordList
from kubectl_dns.objects import active_passive, grants, members
from kubectl_dns.objects.claimed_record import UNMANAGED, ClaimedRecord
from kubectl_dns.objects.problems import QUOTA_REMEDY
from kubectl_dns.terminal import output
from kubectl_dns.terminal.causes import Case, fold_causes, strip_name
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.reasons import PREVIEW_REASONS, Reason
from libdnsapi.api.status.states import State

if TYPE_CHECKING:
    from kubectl_dns.shared.problems.model import Problem, ProblemList

HEAD = ("NAME", "TYPE", "TTL", "VALUE", "ROUTING", "OWNER", "ZONE", "STATE", "PROBLEM")
REQUEST_HEAD = ("NAME", "TYPE", "OBJECT", "WHO CAN ACT", "PROBLEM")
SHOWN = 60
"""How many characters of the values a table shows; -o wide shows all."""
STEPS_SHOWN = 3


@dataclass(frozen=True, slots=True)
class Answer:
    """All that the command has found."""

    namespace: str
    found: RecordList
    only_problems: bool
    only_unmanaged: bool
    unmanaged: Sequence[ClaimedRecord] = ()
    notes: Sequence[str] = ()
    """Sentences about what is not listed."""
    troubles: ProblemList | None = None
    """None without --problems, and with a filter that fits only RecordSets."""
    failures: Sequence[str] = ()
    """The sentences about kinds that the API server did not list."""

    @property
    def shown(self) -> list[ClaimedRecord]:
        """The records to list."""
        return [*self.unmanaged] if self.only_unmanaged else [*self.found.items, *self.unmanaged]

    @property
    def requests(self) -> list[Problem]:
        """The problems that have no RecordSet."""
        if self.troubles is None:
            return []
        return [problem for problem in self.troubles.items if problem.record is None]

    @property
    def is_empty(self) -> bool:
        """True if there is nothing to list."""
        return not self.shown and not (self.troubles and self.troubles.items)


def print_answer(answer: Answer, shape: str, *, is_search: bool, is_filtered: bool) -> None:
    """Print the list, then what it may lack, then the counts and next steps."""
    if answer.found.hint:
        output.say(answer.found.hint)
    has_no_problems = answer.only_problems and answer.is_empty
    if shape == "json":
        _print_json(answer)
    elif shape == "name":
        for record in answer.shown:
            output.line(str(record.owner))
    elif not has_no_problems:
        _print_tables(answer, wide=shape == "wide", is_search=is_search)

    if not answer.only_unmanaged:
        _say_gaps(answer.found, is_search=is_search)
    _say_all(answer.notes)
    if answer.troubles is not None:
        _say_all(answer.troubles.unseen)

    if shape == "json":
        return
    if has_no_problems and answer.failures:
        output.say(f"Cannot tell whether there are problems in {answer.namespace or 'any namespace'}. Try again.")
    elif has_no_problems:
        _say_no_problems(answer.troubles, answer.namespace, is_filtered=is_filtered or answer.troubles is None)
    else:
        _say_counts(answer)
    if answer.troubles is not None:
        _say_all(answer.troubles.notes)
    if left_over := sum(record.is_left_over for record in answer.unmanaged):
        output.say(active_passive.advise_on_left_overs(left_over))


def _say_no_problems(troubles: ProblemList | None, namespace: str, *, is_filtered: bool) -> None:
    what = "problems"
    if is_filtered:
        what = f"matching {what}"
    if troubles is not None and troubles.unseen:
        what = f"known {what}"
    output.say(f"No {what} in {namespace or 'any namespace'}.")


def _say_next_steps(troubles: ProblemList) -> None:
    """Say what to do for source objects. Many of them often lack the same thing."""
    of_sources = [problem for problem in troubles.items if problem.is_about_sources]
    steps = {problem.next_step: problem for problem in reversed(of_sources) if problem.next_step}
    if len(steps) > STEPS_SHOWN:
        output.say(f"To see the next step for a name: {spell_dns('explain', 'NAME')}")
        return
    for step, problem in reversed(steps.items()):
        about = f" for {problem.name}" if problem.name and len(troubles.items) > 1 else ""
        output.say(f"Next step{about} ({problem.actor}): {step}")


def _say_all(sentences: Sequence[str]) -> None:
    for sentence in sentences:
        output.say(sentence)


def _say_gaps(found: RecordList, *, is_search: bool) -> None:
    for key, number in sorted(Counter(copy.zone for copy in found.copies).items()):
        output.say(f"Not shown: {output.count(number, 'copy', 'copies')}. To list them, add --zone {key}.")
    if found.doubt and (is_search or not found.items or found.expects_waiting):
        output.say(found.doubt)
    if found.unfinished and is_search:
        output.say(found.unfinished)
    if found.hidden_kept:
        output.say(f"Not shown: {grants.describe_kept_records(found.hidden_kept)}")
    elif found.lacks_kept and is_search:
        output.say(KEPT_UNSEEN)


def _say_counts(answer: Answer) -> None:
    unmanaged = output.count(len(answer.unmanaged), "unmanaged record set")
    if answer.only_unmanaged:
        output.say(f"{unmanaged}, as of the last comparison with the provider.")
        return

    more = f", and {unmanaged}" if answer.unmanaged else ""
    if requests := sum(problem.subject.kind != "Zone" for problem in answer.requests):
        more = f", and {output.count(requests, 'request')} of source objects"
    listed = output.count(len(answer.found.items), "record set")
    output.say(f"{listed} of {answer.found.total} in {answer.namespace or 'all namespaces'}{more}.")
    _say_advice(answer)


def _say_advice(answer: Answer) -> None:
    records = answer.found.items
    refusals = dict.fromkeys(record.summary.message for record in records if record.problem == Reason.QUOTA_EXCEEDED)
    if refusals:
        _say_all([*refusals, QUOTA_REMEDY])
    explain = spell_dns("explain", "NAME")
    causes = _count_causes(records) if answer.only_problems else ""
    if causes:
        output.say(f"Waiting for: {causes}. To see who can act: {explain}")
    if number := sum(bool(record.unclaimed) for record in records):
        output.say(f"{output.count(number, 'has', 'have')} no RecordSet. To see why: {explain}")
    if number := sum(record.has_shared_answer and not record.problem for record in records):
        shared = output.count(number, "is not live but needs", "are not live but need")
        output.say(f"{shared} nothing, because another record gives the same answer.")
    if answer.troubles is not None:
        _say_next_steps(answer.troubles)


def _count_causes(records: Sequence[ClaimedRecord]) -> str:
    counts = Counter(record.summary.waits_for for record in records)
    return ", ".join(f"{cause} ({number})" for cause, number in counts.most_common() if cause)


def _print_json(answer: Answer) -> None:
    fields: dict[str, Any] = {
        "items": [record.as_json() for record in answer.shown],
        "namespaces": [answer.namespace or "*"],
    }
    if answer.troubles is not None:
        fields |= answer.troubles.as_json()
    output.document("RecordList", fields | {"unseen": [*answer.notes, *fields.get("unseen", ())]})


def _print_tables(answer: Answer, *, wide: bool, is_search: bool) -> None:
    """Print the RecordSets, and then the requests. Only the wide list of problems has a row for each of many names."""
    if answer.only_problems and not wide:
        records = fold_causes(answer.shown, lambda record: record.name, _find_cause_of_record)
        requests = fold_causes(answer.requests, lambda problem: problem.name, _find_cause_of_request)
    else:
        records = [Case(record) for record in answer.shown]
        requests = [Case(problem) for problem in answer.requests]

    if records or not requests:
        shown = [case.item for case in records]
        has_problems = answer.only_problems or any(map(_hides_problem, shown))
        _print_records(shown, wide=wide, problems=has_problems, is_search=is_search)
        _print_names(records)
    if records and requests:
        output.line()
    if requests:
        output.table(REQUEST_HEAD, (_make_request_row(case.item) for case in requests))
        _print_names(requests)


def _find_cause_of_record(record: ClaimedRecord) -> tuple[object, ...]:
    message = strip_name(record.summary.message, record.name)
    return record.zone, record.owner.namespace, record.summary.state, record.problem, message


def _find_cause_of_request(problem: Problem) -> tuple[object, ...]:
    return problem.subject, problem.reason, strip_name(problem.message, problem.name)


def _print_names(cases: Sequence[Case[Any]]) -> None:
    for case in cases:
        if case.names:
            output.paragraph(f"{case.names[0]}: {case.describe_names()}")


def _make_request_row(problem: Problem) -> tuple[str, ...]:
    return problem.name, problem.type, str(problem.subject), problem.actor, f"{problem.reason}: {problem.message}"


def _hides_problem(record: ClaimedRecord) -> bool:
    return bool(record.problem) and record.summary.state is State.LIVE


def _print_records(shown: Sequence[ClaimedRecord], *, wide: bool, problems: bool, is_search: bool) -> None:
    """Print the table, with the columns ROUTING and ZONE only if rows cannot be told apart without them."""
    zones = {record.name: record.zone for record in shown}
    needed = {
        "ROUTING": any(record.set_identifier for record in shown),
        "ZONE": any(zones[record.name] != record.zone for record in shown),
        "PROBLEM": problems,
    }
    kept = [needed.get(title, True) for title in HEAD]
    rows = (list(compress(_make_row(record, wide=wide, is_search=is_search), kept)) for record in shown)
    output.table(list(compress(HEAD, kept)), rows)


def _make_row(record: ClaimedRecord, *, wide: bool, is_search: bool) -> tuple[str, ...]:
    value = record.shown
    if not wide and len(value) > SHOWN:
        value = f"{value[: SHOWN - 3]}..."
    if record.is_proxied:
        value += " (proxied)"
    if is_search and record.old_values:
        value += f" (before: {', '.join(record.old_values)})"
    return (
        record.name,
        record.type,
        "" if record.ttl is None else str(record.ttl),
        value,
        f"[{record.set_identifier}] {members.described(record.routing)}" if record.set_identifier else "",
        _describe_owner(record),
        str(record.zone),
        output.Sign(record.summary.state.value),
        record.problem or (record.summary.reason if record.summary.reason in PREVIEW_REASONS else ""),
    )


def _describe_owner(record: ClaimedRecord) -> str:
    if record.unclaimed == UNMANAGED:
        return f"({UNMANAGED}, left over)" if record.is_left_over else f"({UNMANAGED})"
    if record.unclaimed:
        return f"{record.owner} ({record.why_unclaimed})"
    return str(record.owner)
