"""Adds what a user can see around a RecordSet to the library's verdict. The lists, `explain` and `wait` all ask here.

`sources/verdicts.py` does the same for source objects.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.shared.diagnosis import targets
from kubectl_dns.shared.diagnosis.explanation import Step
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import excuses
from kubectl_dns.shared.diagnosis.sources.excuses import Excuse
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.api.status.reason_table import Verdict


@dataclass(frozen=True, slots=True)
class RecordVerdict:
    """What becomes of one RecordSet."""

    verdict: Verdict
    problem: str = ""
    """The reason why it needs somebody, or ""."""
    may_pass: bool = False
    excuse: Excuse | None = None
    """Why it needs no record of its own, or may need none."""
    doubt: str = ""
    """With CANNOT_TELL: what the user cannot see."""
    step: Step | None = None
    """The cause that no status reports."""
    needs_dns: bool = False
    """True if a name server could end the doubt."""

    def unless(self, step: Step | None) -> RecordVerdict:
        """Return the verdict with what a further check has found: a problem, a wait or a doubt."""
        if step is None:
            return self
        if step.reason:
            return RecordVerdict(Verdict.NEEDS_SOMEBODY, step.reason, may_pass=True, step=step)
        if step.stops:
            return RecordVerdict(Verdict.ON_ITS_WAY, may_pass=True, step=step)
        return RecordVerdict(Verdict.CANNOT_TELL, may_pass=True, doubt=step.message, step=step)


def judge_record(pair: Pair, view: View, servers: Sequence[str] | None) -> RecordVerdict:
    """Return the verdict on a RecordSet. Unless `servers` is None, DNS decides what the cluster cannot."""
    record = pair.record
    if excuse := excuses.find_excuse(pair, view, servers):
        doubt = excuse.message if excuse.verdict is Verdict.CANNOT_TELL else ""
        return RecordVerdict(excuse.verdict, excuse=excuse, doubt=doubt)
    if record.problem and excuses.may_be_answered(pair, view, servers):
        doubt = "the unmanaged record in its way may give the same answer"
        return RecordVerdict(Verdict.CANNOT_TELL, record.problem, doubt=doubt, needs_dns=servers is None)
    if record.problem:
        return RecordVerdict(Verdict.NEEDS_SOMEBODY, record.problem, record.judgement.may_pass)
    if record.verdict is Verdict.CANNOT_TELL:
        doubt = f"it has the warning {record.judgement.reason}, which this version of kubectl dns does not know"
        return RecordVerdict(Verdict.CANNOT_TELL, doubt=doubt)

    step = view.activity.find_unanswered(pair, view.zones.get(record.zone), view.context.reader)
    step = step or targets.find_missing_target(pair, view, servers)
    return RecordVerdict(record.verdict, may_pass=True).unless(step)
