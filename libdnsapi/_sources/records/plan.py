"""Plans the RecordSets of one name: create, update, mark as orphaned, delete. Pure.

- RecordSets that people made are never touched, nor copies that they made of ours.
- While one of its objects is held or cannot be seen, a RecordSet is pinned: nothing is removed from it, and values of
  its other objects are added.
- A RecordSet stays for the grace time if an object still asks for it and somebody else's change withholds it.
  It also stays that long for another object that cannot publish the name yet (`successors`). In a protected Zone, it
  stays without an end if only the address of a load balancer is missing (`missing_addresses`).
- Nothing is deleted before all sources are read, by a policy other than sync, for a deleted pipeline or one that no
  longer covers the name, or while the object's new record cannot be published (`replacements`).
  Under upsert-only, a RecordSet without objects can be replaced (`keeping`).
- Creations and updates come before deletions, and a RecordSet stays until its successors are ready (`succession`).
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import ALIAS_TYPES, HostKey, SourceEndpoint, SourceKey
from libdnsapi._sources.objects.waits import Wait
from libdnsapi._sources.patches import replacing
from libdnsapi._sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi._sources.records.additions import with_additions
from libdnsapi._sources.records.missing_addresses import missing_addresses, warnings
from libdnsapi._sources.records.object_names import has_own_name
from libdnsapi._sources.records.published import comes_from, contributors_of, pipeline_key, set_key
from libdnsapi._sources.records.recordsets import Desired, DesiredRecordSet
from libdnsapi._sources.records.refused_tags import REFUSED_TAGS_ANNOTATION
from libdnsapi._sources.records.replacements import find_objects_without_replacement
from libdnsapi._sources.records.succession import Succession
from libdnsapi._sources.records.successors import find_waiting_successors, wait_for_successors
from libdnsapi._sources.records.withholding import Held, held_by, unpublished, why_gone
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._kept_addresses import KEPT_WITHOUT_ADDRESS_ANNOTATION
from libdnsapi.api.externaldns.names import (
    CONTRIBUTORS_ANNOTATION,
    DIFFERENCES_ANNOTATION,
    ENTRIES_ANNOTATION,
    FOLLOWS_ALIAS_ANNOTATION,
    ORPHANED_LABEL,
    SETTINGS_ANNOTATION,
)
from libdnsapi.api.meta import JsonObject, ObjectKey

HELD_SHOWN = 3
"""The maximum number of held objects that a note names."""


@dataclass(frozen=True, slots=True)
class HostSnapshot:
    """The planner's input for one host name: its endpoints, its RecordSets and the pipelines.

    `endpoints` are those of objects that are not held; `existing` are our RecordSets of the name. `unseen` are
    contributors of `existing` that are held or cannot be seen, `ages` the creation times of those that exist;
    `complete` says that every source has been read and evaluated once; `lapsed` for whom the grace time of a cause is
    over; `naming` is the hash of the settings that decide about names; `waited` are the waits that are over.
    """

    host: HostKey
    endpoints: tuple[SourceEndpoint, ...]
    table: PipelineTable
    existing: tuple[RecordSet, ...] = ()
    unseen: frozenset[str] = frozenset()
    ages: Mapping[str, datetime] = field(default_factory=dict)
    complete: bool = True
    lapsed: frozenset[Held] = frozenset()
    naming: str = ""
    waited: frozenset[Wait] = frozenset()
    rivals: tuple[RecordSet, ...] = ()
    """Our RecordSets of this name in other namespaces whose objects still ask for it."""
    deleted: tuple[RecordSet, ...] = ()
    """Our former members whose records wait for their deletion."""
    keeps_addresses: bool = False
    """True if protected Zones keep the last address of a load balancer."""
    written_members: tuple[RecordSet, ...] = ()
    """The members of this name that people wrote."""
    preview_owners: tuple[RecordSet, ...] = ()
    """Our RecordSets of this name, in any namespace, that core may have accepted only as previews so far."""


@dataclass(frozen=True, slots=True)
class Create:
    """Create a RecordSet."""

    desired: DesiredRecordSet
    finalizers: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Update:
    """Apply a merge patch to one of our RecordSets, if it still has this version."""

    key: ObjectKey
    patch: JsonObject
    resource_version: str
    desired: DesiredRecordSet


@dataclass(frozen=True, slots=True)
class Orphan:
    """Mark a RecordSet whose pipeline is gone; it stays."""

    key: ObjectKey
    resource_version: str


@dataclass(frozen=True, slots=True)
class Mark:
    """Change labels or annotations of one of our RecordSets, if it still has this version."""

    key: ObjectKey
    metadata: JsonObject
    resource_version: str


@dataclass(frozen=True, slots=True)
class Delete:
    """Delete one of our RecordSets if it still has this uid and version, and its `successors` still exist."""

    key: ObjectKey
    uid: str
    resource_version: str
    contributors: tuple[str, ...]
    pipeline: Pipeline
    type: RecordType
    hostname: str = ""
    why: str = ""
    successors: tuple[ObjectKey, ...] = ()
    identifier: str = ""
    yields_to: str = ""
    """If set, core is told first that the record may only be replaced, by a RecordSet of this namespace."""
    grace_spent: timedelta = timedelta()
    """If set, core is told first that the record has already stayed this long."""

    @property
    def rests_on_absence(self) -> bool:
        """False for a replacement in the same namespace, and for previews and duplicates, which have no `hostname`."""
        return bool(self.hostname) and not any(key.namespace == self.key.namespace for key in self.successors)


Action = Create | Update | Orphan | Mark | Delete


@dataclass(slots=True)
class HostPlan:
    """Actions in their order, and findings; `held` are the objects for which records stay for the grace time.

    The records of `frozen` objects stay until their Zone is clear, or their routing policy can be published.
    """

    actions: list[Action] = field(default_factory=list)
    findings: list[tuple[SourceKey, SourceFinding]] = field(default_factory=list)
    held: set[Held] = field(default_factory=set)
    frozen: set[SourceKey] = field(default_factory=set)
    waits: set[Wait] = field(default_factory=set)
    successors: dict[SourceKey, Wait] = field(default_factory=dict)
    """The objects for which the record of another object stays."""
    without_address: set[ObjectKey] = field(default_factory=set)
    """The pipelines that keep an address which no load balancer reports."""
    kept_for: dict[ObjectKey, set[SourceKey]] = field(default_factory=dict)
    """The RecordSets that keep such an address, with the objects that lack one."""
    awaits_switch: bool = False
    """True if a preview cannot end before that of another namespace has."""
    wanted: list[DesiredRecordSet] = field(default_factory=list)
    """What the objects ask for, also if it exists already or must wait."""


def plan_desired(snapshot: HostSnapshot, wanted: Desired) -> HostPlan:
    """Decide how the published RecordSets of a name become the wanted ones."""
    plan = HostPlan(findings=wanted.findings, waits=wanted.waits, wanted=wanted.record_sets)
    plan.findings += unpublished(snapshot.host.hostname, wanted, snapshot.existing, snapshot.table)
    plan.frozen = {
        source
        for source, _, _ in wanted.unreplaced_in_zone
        if any(comes_from(one, source) for one in snapshot.existing)
    }
    kept = snapshot.unseen | {str(source) for source in wanted.unchanged_sources}
    existing = {record_set.key: record_set for record_set in snapshot.existing}
    ages = {**snapshot.ages, **{str(one.source): one.created for one in snapshot.endpoints if one.created is not None}}
    holding = {key: held_by(found, wanted, snapshot.table) for key, found in existing.items()}
    awaited = {key: _keep_address(plan, snapshot, wanted, found, holding[key]) for key, found in existing.items()}
    plan.held = {one for some in holding.values() for one in some}
    running = {key: {str(source) for source, _ in some - snapshot.lapsed} for key, some in holding.items()}
    stay = {key: {*kept, *running[key], *awaited[key]} for key in existing}
    staying = {key: {*stay[key], *_lasting(found, wanted, pipeline_key(found))} for key, found in existing.items()}
    pinned = [one for key, one in existing.items() if not one.metadata.deleting and _is_pinned(one, staying[key])]
    for one in wanted.record_sets:
        in_the_way = [record_set for record_set in pinned if _excludes(record_set, one)]
        if in_the_way:
            plan.findings += _waiting(one, in_the_way, set().union(*(staying[old.key] for old in in_the_way)))
        else:
            _plan_wanted(plan, one, existing.get(one.key), stay.get(one.key, kept), wanted, ages)
    _plan_unwanted(plan, snapshot, wanted, stay)
    return plan


def _keep_address(plan: HostPlan, snapshot: HostSnapshot, wanted: Desired, old: RecordSet, held: set[Held]) -> set[str]:
    """Return the objects for which a RecordSet stays until they have an address. Filtered ones are added to `held`."""
    if not snapshot.keeps_addresses:
        return set()
    found = missing_addresses(old, wanted, snapshot.table, (*snapshot.existing, *snapshot.written_members))
    held |= found.filtered
    if found.kept and (pipeline := pipeline_key(old)) is not None:
        plan.without_address.add(pipeline)
        plan.kept_for[old.key] = found.kept
        plan.frozen |= found.kept
        plan.findings += warnings(snapshot.host.hostname, old, found.kept, snapshot.unseen)
    return set(map(str, found.kept))


def _plan_unwanted(plan: HostPlan, snapshot: HostSnapshot, wanted: Desired, stay: Mapping[ObjectKey, set[str]]) -> None:
    """Decide about the RecordSets that no object asks for; all stay while a wanted one is being deleted."""
    keys = {one.key for one in wanted.record_sets}
    if any(one.metadata.deleting and one.key in keys for one in snapshot.existing):
        return
    created = frozenset(action.desired.key for action in plan.actions if isinstance(action, Create))
    succession = Succession(wanted.record_sets, {one.key: one for one in snapshot.existing}, created)
    waiting = []
    for old in (one for one in snapshot.existing if one.key not in keys):
        match action := _unwanted(old, snapshot, wanted, stay[old.key]):
            case Delete() if _stays_for_successors(plan, old, snapshot, wanted):
                pass
            case Delete() if refused := find_objects_without_replacement(old, wanted, succession):
                plan.frozen |= refused
                waiting.append(old)
            case Delete() if succession.may_go(old) and succession.is_reachable(old, action.pipeline):
                plan.actions.append(replace(action, successors=tuple(one.key for one in succession.successors(old))))
            case Delete():
                waiting.append(old)
            case Orphan():
                plan.actions.append(action)
            case None:
                plan.findings += succession.kept_by_policy(old) + succession.left_behind(old)
    plan.findings += succession.findings(snapshot.host.hostname, waiting)


def _stays_for_successors(plan: HostPlan, old: RecordSet, snapshot: HostSnapshot, wanted: Desired) -> bool:
    wait = wait_for_successors(old.key)
    if wait in snapshot.waited or not (
        successors := find_waiting_successors(old, snapshot.endpoints, wanted, snapshot.table)
    ):
        return False
    plan.waits.add(wait)
    plan.successors |= dict.fromkeys(sorted(successors, key=str), wait)
    return True


def _plan_wanted(
    plan: HostPlan,
    wanted: DesiredRecordSet,
    existing: RecordSet | None,
    kept: Collection[str],
    all_wanted: Desired,
    ages: Mapping[str, datetime],
) -> None:
    if existing is None:
        plan.actions.append(Create(wanted))
        return
    if existing.metadata.deleting or wanted.pipeline.policy == "create-only":
        return
    if wanted.incomplete and wanted.type not in ALIAS_TYPES:  # an added value can do harm, such as a second SPF policy
        return
    lasting = _lasting(existing, all_wanted, wanted.pipeline.key)
    left, kept = wanted, {*kept, *wanted.incomplete}
    if _is_pinned(existing, kept) or _takes_out(existing, wanted, lasting):
        added = with_additions(existing, wanted, _all_contributors(existing, wanted, {*kept, *lasting}), ages)
        if added is None:
            changes = "spec" in difference(existing, wanted)
            plan.findings += _waiting(wanted, [existing], {*kept, *lasting}) if changes else []
            return
        left = added
    patch = difference(existing, left)
    if patch:
        plan.actions.append(Update(wanted.key, patch, existing.metadata.resource_version, left))


def _waiting(
    wanted: DesiredRecordSet, in_the_way: Iterable[RecordSet], kept: Collection[str]
) -> list[tuple[SourceKey, SourceFinding]]:
    """Return findings for source objects whose record waits for another object's record in the same namespace."""
    keepers = sorted({one for record_set in in_the_way for one in contributors_of(record_set) if one in kept})
    note = (
        f"{wanted.shown} waits for {', '.join(keepers[:HELD_SHOWN])}, whose record of this"
        " name must stay for now; see the events there"
    )
    waits = (source for source in wanted.contributors if str(source) not in keepers)
    return [(source, SourceFinding("WaitsForHeldObject", note, report_after_delay=True)) for source in waits]


