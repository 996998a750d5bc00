"""The metrics of budgets. A budget has the label `namespace/name` of an identity, never an account id."""

from collections.abc import Callable
from dataclasses import dataclass, field

from prometheus_client import CollectorRegistry, Gauge, Histogram

from libdnsapi.engine.budget.series import BudgetSeries

WAIT_SECONDS = (0.01, 0.1, 0.5, 1, 2.5, 5, 10, 30, 60, 300)


class BudgetMetrics:
    """The metrics of all budgets of one kind."""

    def __init__(self, registry: CollectorRegistry, prefix: str, unit: str = "requests", by: str = "priority") -> None:
        """Register all metrics. `unit` is what the budgets count, and `by` is the label that groups waits."""
        self.tokens = Gauge(
            f"{prefix}_budget_tokens",
            f"{unit.capitalize()} that may be sent now. The budget has the name of the first identity that used it.",
            ("budget",),
            registry=registry,
        )
        self.share = Gauge(
            f"{prefix}_budget_rate_share",
            f"Current rate of {unit} as a share of the configured one: 1, or less after throttling.",
            ("budget",),
            registry=registry,
        )
        self.wait_seconds = Histogram(
            f"{prefix}_budget_wait_seconds",
            f"Time that calls waited because of the rate of {unit}.",
            ("budget", by),
            buckets=WAIT_SECONDS,
            registry=registry,
        )

    def of(self, budget: str) -> BudgetGauges:
        """Return the metrics of one budget."""
        return BudgetGauges(self, budget)


class AccountMetrics:
    """The metrics of accounts that have a budget of requests and one of changes."""

    def __init__(self, registry: CollectorRegistry, prefix: str) -> None:
        """Register all metrics."""
        self.requests = BudgetMetrics(registry, prefix)
        self.changes = BudgetMetrics(registry, f"{prefix}_change", "record changes", by="size")


@dataclass(frozen=True, slots=True)
class BudgetGauges:
    """The metrics of one budget."""

    metrics: BudgetMetrics
    budget: str
    series: BudgetSeries = field(init=False, repr=False, compare=False)
    """Tell it which identities use the budget, so that its series end with the last of them."""

    def __post_init__(self) -> None:
        """Begin with the identity that the budget is named after."""
        series = BudgetSeries(self.metrics.tokens, self.metrics.share, self.metrics.wait_seconds, self.budget)
        object.__setattr__(self, "series", series)

    def watch(self, tokens: Callable[[], float]) -> None:
        """Show the current number of tokens whenever the metrics are read. The rate begins at its full value."""
        self.series.show_tokens(tokens)
        self.share(1.0)

    def share(self, share: float) -> None:
        """Show the part of the configured rate that is in use."""
        self.series.show_share(share)

    def waited(self, group: str, seconds: float) -> None:
        """Record in the metrics how long a call waited for the rate limit."""
        self.series.note_wait(group, seconds)
