"""Says whether this cluster publishes a Zone that several clusters have."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from libdnsapi.api._active_passive import Role


def read_zones(cluster: Cluster, namespace: str) -> dict[ZoneKey, Document]:
    """Return the Zones that may be read, and what a namespace's ZoneGrants tell of the others."""
    granted = map(grants.as_zone, grants.granted(cluster, namespace))
    return {claims.key_of(zone): zone for zone in (*granted, *claims.widest(cluster, "zones", namespace)[0])}


def read_role(zone: Document | None) -> Document:
    """Return a Zone's `status.activePassive`, or nothing."""
    return ((zone or {}).get("status") or {}).get("activePassive") or {}


def sum_up_role(zone: Document) -> str:
    """Return the role, the active cluster and the counts, or ""."""
    status = read_role(zone)
    counts = "".join(f", {status[word]} {word}" for word in ("equal", "differing", "missing") if word in status)
    return f"role {status['role']} (active: {status.get('active', 'none known')}){counts}" if status else ""


def explain_passive(zone: Document | None, name: str = "") -> str:
    """Return a sentence if this cluster is passive for a Zone, or for one relative name in it. Otherwise return ""."""
    if zone is None or read_role(zone).get("role") != Role.PASSIVE or zone["spec"].get("activePassive") is None:
        return ""
    from libdnsapi.dns.patterns import matches_fully  # noqa: PLC0415 — a slow import that other Zones do not need

    if name and matches_fully(zone["spec"]["activePassive"].get("ownNames", ""), name):
        return ""
    who = f"; cluster {active} publishes it" if (active := read_role(zone).get("active")) else ""
    return f"This cluster is passive for {zone_facts.title(zone)}{who}."


def warn_of_other_group(status: Document) -> str:
    """Return a warning if `status.activePassive` suggests a mistyped group, or ""."""
    if "otherGroup" not in status:
        return ""
    return (
        f"Only the group {status['otherGroup']} has a record in this zone. Check spec.activePassive.group: the active "
        "clusters of two groups would overwrite each other's records."
    )
