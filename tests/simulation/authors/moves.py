"""What can happen to one name. There are few contents and RecordSets, so a name often returns to an earlier state."""

from collections.abc import Mapping
from random import Random

from tests.simulation.authors.groups import MEMBERS, SETTINGS
from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.story import Step, step
from tests.simulation.world.records import MISSING_CHECK, full_name

MOVES = {
    # move: its weight while the name has a live RecordSet, and while it has none
    "create": (0, 10),
    "edit": (5, 0),
    "delete": (5, 0),
    "abandon": (3, 0),
    "replace": (2, 0),
    "compete": (2, 2),
    "overwrite": (1.5, 7),
    "imitate": (1, 2),
    "tamper": (1.5, 1),
    "adopt": (0.5, 2),
    "move": (1, 0),
    "set_policy": (1, 1),
    "repeat": (1, 1),
    "reverse": (3, 3),
}
OPTIONS = ({"proxied": True}, {"proxied": True}, {"ttl": "Auto"}, {"comment": "ours"}, {"tags": ["team:a"]})
"""Those of Cloudflare."""


class Name:
    """Each move is a method that returns a step and its reversal. With a `policy`, the name has a group."""

    def __init__(self, name: str, random: Random, objects: Objects, *, policy: str, provider: str) -> None:
        self.name, self._random, self._objects = name, random, objects
        self._policy, self._provider = policy, provider
        self._has_options = provider == "cloudflare" and self._one(False, True)
        self._type, self._size = self._one("A", "A", "A", "CNAME", "TXT"), self._one(1, 1, 2)
        self._member = MEMBERS[0] if policy else ""
        self._first = self._creation(self._one("team-a", "team-a", "team-a", "dns"), self._type, self._member)
        self._past: list[tuple[Step, Step]] = []

    def draw(self, emphasis: Mapping[str, float]) -> Step:
        """Return the step of a move that is possible now. `emphasis` multiplies the weights."""
        column = not self._live()
        weights = [each[column] * emphasis.get(move, 1) for move, each in MOVES.items()]
        return self.make(self._random.choices([*MOVES], weights)[0])

    def make(self, move: str) -> Step:
        if live := self._live():
            self._turn_to(self._one(*live))
        self._past.append(getattr(self, f"_{move}")())
        return self._past[-1][0]

    def _live(self) -> list[Claim]:
        return [each for each in self._objects.at(full_name(self.name)) if not each.deleting]

    def _turn_to(self, claim: Claim) -> None:
        self._claim, self._type, self._member = str(claim), claim.key.type, claim.key.member

    def _one[T](self, *values: T) -> T:
        return self._random.choice(values)

    def _creation(self, namespace: str, type_: str, member: str, twin: str = "", series: int = 1) -> tuple[Step, Step]:
        self._claim = claim = self._claim_name(namespace, type_, member, twin)
        if member:
            routing = {self._policy: SETTINGS[self._policy][MEMBERS.index(member)]}
            return step("tenants.join", claim, series=series, **routing), step("tenants.delete", claim)
        creation = step("tenants.create", namespace, self.name, type_, series=series, size=self._size, twin=twin)
        return creation, step("tenants.delete", claim)

    def _claim_name(self, namespace: str, type_: str, member: str, twin: str) -> str:
        return f"{namespace}/{self.name}-{type_.lower()}{member and f'-{member}'}{twin}"

    def _other_type(self) -> str:
        return self._one("A", "A", "TXT") if self._type == "CNAME" else self._one("CNAME", "CNAME", "AAAA")

    def _or_back(self, forth: Step) -> tuple[Step, Step]:
        return forth, step("tenants.apply_again", self._claim)

    def _strangers(self, action: str, type_: str, member: str) -> tuple[Step, Step]:
        method, place = ("write_member", (type_, member)) if member else ("write", (type_,))
        forth, back = (step(f"stranger.{method}", each, self.name, *place) for each in (action, "delete"))
        return forth, step("stranger.imitate", self._claim) if action.startswith("delete") else back

    def _create(self) -> tuple[Step, Step]:
        return self._first

    def _edit(self) -> tuple[Step, Step]:
        one, claim = self._one, self._claim
        if self._has_options and one(False, True):
            return step("tenants.set_options", claim, **one(*OPTIONS)), step("tenants.set_options", claim)
        if self._member and one(False, True):
            new, old = ({self._policy: each} for each in self._random.sample(SETTINGS[self._policy], 2))
            check = one({}, {}, {"healthCheckID": MISSING_CHECK})
            return step("tenants.route", claim, **new, **check), step("tenants.route", claim, **old)
        change = {"size": self._size} | one({"series": 2}, {"series": 3}, {"size": 3 - self._size}, {"ttl": 600})
        return step("tenants.edit", claim, **change), step("tenants.edit", claim, size=self._size)

    def _delete(self) -> tuple[Step, Step]:
        return self._or_back(step("tenants.delete", self._claim))

    def _abandon(self) -> tuple[Step, Step]:
        return self._or_back(step("tenants.abandon", self._claim))

    def _replace(self) -> tuple[Step, Step]:
        type_ = self._one(self._type, self._other_type())
        return self._or_back(step("tenants.replace", self._claim, type_, series=self._one(1, 2)))

    def _compete(self) -> tuple[Step, Step]:
        one = self._one
        member = one("", *MEMBERS, *MEMBERS[1:]) if self._policy else ""
        namespace = one("team-b", *[self._claim.partition("/")[0]] * (3 if member else 1))
        type_ = self._type if member else one(self._type, self._other_type())
        return self._creation(namespace, type_, member, "-b", one(1, 2))

    def _overwrite(self) -> tuple[Step, Step]:
        return self._strangers("put", self._type, self._member)

    def _imitate(self) -> tuple[Step, Step]:
        difference = self._one(
            {}, {"ttl": 60}, {"ttl": 900}, {"comment": "theirs"} if self._has_options else {"ttl": 900}
        )
        if self._provider == "bridge":  # a webhook provider may itself store another TTL
            difference = {}
        return step("stranger.imitate", self._claim, **difference), self._overwrite()[1]

    def _tamper(self) -> tuple[Step, Step]:
        action = self._one("add", "edit", "delete", "delete-one", "put")
        if action != "put":
            return self._strangers(action, self._type, self._member)
        beside = (self._type, "theirs") if self._member else (self._one("TXT", self._other_type()), "")
        return self._strangers(action, *beside)

    def _adopt(self) -> tuple[Step, Step]:
        namespace, twin = self._one("team-a", "team-b", "dns"), self._one("", "-b")
        claim = self._claim_name(namespace, self._type, self._member, twin)
        adoption = step("tenants.adopt", namespace, self.name, self._type, member=self._member, twin=twin)
        takeover = step("tenants.take_over", claim, overwrite=self._one(False, True, True), size=self._size)
        return adoption if self._member else self._one(adoption, takeover), step("tenants.delete", claim)

    def _move(self) -> tuple[Step, Step]:
        namespace = "team-a" if self._claim.startswith("team-b") else "team-b"
        return self._or_back(step(self._one("tenants.move", "tenants.hand_over"), self._claim, namespace))

    def _set_policy(self) -> tuple[Step, Step]:
        claim = self._one(self._claim, *map(str, self._objects.at(full_name(self.name))))
        policy = self._one("Retain", "Retain", "Immediate", "retain")
        return step("tenants.retain", claim, policy=policy), step("tenants.retain", claim, policy=None)

    def _repeat(self) -> tuple[Step, Step]:
        return self._one(*self._past[:-1] or [self._first])

    def _reverse(self) -> tuple[Step, Step]:
        return self._one(*self._past[-2:])[::-1] if self._past else self._first
