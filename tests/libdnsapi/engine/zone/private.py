"""A world whose class is private."""

from collections.abc import Iterable

from pydantic import JsonValue

from libdnsapi.api.conditions import Condition, find_condition
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Network
from tests.fakes.route53 import FakeZone
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, World

ONE, TWO, THREE = (Network(f"vpc-{number}", "eu-central-1") for number in (1, 2, 3))
THEIRS, WRONG = Network("vpc-theirs", "eu-west-1"), Network("vpc-wrong", "eu-west-1")
ALLOWED: JsonObject = {"namespaces": {"from": "All"}, "domainNames": [DOMAIN]}


class PrivateWorld(World):
    """THEIRS belongs to another account, and WRONG does not exist."""

    def __init__(self, *vpcs: Network, **parameters: JsonValue) -> None:
        super().__init__()
        self.route53.unusable_vpcs = {THEIRS.id, WRONG.id}
        self.list_vpcs(*vpcs, **parameters)

    def list_vpcs(self, *vpcs: Network, **parameters: JsonValue) -> None:
        """Have the class list these VPCs, THEIRS with Authorize."""
        entries: list[JsonValue] = [
            {"id": vpc.id, "region": vpc.region, **({"association": "Authorize"} if vpc == THEIRS else {})}
            for vpc in vpcs
        ]
        listed: JsonObject = {"vpcs": entries} if entries else {}
        self.put_class({"zoneType": "Private", **listed, **parameters}, allowedZones=ALLOWED)

    async def adopt(self, vpcs: Iterable[Network]) -> FakeZone:
        """Put a hosted zone there, private if it has VPCs, and name it in the Zone's adoption."""
        listed = list(vpcs)
        zone = self.route53.zones[self.route53.add_zone(DOMAIN, private=bool(listed)).id]
        zone.vpcs = listed
        await self.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"adoption": {"hostedZoneId": zone.zone.id}}}})
        return zone

    @property
    def hosted(self) -> FakeZone:
        """The unit's hosted zone."""
        return self.route53.zones[self.zone_id]

    @property
    def shown(self) -> JsonObject:
        """The status of the zone in the ledger."""
        return self.unit.status.zone.to_json() if self.unit.status.zone else {}

    def condition(self, type_: str = "Programmed") -> Condition:
        """Return a condition of the zone."""
        found = find_condition(self.unit.status.zone.conditions, type_) if self.unit.status.zone else None
        assert found is not None
        return found

    def said(self, type_: str = "Programmed") -> str:
        """Return a condition of the zone as `status reason: message`."""
        return f"{self.zone_condition(type_)}: {self.zone_message(type_)}"

    def writes(self) -> set[str]:
        """Return the actions that have written at Route 53."""
        return {action for action in self.route53.calls if not action.startswith(("Get", "List"))}
