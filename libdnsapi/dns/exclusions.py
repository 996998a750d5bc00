"""Which two different record types cannot exist at one name, for code that has no Provider object to ask."""

from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.api.providers.cloudflare.rules import cloudflare_excludes

UNHIDE = "Replace the CNAME with addresses, turn its proxy on, or use another name."
"""The advice if a provider publishes other records beside a CNAME that resolvers see."""


def dns_excludes(one: str, other: str) -> bool:
    """Return True if one of the types is CNAME, which must be alone at its name (RFC 1034, section 3.6.2)."""
    return "CNAME" in {one, other}


def allows_beside_cname(provider: str, type_: str, other: str) -> bool:
    """Return True if DNS forbids two different types at one name, and a built-in provider publishes both all the same.

    The sources may not read Provider objects. So they ask the function with which the provider's controller decides.
    """
    if type_ == other or not dns_excludes(type_, other):
        return False
    return provider == CLOUDFLARE_PROVIDER and not cloudflare_excludes(type_, other)
