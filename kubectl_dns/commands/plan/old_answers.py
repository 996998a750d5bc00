"""Says that a source object keeps its record if its edit is refused."""

from collections.abc import Sequence

from kubectl_dns.commands.plan.drafts import Draft
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from libdnsapi.api.meta import ObjectKey


def keep_old_answers(drafts: Sequence[Draft], lines: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Add the old answer to each refusal, and leave out the deletion that would have made room for the new one.

    `lines` are the drafts with their verdicts, in the same order.
    """
    replaced = _find_replaced(drafts, lines)
    staying: set[ObjectKey] = set()
    noted = []
    for draft, line in zip(drafts, lines, strict=True):
        old_answers = [old for old in draft.old_answers if old.owner not in replaced]
        if line.is_refused and old_answers:
            staying.update(old.owner for old in old_answers)
            shown = "; ".join(f"{old.title} {old.shown}" for old in old_answers)
            noted.append(line.with_notes(f"The old answer stays: {shown}."))
        else:
            noted.append(line)

    kept = []
    for draft, line in zip(drafts, noted, strict=True):
        is_staying = draft.record_set is not None and draft.record_set.object_key in staying
        if not (line.action is PlannedAction.DELETE and is_staying):
            kept.append(line)
    return kept


def _find_replaced(drafts: Sequence[Draft], lines: Sequence[PlannedChange]) -> set[ObjectKey]:
    """Return the RecordSets of the old records that an accepted line of their object edits or replaces."""
    replaced: set[ObjectKey] = set()
    for draft, line in zip(drafts, lines, strict=True):
        if line.action is not PlannedAction.NONE and not line.is_refused:
            replaced.update(old.owner for old in draft.old_answers)
    return replaced
