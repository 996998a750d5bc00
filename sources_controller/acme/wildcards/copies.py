"""The RecordSets that repeat a wildcard for one ACME token, and how far they have come. Pure."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from libdnsapi.acme.challenge import SOLVER
from libdnsapi.api.conditions import Condition, is_current
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.reason_table import find_reason
from libdnsapi.rules.access.policy import zone_refusal

CHALLENGES_ANNOTATION = f"{SOLVER.group}/challenges"
"""On a copy: the uids of the Challenges that rely on it.

A token is created only after this write, and a deletion names the version that it has seen. So a copy is never deleted
for one Challenge while the next one begins.
"""
_READABLE_LENGTH = 40


@dataclass(frozen=True, slots=True)
class Copy:
    """One record set of a wildcard at another name."""

    source: RecordSet
    name: str
    namespace: str

    @property
    def key(self) -> ObjectKey:
        """The key of the RecordSet. Its hash covers the fields that a RecordSet cannot change."""
        spec = self.source.spec
        fixed = (self.source.zone_key, spec.provider.name, spec.provider.version, self.name, spec.type.value)
        readable = "-".join(re.findall("[a-z0-9]+", self.name[:_READABLE_LENGTH]))
        digest = short_hash("|".join(map(str, (*fixed, spec.set_identifier or ""))))
        return ObjectKey(self.namespace, f"wildcard-copy-{readable}-{digest}")

    @property
    def can_be_written(self) -> bool:
        """False if the Zone refuses the wildcard's RecordSet, or if DNS does not have its content."""
        return refusal_of(self.source) is None


@dataclass(frozen=True, slots=True)
class CoveredToken:
    """An ACME token that takes hosts away from a wildcard. Names are relative to the Zone."""

    zone: Zone
    wildcard: tuple[RecordSet, ...]
    levels: tuple[tuple[Copy, ...], ...]
    """The copies for each host, from the top down. Those of one host answer for the next until it has its own."""
    challenges: frozenset[str] = frozenset()
    """The uids of the Challenges that want the token. Empty if this stands for the token's RecordSet."""


@dataclass(frozen=True, slots=True)
class Wildcard:
    """The record sets of a wildcard, with all that decides about the place of their copies."""

    zone: Zone
    record_sets: Sequence[RecordSet]
    labels: Mapping[str, Mapping[str, str]]
    """The labels of their namespaces."""
    find_stored: Callable[[ObjectKey], RecordSet | None]

    def list_levels(self, hosts: Iterable[str]) -> tuple[tuple[Copy, ...], ...]:
        """Return the copies for the names that exist only because of a token. `hosts` has them from the top down."""
        levels = []
        for host in hosts:
            level = [self._place(source, host) for source in self.record_sets]
            level += [self._place(source, f"*.{host}") for source in self.record_sets]
            levels.append(tuple(level))
            # The wildcard never answered below a stranger's name. A copy there could take the stranger's clients.
            if any(self._meets_stranger(copy) for copy in level):
                break
        return tuple(levels)

    def _place(self, source: RecordSet, name: str) -> Copy:
        """Return a copy in its wildcard's namespace, or in the Zone's if the rules refuse that namespace the name.

        So a copy needs only its wildcard's permission, and a team that writes the label of a copy gains no name.
        """
        namespace = source.key.namespace
        beside_wildcard = Copy(source, name, namespace)
        beside_zone = Copy(source, name, self.zone.key.namespace)
        # A copy stays where it is when the rules change, because a move would leave a gap.
        for copy in (beside_zone, beside_wildcard):
            if self.find_stored(copy.key) is not None:
                return copy
        refusal = zone_refusal(self.zone, namespace, self.labels.get(namespace), name, source.spec.type)
        return beside_wildcard if refusal is None else beside_zone

    def _meets_stranger(self, copy: Copy) -> bool:
        stored = self.find_stored(copy.key)
        refusal = refusal_of(stored) if stored is not None else None
        return refusal is not None and refusal.reason == Reason.PROVIDER_CONFLICT


def refusal_of(found: RecordSet) -> Condition | None:
    """Return the condition that says that a RecordSet's present content will not be published, or None."""
    for condition in found.status.conditions:
        if not is_current(condition, found.metadata.generation):
            continue
        if not condition.is_true and not find_reason(condition.reason).may_pass:
            return condition
    return None


def is_decided(found: RecordSet | None) -> bool:
    """Return True if a RecordSet is live or refused, so that waiting cannot help."""
    if found is None or found.metadata.deleting:
        return False
    for condition in found.status.conditions:
        if condition.type == "Programmed" and condition.is_true and is_current(condition, found.metadata.generation):
            return True
    return refusal_of(found) is not None


def relying_on(found: RecordSet) -> frozenset[str]:
    """Return the uids of the Challenges that are noted on a copy."""
    return frozenset(found.metadata.annotations.get(CHALLENGES_ANNOTATION, "").split())
