"""What happens to a child Zone and its delegation."""

import re

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import SHARED_TAG
from tests.simulation.world.records import CHILD_DOMAIN
from tests.simulation.world.world import CLASS, ZONE, World

CHILD = ObjectKey(ZONE.namespace, "sub-example-com")
DELEGATION = ObjectKey(ZONE.namespace, "delegation")


class Child:
    """The child has the class of its parent. A step that is impossible does nothing."""

    def __init__(self, world: World) -> None:
        self._world, self._api, self._zone = world, world.api, world.child

    def create(self) -> None:
        """Create the child. It adopts the hosted zone if an earlier child left one."""
        if self._api.read(ZONES, CHILD) is None:
            spec = {"domainName": CHILD_DOMAIN, "zoneClassRef": {"name": CLASS.name}, "provider": self._world.reference}
            spec |= {"adoption": {"hostedZoneId": self._zone.id}} if self._zone.id else {}
            self._world.run(self._api.create(ZONES, CHILD.namespace, {"metadata": {"name": CHILD.name}, "spec": spec}))

    def delete(self) -> None:
        self._world.delete(ZONES, CHILD)

    def share(self) -> None:
        """Have another cluster set the tag for shared zones."""
        if self._zone.id:
            self._zone.tag(self._zone.tags | {SHARED_TAG: "true"})

    def lose_hosted_zone(self) -> None:
        """Have a stranger delete the child's hosted zone."""
        if self._zone.id:
            self._zone.delete(self._zone.now, None)

    def recreate_hosted_zone(self) -> None:
        """Ask for a comparison, and confirm what the child's status offers then."""
        self._world.annotate(ZONES, CHILD, "reconcile-request", str(self._zone.now))
        self._world.wait(5)
        if found := re.search(r"recreate-zone=(\w+)", str(self._api.read(ZONES, CHILD))):
            self._world.annotate(ZONES, CHILD, "recreate-zone", found[1])

    def delegate(self) -> None:
        if self._api.read(RECORD_SETS, DELEGATION) is None:
            spec = {"zoneRef": ZONE._asdict(), "provider": self._world.reference, "name": "sub", "type": "NS"}
            spec |= {"ttl": 300, "ns": {"fromZone": {"name": CHILD.name}}}
            document = {"metadata": {"name": DELEGATION.name}, "spec": spec}
            self._world.run(self._api.create(RECORD_SETS, DELEGATION.namespace, document))

    def edit_delegation(self, ttl: int) -> None:
        self._world.patch(RECORD_SETS, DELEGATION, {"spec": {"ttl": ttl}})

    def undelegate(self) -> None:
        self._world.delete(RECORD_SETS, DELEGATION)
