"""Compares new RecordSets with the unmanaged records of their Zones, where the user may see those."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.explain import availability
from kubectl_dns.explain.lookup import Origin, PublishedZone
from kubectl_dns.objects import claims, inventory
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.inventory import Inventory, Unmanaged
from kubectl_dns.plans import differences
from kubectl_dns.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.plans.evaluation import Planned
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.dns.names import fqdn


def judge_changes(cluster: Cluster, planned: Planned) -> Planned:
    """Refuse the RecordSets that an unmanaged record keeps from being published, and warn of hidden ones."""
    changes, notes, domains = planned
    zones: dict[ZoneKey, _Zone | None] = {}
    judged = []
    for change in changes:
        place, zone = change.place, None
        if place and change.action is PlannedAction.CREATE and not change.is_refused:
            if place[0] not in zones:
                found = claims.readable_zone(cluster, place[0])
                zones[place[0]] = _Zone(found, inventory.read(cluster, found)) if found else None
            zone = zones[place[0]]
        judged.append(zone.judge(change) if zone else change)
    doubts = [f"Not compared: {zone.doubt}" for zone in zones.values() if zone and zone.doubt]
    if closed := sorted("/".join(key) for key, zone in zones.items() if zone is None and key in domains):
        doubts += [f"Not compared with unmanaged records, which only the Zone's owner sees: {', '.join(closed)}."]
    return judged, [*notes, *doubts], domains


class _Zone:
    def __init__(self, zone: Document, found: Inventory) -> None:
        self.doubt = found.doubt if inventory.count(zone) else ""
        self._domain = zone["spec"]["domainName"]
        self._published = PublishedZone(availability.places([zone], ())[0], found.records)
        self._by_name: dict[str, list[Unmanaged]] = {}
        for item in found.items:
            self._by_name.setdefault(item.spec["name"], []).append(item)

    def judge(self, change: PlannedChange) -> PlannedChange:
        """Return a new RecordSet's change with what the unmanaged records mean for it."""
        assert change.place is not None  # noqa: S101 — only RecordSets come here
        (zone, name, type_), spec = change.place, change.after or {}
        if not self._by_name or is_preview(spec.get("adoption")):
            return change
        for other in self._by_name.get(name, ()):
            if obstacle := _find_obstacle(spec, other):
                again = f"If that has changed: {spell_dns('reconcile', '/'.join(zone))}"
                return change.refused(f"{obstacle} {again}")
        found = self._published.predict(fqdn(name, self._domain), type_)
        if found.origin is Origin.DELEGATION:
            return change.warned(
                f"Resolvers do not see it here: an unmanaged record delegates {found.records[0].name}."
            )
        return change


def _find_obstacle(spec: Document, other: Unmanaged) -> str:
    """Return why an unmanaged record keeps a RecordSet of its name from being published, or ""."""
    record, adoption, identifier = other.record, spec.get("adoption") or {}, spec.get("setIdentifier", "")
    has = f"The provider has the unmanaged record {record.name} {record.title} ({record.shown[:80]})."
    if record.type != spec["type"]:
        # Some providers allow other types beside a CNAME at the apex.
        is_excluded = "CNAME" in {record.type, spec["type"]} and spec["name"] != "@" and not adoption.get("marker")
        return f"{has} A CNAME must be alone at its name: delete that record, or use another name." * is_excluded
    if identifier != record.set_identifier:
        return f"{has} A type has either members or one simple record set." * (
            not (identifier and record.set_identifier)
        )
    if not adoption.get("enabled"):
        return f"{has} To adopt it, print its manifest with kubectl dns import."
    found = differences.values(other.spec, spec)
    if (found.added or found.removed) and not other.text and adoption.get("whenDifferent") != "Overwrite":
        return f"{has} It has other values, so it is not adopted."
    return ""
