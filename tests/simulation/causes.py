"""The known faults, by cause. A search counts their stories apart, so that no new fault hides behind one."""

import re
from typing import NamedTuple

from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.story import Story


class Cause(NamedTuple):
    """Each has a story in test_known_faults.py, and a row in docs/reliability.md."""

    name: str
    promise: str
    steps: tuple[str, ...]
    """Patterns of the steps without which it cannot happen."""
    finding: str = ""
    """A pattern for the judge's words, if the promise has many rules."""

    def explains(self, story: Story, error: BrokenPromiseError) -> bool:
        """Return True if the story has each of these steps, and keeps all promises without the last."""
        if error.promise != self.promise or not re.search(self.finding, str(error)):
            return False
        if not all(re.search(pattern, str(story)) for pattern in self.steps):
            return False
        others = [step for step in story.steps if not re.search(self.steps[-1], str(step))]
        return Story(story.provider, story.options, others).play() is None


LOST_DELEGATION = Cause(
    "A stranger removes a delegation while a name moves to the child",
    "A wanted name keeps working",
    (r"pipeline\.add_zones", r'stranger\.write\("delete", "sub", "NS"'),
)
UNREADABLE_KEYS = Cause(
    "A DS is not checked against unreadable keys of a Zone without spec.dnssec",
    "No answer becomes bogus",
    (r"\.(create|ask)\(None", r'signer\.trouble|child_machine\.|delay_watch\("engine"'),
)
RELEASED_DELEGATION = Cause(
    "A restore releases the delegation that a deleted child Zone waits for",
    "It ends",
    (r"parent\.delegate", r'backups\.recover\("velero', r"(blue|green)\.delete\("),
)
CHANGED_RETURN = Cause(
    "A stranger changes the first write of a RecordSet that came back",
    "It ends",
    (r"tenants\.(create|apply_again)|gitops\.", r"stranger\.write_at_call"),
    "still says .*which no RecordSet of this Zone owns",
)
REPEATED_MOVE = Cause(
    "A restart repeats a move to a child Zone that a mistyped object has not finished",
    "It ends",
    (r"pipeline\.add_zones", r"mistyped=True"),
    "a restart of the sources led to a write",
)
EDIT_AFTER_RETAIN = Cause(
    "A controller whose watch is behind sends the last edit of a retained record",
    "Strangers are safe",
    (r"tenants\.(retain|abandon|move)", r"tenants\.edit", r'delay_watch\("engine", "ZoneUnit'),
    "a stranger's record was changed",
)
UNSEEN_RECORD = Cause(
    "Core, whose watch is behind, does not know that a refused record was published after all",
    "No gap",
    (r"provider\.refuse", r'delay_watch\("core", "ZoneUnit'),
    "its successor .* was not created",
)
GUARDED_COPIES = Cause(
    "The copies of a wildcard that is edited twice at once count as ordinary records",
    "It ends",
    (r"cert_manager\.begin", r"wildcard\.edit"),
    "wildcard-copy.* remains",
)
STALLED_MOVE = Cause(
    "A stranger edits a member that moves, while another member of its group is deleted",
    "It ends",
    (r"appthrust\.io/shared", r'stranger\.write_member\("edit"', r"tenants\.hand_over"),
    "still says .*setIdentifier=.*(stays until RecordSet|moves traffic in its group)",
)
UNSEEN_VIEW = Cause(
    "A public Zone leaves its pipeline, and who cannot read a route's Gateway takes the route for a private one",
    "Every report is true",
    (r"Route/", r"troubles\.relabel_zone"),
    r"with a RecordSet only in the other view, for the (owner|team): \w+Route/",
)
UNSEEN_SURPLUS = Cause(
    "Who cannot read a route's Gateway does not see that another object keeps an old address at its name",
    "Every report is true",
    (r"Route/",),
    r"exits with 0 for the (owner|team): \w+Route/.*also a target that nobody asks for",
)
CAUSES = (
    LOST_DELEGATION,
    UNREADABLE_KEYS,
    RELEASED_DELEGATION,
    CHANGED_RETURN,
    REPEATED_MOVE,
    EDIT_AFTER_RETAIN,
    UNSEEN_RECORD,
    GUARDED_COPIES,
    STALLED_MOVE,
    UNSEEN_VIEW,
    UNSEEN_SURPLUS,
)
