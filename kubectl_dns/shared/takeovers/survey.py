"""Reads what can be taken over in all Zones, once the controllers have compared them with their providers."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive, claims, ledgers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.other_types import sort_other_types
from kubectl_dns.shared.takeovers.over_quota import QuotaSurvey, survey_quotas
from kubectl_dns.shared.takeovers.takeovers import Takeover, summary_of
from kubectl_dns.terminal import output
from libdnsapi.api._active_passive import Role
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import CONDITIONS, State, Summary, summarise
from libdnsapi.dns.patterns import matches_fully

PAUSE_SECONDS = 2.0
_ZONE_IS_LATE = {Reason.ZONE_NOT_RESOLVED, Reason.ZONE_NOT_ACCEPTED}


@dataclass(frozen=True, slots=True)
class Survey:
    """One look at the cluster."""

    listed: list[Takeover]
    uncompared: frozenset[ZoneKey]
    obstacles: Mapping[ZoneKey, Sequence[str]]
    """Why a Zone is not live, and the conflicts at the provider that no confirmation ends."""
    sees_all: bool
    """False if the RecordSets of other namespaces may not be read, so that rivals can be missing."""
    staying: Mapping[ZoneKey, Sequence[str]] = field(default_factory=dict)
    """The records of other types at wanted names that no row removes, each with the cause."""
    with_roles: frozenset[ZoneKey] = frozenset()
    """The Zones with spec.activePassive."""
    quotas: QuotaSurvey = field(default_factory=QuotaSurvey)


def settled(
    cluster: Cluster, namespace: str, patience: float, is_enough: Callable[[Survey], bool], *, replaces: bool = False
) -> Survey:
    """Look until everything is compared, or the result `is_enough`. New objects are refused for a moment."""
    until, last, is_said = time.monotonic() + patience, None, False
    while True:
        found = _look(cluster, namespace, replaces=replaces)
        is_calm = found == last or not (found.listed or found.obstacles)
        if (is_calm and not found.uncompared) or is_enough(found) or time.monotonic() >= until:
            return found
        if found.uncompared and not is_said:
            output.say("Waiting until the controllers have compared all Zones with their providers...")
        last, is_said = found, is_said or bool(found.uncompared)
        time.sleep(PAUSE_SECONDS)


def _look(cluster: Cluster, namespace: str, *, replaces: bool) -> Survey:
    listed = claims.requested(cluster, "zones", namespace)
    zones = {claims.key_of(one): one for one in listed if "deletionTimestamp" not in one["metadata"]}
    found = [one for one in ledgers.read(cluster, namespace) if one.key in zones]
    record_sets, sees_all = claims.widest(cluster, "recordsets", namespace)
    published = [ledger.select(partial(_is_published, zones[ledger.key])) for ledger in found]
    replacing, staying = sort_other_types(cluster, zones, published, replaces=replaces)
    offers = [one for one in takeovers.in_ledgers(published, record_sets, replacing) if not one.is_preview]
    states = {key: summarise(zone, CONDITIONS["Zone"]) for key, zone in zones.items()}
    offered = {one.zone for one in offers if one.owner is None}
    live = {key for key, said in states.items() if said.state is State.LIVE or _is_under_way(said)}
    uncompared = {key for key, said in states.items() if said.state is State.PENDING} - live - offered
    uncompared |= live & {*_with_new_items(found), *_with_new_claims(found, record_sets)}
    quotas = survey_quotas(zones, [one for one in found if one.key in live], record_sets, sees_all=sees_all)
    uncompared |= quotas.pending
    obstacles = {key: [f"{states[key].state}: {states[key].message}"] for key in zones.keys() - live - offered}
    obstacles |= {one.key: said for one in published if one.key in live and (said := [*_conflicts(one)])}
    with_roles = frozenset(key for key, zone in zones.items() if "activePassive" in zone["spec"])
    return Survey(offers, frozenset(uncompared), obstacles, sees_all, staying, with_roles, quotas)


def _is_published(zone: Document, item: Document, entry: Document) -> bool:
    """Return False for an item that only an activation can publish. The preview of a refused one shows no role."""
    if not takeovers.is_over_quota(item):
        return summary_of(item, entry).state is not State.PASSIVE
    if active_passive.read_role(zone).get("role") != Role.PASSIVE:
        return True
    return matches_fully(zone["spec"].get("activePassive", {}).get("ownNames", ""), item["name"])


def _is_under_way(said: Summary) -> bool:
    """Return True if the comparison is over, and a change follows. In a pause, that can take any time."""
    return said.reason == Reason.PROVIDER_CHANGE_PENDING


def _with_new_items(found: Sequence[Ledger]) -> Iterator[ZoneKey]:
    """Yield the Zones in which a record set without a mark is not decided yet."""
    for ledger in found:
        new = ((item, entry) for item, entry in ledger.pairs() if not (entry.get("provider") or {}).get("state"))
        said = (summary_of(item, entry) for item, entry in new if takeovers.is_wanted(item))
        if any(one.state is State.PENDING and not _is_under_way(one) for one in said):
            yield ledger.key


def _with_new_claims(found: Sequence[Ledger], record_sets: Sequence[Document]) -> Iterator[ZoneKey]:
    """Yield the Zones of RecordSets that core has neither put into the ledger nor refused."""
    placed = {ledgers.owner(item) for ledger in found for item, _ in ledger.pairs()}
    for claim in (one for one in record_sets if claims.key_of(one) not in placed and not claims.has_no_ds(one)):
        said = summarise(claim)
        if said.state is State.PENDING or said.reason in _ZONE_IS_LATE:
            yield claims.zone_of(claim)


def _conflicts(ledger: Ledger) -> Iterator[str]:
    for item, entry in ledger.pairs():
        said = summary_of(item, entry)
        if said.state is State.CONFLICT and "adoptable" not in entry and takeovers.is_wanted(item):
            record = claims.record(ledger.as_claim(item), ledger.domains)
            yield f"{record.name}  {record.title}  {'/'.join(record.owner)}: {said.message}"
