"""Stories with a backup, a busy day, and a restore."""

from collections.abc import Iterator

from tests.simulation.actors.contents import TYPES
from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

LEFT_OUT = ("owner.delete_zone", "tenants.delete_namespace")
"""The Zone and the namespaces outlive the day."""


class RestoresAuthor(Author):
    """The backup is made at any moment, also while changes are on their way."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._types, self._migrates = TYPES, False

    def steps(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        yield from self._opening()
        yield step("time.wait", 60)
        yield from self._scenes(objects, one(0, 2, 5))
        yield from self._backup(objects)
        yield from self._scenes(objects, one(3, 6, 10))
        yield from restore(self, one("kubectl", "kubectl", "command", "velero", "etcd"))

    def _backup(self, _: Objects) -> Iterator[Step]:
        yield step("backups.back_up")

    def _scenes(self, objects: Objects, count: int) -> Iterator[Step]:
        for _ in range(count):
            yield from (each for each in self._scene(objects) if each.action not in LEFT_OUT)


def restore(author: Author, way: str, pauses: tuple[float, ...] = (0, 2, 120)) -> Iterator[Step]:
    """Yield the last steps of a story with a backup. Today's manifests come after one of the pauses."""
    one = author.one
    yield step("backups.restore", way, core_after=one(1, 1, 60), engine_after=one(1, 1, 60))
    for _ in range(one(0, 1, 2)):
        yield step("machine.kill_at", one("core", "engine"), after=one(False, True), skip=one(0, 1, 2, 5))
    yield step("time.wait", one(*pauses))
    yield step("backups.apply_manifests")
    yield step("time.wait", 120)
    if way in {"command", "etcd"} or one(False, True):
        yield step("backups.finish")
