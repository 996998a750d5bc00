"""The metrics of the calls to the provider's container."""

from prometheus_client import CollectorRegistry

from libdnsapi.engine.calls import CallMetrics


class BridgeMetrics(CallMetrics):
    """Counts and times the calls."""

    def __init__(self, registry: CollectorRegistry) -> None:
        """Register the metrics."""
        super().__init__(registry, "bridge_api_call", "the webhook provider")
