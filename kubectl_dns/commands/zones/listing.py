"""Reads Zones with the states of their records, and what a namespace may use of other Zones."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import (
    active_passive,
    followers,
    grants,
    ledgers,
    origins,
    problems,
    quotas,
    reading,
    zone_facts,
)
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.times import spell_time
from kubectl_dns.objects.zone_rules import spell_selector
from kubectl_dns.shared.problems.model import ProblemList
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.deletions.delay import DEFAULT_DELAY
from libdnsapi.api.dns.zone import AllowedRecords, NamePattern
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.dnssec import SigningState
from libdnsapi.api.status.states import CONDITIONS, State, Summary, summarise
from libdnsapi.api.status.waits import WaitCause

_SHOWN_ELSEWHERE = {WarningReason.DELETIONS_HELD, WarningReason.PAUSED}
"""Warnings that are not listed, because other status fields report them in more detail."""


@dataclass(frozen=True, slots=True)
class Rule:
    """Names and types that may be used. `namespaces` is a label selector as kubectl writes it."""

    names: NamePattern
    types: Sequence[str]
    namespaces: str = ""


@dataclass(frozen=True, slots=True)
class Grant:
    """What a namespace may use of another namespace's Zone."""

    key: ObjectKey
    domain: str
    visibility: str
    rules: Sequence[Rule]
    spec: ZoneGrantSpec
    document: Document
    """The JSON of `spec`."""
    quota: quotas.QuotaUse

    @property
    def notes(self) -> list[str]:
        """What the team should know about its names."""
        kept = self.spec.kept_record_sets
        return [grants.describe_kept_records(kept)] if kept else []

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        return self.document | {"quota": self.quota.fields} if self.quota.fields else self.document


@dataclass(frozen=True, slots=True)
class ListedZone:
    """A Zone as people see it."""

    key: ObjectKey
    domain: str
    visibility: str
    summary: Summary
    zone_class: Document
    provider: str
    name_servers: Sequence[str]
    delegated: bool | None
    """None if DNS was not asked, or could not tell."""
    deletion_delay: str | None
    """None if the Zone is not protected."""
    rules: Sequence[Rule]
    counts: Mapping[State, int]
    notices: Sequence[str]
    warnings: Mapping[str, str]
    unread: str
    """Why the provider cannot be read, or ""."""
    paused: bool
    held: int
    held_namespaces: str
    waiting: int
    quota: quotas.QuotaUse
    dnssec: zone_facts.ZoneSigning | None
    """None if its signing is not watched."""
    active_passive: Document
    role_summary: str
    following: followers.Progress | None = None
    unmanaged: int | None = None
    """None before the provider was read."""
    problems: int = 0
    """How many entries of the list of problems are in this Zone."""

    @property
    def needs_attention(self) -> bool:
        """True if the Zone is not live, has a warning or problems, holds back changes, or is behind its leader."""
        if self.summary.waits_for == WaitCause.ZONE_FULL or (self.following and self.following.is_behind):
            return True
        return self.summary.state is not State.LIVE or any(
            (self.paused, self.held, self.warnings, self.unread, self.problems)
        )

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        return {
            "domain": self.domain,
            "zone": as_reference(self.key),
            **as_reference(self.key),
            "visibility": self.visibility or None,
            "deletionDelay": self.deletion_delay,
            "state": self.summary.state.value,
            "reason": self.summary.reason,
            "message": self.summary.message,
            "class": self.zone_class,
            "nameServers": self.name_servers,
            "delegated": self.delegated,
            "dnssec": self.dnssec and self.dnssec.as_json(),
            "following": self.following and self.following.as_json(),
            "activePassive": self.active_passive or None,
            "records": {state.lower(): count for state, count in self.counts.items()},
            "notices": self.notices,
            "unmanaged": self.unmanaged,
            "problems": self.problems,
            "quotas": self.quota.fields,
        }


def read_zones(cluster: Cluster, namespace: str, *, ask: bool = False) -> list[ListedZone]:
    """Return the Zones of a namespace ("" for all), by domain. With `ask`, DNS says whether they are delegated."""
    zones = sorted(reading.list_requested(cluster, Zone, namespace), key=lambda zone: zone.spec.domain_name)
    by_key = reading.index_by_key(zones)
    counts = {key: Counter[State]() for key in by_key}
    record_sets, _ = reading.list_all_or_own_namespace(cluster, RecordSet, namespace)
    for claim in record_sets:
        if (zone := by_key.get(claim.zone_key)) and (state := _choose_counted_state(claim, zone)):
            counts[zone.key][state] += 1
    delegated = _ask_for_delegations([zone for zone in zones if not zone_facts.is_private(zone)]) if ask else {}
    ledger_reader = ledgers.LedgerReader(cluster)
    return [_describe_zone(ledger_reader, zone, counts[key], delegated.get(key)) for key, zone in by_key.items()]


def _choose_counted_state(claim: RecordSet, zone: Zone) -> State | None:
    """Return Live also if another record gives a RecordSet's values, and None for a probe that has no record."""
    state = problems.summary_of(claim, zone).state
    if state is State.LIVE or problems.has_shared_answer(claim):
        return State.LIVE
    return None if origins.only_looks(claim) else state


