"""Explains names without a RecordSet: which record answers instead, and whether a namespace may use them.

A dry run asks the API server; nothing is written.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from kubectl_dns.client.admission import answers
from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import SERVER_FAULT, RequestError
from libdnsapi.api.admission_warnings import refusal
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns import _rdata

SAMPLES: Mapping[str, Mapping[str, Any]] = {
    "A": {"a": {"addresses": ["192.0.2.1"]}},
    "AAAA": {"aaaa": {"addresses": ["2001:db8::1"]}},
    "CNAME": {"cname": {"target": "example.com"}},
    "TXT": {"txt": {"values": ["example"]}},
    "MX": {"mx": {"records": [{"preference": 10, "exchange": "mail.example.com"}]}},
    "CAA": {"caa": {"records": [{"flags": 0, "tag": "issue", "value": "ca.example.net"}]}},
    "NS": {"ns": {"nameServers": ["ns.example.net"]}},
    **{type_: {"rdata": row.body([row.example])} for type_, row in _rdata.TYPES.items() if row.example},
}
"""Valid sample content for each type, for the dry run."""


SHOWN = 5
"""The maximum number of domains in a message."""


class Place(NamedTuple):
    """A Zone that can contain a name, with the facts that the user may read."""

    domain: str
    zone: ZoneKey
    provider: Document
    private: bool = False

    def __str__(self) -> str:
        """Return the Zone's name for messages."""
        return f"{'private ' * self.private}Zone {'/'.join(self.zone)}"


def places(zones: Sequence[Document], listed: Sequence[Document]) -> Iterator[Place]:
    """Yield the Zones that may be read, and those that one's own RecordSets are in."""
    for zone in zones:
        spec = zone["spec"]
        yield Place(spec["domainName"], claims.key_of(zone), spec["provider"], zone_facts.is_private(zone))
    read = set(map(claims.key_of, zones))
    domains = {key: domain for key, domain in claims.domains((), listed).items() if key not in read}
    for claim in listed:
        if domain := domains.pop(claims.zone_of(claim), None):
            yield Place(domain, claims.zone_of(claim), claim["spec"]["provider"])


def is_in(name: str, domain: str) -> bool:
    """Return True if a name is a domain or below it."""
    return name == domain or name.endswith(f".{domain}")


def places_of(name: str, known: Sequence[Place]) -> list[Place]:
    """Return the closest public and the closest private Zones that a name can be in."""
    fitting = sorted((one for one in known if is_in(name, one.domain)), key=lambda one: (one.private, len(one.domain)))
    closest = {one.private: one.domain for one in fitting}
    return [one for one in fitting if one.domain == closest[one.private]]


def nowhere(known: Sequence[Place]) -> str:
    """Say that a name is in none of the Zones."""
    domains = sorted({one.domain for one in known})
    seen = ", ".join(domains[:SHOWN]) + (" and others" if len(domains) > SHOWN else "")
    return (
        f"It is not in any Zone that you may read ({seen or 'there is none'}). For another Zone, add --zone "
        "NAMESPACE/ZONE."
    )


def offer(cluster: Cluster, name: str, type_: str, namespace: str, place: Place) -> str:
    """Say whether a namespace may have a name in a Zone."""
    if type_ not in SAMPLES:
        return f"It would be in {place}."
    spec = {
        "zoneRef": {"namespace": place.zone[0], "name": place.zone[1]},
        "provider": place.provider,
        "type": type_,
        "name": "@" if name == place.domain else name.removesuffix(f".{place.domain}"),
        "ttl": 300,
        **SAMPLES[type_],
    }
    zone = str(place)
    metadata = {"namespace": namespace, "generateName": "explain-"}
    claim = {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}
    path = f"/apis/{API_VERSION}/namespaces/{namespace}/recordsets?dryRun=All"
    try:
        reasons = [reason for one in cluster.request("POST", path, claim).warnings if (reason := refusal(one))]
    except RequestError as error:
        if error.status >= SERVER_FAULT:
            return f"It would be in {zone}. Whether {namespace} may use it is not known: {error.message}"
        reasons = [error.message]
    if not reasons and not answers(cluster, namespace):
        return (
            f"It would be in {zone}. No webhook answers here, so only its owner can say whether {namespace} may use it."
        )
    if reasons:
        return f"Namespace {namespace} may not use this name in {zone}: {reasons[0]}"
    return f"Namespace {namespace} may use this name: {zone} would accept a RecordSet."


def nobody(name: str, records: Sequence[ClaimedRecord], where: str, private: Sequence[Place] = ()) -> str:
    """Say that no RecordSet asks for a name, and what answers for it instead: in public, and in each private Zone."""
    inside = {one.zone for one in private}
    public = instead(name, [one for one in records if one.zone not in inside])
    others = ((place, instead(name, [one for one in records if one.zone == place.zone])) for place in private)
    said = f"No RecordSet asks for {name}" + (f": {public}." if public else f" {where}.")
    return " ".join([said, *(f"In {place}, {text}." for place, text in others if text)])


def instead(name: str, records: Sequence[ClaimedRecord]) -> str:
    """Return the delegation or wildcard that answers for a name without a RecordSet, or ""."""
    above = name.partition(".")[2]
    while above:
        for one in records:
            if one.type == "NS" and one.name == above:
                return f"RecordSet {'/'.join(one.owner)} delegates {above} away"
            if one.name == f"*.{above}":
                return f"{one.name} of RecordSet {'/'.join(one.owner)} answers for this name"
        above = above.partition(".")[2]
    return ""
