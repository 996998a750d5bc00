"""Chooses one zone from a Terraform state, which can have the records of many."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.clouds import ZoneFacts, of_resource
from kubectl_dns.readers.found import ReadOptions
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.dns.names import is_subdomain

Resource = Mapping[str, Any]
_ZONES = frozenset({"aws_route53_zone", "cloudflare_zone"})
_ASSOCIATIONS = frozenset({"aws_route53_zone_association", "aws_route53_vpc_association_authorization"})
_SHOWN = 20


@dataclass(slots=True)
class StateZone:
    """A zone that has records in a state. Its domain is "" if the state does not have the zone itself."""

    id: str
    domain: str = ""
    private: bool = False
    records: list[Resource] = field(default_factory=list)
    other_ids: set[str] = field(default_factory=set)

    def __str__(self) -> str:
        """Return a description that distinguishes it from the other zones."""
        about = self.domain or f"with {_name(self.records[0])}"
        return f"{self.id} ({about}{', private' if self.private else ''}, {count(len(self.records), 'resource')})"

    def may_have(self, resource: Resource) -> bool:
        """Return True unless a resource has the id of another zone."""
        return _id(resource["values"], "hosted_zone_id") in {"", self.id}

    def may_be(self, domain: str) -> bool:
        """Return True unless the state shows that this is a zone of another domain."""
        if self.domain:
            return self.domain == domain
        full = [
            _name(record) for record in self.records if record["values"].get("fqdn") or record["values"].get("hostname")
        ]
        dotted = full or [name for name in map(_name, self.records) if "." in name and "._" not in name]
        return not dotted or any(is_subdomain(name, domain) for name in dotted)


def zones_of(resources: Sequence[Resource], records: Sequence[Resource]) -> list[StateZone]:
    """Return the zones of these records."""
    known = [facts for resource in resources if (facts := _facts(resource))]
    domains = {facts.id: facts.domain for facts in known if facts.domain}
    private = {facts.id for facts in known if facts.private}
    zones: dict[str, StateZone] = {}
    for record in records:
        id_ = facts.id if (facts := _facts(record)) else _id(record["values"])
        if id_ not in zones:
            zones[id_] = StateZone(id_, canonical(domains.get(id_, "")), id_ in private)
        zones[id_].records.append(record)
    for facts in known:
        if facts.id in zones:
            zones[facts.id].other_ids.update(facts.other_ids)
    return list(zones.values())


def _facts(resource: Resource) -> ZoneFacts | None:
    """Return what a resource says about a zone, if anything."""
    if cloud := of_resource(resource):
        return cloud.formats.zone(resource)
    if resource["type"] not in _ZONES | _ASSOCIATIONS:
        return None
    values = resource["values"]
    domain = (values.get("zone") or values.get("name") or "") if resource["type"] in _ZONES else ""
    return ZoneFacts(_id(values, "id"), domain, any(values.get(name) for name in ("vpc", "vpc_id", "private_zone")))


def choose_zone(zones: Sequence[StateZone], options: ReadOptions) -> StateZone:
    """Return the zone that the options mean. Raises CommandError if that is not certain."""
    fitting = [zone for zone in zones if _is_meant(zone, options)]
    listed = [f"  {zone}" for zone in (fitting or zones)[:_SHOWN]]
    if not fitting:
        raise CommandError(f"the state has no records of {options.zone_id or options.domain}. It has:", *listed)
    if len(fitting) > 1:
        raise CommandError(f"the state has records of {len(fitting)} zones: choose one with --zone-id", *listed)

    (zone,) = fitting
    if zone.private and not options.zone_id:
        raise CommandError(f"{zone} is a private zone. To import it, give --zone-id {zone.id} and a private --zone")
    if options.domain and zone.domain not in {"", options.domain}:
        raise CommandError(f"{zone} is not a zone of {options.domain}", "Are --zone-id and --domain right?")
    return zone


def _is_meant(zone: StateZone, options: ReadOptions) -> bool:
    if options.zone_id:
        return options.zone_id in {zone.id, *zone.other_ids}
    return not options.domain or zone.may_be(options.domain)


def _id(values: Mapping[str, Any], other: str = "zone_id") -> str:
    return str(values.get("zone_id") or values.get(other) or "").removeprefix("/hostedzone/")


def _name(record: Resource) -> str:
    values = record["values"]
    return str(values.get("fqdn") or values.get("hostname") or values.get("name")).rstrip(".").lower()
