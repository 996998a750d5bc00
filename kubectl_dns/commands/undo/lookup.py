"""Reads what an undo needs from the cluster, and plans it for all Zones concerned."""

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.client.cluster import DNS, Cluster, Document
from kubectl_dns.commands.undo import check, teams
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import Question, Surroundings, UndoPlan, is_about_copy, plan
from kubectl_dns.objects import active_passive, claims, ledgers, unclaimed, waiting, zone_facts
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.history import events, reading
from kubectl_dns.shared.history.writes import History, Subject, key_of, start_of
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, ExitCode, RequestError


def find(
    cluster: Cluster, namespace: str, *, name: str, zone: str, start: str = "", deleted_from: str = ""
) -> UndoPlan:
    """Return the undo for the arguments of `kubectl dns undo`. Raises CommandError if nothing is known."""
    deleted_from = deleted_from if name or zone else deleted_from or namespace
    subject = reading.subject_of(name, namespace) if name else Subject(namespace=deleted_from)
    now = cluster.now()
    since = start_of(start, now) if start else None
    read = reading.read(cluster, subject, zone, namespace, everywhere=not name)
    around = _surroundings(cluster, read.readable, subject, read.home)
    if subject.name and read.forbidden:
        listed = events.read(cluster, read.home) or ()
        told = events.selected(listed, around.record_sets, subject, None, lambda _: False)  # no existing RecordSet
        around = replace(around, deleted=[datetime.fromisoformat(event.time) for event in told])
    question = Question(subject, now, since, deletions=bool(deleted_from))
    plans = dict(_plans(read, question, around, active_passive.read_zones(cluster, read.home)))
    if name and sum(one.is_relevant for one in plans.values()) > 1:
        leaders = claims.leaders(cluster, (one.zone for one in read.readable if one.zone), read.home)
        plans = _of_leaders(plans, leaders)
    found = _chosen(plans, read.readable, name) if name else _joined(plans)
    if not (name or zone):
        found.notes = [one for one in found.notes if not is_about_copy(one)]
    if not found.is_relevant and (read.forbidden or not read.readable):
        raise _nothing_waits(read, name)
    found.notes += list(check.notes(cluster, found, around.gone))
    if since is None and not found.is_relevant:
        hint = "It has only what dnsapi wrote, within its bounds on age and size. ACME tokens are never undone."
        passive = [note.line for note in found.notes if note.kind is Step.PASSIVE]
        explain = f"If the name is not live, see: {spell_dns('explain', name)}"
        raise CommandError(f"the history has no change of {name}", hint, *passive, explain, code=ExitCode.NO)
    if (
        deleted_from
        and zone
        and not found.is_relevant
        and found.is_complete
        and not _is_known(subject, read.readable[0], around)
    ):
        message = f"Zone {'/'.join(read.readable[0].key)} has no history and no RecordSet of namespace {deleted_from}"
        raise CommandError(message, "Check the spelling of --deleted-from.", code=ExitCode.NO)
    return found


def _plans(
    read: reading.Histories, question: Question, around: Surroundings, zones: dict[ZoneKey, Document]
) -> Iterator[tuple[ZoneKey, UndoPlan]]:
    """Yield the undo of each Zone. If all of them are printed, their manifests need different object names."""
    histories = {one.key: one for one in read.readable}
    for key in [*histories, *read.forbidden]:
        if key not in histories:
            listed = [one for one in read.own.records if claims.zone_of(one) == key]
            own = replace(around, waiting={key: listed})
            found = teams.own_plan(key, read.home, question, own, read.own.omitted.get(key, 0))
        elif question.deletions and len(histories) > 1 and not _is_known(question.subject, histories[key], around):
            continue
        else:
            found = plan(histories[key], question, around)
        if passive := active_passive.explain_passive(zones.get(key)):
            found = UndoPlan(notes=[Note(Step.PASSIVE, passive)], is_relevant=found.is_relevant)
        yield key, found
        if question.deletions:
            around = replace(around, taken=around.taken | set(map(claims.key_of, found.manifests)))


def _nothing_waits(read: reading.Histories, name: str) -> CommandError:
    zones = ", ".join(map("/".join, read.forbidden))
    unread = f"you may not read the history of Zone {zones}" if zones else "found no Zone whose history you may read"
    history = spell_dns("history", name) if name else spell_dns("history")
    of_source = "If a route, Service, Ingress or DNSEndpoint makes the record, change that object back."
    hints = (
        read.own.doubt or "If you deleted a RecordSet in the last seconds, repeat this command.",
        of_source if name else "To undo edits too, give a name or --zone.",
        f"After other changes, `{history}` shows the old values for about an hour.",
        "It reads them from Events, which cut long values.",
        "Apply them again, or revert the change in Git. The Zone's owner can undo older and larger changes too.",
    )
    return CommandError(
        f"found no waiting deletion {f'or edit of {name}' if name else f'in {read.home}'}, and {unread}", *hints
    )


