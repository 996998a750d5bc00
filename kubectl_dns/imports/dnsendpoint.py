"""ExternalDNS's DNSEndpoint objects. Their texts mean what the sources controller publishes for them."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from kubectl_dns.imports.found import Found, Read, each, listed, record_set
from libdnsapi.dns import _quoting

DEFAULT_TTL = 300


def read(documents: Sequence[Mapping[str, Any]], domain: str) -> Read:
    """Read all endpoints of all objects."""
    return Read("DNSEndpoint", list(_endpoints(documents)), domain)


def _endpoints(documents: Sequence[Mapping[str, Any]]) -> Iterator[Found]:
    for document in documents:
        if document.get("kind") in {"List", "DNSEndpointList"}:
            yield from _endpoints(document.get("items") or ())
        elif document.get("kind") == "DNSEndpoint":
            yield from each((document.get("spec") or {}).get("endpoints") or (), _found)


def _found(one: Mapping[str, Any]) -> Found:
    specific = {entry["name"]: entry["value"] for entry in one.get("providerSpecific") or ()}
    left = "it has a routing policy" if one.get("setIdentifier") else ""
    if not left and specific:
        left = f"it has options of a provider: {', '.join(sorted(specific))}"
    ttl, targets = one.get("recordTTL") or DEFAULT_TTL, map(str.strip, listed(one.get("targets"), "targets"))
    return record_set(one["dnsName"], one["recordType"], targets, ttl=ttl, text=_quoting.from_endpoint, left=left)
