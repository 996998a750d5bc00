"""Computes the host names under which a route is published. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property

from libdnsapi.dns.hostnames import WILDCARD, canonical, domains_around, intersection
from libdnsapi.sources.kinds.gateway.attachment import Attachment


@dataclass(frozen=True, slots=True)
class Match:
    """The names that some listeners serve for a route.

    `asked` are the route's own names behind them. They differ if a listener serves only a part of a wildcard.
    """

    names: tuple[str, ...]
    asked: frozenset[str]


Matches = list[tuple[Attachment, Match]]


class RouteNames:
    """A route's names, indexed so that a listener costs only as much as the names that it serves."""

    def __init__(self, names: tuple[str, ...]) -> None:
        """Take the canonical names. A listener's own hostname is used only if there are none."""
        self._names = names
        self._positions = {name: position for position, name in enumerate(names)}
        self._matches: dict[tuple[str, ...], Match] = {}

    def match(self, attachment: Attachment) -> Match:
        """Return the names that an attachment's listeners serve."""
        hostnames = tuple(dict.fromkeys(canonical(listener.hostname) for listener in attachment.listeners))
        if hostnames not in self._matches:
            self._matches[hostnames] = self._match_hostnames(hostnames)
        return self._matches[hostnames]

    def _match_hostnames(self, hostnames: tuple[str, ...]) -> Match:
        if not self._names:
            return Match(tuple(filter(None, hostnames)), frozenset())
        served: dict[str, None] = {}
        asked: set[str] = set()
        for hostname in hostnames:
            for name in self._list_candidates(hostname):
                # A listener without a hostname serves all.
                both = intersection(name, hostname) if hostname else name
                if both is not None:
                    served[both] = None
                    asked.add(name)
        return Match(tuple(served), frozenset(asked))

    def _list_candidates(self, hostname: str) -> Iterable[str]:
        """Return the names that can have something in common with a listener's hostname, in the route's order."""
        if not hostname:
            return self._names
        candidates = [hostname, *(WILDCARD + domain for domain in domains_around(hostname))]
        if hostname.startswith(WILDCARD):
            candidates += self._by_domain.get(hostname.removeprefix(WILDCARD), ())
        return sorted(self._positions.keys() & candidates, key=self._positions.__getitem__)

    @cached_property
    def _by_domain(self) -> dict[str, list[str]]:
        """The names below each domain."""
        by_domain: dict[str, list[str]] = {}
        for name in self._names:
            for domain in domains_around(name)[1:]:
                by_domain.setdefault(domain, []).append(name)
        return by_domain
