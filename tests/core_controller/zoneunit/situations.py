"""One decision of the planner about one stored item, in a situation that a few words describe."""

from dataclasses import replace
from datetime import timedelta
from functools import cache

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.facts.quota_room import QuotaRoom
from core_controller.zoneunit.plan.acceptance.record_sets import ZoneVerdicts
from core_controller.zoneunit.plan.names import decide_name
from core_controller.zoneunit.plan.placement import ItemPlacement
from core_controller.zoneunit.plan.unit import _orphan_edits
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, OwnerState, UnitSnapshot
from kubectl_dns.commands.restore.finishing import make_finished
from kubectl_dns.objects.models import ZoneUnit
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER, RELEASED_ANNOTATION
from libdnsapi.api.source_metadata.names import POLICY_ANNOTATION
from libdnsapi.api.verdicts import accepted
from libdnsapi.contract.conversion import Converted
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.ledger.restores import as_restored
from tests.core_controller.zoneunit.objects import ZONE, allow, cname, condition, record_set, zone

WWW, UNIT = ObjectKey("team", "www"), LedgerRef(ZONE)
DELETIONS = {"deleted", "retained", "misspelt", "namespace-ends"}
RECORD_SET = {
    "missing",
    "forbidden",
    "invalid",
    "edited",
    "edited-before",
    "other-content",
    "new",
    "recreated",
    *DELETIONS,
}
"""Without one of these words, the RecordSet is live and has core's finalizer."""
ZONE_WORDS = {"protected", "keep-records", "later", "zone-ends"}
RESULTS = {"unseen", "saved-result", "completed", "conflict"}
"""Without one of these words, the provider has the record and has seen the item."""
OTHERS = {"successor", "invalid-successor", "other-team"}
OPERATOR = {"restore", "finish-restore"}


def item_after(base: UnitSnapshot, situations: str) -> RecordSetItem | None:
    """Return the item after one write in each of these situations. Commas separate them."""
    item = None
    for situation in filter(None, situations.split(", ")):
        item = after(base, item, situation).get(WWW)
    return item


def after(base: UnitSnapshot, item: RecordSetItem | None, situation: str) -> dict[ObjectKey, RecordSetItem]:
    """Return the items of the name after one write."""
    words = frozenset(situation.split())
    assert words <= {"live", "ledger-ends", *RECORD_SET, *ZONE_WORDS, *RESULTS, *OTHERS, *OPERATOR}
    if "ledger-ends" in words:
        (edit,) = _orphan_edits(replace(base, orphans=(_place(item, words),)))
        return {one.key: one for one in edit.upserts}
    if words & OPERATOR:
        unit = {"kind": "ZoneUnit", "metadata": {}, "spec": {"recordSets": [item.to_json()]}}
        left = make_finished(ZoneUnit.read(unit), {WWW}, adopts=False)["spec"]["recordSets"]
        documents = [as_restored(item.to_json(), base.now)] if "restore" in words else left
        return {one.key: one for one in map(RecordSetItem.model_validate, documents)}
    now = base.now + timedelta(hours="later" in words)
    snapshot = replace(base, zone=_zone(words & ZONE_WORDS), now=now, compared=frozenset({WWW}))
    placement = ItemPlacement(ZONE, base.limits, {usage.ref: usage for usage in base.usages})
    decide_name(snapshot, ZoneVerdicts(accepted(""), accepted("")), _group(item, words), placement, QuotaRoom({}))
    items = {WWW: item} if item else {}
    for edit in placement.actions():
        items = {one.key: one for one in (*items.values(), *edit.upserts) if one.key not in edit.removals}
    return items


def _group(item: RecordSetItem | None, words: frozenset[str]) -> NameGroup:
    places = (_place(item, words),) if item else ()
    own = [] if "missing" in words else [replace(_own(words & RECORD_SET), placed=places)]
    owner = OwnerState.DELETED if "recreated" in words else OwnerState.PRESENT if own else OwnerState.MISSING
    return NameGroup("www", (*own, *map(_other, sorted(words & OTHERS))), places, {WWW: owner} if item else {})


def _place(item: RecordSetItem, words: frozenset[str]) -> PlacedItem:
    reason = (
        "ProviderConflict" if "conflict" in words else "ProviderChangeDeferred" if item.is_waiting else "Programmed"
    )
    entry = {
        "recordSetNamespace": WWW.namespace,
        "recordSetName": WWW.name,
        "observedGeneration": 1 if "saved-result" in words else item.observed_generation,
        "conditions": [condition("Programmed", str(reason == "Programmed"), reason, item.observed_generation)],
        "provider": None if words & {"conflict", "completed"} else {"state": {"digest": "1"}},
        "waitsFor": {"cause": "DeletionDelay", "needsPerson": False} if item.is_waiting else None,
        "deletionCompleted": "completed" in words,
    }
    return PlacedItem(UNIT, item, RecordSetItemStatus.model_validate(entry), unobserved="unseen" in words)


@cache
def _zone(words: frozenset[str]) -> Zone:
    document = zone(allowedRecordSets=[allow()], protection={} if "protected" in words else None)[1]
    kept = "uid,2100-01-01T00:00:00Z" if "keep-records" in words else ""
    annotations = {"dns.appthrust.io/allow-retain": "true", "dns.appthrust.io/keep-records": kept}
    document["metadata"]["annotations"] = annotations
    if "zone-ends" in words:
        document["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    return Zone.model_validate(document)


@cache
def _own(words: frozenset[str]) -> ClaimFacts:
    spec = {"ttl": 60} if words & {"edited", "other-content"} else {}
    spec |= {"a": {"addresses": ["wrong"]}} if "invalid" in words else {}
    document = (cname if "recreated" in words else record_set)("www", WWW.namespace, **spec)[1]
    policy = "Retain" if "retained" in words else "retian" if "misspelt" in words else "Delete"
    annotations = {"dns.appthrust.io/deletion-policy": policy, RELEASED_ANNOTATION: "uid"}
    document["metadata"] |= {
        "uid": "uid",
        "generation": 2 if words & {"edited", "edited-before", "invalid"} else 1,
        "finalizers": [] if "new" in words else [RECORDSET_FINALIZER],
        "deletionTimestamp": "2026-01-01T00:00:00Z" if words & DELETIONS else None,
        "annotations": annotations | ({POLICY_ANNOTATION: "upsert-only"} if "namespace-ends" in words else {}),
    }
    document["status"] = {"conditions": [condition("Programmed", "True", "Programmed")]}
    labels = {} if "forbidden" in words else {"dns": "yes"}
    claim = RecordSet.model_validate(document)
    return ClaimFacts(claim, labels, Converted({}), namespace_deleting="namespace-ends" in words)


@cache
def _other(word: str) -> ClaimFacts:
    namespace = "other-team" if word == "other-team" else WWW.namespace
    document = cname("www", namespace, target="not a name" if word == "invalid-successor" else "lb.example.net")[1]
    document["metadata"] |= {"name": word, "finalizers": [RECORDSET_FINALIZER]}
    return ClaimFacts(RecordSet.model_validate(document), {"dns": "yes"}, Converted({}))
