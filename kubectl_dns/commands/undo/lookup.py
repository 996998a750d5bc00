"""Reads what an undo needs from the cluster, and plans it for all Zones concerned."""

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.undo import check, gather, manifests, teams
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import Question, UndoContext, UndoPlan, plan_undo
from kubectl_dns.objects import active_passive, claims, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.history import reading
from kubectl_dns.shared.history.reading import Histories
from kubectl_dns.shared.history.writes import History, Subject, start_of
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey

Plans = dict[ObjectKey, UndoPlan]
"""The undo of each Zone."""


def find_undo(
    cluster: Cluster, namespace: str, *, name: str, zone: str, start: str = "", deleted_from: str = ""
) -> UndoPlan:
    """Return the undo for the arguments of `kubectl dns undo`. Raises CommandError if nothing is known."""
    is_unnamed = not (name or zone)
    if is_unnamed and not deleted_from:
        deleted_from = namespace
    subject = reading.subject_of(name, namespace) if name else Subject(namespace=deleted_from)
    now = cluster.now()
    since = start_of(start, now) if start else None
    question = Question(subject, now, since, deletions=bool(deleted_from))

    histories = reading.read_histories(cluster, subject, zone, namespace, everywhere=not name)
    context = gather.read_context(cluster, histories, subject)
    plans = _plan_zones(histories, question, context, active_passive.read_zones(cluster, histories.home))
    found = _choose_plan(cluster, plans, histories, name) if name else _join_plans(plans)
    if is_unnamed:
        found.notes = [note for note in found.notes if note.kind is not Step.COPY]

    if found.is_relevant:
        found.notes += check.check_undo(cluster, found, context.gone)
        return found

    # Nothing has changed. That is an error if the user may have mistyped something, or cannot see enough.
    if histories.forbidden or not histories.readable:
        raise _explain_hidden_history(histories, name)
    if since is None:
        raise _explain_unchanged_name(found, name)
    history = histories.readable[0]
    if deleted_from and zone and found.is_complete and not _is_known(subject, history, context):
        message = f"Zone {history.key} has no history and no RecordSet of namespace {deleted_from}"
        raise CommandError(message, "Check the spelling of --deleted-from.", code=ExitCode.NO)
    return found


def _plan_zones(
    histories: Histories, question: Question, context: UndoContext, zones: Mapping[ObjectKey, Zone]
) -> Plans:
    """Return the undo of each Zone. If all of them are printed, their manifests need different object names."""
    readable = {history.key: history for history in histories.readable}
    plans = {}
    for key in [*readable, *histories.forbidden]:
        if key not in readable:
            deleted = [claim for claim in histories.own.records if claim.zone_key == key]
            omitted = histories.own.omitted.get(key, 0)
            found = teams.plan_own_undo(
                key, histories.home, question, replace(context, waiting={key: deleted}), omitted
            )
        elif question.deletions and len(readable) > 1 and not _is_known(question.subject, readable[key], context):
            continue
        else:
            found = plan_undo(readable[key], question, context)

        if passive := active_passive.explain_passive(zones.get(key)):
            found = UndoPlan(notes=[Note(Step.PASSIVE, passive)], is_relevant=found.is_relevant)
        plans[key] = found
        if question.deletions:
            context = replace(context, taken=context.taken | set(map(manifests.read_key, found.manifests)))
    return plans


def _is_known(subject: Subject, history: History, context: UndoContext) -> bool:
    """Return True if the subject has a write, a RecordSet or a waiting deletion in a Zone."""
    if any(map(subject.covers, history.writes())):
        return True
    in_zone = [claim for claim in context.record_sets if claim.zone_key == history.key]
    in_zone += context.waiting.get(history.key, ())
    return any(subject.has("", claim.key) for claim in in_zone)


def _choose_plan(cluster: Cluster, plans: Plans, histories: Histories, name: str) -> UndoPlan:
    """Return the plan of the one Zone in which the name has changed."""
    zones = [history.zone for history in histories.readable if history.zone]
    changed = {key: plan for key, plan in plans.items() if plan.is_relevant}
    if not changed:
        return UndoPlan(notes=_join_plans(plans).notes)
    if len(changed) > 1:
        changed = _drop_followers(changed, claims.read_leaders(cluster, zones, histories.home))
    if len(changed) > 1:
        raise _ask_for_zone(changed, zones, name)
    (found,) = changed.values()
    return found


def _drop_followers(changed: Plans, followers: Container[ObjectKey]) -> Plans:
    """Leave out the followers, unless the name has changed only there. Name those with a change of their own."""
    notes = []
    others = {}
    for key, plan in changed.items():
        if key not in followers:
            others[key] = plan
        elif plan.manifests or plan.deletions:
            notes.append(Note(Remark.OVERRIDDEN, f"--zone {key}"))
    return {key: replace(plan, notes=[*plan.notes, *notes]) for key, plan in others.items()} or changed


def _join_plans(plans: Plans) -> UndoPlan:
    found = UndoPlan(is_relevant=any(plan.is_relevant for plan in plans.values()))
    for plan in plans.values():
        found.manifests += plan.manifests
        found.notes += plan.notes
        found.deletions += plan.deletions
    return found


def _ask_for_zone(changed: Plans, zones: Sequence[Zone], name: str) -> CommandError:
    visibility = {zone.key: zone_facts.visibility(zone) for zone in zones}
    lines = (f"  {key}  {visibility.get(key, '')}" for key in changed)
    return CommandError(f"{name} has changed in {len(changed)} Zones", "Choose one with --zone:", *lines)


def _explain_unchanged_name(found: UndoPlan, name: str) -> CommandError:
    hint = "It has only what dnsapi wrote, within its bounds on age and size. ACME tokens are never undone."
    passive = [note.line for note in found.notes if note.kind is Step.PASSIVE]
    explain = f"If the name is not live, see: {spell_dns('explain', name)}"
    return CommandError(f"the history has no change of {name}", hint, *passive, explain, code=ExitCode.NO)


def _explain_hidden_history(histories: Histories, name: str) -> CommandError:
    zones = ", ".join(map(str, histories.forbidden))
    unread = f"you may not read the history of Zone {zones}" if zones else "found no Zone whose history you may read"
    if name:
        missing = f"waiting deletion or edit of {name}"
        command = spell_dns("history", name)
        about_edits = "If a route, Service, Ingress or DNSEndpoint makes the record, change that object back."
    else:
        missing = f"waiting deletion in {histories.home}"
        command = spell_dns("history")
        about_edits = "To undo edits too, give a name or --zone."
    return CommandError(
        f"found no {missing}, and {unread}",
        histories.own.doubt or "If you deleted a RecordSet in the last seconds, repeat this command.",
        about_edits,
        f"After other changes, `{command}` shows the old values for about an hour.",
        "It reads them from Events, which cut long values.",
        "Apply them again, or revert the change in Git. The Zone's owner can undo older and larger changes too.",
    )
