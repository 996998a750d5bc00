"""Finds out how far core is with the RecordSets that a quota refuses, and whose record may exist.

Core gives these a preview item with `overQuota`. From then on they are listed and confirmed like all others.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, followers
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.takeovers.comparing import compare_zones
from kubectl_dns.shared.takeovers.takeovers import Takeover, is_over_quota, summary_of, zone_status
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, ExitCode, RequestError
from libdnsapi.api._active_passive import Role
from libdnsapi.api.states import CONDITIONS, State, summarise
from libdnsapi.dns._unmanaged_filter import may_meet_record
from libdnsapi.dns.exclusions import dns_excludes

PENDING = "the RecordSets that its quotas refuse are not compared with the provider yet. Run the command again later."


@dataclass(frozen=True, slots=True)
class QuotaSurvey:
    """The refused RecordSets that are in no list of takeovers."""

    pending: frozenset[ZoneKey] = frozenset()
    """The Zones in which some may have a record, and have no result yet."""
    blocked: frozenset[ZoneKey] = frozenset()
    """The Zones in which some meet a record that no confirmation takes over."""
    without_record: Mapping[ZoneKey, int] = field(default_factory=dict, compare=False)
    """How many of each Zone have nothing to take over. A flood must not keep a command from ending."""


def compare_zones_with_refusals(cluster: Cluster, namespace: str, patience: float) -> ExitCode:
    """Have these Zones read again. A refused RecordSet causes no read, so its record may be newer than the last."""
    keys = []
    for zone in claims.requested(cluster, "zones", namespace):
        if zone["spec"].get("quotas") and summarise(zone, CONDITIONS["Zone"]).state is State.LIVE:
            keys.append(claims.key_of(zone))
    if not keys:
        return ExitCode.DONE

    record_sets, sees_all = claims.widest(cluster, "recordsets", namespace)
    if sees_all:
        with_refusals = {claims.zone_of(claim) for claim in record_sets if _is_refused(claim)}
        keys = [key for key in keys if key in with_refusals]
    try:
        failures = compare_zones(cluster, keys, patience)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        failures = dict.fromkeys(keys, "you may not edit it, so it was not compared.")
    for key, cause in failures.items():
        output.say(f"Zone {'/'.join(key)} may have more records for RecordSets that its quotas refuse: {cause}")
    return ExitCode.NO if failures else ExitCode.DONE


def await_copies(cluster: Cluster, namespace: str, taken: Iterable[Takeover], patience: float) -> ExitCode:
    """Wait until the followers have met the RecordSets that a takeover has let in. Those had no copies before."""
    leaders = {takeover.zone for takeover in taken if takeover.is_over_quota}
    if not leaders:
        return ExitCode.DONE
    keys = [claims.key_of(zone) for zone in cluster.list("zones", namespace) if followers.leader_of(zone) in leaders]
    failures = compare_zones(cluster, keys, patience)
    for key, cause in failures.items():
        output.say(f"The follower {'/'.join(key)} may still have the old records: {cause}")
    return ExitCode.NO if failures else ExitCode.DONE


def survey_quotas(
    zones: Mapping[ZoneKey, Document], found: Iterable[Ledger], record_sets: Iterable[Document], *, sees_all: bool
) -> QuotaSurvey:
    """Return the state of these ledgers' refused RecordSets."""
    limited = [ledger for ledger in found if zones[ledger.key]["spec"].get("quotas")]
    refused: dict[ZoneKey, list[Document]] = {ledger.key: [] for ledger in limited}
    for claim in record_sets:
        if claims.zone_of(claim) in refused and _is_refused(claim):
            refused[claims.zone_of(claim)].append(claim)

    pending = set()
    blocked = set()
    without_record = Counter[ZoneKey]()
    for ledger in limited:
        status = zone_status(ledger)
        is_passive = status.get("activePassive", {}).get("role") == Role.PASSIVE  # `activate` reports its conflicts
        awaits_filter = bool(status.get("unmanagedRecordSets")) and "unmanagedFilter" not in status
        if awaits_filter and (refused[ledger.key] or not sees_all):
            pending.add(ledger.key)
        for claim in _list_outside(ledger, refused[ledger.key]):
            if _may_have_record(ledger, claim):
                pending.add(ledger.key)
            else:
                without_record[ledger.key] += 1
        for item, entry in ledger.pairs():
            if not is_over_quota(item):
                continue
            state = summary_of(item, entry).state
            if state is State.PENDING:
                pending.add(ledger.key)
            elif state is State.CONFLICT and "adoptable" not in entry and not is_passive:
                blocked.add(ledger.key)
    return QuotaSurvey(frozenset(pending), frozenset(blocked), without_record)


def tell_of_refusals(surveyed: QuotaSurvey, *, is_fresh: bool) -> None:
    """Say how many RecordSets stay refused. `is_fresh`: this command has had their Zones compared."""
    for key, number in sorted(surveyed.without_record.items()):
        zone = "/".join(key)
        refused = f"Zone {zone}: {output.count(number, 'RecordSet waits', 'RecordSets wait')} for a quota"
        if is_fresh:
            output.say(f"{refused}, with no record to take over.")
        else:
            again = spell_dns("reconcile", zone)
            output.say(f"{refused}, with no record to take over at the last comparison. To compare now: {again}")


def _is_refused(claim: Document) -> bool:
    is_leaving = "deletionTimestamp" in claim["metadata"]
    return bool(claims.read_quota_refusal(claim)) and not (is_leaving or claims.has_tokens(claim))


def _list_outside(ledger: Ledger, refused: Sequence[Document]) -> list[Document]:
    """Return those for which no item stands. Of several that want the same record, core compares only one."""
    if not refused:
        return []
    types_at: dict[str, set[str]] = {}
    for item, _ in ledger.pairs():
        types_at.setdefault(item["name"], set()).add(item["type"])
    outside = []
    for claim in refused:
        type_ = claim["spec"]["type"]
        if not any(other == type_ or dns_excludes(other, type_) for other in types_at.get(claim["spec"]["name"], ())):
            outside.append(claim)
    return outside


def _may_have_record(ledger: Ledger, claim: Document) -> bool:
    stored = zone_status(ledger).get("unmanagedFilter", "")
    return may_meet_record(stored, ledger.unit["metadata"]["uid"], claim["spec"]["name"], claim["spec"]["type"])
