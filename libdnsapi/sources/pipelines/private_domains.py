"""Finds the private domain that keeps an endpoint out of a public Zone. Pure.

Example: a pipeline has the public Zone example.com and the private Zone internal.example.com. The longer domain wins,
so db.internal.example.com is not published on the internet. With equal domains, both Zones get a name. Only an
inside view, on a DNS server, then keeps the private targets for itself.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from libdnsapi.dns.hostnames import WILDCARD
from libdnsapi.dns.names import is_subdomain
from libdnsapi.sources.objects.endpoints import TARGET_TYPES, SourceEndpoint
from libdnsapi.sources.objects.targets import is_private
from libdnsapi.sources.pipelines.model import Pipeline, TargetZone
from libdnsapi.sources.pipelines.routing import ZonePlacement, published_as, select_alike
from libdnsapi.sources.pipelines.visibility import Visibility

_ACME_LABEL = "_acme-challenge."


@dataclass(frozen=True, slots=True)
class PrivateDomain:
    """A domain around a name that is private, or may turn out to be."""

    domain: str
    pipeline: Pipeline | None = None
    """None if only a RecordSet is left of it."""
    zone: TargetZone | None = None
    """None if no pipeline can publish in it now."""
    record_set: str = ""
    """The name of the RecordSet that is left."""

    @property
    def is_certain(self) -> bool:
        """False while its Zone does not say whether it is public or private."""
        return self.zone is None or self.zone.visibility is not None

    def is_view_of(self, public: TargetZone) -> bool:
        """Return True if this is the inside view of a public Zone's domain, or has been, or may turn out to be."""
        if self.domain != public.domain:
            return False
        if self.zone is None:
            return self.pipeline is None
        return self.zone.may_be_inside and self.zone.key != public.key


def list_private_domains(name: str, pipelines: Iterable[Pipeline]) -> Iterator[PrivateDomain]:
    """Yield the private domains that these pipelines have around a name."""
    for pipeline in pipelines:
        zones = pipeline.longest_zones(name).get(Visibility.PRIVATE, ())
        closed = [domain for domain in pipeline.closed_domains if is_subdomain(name.removeprefix(WILDCARD), domain)]
        if (zones or closed) and pipeline.admits(name):
            yield from (PrivateDomain(zone.domain, pipeline, zone) for zone in zones)
            yield from (PrivateDomain(domain, pipeline) for domain in sorted(closed))


def find_winning_domain(
    endpoint: SourceEndpoint, public: ZonePlacement, domains: Iterable[PrivateDomain]
) -> PrivateDomain | None:
    """Return the private domain that has priority over a placement, or None if the placement gets the endpoint."""
    if public.zone.visibility is Visibility.PRIVATE:
        return None
    if endpoint.options.pinned_zone_id is not None:
        return None  # Only the Zone that the object names is left among its placements.
    if endpoint.name.startswith(_ACME_LABEL):
        return None  # A certificate authority can read only the public zone.

    winners = []
    for private in domains:
        if private.is_view_of(public.zone):
            has_priority = _has_only_private_targets(endpoint, public.pipeline)
        else:
            has_priority = len(private.domain) > len(public.zone.domain) and not _has_public_twin(endpoint, private)
        if has_priority and _competes(endpoint, public.pipeline, private):
            winners.append(private)
    # The result is the same with each of them, so choose the one that explains it best.
    return max(winners, key=lambda private: (private.is_certain, private.zone is not None), default=None)


def _has_only_private_targets(endpoint: SourceEndpoint, pipeline: Pipeline) -> bool:
    targets = [value for published in published_as(endpoint, pipeline) for value in published.values]
    return endpoint.type in TARGET_TYPES and all(map(is_private, targets))


def _competes(endpoint: SourceEndpoint, public: Pipeline, private: PrivateDomain) -> bool:
    """Return True if the private domain's pipeline takes the same of an endpoint as the public Zone's."""
    if private.pipeline is None or private.pipeline.key == public.key:
        return True
    # A pipeline that the object names gets the name, whatever Zones the others have.
    return not endpoint.options.pipelines.is_explicit and select_alike(endpoint, public, private.pipeline)


def _has_public_twin(endpoint: SourceEndpoint, private: PrivateDomain) -> bool:
    """Return True for split horizon. The parent of such a pair may have to answer until it delegates the domain."""
    if private.pipeline is None:
        return False
    zones = private.pipeline.zones_containing(endpoint.name)
    return any(zone.visibility is Visibility.PUBLIC and len(zone.domain) >= len(private.domain) for zone in zones)
