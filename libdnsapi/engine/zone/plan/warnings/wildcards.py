"""Warns for as long as a record takes a host away from a wildcard. Only here are the unmanaged records known. Pure."""

from heapq import nsmallest

from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH, StatusWarning
from libdnsapi.api.printable import printable
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.wildcards import ADDRESS_TYPES, find_ended_wildcard, host_of
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_index import has_only_markers
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot

SHOWN = 3


def wildcard_warnings(item: Item, snapshot: ZoneSnapshot, observation: Observation) -> tuple[StatusWarning, ...]:
    """Return the warning for a wildcard that has lost hosts, or for a record that has taken its host away."""
    if not observation.hosts.names:
        return ()
    if item.name.startswith("*."):
        message = _describe_lost_hosts(item, snapshot, observation) if item.type in ADDRESS_TYPES else ""
    else:
        message = _describe_ended_wildcard(item, snapshot, observation)
    shown = printable(message)[:WARNING_MAX_LENGTH]
    return (StatusWarning(reason=WarningReason.ENDS_WILDCARD, message=shown),) if message else ()


def _find_wildcard(host: str, snapshot: ZoneSnapshot, observation: Observation) -> str:
    records = observation.records or {}
    return find_ended_wildcard(
        host,
        lambda name: [record_set.key.type for record_set in records.get(name, ())],
        covers_empty_names=wildcards_cover_empty_names(snapshot.unit.spec.provider.name),
    )


def _describe_ended_wildcard(item: Item, snapshot: ZoneSnapshot, observation: Observation) -> str:
    host = host_of(item.name)
    if item.name not in observation.hosts.names.get(host, ()):
        return ""
    at_name = (observation.records or {}).get(item.name, ())
    if not any(record_set.key.type == item.type for record_set in at_name):
        return ""  # Other records end the wildcard. This item has none, for example because they keep it out.
    if not (wildcard := _find_wildcard(host, snapshot, observation)):
        return ""

    is_only_cause = len(at_name) == 1 and len(observation.hosts.names[host]) == 1
    may_delete = is_only_cause and not item.has_tokens
    return (
        f"{host} has no address: the wildcard {wildcard} does not answer for it, because {item.name} exists. "
        f"Create an A, AAAA or CNAME record for {host}{', or delete this RecordSet' if may_delete else ''}."
    )


def _describe_lost_hosts(item: Item, snapshot: ZoneSnapshot, observation: Observation) -> str:
    records = observation.records or {}
    causes: dict[str, str] = {}
    for host in observation.hosts.find_in_reach(item.name, records):
        if _find_wildcard(host, snapshot, observation) == item.name:
            names = observation.hosts.names[host]
            # The name of an ExternalDNS marker, such as `a-www`, is no host.
            blocking = [name for name in names if not all(map(has_only_markers, records.get(name, ())))]
            if blocking:
                causes[host] = min(blocking)
    if not causes:
        return ""
    remedy = "Create an A, AAAA or CNAME record for each such host."
    if snapshot.tenancy.hides_from(item):
        # Teams and the Zone's owner read the same status, so the message must be of use to both.
        return (
            "This wildcard does not answer for a host that has other records. The host may be another team's, so it is "
            f"not named here. A RecordSet that causes this has the same warning, with the host's name. {remedy}"
        )
    lost = "; ".join(f"{host}, because {causes[host]} exists" for host in nsmallest(SHOWN, causes))
    others = f"; and for {len(causes) - SHOWN} more" if len(causes) > SHOWN else ""
    return f"This wildcard does not answer for {lost}{others}. {remedy}"
