"""Reads a follower and its leader from core's caches."""

from collections.abc import Iterable, Iterator

from core_controller.followers.endings import update_endings
from core_controller.followers.snapshot import Entry, NameFacts, PairFacts
from core_controller.followers.watches import FollowerMemory
from core_controller.payloads import Payloads
from core_controller.zoneunit.indexes.caches import BY_ZONE, BY_ZONE_AND_NAME, CoreCaches, unit_and_name
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, outcome_in
from core_controller.zoneunit.plan.acceptance.zones import keeps
from core_controller.zoneunit.plan.ownership.items import newest_places
from libdnsapi.api.deletions.delay import ACME_TOKEN
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, PAUSED_ANNOTATION
from libdnsapi.api.status.followers import FollowerState
from libdnsapi.api.status.previews import is_preview
from libdnsapi.contract.follower_copies import ZonePair
from libdnsapi.contract.record_sets import ZonePairRules
from libdnsapi.ledger.ledgers import require_whole_ledger
from libdnsapi.ledger.restores import is_in_review
from libdnsapi.rules.zones.followers import follows_problems, leader_problems
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of
from libdnsapi.runtime.errors import UndecodableError


def gather_pair(caches: CoreCaches, payloads: Payloads, zone: Zone, key: ObjectKey) -> PairFacts | str:
    """Return a follower with its leader `key`, or a sentence that says why they cannot be compared."""
    try:
        require_whole_ledger(caches.slices, key)
        require_whole_ledger(caches.slices, zone.key)
        leader = caches.zones.get(key)
        leader_unit = caches.units.get(key)
        own_unit = caches.units.get(zone.key)
    except UndecodableError as error:
        return f"{error}."
    if leader is None:
        return f"The leader {key} does not exist."
    if leader_unit is None or not keeps(leader_unit, leader):
        return f"The leader {key} has no ledger; see its status."

    pair = ZonePair(leader, zone, leader_unit.spec.provider)
    provider = caches.providers.fitting(ObjectKey("", pair.provider.name))
    contract = payloads.contract(provider) if provider is not None else None
    version = contract.version(pair.provider.version) if contract is not None else None
    if contract is None or version is None:
        return f"Provider {pair.provider} does not exist."
    if obstacle := _find_obstacle(caches, pair, leader_unit, own_unit):
        return obstacle

    # Once the follower is filled, a team could get at somebody else's record by adoption, so the owner must allow it.
    adopts = is_filling(zone) or is_true(zone.metadata.annotations.get(ALLOW_ADOPTION_ANNOTATION))
    # A pause holds changes back at the leader, so they must not be published through the follower.
    is_paused = is_true(leader.metadata.annotations.get(PAUSED_ANNOTATION))
    frozen = f"The leader {key} is paused." if is_paused else ""
    return PairFacts(pair, version, ZonePairRules(contract.storage, zone), adopts, frozen)


def _find_obstacle(caches: CoreCaches, pair: ZonePair, leader_unit: ZoneUnit, own_unit: ZoneUnit | None) -> str:
    """Return why nothing may be copied, deleted or compared, or ""."""
    leader = pair.leader
    follower = pair.follower
    if any(follows_problems(follower)) or any(leader_problems(follower, leader)):
        return "This Zone is refused; see Accepted."

    # The records that go with the leader's Zone must stay at the follower.
    if leader.metadata.deleting or leader_unit.metadata.deleting:
        return f"The leader {leader.key} is being deleted."
    if follower.metadata.deleting:
        return "This Zone is being deleted."

    # A ledger from an old backup would revert copies, or delete them.
    has_unconfirmed = any(usage.has_unconfirmed for usage in caches.usages.of(leader.key))
    if is_in_review(leader_unit) or has_unconfirmed or caches.usages.foreign(leader.key):
        return f"The restore of the leader {leader.key} is not finished."

    # Until both providers have reported, a public follower might publish the records of a private leader.
    if visibility_of(leader) is ZoneVisibility.UNKNOWN:
        return f"The provider has not reported the leader {leader.key}."
    if own_unit is None or visibility_of(follower) is ZoneVisibility.UNKNOWN:
        return "The provider has not reported this Zone."
    return ""


def is_filling(zone: Zone) -> bool:
    """Return True until a follower's first copies have their results."""
    return zone.status.following is None or zone.status.following.state is FollowerState.FILLING


def all_names(caches: CoreCaches, zone: Zone) -> Iterator[str]:
    """Yield the owner names of both Zones. In this order, a pass reads few ledger objects."""
    for key in filter(None, (zone.leader_key, zone.key)):
        yield from LedgerEntries(caches, key).names()
    claims = map(caches.record_sets.fitting, caches.record_sets.by_index(BY_ZONE, str(zone.key)))
    yield from (claim.spec.name for claim in claims if claim is not None)


def claims_at(caches: CoreCaches, zone: ObjectKey, name: str) -> tuple[RecordSet, ...]:
    """Return a Zone's RecordSets at an owner name."""
    keys = caches.record_sets.by_index(BY_ZONE_AND_NAME, unit_and_name(zone, name))
    return tuple(filter(None, map(caches.record_sets.fitting, keys)))


def gather_names(
    caches: CoreCaches, pair: ZonePair, memory: FollowerMemory, names: Iterable[str]
) -> Iterator[NameFacts]:
    """Yield the input for each of these names."""
    leader = pair.leader
    leader_ledger = LedgerEntries(caches, leader.key)
    follower_ledger = LedgerEntries(caches, pair.follower.key)
    for name in names:
        originals = claims_at(caches, leader.key, name)
        retaining = (claim.key for claim in originals if outcome_in(leader.key, leader, claim) is Outcome.RETAINED)
        completed = {place.item.key: place for place in leader_ledger.of_name(name) if place.item and place.is_clean}
        endings = memory.endings.get(name, {})
        for place in completed.values():  # at a start, the ledger may arrive before the follower
            endings = update_endings(endings, None, place)
        yield NameFacts(
            name,
            originals=tuple(_read_entries(leader_ledger, name).values()),
            entries=_read_entries(follower_ledger, name),
            claims=claims_at(caches, pair.follower.key, name),
            retaining=frozenset(retaining),
            endings=endings,
            completed=frozenset(completed),
            released=memory.released.get(name, frozenset()),
        )


def _read_entries(ledger: LedgerEntries, name: str) -> dict[ObjectKey, Entry]:
    entries = {}
    for key, place in newest_places(ledger.of_name(name)).items():
        if place.item is None or place.is_clean:
            continue
        if not is_preview(place.item.adoption) and not _repeats_wildcard(place.item):
            entries[key] = Entry(place.item, place)
    return entries


def _repeats_wildcard(item: RecordSetItem) -> bool:
    """Each Zone repeats its own wildcard during an ACME challenge, so such items are neither copied nor compared."""
    return bool(item.acme_tokens) and not (item.txt and all(map(ACME_TOKEN.fullmatch, item.txt.values)))