def with_problems(zones: Sequence[ListedZone], found: ProblemList) -> list[ListedZone]:
    """Return the Zones with the number of their problems."""
    counts = Counter(problem.zone for problem in found.items)
    return [replace(zone, problems=counts[zone.key]) for zone in zones]


def read_granted(cluster: Cluster, namespace: str) -> list[Grant]:
    """Return what the Zones of other namespaces allow a namespace, by domain."""
    allowing = grants.select_allowing(grants.read_grants(cluster, namespace) or ())
    own = reading.list_readable(cluster, RecordSet, [namespace]) if allowing else []
    found = []
    for grant in allowing:
        spec = grant.spec
        listed = Grant(
            key=spec.zone_ref.key,
            domain=spec.domain_name,
            visibility=spec.visibility or "",
            rules=_list_rules(spec.records),
            spec=spec,
            document=grant.document["spec"],
            quota=quotas.describe_grant(grant, own),
        )
        found.append(listed)
    return found


def _describe_zone(
    ledger_reader: ledgers.LedgerReader, zone: Zone, counts: Counter[State], delegated: bool | None
) -> ListedZone:
    rules: list[Rule] = []
    for allowed in zone.spec.allowed_record_sets or ():
        rules += _list_rules(allowed.records, spell_selector(allowed.namespaces.selector))
    notices = _list_notices(zone)
    if delegated is False:
        notices.append("the parent zone does not delegate to it")
    quota = quotas.QuotaUse()
    if zone.spec.quotas:
        quota = quotas.describe_zone(zone, ledger_reader.find_readable(zone.key))

    return ListedZone(
        key=zone.key,
        domain=zone.spec.domain_name,
        visibility=zone_facts.visibility(zone),
        summary=summarise(zone.document, CONDITIONS["Zone"]),
        zone_class=zone.document["spec"]["zoneClassRef"],
        provider=zone.spec.provider.name,
        name_servers=list(zone.status.name_servers or ()),
        delegated=delegated,
        deletion_delay=_spell_delay(zone),
        rules=rules,
        counts={state: counts[state] for state in State if counts[state]},
        notices=notices,
        warnings=_select_warnings(zone),
        unread=zone_facts.why_unread(zone),
        paused=zone_facts.is_paused(zone),
        held=zone_facts.held_deletions(zone),
        held_namespaces=zone_facts.sum_up_hold(zone),
        waiting=zone_facts.waiting_deletions(zone),
        quota=quota,
        dnssec=zone_facts.signing(zone),
        active_passive=_copy_role(zone),
        role_summary=active_passive.sum_up_role(zone),
        following=followers.progress(zone),
        unmanaged=None if active_passive.explain_passive(zone) else zone.status.unmanaged_record_sets,
    )


def _select_warnings(zone: Zone) -> dict[str, str]:
    return {reason: text for reason, text in zone_facts.warnings(zone).items() if reason not in _SHOWN_ELSEWHERE}


def _copy_role(zone: Zone) -> Document:
    """Return `status.activePassive` for scripts, without the token that only `activate` needs."""
    if zone.status.active_passive is None:
        return {}
    return {name: value for name, value in zone.document["status"]["activePassive"].items() if name != "token"}


def _list_rules(records: Sequence[AllowedRecords], namespaces: str = "") -> list[Rule]:
    return [Rule(entry.name, list(entry.types), namespaces) for entry in records]


def _ask_for_delegations(zones: Sequence[Zone]) -> dict[ObjectKey, bool | None]:
    from kubectl_dns.shared.installation.delegations import DELEGATED, asked  # noqa: PLC0415 — slow imports that only --dns needs

    return {zone.key: DELEGATED.get(step.result) for zone, step in zip(zones, asked(zones), strict=True)}


def _spell_delay(zone: Zone) -> str | None:
    protection = zone.spec.protection
    if protection is None:
        return None
    if protection.deletion_delay is None:
        return f"{DEFAULT_DELAY.seconds // 60}m"
    return protection.deletion_delay


def _list_notices(zone: Zone) -> list[str]:
    """Return the problems of a Zone that need attention, from its status."""
    status = zone.status
    found = [active_passive.sum_up_role(zone), _describe_following(zone)]
    if status.held_deletions:
        deletions = output.count(status.held_deletions.count, "deletion")
        ways_out = f"{spell_dns('confirm', str(zone.key))}, or {spell_dns('keep', str(zone.key))}"
        found.append(f"{deletions} held{zone_facts.why_held(zone)}: {ways_out}")
    elif status.waiting_deletions:
        found.append(f"{output.count(status.waiting_deletions.count, 'deletion')} waiting")
    found.append(zone_facts.why_full(zone).removesuffix("."))
    if status.paused:
        found.append(f"paused since {spell_time(status.paused.since)}")
    if status.dnssec and status.dnssec.state not in {SigningState.READY, SigningState.UNSIGNED}:
        found.append(f"DNSSEC {status.dnssec.state}")
    for warning in status.warnings or ():
        if warning.reason not in _SHOWN_ELSEWHERE:
            found.append(warning.reason)
    return [notice for notice in found if notice]


def _describe_following(zone: Zone) -> str:
    """Say how far a follower is. A Zone that has stopped following keeps that status for a while."""
    if progress := followers.progress(zone):
        return progress.headline
    last = zone.status.following
    if last is None:
        return ""
    until = f" until {spell_time(last.until)}" if last.until else ""
    return f"{last.state}{until}, and edits are no longer copied"
