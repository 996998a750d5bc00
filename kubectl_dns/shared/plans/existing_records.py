"""Warns about new names that already resolve. Most likely somebody else's record exists there."""

from collections.abc import Container, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from kubectl_dns.objects import active_passive, claims
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, record
from kubectl_dns.shared.plans.context import PlanContext
from libdnsapi.api.meta import ObjectKey

AT_ONCE = 8


def add_answer_notes(
    changes: Sequence[PlannedChange],
    domains: Mapping[ObjectKey, str],
    servers: Mapping[ObjectKey, Sequence[str]],
    context: PlanContext,
) -> list[PlannedChange]:
    """Return the changes with a note if the first name server of the Zone answers for a new record set."""
    inheriting = {key for key in servers if active_passive.may_have_receipts(context.zone(key))}
    explained = set()
    for change in changes:
        if change.action is PlannedAction.CREATE and _has_predecessor(change, context):
            explained.add(change.key)

    def check(change: PlannedChange) -> PlannedChange:
        return change if change.key in explained else _ask_name_server(change, domains, servers, inheriting)

    with ThreadPoolExecutor(AT_ONCE) as pool:
        return list(pool.map(check, changes))


def _has_predecessor(change: PlannedChange, context: PlanContext) -> bool:
    """Return True if the answer comes from a RecordSet: another member of its group, or one that it replaces."""
    place = change.place
    if place is None:
        return False
    waiting = [claim for claim in context.waiting(place.zone) if claim.spec.name == place.name]
    stored = context.record_sets(place.zone, place.name, change.key.namespace)
    return any(claim.spec.type == place.type and claims.has_name(claim) for claim in (*stored, *waiting))


def _ask_name_server(
    change: PlannedChange,
    domains: Mapping[ObjectKey, str],
    servers: Mapping[ObjectKey, Sequence[str]],
    inheriting: Container[ObjectKey],
) -> PlannedChange:
    if change.place is None or change.action is not PlannedAction.CREATE or change.is_refused or change.is_passive:
        return change
    if change.new_record_set is None or change.new_record_set.spec.adoption is not None:
        return change
    zone = change.place.zone
    _, after = record(change, domains)
    if after is None or zone not in domains or not servers.get(zone):
        return change

    server = servers[zone][0]
    answer = dns_queries.ask(server, after)
    if not answer.values:
        return change
    harmless = "a wildcard, or this namespace's record from before a rebuild" if zone in inheriting else "a wildcard"
    message = (
        f"{server} already answers {', '.join(answer.values)}. Unless this is {harmless}, somebody else's record "
        "exists: take it over with spec.adoption, or delete it at the provider"
    )
    if after.set_identifier:
        message += ". A member can join the members of others only in a shared zone"
    return replace(change, notes=(*change.notes, message))
