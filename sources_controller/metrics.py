"""The metrics of the sources, labelled by pipeline."""

from collections.abc import Callable

from prometheus_client import CollectorRegistry, Counter, Gauge

from libdnsapi.api.externaldns.dnsprovider import pipeline_name
from libdnsapi.api.meta import ObjectKey


class SourcesMetrics:
    """The metrics of the sources controller."""

    def __init__(self, registry: CollectorRegistry, has_pipeline: Callable[[ObjectKey], bool] = lambda _: True) -> None:
        """Register all metrics."""
        self._has_pipeline = has_pipeline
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

    def count_write(self, pipeline: ObjectKey, action: str) -> None:
        """Count a written RecordSet, unless its pipeline was deleted during the write."""
        if self._has_pipeline(pipeline):
            self.writes.labels(pipeline_name(pipeline), action).inc()

    def show_findings(self, reason: str, pipelines: str, count: int) -> None:
        """Show the number of findings. A series that names pipelines ends with its last finding."""
        if count or not pipelines:
            self.findings.labels(reason, pipelines).set(count)
        else:
            self.findings.remove_by_labels({"reason": reason, "pipelines": pipelines})

    def forget_pipeline(self, pipeline: ObjectKey) -> None:
        """Remove the series of a deleted pipeline."""
        for metric in (self.writes, self.records):
            metric.remove_by_labels({"provider_resource": pipeline_name(pipeline)})
