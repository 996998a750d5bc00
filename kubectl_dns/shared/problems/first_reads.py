"""What a search for problems will probably need. A command prepares it early, so that it waits less."""

from kubectl_dns.shared.diagnosis.view import list_view_paths
from kubectl_dns.shared.sources.reading import list_pipeline_paths, list_source_paths

LIKELY_IMPORTS = (
    "libdnsapi.sources.objects.endpoints",
    "libdnsapi.sources.pipelines.model",
    "libdnsapi.sources.objects.claimant",
    "libdnsapi.sources.forecast.outcomes",
    "kubectl_dns.shared.diagnosis.sources.verdicts",
    "libdnsapi.sources.kinds.gateway.source",
    "libdnsapi.sources.kinds.table",
    "libdnsapi.sources.forecast.pipelines",
    "kubectl_dns.shared.sources.forecasts",
)
"""The modules that judge source objects, for `Cluster.import_while_waiting`. One Service is enough to need them.

Dependencies come first. That makes each step short, so an answer does not wait long for its end.
"""


def list_problem_paths(home: str, namespace: str) -> list[str]:
    """Return the paths for the problems of a namespace ("" for all). `home` is the namespace of the view."""
    return [*list_view_paths(home), *list_pipeline_paths(), *list_source_paths(namespace)]
