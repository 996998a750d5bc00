"""Writes stories about a signed delegation."""

from collections.abc import Callable, Iterator
from random import Random

from tests.simulation.authors.author import Author
from tests.simulation.dnssec.objects import CHILDREN, Objects
from tests.simulation.story import Step, step

PAUSES = (0, 0.05, 0.2, 1, 10, 45, 100, 330, 400, 700, 700, 1500)
"""They end in every state, because TTLs are between a minute and half an hour."""
TTLS = (60, 300, 1800)


class DnssecAuthor(Author):
    """Most steps are about the child that the delegation leads to. Every fourth story has a restore."""

    SCENES = 14

    def __init__(self, seed: int) -> None:
        self._random = Random(seed)  # noqa: S311 — no secret
        self._child, self._restores = "blue", seed % 4 == 3
        self._strangers = self.one(0, 1, 2)
        self.options = {"deletes_zones": self.one(False, True), "protected": self.one(False, False, True)}

    def steps(self, objects: Objects) -> Iterator[Step]:
        self._objects, self._is_manual = objects, objects.provider.is_manual
        for child in CHILDREN[: self.one(1, 2)]:
            yield from (step(f"{child}.create", self.one("", "", None)), step("time.wait", 5))
            if self._random.random() < 0.8:
                yield self._signing(child)
        yield from (step("parent.delegate"), step("parent.follow", ttl=self.one(*TTLS)))
        yield step("time.wait", self.one(10, 900, 900))
        backup = self._random.randrange(self.SCENES - 4)
        restore = backup + self.one(0, 1, 2, 4)
        for scene in range(self.SCENES):
            yield from (self._fault() for _ in range(self.one(0, 0, 1, 2)))
            child = self.one(self._child, self._child, self._child, *CHILDREN)
            yield (self.one(*self._actors()) if objects.zone(child) else self._creation_of)(child)
            self._child = objects.followed("ns") or self._child
            yield step("rest") if self._random.random() < 0.08 else step("time.wait", self.one(*PAUSES))
            if self._restores and scene == backup:
                yield step("backups.back_up")
            if self._restores and scene == restore:
                yield step("backups.recover", self.one("etcd", "command", "snapshot", "velero"))

    def _actors(self) -> list[Callable[[str], Step]]:
        return [*[self._owner] * 4, *[self._parent] * 3, *[self._stranger] * self._strangers]

    def _creation_of(self, child: str) -> Step:
        state = "" if self._is_manual else "Signed"
        return step(f"{child}.create", self.one(state, state, None), adopts=self.one(False, True))

    def _signing(self, child: str) -> Step:
        return step("signer.start", child) if self._is_manual else step(f"{child}.ask", "Signed")

    def _owner(self, child: str) -> Step:
        cds = step("signer.set", child, **{self.one("deletes_ds", "hides_cds"): self.one(False, True)})
        is_secure = self._objects.status(child).get("state") in {"Settling", "Ready"}
        return self.pick(
            (1 if is_secure else 12, self._signing(child)),
            (6 if is_secure else 1, cds if self._is_manual else step(f"{child}.ask", "Unsigned")),
            (2, step(f"{child}.ask", self.one(None, ""))),
            (2, step(f"{child}.delete")),
            (1, step(f"{child}.{self.one('pause', 'resume')}")),
            (2, step(f"{child}.publish", self.one(*TTLS))),
            (2, step("signer.roll", child)),
        )

    def _parent(self, child: str) -> Step:
        return self.pick(
            (4, step("parent.follow", child, self.one(*TTLS))),
            (2, step("parent.delegate", child, self.one(*TTLS))),
            (4, step("parent.move", self.one(*CHILDREN))),
            (2, step("parent.paste", child, self.one(*TTLS))),
            (2, step("parent.prune", *self.one(["ds"], ["ds"], ["ns"], ["ns", "ds"]))),
            (2, step(f"parent.{self.one('pause', 'resume', 'resume')}")),
        )

    def _stranger(self, child: str) -> Step:
        return self.pick(
            (2, step("signer.stop", child, keeps_key=self.one(False, True))),
            (1, step("signer.start", child)),
            (2, step("signer.set", child, fails=self.one(False, True))),
            (2, step("signer.trouble", self.one("denied", "hang", "", ""))),
            (2, step("signer.set_ttl", child, self.one(*TTLS))),
            (1, step("registrar.paste", child, self.one(*TTLS))),
            (1, step("registrar.remove_ds")),
        )

    def _fault(self) -> Step:
        side, process = self.one(("", "core"), ("", "engine"), ("child_", "engine"))
        route, skip, seconds = self.one(process, "write", "read"), self.one(0, 0, 1, 2), self.one(1, 20, 100, 800)
        kind = self.one("Zone", "ZoneUnit", "RecordSet") if process == "core" else "ZoneUnit"
        return self.pick(
            (2, step(f"{side}machine.kill", process, down_for=seconds)),
            (3, step(f"{side}machine.kill_at", route, after=self.one(False, True), skip=skip, down_for=seconds)),
            (4, step(f"{side}machine.delay_watch", process, kind, seconds)),
            (1, step(f"{side}machine.fail_write", process, applied=self.one(False, True), skip=skip)),
            (1, step(f"{side}provider.lose_answer", skip=skip)),
            (1, step(f"{side}provider.lose_call", self.one("read", "write"), skip=skip)),
            (1, step(f"{side}provider.apply_late", self.one(5, 25))),
        )
