"""A leader and a follower at built-in providers, and the items of one name."""

from core_controller.followers.snapshot import Entry, PairFacts
from core_controller.zoneunit.facts.placed_items import PlacedItem
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.follower_copies import ZonePair
from libdnsapi.contract.record_sets import ZonePairRules
from libdnsapi.ledger.edits import LedgerRef
from tests.core_controller.zoneunit.objects import condition, zone

CONTRACTS = ProviderContracts()
CNAME = {"type": "CNAME", "a": None, "cname": {"target": "example.net"}}
EDITED = {"a": {"addresses": ["192.0.2.2"]}}
PROXIED = {"ttl": None, "options": {"ttl": "Auto", "proxied": True}}


def alias(target: str = "lb.example.net.", zone_id: str = "ZOTHER") -> dict:
    options = {"alias": {"dnsName": target, "hostedZoneID": zone_id, "evaluateTargetHealth": False}}
    return {"ttl": None, "a": None, "options": options}


def pair(
    leader: str = "route53", follower: str = "rfc2136", *, adopts: bool = False, private: bool = False, **spec: object
) -> PairFacts:
    first = _zone("leader", leader, None)
    second = _zone("follower", follower, "Private" if private else None, **{"follows": {"name": "leader"}} | spec)
    version = CONTRACTS.contract(second.spec.provider.name).storage
    return PairFacts(ZonePair(first, second, first.spec.provider), version, ZonePairRules(version, second), adopts)


def _zone(name: str, provider: str, visibility: str | None, **spec: object) -> Zone:
    reference = {"name": f"{provider}.dns.appthrust.io", "version": "v1alpha1"}
    data = {"hostedZoneID": f"Z{name.upper()}"}
    status = {"nameServers": ["ns.example.net"], "visibility": visibility, "provider": {"data": data}}
    return Zone.model_validate(zone(ObjectKey("dns", name), provider=reference, **spec)[1] | {"status": status})


def entry(
    key: str = "team/www", reason: str = "Programmed", *, marked: bool = True, completed: bool = False, **fields: object
) -> Entry:
    """Return a published A record at www."""
    namespace, name = ObjectKey.parse(key)
    identity = {"recordSetNamespace": namespace, "recordSetName": name, "observedGeneration": 1}
    content = {"name": "www", "type": "A", "ttl": 600, "a": {"addresses": ["192.0.2.1"]}}
    status = {
        "conditions": [condition("Programmed", str(reason == "Programmed"), reason)],
        "provider": {"state": {"digest": "d"}} if marked and not completed else None,
        "deletionCompleted": completed,
    }
    item = RecordSetItem.model_validate(identity | content | fields)
    ref = LedgerRef(ObjectKey("dns", "leader"))
    return Entry(item, PlacedItem(ref, item, RecordSetItemStatus.model_validate(identity | status)))
