"""The request budget of one API token. It follows the headers `RateLimit` and `Retry-After`.

In addition to the guarantees of every request budget:

- At most four fifths of what the last answer says is left are used before the window ends.
- After a 429 nothing is sent until the time that the answer names.
"""

import re
from collections.abc import Mapping
from datetime import timedelta

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.metrics import BudgetGauges
from libdnsapi.engine.budget.requests import RequestBudget
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.runtime.clock import Clock

RATE_LIMIT_SHARE = 0.8
"""The share of the provider's remaining rate limit that dnsapi uses. The rest is left for other tools."""
WINDOW = 300.0
"""How many seconds to send nothing after throttling, if the response does not say."""
PATIENCE = 10.0
"""How many seconds a call waits for throttling to end. If the wait would be longer, the call fails at once."""
_ITEM = re.compile(r";\s*([rt])=([0-9]+)")


class TokenBudget(RequestBudget):
    """The budget of one token; used from one event loop."""

    def __init__(
        self,
        provider: str,
        limits: RateLimit,
        clock: Clock,
        gauges: BudgetGauges,
        *,
        rest: float,
        scope: str,
    ) -> None:
        """Start with a full budget. `rest` is the pause in seconds after a 429 that does not say how long to wait.

        `provider` and `scope` are for the message "<provider> refuses all requests <scope> until ...".
        """
        super().__init__(limits, clock, gauges)
        self._provider = provider
        self._rest = rest
        self._scope = scope
        self._stopped_until = float("-inf")
        self._refusal = ""

    @property
    def stop(self) -> float:
        """How many seconds nothing may be sent after a 429; 0 for none."""
        return max(0.0, self._stopped_until - self._clock.monotonic())

    def due(self, zone: str, line: Priority = Priority.USER) -> float:
        """Return in about how many seconds `take` will succeed for this zone."""
        return self.stop or super().due(zone, line)

    async def acquire(self, priority: Priority, zone: str, *, line: Priority | None = None) -> None:
        """Wait until a request may be sent. Raises ServiceError THROTTLED if the provider demands a long pause."""
        while True:
            await self.await_stop()
            await super().acquire(priority, zone, line=line)
            if not self.stop:  # Turns during a stop do not count, or all those calls would go together at its end.
                return

    async def await_stop(self) -> None:
        """Wait until the pause after a 429 is over. Raises ServiceError THROTTLED if the pause is long."""
        while seconds := self.stop:
            if seconds > PATIENCE:
                raise ServiceError(Failure.THROTTLED, self._refusal)
            await self._clock.sleep(timedelta(seconds=max(seconds, 0.001)))

    def heed(self, headers: Mapping[str, str], *, refused: bool) -> None:
        """Adjust the rate to a response's rate limit headers. `refused` means that it was throttled, as by a 429."""
        limit = _nearest_limit(headers.get("Ratelimit", ""))
        if refused:
            text = headers.get("Retry-After", "").strip()
            pause = float(text) if text.isascii() and text.isdigit() else limit.get("t", self._rest)
            self._stop_for(max(1.0, pause))
            self.slow_down()
            return
        self.speed_up()
        if "r" in limit and "t" in limit:
            self.set_quota(RATE_LIMIT_SHARE * limit["r"], limit["t"])

    def _stop_for(self, seconds: float) -> None:
        if seconds <= self.stop:
            return
        self._stopped_until = self._clock.monotonic() + seconds
        until = self._clock.now() + timedelta(seconds=seconds)
        self._refusal = (
            f"{self._provider} refuses all requests {self._scope} until {until:%H:%M} UTC: there were too many"
        )
        self.set_quota(1, 0)  # Ends the last quota, so that waiting calls learn of the stop.


def _nearest_limit(header: str) -> dict[str, float]:
    """Return the limit with the fewest requests left: `r` is that number, and `t` the seconds until its window ends."""
    limits = ({name: float(number) for name, number in _ITEM.findall(item)} for item in header.split(","))
    return min(limits, key=lambda limit: limit.get("r", float("inf")))
