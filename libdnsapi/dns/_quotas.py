"""Which entries of `Zone.spec.quotas` apply to a namespace."""

from collections.abc import Iterable, Mapping

from libdnsapi.api.dns.zone import Quota, Zone


def select_quotas(
    quotas: Iterable[Quota] | None, zone_namespace: str, namespace: str, labels: Mapping[str, str]
) -> list[Quota]:
    """Return the entries that select a namespace with these labels. None selects the Zone's own."""
    if namespace == zone_namespace:
        return []
    selectors = ((quota, quota.namespaces.selector) for quota in quotas or ())
    return [quota for quota, selector in selectors if not selector.is_empty and selector.matches(labels)]


def is_disposable(zone: Zone, namespace: str, labels: Mapping[str, str]) -> bool:
    """Return True if the records that a namespace with these labels creates are disposable."""
    return any(one.disposable for one in select_quotas(zone.spec.quotas, zone.metadata.namespace, namespace, labels))


def find_namespace_limit(selected: Iterable[Quota]) -> int | None:
    """Return the lowest `perNamespace` of a namespace's entries, or None."""
    return min((quota.per_namespace for quota in selected if quota.per_namespace is not None), default=None)
