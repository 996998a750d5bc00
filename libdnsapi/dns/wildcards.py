"""Which wildcard answers for a name (RFC 4592)."""

from collections.abc import Callable, Collection, Container, Iterator

from libdnsapi.api.domains import APEX

ADDRESS_TYPES = frozenset({"A", "AAAA", "CNAME"})
"""The types that lead to a host."""
TypesAt = Callable[[str], Collection[str]]
"""Returns the record types at a name."""


def ancestors(name: str) -> Iterator[str]:
    """Yield the names above a name, the nearest first. The apex is not included."""
    while "." in name:
        name = name.partition(".")[2]
        yield name


def find_wildcard(name: str, exists: Callable[[str], bool]) -> tuple[str, str]:
    """Return the only wildcard that can answer for a name that does not exist, and the highest missing name above it.

    The wildcard lies directly below the closest name that exists. It may have no records itself.
    """
    missing = name
    for above in ancestors(name):
        if exists(above):
            return f"*.{above}", missing
        missing = above
    return "*", missing


def find_answering_wildcard(
    name: str, has_records: Callable[[str], bool], has_names_below: Callable[[str], bool], *, covers_empty_names: bool
) -> str:
    """Return the only wildcard that can answer for a name, or "" if the name exists. It may have no records itself.

    With `covers_empty_names`, a name that has only records below it does not exist.
    """

    def exists(candidate: str) -> bool:
        return has_records(candidate) or (not covers_empty_names and has_names_below(candidate))

    if name == APEX or exists(name):
        return ""
    wildcard, _ = find_wildcard(name, lambda above: exists(above) or has_records(f"*.{above}"))
    return wildcard


def host_of(name: str) -> str:
    """Return the host that a name is about: `shop` for `shop`, `_verify.shop` and `s1._domainkey.shop`."""
    if not name.startswith("_") and "._" not in name:
        return name
    return f".{name}".rpartition("._")[2].partition(".")[2] or APEX


def find_ended_wildcard(host: str, types_at: TypesAt, *, covers_empty_names: bool = False) -> str:
    """Return the wildcard whose addresses a host lacks because of the records at it or below it, or "".

    With `covers_empty_names`, only records at the host itself end the wildcard.
    """
    own = types_at(host)
    if "*" in host or "NS" in own or not ADDRESS_TYPES.isdisjoint(own) or (covers_empty_names and not own):
        return ""
    wildcard, _ = find_wildcard(host, lambda above: bool(types_at(above) or types_at(f"*.{above}")))
    return "" if ADDRESS_TYPES.isdisjoint(types_at(wildcard)) else wildcard


def find_covering_wildcard(host: str, names: Container[str]) -> str:
    """Return the wildcard that answers for a host if records below a name do not count, or "". `names` have records."""
    if host in names or "*" in host or host_of(host) != host:
        return ""
    wildcard, _ = find_wildcard(host, lambda above: above in names or f"*.{above}" in names)
    return wildcard if wildcard in names else ""
