"""Stories about routing groups."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMESPACES
from tests.simulation.actors.stranger import ACTIONS, THEIRS
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.story import Step, step
from tests.simulation.world.records import MISSING_CHECK

MEMBERS = ("blue", "green", "red")
SETTINGS = {
    "weight": (0, 10, 90),
    "failover": ("Primary", "Secondary", "Secondary"),
    "latencyRegion": ("eu-west-1", "us-east-1", "eu-central-1"),
}
POLICIES = ("weight", "weight", "weight", "failover", "failover", "latencyRegion")
NAMES = ("www", "api")


class GroupsAuthor(Author):
    """Most members of a story have the same policy, so that they fit."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._types, self._migrates = ("A", "A", "CNAME"), False
        self._policy = self.one(*POLICIES)

    def _events(self, objects: Objects) -> Iterator[Step]:
        losers = [each for each in objects.claims.values() if each.condition("Accepted")["status"] == "False"]
        if len(losers) > 1:  # otherwise few RecordSets get as far as the provider
            yield step("tenants.delete", str(self.one(*losers)))
        group = [each for each in objects.claims.values() if self._is_in_group(each) and not each.deleting]
        members = [each for each in group if each.key.member]
        plan = self.one(None, None, None, None, self._convert, self._edit_all, self._edit_all, self._shift)
        if plan is None or not group:
            yield from super()._events(objects)
            return
        for each in plan(members):
            yield each
            yield step("time.wait", self.one(0, 0, 0.1, 1, 5, 40))
        yield self.one(self._follow_up(objects), step("time.wait", self.one(*PAUSES)))

    def _is_in_group(self, claim: Claim) -> bool:
        return claim.name.startswith(f"{self._name}-{self._type.lower()}") and claim.namespace == self._namespace

    def _convert(self, members: list[Claim]) -> Iterator[Step]:
        """Go from a simple record set to members, or back."""
        if members:
            yield step("tenants.create", self._namespace, self._name, self.one(self._type, self._type, *self._types))
            yield from (step("tenants.delete", str(each)) for each in members)
        else:
            yield from (self._member(self._namespace, self._name, self._type, each) for each in MEMBERS[:2])
            yield step("tenants.delete", self._claim)

    def _edit_all(self, members: list[Claim]) -> Iterator[Step]:
        """Give the group another TTL or policy, or let its members swap their settings."""
        ttl, policy = self.one(60, 300), self.one(self._policy, self._policy, *POLICIES)
        shift, only_ttl = self.one(0, 1), self.one(False, False, True)
        for place, claim in enumerate(members):
            routing = {} if only_ttl else {policy: SETTINGS[policy][(place ^ shift) % 3]}
            yield step("tenants.route", str(claim), ttl=ttl, **routing)

    def _shift(self, members: list[Claim]) -> Iterator[Step]:
        """Move the traffic of a group with a standby to a new member or to the standby, which may be refused."""
        policy, active, idle = self.one(("weight", 100, 0), ("failover", "Primary", "Secondary"))
        main, standby, new = (f"{self._namespace}/{self._name}-{self._type.lower()}-{each}" for each in MEMBERS)
        present = set(map(str, members))
        for claim, setting in ((main, active), (standby, idle)):
            yield step("tenants.route" if claim in present else "tenants.join", claim, ttl=300, **{policy: setting})
        others = present - {main, standby} if members else {self._claim}
        yield from (step("tenants.delete", each) for each in sorted(others))
        yield step("time.wait", 60)
        wanted = {policy: active} | self.one({}, *[{"healthCheckID": MISSING_CHECK}] * 2)
        replacement = step("tenants.join", new, **wanted), step("tenants.delete", main)
        swap = step("tenants.route", standby, **wanted), step("tenants.route", main, **{policy: idle})
        yield from self.one(replacement, replacement, swap)

    def _routing(self, member: str) -> dict[str, object]:
        policy = self.one(*[self._policy] * 9, self.one(*POLICIES))
        setting = self.one(*[SETTINGS[policy][MEMBERS.index(member)]] * 5, *SETTINGS[policy])
        return {policy: setting} | self.one(*[{}] * 9, {"healthCheckID": MISSING_CHECK})

    def _member(self, namespace: str, name: str, type_: str, member: str, twin: str = "") -> Step:
        claim, ttl = f"{namespace}/{name}-{type_.lower()}-{member}{twin}", self.one(*[300] * 7, 60)
        return step("tenants.join", claim, series=self.one(1, 2), ttl=ttl, **self._routing(member))

    def _creation(self, *, near: bool) -> Step:
        one = self.one
        namespace = one(self._namespace, self._namespace, one(*NAMESPACES))
        name, type_ = (self._name, self._type) if near else (one(*NAMES), one("A", *self._types))
        member = self._member(namespace, name, type_, one(*MEMBERS), one("", "", "", "-b"))
        return one(member, member, member, step("tenants.create", namespace, name, type_, series=one(1, 2)))

    def _edit(self) -> Step:
        routing = step("tenants.route", self._claim, **self._routing(self.one(*MEMBERS)))
        return self.one(super()._edit(), routing, routing, step("tenants.route", self._claim, ttl=self.one(60, 300)))

    def _follow_up(self, objects: Objects) -> Step:
        namespace, member = self.one(self._namespace, *NAMESPACES), self.one(*MEMBERS, "theirs")
        adoption = step("tenants.adopt", namespace, self._name, self._type, member=member, twin=self.one("", "-b"))
        return self.pick((6, super()._follow_up(objects)), (1, adoption), (2, self._creation(near=True)))

    def _strangers_write(self) -> Step:
        one = self.one
        place = one(self._name, self._name, *NAMES), self._type, one("theirs", "theirs", *MEMBERS)
        routing = one({}, {self._policy: one(*SETTINGS[self._policy])})
        write = step(
            "stranger.write_member", one("put", "delete", *ACTIONS), *place, series=one(THEIRS, THEIRS, 1), **routing
        )
        return one(write, write, write, super()._strangers_write())
