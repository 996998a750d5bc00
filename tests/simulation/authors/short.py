"""Short stories, each about one name. Most are played side by side in one Zone, in rounds of one move for each name.

The names then share the set-up, the ending and most reconciles, and one fault or backup meets each in another state.
"""

from collections.abc import Iterator, Mapping
from itertools import combinations, permutations

from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.authors.author import ROUTES, Author
from tests.simulation.authors.groups import POLICIES
from tests.simulation.authors.moves import MOVES, Name
from tests.simulation.authors.protection import DELAYS
from tests.simulation.authors.restores import LEFT_OUT, restore
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

WATCHES = {
    "core": ("RecordSet", "ZoneUnit", "ZoneUnitSlice", "Zone", "Namespace"),
    "engine": ("RecordSet", "ZoneUnit", "ZoneUnitSlice"),
}
SETTLED = 45
"""Seconds in which an undisturbed change is complete."""


class ShortAuthor(Author):
    """Between two rounds, something may go wrong, and the Zone's owner may act. Most decisions are taken back."""

    PROVIDERS = (
        *("route53", "cloudflare", "rfc2136", "route53", "ids-only", "azure"),
        *("route53", "cloudflare", "google", "bridge", "route53", "cloudflare", "no-promises"),
    )
    WIDTHS = (1, 1, 3, 6)
    """How many names a story has. Alone, a name is never reconciled because of another one."""
    MOST_DELETIONS = (1, 2, 100, 100)
    FAULTS, DECISIONS = 0.3, 0.4
    """The share of the rounds that begin with a fault, and with a decision of the owner."""
    PAUSES = (0, 0.1, 1, 15, SETTLED, SETTLED, SETTLED, 290, 400, 800)

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        one = self.one
        self._provider = self.PROVIDERS[seed % len(self.PROVIDERS)]
        self.options |= {"protected": one(False, False, False, True, True), "most_deletions": one(*self.MOST_DELETIONS)}
        # Each story prefers a few moves, so that rare ones meet each other too.
        self._emphasis = dict.fromkeys(self._random.sample([*MOVES], 3), 3.0)
        self._reversals: list[Step] = []

    def steps(self, objects: Objects) -> Iterator[Step]:
        one, self._objects = self.one, objects
        policy = one("", one(*POLICIES)) if self._provider == "route53" else ""
        names = MORE_NAMES[: one(*self.WIDTHS)]
        self._names = [Name(each, self._random, objects, policy=policy, provider=self._provider) for each in names]
        if policy:
            self._emphasis["compete"] = 4
        if self.options["protected"]:
            yield step("owner.protect", one(*DELAYS))
        yield step("owner.allow_adoption", allowed=one(False, True, True))
        yield from self._plot()
        yield from self._ending()

    def _plot(self) -> Iterator[Step]:
        yield from self._publication(self._names)
        yield from self._rounds(self.one(3, 5, 7))

    def _ending(self) -> Iterator[Step]:
        """The simulation deletes the rest later, so a second wave of deletions meets what remains of this one."""
        if self.one(False, True):
            yield step("time.wait", self.one(SETTLED, 800))
            yield from self._fault("call", "watch", "watch", "crash")
            claims = [str(each) for each in self._objects.claims.values() if not each.deleting]
            yield step("tenants.delete", *self._random.sample(claims, 2 * len(claims) // 3))

    def _publication(self, names: list[Name]) -> Iterator[Step]:
        for name in names:
            yield from map(name.make, self.one(["create"], ["create", "edit"]))
        yield step("time.wait", 60)

    def _rounds(self, count: int) -> Iterator[Step]:
        for _ in range(count):
            yield from self._round(self._moves(self._emphasis))

    def _moves(self, emphasis: Mapping[str, float]) -> Iterator[Step]:
        return (each.draw(emphasis) for each in self._names)

    def _round(self, moves: Iterator[Step]) -> Iterator[Step]:
        yield from self._decisions()
        if self._random.random() < self.FAULTS:
            yield from self._fault("call", "watch", "crash", "any", "any")
        yield from moves
        yield step("time.wait", self.one(*self.PAUSES))

    def _fault(self, *sorts: str) -> Iterator[Step]:
        one = self.one
        self._name = one(*self._names).name
        match one(*sorts):
            case "call":
                yield self.pick(
                    (4, step("provider.lose_call", "write")),
                    (1, step("machine.kill_at", "write", after=False)),
                    (2, step("provider.lose_answer")),
                    (1, step("provider.apply_late", 20)),
                    (1, step("provider.lag", 20)),
                )
            case "watch":
                action = one("machine.expire_watch", "machine.expire_watch", "machine.delay_watch")
                process, seconds = one(*WATCHES), one(10, 60, 100, 400)
                kinds = one([one(*WATCHES[process])], *[WATCHES[process]] * 2)
                yield from (step(action, process, each, seconds) for each in kinds)
            case "crash":
                yield step("machine.kill_at", one(*ROUTES), after=one(False, True), down_for=one(1, 1, 60))
            case _:
                fault = one(*self._all_faults())()
                # The manual tells users of the bridge to turn the provider's cache off.
                if (self._provider, fault.action) != ("bridge", "provider.lag"):
                    yield fault

    def _decisions(self) -> Iterator[Step]:
        one = self.one
        if self._reversals and one(False, True):
            yield self._reversals.pop(0)
        if "heldDeletions" in self._objects.zone.get("status", {}) and one(False, True, True):
            yield one(step("owner.confirm"), step("owner.confirm"), step("owner.confirm_old"), step("owner.keep"))
        if self._random.random() < self.DECISIONS:
            decision, *reversal = one(*self._possible_decisions())
            self._reversals += reversal
            yield from (decision, step("time.wait", one(0, 15)))

    def _possible_decisions(self) -> Iterator[tuple[Step, ...]]:
        """Yield each step with the one that takes it back, if there is one."""
        one = self.one
        yield from [(step("owner.pause"), step("owner.resume")), (step("owner.ask_for_comparison"),)] * 2
        yield step("owner.allow", "api|shop"), step("owner.allow", ".*")
        for permission in ("owner.allow_retain", "owner.allow_adoption"):
            yield step(permission, allowed=False), step(permission, allowed=True)
        yield (step("owner.keep"),)
        yield (step("tenants.delete_namespace", one("team-a", "team-b")),)
        yield step("owner.delete_zone", with_ledger=one(False, True)), step("owner.create_zone")
        if self.options["protected"]:
            yield step("owner.unprotect"), step("owner.protect", one(*DELAYS))
            yield (step("owner.end_wait", *one([], [one(*self._names).name])),)
            yield (step("machine.lose_webhook", one(50, 400)),)
        else:
            yield step("owner.protect", one(*DELAYS)), step("owner.unprotect")


class RacesAuthor(ShortAuthor):
    """Every change meets a fault, and the next move comes before the controllers know the result."""

    # Most rules for races concern the providers that do not compare contents.
    PROVIDERS = (*ShortAuthor.PROVIDERS, "cloudflare", "ids-only", "bridge", "cloudflare")
    WIDTHS = (1, 6, 6, 8)
    DECISIONS = 0.1

    def _plot(self) -> Iterator[Step]:
        one, strangers = self.one, ("overwrite", "imitate", "tamper")
        yield from self._publication([each for each in self._names if one(False, False, True)])
        for _ in range(one(1, 1, 2)):
            yield from self._decisions()
            yield from self._fault(*["call"] * 5, "crash")
            if one(False, False, True):
                yield from self._fault("watch", "any")
            yield from self._moves(self._emphasis | dict.fromkeys(strangers, 0.1) | {"create": 2})
            for _ in range(one(1, 1, 2)):
                yield step("time.wait", one(0.1, 0.3, 1, 1, 5, 5, 15))
                yield from self._moves(self._emphasis | {"overwrite": 2, "imitate": 20, "tamper": 4})
            yield step("time.wait", one(SETTLED, 120, 400))

    def _ending(self) -> Iterator[Step]:
        """The time is better spent on another race."""
        return iter(())


class RestoreAuthor(ShortAuthor):
    """A backup follows any round, and a restore any later one."""

    # The judge of restores compares TTLs, which the bridge's provider may change.
    PROVIDERS = tuple(each for each in ShortAuthor.PROVIDERS if each != "bridge")
    WIDTHS = (1, 6, 8, 8, 8)
    MOST_DELETIONS = (2, *[100] * 7)
    FAULTS, DECISIONS = 0.1, 0.1
    PAUSES = (0.1, 1, SETTLED, SETTLED, SETTLED, 400, 400)

    def _plot(self) -> Iterator[Step]:
        one = self.one
        yield from self._publication(self._names)
        yield from self._rounds(one(0, 0, 0, 1, 1, 2))
        yield step("backups.back_up")
        # A backup is most dangerous for the records that have changed hands since.
        self._emphasis |= {"abandon": 3}
        lengths = {each: one(0, 1, 1, 1, 2, 3, 3, 3) for each in self._names}
        for number in range(max(lengths.values())):
            yield from self._round(each.draw(self._emphasis) for each in self._names if number < lengths[each])

    def _ending(self) -> Iterator[Step]:
        yield from self._reversals
        # The judge of restores knows no deletion that waits for its policy.
        misspelt = [str(each) for each in self._objects.claims.values() if each.deletion_policy == "retain"]
        yield from (step("tenants.retain", each) for each in misspelt)
        yield from restore(self, self.one("kubectl", "command", "velero", "etcd", "etcd"), (0, 2, *[120] * 4))

    def _possible_decisions(self) -> Iterator[tuple[Step, ...]]:
        return (each for each in super()._possible_decisions() if each[0].action not in LEFT_OUT)


class OrdersAuthor(ShortAuthor):
    """Six names get the six orders of three moves. Consecutive seeds go through all sets of three."""

    SETS = tuple(combinations(MOVES, 3))
    WIDTHS = (6,)
    DECISIONS = 0.1

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        # The factor makes neighbours differ. Each pass begins one set later, so a set gets another provider.
        self._orders = [*permutations(self.SETS[(101 * seed + seed // len(self.SETS)) % len(self.SETS)])]

    def _plot(self) -> Iterator[Step]:
        yield from self._publication(self._names)
        for moves in zip(*self._orders, strict=True):
            yield from self._round(map(Name.make, self._names, moves, strict=False))
