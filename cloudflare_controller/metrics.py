"""What is counted about Cloudflare: calls by action, identity and outcome, and when tokens end.

Identities are named `namespace/name`; no label holds an account or a token.
"""

from prometheus_client import CollectorRegistry, Gauge

from libdnsapi.engine.budget.metrics import BudgetMetrics
from libdnsapi.engine.calls import CallMetrics


class CloudflareMetrics:
    """The metrics of all identities in one registry."""

    def __init__(self, registry: CollectorRegistry | None = None) -> None:
        """Register everything, in a registry of its own unless one is given."""
        registry = registry or CollectorRegistry()
        self.calls = CallMetrics(registry, "cloudflare_api_call", "Cloudflare")
        self.budgets = BudgetMetrics(registry, "cloudflare")
        self.token_ends = Gauge(
            "cloudflare_token_expiry_timestamp_seconds",
            "When the API token of an identity (namespace/name) expires, in seconds since 1970.",
            ("identity",),
            registry=registry,
        )
