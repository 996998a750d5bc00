"""What a protected Zone withholds from RecordSets outside its namespace, and what its owner permits. Pure."""

from dataclasses import dataclass

from libdnsapi.api.dns._permitted_markers import NO_MARKERS, PermittedMarkers
from libdnsapi.dns._adoption_rule import may_adopt_in_protected_zone
from libdnsapi.engine._zone.model.items import Item


@dataclass(frozen=True, slots=True)
class Tenancy:
    """Who may see and adopt the records that no RecordSet owns."""

    zone_namespace: str = ""
    """The namespace of a protected Zone; empty if the Zone is not protected."""
    allows_adoption: bool = False
    permitted_markers: PermittedMarkers = NO_MARKERS
    """These also count in a shared zone whose Zone is not protected."""

    def hides_from(self, item: Item) -> bool:
        """Return True if an item's conflicts and warnings must not show the values of others."""
        return self.zone_namespace not in ("", item.key.namespace)

    def may_adopt(self, item: Item) -> bool:
        """Return False if an adoption by this item lacks the permission of the Zone's owner."""
        if not self.zone_namespace or item.adoption_permitted:
            return True
        is_permitted = self.allows_adoption or self.permitted_markers.covers(item.marker)
        return may_adopt_in_protected_zone(item.key.namespace, self.zone_namespace, allows_adoption=is_permitted)


UNPROTECTED = Tenancy()
