"""Decides how one record set gets its earlier content back: by a manifest, or by steps of a person."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo import manifests, source_objects, times
from kubectl_dns.commands.undo.notes import Deletion, Note, Remark, Step
from kubectl_dns.commands.undo.records import Record, Reversal
from kubectl_dns.objects import claims, origins, zone_facts
from kubectl_dns.objects.contents import content_of, is_split
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.edits import writers
from kubectl_dns.shared.history.writes import NO_RECORD_SET, History, Write, shown_content
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.dns.references import FullRef
from libdnsapi.api.dns.zonehistory import HistoryRecordSet, WriteCause
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import WaitCause

Results = Iterator[Note | Deletion | Document]
"""Notes, deletions, and at most one manifest. A manifest for a new object may have a name that is taken."""
_UNREPAIRED = (
    "Somebody changed it at the provider, and a protected Zone does not delete their content. Delete the RecordSets of "
    "this name only after you resume, when they are live."
)
_UNSTOPPABLE = (
    "That does not stop the deletion. When the Zone is resumed, the record is deleted, and then created again."
)
_FORCE = "If its next server-side apply reports a conflict, repeat that with --force-conflicts."
_FORCING_MANAGERS = ("argocd", "kustomize-controller", "helm-controller")
"""Argo CD and Flux take their fields back without help."""
_FOREIGN_CONTENT = {WriteCause.RESTORED: Remark.DRIFT, WriteCause.ADOPTED: Remark.ADOPTED}
"""The causes of writes whose old content is not dnsapi's."""


@dataclass(frozen=True, slots=True)
class _Goal:
    """The earlier state of a record set. `write` is the entry that tells it, `owner` the RecordSet of that time."""

    history: History
    reversal: Reversal
    write: Write
    content: Document | None
    owner: HistoryRecordSet

    @property
    def record(self) -> Record:
        return self.reversal.record

    @property
    def title(self) -> str:
        return str(self.record.key)

    def note(self, kind: Remark | Step) -> Note:
        return Note(kind, f"{self.title}: {shown_content(self.record.key.type, self.content)}")


def decide(history: History, reversal: Reversal, terminating: frozenset[str]) -> Results:
    """Yield the manifests and steps that restore one record set. `terminating` namespaces take no new objects."""
    record = reversal.record
    first = reversal.undone[0] if reversal.undone else None
    undoes_creation = first is not None and first.old is None
    if not reversal.is_certain:
        yield Note(Step.UNCERTAIN, str(record.key))
        if undoes_creation or (first and first.entry.drifted):
            return  # in doubt, advise neither a deletion nor a stranger's content

    leaving = record.leaving
    if leaving and not undoes_creation:
        if leaving.due_at:
            yield from _undo_delayed_deletion(history, reversal, leaving)
        else:
            yield from _undo_unfinished_deletion(history, reversal, leaving, terminating)
    elif first:
        yield from _reach(_Goal(history, reversal, first, first.old, first.old_record_set))
    elif record.holder and record.is_unwritten:
        yield from _undo_unwritten(reversal, record.holder)
    elif last := reversal.earlier:
        yield from _reach(_Goal(history, reversal, last, last.new, last.record_set))


def _undo_unwritten(reversal: Reversal, claim: RecordSet) -> Results:
    """Undo a pending change of a record set whose earlier content is not in the history."""
    title = str(reversal.record.key)
    is_new = reversal.is_certain and times.was_never_live(claim)
    if origins.pipeline(claim):
        if is_new:
            yield source_objects.advise_reverting(title, claim, None)
        else:
            yield source_objects.advise_restoring(title, claim.metadata.namespace, claim)
    elif is_new and not claim.spec.adoption:
        yield Deletion(Step.UNPUBLISHED, claim)
    else:
        yield Note(Step.UNCERTAIN, title)


