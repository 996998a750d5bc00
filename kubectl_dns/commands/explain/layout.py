"""Prints a diagnosis as text. It ends with who can act, or else with the result."""

import sys
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from kubectl_dns.commands.explain import report
from kubectl_dns.commands.explain.diagnosis import Diagnosis
from kubectl_dns.objects import zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.terminal import output
from kubectl_dns.terminal.causes import fold_causes, strip_name
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode


@dataclass(frozen=True, slots=True)
class _Section:
    """What is shown of one record set, or of one name without a RecordSet."""

    name: str
    headline: str
    steps: Sequence[Step]
    actions: Sequence[Action]
    rivals: Sequence[ClaimedRecord] = ()
    same_for: str = ""
    """The sentence about all names with this result, if the section stands for many."""

    @property
    def needs_attention(self) -> bool:
        return any(step.stops or step.result is ExplanationResult.WARN for step in self.steps)


def show_diagnosis(found: Diagnosis) -> None:
    """Print the result of each record set, its steps, and who can act. The notes are left to the caller."""
    sections = _fold_names(_list_sections(found))
    if not sections:
        return

    is_terminal = sys.stdout.isatty()
    if is_terminal and len(sections) > 1:
        _show_folded(sections)
        ends_with_advice = any(section.actions for section in sections)
    else:
        _show_whole(sections)
        ends_with_advice = bool(sections[-1].actions)

    if not is_terminal:
        output.line()
    elif found.notes or not ends_with_advice:
        output.line()
        if not found.notes:
            output.paragraph(_conclude(sections, found.code))


def _list_sections(found: Diagnosis) -> list[_Section]:
    zones = {explanation.record.zone for explanation, _ in found.records}
    sections = []
    for explanation, _ in found.records:
        with_zone = len(zones) > 1 or explanation.visibility == zone_facts.PRIVATE
        headline = report.headline(explanation, with_zone=with_zone)
        sections.append(
            _Section(explanation.record.name, headline, explanation.steps, explanation.actions, explanation.others)
        )
    for request in found.requests:
        sections.append(_Section(request.name, report.request_headline(request), request.steps, request.actions))
    return sections


def _fold_names(sections: Sequence[_Section]) -> list[_Section]:
    cases = fold_causes(sections, lambda section: section.name, _find_cause)
    return [replace(case.item, same_for=case.describe_names()) for case in cases]


def _find_cause(section: _Section) -> str:
    """Return what a section says of any name: its headline, and the steps that did not simply pass."""
    remarks = [f"{step.reason} {step.message}" for step in section.steps if step.result is not ExplanationResult.OK]
    return strip_name(" ".join([section.headline, *remarks]), section.name)


def _show_headline(section: _Section) -> None:
    output.paragraph(section.headline)
    if section.same_for:
        output.paragraph(section.same_for)


def _show_whole(sections: Sequence[_Section]) -> None:
    for number, section in enumerate(sections):
        if number:
            output.line()
        _show_headline(section)
        output.line()
        _show_steps(section.steps)
        if sys.stdout.isatty():  # the eye looks for the next step at the end
            _show_rivals(section.rivals)
            _show_actions(section.actions)
        else:
            _show_actions(section.actions)
            _show_rivals(section.rivals)


def _show_folded(sections: Sequence[_Section]) -> None:
    """Leave out the steps that passed, and say the rest once. The sections that need attention come last."""
    shown: set[Step] = set()
    actions: list[Action] = []
    for section in sorted(sections, key=lambda section: section.needs_attention):
        _show_headline(section)
        steps = [step for step in section.steps if step.result is not ExplanationResult.OK]
        _show_steps(step for step in steps if step.stops or step not in shown)
        _show_rivals(section.rivals)
        shown.update(steps)
        actions += section.actions
    _show_actions(dict.fromkeys(actions))


def _show_steps(steps: Iterable[Step]) -> None:
    for step in steps:
        sign = output.Sign(f"{report.SIGNS[step.result]:<6}")
        message = f"{step.reason}: {step.message}" if step.reason else step.message
        output.paragraph("  ", sign, f"{step.id:<9} ", message)


def _show_actions(actions: Iterable[Action]) -> None:
    for action in actions:
        output.line()
        output.paragraph("  ", f"Who can act: {action.who}. {action.text}")


def _show_rivals(rivals: Sequence[ClaimedRecord]) -> None:
    if rivals:
        output.line()
        output.line("  Also requested by")
    for rival in rivals:
        member = f"[{rival.set_identifier}] " if rival.set_identifier else ""
        output.line("  ", output.Sign(f"{rival.summary.state:<10}"), f"{rival.owner}  {member}{rival.shown}")


def _conclude(sections: Sequence[_Section], code: ExitCode) -> str:
    """Return the last line for a diagnosis that has no advice."""
    results: set[ExplanationResult] = set()
    for section in sections:
        results.update(step.result for step in section.steps)
    if ExplanationResult.FAIL in results:
        return "Not live. The line with FAIL has the cause."
    if ExplanationResult.WAIT in results:
        return f"Not live yet. To wait for it: {spell_dns('wait', 'NAME')}"
    if ExplanationResult.WARN in results:
        return "It needs attention. The line with warn has the cause."
    return "No step has failed." if code is ExitCode.DONE else "Cannot tell whether it is live."
