"""Warns about new names that already resolve. Most likely somebody else's record exists there."""

from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict, record
from kubectl_dns.shared.plans.surroundings import Surroundings

AT_ONCE = 8


def noted(
    changes: Sequence[PlannedChange],
    domains: Mapping[ZoneKey, str],
    servers: Mapping[ZoneKey, Sequence[str]],
    around: Surroundings,
) -> list[PlannedChange]:
    """Return the changes with a note if the first name server of the Zone answers for a new record set."""
    known = {one.key for one in changes if one.action is PlannedAction.CREATE and _has_predecessor(one, around)}
    with ThreadPoolExecutor(AT_ONCE) as pool:
        return list(pool.map(lambda one: one if one.key in known else _noted(one, domains, servers), changes))


def _has_predecessor(change: PlannedChange, around: Surroundings) -> bool:
    """Return True if the answer comes from a RecordSet: another member of its group, or one that it replaces."""
    if change.place is None:
        return False
    zone, name, type_ = change.place
    waiting = (one for one in around.waiting(zone) if one["spec"]["name"] == name)
    stored = (*around.record_sets(zone, name, change.key[1]), *waiting)
    return any(one["spec"]["type"] == type_ and claims.has_name(one) for one in stored)


def _noted(
    change: PlannedChange, domains: Mapping[ZoneKey, str], servers: Mapping[ZoneKey, Sequence[str]]
) -> PlannedChange:
    if change.place is None or change.action is not PlannedAction.CREATE or change.verdict is PlanVerdict.REFUSED:
        return change
    named = () if change.is_passive else servers.get(change.place[0])
    _, after = record(change, domains)
    if not named or after is None or change.place[0] not in domains or "adoption" in (change.after or {}):
        return change
    answer = dns_queries.ask(named[0], after)
    if not answer.values:
        return change
    message = (
        f"{named[0]} already answers {', '.join(answer.values)}. Unless this is a wildcard, somebody else's record "
        "exists: take it over with spec.adoption, or delete it at the provider"
    )
    if after.set_identifier:
        message += ". A member can join the members of others only in a shared zone"
    return replace(change, notes=(*change.notes, message))