def _find_goal_before_deletion(history: History, reversal: Reversal, claim: RecordSet) -> _Goal | None:
    """Return the earlier state of a deleted RecordSet, unless that is its last spec."""
    if reversal.undone:
        first = reversal.undone[0]
        return _Goal(history, reversal, first, first.old, first.old_record_set)
    last = reversal.earlier
    if not reversal.unedits or last is None or not last.new or claim.child_key:
        return None
    if manifests.looks_like(last.key.type, last.new, content_of(claim)):
        return None
    owner = HistoryRecordSet(namespace=claim.metadata.namespace, name=claim.metadata.name)
    return _Goal(history, reversal, last, last.new, owner)


def _undo_unfinished_deletion(
    history: History, reversal: Reversal, claim: RecordSet, terminating: frozenset[str]
) -> Results:
    """Undo a deletion that has not reached the provider. Only a successor in the same namespace can stop it."""
    title = str(reversal.record.key)
    content = content_of(claim)
    if history.zone and zone_facts.held_deletions(history.zone):
        yield Note(Step.HELD, f"{title}: {claim.key}")
        yield Note(Step.KEEP, f"{spell_dns('keep', str(history.key), only=claim.metadata.namespace)} >> kept.yaml")
    elif origins.pipeline(claim):
        yield source_objects.advise_reverting(title, claim, content)
        if claims.describe_record(claim, {}).summary.waits_for == WaitCause.RESUME:
            yield Note(Step.CARE, f"{title}: {_UNSTOPPABLE}")
    elif claim.metadata.namespace in terminating:
        yield Note(Step.LEAVING, f"{title}: {claim.key}")
    elif goal := _find_goal_before_deletion(history, reversal, claim):
        yield from _reach(goal)
    else:
        yield Note(Remark.RESTORED, f"{title}: {shown_content(claim.spec.type, content)}")
        yield manifests.build_edit(claim, content)


def _undo_delayed_deletion(history: History, reversal: Reversal, claim: RecordSet) -> Results:
    """Undo a deletion that waits in a protected Zone. The RecordSet is gone, and a new one also ends a hold."""
    title = str(reversal.record.key)
    content = content_of(claim)
    last = reversal.record.last_write
    if last is None:
        is_of_source = origins.is_named_by_a_source(claim)
    else:
        is_of_source = bool(last.record_set.source) and last.owner == claim.key
    if is_of_source:
        yield source_objects.advise_reverting(title, claim, content)
        return

    due = claims.describe_record(claim, {}).why_unclaimed
    yield Note(Remark.DUE, f"{title}: {shown_content(claim.spec.type, content)}, {due}")
    if goal := _find_goal_before_deletion(history, reversal, claim):
        yield from _reach(goal)
        return

    child = last.entry.child_zone if last and last.old is None else None
    content = manifests.refer_to_child(content, child, claim.metadata.namespace, history.key)
    yield from _remark_on_delegation(reversal.record, content)
    yield manifests.build_edit(claim, content)


def _reach(goal: _Goal) -> Results:
    """Yield what takes a record set from its present state to the goal."""
    if _is_reached(goal):
        return
    if goal.content and is_split(goal.content) and goal.owner is not NO_RECORD_SET:
        yield goal.note(Step.JOINED)
        joined = {field: value for field, value in goal.content.items() if field != "text"}
        yield from _reach(replace(goal, content=joined))
        return

    holder = goal.record.holder
    obstacle = _find_obstacle(goal)
    if obstacle is Step.SOURCE:
        yield _advise_source(goal)
    elif obstacle:
        yield goal.note(obstacle)
    elif goal.content is not None:
        yield from _publish(goal, goal.content)
    elif holder:
        yield from _remove(goal, holder)
    else:
        yield goal.note(Step.STRAY)


def _publish(goal: _Goal, content: Document) -> Results:
    """Yield what gives a record set this content: an edit of its RecordSet, or another RecordSet."""
    record = goal.record
    holder = record.holder
    if holder is not None:
        is_copy = holder.original_key is not None
        was_copy = goal.history.is_copy(goal.owner.key, record.key)
        if is_copy and not was_copy:
            yield from _create(goal, content, adopts=False)  # the copy makes room again
            return
        if was_copy and not is_copy:
            yield from _remove(goal, holder)  # core brings the copy back
            return
        if not _is_another_teams(goal, holder):
            yield from _edit(goal, holder, content)
            return

    yield from _create(goal, content, adopts=record.is_unmanaged or _may_have_stayed(record.writes[-1]))
    if holder is not None:
        yield from _remove(goal, holder)


