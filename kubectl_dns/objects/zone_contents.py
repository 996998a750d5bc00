"""Reads a Zone and its RecordSets, as far as the caller may."""

from collections.abc import Callable
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants, reading
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True, slots=True)
class ZoneContents:
    """A Zone and its RecordSets. With `team`, they are only what that namespace can see of them."""

    zone: Zone
    record_sets: list[RecordSet]
    team: str = ""
    is_whole: bool = False


def read_contents(cluster: Cluster, key: ObjectKey, find_team: Callable[[], str]) -> ZoneContents:
    """Read as the Zone's owner, or else as a team. `find_team` is called only then, because it may start kubectl."""
    try:
        zone = reading.get_object(cluster, Zone, key)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    else:
        return _read_as_owner(cluster, zone, find_team)
    team = find_team()
    listed = reading.list_objects(cluster, RecordSet, team) if team else []
    own = [claim for claim in listed if claim.zone_key == key]
    return ZoneContents(_infer_zone(cluster, key, team, own), own, team)


def _read_as_owner(cluster: Cluster, zone: Zone, find_team: Callable[[], str]) -> ZoneContents:
    listed, is_whole = reading.list_all_or_own_namespace(cluster, RecordSet, zone.metadata.namespace)
    team = "" if is_whole or listed else find_team()
    if team:
        listed = reading.list_readable(cluster, RecordSet, [team])
    own = [claim for claim in listed if claim.zone_key == zone.key]
    return ZoneContents(zone, own, team if own else "", is_whole)


def _infer_zone(cluster: Cluster, key: ObjectKey, team: str, own: list[RecordSet]) -> Zone:
    for grant in grants.read_granted(cluster, team):
        if grant.zone_ref.key == key:
            return grants.as_zone(grant)
    if domain := claims.index_domains((), own).get(key):
        spec = {"domainName": domain, "provider": own[0].spec.provider.to_json()}
        return Zone.read({"metadata": as_reference(key), "spec": spec, "status": {}})
    message = f"you may not read Zone {key}, and namespace {team} has no grant or record of it"
    raise CommandError(message, "Check the Zone's name and --namespace.")
