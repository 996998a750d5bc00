"""Decides which of our RecordSets are deleted because no object asks for them. Pure.

`_decide_unwanted` says whether a RecordSet may be deleted at all, and `plan_deletions` whether that time has come.
"""

from collections.abc import Mapping
from dataclasses import replace

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import ORPHANED_LABEL
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.keepers import Keepers, is_pinned
from libdnsapi.sources.records.object_names import is_as_made
from libdnsapi.sources.records.partial_reads import find_replaceable
from libdnsapi.sources.records.plan import Create, Delete, HostPlan, HostSnapshot, Orphan
from libdnsapi.sources.records.private_names import is_kept_public
from libdnsapi.sources.records.probes import is_searching, may_own_record, plan_last_look
from libdnsapi.sources.records.published import contributors_of, pipeline_key, set_key
from libdnsapi.sources.records.replacements import find_objects_without_replacement
from libdnsapi.sources.records.succession import Succession
from libdnsapi.sources.records.successors import WaitingObjects, wait_for_successors
from libdnsapi.sources.records.wanted_index import WantedIndex
from libdnsapi.sources.records.withholding import why_gone


def plan_deletions(
    plan: HostPlan, snapshot: HostSnapshot, wanted: WantedIndex, keepers: Mapping[ObjectKey, Keepers]
) -> None:
    """Add the actions and findings for the RecordSets that no object asks for. The plan has its creations already."""
    wanted_keys = {new.key for new in wanted.desired.record_sets}
    for record_set in snapshot.existing:
        if record_set.metadata.deleting and record_set.key in wanted_keys:
            # It cannot be created again before it is gone. Deleting the others now could leave the name empty.
            return

    created = frozenset(action.desired.key for action in plan.actions if isinstance(action, Create))
    existing = {record_set.key: record_set for record_set in snapshot.existing}
    succession = Succession(wanted, existing, created)
    newcomers = WaitingObjects(snapshot.endpoints, wanted, snapshot.table)
    replaceable = set() if snapshot.complete else find_replaceable(snapshot, wanted)
    waiting = []
    for old in snapshot.existing:
        if old.key in wanted_keys:
            continue
        action = _decide_unwanted(old, snapshot, wanted, keepers[old.key], is_replaced=old.key in replaceable)
        if action is None:
            plan.findings += succession.kept_by_policy(old) + succession.left_behind(old)
            continue
        if isinstance(action, Orphan):
            plan.actions.append(action)
            continue

        # If a probe has just got a record, that may go only as any other: with the name's last object, under sync.
        must_keep_record = bool(snapshot.endpoints) or action.pipeline.policy != "sync"
        if must_keep_record and may_own_record(old):
            if update := plan_last_look(old, action.pipeline):
                plan.actions.append(update)
            continue
        # The name must not go dark while a new object waits for its address.
        if _stays_for_successors(plan, old, snapshot, newcomers):
            continue
        # An edit that is refused must not cost an object the record that it has.
        if refused := find_objects_without_replacement(old, wanted, succession):
            plan.frozen |= refused
            waiting.append(old)
            continue
        # There would be a gap until the successors are ready, and until resolvers can find their Zone.
        if not succession.may_go(old) or not succession.is_reachable(old, action.pipeline):
            waiting.append(old)
            continue
        successors = tuple(new.key for new in succession.successors(old))
        plan.actions.append(replace(action, successors=successors))

    plan.findings += succession.findings(snapshot.host.hostname, waiting)


def _decide_unwanted(
    record_set: RecordSet, snapshot: HostSnapshot, wanted: WantedIndex, keepers: Keepers, *, is_replaced: bool
) -> Delete | Orphan | None:
    """Decide about one of our RecordSets that no object asks for. None leaves it as it is."""
    meta = record_set.metadata
    if meta.deleting:
        return None
    if not is_as_made(record_set):
        return None  # A user's copy of our RecordSet has our labels, but belongs to that user.
    if not snapshot.complete and not is_replaced:
        return None  # An object that has not been read yet may ask for it.

    key = pipeline_key(record_set)
    pipeline = snapshot.table.get(key) if key is not None else None
    if pipeline is None:
        # Deleting a pipeline must not delete all its records. Another pipeline may inherit them (`orphans`).
        return (
            None if ORPHANED_LABEL in meta.labels or not snapshot.complete else Orphan(meta.key, meta.resource_version)
        )
    if pipeline.policy != "sync" and not is_searching(record_set):
        return None  # The owners of upsert-only and create-only pipelines rely on nothing being deleted.
    if is_pinned(record_set, keepers.waiting):
        return None  # A failed read, somebody else's slip or a lost address is no request to delete.
    if is_pinned(record_set, keepers.unreplaced):
        return None  # Its object would be left with neither the old record nor the new one.
    if not still_serves(pipeline, record_set, snapshot.host.hostname):
        return None  # A narrowed domain filter, or another choice of Zones, must not delete what it leaves out.

    return Delete(
        meta.key,
        meta.uid,
        meta.resource_version,
        contributors_of(record_set),
        pipeline,
        record_set.spec.type,
        snapshot.host.hostname,
        why_gone(record_set, wanted),
        identifier=set_key(record_set).identifier,
        is_kept_public=is_kept_public(record_set),
    )


def _stays_for_successors(plan: HostPlan, old: RecordSet, snapshot: HostSnapshot, newcomers: WaitingObjects) -> bool:
    """Return True if a RecordSet stays for new objects that cannot publish its name yet. Add that wait to the plan."""
    wait = wait_for_successors(old.key)
    if wait in snapshot.waited:
        return False  # Without this limit, the name could point to a given-up address for ever.
    successors = newcomers.find_successors(old)
    if not successors:
        return False
    plan.waits.add(wait)
    plan.successors |= dict.fromkeys(successors, wait)
    return True


def still_serves(pipeline: Pipeline, record_set: RecordSet, hostname: str) -> bool:
    """Whether a pipeline still covers the name and uses the RecordSet's Zone."""
    return pipeline.covers(hostname) and pipeline.uses(record_set.zone_key)
