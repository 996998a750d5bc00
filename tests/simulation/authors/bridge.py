"""Stories about a provider whose lists and answers cannot be trusted."""

from collections.abc import Callable, Iterator

from tests.simulation.actors.contents import NAMESPACES, TYPES, WORDS
from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class BridgeAuthor(Author):
    """The usual story. Most scenes begin with a fault of the webhook provider, and some are about the witness."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._types = ("NS", "SRV", "CNAME", "TXT") if seed % 4 == 3 else TYPES
        self._own_faults = self._random.sample(self._bridge_faults(), self.one(2, 3, 8))
        self._has_second_instance = seed % 3 == 0
        self._rejects_successors = seed % 5 == 4
        self._splits_texts = seed % 7 == 5
        self._deletes_first = seed % 5 in (1, 3)
        self._keeps_dots = seed % 11 in (2, 6, 7)

    def _opening(self) -> Iterator[Step]:
        if self._keeps_dots:
            yield step("bridge.keep_dots")
        if self._deletes_first:
            yield step("bridge.delete_first")
        if self._splits_texts:
            yield step("bridge.split_texts", self.one(800, 3000))
        if self._has_second_instance:
            yield step("bridge.start_second_instance")
        if self.one(False, True):
            yield step("stranger.write", "put", "watch", "A")
        yield step("bridge.raise_ttls", self.one(0, 450, 900))
        yield from super()._opening()

    def _events(self, objects: Objects) -> Iterator[Step]:
        yield from (self.one(*self._own_faults)() for _ in range(self.one(0, 1, 1, 2)))
        if self._random.random() < 0.12:
            yield from self._about_the_witness()
        if self._has_second_instance and self._random.random() < 0.08:
            yield step("bridge.misdirect_class", self.one(0.1, 5, 100))
        if self._rejects_successors and self._random.random() < 0.1:
            yield from self._failing_change_of_type()
        if self._deletes_first and self._random.random() < 0.15:
            yield step("bridge.reject_edits", self.one(40, 400))
            yield self._edit()
        if self._splits_texts and self._random.random() < 0.3:
            yield from self._text_with_spaces()
        if self._keeps_dots and self._random.random() < 0.3:
            yield from self._target_without_dot()
        yield from super()._events(objects)

    def _text_with_spaces(self) -> Iterator[Step]:
        """A process sends such texts only until the first is split, so the scene may begin with a new one."""
        one = self.one
        if one(False, True):
            yield step("machine.kill", "engine")
        yield one(
            step("tenants.create", one(*NAMESPACES), self._name, "TXT", series=WORDS, size=one(1, 3)),
            step("tenants.edit", self._claim, series=WORDS, size=one(1, 3)),
            step("tenants.replace", self._claim, "TXT", series=WORDS),
        )
        yield step("time.wait", one(0, 5, 40))

    def _target_without_dot(self) -> Iterator[Step]:
        """A record has lost its final dot, perhaps just before an upgrade."""
        one = self.one
        name, type_ = self._name, one("CNAME", "NS", "SRV") if "NS" in self._types else "CNAME"
        yield step("tenants.create", one(*NAMESPACES), name, type_, size=one(1, 3))
        yield step("time.wait", one(0, 5, 60))
        yield step("bridge.drop_dots", name, type_)
        if one(False, True):
            yield step("machine.kill", "engine")

    def _failing_change_of_type(self) -> Iterator[Step]:
        one = self.one
        name, (old, new) = one("www", "api", "shop"), one(("A", "CNAME"), ("CNAME", "A"), ("CNAME", "TXT"))
        yield step("tenants.create", "dns", name, old, size=one(1, 3))
        yield step("time.wait", one(5, 60))
        yield step("bridge.reject_successors", one(40, 400), silently=one(False, True))
        yield step("tenants.replace", f"dns/{name}-{old.lower()}", new)

    def _about_the_witness(self) -> Iterator[Step]:
        one = self.one
        if one(False, False, True):
            yield step("bridge.return_witness_after", one(1, 1, 5, 40, 40, 800))
            yield step("stranger.write", "delete", "watch", "TXT")
        yield one(
            step("tenants.adopt", one(*NAMESPACES), "watch", "TXT"),
            step("tenants.take_over", "dns/watch-txt"),
            step("tenants.create", one(*NAMESPACES), "watch", one("TXT", "CNAME")),
            step("owner.remove_markers", "blue"),
        )

    def _all_faults(self) -> list[Callable[[], Step]]:
        """Lists lag only briefly: the manual tells users to turn the provider's cache off."""

        def brief(draw: Callable[[], Step]) -> Step:
            drawn = draw()
            return step("provider.lag", min(*drawn.args, 20)) if drawn.action == "provider.lag" else drawn

        return [lambda draw=draw: brief(draw) for draw in super()._all_faults()]

    def _bridge_faults(self) -> list[Callable[[], Step]]:
        one = self.one

        def cut() -> Step:
            name, only_values = one("", self._name), one(False, False, True)
            return step("bridge.cut_list", skip=one(0, 0, 1, 2, 3), name=name, only_values=only_values)

        return [
            cut,
            cut,
            lambda: step("bridge.list_nothing", one(1, 1, 5, 40, 40, 800)),
            lambda: step("bridge.ignore_writes", one(1, 1, 5, 40, 40, 800)),
            lambda: step("bridge.break_write", after=one(0, 1, 1, 2, 3)),
            lambda: step("bridge.break_write", after=1000),
            lambda: step("bridge.raise_ttls", one(0, 450, 900)),
            lambda: step("bridge.refuse_connection", skip=one(0, 1, 1, 2)),
        ]
