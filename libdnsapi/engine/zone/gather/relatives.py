"""Finds the Zones above and below a zone, at any provider, without parsing their ledgers in each pass."""

from collections.abc import Iterable, Iterator

from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.active_passive import Role
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.zone.gather.stores import BY_ANCESTOR, BY_DOMAIN
from libdnsapi.engine.zone.model.dnssec import RelatedZone
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.runtime.store import Change, Store


class Relatives:
    """Remembers a summary of each ZoneUnit that is above or below another, with the version that it was read from."""

    def __init__(self, units: Store[ZoneUnit]) -> None:
        """Start with no known ZoneUnits."""
        self._units = units
        self._known: dict[ObjectKey, tuple[int, RelatedZone | None]] = {}

    def below(self, domain: str) -> dict[str, list[RelatedZone]]:
        """Return the Zones below a domain, by their own domain."""
        found: dict[str, list[RelatedZone]] = {}
        for zone in self._summaries(self._units.by_index(BY_ANCESTOR, domain)):
            found.setdefault(zone.domain, []).append(zone)
        return found

    def reports_on(self, domain: str) -> tuple[ChildReport, ...]:
        """Return what the Zones above a domain report about its DS."""
        keys = (key for above in ancestors(domain) for key in self._units.by_index(BY_DOMAIN, above))
        parents = self._summaries(key for key in keys if _has_dnssec(self._units.raw(key)))
        return tuple(parent.children[domain] for parent in parents if domain in parent.children)

    def find_passive_parents(self, domain: str) -> dict[ObjectKey, ChildReport]:
        """Return what the passive Zones above a domain report about its delegation. It parses their ZoneUnits."""
        found: dict[ObjectKey, ChildReport] = {}
        for above in ancestors(domain):
            for unit in filter(None, map(self._units.fitting, sorted(self._units.by_index(BY_DOMAIN, above)))):
                role, status = unit_state(unit).role, unit.status.zone
                if role is not None and role.role is Role.PASSIVE and status is not None:
                    found.update((unit.key, child) for child in status.child_zones or () if child.domain_name == domain)
        return found

    def forget(self, key: ObjectKey) -> None:
        """Forget a deleted ZoneUnit."""
        self._known.pop(key, None)

    def _summaries(self, keys: Iterable[ObjectKey]) -> Iterator[RelatedZone]:
        for key in sorted(keys):
            version = self._units.version(key)
            if key not in self._known or self._known[key][0] != version:
                unit = self._units.fitting(key)
                self._known[key] = version, None if unit is None else RelatedZone.of(unit)
            if summary := self._known[key][1]:
                yield summary


def affected_domains(change: Change[ZoneUnit]) -> Iterator[str]:
    """Yield the domains of the Zones above and below whose plans depend on this change."""
    if change.before and change.after and not (_has_dnssec(change.before) or _has_dnssec(change.after)):
        return
    old, new = (RelatedZone("", "") if unit is None else RelatedZone.of(unit) for unit in (change.old, change.new))
    if old != new:
        yield from ancestors(new.domain or old.domain)
    yield from (
        domain
        for domain in sorted({*old.children, *new.children})
        if old.children.get(domain) != new.children.get(domain)
    )


def _has_dnssec(raw: bytes | None) -> bool:
    """Return False for a ZoneUnit that need not be parsed."""
    return raw is not None and b'"dnssec"' in raw
