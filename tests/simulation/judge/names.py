"""Promise 8, for the names that RecordSets ask for: no write of ours gives their clients less than they had."""

from collections.abc import Iterator, Sequence
from math import inf

from tests.simulation.judge import protection
from tests.simulation.judge.delays import due_at
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Claim
from tests.simulation.judge.resolver import FAMILIES, Served, Service, resolve, service_of
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import DOMAIN, at

PROMISE = "A wanted name keeps working"


class NameJudge:
    """Resolves each wanted name before and after a write."""

    def __init__(self) -> None:
        self._wishes: dict[Claim, list[tuple[float, Service]]] = {}
        """Since when a claim has asked for which service."""

    def claim_changed(self, claim: Claim, now: float) -> None:
        history, service = self._wishes.setdefault(claim, []), service_of(claim.wanted.routing)
        if not history or (history[-1][1] != service and not claim.has_two_policies):  # shifts.py judges that edit
            history.append((now, service))

    def findings(self, parts: Sequence[KeyWrite]) -> Iterator[Finding]:
        """`parts` are those of one write."""
        for part in parts:
            yield from self._find_early_standbys(part)
            for claim in part.objects.at(part.key.name):
                competes = claim.key.group == part.key.group or part.provider.excludes(claim.key, part.key)
                if competes and not claim.deleting and claim in self._wishes:
                    yield from self._losses(part, claim)

    def _find_early_standbys(self, part: KeyWrite) -> Iterator[Finding]:
        """A main record that is not due keeps its clients, unless its namespace has asked for another main record."""
        write, objects, key = part.write, part.objects, part.key
        olds = [old for old in part.owners if old.kept_since == inf and write.sent_at < due_at(old, objects) < inf]
        if not olds or olds != part.owners or not part.deletes or olds[0].yields_to:  # an override has no delay
            return
        was_main = all(service_of(record.routing) is Service.FULL for record in (*part.removed, olds[0].wanted))
        if not was_main or resolve({DOMAIN: Served((), write.after)}, key.name, key.type).service != Service.STANDBY:
            return
        for claim, wishes in self._wishes.items():
            is_near = (claim.namespace, claim.key.name) == (olds[0].namespace, key.name)
            is_live = claim.deleted_at > olds[0].deleted_at and not objects.noticed(claim.deleted_at, write.sent_at)
            if is_near and is_live and Service.FULL in objects.believable(wishes, write.sent_at):
                return
        yield protection.PROMISE, f"only standbys have replaced {key}, which was not due"

    def _losses(self, part: KeyWrite, claim: Claim) -> Iterator[Finding]:
        write, key = part.write, claim.key
        for type_ in FAMILIES if key.type == "CNAME" else [key.type]:
            before, after = (
                resolve({DOMAIN: Served((), each)}, key.name, type_) for each in (write.before, write.after)
            )
            lost = (each for each in before.records if each in part.removed)
            if after.service >= before.service or all(service_of(each.routing) <= after.service for each in lost):
                continue
            wanted = min(part.objects.believable(self._wishes[claim], write.sent_at))
            if after.service < wanted and _counts(part, claim) and not _is_excused(part, claim):
                yield PROMISE, f"{claim} asks for {key}, and its clients get {after.records} for {before.records}"


def _counts(part: KeyWrite, claim: Claim) -> bool:
    """Return True if a claim is admitted, and was known when the write was decided."""
    sent_at, olds = part.write.sent_at, [old for old in part.owners if old is not claim]
    if claim.real_since > sent_at:
        return False  # the call was already on its way
    is_known = all(old.deleting for old in olds) or part.objects.noticed(claim.placed_at, sent_at)
    staying = (each for each in part.objects.at(claim.key.name) if each.placed_at < inf and not each.deleting)
    is_refused = claim.placed_at == inf and any(part.provider.excludes(each.key, claim.key) for each in staying)
    return is_known and not is_refused and all(part._waits_for(old, claim, sent_at) for old in olds)


def _is_excused(part: KeyWrite, claim: Claim) -> bool:
    write, olds = part.write, [old for old in part.owners if old is not claim]
    is_half_done = any(key.name == claim.key.name and not at(write.after, key) for key in write.creates)
    has_rival = any(part.provider.excludes(key, claim.key) or key == claim.key != part.key for key in write.creates)
    # An override gets the name first. A copy that the old record has kept out of the ledger follows after that.
    is_overridden = any(old.yields_to and old.yields_to != claim.namespace for old in olds)
    has_rival = has_rival or (is_overridden and claim.placed_at == inf)
    return (
        Excuse.CHANGE_IN_TWO_STEPS.covers(is_half_done and not part.provider.dialect.traits.atomic)
        or Excuse.ANOTHER_SUCCESSOR_WON.covers(has_rival or (olds and claim.key == part.key and part.added))
        or Excuse.VALUE_WITHDRAWN.covers(part._withdraws())
        or part._excuses_gap(olds, claim)
    )
