"""Checks a RecordSet against the Zone's policy, `Zone.spec.allowedRecordSets`.

Core decides with these functions, and admission predicts the result with them. The messages do not quote the rules,
because users must not learn what a Zone allows to others.
"""

from collections.abc import Iterable, Mapping

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedRecords, AllowedRecordSetsRule, NamePattern, Zone
from libdnsapi.api.meta import is_namespace_name
from libdnsapi.dns.names import UNDERSCORE_TYPES
from libdnsapi.rules.access.exceptions import is_excepted
from libdnsapi.rules.access.patterns import matches_fully
from libdnsapi.rules.access.placeholders import fill_entry

NAMESPACE_NOT_ALLOWED = "RecordSet namespace is not allowed by the referenced Zone"
NAME_NOT_ALLOWED = "RecordSet name is not allowed by the referenced Zone"
NAME_EXCEPTED = f"{NAME_NOT_ALLOWED}: the rule for this namespace has an exception for it"
TYPE_NOT_ALLOWED = "RecordSet type is not allowed for this RecordSet name by the referenced Zone"
UNDERSCORE_NOT_ALLOWED = (
    'RecordSet name has a label that begins with "_", which only the Zone\'s own namespace may use with this type'
)
"""The refusal of underscore labels. Without it, a team that may delegate names could get certificates."""


def policy_refusal(
    rules: Iterable[AllowedRecordSetsRule],
    labels: Mapping[str, str] | None,
    name: str,
    type_: RecordType,
    namespace: str | None = None,
) -> str | None:
    """Return why the rules refuse a record set of another namespace (without a full stop), or None if one allows it.

    `labels` are the labels of that namespace. If they are None, they are unknown and match no selector. `name` is
    relative to the zone. Do not call this for the Zone's own namespace, which needs no rule. Without `namespace`,
    placeholders match nothing.
    """
    records = allowed_records(rules, labels, namespace)
    if not records:
        return NAMESPACE_NOT_ALLOWED
    if any(type_.value in entry.types and covers(entry.name, name) for entry in records):
        return UNDERSCORE_NOT_ALLOWED if is_reserved(name, type_) else None
    if any(type_.value not in entry.types and covers(entry.name, name) for entry in records):
        return TYPE_NOT_ALLOWED
    if any(entry.name.except_ and matches_fully(entry.name.pattern, name) for entry in records):
        return NAME_EXCEPTED
    return NAME_NOT_ALLOWED


def covers(names: NamePattern, name: str) -> bool:
    """Return True if a name matches the pattern of an entry, and none of its exceptions."""
    return matches_fully(names.pattern, name) and not is_excepted(names, name)


def allowed_records(
    rules: Iterable[AllowedRecordSetsRule], labels: Mapping[str, str] | None, namespace: str | None
) -> list[AllowedRecords]:
    """Return the entries of the rules that apply to a namespace with these labels.

    With `namespace`, placeholders get their values. Only a lower-case DNS label is a value, so none needs escaping.
    """
    entries = [entry for rule in select_rules(rules, labels) for entry in rule.records]
    if namespace is None or labels is None:
        return entries

    def find_value(key: str | None) -> str | None:
        value = labels.get(key, "") if key else namespace
        return value if is_namespace_name(value) else None

    return [fill_entry(entry, find_value) for entry in entries]


def select_rules(
    rules: Iterable[AllowedRecordSetsRule], labels: Mapping[str, str] | None
) -> list[AllowedRecordSetsRule]:
    """Return the rules that apply to a namespace with these labels."""
    present = (labels or {}).items()  # comparing sets is much faster than asking each of a thousand selectors
    likely = (rule for rule in rules if rule.namespaces.selector.match_labels.items() <= present)
    return [rule for rule in likely if _selects(rule, labels)]


def is_reserved(name: str, type_: RecordType) -> bool:
    """Return True if only the Zone's own namespace may have this type at this name, whatever the rules say."""
    return "._" in f".{name}" and not (type_ in UNDERSCORE_TYPES or type_.has_rdata)


def zone_refusal(
    zone: Zone, namespace: str, labels: Mapping[str, str] | None, name: str, type_: RecordType
) -> str | None:
    """Return why a Zone refuses a RecordSet, or None if it allows it. The Zone's own namespace is always allowed."""
    if namespace == zone.metadata.namespace:
        return None
    return policy_refusal(zone.spec.allowed_record_sets or (), labels, name, type_, namespace)


def _selects(rule: AllowedRecordSetsRule, labels: Mapping[str, str] | None) -> bool:
    """Return True if a rule applies to a namespace.

    An empty selector can be stored only while no webhook runs. It matches nothing.
    """
    selector = rule.namespaces.selector
    return labels is not None and not selector.is_empty and selector.matches(labels)
