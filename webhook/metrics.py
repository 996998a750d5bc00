"""The webhook's metrics: reviews by path and result, their duration, and the remaining days of the certificate."""

from contextlib import AbstractContextManager

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram

SECONDS = (0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1)


class Measures:
    """The webhook's metrics in the registry of its health server."""

    def __init__(self, registry: CollectorRegistry) -> None:
        """Register all metrics."""
        self._reviews = Counter(
            "dnsapi_webhook_reviews", "Admission requests by path and verdict.", ("path", "verdict"), registry=registry
        )
        self._seconds = Histogram(
            "dnsapi_webhook_review_duration_seconds",
            "Time to respond to an admission request.",
            ("path",),
            buckets=SECONDS,
            registry=registry,
        )
        self.certificate_days = Gauge(
            "dnsapi_webhook_certificate_days_left", "Days until the served certificate expires.", registry=registry
        )
        self.certificate_reloads = Counter(
            "dnsapi_webhook_certificate_reloads", "Certificate reloads by outcome.", ("outcome",), registry=registry
        )
        self.solver_requests = Counter(
            "dnsapi_acme_requests",
            "Calls to the solver by action (Present, CleanUp, Discovery) and result (success, waiting, refused).",
            ("action", "result"),
            registry=registry,
        )

    def count(self, path: str, verdict: str) -> None:
        """Count one request. The result is "allowed", "malformed" or the reason of a refusal."""
        self._reviews.labels(path, verdict).inc()

    def timed(self, path: str) -> AbstractContextManager[object]:
        """Measure the duration of the code in this context."""
        return self._seconds.labels(path).time()
