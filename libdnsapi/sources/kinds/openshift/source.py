"""OpenShift's Routes as sources."""

from libdnsapi.sources.kinds.openshift.evaluation import OpenShiftRoute, evaluate_openshift_route, trim_openshift_route
from libdnsapi.sources.objects.adapters import Adapter
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.watches import WatchedKind

OPENSHIFT_ROUTES = WatchedKind(
    "Route", "route.openshift.io", "routes", OpenShiftRoute, trim=trim_openshift_route, aggregated_version="v1"
)
"""The kind Route. OpenShift serves it from an aggregated API server, and MicroShift from a CRD."""


def openshift_routes(sources: SourceWatches) -> Adapter[OpenShiftRoute]:
    """Return the source for OpenShift's Routes. They depend on no other kind."""
    watch = sources.watch_sources(OPENSHIFT_ROUTES)
    return Adapter(watch, sources.claimants, evaluate_openshift_route, detach=lambda _: evaluate_openshift_route)
