"""The simulated providers: the built-in ones, and two with the weakest traits that an adapter can have."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path

import yaml

from azure_controller.dialect import DIALECT as AZURE
from bridge_controller.dialect import DIALECT as BRIDGE
from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from cloudflare_controller.service import CloudflareService
from google_controller.dialect import DIALECT as GOOGLE
from google_controller.service import GoogleService
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Dialect, Guard, Service, Traits
from libdnsapi.testing.memory import MemoryDialect
from rfc2136_controller.dialect import Rfc2136Dialect
from route53_controller.dialect import ROUTE53
from tests.simulation.world import azure
from tests.simulation.world.bridge import SimulatedBridge
from tests.simulation.world.calls import Calls
from tests.simulation.world.cloudflare import SimulatedCloudflare
from tests.simulation.world.google import SimulatedGoogle
from tests.simulation.world.plain import ACCOUNT, PlainService
from tests.simulation.world.records import Key
from tests.simulation.world.rfc2136 import SimulatedServer
from tests.simulation.world.route53 import SimulatedRoute53, WatchedService

CHARTS = Path(__file__).parents[3] / "charts/dnsapi/charts"
Connect = Callable[[], Service]


@dataclass(frozen=True)
class SimulatedProvider:
    """What differs between two providers."""

    chart: str
    """The chart whose Provider object core gets."""
    dialect: Dialect
    serve: Callable[[Sequence[Calls], Dialect], Connect]
    """Sets the provider's side up. Each process that starts calls the result."""
    zone_field: str = ""
    """The field of a Zone's adoption that names the zone. Empty: the zone exists and is granted."""
    id_form: str = "{:032x}"
    has_cloudflares_exclusions: bool = False
    removes_orphans: bool = False
    answers_with_ids: bool = False
    covers_empty_names: bool = False
    """Whether a wildcard also answers for a name that only has records below it."""

    @property
    def has_ids(self) -> bool:
        return self.dialect.traits.guard is Guard.PRESENCE

    @property
    def document(self) -> JsonObject:
        return _provider_object(self.chart)

    def excludes(self, one: Key, other: Key) -> bool:
        """Return True for two record sets that cannot stand together, whatever their content is."""
        types = {one.type, other.type}
        if one.name != other.name or len(types) == 1:
            return one.group == other.group and bool(one.member) != bool(other.member)
        if self.has_cloudflares_exclusions:
            is_second_address = "CNAME" in types and bool(types & {"A", "AAAA"})
            return is_second_address or ("NS" in types and "DS" not in types)
        return "CNAME" in types


@cache
def _provider_object(chart: str) -> JsonObject:
    return yaml.safe_load((CHARTS / chart / "files/provider.yaml").read_text())


def _plain(zones: Sequence[Calls], dialect: Dialect) -> Connect:
    return partial(PlainService, zones[0], dialect)


def _rfc2136(zones: Sequence[Calls], dialect: Dialect) -> Connect:
    return partial(SimulatedServer, zones[0], dialect)


def _route53(zones: Sequence[Calls], _: Dialect) -> Connect:
    return partial(WatchedService, SimulatedRoute53(*zones))


def _cloudflare(zones: Sequence[Calls], _: Dialect) -> Connect:
    return lambda: CloudflareService(SimulatedCloudflare(zones[0]), ACCOUNT)


def _google(zones: Sequence[Calls], _: Dialect) -> Connect:
    return lambda: GoogleService(SimulatedGoogle(zones[0]), ACCOUNT, "simulated")


PROVIDERS = {
    "route53": SimulatedProvider("route53", ROUTE53, _route53, "hostedZoneId", id_form="Z{:012d}"),
    "cloudflare": SimulatedProvider(
        "cloudflare",
        CLOUDFLARE,
        _cloudflare,
        "zoneID",
        has_cloudflares_exclusions=True,
        answers_with_ids=True,
        covers_empty_names=True,
    ),
    "rfc2136": SimulatedProvider("rfc2136", Rfc2136Dialect(), _rfc2136, removes_orphans=True),
    "ids-only": SimulatedProvider("rfc2136", MemoryDialect(Traits(Guard.PRESENCE, grants_zones=True)), _plain),
    "no-promises": SimulatedProvider("rfc2136", MemoryDialect(Traits(grants_zones=True)), _plain),
    "google": SimulatedProvider("google", GOOGLE, _google, "managedZoneID", id_form="1{:018d}"),
    "azure": SimulatedProvider("azure", AZURE, lambda zones, _: azure.AzureServer(zones[0]), "zoneID"),
    "bridge": SimulatedProvider("bridge", BRIDGE, lambda zones, _: SimulatedBridge(zones[0])),
}
