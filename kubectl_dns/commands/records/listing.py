"""Reads the records that the user may see, with those that only a ledger has."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.commands.records import filters
from kubectl_dns.commands.records.filters import Test
from kubectl_dns.objects import claims, grants, inventory, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.waiting import beside
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api._followers import COPY_LABEL

if TYPE_CHECKING:
    from kubectl_dns.shared.problems.model import ProblemList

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
    zone: ZoneKey | None = None
    """The Zone that the user has chosen. Its namespace is "" if any was meant."""
    used: Collection[ZoneKey] = ()
    """The Zones that the namespace's RecordSets refer to."""
    hidden_kept: int = 0
    """How many kept records among the namespace's names the user may not see."""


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
    hint, wanted = "", None
    if zone:
        key, hint = filters.zone(cluster, zone, namespace, found)
        tests, wanted = [*tests, lambda one: filters.matches(one.zone, key)], key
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
        hidden_kept=left.hidden_kept,
        zone=wanted,
        used={one.zone for one in records if one.is_published},
    )


def keep_problems(found: RecordList, troubles: "ProblemList") -> RecordList:
    """Return only the records that the list of problems counts."""
    items = [record for record in troubles.correct(found.items) if record.problem]
    copies = [record for record in troubles.correct(found.copies) if record.problem]
    return replace(found, items=items, copies=copies)


def has_others(cluster: Cluster, namespace: str) -> bool:
    """Return True if the user may list all namespaces, and this one is not known to have all the RecordSets."""
    try:
        first = cluster.request("GET", f"{collection('recordsets', '')}?limit=1").document
    except RequestError:
        return False
    is_cut = bool((first.get("metadata") or {}).get("continue"))
    namespaces = {claim["metadata"]["namespace"] for claim in first["items"]}
    return is_cut or namespaces != {namespace}


def zones_in_scope(cluster: Cluster, namespace: str, found: RecordList) -> dict[ZoneKey, Document | None]:
    """Return the Zones whose unmanaged records a list is about: the namespace's own, and those that it uses.

    A Zone that the user may not read is None.
    """
    readable = {claims.key_of(zone): zone for zone in claims.widest(cluster, "zones", namespace or "default")[0]}
    keys = {*found.used, *(key for key in readable if namespace in ("", key[0]) or found.zone)}
    keys.update(map(grants.zone_of, grants.granted(cluster, namespace) if namespace else ()))
    return {key: readable.get(key) for key in sorted(keys) if found.zone is None or filters.matches(key, found.zone)}


def read_unmanaged(
    cluster: Cluster, zones: Mapping[ZoneKey, Document | None], tests: Sequence[Test], owned: Sequence[ClaimedRecord]
) -> tuple[list[ClaimedRecord], list[str]]:
    """Return the unmanaged records that pass the filters, and the sentences about those that cannot be seen."""
    lists = [inventory.read(cluster, zone) if zone else inventory.unreadable(key) for key, zone in zones.items()]
    records = [record for found in lists for record in found.without(owned).records]
    return [one for one in records if all(test(one) for test in tests)], [one.doubt for one in lists if one.doubt]


def _lacks_name(claim: Document) -> bool:
    """Return True if a RecordSet's status does not have its full name."""
    return "fqdn" not in (claim.get("status") or {})
