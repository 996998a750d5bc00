"""Decides which records of other types a confirmation may remove. The engine does not know a Zone's policy."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.fitting import read_member
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import Namespace, Zone
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.takeovers import find_offers
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.adoptable import OtherType
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.rules.access.policy import policy_refusal


def sort_other_types(
    cluster: Cluster, zones: Mapping[ObjectKey, Zone], found: Sequence[Ledger], *, replaces: bool
) -> tuple[set[ObjectKey], dict[ObjectKey, list[Note]]]:
    """Return the RecordSets that may remove their other types, and for each Zone the lines about those that stay."""

    @cache
    def read_namespace(name: str) -> Namespace:
        return reading.get_object(cluster, Namespace, ObjectKey("", name))

    replacing: set[ObjectKey] = set()
    staying: dict[ObjectKey, list[Note]] = {}
    for ledger, row, adoptable in find_offers(found):
        others = adoptable.other_types
        if not others:
            continue
        owner = row.item.key
        why = ""
        if owner.namespace != ledger.key.namespace:
            why = _check_grant(zones[ledger.key], row.item, others, read_namespace)
        if not why and not replaces:
            why = "To remove it, add --replace-other-types."

        if why:
            name = claims.full_name(ledger.as_claim(row), ledger.domains)
            values = ", ".join(other.found for other in others)
            staying.setdefault(ledger.key, []).append(Note(why, name, f"{name}  {values}  {owner}: {why}"))
        else:
            replacing.add(owner)
    return replacing, staying


def _check_grant(
    zone: Zone, item: RecordSetItem, others: Sequence[OtherType], read_namespace: Callable[[str], Namespace]
) -> str:
    """Return why the item's namespace may not remove these records, or ""."""
    if _has_unfit_policy(zone):
        # What is left of such a rule could grant more than its author meant.
        return "The Zone's policy cannot be checked, because this version of kubectl dns does not understand it."
    namespace = item.record_set_namespace
    try:
        labels = read_namespace(namespace).metadata.labels
    except RequestError as error:
        return f"The Zone's policy cannot be checked without the labels of the namespace {namespace}: {error}"
    rules = zone.spec.allowed_record_sets or ()
    for other in others:
        if policy_refusal(rules, labels, item.name, read_member(RecordType, other.type), namespace):
            return f"The Zone's spec.allowedRecordSets does not grant {namespace} the type {other.type} here."
    return ""


def _has_unfit_policy(zone: Zone) -> bool:
    if any(path.startswith("spec.allowedRecordSets") for path in zone.unfit):
        return True
    # `unfit` names no missing field, and a missing selector is read as an empty one, which selects every namespace.
    return any("selector" not in rule.namespaces.model_fields_set for rule in zone.spec.allowed_record_sets or ())
