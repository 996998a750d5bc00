"""Cloudflare's own rules for records: which types exclude each other, and what its proxy can serve."""

_TUNNELS = ".cfargotunnel.com"
PROXIED_PORTS = frozenset({80, 8080, 8880, 2052, 2082, 2086, 2095, 443, 2053, 2083, 2087, 2096, 8443})
"""The TCP ports on which the proxy takes HTTP and HTTPS. Source: Cloudflare's page "Network ports"."""


def is_tunnel(target: str) -> bool:
    """Return True for the name of a Cloudflare Tunnel. It has no public address, so only the proxy reaches it."""
    return target.endswith(_TUNNELS)


def has_underscore_label(name: str) -> bool:
    """Return True for a name such as `s1._domainkey`, which clients ask for other data than addresses (RFC 8552)."""
    return any(label.startswith("_") for label in name.split("."))


def cloudflare_excludes(one: str, other: str) -> bool:
    """Return True if Cloudflare refuses the pair: NS with anything but DS, or CNAME with addresses.

    NS means a delegation. NS records at the apex exclude nothing, so do not ask about them.
    """
    types = {one, other}
    return ("NS" in types and "DS" not in types) or ("CNAME" in types and not types.isdisjoint({"A", "AAAA"}))
