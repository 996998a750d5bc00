"""The metrics of the sources, labelled by pipeline."""

from prometheus_client import CollectorRegistry, Counter, Gauge


class SourcesMetrics:
    """The metrics of the sources controller."""

    def __init__(self, registry: CollectorRegistry) -> None:
        """Register all metrics."""
        self.writes = Counter(
            "dnsapi_sources_recordset_writes",
            "RecordSets written, by pipeline and action.",
            ("provider_resource", "action"),
            registry=registry,
        )
        self.records = Gauge(
            "dnsapi_sources_records", "RecordSets of a pipeline.", ("provider_resource",), registry=registry
        )
        self.findings = Gauge(
            "dnsapi_sources_findings",
            "Source objects that are not published as requested, by reason and pipelines.",
            ("reason", "pipelines"),
            registry=registry,
        )
        self.held = Gauge("dnsapi_sources_held", "Source objects that keep their old records.", registry=registry)
