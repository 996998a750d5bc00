"""Reads a Zone and its RecordSets, as far as the caller may."""

from collections.abc import Callable
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError


@dataclass(frozen=True, slots=True)
class ZoneContents:
    """A Zone and its RecordSets. With `team`, they are only what that namespace can see of them."""

    zone: Document
    record_sets: list[Document]
    team: str = ""
    is_whole: bool = False


def read_contents(cluster: Cluster, key: ZoneKey, find_team: Callable[[], str]) -> ZoneContents:
    """Read as the Zone's owner, or else as a team. `find_team` is called only then, because it may start kubectl."""
    zone = None
    try:
        zone = cluster.get("zones", key[1], key[0])
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    listed, is_whole = claims.widest(cluster, "recordsets", key[0]) if zone else ([], False)
    team = "" if is_whole or listed else find_team()
    if team:
        listed = claims.readable(cluster, "recordsets", [team]) if zone else cluster.list("recordsets", team)
    own = [claim for claim in listed if claims.zone_of(claim) == key]
    if zone:
        return ZoneContents(zone, own, team if own else "", is_whole)
    return ZoneContents(_infer_zone(cluster, key, team, own), own, team)


def _infer_zone(cluster: Cluster, key: ZoneKey, team: str, own: list[Document]) -> Document:
    for grant in grants.granted(cluster, team):
        if grants.zone_of(grant) == key:
            return grants.as_zone(grant)
    if domain := claims.domains((), own).get(key):
        reference = {"namespace": key[0], "name": key[1]}
        return grants.as_zone({"zoneRef": reference, "domainName": domain, "provider": own[0]["spec"]["provider"]})
    message = f"you may not read Zone {'/'.join(key)}, and namespace {team} has no grant or record of it"
    raise CommandError(message, "Check the Zone's name and --namespace.")
