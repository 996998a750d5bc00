"""Decides how one record set gets its earlier content back: by a manifest, or by steps of a person."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from kubectl_dns.commands.undo import manifests, source_objects, times
from kubectl_dns.commands.undo.notes import Deletion, Note, Remark, Step
from kubectl_dns.commands.undo.records import Reversal
from kubectl_dns.objects import claims, followers, members, origins, zone_facts
from kubectl_dns.objects.claimed_record import DUE_AT, as_reference
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.edits import writers
from kubectl_dns.shared.history.writes import History, Write, key_of, shown_content
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.states import State, summarise

Results = Iterator[Note | Deletion | Document]
"""Notes, deletions, and at most one manifest. A manifest for a new object may have a name that is taken."""
_UNREPAIRED = (
    "Somebody changed it at the provider, and a protected Zone does not delete their content. Delete the RecordSets of "
    "this name only after you resume, when they are live."
)
_FORCE = "If its next server-side apply reports a conflict, repeat that with --force-conflicts."
_FORCING_MANAGERS = ("argocd", "kustomize-controller", "helm-controller")
"""Argo CD and Flux take their fields back without help."""
_CAUSES = {"Restored": Remark.DRIFT, "Adopted": Remark.ADOPTED}


@dataclass(frozen=True, slots=True)
class _Goal:
    """The earlier state of a record set. `write` is the entry that tells it, `owner` the RecordSet of that time."""

    history: History
    reversal: Reversal
    write: Write
    content: Document | None
    owner: Document

    def note(self, kind: Remark | Step) -> Note:
        return Note(kind, f"{title(self.reversal)}: {shown_content(self.write.key[1], self.content)}")


def title(reversal: Reversal) -> str:
    """Return name, type and set identifier."""
    name, type_, identifier = reversal.record.key
    return f"{name} {members.titled(type_, identifier)}"


def decide(history: History, reversal: Reversal, terminating: frozenset[str]) -> Results:
    """Yield the manifests and steps that restore one record set. `terminating` namespaces take no new objects."""
    record, undone = reversal.record, reversal.undone
    if not reversal.is_certain:
        yield Note(Step.UNCERTAIN, title(reversal))
        if undone and (undone[0].old is None or undone[0].entry.get("drifted")):
            return  # in doubt, advise neither a deletion nor a stranger's content
    if record.leaving and (not undone or undone[0].old is not None):
        if DUE_AT in record.leaving:
            yield from _delayed(history, reversal, record.leaving)
        else:
            yield from _unfinished(history, reversal, record.leaving, terminating)
    elif undone:
        yield from _reach(_Goal(history, reversal, undone[0], undone[0].old, undone[0].old_record_set))
    elif record.holder and record.is_unwritten:
        yield from _unwritten(reversal, record.holder)
    elif last := reversal.earlier:
        yield from _reach(_Goal(history, reversal, last, last.new, last.record_set))


def _unwritten(reversal: Reversal, claim: Document) -> Results:
    """Undo a pending change of a record set whose earlier content is not in the history."""
    is_new = reversal.is_certain and times.was_never_live(claim)
    if origins.pipeline(claim):
        if is_new:
            yield source_objects.advise_reverting(title(reversal), claim, None)
        else:
            yield source_objects.advise_restoring(title(reversal), claim["metadata"]["namespace"], claim)
    elif is_new and not claim["spec"].get("adoption"):
        yield Deletion(Step.UNPUBLISHED, claim)
    else:
        yield Note(Step.UNCERTAIN, title(reversal))


def _before_deletion(history: History, reversal: Reversal, claim: Document) -> _Goal | None:
    """Return the earlier state of a deleted RecordSet, unless that is its last spec."""
    if first := next(iter(reversal.undone), None):
        return _Goal(history, reversal, first, first.old, first.old_record_set)
    last = reversal.earlier
    if not (reversal.unedits and last and last.new) or claims.child_of(claim["spec"], ""):
        return None
    is_edited = not manifests.looks_like(last.key[1], last.new, content_of(claim))
    return _Goal(history, reversal, last, last.new, as_reference(claims.key_of(claim))) if is_edited else None


def _unfinished(history: History, reversal: Reversal, claim: Document, terminating: frozenset[str]) -> Results:
    """Undo a deletion that has not reached the provider. Only a successor in the same namespace can stop it."""
    line = f"{title(reversal)}: {'/'.join(claims.key_of(claim))}"
    if history.zone and zone_facts.held_deletions(history.zone):
        yield Note(Step.HELD, line)
    elif origins.pipeline(claim):
        yield source_objects.advise_reverting(title(reversal), claim, content_of(claim))
    elif claim["metadata"]["namespace"] in terminating:
        yield Note(Step.LEAVING, line)
    elif goal := _before_deletion(history, reversal, claim):
        yield from _reach(goal)
    else:
        yield Note(Remark.RESTORED, f"{title(reversal)}: {shown_content(claim['spec']['type'], claim['spec'])}")
        yield manifests.edited(claim, content_of(claim))


def _delayed(history: History, reversal: Reversal, claim: Document) -> Results:
    """Undo a deletion that waits in a protected Zone. The RecordSet is gone, and a new one also ends a hold."""
    key, writes = claims.key_of(claim), reversal.record.writes
    is_of_source = any(one.record_set.get("source") and key_of(one.record_set) == key for one in writes[-1:])
    if is_of_source or (not writes and origins.is_named_by_a_source(claim)):
        yield source_objects.advise_reverting(title(reversal), claim, content_of(claim))
        return
    shown = shown_content(claim["spec"]["type"], claim["spec"])
    yield Note(Remark.DUE, f"{title(reversal)}: {shown}, {claims.record(claim, {}).why_unclaimed}")
    if goal := _before_deletion(history, reversal, claim):
        yield from _reach(goal)
        return
    child = writes[-1].entry.get("childZone") if writes and writes[-1].old is None else None
    content = manifests.following(content_of(claim), child, key[0], history.key)
    yield from _delegation_remarks(reversal, content)
    yield manifests.edited(claim, content)


def _reach(goal: _Goal) -> Results:
    record, holder = goal.reversal.record, goal.reversal.record.holder
    if _is_reached(goal):
        return
    if goal.content and _is_split(goal.content) and goal.owner:
        yield goal.note(Step.JOINED)
        yield from _reach(replace(goal, content={name: one for name, one in goal.content.items() if name != "text"}))
    elif obstacle := _obstacle(goal):
        yield _advise_source(goal) if obstacle is Step.SOURCE else goal.note(obstacle)
    elif goal.content is None:
        yield from _removal(goal, holder) if holder else [goal.note(Step.STRAY)]
    elif followers.original(holder) and not goal.history.is_copy(goal.owner, record.key):
        yield from _creation(goal, goal.content, adopts=False)  # the copy makes room again
    elif holder and not followers.original(holder) and goal.history.is_copy(goal.owner, record.key):
        yield from _removal(goal, holder)  # core brings the copy back
    elif holder and not _is_another_teams(goal, holder):
        yield from _edit(goal, holder, goal.content)
    else:
        yield from _creation(goal, goal.content, adopts=record.is_unmanaged or _may_have_stayed(record.writes[-1]))
        yield from _removal(goal, holder) if holder else ()


def _advise_source(goal: _Goal) -> Note:
    holder = goal.reversal.record.holder
    earlier = shown_content(goal.write.key[1], goal.content)
    was_unmanaged = bool(goal.reversal.undone) and goal.write.entry["cause"] == "Adopted"
    if was_unmanaged and goal.content:
        return source_objects.advise_giving_back(title(goal.reversal), goal.owner["namespace"], holder, earlier)
    if holder:
        return source_objects.advise_reverting(title(goal.reversal), holder, goal.content)
    return source_objects.advise_restoring(title(goal.reversal), goal.owner["namespace"], None, earlier)


def _is_split(content: Document) -> bool:
    """Return True for a TXT record that is split into several strings, which a RecordSet can express joined."""
    return "txt" in content and '" "' in content.get("text", "") and all(map(str.isascii, content["txt"]["values"]))


def _is_reached(goal: _Goal) -> bool:
    record, holder = goal.reversal.record, goal.reversal.record.holder
    if goal.content is None:
        return holder is None and not record.is_unmanaged
    is_written = record.writes[-1].new == goal.content and not record.is_ahead
    return holder is not None and (is_written or content_of(holder) == goal.content)


def _obstacle(goal: _Goal) -> Step | None:
    holder, content = goal.reversal.record.holder, goal.content or {}
    follows = holder and claims.child_of(holder["spec"], "")
    obstacles = {
        Step.MARKER: not goal.owner,
        Step.SOURCE: origins.pipeline(holder) if holder else content and goal.owner.get("source"),
        Step.INEXACT: "text" in content,
        Step.OTHER_PROVIDER: content and _is_for_another_provider(goal),
        # A DS can appear days after its RecordSet, so its creation is no reason to delete that.
        Step.SIGNING: follows and goal.write.key[1] == "DS" and not (content and _was_edited(goal)),
        Step.CHILD: content and follows and not _was_edited(goal),
    }
    return next((step for step, applies in obstacles.items() if applies), None)


def _is_for_another_provider(goal: _Goal) -> bool:
    holder, page = goal.reversal.record.holder, goal.write.page
    if holder and "options" in (goal.content or ()) and holder["spec"]["provider"] != page["provider"]:
        return True
    zone = goal.history.zone["spec"] if goal.history.zone else page
    return bool(zone["domainName"] != page["domainName"] or zone["provider"]["name"] != page["provider"]["name"])


def _edit(goal: _Goal, holder: Document, content: Document) -> Results:
    content = manifests.following(content, _child_zone(goal), holder["metadata"]["namespace"], goal.history.key)
    if content == content_of(holder):
        return
    yield from _remarks(goal, content)
    if not goal.reversal.record.is_ahead and (said := summarise(holder)).state is State.CONFLICT:
        yield Note(Step.CONFLICT, f"{title(goal.reversal)}: {said.message}")
    if (earlier := goal.owner["namespace"]) != holder["metadata"]["namespace"]:
        yield Note(Remark.MOVED, f"{title(goal.reversal)}: from {earlier} to {'/'.join(claims.key_of(holder))}")
    yield from restore_content(holder, content, title(goal.reversal))


def restore_content(holder: Document, content: Document, shown: str) -> Iterator[Note | Document]:
    """Yield the manifest that gives a RecordSet this content, and what its tools need. `shown` names it in notes."""
    plain = manifests.edited(holder, content)
    annotations = holder["metadata"].get("annotations") or {}
    if kept := {name: value for name, value in annotations.items() if name != writers.LAST_APPLIED}:
        plain["metadata"]["annotations"] = kept  # also requests such as move-to, which apply would remove
    complete = manifests.for_apply(holder, plain)
    managers = [one for one in writers.server_side_managers(holder) if one != "kubectl"]
    if (tool := writers.warning(plain)) or managers:
        line = f"{'/'.join(claims.key_of(holder))}: {tool or ', '.join(managers)}"
        if any(not manager.startswith(_FORCING_MANAGERS) for manager in managers):
            line = f"{line.removesuffix('.')}. {_FORCE}"
        yield Note(Remark.MANAGED, line)
    if complete is None:
        yield Note(Step.PATCH, manifests.patch_command(holder, content))
    elif complete != plain:
        yield Note(Remark.NULLS, shown)
    yield complete or plain


def _creation(goal: _Goal, content: Document, *, adopts: bool) -> Results:
    last = goal.reversal.record.writes[-1]
    wanted = manifests.following(content, _child_zone(goal), goal.owner["namespace"], goal.history.key)
    if waiting := goal.reversal.record.waiting(goal.owner["namespace"], wanted, adopts=adopts):
        yield Note(Remark.WAITING, f"{title(goal.reversal)}: {'/'.join(claims.key_of(waiting))}", waiting)
        return
    yield from _remarks(goal, wanted)
    if adopts and last.new is not None:
        yield goal.note(Remark.ADOPTS if last.new == content else Step.OVERWRITE)
    adoption = {"adoption": manifests.ADOPTION} if adopts else {}
    yield manifests.rebuilt(goal.history.key, goal.write, goal.owner, wanted | adoption)


def _remarks(goal: _Goal, content: Document) -> Iterator[Note]:
    yield goal.note(Remark.RESTORED)
    if goal.reversal.undone and (remark := _CAUSES.get(goal.write.entry["cause"])):
        yield Note(remark, title(goal.reversal))
    is_found = goal.write.entry["cause"] in _CAUSES or goal.reversal.earlier is None
    if "txt" in content and goal.reversal.undone and is_found and "text" not in (goal.write.old or ()):
        yield Note(Remark.STRINGS, title(goal.reversal))
    yield from _delegation_remarks(goal.reversal, content)


def _delegation_remarks(reversal: Reversal, content: Document) -> Iterator[Note]:
    body, fixed = ("rdata", Remark.FIXED_DS) if reversal.record.key[1] == "DS" else ("ns", Remark.NAME_SERVERS)
    if body in content:
        yield Note(Remark.FROM_ZONE if "fromZone" in content[body] else fixed, title(reversal))


def _child_zone(goal: _Goal) -> Document | None:
    """Return the child Zone whose name servers or DS an undo restores, or None.

    History entries of edits are skipped: they do not say whether the child Zone had the old or the new servers.
    """
    writes = (one for one in (goal.write, goal.reversal.earlier) if one and not (one.old and one.new))
    found = (one.entry.get("childZone") for one in writes if goal.content in (one.old, one.new))
    return next(filter(None, found), None)


def _removal(goal: _Goal, claim: Document) -> Results:
    zone, record = goal.history.zone, goal.reversal.record
    awaits_repair = summarise(claim).waits_for == WaitCause.RESUME and not (record.is_ahead or record.is_unwritten)
    if awaits_repair and zone and zone_facts.is_protected(zone):
        yield Note(Step.CARE, f"{title(goal.reversal)}: {_UNREPAIRED}")
    if claims.deletion_policy(claim) == "Retain":
        yield Note(Step.RETAINED, "/".join(claims.key_of(claim)))
    yield Deletion(Step.DELETE, claim)


def _is_another_teams(goal: _Goal, holder: Document) -> bool:
    """Return True if another namespace got the name after its deletion. A moved record is never created again."""
    created = {key_of(one.record_set) for one in goal.reversal.undone if one.old is None}
    return holder["metadata"]["namespace"] != goal.owner["namespace"] and claims.key_of(holder) in created


def _may_have_stayed(last: Write) -> bool:
    return last.new is None and bool(last.entry.get("unconfirmed"))


def _was_edited(goal: _Goal) -> bool:
    """Return True if the RecordSet changed, and not only the child Zone that it follows."""
    earlier, last = goal.reversal.earlier, goal.reversal.record.writes[-1]
    if earlier is None or earlier.new != goal.content or last.new is None:
        return False
    return earlier.record_set.get("generation") != last.record_set.get("generation")
