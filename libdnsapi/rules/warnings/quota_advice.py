"""Warns of entries of `spec.quotas` that do not work as meant, such as a limit that a lower one overrules. Pure.

It reads only selectors, never namespaces, so it misses entries that overlap merely by today's labels.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from libdnsapi.api.dns.zone import AllowedNamespaces, Quota, ZoneSpec
from libdnsapi.api.kubernetes.selectors import LabelSelectorRequirement

_NAME_LABEL = "kubernetes.io/metadata.name"


class _Values(NamedTuple):
    """The values that a selector accepts for one label. None stands for a namespace without that label."""

    listed: frozenset[str | None]
    accepts_listed: bool
    """False: it accepts all other values."""

    def intersect(self, other: _Values) -> _Values:
        """Return the values that both accept."""
        if self.accepts_listed and other.accepts_listed:
            return _Values(self.listed & other.listed, accepts_listed=True)
        if self.accepts_listed:
            return _Values(self.listed - other.listed, accepts_listed=True)
        if other.accepts_listed:
            return other.intersect(self)
        return _Values(self.listed | other.listed, accepts_listed=False)

    def is_within(self, other: _Values) -> bool:
        """Return True if the other accepts all of these values."""
        return self.intersect(other) == self


_ANY = _Values(frozenset(), accepts_listed=False)
_NONE = _Values(frozenset(), accepts_listed=True)
_Selection = Mapping[str, _Values]


def warn_of_zone_quotas(spec: ZoneSpec) -> Iterator[str]:
    """Yield the warnings about a Zone's quotas."""
    return warn_of_idle_limits(spec.quotas, (rule.namespaces for rule in spec.allowed_record_sets or ()))


def warn_of_kept_records(quotas: Sequence[Quota] | None) -> Iterator[str]:
    """Yield a warning for each entry that a pipeline would fill for good, if it never deletes."""
    for quota in quotas or ():
        if quota.disposable and quota.total is not None:
            yield (
                f'The records of deleted namespaces stay, and fill the disposable quota "{quota.name}" for good. '
                "Use the policy sync."
            )


def warn_of_idle_limits(quotas: Sequence[Quota] | None, admitted: Iterable[AllowedNamespaces]) -> Iterator[str]:
    """Yield a warning for each limit that a lower one overrules. `admitted` are the namespaces of the Zone's rules."""
    if not quotas or len(quotas) == 1:
        return
    rules = [_read_selector(namespaces) for namespaces in admitted]
    selections = [_read_selector(quota.namespaces) for quota in quotas]
    for position, quota in enumerate(quotas):
        groups = _list_admitted(selections[position], rules)
        # An entry that names its namespaces is meant for them, whichever rule admits them.
        holds_for = any if selections[position].get(_NAME_LABEL, _ANY).accepts_listed else all
        for other, selection in zip(quotas, selections, strict=True):
            field = None if other is quota else _find_higher_limit(quota, other)
            if field and groups and holds_for(_is_within(group, selection) for group in groups):
                yield (
                    f'spec.quotas[{position}].{field} has no effect where the entry "{other.name}" applies too, '
                    f'because the lower limit counts. Leave these namespaces out of the selector of "{other.name}".'
                )
                break


def _find_higher_limit(quota: Quota, other: Quota) -> str | None:
    """Return the field of an entry that a namespace cannot reach while the other entry selects it too."""
    other_limits = [limit for limit in (other.per_namespace, other.total) if limit is not None]
    if quota.per_namespace is not None and other_limits and quota.per_namespace > min(other_limits):
        return "perNamespace"
    if quota.total is not None and other.total is not None and quota.total > other.total:
        return "total"
    return None


def _list_admitted(selection: _Selection, rules: Sequence[_Selection]) -> list[_Selection]:
    """Return the ways in which a selected namespace can be admitted. Only then does its quota matter."""
    if not rules or any(_is_within(selection, rule) for rule in rules):
        return [selection]
    groups: list[_Selection] = []
    for rule in rules:
        group = dict(selection)
        for label, values in rule.items():
            group[label] = values.intersect(group.get(label, _ANY))
        if _NONE not in group.values():
            groups.append(group)
    return groups


def _is_within(inner: _Selection, outer: _Selection) -> bool:
    return all(inner.get(label, _ANY).is_within(values) for label, values in outer.items())


def _read_selector(namespaces: AllowedNamespaces) -> _Selection:
    selection = {}
    for label, value in namespaces.selector.match_labels.items():
        selection[label] = _Values(frozenset({value}), accepts_listed=True)
    for expression in namespaces.selector.match_expressions:
        selection[expression.key] = _read_expression(expression).intersect(selection.get(expression.key, _ANY))
    return selection


def _read_expression(expression: LabelSelectorRequirement) -> _Values:
    if expression.operator in {"In", "NotIn"}:
        return _Values(frozenset(expression.values), accepts_listed=expression.operator == "In")
    return _Values(frozenset({None}), accepts_listed=expression.operator == "DoesNotExist")
