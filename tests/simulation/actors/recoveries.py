"""A Zone's owner who runs the real `kubectl dns restore`, `take-over` or `activate`, and confirms all that it lists."""

import re
from contextlib import suppress
from functools import partial
from unittest import mock

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.judge.objects import condition
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.world import World

with suppress(ImportError):  # the other steps can still be played on the code of early releases
    from tests.simulation.world.terminal import Terminal

PROMISE = "A quota never blocks a recovery"
_CODE_OF_LIST = re.compile(r"--confirm[= ]([0-9a-f]{12})")
_ROUNDS = 3
_ADDRESS_TYPES = {"A", "AAAA", "CNAME"}


class Recoveries:
    """When a command reports success, no RecordSet that a quota refuses may have a record at the provider."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.output = ""
        """All that the commands have printed."""

    def restore(self) -> None:
        self._run_until_done("restore", "--yes")

    def activate(self) -> None:
        self._run_until_done("activate")

    def _run_until_done(self, command: str, *flags: str) -> None:
        """Each run names the code for the next."""
        _, codes = self._run(command, "--dry-run")
        for _ in range(_ROUNDS):
            status, codes = self._run(command, *flags, *(f"--confirm={code}" for code in codes))
            if status == 0:
                self._check_refused()
                return
            if not codes:
                _, codes = self._run(command, "--dry-run")
        self._world.judge.broken(PROMISE, f"{command} does not succeed:\n{self.output}")

    def _run(self, command: str, *options: str) -> tuple[int, list[str]]:
        terminal = Terminal(self._world)
        run = terminal.recover if command == "restore" else partial(terminal.run, command)
        # `take-over` has no --yes. If the dry run had no code, the owner runs it at a terminal, and agrees.
        with (
            mock.patch("sys.stdin.isatty", return_value=command == "restore"),
            mock.patch("click.confirm", return_value=True),
        ):
            ended = run(*options, "--replace-other-types")
        self.output += f"$ {command} {' '.join(options)}\n{ended.out}{ended.err}"
        return ended.status, _CODE_OF_LIST.findall(ended.err)[-1:]

    def _check_refused(self) -> None:
        world = self._world
        addressed = {record.key.name for record in world.zone.records.values() if record.key.type in _ADDRESS_TYPES}
        for key in world.api.keys(RECORD_SETS):
            claim = world.api.read(RECORD_SETS, key)
            is_refused = condition(claim.get("status", {}), "Accepted")["reason"] == "QuotaExceeded"
            is_address = claim["spec"]["type"] in _ADDRESS_TYPES
            if is_refused and is_address and f"{claim['spec']['name']}.{DOMAIN}" in addressed:
                world.judge.broken(PROMISE, f"{key} is refused, and its name keeps the old record:\n{self.output}")
