"""Finds the Zones that get an entry of a DNSEndpoint, from what the user may read."""

from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.endpoints import stored
from kubectl_dns.endpoints.reading import Asked
from kubectl_dns.explain.availability import SHOWN, Place, places, places_of
from kubectl_dns.objects import claims, grants
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DEFAULT_TTL, DNS_PROVIDERS
from libdnsapi.dns._rdata import is_generic


@dataclass(frozen=True, slots=True)
class Destination:
    """The Zones of an entry. Without any, `refusal` says why, or is "" if that cannot be known."""

    zones: Sequence[Place] = ()
    refusal: str = ""
    default_ttl: int | None = None
    """None if the pipeline is unknown."""
    has_default_targets: bool = False


class Destinations:
    """The Zones and pipelines that one namespace can use."""

    def __init__(
        self,
        cluster: Cluster | None,
        namespace: str,
        record_sets: Sequence[Document] = (),
        new_zones: Sequence[Document] = (),
        *,
        new_pipelines: bool = False,
    ) -> None:
        """Read the cluster, if there is one. With `new_pipelines`, its pipelines are about to change."""
        zones, self._sees_all = claims.widest(cluster, "zones", namespace) if cluster else ([], False)
        self._granted = grants.granted(cluster, namespace) if cluster else []
        accepted = [one for one in record_sets if claims.has_name(one)]
        self._places = places([*zones, *new_zones], accepted, self._granted)
        self.pipelines = _pipelines(cluster, namespace) if cluster and not new_pipelines else None
        """The pipelines that read the namespace's DNSEndpoints. None if they are unknown."""

    def of(self, entry: Asked) -> Destination:
        """Return where an entry goes."""
        if self.pipelines is None:
            zones = places_of(entry.name, [one for one in self._places if not one.leader])
            return Destination(zones, "" if zones or not (self._granted or self._sees_all) else self._outside(entry))
        used = {zone for one in self.pipelines for zone in _zones(one)}
        zones = places_of(entry.name, [one._replace(leader=None) for one in self._places if one.zone in used])
        specs = [one["spec"] for one in self.pipelines if any(place.zone in _zones(one) for place in zones)]
        if not specs:
            refusal = (
                f"{entry.path}.dnsName: no pipeline that reads this namespace's DNSEndpoints (crd in spec.sources) has "
                f"a Zone for {entry.name}."
            )
            return Destination(refusal=refusal if self._sees_all or not used else "")
        if not (able := [one for one in specs if _publishes(one, entry.type)]):
            refusal = f"{entry.path}.recordType: the pipeline does not publish {entry.type}; see its spec.rdataTypes, "
            return Destination(refusal=f"{refusal}spec.managedRecordTypes and spec.excludeRecordTypes.")
        defaults = able[0].get("defaults") or {}
        return Destination(zones, "", defaults.get("ttl") or DEFAULT_TTL, bool(defaults.get("targets")))

    def _outside(self, entry: Asked) -> str:
        domains = ", ".join(sorted({one.domain for one in self._places})[:SHOWN])
        usable = f" Write a full name in {domains}, or ask the owner of its Zone." if domains else ""
        return f"{entry.path}.dnsName: {entry.name} is in no Zone that this namespace may use.{usable}"


def _pipelines(cluster: Cluster, namespace: str) -> list[Document] | None:
    try:
        found = cluster.list(CLUSTER_DNS_PROVIDERS.plural, "", stored.API_VERSION)
        found += cluster.list(DNS_PROVIDERS.plural, namespace, stored.API_VERSION)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return None
    if any((one.get("status") or {}).get("observedGeneration") != one["metadata"].get("generation") for one in found):
        return None  # their Zones are in their status
    readers = (one for one in found if "crd" in one["spec"].get("sources", ["crd"]))
    return [one for one in readers if namespace in one["spec"].get("namespaces", [namespace])]


def _zones(pipeline: Document) -> set[ZoneKey]:
    return {(one["ref"]["namespace"], one["ref"]["name"]) for one in pipeline["status"].get("zones") or ()}


def _publishes(spec: Document, type_: str) -> bool:
    """Return False if a pipeline surely leaves a type out. A host name may become an alias of another type."""
    if type_ in {"", "CNAME"}:
        return True
    managed = spec.get("managedRecordTypes")
    is_listed = type_ in managed if managed else not is_generic(type_) or type_ in (spec.get("rdataTypes") or ())
    return is_listed and type_ not in (spec.get("excludeRecordTypes") or ())
