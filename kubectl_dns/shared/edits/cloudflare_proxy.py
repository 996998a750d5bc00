"""Gives a new RecordSet Cloudflare's proxy, if the command line asks for it or its target is a tunnel."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.availability import Place
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.api.providers.cloudflare.rules import is_tunnel


def add_proxy(spec: Document, found: ImportedRecordSet, place: Place) -> Document:
    """Return the spec to create. Raises CommandError if the proxy is asked for in a Zone that has none."""
    is_asked = (found.options or {}).get("proxied") is True
    if place.provider.name != CLOUDFLARE_PROVIDER:
        if is_asked:
            raise CommandError(f"--proxied: {place} is not at Cloudflare", "Leave the option out.")
        return spec

    has_tunnel = found.type == "CNAME" and is_tunnel(spec["cname"]["target"])
    if not (is_asked or has_tunnel):
        return spec
    without_ttl = {field: value for field, value in spec.items() if field != "ttl"}
    return without_ttl | {"options": {"ttl": "Auto", "proxied": True}}
