"""Runs checks one after the other, each below a name of its own, and cleans up whatever happens."""

import asyncio
import signal
import sys
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from e2e.live.checks import Check, Outcome, Result, result_of
from e2e.live.cleanup import PAUSES, clean
from e2e.live.fence import Fence
from libdnsapi.engine.adapter import Dialect

SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
NOTICE_SECONDS = 30


def say(text: str) -> None:
    """Show progress. A closed terminal must not stop the cleanup."""
    with suppress(OSError):
        print(text, file=sys.stderr, flush=True)


@dataclass
class Run:
    """One run inside a fence."""

    fence: Fence
    dialect: Dialect
    pauses: Sequence[float] = PAUSES
    results: list[Result] = field(default_factory=list)
    is_interrupted: bool = False
    is_clean: bool = False

    async def perform(self, checks: Sequence[Check]) -> None:
        """Run the checks, then clean up. The first signal ends the checks, the second one the cleanup."""
        loop = asyncio.get_running_loop()
        for work in (self._check_all(checks), self._clean()):
            task = asyncio.ensure_future(work)
            for number in SIGNALS:
                loop.add_signal_handler(number, self._interrupt, task)
            while not (await asyncio.wait({task}, timeout=NOTICE_SECONDS))[0]:
                say(f"    … {len(self.fence.writes)} changes sent so far")
            if not task.cancelled() and (error := task.exception()):
                say(f"stopped by {type(error).__name__}")
        for number in SIGNALS:
            loop.remove_signal_handler(number)

    def _interrupt(self, task: asyncio.Future[None]) -> None:
        self.is_interrupted = True
        task.cancel()

    async def _check_all(self, checks: Sequence[Check]) -> None:
        for number, check in enumerate(checks, 1):
            say(f"[{number}/{len(checks)}] {check.title}")
            started, own = time.monotonic(), replace(self.fence, part=f"n{number}")
            self.results.append(await result_of(check, own))
            say(f"    {self.results[-1].outcome} in {time.monotonic() - started:.1f} s")
            if not await clean(own, self.dialect, self.pauses):  # Some plans allow only 200 records.
                say("stopping, because records cannot be deleted")
                return
            if check.is_needed and self.results[-1].outcome is not Outcome.PASSED:
                say("stopping, because the other checks rely on this one")
                return

    async def _clean(self) -> None:
        say(f"cleaning up below {self.fence.domain}; Ctrl-C now would leave records there")
        self.is_clean = await clean(self.fence, self.dialect, self.pauses)
