"""Says whether this cluster publishes a Zone that several clusters have."""

from collections.abc import Iterable, Mapping

from kubectl_dns.client.cluster import Cluster, list_path
from kubectl_dns.objects import grants, reading, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.dns.fields.active_passive import ActivePassiveStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.states import CONDITIONS, summarise


def read_zones(cluster: Cluster, namespace: str) -> dict[ObjectKey, Zone]:
    """Return the Zones that may be read, and what a namespace's ZoneGrants tell of the others."""
    granted = [grants.as_zone(grant) for grant in grants.read_granted(cluster, namespace)]
    return reading.index_by_key([*granted, *reading.list_visible(cluster, Zone, namespace)])


def list_zone_paths(namespace: str) -> list[str]:
    """Return what to read ahead for a namespace's ZoneGrants and the Zones that may be read, as in `read_zones`."""
    return [list_path("zonegrants", namespace), list_path("zones"), list_path("zones", namespace)]


def sum_up_role(zone: Zone) -> str:
    """Return the role, the active cluster and the counts, or ""."""
    status = zone.status.active_passive
    if status is None:
        return ""
    active = "none known" if status.active is None else status.active
    if status.displaced is not None:
        active = f"another {active}"
    parts = [f"role {status.role} (active: {active})"]
    for word, number in (("equal", status.equal), ("differing", status.differing), ("missing", status.missing)):
        if number is not None:
            parts.append(f"{number} {word}")
    if status.left_over:
        parts.append(f"{status.left_over} left over")
    if is_activating_itself(zone):
        parts.append("about to become active")
    return ", ".join(parts)


def explain_passive(zone: Zone | None, name: str = "") -> str:
    """Return a sentence if this cluster is passive for a Zone, or for one relative name in it. Otherwise return ""."""
    if zone is None or zone.spec.active_passive is None:
        return ""
    status = zone.status.active_passive
    if status is None or status.role != Role.PASSIVE:
        return ""
    from libdnsapi.rules.zones.active_passive import is_own_name  # noqa: PLC0415 — a slow import that other Zones do not need

    if name and is_own_name(zone.spec.active_passive.own_names, name):
        return ""
    if is_activating_itself(zone):
        return f"This cluster is still passive for {zone_facts.title(zone)}, and is about to become active by itself."
    if is_displaced(zone):
        return f"{describe_displacement(zone.key)}."
    who = f"; cluster {status.active} publishes it" if status.active else ""
    return f"This cluster is passive for {zone_facts.title(zone)}{who}."


def is_displaced(zone: Zone | None) -> bool:
    """Return True if another cluster of the same name has taken this one's place."""
    status = zone.status.active_passive if zone else None
    return status is not None and status.displaced is not None


def describe_displacement(zone: ObjectKey) -> str:
    """Return what a displacement means for a team."""
    return f"Another cluster with this one's name has taken over Zone {zone}, so no change made here is published"


def name_active_cluster(status: ActivePassiveStatus) -> str:
    """Return the words that follow "the active cluster is"."""
    if status.displaced is not None:
        return f"another cluster that is also named {status.active}"
    return status.active or "not known"


def needs_activation(zone: Zone) -> bool:
    """Return True if no cluster is known to publish a Zone. Its conflict then ends with an activation."""
    status = zone.status.active_passive
    return status is not None and status.needs_activation


def is_automatic(zone: Zone | None) -> bool:
    """Return True if a Zone has `activation: Automatic`."""
    return zone is not None and zone.spec.active_passive is not None and zone.spec.active_passive.is_automatic


def is_activating_itself(zone: Zone | None) -> bool:
    """Return True if the controller has begun to make this cluster active. One that needs a person has a conflict."""
    if zone is None or not is_automatic(zone) or not needs_activation(zone):
        return False
    status = zone.status.active_passive
    is_passive = status is not None and status.role == Role.PASSIVE
    return is_passive and summarise(zone.document, CONDITIONS["Zone"]).reason == Reason.PROVIDER_CHANGE_PENDING


def may_have_receipts(zone: Zone | None) -> bool:
    """Return True if a receipt of a lost cluster may still give a RecordSet an existing record."""
    if zone is None or not is_automatic(zone):
        return False
    status = zone.status.active_passive
    return status is None or bool(status.left_over) or is_activating_itself(zone)


def warn_of_other_group(status: ActivePassiveStatus | None) -> str:
    """Return a warning if `status.activePassive` suggests a mistyped group, or ""."""
    if status is None or status.other_group is None:
        return ""
    return (
        f"Only the group {status.other_group} has a record in this zone. Check spec.activePassive.group: two groups "
        "are for clusters with different names in DNS. At the same names, they would overwrite each other's records."
    )


def count_left_overs(zones: Iterable[Zone]) -> dict[ObjectKey, int]:
    """Return how many record sets of an earlier cluster nobody has taken over, for each Zone that has some."""
    counts = {}
    for zone in zones:
        status = zone.status.active_passive
        if status is not None and status.left_over:
            counts[zone.key] = status.left_over
    return counts


def describe_left_overs(counts: Mapping[ObjectKey, int]) -> str:
    """Return the sum of `count_left_overs` with the next step, or ""."""
    if not counts:
        return ""
    namespace = zone_facts.find_only_namespace(counts)
    command = spell_dns("records", unmanaged=True, namespace=namespace, all_namespaces=not namespace)
    return f"{advise_on_left_overs(sum(counts.values()))} To see them: {command}"


def advise_on_left_overs(number: int) -> str:
    """Return what a number of left-overs means, and what ends them."""
    return (
        f"{output.count(number, 'record set is', 'record sets are')} left over from the cluster that published "
        "before, and may still lead there. If that cluster should still publish, activate it again, and delete "
        "nothing. If it is retired, apply the missing objects, or delete the records at the provider."
    )
