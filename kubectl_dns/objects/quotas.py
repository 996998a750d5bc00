"""Counts what takes room in a Zone's quotas: from the ledger for its owner, from a team's own objects for the team."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import repeat

from kubectl_dns.objects import claims, grants, waiting
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.terminal.output import count
from libdnsapi.api._acme import is_wildcard_copy

LARGEST = 5
_LEFT_OVER = "kept, or left by an earlier namespace of this name. Ask the Zone's owner to remove them."


@dataclass(frozen=True, slots=True)
class QuotaUse:
    """The same values as sentences for people and as fields for scripts."""

    lines: Sequence[str] = ()
    fields: Document | None = None


def list_counted(ledger: Ledger) -> list[Document]:
    """Return the items that quotas count, as RecordSets. Challenges have their own allowance."""
    items = (item for item, _ in ledger.pairs() if not (item.get("acmeTokens") or item.get("undecided")))
    found = map(ledger.as_claim, items)
    return [one for one in found if not claims.is_preview(one)]


def list_visible(record_sets: Sequence[Document], granted: Iterable[Document]) -> list[Document]:
    """Return the counted records among a Zone's RecordSets and ZoneGrants."""
    wildcards = [claim for claim in record_sets if claim["spec"]["name"].startswith("*") and not _has_copy_label(claim)]
    found = []
    for claim in record_sets:
        if claims.has_name(claim) and not (_serves_challenge(claim, wildcards) or claims.has_no_ds(claim)):
            found.append(claim)
    for grant in granted:
        found += waiting.beside(record_sets, waiting.of_grant(grant))
        # Of these, a grant has only the number.
        deleted = {"metadata": grant["metadata"] | {"deletionTimestamp": ""}, "spec": {"name": ""}}
        found += repeat(deleted, grant["spec"].get("deletions", {}).get("omitted", 0))
        left_over = {"metadata": grant["metadata"], "spec": {"name": ""}}
        found += repeat(left_over, grant["spec"].get("leftOverRecordSets", 0))
    return found


def _serves_challenge(claim: Document, wildcards: Iterable[Document]) -> bool:
    """Return True for tokens, and for a copy of one of these wildcards. A team can put that label on any RecordSet."""
    if not _has_copy_label(claim):
        return claims.has_tokens(claim)
    return any(_repeats_wildcard(claim, wildcard) for wildcard in wildcards)


def _has_copy_label(claim: Document) -> bool:
    return is_wildcard_copy(claim["metadata"].get("labels") or {})


def _repeats_wildcard(copy: Document, wildcard: Document) -> bool:
    if copy["metadata"]["namespace"] != wildcard["metadata"]["namespace"]:
        return False
    new = copy["spec"]
    original = wildcard["spec"]
    is_below = new["name"].endswith(original["name"].removeprefix("*"))
    return bool(is_below and new["type"] == original["type"] and claims.values(new) == claims.values(original))


def describe_zone(zone: Document, ledger: Ledger | None) -> QuotaUse:
    """Return a Zone's quotas with their use, and the namespaces that have the most record sets."""
    counted, lines, entries = list_counted(ledger) if ledger else [], [], []
    totals = Counter(name for one in counted for name in one["spec"].get("quotas", ()))
    for quota in zone["spec"]["quotas"]:
        used = totals[quota["name"]] if ledger and "total" in quota else None
        parts = [f"{quota.get('perNamespace')} per namespace"] * ("perNamespace" in quota)
        parts += [f"{used} of " * (used is not None) + f"{quota.get('total')} in total"] * ("total" in quota)
        parts += ["disposable"] * bool(quota.get("disposable"))
        lines.append(f"Quota {quota['name']}: {', '.join(parts) or 'no limit'}.")
        entries.append(quota | {"used": used})
    largest = dict(Counter(sorted(one["metadata"]["namespace"] for one in counted)).most_common(LARGEST))
    named = ", ".join(f"{name} ({number})" for name, number in largest.items()) or "none"
    lines.append(f"Most record sets: {named}." if ledger else "Only the ledger (ZoneUnits) shows the use of quotas.")
    return QuotaUse(lines, {"entries": entries, "largest": largest if ledger else None})


def describe_grant(namespace: str, spec: Document, record_sets: Iterable[Document]) -> QuotaUse:
    """Return a team's limit and its own count. Only a refused RecordSet tells it that a total is full."""
    own = [one for one in record_sets if claims.zone_of(one) == grants.zone_of(spec)]
    limit = spec.get("recordSetLimit")
    refusals = Counter(filter(None, map(claims.read_quota_refusal, own)))
    if limit is None and not refusals:
        return QuotaUse()

    used = len(list_visible(own, [{"metadata": {"namespace": namespace, "name": ""}, "spec": spec}]))
    fields = {"limit": limit, "used": used, "refused": refusals.total()}
    lines = []
    if limit is not None:
        lines.append(f"{namespace} uses {used} of {count(limit, 'record set')}.")
    if left_over := spec.get("leftOverRecordSets"):
        lines.append(f"{count(left_over, 'of them has', 'of them have')} no RecordSet: {_LEFT_OVER}")
        fields["leftOver"] = left_over
    for text, number in refusals.items():
        lines.append(f"{count(number, 'RecordSet waits', 'RecordSets wait')}. {text}")
    return QuotaUse(lines, fields)
