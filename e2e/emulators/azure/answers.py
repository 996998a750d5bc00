"""The public zones as the DNS port serves them. Aliases, SRV and CAA records are left out."""

from collections.abc import Iterator

import dns.rdataclass
import dns.rdatatype
import dns.rdtypes.ANY.TXT

from e2e.emulators.azure.records import PUBLIC
from e2e.emulators.azure.world import World, Zone
from e2e.emulators.dns_port import Served

_FORMS = {
    "A": "{ipv4Address}",
    "AAAA": "{ipv6Address}",
    "CNAME": "{cname}",
    "MX": "{preference} {exchange}",
    "NS": "{nsdname}",
    "PTR": "{ptrdname}",
    "SOA": "{host} hostmaster.example.net. {serialNumber} 3600 300 2419200 300",
}


def served(world: World) -> Iterator[Served]:
    """Yield the public zones."""
    for zone in world.zones.values():
        if not zone.private:
            yield Served(zone.name, _list_records(zone), None)


def _list_records(zone: Zone) -> Iterator[tuple[str, str, int, str]]:
    for (_, type_), listed in zone.sets.items():
        properties = listed["properties"]
        found = properties.get(PUBLIC.get(type_, "SOARecord"), []) if type_ in _FORMS else []
        for record in found if isinstance(found, list) else [found]:
            yield properties["fqdn"], type_, properties["TTL"], _FORMS[type_].format_map(record)
        for record in properties.get("TXTRecords", ()):
            yield properties["fqdn"], type_, properties["TTL"], " ".join(map(_quote, record["value"]))


def _quote(text: str) -> str:
    return dns.rdtypes.ANY.TXT.TXT(dns.rdataclass.IN, dns.rdatatype.TXT, [text.encode()]).to_text()
