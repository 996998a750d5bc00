"""Reads the records that the user may see, with those that only a ledger has."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.commands.records import filters
from kubectl_dns.commands.records.filters import Test
from kubectl_dns.objects import claims, grants, inventory, reading, unclaimed, waiting, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.followers import COPY_LABEL

if TYPE_CHECKING:
    from kubectl_dns.shared.problems.model import ProblemList

ANY_RECORD_SET_PATH = f"{collection('recordsets', '')}?limit=1"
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
    zone: ObjectKey | None = None
    """The Zone that the user has chosen. Its namespace is "" if any was meant."""
    used: Collection[ObjectKey] = ()
    """The Zones that the namespace's RecordSets refer to."""
    unfinished: str = ""
    """What a search by value may have missed."""
    hidden_kept: int = 0
    """How many kept records among the namespace's names the user may not see."""


def read_records(  # noqa: PLR0913 — one argument an option
    cluster: Cluster,
    namespace: str,
    tests: Sequence[Test] = (),
    *,
    zone: str = "",
    owners: Sequence[str] = (),
    selector: str = "",
    exact: bool = False,
) -> RecordList:
    """Return the records of a namespace ("" for all). `zone` and `owners` are names as the user typed them."""
    found = reading.list_requested(cluster, RecordSet, namespace, selector, exact=exact)
    # A record without a RecordSet has no labels, so no selector matches it.
    left = unclaimed.Visible() if selector else unclaimed.read_visible(cluster, namespace)
    for claim in waiting.drop_shown(found, left.records):
        if namespace in ("", claim.metadata.namespace):
            found.append(claim)

    tests = list(tests)
    hint = ""
    wanted = None
    if zone:
        wanted, hint = filters.find_zone(cluster, zone, namespace, found)
        tests.append(filters.in_zone(wanted))
    zones = claims.read_zones_of(cluster, found)
    records = _describe_records(cluster, found, zones)
    for owner in owners:
        tests.append(filters.owned_by(owner, namespace, records))
    chosen = filters.select_records(records, tests)

    # A follower's copies would double the list, so they are shown only to somebody who asks for them.
    names_only_copies = bool(owners) and all(record.is_copy for record in chosen)
    shows_copies = bool(zone) or COPY_LABEL in selector or names_only_copies
    items, copies = _set_copies_aside(chosen, shows_copies=shows_copies)
    listable, _ = _set_copies_aside(records, shows_copies=shows_copies)
    return RecordList(
        items=items,
        copies=copies,
        total=len(listable),
        hint=hint,
        doubt=left.doubt,
        expects_waiting=bool(left.omitted) or any(map(zone_facts.waiting_deletions, zones.values())),
        lacks_kept=left.has_grants,
        unfinished=filters.describe_unfinished(listable, items),
        hidden_kept=left.hidden_kept,
        zone=wanted,
        used={record.zone for record in records if record.is_published},
    )


def _describe_records(cluster: Cluster, found: list[RecordSet], zones: Mapping[ObjectKey, Zone]) -> list[ClaimedRecord]:
    lacks_full_names = any(claim.status.fqdn is None for claim in found)
    domains = claims.read_domains(cluster, zones.values(), found) if lacks_full_names else {}
    return claims.describe_records(found, domains, zones)


def _set_copies_aside(
    records: list[ClaimedRecord], *, shows_copies: bool
) -> tuple[list[ClaimedRecord], list[ClaimedRecord]]:
    """Return the records to show, and the copies that are only counted."""
    if shows_copies:
        return records, []
    copies = [record for record in records if record.is_copy]
    return [record for record in records if not record.is_copy], copies


def keep_problems(found: RecordList, troubles: ProblemList) -> RecordList:
    """Return only the records that the list of problems counts."""
    items = [record for record in troubles.correct(found.items) if record.problem]
    copies = [record for record in troubles.correct(found.copies) if record.problem]
    return replace(found, items=items, copies=copies)


def has_others(cluster: Cluster, namespace: str) -> bool:
    """Return True if the user may list all namespaces, and this one is not known to have all the RecordSets."""
    try:
        first = cluster.request("GET", ANY_RECORD_SET_PATH).document
    except RequestError:
        return False
    is_cut = bool((first.get("metadata") or {}).get("continue"))
    namespaces = {claim["metadata"]["namespace"] for claim in first["items"]}
    return is_cut or namespaces != {namespace}


def zones_in_scope(cluster: Cluster, namespace: str, found: RecordList) -> dict[ObjectKey, Zone | None]:
    """Return the Zones whose unmanaged records a list is about: the namespace's own, and those that it uses.

    A Zone that the user may not read is None.
    """
    readable = reading.index_by_key(reading.list_visible(cluster, Zone, namespace or "default"))
    keys = set(found.used)
    keys.update(key for key in readable if namespace in ("", key.namespace) or found.zone)
    if namespace:
        keys.update(grant.zone_ref.key for grant in grants.read_granted(cluster, namespace))
    return {key: readable.get(key) for key in sorted(keys) if found.zone is None or filters.matches(key, found.zone)}


def read_unmanaged(
    cluster: Cluster, zones: Mapping[ObjectKey, Zone | None], tests: Sequence[Test], owned: Sequence[ClaimedRecord]
) -> tuple[list[ClaimedRecord], list[str]]:
    """Return the unmanaged records that pass the filters, and the sentences about those that cannot be seen."""
    owned_by_zone: dict[ObjectKey, list[ClaimedRecord]] = {}
    for record in owned:
        owned_by_zone.setdefault(record.zone, []).append(record)

    records: list[ClaimedRecord] = []
    doubts = []
    page_reader = inventory.make_page_reader(cluster)
    for key, zone in zones.items():
        found = inventory.read_inventory(cluster, zone, page_reader) if zone else inventory.unreadable(key)
        records += found.without(owned_by_zone.get(key, ())).records
        if found.doubt:
            doubts.append(found.doubt)
    return filters.select_records(records, tests), doubts
