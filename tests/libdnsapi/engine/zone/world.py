"""A small world for one zone at Route 53."""

from dataclasses import replace

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.api.providers.route53.identity import ROUTE53_CONTROLLER, ROUTE53_GROUP, ROUTE53_IDENTITY_KIND
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.zone.gather.stores import Stores
from libdnsapi.engine.zone.metrics import ZoneMetrics
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.testing import items
from libdnsapi.testing.items import CLASS, DOMAIN, UNIT, a, cname, item, leaving, slice_document
from libdnsapi.testing.world import ZoneWorld, new_stores
from route53_controller.dialect import ROUTE53
from tests.fakes.route53 import ACCOUNT, FakeAccounts, FakeRoute53

__all__ = [
    "CLASS",
    "DOMAIN",
    "IDENTITY",
    "SETTINGS",
    "UNIT",
    "World",
    "a",
    "cname",
    "item",
    "leaving",
    "slice_document",
    "stores",
    "unit_document",
    "with_settings",
]

IDENTITY = ObjectKey("platform", "aws")
NAMES = ControllerNames("dnsapi-route53", ROUTE53_GROUP, "route53")
SETTINGS = ZoneUnitSettings(ROUTE53_CONTROLLER, ROUTE53_PROVIDER)


class World(ZoneWorld):
    """One ZoneUnit with its surroundings."""

    identity_key = IDENTITY
    controller_name = ROUTE53_CONTROLLER
    provider_name = ROUTE53_PROVIDER

    def __init__(
        self,
        *,
        settings: ZoneUnitSettings = SETTINGS,
        parameters: JsonObject | None = None,
        metrics: ZoneMetrics | None = None,
    ) -> None:
        """Put an accepted class, a ready identity and a ZoneUnit without records there."""
        self.route53 = FakeRoute53()
        self.accounts = FakeAccounts(self.route53)
        identity: JsonObject = {"accountID": ACCOUNT, "region": "eu-central-1", "credentials": {"runtime": {}}}
        super().__init__(
            ROUTE53,
            self.accounts,
            settings=settings,
            names=NAMES,
            identities=ROUTE53_IDENTITY_KIND,
            parameters=parameters,
            identity=identity,
            metrics=metrics,
        )

    def values(self, name: str, type_: str = "A") -> tuple[str, ...] | None:
        """What Route 53 serves at a name and type; None where it serves nothing."""
        for key, found in self.route53.records(self.zone_id).items():
            if (key.name, key.type) == (name, type_):
                return found.values
        return None

    def quiet(self) -> None:
        """Forget the calls, writes and Events so far."""
        self.route53.calls.clear()
        self.kubernetes.requests.clear()
        self.events.clear()


def stores() -> Stores:
    """Return empty caches."""
    return new_stores(ROUTE53_IDENTITY_KIND)


def unit_document(adoption: JsonObject | None = None, key: ObjectKey = UNIT) -> JsonObject:
    """Return a ZoneUnit without records."""
    return items.unit_document(ROUTE53_PROVIDER, adoption, key)


def with_settings(**changes: object) -> ZoneUnitSettings:
    """Return the settings with some changed."""
    return replace(SETTINGS, **changes)  # type: ignore[arg-type]
