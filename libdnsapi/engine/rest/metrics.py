"""The metrics of an API with tokens: calls, budgets, and when tokens expire.

Identities are named `namespace/name`; no label holds an account or a token.
"""

from prometheus_client import CollectorRegistry, Gauge

from libdnsapi.engine.budget.metrics import BudgetMetrics
from libdnsapi.engine.calls import CallMetrics


class RestMetrics:
    """The metrics of all identities in one registry."""

    def __init__(self, registry: CollectorRegistry, prefix: str, provider: str) -> None:
        """Register all metrics. Their names begin with `prefix`."""
        self.calls = CallMetrics(registry, f"{prefix}_api_call", provider)
        self.budgets = BudgetMetrics(registry, prefix)
        self.token_ends = Gauge(
            f"{prefix}_token_expiry_timestamp_seconds",
            "When the API token of an identity (namespace/name) expires, in seconds since 1970.",
            ("identity",),
            registry=registry,
        )
