"""Finds the domains of the Zones below a zone, at any provider, without parsing their ledgers in each pass."""

from collections.abc import Iterable

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.visibility import ancestors
from libdnsapi.runtime.store import Store

BY_ANCESTOR = "ancestor"


def domains_above(unit: ZoneUnit) -> Iterable[str]:
    """Return all parent domains of a ZoneUnit's domain, as values for the index BY_ANCESTOR."""
    return tuple(ancestors(unit.spec.zone.domain_name))


class DomainsBelow:
    """Remembers the domain of each ZoneUnit that is below another, with the version that it was read from."""

    def __init__(self, units: Store[ZoneUnit]) -> None:
        """Start with no known domains."""
        self._units = units
        self._known: dict[str, dict[tuple[ObjectKey, int], str]] = {}

    def of(self, domain: str) -> tuple[str, ...]:
        """Return the domains below a domain, sorted."""
        before = self._known.pop(domain, {})
        versions = ((key, self._units.version(key)) for key in self._units.by_index(BY_ANCESTOR, domain))
        if found := {each: before.get(each) or self._domain(each[0]) for each in versions}:
            self._known[domain] = found
        return tuple(sorted(set(found.values()) - {""}))

    def _domain(self, key: ObjectKey) -> str:
        unit = self._units.fitting(key)
        return "" if unit is None else unit.spec.zone.domain_name
