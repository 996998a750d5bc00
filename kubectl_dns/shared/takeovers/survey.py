"""Reads what can be taken over in all Zones, once the controllers have compared them with their providers."""

import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import claims, ledgers, reading, rivals, zone_facts
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.comparing import has_role
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.other_types import sort_other_types
from kubectl_dns.shared.takeovers.over_quota import QuotaSurvey, survey_quotas
from kubectl_dns.shared.takeovers.scope import EVERYTHING, Scope
from kubectl_dns.shared.takeovers.takeovers import Takeover, summarise_row
from kubectl_dns.terminal import output
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.states import CONDITIONS, State, Summary, summarise
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.rules.zones.active_passive import is_own_name

PAUSE_SECONDS = 2.0
OPEN_LOOKS = 5
"""For so many looks, new RecordSets and other changes prolong a wait. Teams may keep applying for ever."""
_ZONE_IS_LATE = {Reason.ZONE_NOT_RESOLVED, Reason.ZONE_NOT_ACCEPTED}
_Undecided = Mapping[ObjectKey, set[ObjectKey]]
"""For each live Zone, the RecordSets that have no result yet."""


@dataclass(frozen=True, slots=True)
class Survey:
    """One look at the cluster."""

    listed: list[Takeover]
    uncompared: frozenset[ObjectKey]
    obstacles: Mapping[ObjectKey, Sequence[str]]
    """Why a Zone is not live, and the conflicts at the provider that no confirmation ends."""
    sees_all: bool
    """False if the RecordSets of other namespaces may not be read, so that rivals can be missing."""
    staying: Mapping[ObjectKey, Sequence[Note]] = field(default_factory=dict)
    """The records of other types at wanted names that no row removes, each with the cause."""
    with_roles: frozenset[ObjectKey] = frozenset()
    """The Zones with spec.activePassive."""
    quotas: QuotaSurvey = field(default_factory=QuotaSurvey)
    superseded: Mapping[ObjectKey, str] = field(default_factory=dict)
    """The Zones without spec.activePassive whose zone another cluster publishes, each with its warning."""

    def keep_staying_at(self, rows: Sequence[Takeover]) -> Survey:
        """Return a copy with only those records of other types that stay at the names of these rows."""
        places = {(takeover.zone, takeover.name) for takeover in rows}
        staying = {}
        for key, notes in self.staying.items():
            if own := [note for note in notes if (key, note.name) in places]:
                staying[key] = own
        return replace(self, staying=staying)


@dataclass(slots=True)
class _AwaitedRecordSets:
    """The RecordSets whose results are worth a wait. Each Zone adds new ones only in its first `OPEN_LOOKS`."""

    owners: set[ObjectKey] = field(default_factory=set)
    busy_looks: Counter[ObjectKey] = field(default_factory=Counter)

    def note_look(self, undecided: _Undecided) -> set[ObjectKey]:
        """Take in one look, and return the Zones that still have an awaited RecordSet."""
        still_undecided: set[ObjectKey] = set()
        for key, owners in undecided.items():
            still_undecided |= owners
            self.busy_looks[key] += 1
            if self.busy_looks[key] <= OPEN_LOOKS:
                self.owners |= owners
        # A RecordSet that had its result once is not awaited again after an edit.
        self.owners &= still_undecided
        return {key for key, owners in undecided.items() if owners & self.owners}


class _ZoneStates(NamedTuple):
    """The Zones of one look, by what their own status says."""

    live: set[ObjectKey]
    pending: set[ObjectKey]
    obstacles: dict[ObjectKey, list[str]]


