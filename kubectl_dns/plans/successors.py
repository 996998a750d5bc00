"""Checks a RecordSet that replaces one of another type. The webhook names only one of the RecordSets in its way."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial

from kubectl_dns import claims
from kubectl_dns.claims import Document
from kubectl_dns.cluster import Cluster
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.plans.pairs import PairRules, RecordSet
from libdnsapi.api.admission_warnings import BELONGS_TO
from libdnsapi.api.names import RECORDSET_FINALIZER

UNSEEN = "You may not list all RecordSets. One of another namespace at this name can still block it."


def judged(cluster: Cluster, changes: Sequence[PlannedChange], rules: PairRules) -> list[PlannedChange]:
    """Refuse each replacement that a RecordSet outside the plan blocks. Without replacements, nothing is listed."""
    deleted: dict[object, list[RecordSet]] = {}
    for change in changes:
        if change.action is PlannedAction.DELETE and change.place is not None:
            deleted.setdefault(change.place[:2], []).append((change.key, change.before or {}))
    planned = {change.key[1:] for change in changes if change.place is not None}
    listed = cache(partial(claims.widest, cluster, "recordsets"))
    result = list(changes)
    for number, change in enumerate(changes):
        if change.action is not PlannedAction.CREATE or change.place is None or change.verdict is PlanVerdict.REFUSED:
            continue
        other_types = (old for old in deleted.get(change.place[:2], ()) if old[1].get("type") != change.place[2])
        if any(rules.exclude(change.place[0], old, (change.key, change.after or {})) for old in other_types):
            found, whole = listed(change.key[1])
            checked = _beside(change, [one for one in found if claims.key_of(one) not in planned], rules)
            result[number] = (
                checked if whole or checked is not change else replace(change, notes=(*change.notes, UNSEEN))
            )
    return result


def _beside(change: PlannedChange, others: Sequence[Document], rules: PairRules) -> PlannedChange:
    assert change.place is not None  # noqa: S101 — only RecordSets come here
    zone, name, _ = change.place
    for other in others:
        key, spec = claims.key_of(other), other["spec"]
        if spec["name"] != name or claims.zone_of(other) != zone or not _keeps_name(other, change.key[1]):
            continue
        if rules.exclude(zone, (("RecordSet", *key), spec), (change.key, change.after or {})):
            reason = f"{spec['type']} {name} in Zone {'/'.join(zone)} {BELONGS_TO}{'/'.join(key)}."
            return replace(change, notes=()).refused(reason)
    return change


def _keeps_name(record_set: Document, namespace: str) -> bool:
    """Return True if it has a record in the ledger. One that is being deleted gives way within its namespace."""
    metadata = record_set["metadata"]
    if metadata.get("deletionTimestamp") and metadata["namespace"] == namespace:
        return False
    return RECORDSET_FINALIZER in (metadata.get("finalizers") or ()) or claims.accepted(record_set)
