"""The part of the cluster that a list of takeovers is about. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import partial

from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi.api.domains import fqdn
from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True, slots=True)
class Scope:
    """Narrows the Zones that a command reads. The default leaves nothing out."""

    zones: frozenset[ObjectKey] | None = None
    """None for all."""
    skipped: frozenset[ObjectKey] = frozenset()
    """The Zones that are left out in any case."""
    name: str = ""
    """Only this full name."""
    team: str = ""
    """Only the RecordSets of this namespace."""

    def has_zone(self, key: ObjectKey) -> bool:
        """Return True if a Zone is in the scope."""
        return key not in self.skipped and (self.zones is None or key in self.zones)

    def has_takeover(self, takeover: Takeover) -> bool:
        """Return True if a row is in the scope. A zone is, because none of its records can be taken over before it."""
        return takeover.owner is None or self._has_record(takeover.owner, takeover.name)

    def select_record_sets(self, found: Iterable[Ledger], record_sets: Sequence[RecordSet]) -> Sequence[RecordSet]:
        """Return the RecordSets in the scope, among those of these ledgers."""
        if not (self.name or self.team):
            return record_sets
        domains = {ledger.key: ledger.unit.spec.zone.domain_name for ledger in found}
        selected = []
        for claim in record_sets:
            domain = domains.get(claim.zone_key)
            if domain is not None and self._has_record(claim.key, fqdn(claim.spec.name, domain)):
                selected.append(claim)
        return selected

    def narrow_ledger(self, ledger: Ledger, selected: Iterable[RecordSet]) -> Ledger:
        """Return a ledger with only the items in the scope, and those that hold a name of the `selected` RecordSets."""
        if not (self.name or self.team):
            return ledger
        wanted_names = {claim.spec.name for claim in selected if claim.zone_key == ledger.key}
        return ledger.select(partial(self._has_row, ledger.unit.spec.zone.domain_name, wanted_names))

    def _has_row(self, domain: str, wanted_names: set[str], row: Row) -> bool:
        return row.item.name in wanted_names or self._has_record(row.item.key, fqdn(row.item.name, domain))

    def _has_record(self, owner: ObjectKey, name: str) -> bool:
        return self.name in ("", name) and self.team in ("", owner.namespace)


EVERYTHING = Scope()
