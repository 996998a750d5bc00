"""The records that a quota has refused or marked."""

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from tests.simulation.simulation import Simulation


def list_marked(s: Simulation) -> list[str]:
    api = s.world.api
    ledgers = (api.read(kind, key) for kind in (ZONE_UNITS, ZONE_UNIT_SLICES) for key in api.keys(kind))
    items = (item for ledger in ledgers for item in ledger["spec"].get("recordSets", ()))
    return sorted(item["recordSetNamespace"] for item in items if item.get("disposable"))


def list_refused(s: Simulation) -> list[str]:
    claims = s.world.judge.objects.claims.values()
    return [claim.name for claim in claims if claim.condition("Accepted")["reason"] == "QuotaExceeded"]