def _takes_out(existing: RecordSet, wanted: DesiredRecordSet, lasting: Collection[str]) -> bool:
    """Return True if an update would drop a source object whose values the RecordSet must keep."""
    staying = {str(source) for source in wanted.contributors}
    return any(contributor in lasting and contributor not in staying for contributor in contributors_of(existing))


def _all_contributors(existing: RecordSet, wanted: DesiredRecordSet, kept: Collection[str]) -> tuple[SourceKey, ...]:
    """Return the objects that request a RecordSet, and its current contributors that must keep their values."""
    staying = {SourceKey.parse(one) for one in contributors_of(existing) if one in kept}
    return tuple(sorted({*wanted.contributors, *staying}, key=str))


def difference(existing: RecordSet, wanted: DesiredRecordSet) -> JsonObject:
    """Return the merge patch that gives a RecordSet its wanted state. Empty if it has that state."""
    patch: JsonObject = {}
    spec = existing.spec.to_json()
    changed: JsonObject = {key: value for key, value in wanted.spec.items() if spec.get(key) != value}
    changed |= dict.fromkeys(spec.keys() - wanted.spec.keys())
    if changed:
        patch["spec"] = {key: replacing(spec.get(key), value) for key, value in changed.items()}
    labels = _changed(existing.metadata.labels, wanted.labels, (ORPHANED_LABEL,))
    annotations = _changed(
        existing.metadata.annotations,
        wanted.annotations,
        (
            SETTINGS_ANNOTATION,
            FOLLOWS_ALIAS_ANNOTATION,
            DIFFERENCES_ANNOTATION,
            ENTRIES_ANNOTATION,
            REFUSED_TAGS_ANNOTATION,
            KEPT_WITHOUT_ADDRESS_ANNOTATION,
        ),
    )
    if labels or annotations:
        patch["metadata"] = {
            **({"labels": labels} if labels else {}),
            **({"annotations": annotations} if annotations else {}),
        }
    return patch


