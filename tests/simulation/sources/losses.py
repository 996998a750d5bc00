"""Promises 2 and 8 for the sources: what one write of ours takes from the clients of a name."""

from collections.abc import Iterator
from dataclasses import dataclass
from math import inf

from libdnsapi.api.source_metadata.names import POLICY_ANNOTATION, YIELDS_TO_ANNOTATION
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.names import PROMISE
from tests.simulation.judge.resolver import Answer, Service, service_of
from tests.simulation.judge.writes import Finding
from tests.simulation.sources.manifests import is_address
from tests.simulation.sources.published import Made
from tests.simulation.sources.wishes import Moment, Wish


@dataclass(frozen=True)
class Loss:
    """A name works less well for one address family, because the record of `owner` was changed or deleted."""

    family: str
    before: Answer
    after: Answer
    owner: Made
    moments: list[Moment]
    """All that the controllers may have taken for the present when they decided."""
    sent_at: float
    is_ending: bool
    """Whether the owner's namespace is being deleted."""
    is_replaced: bool
    """Whether the same write gives the name another record."""
    when_due: list[Moment]
    """In a protected Zone: all that they may have taken for the present when the record was due."""
    is_private: bool = False
    """Whether the name belongs to a private zone."""

    def findings(self) -> Iterator[Finding]:
        owner = self.owner
        what = f"clients of {owner.key.name} {self.family} get {self.after.records} for {self.before.records}"
        if self.when_due and all(self._is_back(each) for each in self.when_due):
            yield PROMISE, f"{what}, although it was asked for again before it was due"
        # A team's copy is its own RecordSet, which goes with its namespace under every policy.
        if owner.by_hand or (owner.is_copy and self.is_ending):
            return
        is_wanted = all(_service(self._wishes(each), self.family) > self.after.service for each in self.moments)
        if is_wanted and not Excuse.GAP_AT_THE_END.covers(self.is_ending and not self.when_due):
            yield PROMISE, f"{what}, although {self._wishes(self.moments[-1])[0].source} asks for it"
        elif not (self.is_replaced or self._blocks_heir()) and _never_deletes(owner, self.moments):
            yield "Every deletion was asked for", f"{what}, although no pipeline with the policy sync covers it"

    def _blocks_heir(self) -> bool:
        """A name's addresses belong to one namespace, so a hand-over ends the family that the heir lacks."""
        heir = self.owner.document["metadata"].get("annotations", {}).get(YIELDS_TO_ANNOTATION)
        if heir in {None, self.owner.namespace}:
            return False
        asked = (each.at(heir, self.owner.key.name) for each in self.moments if each.hands_over)
        return any(wishes and not any(wish.has(self.family) for wish in wishes) for wishes in asked)

    def _is_back(self, moment: Moment) -> bool:
        """Return True if one namespace, whichever, asks for the name, and a pipeline covers it."""
        wishes = [each for each in moment.wishes if each.targets and each.host == self.owner.key.name]
        is_stranger = any(each.namespace != self.owner.namespace for each in wishes)
        if self.is_private and (self.owner.by_hand or is_stranger):
            return False  # A person has withdrawn it, or another team's internal address would become public.
        key = self.owner.key
        is_same_record = any(each.member == key.member and key.type in dict(each.records) for each in wishes)
        if self.is_private and not is_same_record:
            return False  # Another type or member is a new public record, which a private name does not get.
        is_covered = len({each.namespace for each in wishes}) == 1 and moment.policies(
            wishes[0].namespace, wishes[0].host
        )
        return bool(is_covered) and agree(wishes) and _service(wishes, self.family) > self.after.service

    def _wishes(self, moment: Moment) -> list[Wish]:
        """An object with a mistake, or one that went with its kind, keeps only its own records."""
        kept = []
        for wish, until in moment.kept.items():
            has_grace = until < inf and wish.kind not in moment.removed_kinds
            if until > self.sent_at and (has_grace or self.owner.comes_from(wish.source)):
                kept.append(wish)
        place = self.owner.namespace, self.owner.key.name
        waiting = (
            each for each in moment.kept if self.owner.comes_from(each.source) and moment.keeps(each.source, *place)
        )
        return [
            each for each in (*moment.wishes, *kept, *waiting) if each.targets and (each.namespace, each.host) == place
        ]


def _never_deletes(made: Made, moments: list[Moment]) -> bool:
    """Without a pipeline a RecordSet stays, too, but only as long as its namespace.

    An orphan has the policy of its last pipeline, whichever covers its name now.
    """
    annotations = made.document["metadata"].get("annotations", {})
    if made.with_namespace and made.is_orphan and POLICY_ANNOTATION not in annotations:
        return False
    # A record keeps its policy when its Zone is deleted, or leaves the pipeline.
    with_zones = [each._replace(cut_off=frozenset()) for each in moments]
    policies = [each.policies(made.namespace, made.key.name) for each in with_zones]
    is_served = all(policies) and all(each.selects(made.namespace) for each in moments)
    return not any("sync" in each for each in policies) and (not made.with_namespace or is_served)


def serves_only_ipv4(wishes: list[Wish]) -> bool:
    return _service(wishes, "A") is Service.FULL and agree(wishes) and _service(wishes, "AAAA") < Service.FULL


def agree(wishes: list[Wish]) -> bool:
    """Return True if the wishes for one name can all be published together."""
    return all(_fit(one, other) for one in wishes for other in wishes)


def _fit(one: Wish, other: Wish) -> bool:
    if one.member == other.member:
        can_merge = one.targets == other.targets or all(map(is_address, one.targets + other.targets))
        return can_merge and one.routing == other.routing
    if not _are_siblings(one, other):
        return False
    mine, theirs = (next(option for option in each.routing if option[0] != "healthCheckID") for each in (one, other))
    return mine[0] == theirs[0] and (mine[0] == "weight" or mine != theirs)


def _are_siblings(one: Wish, other: Wish) -> bool:
    have_one_type = ("CNAME" in dict(one.records)) == ("CNAME" in dict(other.records))
    return bool(one.member and other.member) and one.member != other.member and have_one_type


def _service(wishes: list[Wish], family: str) -> Service:
    """Return the best service that is asked for. Of wishes for the same place, any may be the admitted one."""
    services = {each: service_of(each.routing) if each.has(family) else Service.NONE for each in wishes}
    rivals = ([one, *(each for each in wishes if not (_are_siblings(one, each) or _fit(one, each)))] for one in wishes)
    return max((min(map(services.get, each)) for each in rivals), default=Service.NONE)
