"""Traefik's IngressRoutes as sources: three kinds, in one or both of its API groups."""

from libdnsapi.sources.kinds.traefik.evaluation import IngressRoute, evaluate_ingress_route, trim_ingress_route
from libdnsapi.sources.objects.adapters import Adapter
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.watches import WatchedKind


def _kinds(group: str, suffix: str = "") -> tuple[WatchedKind[IngressRoute], ...]:
    return tuple(
        WatchedKind(kind + suffix, group, f"{kind.lower()}s", IngressRoute, trim=trim_ingress_route)
        for kind in ("IngressRoute", "IngressRouteTCP", "IngressRouteUDP")
    )


CURRENT_KINDS = _kinds("traefik.io")
LEGACY_KINDS = _kinds("traefik.containo.us", ".traefik.containo.us")
"""The kinds of Traefik's old API group. Their names include the group, to differ from the kinds of the new group."""


def ingress_routes(sources: SourceWatches) -> tuple[Adapter[IngressRoute], ...]:
    """Return a source for each kind of the groups that the settings choose."""
    rules = sources.claimants.rules
    kinds = (*(() if rules.traefik_disable_new else CURRENT_KINDS), *(LEGACY_KINDS if rules.traefik_legacy else ()))
    return tuple(
        Adapter(watch, sources.claimants, evaluate_ingress_route, detach=lambda _: evaluate_ingress_route)
        for watch in map(sources.watch_sources, kinds)
    )
