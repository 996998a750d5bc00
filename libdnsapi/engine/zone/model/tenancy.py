"""What a Zone withholds from RecordSets outside its namespace, and what its owner permits. Pure."""

from dataclasses import dataclass

from libdnsapi.api.dns.permitted_markers import NO_MARKERS, PermittedMarkers
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.rules.ownership.adoption import may_namespace_adopt


@dataclass(frozen=True, slots=True)
class Tenancy:
    """Who may see and adopt the records that no RecordSet owns."""

    zone_namespace: str = ""
    """Every other namespace is a team's. So the default withholds everything from everybody."""
    allows_adoption: bool = False
    permitted_markers: PermittedMarkers = NO_MARKERS
    """In a shared zone, these also count for the Zone's own namespace."""

    def hides_from(self, item: Item) -> bool:
        """Return True if an item's conflicts and warnings must not show the values of others."""
        return item.key.namespace != self.zone_namespace

    def may_adopt(self, item: Item) -> bool:
        """Return False if an adoption by this item lacks the permission of the Zone's owner."""
        if item.adoption_permitted:
            return True
        is_permitted = self.allows_adoption or self.permitted_markers.covers(item.marker)
        return may_namespace_adopt(item.key.namespace, self.zone_namespace, allows_adoption=is_permitted)
