"""Cloudflare's own rules for records: which types exclude each other, and which CNAMEs need its proxy."""

from collections.abc import Iterator

TUNNELS = ".cfargotunnel.com"
"""Names below this domain have no public address. Only Cloudflare's proxy reaches them."""


def proxy_advice(name: str, target: str, *, proxied: bool) -> Iterator[str]:
    """Yield a warning for a tunnel without proxy, and for a proxied name that clients ask for other data."""
    if not proxied and target.endswith(TUNNELS):
        yield (
            "spec.cname.target is a Cloudflare Tunnel, which works only as a proxied record at Cloudflare; "
            "set spec.options.proxied to true and spec.options.ttl to Auto"
        )
    if proxied and any(label.startswith("_") for label in name.split(".")):
        yield (
            "spec.options.proxied hides the CNAME behind the proxy's addresses, so checks of this name fail, "
            "such as ACME and DKIM; remove spec.options.proxied"
        )


def cloudflare_excludes(one: str, other: str) -> bool:
    """Return True if Cloudflare refuses the pair: NS with anything but DS, or CNAME with addresses.

    NS means a delegation. NS records at the apex exclude nothing, so do not ask about them.
    """
    types = {one, other}
    return ("NS" in types and "DS" not in types) or ("CNAME" in types and not types.isdisjoint({"A", "AAAA"}))