def await_survey(
    cluster: Cluster,
    namespace: str,
    patience: float,
    is_enough: Callable[[Survey], bool],
    *,
    replaces: bool = False,
    scope: Scope = EVERYTHING,
) -> Survey:
    """Look until everything is compared, or the result `is_enough`. New objects are refused for a moment."""
    until = time.monotonic() + patience
    cluster = PatientCluster(cluster, until)
    awaited = _AwaitedRecordSets()
    last = None
    is_announced = False
    compared_looks = 0
    while True:
        found, undecided = _read_survey(cluster, namespace, scope, replaces=replaces)
        busy_zones = awaited.note_look(undecided)
        found = replace(found, uncompared=found.uncompared | busy_zones)

        if not found.uncompared:
            compared_looks += 1
            is_empty = not found.listed and not found.obstacles
            is_stable = found == last
            has_looked_enough = compared_looks >= OPEN_LOOKS
            if is_empty or is_stable or has_looked_enough:
                return found
        if is_enough(found) or time.monotonic() >= until:
            return found

        if found.uncompared and not is_announced:
            output.say("Waiting until the controllers have compared all Zones with their providers...")
            is_announced = True
        last = found
        time.sleep(PAUSE_SECONDS)


def _read_survey(cluster: Cluster, namespace: str, scope: Scope, *, replaces: bool) -> tuple[Survey, _Undecided]:
    """Return one look, and the RecordSets that have no result yet."""
    listed = reading.list_requested(cluster, Zone, namespace)
    zones = {zone.key: zone for zone in listed if not zone.metadata.deleting and scope.has_zone(zone.key)}
    found = [ledger for ledger in ledgers.read_ledgers(cluster, namespace) if ledger.key in zones]
    visible, sees_all = reading.list_all_or_own_namespace(cluster, RecordSet, namespace)
    record_sets = scope.select_record_sets(found, visible)
    found = [scope.narrow_ledger(ledger, record_sets) for ledger in found]

    published = [ledger.select(partial(_is_published, zones[ledger.key])) for ledger in found]
    replacing, staying = sort_other_types(cluster, zones, published, replaces=replaces)
    offers = takeovers.list_takeovers(published, visible, replacing)  # a rival may be outside the scope
    offers = [offer for offer in offers if not offer.is_preview and scope.has_takeover(offer)]

    states = _sort_zones(zones, offers)
    live_ledgers = [ledger for ledger in found if ledger.key in states.live]
    quotas = survey_quotas(zones, live_ledgers, record_sets, sees_all=sees_all)
    obstacles = states.obstacles | _find_conflicts(published, states.live)
    undecided = _find_undecided(found, record_sets, states.live)
    for claim, text in _list_reserved_out(live_ledgers, record_sets):
        obstacles.setdefault(claim.zone_key, []).append(text)
        undecided[claim.zone_key].discard(claim.key)

    survey = Survey(
        listed=offers,
        uncompared=frozenset(states.pending | quotas.pending),
        obstacles=obstacles,
        sees_all=sees_all,
        staying=staying,
        with_roles=frozenset(key for key, zone in zones.items() if zone.spec.active_passive is not None),
        quotas=quotas,
        superseded=_find_superseded(zones),
    )
    return survey, {key: owners for key, owners in undecided.items() if owners}


def _sort_zones(zones: Mapping[ObjectKey, Zone], offers: Sequence[Takeover]) -> _ZoneStates:
    """Sort the Zones by their status. One that is not live is an obstacle, unless its zone can be taken over."""
    offered_zones = {offer.zone for offer in offers if offer.owner is None}
    states = _ZoneStates(live=set(), pending=set(), obstacles={})
    for key, zone in zones.items():
        summary = summarise(zone.document, CONDITIONS["Zone"])
        if summary.state is State.LIVE or _is_under_way(summary):
            states.live.add(key)
        elif key not in offered_zones:
            states.obstacles[key] = [f"{summary.state}: {summary.message}"]
            if summary.state is State.PENDING:
                states.pending.add(key)
    return states


def _find_conflicts(published: Sequence[Ledger], live: set[ObjectKey]) -> dict[ObjectKey, list[str]]:
    """Return the conflicts that no confirmation ends, for each live Zone that has some."""
    conflicts = {}
    for ledger in published:
        if ledger.key not in live:
            continue
        if described := list(_describe_conflicts(ledger)):
            conflicts[ledger.key] = described
    return conflicts


def _find_superseded(zones: Mapping[ObjectKey, Zone]) -> dict[ObjectKey, str]:
    warnings = {}
    for key, zone in zones.items():
        if warning := zone_facts.find_other_active(zone):
            warnings[key] = warning
    return warnings


