"""NS: the name servers of a delegated child zone, but never those of the zone itself (RFC 1035)."""

from collections.abc import Iterator

from libdnsapi.api.dns.bodies import NS_WORDS, RecordContent, RecordType
from libdnsapi.api.dns.references import LocalRef
from libdnsapi.dns.names import target_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.records.kind import repeats


class NS:
    """The NS record type."""

    type = RecordType.NS
    required_by = None

    def problems(self, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
        """Yield invalid and repeated names of name servers, and a wrong reference to the child Zone."""
        names, child = (content.ns.name_servers, content.ns.from_zone) if content.ns else ((), None)
        if bool(names) == (child is not None):
            yield Problem("ns", NS_WORDS)
        yield from child_problems("ns", child)
        for index, name in enumerate(names):
            message = target_name_problem(name, underscores=True)
            if message is not None:
                yield Problem(f"ns.nameServers[{index}]", message)
        yield from repeats("ns.nameServers", names)

    def values(self, content: RecordContent) -> tuple[str, ...]:
        """Return the name servers."""
        return content.ns.name_servers if content.ns else ()


def child_problems(body: str, child: LocalRef | None) -> Iterator[Problem]:
    """Yield the problem of an invalid `fromZone`."""
    if child is not None and not child.is_legal:
        yield Problem(f"{body}.fromZone", "must be the name of a Zone object and, if needed, of its namespace")
