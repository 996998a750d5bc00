"""The target of an alias, CNAME, MX or SRV, and whether a zone has records for it. All names are full and canonical."""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from libdnsapi.api.deletions.delay import is_acme_challenge
from libdnsapi.dns.wildcards import TypesAt, ancestors, find_wildcard

HasNamesBelow = Callable[[str], bool]
CUTS = frozenset({"NS", "DNAME"})
"""The types that send resolvers elsewhere for all names below them."""
_HOST = frozenset({"A", "AAAA", "CNAME"})
_HOST_OR_POINTER = _HOST | {"PTR"}
"""CNAMEs also delegate parts of a reverse zone (RFC 2317)."""
_SERVICE = _HOST_OR_POINTER | {"TXT", "SRV", "TLSA", "SVCB", "HTTPS", "URI", "NAPTR", "OPENPGPKEY", "SMIMEA"}
_COMPUTED = frozenset({"ALIAS", "ANAME", "APP", "LUA"})


def _has_none(_: str) -> bool:
    return False


class Target(NamedTuple):
    """A name that a record set points to. It needs a record of one of these types there."""

    name: str
    types: frozenset[str]

    def find_source(self, types_at: TypesAt, has_names_below: HasNamesBelow = _has_none) -> str:
        """Return the only name whose records can answer for the target: its own, or a wildcard (RFC 4592, 3.3.1).

        A name also exists if it only has names below it. Without `has_names_below`, such a name ends no wildcard.
        """
        if types_at(self.name) or has_names_below(self.name):
            return self.name

        def exists(name: str) -> bool:
            return bool(types_at(name) or types_at(f"*.{name}")) or has_names_below(name)

        wildcard, _ = find_wildcard(self.name, exists)
        return wildcard

    def is_in(self, types_at: TypesAt, has_names_below: HasNamesBelow = _has_none) -> bool:
        """Return True if the target has a record of a needed type, itself or from a wildcard."""
        return not self.types.isdisjoint(types_at(self.find_source(types_at, has_names_below)))

    def lead_on(self, type_: str, values: Iterable[str], aliases: Iterable[str]) -> list[Target]:
        """Return where a record set at the target sends its clients. Empty if it is the answer itself."""
        if type_ != "CNAME":
            return [Target(normalized(name), frozenset({type_})) for name in aliases]
        if is_acme_challenge(self.name, "TXT"):
            return []
        types = _SERVICE if self.types == {"CNAME"} else self.types  # an alias of a CNAME needs no special type
        return [Target(normalized(name), types) for name in (*aliases, *values)]

    def sources(self) -> Iterator[str]:
        """Yield the names whose records can answer for the target: its own name, and the wildcards above it."""
        yield self.name
        yield from (f"*.{above}" for above in ancestors(self.name))


def targets_of(owner: str, type_: str, values: Iterable[str], aliases: Iterable[str] = ()) -> tuple[Target, ...]:
    """Return the targets of an alias, CNAME, MX or SRV that must always have an answer."""
    # The target of a delegated challenge is empty between renewals.
    if type_ == "NS" or is_acme_challenge(owner, "TXT"):
        return ()
    targets = list_all_targets(owner, type_, values, aliases)
    return tuple(target for target in targets if not is_acme_challenge(target.name, "TXT"))


def list_all_targets(owner: str, type_: str, values: Iterable[str], aliases: Iterable[str] = ()) -> tuple[Target, ...]:
    """Return every name that a record set points to. A CNAME leads to a host, unless its name has an underscore."""
    found = [Target(normalized(name), frozenset({type_})) for name in aliases]
    if not found and type_ in {"CNAME", "MX", "SRV", "NS"}:
        types = _list_needed_types(owner, type_)
        found = [Target(normalized(last), types) for value in values for last in value.split()[-1:]]
    return tuple(dict.fromkeys(target for target in found if target.name))


def _list_needed_types(owner: str, type_: str) -> frozenset[str]:
    if type_ != "CNAME":
        return _HOST
    return _SERVICE if is_service_name(owner) else _HOST_OR_POINTER


def is_service_name(owner: str) -> bool:
    """Return True for a name with an underscore. A CNAME there need not lead to a host (RFC 8552)."""
    return "_" in owner


def is_computed(type_: str) -> bool:
    """Return True for a server's own type from which it computes answers, such as `ALIAS` or `LUA A`."""
    return type_.partition(" ")[0] in _COMPUTED


def normalized(name: str) -> str:
    """Return a DNS name in lower case and without the final dot."""
    return name.lower().removesuffix(".")