def _find_undecided(
    found: Sequence[Ledger], record_sets: Sequence[RecordSet], live: set[ObjectKey]
) -> defaultdict[ObjectKey, set[ObjectKey]]:
    live_ledgers = [ledger for ledger in found if ledger.key in live]
    undecided = defaultdict[ObjectKey, set[ObjectKey]](set)
    for key, owner in _list_new_items(live_ledgers):
        undecided[key].add(owner)
    for key, owner in _list_new_claims(found, record_sets):
        if key in live:
            undecided[key].add(owner)
    return undecided


def _is_published(zone: Zone, row: Row) -> bool:
    """Return False for an item that only an activation can publish. The preview of a refused one shows no role."""
    if not takeovers.is_over_quota(row.item):
        return summarise_row(row).state is not State.PASSIVE
    return not has_role(zone, Role.PASSIVE) or has_own_name(zone, row.item.name)


def has_own_name(zone: Zone, name: str) -> bool:
    """Return True if a relative name is among a Zone's `ownNames`."""
    settings = zone.spec.active_passive
    return settings is not None and is_own_name(settings.own_names, name)


def _is_under_way(summary: Summary) -> bool:
    """Return True if the comparison is over, and a change follows. In a pause, that can take any time."""
    return summary.reason == Reason.PROVIDER_CHANGE_PENDING


def _list_new_items(found: Sequence[Ledger]) -> Iterator[tuple[ObjectKey, ObjectKey]]:
    """Yield the Zone and the RecordSet of each item that has no mark and is not decided yet."""
    for ledger in found:
        for row in ledger.rows():
            if takeovers.has_state(row) or not takeovers.is_wanted(row.item):
                continue
            summary = summarise_row(row)
            if summary.state is State.PENDING and not _is_under_way(summary):
                yield ledger.key, row.item.key


def _list_new_claims(
    found: Sequence[Ledger], record_sets: Sequence[RecordSet]
) -> Iterator[tuple[ObjectKey, ObjectKey]]:
    """Yield the Zone and the key of each RecordSet that core has neither put into the ledger nor refused."""
    placed: set[ObjectKey] = set()
    for ledger in found:
        placed.update(item.key for item in ledger.items())

    for claim in record_sets:
        if claim.key in placed or claims.has_no_ds(claim):
            continue
        summary = summarise(claim.document)
        if summary.state is State.PENDING or summary.reason in _ZONE_IS_LATE:
            yield claim.zone_key, claim.key


def _list_reserved_out(found: Sequence[Ledger], record_sets: Sequence[RecordSet]) -> Iterator[tuple[RecordSet, str]]:
    """Yield each RecordSet whose name is reserved for a missing one, with its line. Only a person ends that wait."""
    domains: dict[RecordPlace, Mapping[ObjectKey, str]] = {}
    for ledger in found:
        for item in ledger.items():
            if (item.reserved or item.kept or item.orphaned) and not item.is_leaving:
                domains[RecordPlace(ledger.key, item.name)] = ledger.domains

    for claim in record_sets:
        place = rivals.place(claim)
        if place not in domains or claims.has_name(claim):
            continue
        record = claims.describe_record(claim, domains[place])
        if record.summary.reason == Reason.OWNER_STATE_NOT_RESOLVED:
            yield claim, f"{record.name}  {record.title}  {record.owner}: {record.summary.message}"


def _describe_conflicts(ledger: Ledger) -> Iterator[str]:
    offered_names = {row.item.name for row in ledger.rows() if row.entry.adoptable is not None}
    for row in ledger.rows():
        summary = summarise_row(row)
        # Such a record follows the takeover of its name's other address.
        if summary.waits_for == WaitCause.UNMANAGED_ADDRESS and row.item.name in offered_names:
            continue
        if summary.state is State.CONFLICT and row.entry.adoptable is None and takeovers.is_wanted(row.item):
            record = claims.describe_record(ledger.as_claim(row), ledger.domains)
            yield f"{record.name}  {record.title}  {record.owner}: {summary.message}"
