"""The RecordSets that repeat a wildcard for one ACME token, and how far they have come. Pure."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from libdnsapi._acme.challenge import SOLVER
from libdnsapi.api._acme import KEEP_WILDCARDS_ANNOTATION
from libdnsapi.api.conditions import Condition, is_current
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns._labels import hashed
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.dns.policy import zone_refusal

CHALLENGES_ANNOTATION = f"{SOLVER.group}/challenges"
"""On a copy: the uids of the Challenges that rely on it.

A token is created only after this write, and a deletion names the version that it has seen. So a copy is never deleted
for one Challenge while the next one begins.
"""
_READABLE_LENGTH = 40
_IN_PROGRESS = frozenset(
    {
        Reason.RECONCILING,
        Reason.OWNER_STATE_NOT_RESOLVED,
        Reason.PROVIDER_CHANGE_PENDING,
        Reason.PROVIDER_CHANGE_DEFERRED,
        Reason.PROVIDER_UNAVAILABLE,
    }
)


@dataclass(frozen=True, slots=True)
class Copy:
    """One record set of a wildcard at another name. `is_allowed` says whether the Zone's rules admit it."""

    source: RecordSet
    name: str
    is_allowed: bool

    @property
    def key(self) -> ObjectKey:
        """The key of the RecordSet. Its hash covers the fields that a RecordSet cannot change."""
        spec = self.source.spec
        fixed = (self.source.zone_key, spec.provider.name, spec.provider.version, self.name, spec.type.value)
        readable = "-".join(re.findall("[a-z0-9]+", self.name[:_READABLE_LENGTH]))
        digest = hashed("|".join(map(str, (*fixed, spec.set_identifier or ""))))
        return ObjectKey(self.source.key.namespace, f"wildcard-copy-{readable}-{digest}")

    @property
    def can_be_written(self) -> bool:
        """False if the Zone refuses the copy, or if DNS does not have the content of the wildcard's RecordSet."""
        return self.is_allowed and refusal_of(self.source) is None


@dataclass(frozen=True, slots=True)
class CoveredToken:
    """An ACME token that takes hosts away from a wildcard. Names are relative to the Zone."""

    zone: Zone
    hosts: tuple[str, ...]
    """The names that exist only because of the token, from the top down."""
    wildcard: tuple[RecordSet, ...]
    labels: Mapping[str, Mapping[str, str]]
    """The labels of the wildcard's namespaces."""
    challenges: frozenset[str] = frozenset()
    """The uids of the Challenges that want the token. Empty if this stands for the token's RecordSet."""
    leader: Zone | None = None
    """The Zone from which core copies the token."""

    @property
    def is_switched_on(self) -> bool:
        """True if the Zone's owner wants copies, here or where the token comes from."""
        zones = filter(None, (self.zone, self.leader))
        return any(is_true(zone.metadata.annotations.get(KEEP_WILDCARDS_ANNOTATION)) for zone in zones)

    def levels(self) -> Iterator[list[Copy]]:
        """Yield the copies for each host. Those of one host answer for the next until it has its own."""
        for host in self.hosts:
            yield [self._copy(source, name) for name in (host, f"*.{host}") for source in self.wildcard]

    def _copy(self, source: RecordSet, name: str) -> Copy:
        namespace = source.key.namespace
        refusal = zone_refusal(self.zone, namespace, self.labels.get(namespace), name, source.spec.type)
        return Copy(source, name, is_allowed=refusal is None)


def refusal_of(found: RecordSet) -> Condition | None:
    """Return the condition that says that a RecordSet's present content will not be published, or None."""
    for condition in found.status.conditions:
        if not is_current(condition, found.metadata.generation):
            continue
        if not condition.is_true and condition.reason not in _IN_PROGRESS:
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
