"""The promises about the VPCs of a private zone."""

from collections.abc import Callable
from math import inf

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Document, Objects
from tests.simulation.judge.zones import ZoneJudge
from tests.simulation.world.vpcs import FOREIGN_VPC, WRONG_VPC
from tests.simulation.world.zone import Zone


class NetworkJudge:
    """Is told of each change of an association before it happens."""

    def __init__(self, zone: Zone, objects: Objects, judge: ZoneJudge, broken: Callable[[str, str], None]) -> None:
        self._zone, self._objects, self._judge, self._broken = zone, objects, judge, broken
        self._lists: list[tuple[float, set[str]]] = [(-inf, set())]
        """Since when the class lists which VPCs."""
        self._shown: set[str] = set()
        self._removable: set[str] = set()
        """The class listed these while our last read did not show them."""
        self._ours: set[str] = set()
        """We associated these, so we must remove them."""
        self._removed_at: dict[str, float] = {}

    def class_changed(self, document: Document) -> None:
        self._lists.append((self._objects.now, {each["id"] for each in document["spec"]["parameters"].get("vpcs", ())}))
        self._note_missing()

    def ledger_gone(self) -> None:
        self._ours.clear()

    def read(self) -> None:
        self._note_missing()
        self._shown = set(self._zone.vpcs)
        self._note_missing()

    def added(self, vpc: str, sent_at: float | None) -> None:
        """Follow an association or authorization. One without `sent_at` is a stranger's."""
        now = self._objects.now
        if sent_at is None:
            removed_at = self._removed_at.get(vpc, inf)
            is_settled = removed_at < now - 60 and self._objects.network.worked(removed_at - 1, now)
            if not Excuse.VPC_BESIDE_OUR_CALL.covers(vpc in self._removable and not is_settled):
                self._removable.discard(vpc)
        elif not any(vpc in each for each in self._objects.believable(self._lists, sent_at)):
            self._broken("One owner", f"no class asks for {vpc}")
        elif not self._objects.is_late(sent_at):
            self._removable.add(vpc)
            self._ours.add(vpc)
            self._judge.respect_the_pause(f"{vpc} was added", sent_at)
        elif vpc not in {*self._zone.vpcs, *self._zone.authorized}:  # what we had revoked comes back as a stranger's
            self._ours.discard(vpc)

    def removed(self, vpc: str, sent_at: float | None) -> None:
        self._ours.discard(vpc)
        if sent_at is None or self._objects.is_late(sent_at):
            return
        self._removed_at[vpc] = self._objects.now
        self._judge.respect_the_pause(f"{vpc} was removed", sent_at)
        lists = [each for each in self._objects.believable(self._lists, sent_at) if vpc not in each]
        if vpc not in self._removable or self._judge.is_shared(sent_at):
            self._broken("Strangers are safe", f"the association of {vpc} was removed, which others may need")
        elif not lists:
            self._broken("Every deletion was asked for", f"{vpc} was removed, but the class lists it")
        elif not any(
            each <= {*self._shown, *self._zone.vpcs, *self._removable - {WRONG_VPC, FOREIGN_VPC}} for each in lists
        ):
            self._broken("No gap", f"{vpc} was removed before the listed VPCs were added")
        self._note_missing()

    @property
    def has_problem(self) -> bool:
        """True if the Zone has a reason to say that its VPCs are not as listed."""
        return bool((self._lists[-1][1] - set(self._zone.vpcs)) & {WRONG_VPC, FOREIGN_VPC})

    def check_end(self) -> None:
        listed, present, objects = self._lists[-1][1], set(self._zone.vpcs), self._objects
        if not objects.zone or objects.zone_deleted_at < inf or objects.pauses[-1][1] or not self._zone.id:
            return
        if missing := listed - present - {WRONG_VPC, *self._zone.authorized}:
            self._broken("It ends", f"{missing} is listed, but neither associated nor authorized")
        left = self._ours & {*present, *self._zone.authorized} - listed
        if left and not self.has_problem and not self._judge.may_be_shared:
            self._broken("No orphan", f"{left} is no longer listed, but it stays")

    def _note_missing(self) -> None:
        for vpc in set().union(*self._objects.believable(self._lists, self._objects.now)):
            if vpc not in self._shown or vpc not in self._zone.vpcs:
                self._removable.add(vpc)
                self._removed_at.pop(vpc, None)