def _advise_source(goal: _Goal) -> Note:
    holder = goal.record.holder
    earlier = shown_content(goal.record.key.type, goal.content)
    was_unmanaged = bool(goal.reversal.undone) and goal.write.entry.cause is WriteCause.ADOPTED
    if was_unmanaged and goal.content:
        return source_objects.advise_giving_back(goal.title, goal.owner.namespace, holder, earlier)
    if holder:
        return source_objects.advise_reverting(goal.title, holder, goal.content)
    return source_objects.advise_restoring(goal.title, goal.owner.namespace, None, earlier)


def _is_reached(goal: _Goal) -> bool:
    record = goal.record
    holder = record.holder
    if goal.content is None:
        return holder is None and not record.is_unmanaged
    if holder is None:
        return False
    is_written = record.published == goal.content and not record.is_ahead
    return is_written or content_of(holder) == goal.content


def _find_obstacle(goal: _Goal) -> Step | None:
    """Return why no manifest or deletion reaches a goal, or None."""
    holder = goal.record.holder
    content = goal.content or {}
    if goal.owner is NO_RECORD_SET:
        return Step.MARKER
    is_of_source = origins.pipeline(holder) if holder else content and goal.owner.source
    if is_of_source:
        return Step.SOURCE
    if "text" in content:
        return Step.INEXACT
    if content and _is_for_another_provider(goal):
        return Step.OTHER_PROVIDER

    if holder is None or holder.child_key is None:
        return None
    if content and _was_edited(goal):
        return None
    # A DS can appear days after its RecordSet, so its creation is no reason to delete that.
    if goal.record.key.type == "DS":
        return Step.SIGNING
    return Step.CHILD if content else None


def _is_for_another_provider(goal: _Goal) -> bool:
    holder = goal.record.holder
    page = goal.write.page.spec
    has_options = "options" in (goal.content or ())
    if holder and has_options and holder.spec.provider != page.provider:
        return True
    zone = goal.history.zone
    if zone is None:
        return False
    return zone.spec.domain_name != page.domain_name or zone.spec.provider.name != page.provider.name


def _edit(goal: _Goal, holder: RecordSet, content: Document) -> Results:
    content = manifests.refer_to_child(content, _find_child_zone(goal), holder.metadata.namespace, goal.history.key)
    if content == content_of(holder):
        return
    yield from _remark_on_content(goal, content)
    summary = summarise(holder.document)
    if summary.state is State.CONFLICT and not goal.record.is_ahead:
        yield Note(Step.CONFLICT, f"{goal.title}: {summary.message}")
    if goal.owner.namespace != holder.metadata.namespace:
        yield Note(Remark.MOVED, f"{goal.title}: from {goal.owner.namespace} to {holder.key}")
    yield from restore_content(holder, content, goal.title)


def restore_content(holder: RecordSet, content: Document, shown: str) -> Iterator[Note | Document]:
    """Yield the manifest that gives a RecordSet this content, and what its tools need. `shown` names it in notes."""
    plain = manifests.build_edit(holder, content)
    annotations = {name: value for name, value in holder.metadata.annotations.items() if name != writers.LAST_APPLIED}
    if annotations:
        plain["metadata"]["annotations"] = annotations  # also requests such as move-to, which apply would remove

    tool = writers.warning(RecordSet.read(plain))
    managers = [manager for manager in writers.server_side_managers(holder) if manager != "kubectl"]
    if tool or managers:
        line = f"{holder.key}: {tool or ', '.join(managers)}"
        if any(not manager.startswith(_FORCING_MANAGERS) for manager in managers):
            line = f"{line.removesuffix('.')}. {_FORCE}"
        yield Note(Remark.MANAGED, line)

    complete = manifests.for_apply(holder, plain)
    if complete is None:
        yield Note(Step.PATCH, manifests.patch_command(holder, content))
    elif complete != plain:
        yield Note(Remark.NULLS, shown)
    yield complete or plain


