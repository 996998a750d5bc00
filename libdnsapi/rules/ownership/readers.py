"""Decides who may see the owner of a name: the owner's namespace, the Zone's, and others that could use this name."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.domains import relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.visibility import OtherZone, Published
from libdnsapi.rules.access.policy import zone_refusal


@dataclass(frozen=True, slots=True)
class TenantReader:
    """The people who can read the objects of one namespace. `labels` are the namespace's labels, None if unknown."""

    namespace: str
    labels: Mapping[str, str] | None
    zone: Zone
    others: Mapping[ObjectKey, Zone] = field(default_factory=dict)
    """Other Zones below this one that a message may mention."""

    def may_know(self, record: Published) -> bool:
        """Return True if this tenant may see who owns a record set of the Zone."""
        return record.key.namespace == self.namespace or self._takes(self.zone, record.name, record)

    def may_know_zone(self, zone: OtherZone, record: Published) -> bool:
        """Return True if this tenant may see another Zone's name, because it could publish this record set there."""
        other = self.others.get(zone.key)
        if other is None:
            return False
        relative = relative_name(fqdn(record.name, self.zone.spec.domain_name), zone.domain)
        return self._takes(other, relative, record)

    def _takes(self, zone: Zone, name: str, record: Published) -> bool:
        return zone_refusal(zone, self.namespace, self.labels, name, record.type) is None
