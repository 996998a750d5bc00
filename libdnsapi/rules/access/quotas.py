"""Which entries of `Zone.spec.quotas` apply to a namespace, and which limits count a record set."""

from collections.abc import Collection, Iterable, Mapping
from typing import Literal, NamedTuple

from libdnsapi.api.dns.zone import Quota, Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem

_MESSAGES = {
    "namespace": "This namespace has reached its quota of record sets in Zone {zone} ({entry}perNamespace: {most}).",
    "challenges": "This namespace has reached its limit of {most} record sets for ACME challenges in Zone {zone}.",
    "total": 'The quota "{name}" of Zone {zone} is full (total), and this namespace shares it.',
}
_EFFECT = " The record is published when there is room. Deleted records count until they are gone."


class Limit(NamedTuple):
    """The most items of a namespace, or of all namespaces of the quota with this name."""

    kind: Literal["namespace", "challenges", "total"]
    name: str
    most: int
    entry: str = ""
    """For the limit of a namespace: the name of the entry that sets it."""

    def is_full(self, used: int) -> bool:
        """Return True if there is no room for another item beside this many."""
        return used >= self.most


def select_quotas(
    quotas: Iterable[Quota] | None, zone_namespace: str, namespace: str, labels: Mapping[str, str]
) -> list[Quota]:
    """Return the entries that select a namespace with these labels. None selects the Zone's own."""
    if namespace == zone_namespace:
        return []
    selected = []
    for quota in quotas or ():
        selector = quota.namespaces.selector
        if not selector.is_empty and selector.matches(labels):
            selected.append(quota)
    return selected


def is_disposable(zone: Zone, namespace: str, labels: Mapping[str, str]) -> bool:
    """Return True if the records that a namespace with these labels creates are disposable."""
    quotas = select_quotas(zone.spec.quotas, zone.metadata.namespace, namespace, labels)
    return any(quota.disposable for quota in quotas)


def find_namespace_limit(selected: Iterable[Quota], namespace: str) -> Limit | None:
    """Return the lowest `perNamespace` of a namespace's entries, or None."""
    limits = []
    for quota in selected:
        if quota.per_namespace is not None:
            limits.append(Limit("namespace", namespace, quota.per_namespace, quota.name))
    return min(limits, default=None)


def list_totals(quotas: Iterable[Quota]) -> tuple[Limit, ...]:
    """Return the limits that namespaces share."""
    return tuple(Limit("total", quota.name, quota.total) for quota in quotas if quota.total is not None)


def list_limits(selected: Collection[Quota], namespace: str) -> tuple[Limit, ...]:
    """Return the limits of a namespace's entries, its own first."""
    own = find_namespace_limit(selected, namespace)
    totals = list_totals(selected)
    return totals if own is None else (own, *totals)


def select_stored_totals(totals: Iterable[Limit], item: RecordSetItem) -> tuple[Limit, ...]:
    """Return the totals that an item names."""
    return tuple(total for total in totals if total.name in (item.quotas or ()))


def add_stored_totals(limits: tuple[Limit, ...], totals: Iterable[Limit], item: RecordSetItem) -> tuple[Limit, ...]:
    """Return the limits of an item's namespace. An item without a RecordSet also stays in the totals that it names.

    The labels may be those of a new namespace of the same name, which often starts without any.
    """
    if not (item.kept or item.orphaned or item.is_delayed):
        return limits
    return (*limits, *(total for total in select_stored_totals(totals, item) if total not in limits))


def describe_full_limit(limit: Limit, zone: str) -> str:
    """Return the message of a refused RecordSet. It tells nothing about other namespaces."""
    # Older format: the ZoneGrants of 0.6.0 name no entry.
    entry = f'entry "{limit.entry}", ' if limit.entry else ""
    return _MESSAGES[limit.kind].format(zone=zone, name=limit.name, most=limit.most, entry=entry) + _EFFECT