def _is_known(subject: Subject, history: History, around: Surroundings) -> bool:
    own = [one for one in around.record_sets if claims.zone_of(one) == history.key]
    own += around.waiting.get(history.key, ())
    return any(map(subject.covers, history.writes())) or any(subject.has("", claims.key_of(one)) for one in own)


def _surroundings(cluster: Cluster, histories: Sequence[History], subject: Subject, own: str) -> Surroundings:
    writes = [write for one in histories for write in one.writes()]
    names = {write.key[0] for write in writes if subject.covers(write)}
    owners = (owner for one in writes if one.key[0] in names for owner in (one.record_set, one.old_record_set))
    namespaces = {key_of(owner)[0] for owner in owners if owner}
    delaying = (one.key for one in histories if one.zone is None or zone_facts.delays_deletions(one.zone))
    read = {key: ledger for key in delaying if (ledger := ledgers.readable(cluster, key))}
    delayed = {key: waiting.of(ledger) for key, ledger in read.items()}
    reserved = [one for ledger in read.values() for one in unclaimed.reserved(ledger)]
    namespaces |= {claims.key_of(one)[0] for some in delayed.values() for one in some}
    lists = {"": _record_sets(cluster, "")}
    if lists[""] is None:
        lists = {one: _record_sets(cluster, one) for one in sorted(namespaces | {one.key[0] for one in histories})}
        lists |= {} if own in lists else {own: _record_sets(cluster, own) or []}
    listed = [claim for found in lists.values() for claim in found or ()]
    unseen = {namespace for namespace, found in lists.items() if found is None}
    namespaces |= {one["metadata"]["namespace"] for one in listed}
    namespaces -= {one["metadata"]["namespace"] for one in listed if not one["metadata"].get("deletionTimestamp")}
    gone = frozenset(one for one in namespaces if _is_gone(cluster, "namespaces", ("", one), "v1"))
    missing = frozenset(one.key for one in histories if one.zone is None and _is_gone(cluster, "zones", one.key))
    return Surroundings(listed, gone, frozenset(unseen), delayed, missing, reserved)


def _record_sets(cluster: Cluster, namespace: str) -> list[Document] | None:
    try:
        return cluster.list("recordsets", namespace)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def _is_gone(cluster: Cluster, resource: str, key: tuple[str, str], group: str = DNS) -> bool:
    """Return True if an object is missing or being deleted. One that may not be read counts as existing."""
    try:
        return "deletionTimestamp" in cluster.get(resource, key[1], key[0], group)["metadata"]
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return error.status == NOT_FOUND


def _of_leaders(plans: dict[ZoneKey, UndoPlan], followers: Container[ZoneKey]) -> dict[ZoneKey, UndoPlan]:
    """Leave out the followers, unless the name has changed only there. Name those with a change of their own."""
    own = (key for key, one in plans.items() if key in followers and (one.manifests or one.deletions))
    notes = [Note(Remark.OVERRIDDEN, f"--zone {'/'.join(key)}") for key in own]
    others = {key: one for key, one in plans.items() if key not in followers and one.is_relevant}
    return {key: replace(one, notes=[*one.notes, *notes]) for key, one in others.items()} or plans


def _chosen(plans: dict[ZoneKey, UndoPlan], histories: Sequence[History], name: str) -> UndoPlan:
    """Return the plan of the one Zone in which the name has changed."""
    relevant = [key for key, one in plans.items() if one.is_relevant]
    if len(relevant) > 1:
        visibility = {one.key: zone_facts.visibility(one.zone) for one in histories if one.zone}
        lines = (f"  {'/'.join(key)}  {visibility.get(key, '')}" for key in relevant)
        raise CommandError(f"{name} has changed in {len(relevant)} Zones", "Choose one with --zone:", *lines)
    return plans[relevant[0]] if relevant else UndoPlan(notes=_joined(plans).notes)


def _joined(plans: dict[ZoneKey, UndoPlan]) -> UndoPlan:
    found = UndoPlan(is_relevant=any(one.is_relevant for one in plans.values()))
    for one in plans.values():
        found.manifests += one.manifests
        found.notes += one.notes
        found.deletions += one.deletions
    return found