def _changed(now: dict[str, str], wanted: dict[str, str], unwanted: Iterable[str]) -> JsonObject:
    changed: JsonObject = {key: value for key, value in wanted.items() if now.get(key) != value}
    return changed | {key: None for key in unwanted if key in now and key not in wanted}


def _unwanted(
    record_set: RecordSet, snapshot: HostSnapshot, wanted: Desired, kept: Collection[str]
) -> Delete | Orphan | None:
    """Decide about one of our RecordSets that no object asks for."""
    meta = record_set.metadata
    if meta.deleting or not is_as_made(record_set):
        return None
    key = pipeline_key(record_set)
    pipeline = snapshot.table.get(key) if key is not None else None
    if pipeline is None:
        marked = ORPHANED_LABEL in meta.labels
        return None if marked or not snapshot.complete else Orphan(meta.key, meta.resource_version)
    if not snapshot.complete or _is_pinned(record_set, kept) or pipeline.policy != "sync":
        return None
    if _is_pinned(record_set, _lasting(record_set, wanted, key)):
        return None
    if not still_serves(pipeline, record_set, snapshot.host.hostname):
        return None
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
    )


def is_as_made(record_set: RecordSet) -> bool:
    """Return True unless a RecordSet is a user's copy.

    A copy has another name, or contributors in another namespace.
    """
    named = CONTRIBUTORS_ANNOTATION in record_set.metadata.annotations
    is_elsewhere = named and not contributors_of(record_set)
    return has_own_name(record_set) and not is_elsewhere


