"""What only Azure does."""

from tests.simulation.actors import contents
from tests.simulation.world.world import World


class Azure:
    """These steps need the provider `azure`."""

    def __init__(self, world: World) -> None:
        self._world, self._server = world, world.connect

    def be_busy(self, seconds: float, *, status: int = 409, skip: int = 0) -> None:
        """Refuse all writes for a while, in the next change of type. After its deletion, `skip` calls pass."""
        self._server.next_busy = skip, seconds, status

    def refuse_successor(self) -> None:
        """Refuse the content of the new record set in the next change of type."""
        self._server.refuses_successor = True

    def empty(self, name: str, type_: str) -> None:
        """Remove the values of a record set of ours, as happens to an alias whose target has gone."""
        key, ownership = contents.key(name, type_), self._world.judge.ownership
        owners = [claim for claim in ownership.owners[key] if claim.was_programmed and not claim.deleting]

        def has_owner() -> bool:
            return any(claim.gone_at > self._world.zone.now and not claim.may_be_retained for claim in owners)

        if ownership.ours_at(key):
            self._server.empty(key, has_owner)
        self._world.wait(0)
