"""Plans the pages of receipts of an active ledger. Pure.

They follow the records, and no change of a record waits for them. A page that is missing, old or lost costs a
confirmation after a rebuild. So they need no stored intent.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from libdnsapi.engine.adapter import Dialect, NameChange, RecordKey, RecordSet
from libdnsapi.engine.zone.model.actions import ChangeReceiptPages
from libdnsapi.engine.zone.model.active_passive_items import is_per_cluster
from libdnsapi.engine.zone.model.active_passive_receipts import (
    RECORD_BYTES,
    SURVEY_INTERVAL,
    WRITE_INTERVAL,
    Inheritance,
    Pages,
    ReceiptSurvey,
    hash_record,
    is_page,
    is_plain_text,
    make_receipt,
)
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.observation import LASTING, Observation
from libdnsapi.engine.zone.model.record_sets import fits, same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import Answer
from libdnsapi.engine.zone.model.work import ZoneWork, paused
from libdnsapi.engine.zone.plan.active_passive.pages import list_page_changes
from libdnsapi.engine.zone.plan.active_passive.unfit_receipts import note_unfit_receipts

BOOTSTRAP = timedelta(minutes=2)
"""So long after its activation, a ledger writes the changes of every survey."""
_MOST_PAGES_A_CALL = 10


def find_pages(snapshot: ZoneSnapshot, observation: Observation) -> Pages:
    """Return the group's pages as they were last read. They come with each comparison, and cost no call."""
    domain = snapshot.unit.spec.zone.domain_name
    records = observation.records or {}
    pages = {}
    for name in sorted(observation.hosts.active_passive_names):
        if is_page(name, snapshot.group, domain) and name in records:
            pages[name] = records[name]
    return pages


def find_inheritance(snapshot: ZoneSnapshot, observation: Observation) -> Inheritance | None:
    """Return the receipts that count as confirmations. Only a ledger that has succeeded by itself has any."""
    if snapshot.role is None or not snapshot.inherits:
        return None
    return Inheritance(find_pages(snapshot, observation), snapshot.role.ledger)


