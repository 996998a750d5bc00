"""Says that a source object keeps its record if its edit is refused."""

from collections.abc import Sequence

from kubectl_dns.commands.plan.source_changes import Draft
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange


def keep_old_answers(drafts: Sequence[Draft], lines: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Add the old answer to each refusal, and leave out the deletion that would have made room for the new one.

    `lines` are the drafts with their verdicts, in the same order.
    """
    replaced: set[tuple[str, str]] = set()
    for draft, line in zip(drafts, lines, strict=True):
        if line.action is not PlannedAction.NONE and not line.is_refused:
            # Another line of the same object edits or replaces the old record after all.
            replaced.update(old.owner for old in draft.old_answers)

    staying: set[tuple[str, str]] = set()
    noted = []
    for draft, line in zip(drafts, lines, strict=True):
        olds = [old for old in draft.old_answers if line.is_refused and old.owner not in replaced]
        staying.update(old.owner for old in olds)
        shown = "; ".join(f"{old.title} {old.shown}" for old in olds)
        noted.append(line.noted(f"The old answer stays: {shown}.") if olds else line)

    kept = []
    for draft, line in zip(drafts, noted, strict=True):
        is_held_back = line.action is PlannedAction.DELETE and draft.record_set and draft.record_set[1:] in staying
        if not is_held_back:
            kept.append(line)
    return kept
