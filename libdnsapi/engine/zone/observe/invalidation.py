"""Invalidates a zone's cached provider state when the Zone, its class, its identity or its items change."""

from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.active_passive_roles import SECOND_COMPARISON
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import circumstances_of
from libdnsapi.engine.zone.observe.stale_reads import (
    confirmations,
    doubtful_claims,
    ended_delays,
    unowned_names,
    waiting_adoptions,
)
from libdnsapi.engine.zone.plan.sending.active_passive_acme_tokens import list_names_above_tokens


def invalidate(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Schedule the reads and retries that this snapshot calls for. It makes no call."""
    memory.turn_to(snapshot.state.zone_id)
    circumstances = circumstances_of(snapshot)
    _follow_circumstances(snapshot, memory, circumstances)
    _reread_before_takeovers(snapshot, memory)
    _reread_delegations(snapshot, memory)
    _request_comparison(snapshot, memory)
    _follow_role(snapshot, memory, circumstances)
    _reread_before_decisions(snapshot, memory)
    _reread_pages_before_end(snapshot, memory)


def _follow_circumstances(snapshot: ZoneSnapshot, memory: ZoneMemory, circumstances: tuple[object, ...]) -> None:
    """Try again after an edit of the identity, the class or the zone's adoption, and after a reconcile request."""
    if circumstances != memory.backoffs.circumstances and not snapshot.state.account:
        memory.lookup.zone_in_doubt()  # it may have been found in another account
    if snapshot.dialect.traits.grants_zones and snapshot.identity is not None:
        memory.note_identity(snapshot.identity.metadata.generation)
    memory.note_adoption(snapshot.unit.spec.zone.adoption)
    memory.give_new_chance(circumstances)
    memory.note_request(snapshot)


def _reread_before_takeovers(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Let no new permission or confirmation take over a record that has changed since the last comparison."""
    content = memory.content
    is_newly_allowed = snapshot.allows_adoption and not memory.ledger_cache.allows_adoption
    has_new_markers = not snapshot.permitted_markers.texts <= memory.ledger_cache.permitted_markers.texts
    if (is_newly_allowed or has_new_markers) and content.records is not None:
        content.names_in_doubt(waiting_adoptions(snapshot, content.records))
    memory.note_permission(allows_adoption=snapshot.allows_adoption)
    memory.note_permitted_markers(snapshot.permitted_markers)

    confirmed = confirmations(snapshot)
    has_changed = content.note_confirmations(confirmed)
    if has_changed and confirmed is not None and content.records:
        content.names_in_doubt(unowned_names(snapshot, content.records, content.marker_index))


def _reread_delegations(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    content = memory.content
    # A name may have left this zone because of a delegation that is gone by now. So they are read together.
    cuts = {child.delegated_at for child in snapshot.zone_status.child_zones or ()}
    if cuts:
        above_changes: list[str] = []
        for name in content.changed:
            above_changes.extend(above for above in ancestors(name) if above in cuts)
        content.names_changed(above_changes)

    # A child Zone asks for a fresh read of its DS before a risky step of DNSSEC.
    questions = []
    for zones in snapshot.children.values():
        for child in zones:
            if child.signing and child.signing.asked_at:
                questions.append((child.domain, child.signing.asked_at))
    content.note_questions(frozenset(questions))


def _request_comparison(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """List the whole zone now if DNSSEC or a follower needs that."""
    zone = snapshot.unit.spec.zone
    if (zone.dnssec or snapshot.parents) and memory.comparison.compared_at is None:
        memory.comparison.make_due()  # a zone that was just created has TTLs that no list has shown
    memory.content.note_followed(is_followed=bool(zone.followed))
    if zone.followed and memory.content.unowned is None and not snapshot.unit.metadata.deleting:
        memory.comparison.make_due()  # an old list could let a follower serve although it lacks a record


def _reread_before_decisions(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Read the names of new items and of ended delays, where a stranger may have written since the last comparison."""
    ended = memory.ledger_cache.newly_ended(ended_delays(snapshot))
    memory.attempts.retry((key for key in ended if snapshot.items[key].returned), snapshot.items)
    content = memory.content
    # Also while the provider cannot be read: old data must not refuse a new item.
    if content.records is not None:
        content.note_names_above_tokens(list_names_above_tokens(snapshot))
        content.names_in_doubt(doubtful_claims(snapshot, content.records))
        content.names_in_doubt({snapshot.items[key].name for key in ended})


def _reread_pages_before_end(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Read the pages of receipts that were just written, because a deleted ledger must delete those too."""
    if snapshot.unit.metadata.deleting:
        content = memory.content
        content.receipts.interrupt()
        content.names_in_doubt(content.receipts.take_unread())


def _follow_role(snapshot: ZoneSnapshot, memory: ZoneMemory, circumstances: object) -> None:
    compared_at, role = memory.comparison.compared_at, snapshot.role
    if role is not None and compared_at is not None and compared_at < role.since + SECOND_COMPARISON <= snapshot.now:
        memory.comparison.make_due()
    # A new generation may be the Zone's deletion, and core then relies on the role.
    # A new Zone of the group relies on it too, before it makes itself active.
    occasion = (snapshot.zone_generation, circumstances, snapshot.role_asked_at)
    memory.content.active_record.follow(snapshot.active_record_name, occasion)
