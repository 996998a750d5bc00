"""Counts what takes room in a Zone's quotas: from the ledger for its owner, from a team's own objects for the team."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import repeat

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone, ZoneGrant
from kubectl_dns.objects.times import spell_time
from kubectl_dns.terminal.output import count
from libdnsapi.api.dns.zone import Quota
from libdnsapi.api.names import is_wildcard_copy

LARGEST = 5
_LEFT_OVER = (
    "deleted by an earlier namespace of this name, or kept. A deleted record goes by itself after the Zone's delay. "
    "Ask the Zone's owner to remove any that stays."
)


@dataclass(frozen=True, slots=True)
class QuotaUse:
    """The same values as sentences for people and as fields for scripts."""

    lines: Sequence[str] = ()
    fields: Document | None = None


def list_counted(ledger: Ledger) -> list[RecordSet]:
    """Return the items that quotas count, as RecordSets. Challenges have their own allowance."""
    found = [ledger.as_claim(row) for row in ledger.rows() if not (row.item.acme_tokens or row.item.undecided)]
    return [claim for claim in found if not claims.is_preview(claim)]


def list_visible(record_sets: Sequence[RecordSet], granted: Iterable[ZoneGrant]) -> list[RecordSet]:
    """Return the counted records among a Zone's RecordSets and ZoneGrants."""
    wildcards = [claim for claim in record_sets if claim.spec.name.startswith("*") and not _has_copy_label(claim)]
    found = []
    for claim in record_sets:
        if claims.has_name(claim) and not (_serves_challenge(claim, wildcards) or claims.has_no_ds(claim)):
            found.append(claim)
    for grant in granted:
        found += waiting.drop_shown(record_sets, waiting.list_of_grant(grant))
        found += _list_nameless(grant)
    return found


def _list_nameless(grant: ZoneGrant) -> list[RecordSet]:
    """Return a RecordSet without a spec for each record of which a grant has only the number."""
    metadata = as_reference(grant.key)
    found: list[RecordSet] = []
    if grant.spec.deletions and grant.spec.deletions.omitted:
        deleted = RecordSet.read({"metadata": metadata | {"deletionTimestamp": spell_time(UNKNOWN_TIME)}})
        found += repeat(deleted, grant.spec.deletions.omitted)
    if grant.spec.left_over_record_sets:
        found += repeat(RecordSet.read({"metadata": metadata}), grant.spec.left_over_record_sets)
    return found


def _serves_challenge(claim: RecordSet, wildcards: Iterable[RecordSet]) -> bool:
    """Return True for tokens, and for a copy of one of these wildcards. A team can put that label on any RecordSet."""
    if not _has_copy_label(claim):
        return claims.has_tokens(claim)
    return any(_repeats_wildcard(claim, wildcard) for wildcard in wildcards)


def _has_copy_label(claim: RecordSet) -> bool:
    return is_wildcard_copy(claim.metadata.labels)


def _repeats_wildcard(copy: RecordSet, wildcard: RecordSet) -> bool:
    if copy.metadata.namespace != wildcard.metadata.namespace or copy.spec.type != wildcard.spec.type:
        return False
    is_below = copy.spec.name.endswith(wildcard.spec.name.removeprefix("*"))
    return is_below and claims.list_values(copy) == claims.list_values(wildcard)


def describe_zone(zone: Zone, ledger: Ledger | None) -> QuotaUse:
    """Return a Zone's quotas with their use, and the namespaces that have the most record sets."""
    counted = list_counted(ledger) if ledger else []
    totals = Counter[str]()
    for claim in counted:
        if claim.item is not None:
            totals.update(claim.item.quotas or ())

    lines = []
    entries = []
    for quota, document in zip(zone.spec.quotas or (), zone.document["spec"]["quotas"], strict=True):
        used = totals[quota.name] if ledger and quota.total is not None else None
        lines.append(_describe_quota(quota, used))
        entries.append(document | {"used": used})
    if ledger is None:
        lines.append("Only the ledger (ZoneUnits) shows the use of quotas.")
        return QuotaUse(lines, {"entries": entries, "largest": None})

    largest = dict(Counter(sorted(claim.metadata.namespace for claim in counted)).most_common(LARGEST))
    named = ", ".join(f"{name} ({number})" for name, number in largest.items())
    lines.append(f"Most record sets: {named or 'none'}.")
    return QuotaUse(lines, {"entries": entries, "largest": largest})


def _describe_quota(quota: Quota, used: int | None) -> str:
    parts = []
    if quota.per_namespace is not None:
        parts.append(f"{quota.per_namespace} per namespace")
    if quota.total is not None:
        parts.append(f"{quota.total} in total" if used is None else f"{used} of {quota.total} in total")
    if quota.disposable:
        parts.append("disposable")
    return f"Quota {quota.name}: {', '.join(parts) or 'no limit'}."


def describe_grant(grant: ZoneGrant, record_sets: Iterable[RecordSet]) -> QuotaUse:
    """Return a team's limit and its own count. Only a refused RecordSet tells it that a total is full."""
    spec = grant.spec
    own = [claim for claim in record_sets if claim.zone_key == spec.zone_ref.key]
    limit = spec.record_set_limit
    refusals = Counter(filter(None, map(claims.read_quota_refusal, own)))
    if limit is None and not refusals:
        return QuotaUse()

    used = len(list_visible(own, [grant]))
    fields = {"limit": limit, "used": used, "refused": refusals.total()}
    lines = []
    if limit is not None:
        lines.append(f"{grant.metadata.namespace} uses {used} of {count(limit, 'record set')}.")
    if left_over := spec.left_over_record_sets:
        lines.append(f"{count(left_over, 'of them has', 'of them have')} no RecordSet: {_LEFT_OVER}")
        fields["leftOver"] = left_over
    for text, number in refusals.items():
        lines.append(f"{count(number, 'RecordSet waits', 'RecordSets wait')}. {text}")
    return QuotaUse(lines, fields)
