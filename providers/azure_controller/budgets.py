"""Azure throttles on two levels: each subscription and principal, and much more tightly each zone."""

from dataclasses import dataclass
from enum import Enum
from math import ceil

from libdnsapi.provider import RATE_LIMIT_SHARE, BudgetGauges, Clock, RateLimit, TokenBudget

REST = 10.0
"""Seconds without requests after a 429 that has no Retry-After."""
CALL_SECONDS = 0.1
"""About how long a call takes."""


class Operation(Enum):
    """The kinds of call, each with its limits per minute in a public and a private zone ("Azure DNS limits")."""

    WRITE = (200, 60)
    READ = (2000, 200)
    LIST = (60, 100)

    def limits(self, share: float, *, private: bool) -> RateLimit:
        """Return rate and burst for a share of Azure's limit. The burst adds less than 25% to a minute's calls."""
        each_minute = share * self.value[private]
        return RateLimit(each_minute / 60, max(1, round(each_minute / 4) - 1))


@dataclass(frozen=True, slots=True)
class Rates:
    """The limits of a subscription, and the share of each zone's limits that is used."""

    subscription: RateLimit
    zone_share: float = RATE_LIMIT_SHARE


@dataclass(frozen=True, slots=True)
class _WaitsOnly(BudgetGauges):
    """Budget metrics that report only waits.

    All zones of a subscription share their metrics, and their token levels would not add up.
    """

    def watch(self, tokens: object) -> None:
        del tokens

    def share(self, share: float) -> None:
        del share


class Budgets:
    """The budget of one subscription and principal, and those of its zones."""

    def __init__(self, subscription: TokenBudget, rates: Rates, clock: Clock, gauges: BudgetGauges) -> None:
        """Start with full budgets."""
        self.subscription = subscription
        self._rates = rates
        self.clock = clock
        self._gauges = _WaitsOnly(gauges.metrics, gauges.budget)
        self.series = self._gauges.series
        self._zones: dict[tuple[str, Operation], TokenBudget] = {}

    def of(self, zone_id: str, operation: Operation, *, private: bool) -> TokenBudget:
        """Return a zone's rate limit budget for one kind of Azure call."""
        if (zone_id, operation) not in self._zones:
            limits = operation.limits(self._rates.zone_share, private=private)
            budget = TokenBudget("Azure", limits, self.clock, self._gauges, rest=REST, scope="for this zone")
            self._zones[zone_id, operation] = budget
        return self._zones[zone_id, operation]

    def seconds(self, zone_id: str, operation: Operation, calls: int, *, private: bool) -> float:
        """Return about how long this many calls would take now."""
        own = self.of(zone_id, operation, private=private), operation.limits(self._rates.zone_share, private=private)
        waits = (
            budget.stop + max(0.0, calls - budget.tokens()) / (limits.rate * budget.share)
            for budget, limits in (own, (self.subscription, self._rates.subscription))
        )
        return max(waits) + calls * CALL_SECONDS

    def heed(self, *, refused: bool) -> None:
        """Adjust the subscription's budget after a response.

        A 429 does not reliably name its limit, so the whole subscription pauses once two zones are throttled.
        """
        if not refused:
            self.subscription.speed_up()
            return
        resting = {zone_id: budget.stop for (zone_id, _), budget in self._zones.items() if budget.stop}
        if len(resting) > 1:
            self.subscription.heed({"Retry-After": str(ceil(min(resting.values())))}, refused=True)
