"""Ingresses as sources."""

from sources_controller.kinds.ingress.evaluation import Ingress, evaluate_ingress, trim_ingress
from sources_controller.objects.adapters import Adapter
from sources_controller.objects.sources import SourceWatches
from sources_controller.objects.watches import WatchedKind

INGRESSES = WatchedKind("Ingress", "networking.k8s.io", "ingresses", Ingress, trim=trim_ingress)


def ingresses(sources: SourceWatches) -> Adapter[Ingress]:
    """Return the source for Ingresses. They depend on no other kind."""
    return Adapter(sources.watch_sources(INGRESSES), sources.claimants, evaluate_ingress)
