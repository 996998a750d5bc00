"""Finds a RecordSet that the sources should have deleted. A deletion leaves no time, so there is no patience."""

from collections.abc import Sequence

from kubectl_dns.objects import origins, problems
from kubectl_dns.objects.source_kinds import Request
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.diagnosis.view import View


def find_unasked(pair: Pair, at_name: Sequence[Request], view: View) -> Step | None:
    """Return a warning if no object asks for a RecordSet, or a doubt. `at_name` are all requests for its name."""
    claim, record = pair
    authors = marks.contributors(claim)
    if not authors or origins.is_kept(claim) or not record.is_published or record.deleted or record.problem:
        return None
    for request in at_name:
        outcome = request.outcome
        # An object that waits for its address keeps the records of its name.
        may_want_it = outcome is None or not outcome.values or outcome.identifier == record.set_identifier
        if may_want_it and request.source.key.namespace == record.owner.namespace:
            return None

    present = [key for key in authors if not view.context.reader.is_gone(key)]
    if present and not all(view.context.has_dropped(key, record.name) for key in present):
        return None
    if present and view.context.forecaster.is_assumed:
        message = f"{present[0]} does not have this name, but its pipeline, which you may not read, may add it"
        return Step("source", ExplanationResult.UNKNOWN, message)
    message = f"{authors[0]} no longer asks for it, and the sources have not deleted it"
    return Step("source", ExplanationResult.WARN, message, problems.UNASKED)
