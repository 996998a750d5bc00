"""Stories about a private zone whose VPCs change."""

from collections.abc import Iterator

from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step
from tests.simulation.world.vpcs import FOREIGN_VPC, VPCS, WRONG_VPC


class NetworksAuthor(Author):
    """The first VPC of the class is always usable, so that the zone can be created."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._migrates = False
        self.options["vpcs"] = self._vpcs()

    def _vpcs(self) -> list[str]:
        others = self.one([], [], [], [], [FOREIGN_VPC], [FOREIGN_VPC], [WRONG_VPC])
        return [*self._random.sample(VPCS, self.one(1, 1, 2, 3)), *others]

    def _opening(self) -> Iterator[Step]:
        yield from (self.one(*self._faults)() for _ in range(self.one(0, 1, 2)))
        yield from super()._opening()

    def _events(self, objects: Objects) -> Iterator[Step]:
        for _ in range(self.one(1, 2, 3)):
            yield self.pick(
                (10, step("owner.list_vpcs", *self._vpcs())),
                (4, step("stranger.associate", self.one(FOREIGN_VPC, *VPCS))),
                (2, step("stranger.disassociate", self.one(FOREIGN_VPC, *VPCS))),
                (2, step("owner.ask_for_comparison")),
                (0.1, step("owner.share")),
                (0.3, step("owner.delete_zone")),
                (6, self._main_step(objects)),
            )
            yield step("time.wait", self.one(*PAUSES))
