"""What a follower needs besides equal records to give its leader's answers. Core, the engine and `plan` share it."""

from libdnsapi.api._domains import is_subdomain, relative_name
from libdnsapi.dns._wildcards import TypesAt, ancestors

UNSIGNED_FOLLOWER = (
    "Zone {leader} is signed, and its follower {follower} is not. While the domain has a DS, validating resolvers "
    "refuse the follower's answers. Remove the DS, and wait until it has expired, before you delegate to the follower."
)


def lacks_address(server: str, domain: str, types_at: TypesAt) -> bool:
    """Return True for a name server inside a zone that has no address there. `types_at` gets relative names.

    A wildcard does not count, because it has the address of something else.
    """
    if not is_subdomain(server, domain):
        return False
    name = relative_name(server, domain)
    is_delegated = server != domain and any("NS" in types_at(ancestor) for ancestor in (name, *ancestors(name)))
    return not is_delegated and {"A", "AAAA"}.isdisjoint(types_at(name))