def has_removable_pages(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if this ledger should delete pages before it leaves its group."""
    failure = observation.receipts.failure
    if failure is not None and failure.failures >= LASTING and snapshot.now < failure.until:
        return False  # pages that cannot be deleted must not keep the ledger in its group
    return may_have_pages(snapshot, observation)


def may_have_pages(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the zone has, or may have, pages that this ledger is responsible for."""
    if not snapshot.is_active:
        return False  # they are the active cluster's
    if observation.records is None:
        return snapshot.activates_itself
    if _has_stale_pages(snapshot, observation):
        return True
    return any(any(map(is_plain_text, at_name)) for at_name in find_pages(snapshot, observation).values())


def _has_stale_pages(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if a page must be read again. One that was just created is not among the records yet."""
    domain = snapshot.unit.spec.zone.domain_name
    return any(is_page(name, snapshot.group, domain) for name in observation.stale_names)


def remove_pages(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> None:
    """Plan the next call that deletes pages of a ledger that ends."""
    if observation.records is None or _has_stale_pages(snapshot, observation):
        return
    known = observation.receipts
    # Only a failure needs the pause between two writes.
    wait_until = known.budget_at or (known.write_at if known.failure else None)
    if wait_until is not None:
        work.wake_at = earliest(work.wake_at, wait_until)
        return
    changes, _ = list_page_changes(snapshot, find_pages(snapshot, observation), own=frozenset(), inherited=frozenset())
    work.actions.append(ChangeReceiptPages(_select_call(changes, snapshot.dialect), SURVEY_INTERVAL))


def work_on_receipts(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, *, serving: bool) -> None:
    """Survey the receipts if that is due, and plan the next call. The records must have been planned."""
    role = snapshot.role
    if role is None or not snapshot.is_active:
        return
    # A part of the ledger or of the zone is not known, so receipts would be dropped for records that still exist.
    if snapshot.foreign or work.unowned is None:
        return
    pages = find_pages(snapshot, observation)
    if not observation.stale_names.isdisjoint(pages):
        return

    known = observation.receipts
    is_idle = work.waiting is None and not work.actions and observation.writing is None
    may_write = serving and not paused(snapshot) and observation.reading is None
    wait_until = known.budget_at or known.write_at
    writes_now = may_write and is_idle and wait_until is None

    survey = _update_survey(snapshot, observation, work, role, pages, writes_now=writes_now)
    work.receipts = survey
    if inheritance := find_inheritance(snapshot, observation):
        note_unfit_receipts(snapshot, observation, work, inheritance, survey)
    if survey.changes and writes_now:
        changes = _select_call(survey.changes, snapshot.dialect)
        work.actions.append(ChangeReceiptPages(changes, _choose_interval(snapshot, role, survey)))
    elif survey.changes and may_write:
        work.wake_at = earliest(work.wake_at, wait_until)


def _choose_interval(snapshot: ZoneSnapshot, role: StoredRole, survey: ReceiptSurvey) -> timedelta:
    """Return how long the next survey's changes wait after this one's.

    A takeover makes the old receipt useless, and a new cluster is often lost again soon. So its first receipts must
    not wait for a minute, even if the write before them has only removed old ones.
    """
    is_new = snapshot.now < role.since + BOOTSTRAP
    return SURVEY_INTERVAL if is_new or not survey.has_own else WRITE_INTERVAL


def _update_survey(
    snapshot: ZoneSnapshot,
    observation: Observation,
    work: ZoneWork,
    role: StoredRole,
    pages: Pages,
    *,
    writes_now: bool,
) -> ReceiptSurvey:
    """Return the last survey while it is good enough, and otherwise a new one."""
    rules = (role, snapshot.activates_itself)
    basis: object = pages
    if snapshot.activates_itself:
        basis = (pages, tuple(snapshot.objects.values()), work.unowned, work.state.changing)

    old = observation.receipts.survey
    if old is not None and old.rules == rules:
        if observation.receipts.goes_on or old.basis == basis:
            return old
        due_at = old.made_at + SURVEY_INTERVAL
        has_first_receipts = not old.has_own and _may_have_own_receipts(snapshot)
        begins_to_write = writes_now and (bool(old.changes) or has_first_receipts)
        if snapshot.now < due_at and not begins_to_write:
            work.wake_at = earliest(work.wake_at, due_at)
            return _drop_taken_records(old, work)

    own = _list_own_receipts(snapshot, role) if snapshot.activates_itself else frozenset[bytes]()
    inherited, left_over = _list_unspent_receipts(snapshot, observation, work)
    changes, omitted = list_page_changes(snapshot, pages, own=own, inherited=inherited - own)
    return ReceiptSurvey(snapshot.now, rules, basis, changes, left_over, omitted, has_own=bool(own))


def _may_have_own_receipts(snapshot: ZoneSnapshot) -> bool:
    if not snapshot.activates_itself:
        return False
    has_marks = any(ledger_object.receipts for ledger_object in snapshot.objects.values())
    return has_marks or bool(snapshot.state.pending_record_set_changes)


def _drop_taken_records(survey: ReceiptSurvey, work: ZoneWork) -> ReceiptSurvey:
    """Return an old survey without the left-overs that have got an owner since, so that the status is true at once."""
    if not survey.left_over:
        return survey
    unowned = {record_set.key for record_set in work.unowned or ()}
    return replace(survey, left_over=survey.left_over & unowned)


def _list_own_receipts(snapshot: ZoneSnapshot, role: StoredRole) -> frozenset[bytes]:
    """Return a receipt for the content that each item has last written or adopted."""
    domain = snapshot.unit.spec.zone.domain_name
    receipts = _list_propagating_receipts(snapshot, role)
    for ledger_object in snapshot.objects.values():
        if not role.own_names:
            receipts.update(ledger_object.receipts)
            continue
        # Each cluster publishes its `ownNames` itself, so they are not the successor's to take.
        for receipt, item in ledger_object.receipts.items():
            if not is_per_cluster(item, role, domain):
                receipts.add(receipt)
    return frozenset(receipts)


def _list_propagating_receipts(snapshot: ZoneSnapshot, role: StoredRole) -> set[bytes]:
    """Return receipts for the first writes of items that the provider has accepted. Their marks can take a minute."""
    accepted: dict[bytes, bytes] = {}
    for change in snapshot.state.pending_record_set_changes:
        if change.answer is Answer.WITH_ID:
            accepted.update(change.contents)
    if not accepted:
        return set()

    domain = snapshot.unit.spec.zone.domain_name
    receipts = set()
    for item in snapshot.unsettled_items.values():
        is_accepted = item.hash in accepted and accepted[item.hash].hex() == item.digest
        if not is_accepted or item.desired is None or item.facts.mark is not None:
            continue
        if item.gets_receipt and not is_per_cluster(item, role, domain):
            record_hash = hash_record(snapshot.state.zone_id, item.desired.key, item.digest)
            receipts.add(make_receipt(record_hash, item.key.namespace))
    return receipts


def _list_unspent_receipts(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork
) -> tuple[frozenset[bytes], frozenset[RecordKey]]:
    """Return the inherited receipts whose record sets are unchanged and not ours yet, and the keys of the left-overs.

    All others go. A record that we have owned, and then retained, must not be taken a second time without a question.
    """
    inheritance = find_inheritance(snapshot, observation)
    if inheritance is None or not inheritance.receipts or work.unowned is None:
        return frozenset(), frozenset()

    inherited_hashes = {receipt[:RECORD_BYTES] for receipt in inheritance.receipts}
    unowned = _hash_records(snapshot, work.unowned)
    left_over = frozenset(key for record_hash, key in unowned.items() if record_hash in inherited_hashes)

    # A takeover that was sent can still fail, and then needs its receipt again.
    unchanged = unowned | _hash_records(snapshot, _find_records_being_taken(snapshot, observation, work))
    unspent = frozenset(receipt for receipt in inheritance.receipts if receipt[:RECORD_BYTES] in unchanged)
    return unspent, left_over


def _hash_records(snapshot: ZoneSnapshot, record_sets: Iterable[RecordSet]) -> dict[bytes, RecordKey]:
    keys = {}
    for record_set in record_sets:
        digest = snapshot.dialect.digest(record_set)
        keys[hash_record(snapshot.state.zone_id, record_set.key, digest)] = record_set.key
    return keys


def _find_records_being_taken(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> Iterator[RecordSet]:
    """Yield the record sets of the items whose ownership mark is not stored yet."""
    records = observation.records or {}
    changing = work.state.changing
    for item in snapshot.unsettled_items.values():
        if item.facts.mark is not None:
            continue
        gets_mark = work.items.get(item.key, item.facts).mark is not None
        found = same_set(item, records.get(item.name, ()))
        if found is not None and (gets_mark or item.hash in changing):
            yield found


def _select_call(changes: Sequence[NameChange], dialect: Dialect) -> tuple[NameChange, ...]:
    """Return the first changes that fit into one call. A user's change waits for that call at most."""
    if not dialect.traits.atomic:
        return (changes[0],)
    selected = [changes[0]]
    record_sets = [*changes[0].before, *changes[0].after]
    for change in changes[1:_MOST_PAGES_A_CALL]:
        record_sets += [*change.before, *change.after]
        if not fits(dialect.load(record_sets), dialect):
            break
        selected.append(change)
    return tuple(selected)
