"""Ingresses as sources."""

from libdnsapi.sources.kinds.ingress.evaluation import Ingress, evaluate_ingress, trim_ingress
from libdnsapi.sources.objects.adapters import Adapter
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.watches import WatchedKind

BY_CLASS = "class"
INGRESSES = WatchedKind(
    "Ingress", "networking.k8s.io", "ingresses", Ingress, {BY_CLASS: lambda found: (found.class_name,)}, trim_ingress
)


def ingresses(sources: SourceWatches) -> Adapter[Ingress]:
    """Return the source for Ingresses. They depend on no other kind."""
    return Adapter(
        sources.watch_sources(INGRESSES), sources.claimants, evaluate_ingress, detach=lambda _: evaluate_ingress
    )
