"""Reads the records that the user may see, with those that only a ledger has."""

from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.listings import filters
from kubectl_dns.listings.filters import Test
from kubectl_dns.objects import claims, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.waiting import beside
from libdnsapi.api._followers import COPY_LABEL

KEPT_UNSEEN = "Records that were kept without a RecordSet are not listed. The Zone's owner sees them."


@dataclass(frozen=True, slots=True)
class RecordList:
    """The chosen records, sorted by name from the right."""

    items: Sequence[ClaimedRecord]
    total: int
    """The number of records before the filters."""
    hint: str
    """Names the Zone that the user may have meant, or is ""."""
    doubt: str
    """Why waiting records can be missing, or ""."""
    expects_waiting: bool
    """True if a Zone or ZoneGrant says that there are waiting records."""
    lacks_kept: bool
    """True if ZoneGrants stand in for the ledgers."""
    copies: Sequence[ClaimedRecord] = ()
    """The followers' copies that match too, but were not asked for."""


def read(
    cluster: Cluster,
    namespace: str,
    tests: Sequence[Test] = (),
    *,
    zone: str = "",
    owners: Sequence[str] = (),
    selector: str = "",
) -> RecordList:
    """Return the records of a namespace ("" for all). `zone` and `owners` are names as the user typed them."""
    found = claims.requested(cluster, "recordsets", namespace, selector, exact=False)
    left = unclaimed.Visible() if selector else unclaimed.visible(cluster, namespace)
    found += [one for one in beside(found, left.records) if namespace in ("", one["metadata"]["namespace"])]
    hint = ""
    if zone:
        key, hint = filters.zone(cluster, zone, namespace, found)
        tests = [*tests, lambda one: filters.matches(one.zone, key)]
    zones = claims.zones_of(cluster, found)
    domains = claims.known_domains(cluster, zones.values(), found) if any(map(_lacks_name, found)) else {}
    records = claims.records(found, domains, zones)
    tests = [*tests, *(filters.owned_by(owner, namespace, records) for owner in owners)]
    chosen = [one for one in records if all(test(one) for test in tests)]
    hides = not (zone or COPY_LABEL in selector or (owners and all(one.is_copy for one in chosen)))
    return RecordList(
        items=[one for one in chosen if not (hides and one.is_copy)],
        copies=[one for one in chosen if hides and one.is_copy],
        total=sum(not (hides and one.is_copy) for one in records),
        hint=hint,
        doubt=left.doubt,
        expects_waiting=bool(left.omitted) or any(map(zone_facts.waiting_deletions, zones.values())),
        lacks_kept=left.has_grants,
    )


def _lacks_name(claim: Document) -> bool:
    """Return True if a RecordSet's status does not have its full name."""
    return "fqdn" not in (claim.get("status") or {})
