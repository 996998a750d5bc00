"""The target of an alias, CNAME, MX or SRV, and whether a zone has records for it. All names are full and canonical."""

from collections.abc import Callable, Collection, Iterable, Iterator
from typing import NamedTuple

from libdnsapi.api._deletion_delay import is_acme_challenge
from libdnsapi.dns.visibility import ancestors

TypesAt = Callable[[str], Collection[str]]
"""Returns the record types at a name."""
CUTS = frozenset({"NS", "DNAME"})
"""The types that send resolvers elsewhere for all names below them."""
_HOST = frozenset({"A", "AAAA", "CNAME"})
_SERVICE = _HOST | {"TXT", "SRV", "TLSA", "SVCB", "HTTPS"}


class Target(NamedTuple):
    """A name that a record set points to. It needs a record of one of these types there."""

    name: str
    types: frozenset[str]

    def is_in(self, types_at: TypesAt) -> bool:
        """Return True if the target has a record of a needed type, itself or from a wildcard (RFC 4592, 3.3.1).

        A name that exists only because of names below it is not seen to end a wildcard. That errs towards True.
        """
        if own := types_at(self.name):
            return not self.types.isdisjoint(own)
        for above in ancestors(self.name):
            if (wild := types_at(f"*.{above}")) or types_at(above):
                return not self.types.isdisjoint(wild)
        return False

    def sources(self) -> Iterator[str]:
        """Yield the names whose records can answer for the target: its own name, and the wildcards above it."""
        yield self.name
        yield from (f"*.{above}" for above in ancestors(self.name))


def targets_of(owner: str, type_: str, values: Iterable[str], aliases: Iterable[str] = ()) -> tuple[Target, ...]:
    """Return the targets of a record set. A CNAME leads to a host, unless its name has an underscore (RFC 8552)."""
    if is_acme_challenge(owner, "TXT"):  # The target of a delegated challenge is empty between renewals.
        return ()
    found = [Target(normalized(name), frozenset({type_})) for name in aliases]
    if not found and type_ in {"CNAME", "MX", "SRV"}:
        types = _SERVICE if type_ == "CNAME" and "_" in owner else _HOST
        found = [Target(normalized(last), types) for value in values for last in value.split()[-1:]]
    return tuple(dict.fromkeys(each for each in found if each.name))


def normalized(name: str) -> str:
    """Return a DNS name in lower case and without the final dot."""
    return name.lower().removesuffix(".")
