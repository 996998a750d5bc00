"""Reads Zones with the states of their records, and what a namespace may use of other Zones."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive as roles
from kubectl_dns.objects import claims, followers, grants, inventory, ledgers, problems, quotas, zone_facts
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.problems.model import ProblemList
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._deletion_delay import DEFAULT_DELAY
from libdnsapi.api._dnssec import SigningState
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import CONDITIONS, State, Summary, summarise

_TOLD = {WarningReason.DELETIONS_HELD, WarningReason.PAUSED}
"""Warnings that are not listed, because other status fields report them in more detail."""

_SELECTS = {"In": "{} in ({})", "NotIn": "{} notin ({})", "Exists": "{}", "DoesNotExist": "!{}"}


@dataclass(frozen=True, slots=True)
class Rule:
    """Names and types that may be used. `namespaces` is a label selector as kubectl writes it."""

    pattern: str
    types: Sequence[str]
    namespaces: str = ""


@dataclass(frozen=True, slots=True)
class Grant:
    """What a namespace may use of another namespace's Zone. `spec` is the ZoneGrant's, for scripts."""

    key: ZoneKey
    domain: str
    visibility: str
    rules: Sequence[Rule]
    spec: Document
    quota: quotas.QuotaUse

    @property
    def notes(self) -> list[str]:
        """What the team should know about its names."""
        kept = self.spec.get("keptRecordSets")
        return [grants.describe_kept_records(kept)] if kept else []


@dataclass(frozen=True, slots=True)
class ListedZone:
    """A Zone as people see it."""

    key: ZoneKey
    domain: str
    visibility: str
    summary: Summary
    zone_class: Mapping[str, str]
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


def read(cluster: Cluster, namespace: str, *, ask: bool = False) -> list[ListedZone]:
    """Return the Zones of a namespace ("" for all), by domain. With `ask`, DNS says whether they are delegated."""
    zones = sorted(claims.requested(cluster, "zones", namespace), key=lambda one: str(one["spec"]["domainName"]))
    by_key = {claims.key_of(zone): zone for zone in zones}
    counts = {key: Counter[State]() for key in by_key}
    for claim in claims.widest(cluster, "recordsets", namespace, exact=False)[0]:
        if (key := claims.zone_of(claim)) in by_key:
            counts[key][problems.summary_of(claim, by_key[key]).state] += 1
    delegated = _delegated([one for one in zones if not zone_facts.is_private(one)]) if ask else {}
    return [_listed(cluster, zone, counts[key], delegated.get(key)) for key, zone in by_key.items()]


def with_problems(zones: Sequence[ListedZone], found: ProblemList) -> list[ListedZone]:
    """Return the Zones with the number of their problems."""
    counts = Counter(problem.zone for problem in found.items)
    return [replace(zone, problems=counts[zone.key]) for zone in zones]


def granted(cluster: Cluster, namespace: str) -> list[Grant]:
    """Return what the Zones of other namespaces allow a namespace, by domain."""
    specs = grants.granted(cluster, namespace)
    own = claims.readable(cluster, "recordsets", [namespace]) if specs else []
    uses = (quotas.describe_grant(namespace, spec, own) for spec in specs)
    return [
        Grant(grants.zone_of(spec), spec["domainName"], spec.get("visibility", ""), _rules(spec), spec, use)
        for spec, use in zip(specs, uses, strict=True)
    ]


def _listed(cluster: Cluster, zone: Document, counts: Counter[State], delegated: bool | None) -> ListedZone:
    spec = zone["spec"]
    ledger = ledgers.readable(cluster, claims.key_of(zone)) if spec.get("quotas") else None
    return ListedZone(
        key=claims.key_of(zone),
        domain=spec["domainName"],
        visibility=zone_facts.visibility(zone),
        summary=summarise(zone, CONDITIONS["Zone"]),
        zone_class=spec["zoneClassRef"],
        provider=spec["provider"]["name"],
        name_servers=(zone.get("status") or {}).get("nameServers") or [],
        delegated=delegated,
        deletion_delay=_delay(zone),
        rules=[rule for one in spec.get("allowedRecordSets") or () for rule in _rules(one)],
        counts={state: counts[state] for state in State if counts[state]},
        notices=[*_notices(zone), *(["the parent zone does not delegate to it"] if delegated is False else [])],
        warnings={reason: text for reason, text in zone_facts.warnings(zone).items() if reason not in _TOLD},
        unread=zone_facts.why_unread(zone),
        paused=zone_facts.is_paused(zone),
        held=zone_facts.held_deletions(zone),
        held_namespaces=zone_facts.sum_up_hold(zone),
        waiting=zone_facts.waiting_deletions(zone),
        quota=quotas.describe_zone(zone, ledger) if spec.get("quotas") else quotas.QuotaUse(),
        dnssec=zone_facts.signing(zone),
        active_passive={name: value for name, value in roles.read_role(zone).items() if name != "token"},
        role_summary=roles.sum_up_role(zone),
        following=followers.progress(zone),
        unmanaged=None if roles.explain_passive(zone) else inventory.count(zone),
    )


def _rules(allowed: Document) -> list[Rule]:
    """Read an entry of `allowedRecordSets`, or the spec of a ZoneGrant."""
    selector = allowed.get("namespaces", {}).get("selector", {})
    terms = [f"{key}={value}" for key, value in (selector.get("matchLabels") or {}).items()]
    expressions = selector.get("matchExpressions") or ()
    terms += (_SELECTS[one["operator"]].format(one["key"], ",".join(one.get("values") or ())) for one in expressions)
    return [Rule(entry["name"]["pattern"], entry["types"], ",".join(terms)) for entry in allowed["records"]]


def _delegated(zones: Sequence[Document]) -> dict[ZoneKey, bool | None]:
    from kubectl_dns.shared.installation.delegations import DELEGATED, asked  # noqa: PLC0415 — slow imports that only --dns needs

    return {claims.key_of(zone): DELEGATED.get(step.result) for zone, step in zip(zones, asked(zones), strict=True)}


def _delay(zone: Document) -> str | None:
    if not zone_facts.is_protected(zone):
        return None
    return str(zone["spec"]["protection"].get("deletionDelay", f"{DEFAULT_DELAY.seconds // 60}m"))


def _notices(zone: Document) -> list[str]:
    """Return the problems of a Zone that need attention, from its status."""
    status = zone.get("status") or {}
    found = [following.headline] if (following := followers.progress(zone)) else []
    if not following and (last := status.get("following")):
        until = f" until {last['until']}" if "until" in last else ""
        found.append(f"{last['state']}{until}, and edits are no longer copied")
    if hold := status.get("heldDeletions"):
        deletions, key = output.count(hold["count"], "deletion"), "/".join(claims.key_of(zone))
        found.append(f"{deletions} held: {spell_dns('confirm', key)}, or {spell_dns('keep', key)}")
    elif delayed := status.get("waitingDeletions"):
        found.append(f"{output.count(delayed['count'], 'deletion')} waiting")
    if full := zone_facts.why_full(zone):
        found.append(full.removesuffix("."))
    if paused := status.get("paused"):
        found.append(f"paused since {paused['since']}")
    if (signing := zone_facts.signing(zone)) and signing.state not in {SigningState.READY, SigningState.UNSIGNED}:
        found.append(f"DNSSEC {signing.state}")
    reasons = (one["reason"] for one in status.get("warnings") or ())
    return [*filter(None, [roles.sum_up_role(zone)]), *found, *(reason for reason in reasons if reason not in _TOLD)]
