"""The metrics of the calls to the provider's container."""

from prometheus_client import CollectorRegistry, Gauge

from libdnsapi.provider import CallMetrics


class BridgeMetrics(CallMetrics):
    """Counts and times the calls, and counts the zones that their answers lack."""

    def __init__(self, registry: CollectorRegistry) -> None:
        """Register the metrics."""
        super().__init__(registry, "bridge_api_call", "the webhook provider")
        self.unlisted_zones = Gauge(
            "bridge_unlisted_zones",
            "Zones of an identity of which the webhook provider lists no record.",
            ("identity",),
            registry=registry,
        )
