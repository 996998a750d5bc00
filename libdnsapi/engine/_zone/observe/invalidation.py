"""Invalidates a zone's cached provider state when the Zone, its class, its identity or its items change."""

from libdnsapi.dns.visibility import ancestors
from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.active_passive import SECOND_COMPARISON
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import circumstances_of
from libdnsapi.engine._zone.observe.stale_reads import (
    confirmations,
    doubtful_claims,
    ended_delays,
    unowned_names,
    waiting_adoptions,
)
from libdnsapi.engine._zone.plan.sending.active_passive_acme_tokens import list_names_above_tokens


def invalidate(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Schedule the reads and retries that this snapshot calls for. It makes no call."""
    memory.turn_to(snapshot.state.zone_id)
    circumstances = circumstances_of(snapshot)
    if circumstances != memory.backoffs.circumstances and not snapshot.state.account:
        memory.lookup.zone_in_doubt()  # it may have been found in another account
    if snapshot.dialect.traits.grants_zones and snapshot.identity is not None:
        memory.note_identity(snapshot.identity.metadata.generation)
    memory.note_adoption(snapshot.unit.spec.zone.adoption)
    memory.give_new_chance(circumstances)
    memory.note_request(snapshot)
    is_newly_allowed = snapshot.allows_adoption and not memory.ledger_cache.allows_adoption
    needs_permission = memory.content.is_shared or snapshot.unit.spec.zone.protection is not None
    if is_newly_allowed and memory.content.records is not None and needs_permission:
        memory.content.names_in_doubt(waiting_adoptions(snapshot, memory.content.records))
    memory.note_permission(allows_adoption=snapshot.allows_adoption)
    content = memory.content
    if content.note_confirmations(confirmations(snapshot)) and snapshot.confirmed_adoptions and content.records:
        content.names_in_doubt(unowned_names(snapshot, content.records, content.marker_index))
    # A name may have left this zone because of a delegation that is gone by now. So they are read together.
    cuts = {child.delegated_at for child in snapshot.zone_status.child_zones or ()}
    content.names_changed([cut for name in content.changed if cuts for cut in ancestors(name) if cut in cuts])
    reports = ((child.domain, child.signing) for zones in snapshot.children.values() for child in zones)
    content.note_questions(
        frozenset((domain, signing.asked_at) for domain, signing in reports if signing and signing.asked_at)
    )
    if (snapshot.unit.spec.zone.dnssec or snapshot.parents) and memory.comparison.compared_at is None:
        memory.comparison.make_due()  # a zone that was just created has TTLs that no list has shown
    content.note_followed(is_followed=bool(snapshot.unit.spec.zone.followed))
    if snapshot.unit.spec.zone.followed and content.unowned is None and not snapshot.unit.metadata.deleting:
        memory.comparison.make_due()  # an old list could let a follower serve although it lacks a record
    _follow_role(snapshot, memory, circumstances)
    ended = memory.ledger_cache.newly_ended(ended_delays(snapshot))
    memory.attempts.retry((key for key in ended if snapshot.items[key].returned), snapshot.items)
    # Also while the provider cannot be read: old data must not refuse a new item.
    if memory.content.records is not None:
        content.note_names_above_tokens(list_names_above_tokens(snapshot))
        memory.content.names_in_doubt(doubtful_claims(snapshot, memory.content.records))
        memory.content.names_in_doubt({snapshot.items[key].name for key in ended})


def _follow_role(snapshot: ZoneSnapshot, memory: ZoneMemory, circumstances: object) -> None:
    compared_at, role = memory.comparison.compared_at, snapshot.role
    if role is not None and compared_at is not None and compared_at < role.since + SECOND_COMPARISON <= snapshot.now:
        memory.comparison.make_due()
    # A new generation may be the Zone's deletion, and core then relies on the role.
    memory.content.active_record.follow(snapshot.active_record_name, (snapshot.zone_generation, circumstances))
