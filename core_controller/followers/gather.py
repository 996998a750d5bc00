"""Reads a follower and its leader from core's caches."""

from collections.abc import Iterable, Iterator

from core_controller.followers.endings import after_change
from core_controller.followers.snapshot import Entry, NameFacts, PairFacts
from core_controller.followers.watches import FollowerMemory
from core_controller.payloads import Payloads
from core_controller.zoneunit.indexes.caches import BY_ZONE, BY_ZONE_AND_NAME, CoreCaches, unit_and_name
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, outcome_in
from core_controller.zoneunit.plan.acceptance.zones import keeps
from core_controller.zoneunit.plan.ownership.items import newest_places
from libdnsapi.api._deletion_delay import ACME_TOKEN
from libdnsapi.api._followers import FollowerState
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, PAUSED_ANNOTATION
from libdnsapi.contract._follower_copies import ZonePair
from libdnsapi.contract.record_sets import ZonePairRules
from libdnsapi.dns._followers import follows_problems, leader_problems
from libdnsapi.dns._other_zones import ZoneVisibility, visibility_of
from libdnsapi.ledger._restores import is_in_review
from libdnsapi.ledger.ledgers import require_whole_ledger
from libdnsapi.runtime.errors import UndecodableError


def pair_facts(caches: CoreCaches, payloads: Payloads, zone: Zone, key: ObjectKey) -> PairFacts | str:
    """Return a follower with its leader `key`, or a sentence that says why they cannot be compared."""
    try:
        require_whole_ledger(caches.slices, key)
        require_whole_ledger(caches.slices, zone.key)
        leader, unit, own = caches.zones.get(key), caches.units.get(key), caches.units.get(zone.key)
    except UndecodableError as error:
        return f"{error}."
    if leader is None or unit is None or not keeps(unit, leader):
        return f"The leader {key} {'does not exist' if leader is None else 'has no ledger; see its status'}."
    pair = ZonePair(leader, zone, unit.spec.provider)
    provider = caches.providers.fitting(ObjectKey("", pair.provider.name))
    contract = payloads.contract(provider) if provider is not None else None
    if contract is None or (version := contract.version(pair.provider.version)) is None:
        return f"Provider {pair.provider} does not exist."
    is_restored = is_in_review(unit) or any(one.has_unconfirmed for one in caches.usages.of(key))
    obstacles = (
        (any(follows_problems(zone)) or any(leader_problems(zone, leader)), "This Zone is refused; see Accepted."),
        (leader.metadata.deleting or unit.metadata.deleting, f"The leader {key} is being deleted."),
        (zone.metadata.deleting, "This Zone is being deleted."),
        (is_restored or caches.usages.foreign(key), f"The restore of the leader {key} is not finished."),
        (visibility_of(leader) is ZoneVisibility.UNKNOWN, f"The provider has not reported the leader {key}."),
        (own is None or visibility_of(zone) is ZoneVisibility.UNKNOWN, "The provider has not reported this Zone."),
    )
    adopts = is_filling(zone) or is_true(zone.metadata.annotations.get(ALLOW_ADOPTION_ANNOTATION))
    frozen = f"The leader {key} is paused." if is_true(leader.metadata.annotations.get(PAUSED_ANNOTATION)) else ""
    facts = PairFacts(pair, version, ZonePairRules(contract.storage, zone), adopts, frozen)
    return next((text for applies, text in obstacles if applies), facts)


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


def name_facts(caches: CoreCaches, pair: ZonePair, memory: FollowerMemory, names: Iterable[str]) -> Iterator[NameFacts]:
    """Yield the input for each of these names."""
    leader, follower = pair.leader, pair.follower
    theirs, ours = LedgerEntries(caches, leader.key), LedgerEntries(caches, follower.key)
    for name in names:
        originals = claims_at(caches, leader.key, name)
        completed = {one.item.key: one for one in theirs.of_name(name) if one.item and one.is_clean}
        endings = memory.endings.get(name, {})
        for place in completed.values():  # at a start, the ledger may arrive before the follower
            endings = after_change(endings, None, place)
        yield NameFacts(
            name,
            tuple(_entries(theirs, name).values()),
            _entries(ours, name),
            claims_at(caches, follower.key, name),
            frozenset(one.key for one in originals if outcome_in(leader.key, leader, one) is Outcome.RETAINED),
            endings,
            frozenset(completed),
            memory.released.get(name, frozenset()),
        )


def _entries(ledger: LedgerEntries, name: str) -> dict[ObjectKey, Entry]:
    places = newest_places(ledger.of_name(name)).items()
    return {
        key: Entry(one.item, one)
        for key, one in places
        if one.item and not (one.is_clean or is_preview(one.item.adoption) or _repeats_wildcard(one.item))
    }


def _repeats_wildcard(item: RecordSetItem) -> bool:
    """Each Zone repeats its own wildcard during an ACME challenge, so such items are neither copied nor compared."""
    return bool(item.acme_tokens) and not (item.txt and all(map(ACME_TOKEN.fullmatch, item.txt.values)))
