"""Stories in which one record changes again and again while its earlier changes are pending."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class EditsAuthor(Author):
    """There are two contents, so that a record often returns to an earlier one."""

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        yield step("provider.propagate_in", *(one(2, 10, 45, 45, 90) for _ in range(3)))
        if one(False, False, True):
            yield from super()._events(objects)
            return
        for _ in range(one(2, 3, 5)):
            yield self.pick(
                (10, step("tenants.edit", self._claim, series=one(1, 2))),
                (2, step("tenants.delete", self._claim)),
                (
                    3,
                    step(
                        "tenants.create", self._namespace, self._name, self._type, series=one(1, 2), twin=one("", "-b")
                    ),
                ),
                (2, self._replacement()),
                (1, step("tenants.recreate", self._claim, one(*NAMES), retain=one(False, True))),
                (2, self._follow_up(objects)),
                (1, one(*self._faults)()),
            )
            yield step("time.wait", one(0.1, 0.3, 1, 2.5, 2.5, 5, 5, 15))
        yield step("time.wait", one(*PAUSES))
