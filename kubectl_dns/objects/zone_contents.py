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
    own = _select(cluster, key, team) if team else []
    return ZoneContents(_infer_zone(cluster, key, team, own), own, team)


def list_record_sets(cluster: Cluster, zone: ObjectKey, *, exact: bool = True) -> tuple[list[RecordSet], bool]:
    """Return a Zone's RecordSets, and whether that is all. Without the right to that, return those of its namespace."""
    everywhere = _select_if_allowed(cluster, zone, "", exact=exact)
    if everywhere is not None:
        return everywhere, True
    return _select_if_allowed(cluster, zone, zone.namespace) or [], False


def _select_if_allowed(
    cluster: Cluster, zone: ObjectKey, namespace: str, *, exact: bool = True
) -> list[RecordSet] | None:
    try:
        return _select(cluster, zone, namespace, exact=exact)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def _select(cluster: Cluster, zone: ObjectKey, namespace: str, *, exact: bool = True) -> list[RecordSet]:
    # A RecordSet may leave out its Zone's namespace, so the server can select only by the name.
    documents = cluster.list_selected("recordsets", namespace, f"spec.zoneRef.name={zone.name}", exact=exact)
    listed = [reading.read_listed(cluster, RecordSet, document) for document in documents]
    return [claim for claim in listed if claim.zone_key == zone]


def _read_as_owner(cluster: Cluster, zone: Zone, find_team: Callable[[], str]) -> ZoneContents:
    own, is_whole = list_record_sets(cluster, zone.key)
    team = "" if is_whole or own else find_team()
    if team:
        own = _select_if_allowed(cluster, zone.key, team) or []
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
