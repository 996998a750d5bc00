"""Finds out how far core is with the RecordSets that a quota refuses, and whose record may exist.

Core gives these a preview item with `overQuota`. From then on they are listed and confirmed like all others.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.takeovers.comparing import compare_zones
from kubectl_dns.shared.takeovers.scope import Scope
from kubectl_dns.shared.takeovers.takeovers import (
    Takeover,
    is_over_quota,
    summarise_row,
    wants_same_record,
    zone_status,
)
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, ExitCode, RequestError
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.states import CONDITIONS, State, summarise
from libdnsapi.rules.ownership.unmanaged_filter import may_meet_record

PENDING = "the RecordSets that its quotas refuse are not compared with the provider yet. Run the command again later."


@dataclass(frozen=True, slots=True)
class QuotaSurvey:
    """The refused RecordSets that are in no list of takeovers."""

    pending: frozenset[ObjectKey] = frozenset()
    """The Zones in which some may have a record, and have no result yet."""
    blocked: frozenset[ObjectKey] = frozenset()
    """The Zones in which some meet a record that no confirmation takes over."""
    without_record: Mapping[ObjectKey, int] = field(default_factory=dict, compare=False)
    """How many of each Zone have nothing to take over. A flood must not keep a command from ending."""


def compare_zones_with_refusals(cluster: Cluster, namespace: str, scope: Scope, patience: float) -> ExitCode:
    """Have these Zones read again. A refused RecordSet causes no read, so its record may be newer than the last."""
    keys = []
    for zone in reading.list_requested(cluster, Zone, namespace):
        is_limited = bool(zone.spec.quotas) and scope.has_zone(zone.key)
        if is_limited and summarise(zone.document, CONDITIONS["Zone"]).state is State.LIVE:
            keys.append(zone.key)
    if not keys:
        return ExitCode.DONE

    record_sets, sees_all = reading.list_all_or_own_namespace(cluster, RecordSet, namespace)
    if sees_all:
        with_refusals = {claim.zone_key for claim in record_sets if _is_refused(claim)}
        keys = [key for key in keys if key in with_refusals]
    try:
        failures = compare_zones(cluster, keys, patience)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        failures = dict.fromkeys(keys, "you may not edit it, so it was not compared.")
    for key, cause in failures.items():
        output.say(f"Zone {key} may have more records for RecordSets that its quotas refuse: {cause}")
    return ExitCode.NO if failures else ExitCode.DONE


def await_copies(cluster: Cluster, namespace: str, taken: Iterable[Takeover], patience: float) -> ExitCode:
    """Wait until the followers have met the RecordSets that a takeover has let in. Those had no copies before."""
    leaders = {takeover.zone for takeover in taken if takeover.is_over_quota}
    if not leaders:
        return ExitCode.DONE
    keys = [zone.key for zone in reading.list_objects(cluster, Zone, namespace) if zone.leader_key in leaders]
    failures = compare_zones(cluster, keys, patience)
    for key, cause in failures.items():
        output.say(f"The follower {key} may still have the old records: {cause}")
    return ExitCode.NO if failures else ExitCode.DONE


def survey_quotas(
    zones: Mapping[ObjectKey, Zone], found: Iterable[Ledger], record_sets: Iterable[RecordSet], *, sees_all: bool
) -> QuotaSurvey:
    """Return the state of these ledgers' refused RecordSets."""
    limited = [ledger for ledger in found if zones[ledger.key].spec.quotas]
    refused: dict[ObjectKey, list[RecordSet]] = {ledger.key: [] for ledger in limited}
    for claim in record_sets:
        if claim.zone_key in refused and _is_refused(claim):
            refused[claim.zone_key].append(claim)

    pending = set()
    blocked = set()
    without_record = Counter[ObjectKey]()
    for ledger in limited:
        may_have_refusals = bool(refused[ledger.key]) or not sees_all
        if (may_have_refusals and _awaits_filter(ledger)) or _has_pending_preview(ledger):
            pending.add(ledger.key)
        if _has_blocked_preview(ledger):
            blocked.add(ledger.key)
        for claim in _list_outside(ledger, refused[ledger.key]):
            if _may_have_record(ledger, claim):
                pending.add(ledger.key)
            else:
                without_record[ledger.key] += 1
    return QuotaSurvey(frozenset(pending), frozenset(blocked), without_record)


def _awaits_filter(ledger: Ledger) -> bool:
    """Return True if a zone has unmanaged records, and core cannot tell yet which refused RecordSets meet one."""
    status = zone_status(ledger)
    return bool(status.unmanaged_record_sets) and status.unmanaged_filter is None


def _has_pending_preview(ledger: Ledger) -> bool:
    return any(summarise_row(row).state is State.PENDING for row in ledger.rows() if is_over_quota(row.item))


def _has_blocked_preview(ledger: Ledger) -> bool:
    """Return True if a refused RecordSet meets a record that no confirmation takes over."""
    role = zone_status(ledger).active_passive
    if role is not None and role.role == Role.PASSIVE:
        return False  # `activate` reports its conflicts
    for row in ledger.rows():
        if is_over_quota(row.item) and row.entry.adoptable is None and summarise_row(row).state is State.CONFLICT:
            return True
    return False


def tell_of_refusals(surveyed: QuotaSurvey, *, is_fresh: bool) -> None:
    """Say how many RecordSets stay refused. `is_fresh`: this command has had their Zones compared."""
    for key, number in sorted(surveyed.without_record.items()):
        refused = f"Zone {key}: {output.count(number, 'RecordSet waits', 'RecordSets wait')} for a quota"
        if is_fresh:
            output.say(f"{refused}, with no record to take over.")
        else:
            again = spell_dns("reconcile", str(key))
            output.say(f"{refused}, with no record to take over at the last comparison. To compare now: {again}")


def _is_refused(claim: RecordSet) -> bool:
    return bool(claims.read_quota_refusal(claim)) and not (claim.metadata.deleting or claims.has_tokens(claim))


def _list_outside(ledger: Ledger, refused: Sequence[RecordSet]) -> list[RecordSet]:
    """Return those for which no item stands. Of several that want the same record, core compares only one."""
    if not refused:
        return []
    items_at = defaultdict[str, list[RecordSetItem]](list)
    for item in ledger.items():
        items_at[item.name].append(item)
    outside = []
    for claim in refused:
        items = items_at.get(claim.spec.name, ())
        if not any(item.key == claim.key or wants_same_record(claim, item) for item in items):
            outside.append(claim)
    return outside


def _may_have_record(ledger: Ledger, claim: RecordSet) -> bool:
    stored = zone_status(ledger).unmanaged_filter or ""
    lookup = stored, ledger.unit.metadata.uid, claim.spec.name, claim.spec.type
    if may_meet_record(*lookup, claim.spec.set_identifier or ""):
        return True
    # Core compares only the first member of a routing group with a record set that it would replace.
    if not claim.spec.set_identifier or not may_meet_record(*lookup):
        return False
    return not any(item.name == claim.spec.name and item.type == claim.spec.type for item in ledger.items())
