"""Decides whether DNS gives what a RecordSet asks for. The list of problems, `explain` and all that waits ask here.

`Programmed` only says that the provider has the record. `sources/verdicts.py` does the same for source objects.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.shared.diagnosis import targets
from kubectl_dns.shared.diagnosis.explanation import Step
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import excuses
from kubectl_dns.shared.diagnosis.sources.excuses import Excuse
from kubectl_dns.shared.diagnosis.view import View


@dataclass(frozen=True, slots=True)
class RecordVerdict:
    """What becomes of one RecordSet. No command reports that it works while it has a problem."""

    problem: str = ""
    """The reason, or ""."""
    excuse: Excuse | None = None
    """Why it needs nobody, although its status says so."""
    step: Step | None = None
    """The cause of a problem that no status reports."""


def judge_record(pair: Pair, view: View, servers: Sequence[str] | None) -> RecordVerdict:
    """Return the verdict on a RecordSet. Unless `servers` is None, DNS decides what the cluster cannot."""
    if excuse := excuses.find_excuse(pair, view, servers):
        return RecordVerdict(excuse=excuse)
    if pair.record.problem:
        return RecordVerdict(pair.record.problem)
    if step := view.activity.find_unanswered(pair, view.zones.get(pair.record.zone)):
        return RecordVerdict(step.reason, step=step)
    if step := targets.find_dangling_target(pair, view, servers):
        return RecordVerdict(step.reason, step=step)
    return RecordVerdict()