def _excludes(pinned: RecordSet, wanted: DesiredRecordSet) -> bool:
    """Whether a RecordSet that stays excludes a new one."""
    return set_key(pinned) != wanted.set_key and wanted.competes_with(pinned)


def _lasting(record_set: RecordSet, wanted: Desired, pipeline: ObjectKey | None) -> set[str]:
    """Return the source objects that keep a RecordSet because they cannot get the replacement that they request.

    The replacement is one of this record type, or one in this pipeline.
    """
    kept = {str(source) for source, type_ in wanted.unreplaced_types if type_ is record_set.spec.type}
    place = record_set.spec.type, record_set.zone_key
    kept |= {str(source) for source, type_, zone in wanted.unreplaced_in_zone if (type_, zone) == place}
    return kept | {str(source) for source, placed in wanted.accepting_pipelines.items() if pipeline not in placed}


def _is_pinned(record_set: RecordSet, kept: Collection[str]) -> bool:
    return any(contributor in kept for contributor in contributors_of(record_set))


def still_serves(pipeline: Pipeline, record_set: RecordSet, hostname: str) -> bool:
    """Whether a pipeline still covers the name and uses the RecordSet's Zone."""
    return pipeline.covers(hostname) and record_set.zone_key in {zone.key for zone in pipeline.zones}


def in_order(actions: Iterable[Action]) -> list[Action]:
    """Return the actions in the order in which they are carried out."""
    return sorted(actions, key=_order)


def _order(action: Action) -> tuple[int, bool, ObjectKey]:
    """Return the sort key of an action. The A record is deleted last, because a CNAME takes over after it.

    Each deletion is a separate write, and clients that query IPv6 also query IPv4.
    """
    match action:
        case Create():
            return 0, False, action.desired.key
        case Update():
            return 1, False, action.key
        case Orphan() | Mark():
            return 2, False, action.key
        case Delete():
            return 3, action.type is RecordType.A, action.key