def _create(goal: _Goal, content: Document, *, adopts: bool) -> Results:
    record = goal.record
    wanted = manifests.refer_to_child(content, _find_child_zone(goal), goal.owner.namespace, goal.history.key)
    if waiting := record.find_waiting(goal.owner.namespace, wanted, adopts=adopts):
        yield Note(Remark.WAITING, f"{goal.title}: {waiting.key}", waiting)
        return
    yield from _remark_on_content(goal, wanted)
    if adopts and record.published is not None:
        yield goal.note(Remark.ADOPTS if record.published == content else Step.OVERWRITE)
    adoption = {"adoption": manifests.ADOPTION} if adopts else {}
    yield manifests.rebuild_deleted(goal.history.key, goal.write, goal.owner, wanted | adoption)


def _remark_on_content(goal: _Goal, content: Document) -> Iterator[Note]:
    yield goal.note(Remark.RESTORED)
    if goal.reversal.undone:
        foreign = _FOREIGN_CONTENT.get(goal.write.entry.cause)
        if foreign:
            yield Note(foreign, goal.title)
        was_found_at_provider = foreign is not None or goal.reversal.earlier is None
        # Older format: a history of 0.3.0 has the strings of a TXT value joined.
        if "txt" in content and was_found_at_provider and "text" not in (goal.write.old or ()):
            yield Note(Remark.STRINGS, goal.title)
    yield from _remark_on_delegation(goal.record, content)


def _remark_on_delegation(record: Record, content: Document) -> Iterator[Note]:
    is_ds = record.key.type == "DS"
    body = content.get("rdata" if is_ds else "ns")
    if body is None:
        return
    if "fromZone" in body:
        yield Note(Remark.FROM_ZONE, str(record.key))
    else:
        yield Note(Remark.FIXED_DS if is_ds else Remark.NAME_SERVERS, str(record.key))


def _find_child_zone(goal: _Goal) -> FullRef | None:
    """Return the child Zone whose name servers or DS an undo restores, or None.

    History entries of edits are skipped: they do not say whether the child Zone had the old or the new servers.
    """
    for write in (goal.write, goal.reversal.earlier):
        if write is None or (write.old and write.new):
            continue
        if write.entry.child_zone and goal.content in (write.old, write.new):
            return write.entry.child_zone
    return None


def _remove(goal: _Goal, claim: RecordSet) -> Results:
    zone = goal.history.zone
    is_paused = summarise(claim.document).waits_for in {WaitCause.RESUME, WaitCause.PAUSED_REPAIR}
    awaits_repair = is_paused and not goal.record.has_pending_change
    if awaits_repair and zone and zone_facts.is_protected(zone):
        yield Note(Step.CARE, f"{goal.title}: {_UNREPAIRED}")
    if claims.deletion_policy(claim) == "Retain":
        yield Note(Step.RETAINED, str(claim.key))
    yield Deletion(Step.DELETE, claim)


def _is_another_teams(goal: _Goal, holder: RecordSet) -> bool:
    """Return True if another namespace got the name after its deletion. A moved record is never created again."""
    creators = {write.owner for write in goal.reversal.undone if write.old is None}
    return holder.metadata.namespace != goal.owner.namespace and holder.key in creators


def _may_have_stayed(last: Write) -> bool:
    return last.new is None and bool(last.entry.unconfirmed)


def _was_edited(goal: _Goal) -> bool:
    """Return True if the RecordSet changed, and not only the child Zone that it follows."""
    earlier = goal.reversal.earlier
    last = goal.record.writes[-1]
    if earlier is None or earlier.new != goal.content or last.new is None:
        return False
    return earlier.record_set.generation != last.record_set.generation
