"""Admission calls and bytes, as the API server's own metrics count them."""

from collections import Counter

from prometheus_client.parser import text_string_to_metric_families

from e2e.kube import Kube

FIGURES = {
    "apiserver_admission_webhook_request_total": "admission_calls",
    "apiserver_request_body_size_bytes_sum": "request_bytes",
    "apiserver_watch_events_sizes_sum": "watch_bytes",
}


def traffic(kube: Kube) -> Counter[str]:
    """Return each figure since the server started. Leases are left out, because they are renewed anyway."""
    lines = [line for line in kube.text("/metrics").splitlines() if line.partition("{")[0] in FIGURES]
    counted: Counter[str] = Counter()
    for family in text_string_to_metric_families("\n".join(line for line in lines if '"leases' not in line)):
        for sample in family.samples:
            counted[FIGURES[sample.name]] += int(sample.value)
    return counted
