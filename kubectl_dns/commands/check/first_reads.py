"""The requests of `check` that depend on no other answer, so that they can travel together."""

from kubectl_dns.commands.check import acme_tokens, solver
from kubectl_dns.objects.models import RecordSet, ZoneClass
from kubectl_dns.objects.pipelines import ClusterDNSProvider, DNSProvider
from kubectl_dns.objects.reading import make_list_path
from kubectl_dns.shared.installation import pods
from kubectl_dns.shared.installation.kinds import Pod, Provider, WebhookConfiguration
from kubectl_dns.shared.problems.first_reads import list_problem_paths
from kubectl_dns.shared.sources.reading import list_source_paths


def list_paths(namespace: str) -> list[str]:
    """Return the paths that a round reads. The Leases come later: they would expire while the webhook hangs."""
    return [
        make_list_path(Provider),
        make_list_path(ZoneClass),
        make_list_path(ClusterDNSProvider),
        make_list_path(DNSProvider),
        make_list_path(WebhookConfiguration),
        # It is not known yet whether the user may read all namespaces.
        *list_problem_paths(namespace, ""),
        *list_source_paths(namespace),
        make_list_path(RecordSet, namespace),
        solver.DISCOVERY_PATH,
        make_list_path(RecordSet, selector=acme_tokens.SELECTOR),
        make_list_path(Pod, selector=pods.SELECTOR),
    ]
