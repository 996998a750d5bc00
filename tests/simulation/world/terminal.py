"""Runs the real `kubectl dns` against the simulated API server. While the command sleeps, the world goes on."""

import contextlib
from collections.abc import Sequence
from unittest import mock

from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.terminal.errors import ExitCode
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.rights import ADMIN, Right
from tests.kubectl_dns.connection.stores import ApiStore
from tests.simulation.world.world import World


class Terminal(Connection):
    """The connection of a command. Each request is served at once."""

    def __init__(self, world: World, rights: Sequence[Right] = ADMIN) -> None:
        super().__init__(ApiStore(world.api, world.run), rights=rights, now=world.clock.now)
        self._world = world

    def run(self, *arguments: object) -> Ended:
        with (
            mock.patch.object(ConnectionOptions, "open", return_value=contextlib.nullcontext(self)),
            mock.patch("time.sleep", self._world.wait),
            mock.patch("time.monotonic", self._world.clock.monotonic),
        ):
            return called(*arguments)

    def recover(self, *options: str) -> Ended:
        """Run `restore`, and follow its advice if there is nothing to restore. `take-over` has no --yes."""
        ended = self.run("restore", *options)
        if ended.status != ExitCode.UNKNOWN or "kubectl dns take-over" not in ended.err:
            return ended
        return self.run("take-over", *(option for option in options if option != "--yes"))
