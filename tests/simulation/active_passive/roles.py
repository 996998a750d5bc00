"""The promises about who writes: the role's record, the pages of receipts, and whether a ledger may write at all."""

import re
from collections.abc import Iterator
from math import inf

from tests.simulation.active_passive.ledgers import ROLE_KEY, Ledger, Named, read_role
from tests.simulation.judge.active_passive import PROMISE
from tests.simulation.judge.ownership import content
from tests.simulation.judge.writes import Finding
from tests.simulation.world.records import DOMAIN, Key, Records, at
from tests.simulation.world.zone import Write

SUCCESSION = "Only a rebuilt cluster activates itself"
PAGES = "Receipts are written with care"
MINUTE = 60
BOOTSTRAP = 120
SHORT_INTERVAL = 10
"""Seconds between two writes of pages in a ledger's first minutes, and before its first receipts."""
ONE_ROUND = 5
"""Seconds in which the calls for several pages count as one write."""


def is_page(key: Key) -> bool:
    label, _, domain = key.name.partition(".")
    return key != ROLE_KEY and key.type == "TXT" and domain == DOMAIN and label.startswith("_dnsapi-active-")


def check_right_to_write(ledger: Ledger, what: str, write: Write) -> Iterator[Finding]:
    """A cluster that returns has lost its right, because the record names its successor."""
    if all(is_paused for _, is_paused in ledger.list_believable(write.sent_at)):
        yield PROMISE, f"{ledger} wrote {what} in a pause"
    if not ledger.has_field_since(write.sent_at):
        return
    named = ledger.read_role_right_before(write.sent_at)
    if named is None:
        yield PROMISE, f"{ledger} wrote {what} without a read of the record right before"
    elif named.ledger != ledger.id:
        yield PROMISE, f"{ledger} wrote {what} although the record did not name it"


def check_page(ledger: Ledger, key: Key, write: Write) -> Iterator[Finding]:
    yield from check_right_to_write(ledger, "a page", write)
    was_automatic = any(activation == "Automatic" for activation, _ in ledger.list_believable(write.sent_at))
    if key in write.creates and not was_automatic:
        yield PAGES, f"{ledger} wrote a page without Automatic"
    if content(at(write.before, key)) == content(at(write.after, key)):
        yield PAGES, f"{ledger} wrote a page that had not changed"

    if key not in write.creates and "deletionTimestamp" in ledger.zone["metadata"]:
        return  # a deleted Zone removes its pages at once

    for sent_at, earlier_key, interval in ledger.page_writes:
        is_same_round = write.sent_at - sent_at < ONE_ROUND and key != earlier_key
        is_early = 0 < write.sent_at - sent_at < interval - 1
        # A new process does not know when the last one wrote.
        was_restarted = any(sent_at <= crash <= write.sent_at for crash in ledger.network.crashes["engine"])
        if is_early and not is_same_round and not was_restarted:
            yield PAGES, f"{ledger} wrote pages twice within {interval} s"
    is_new = write.sent_at < ledger.active_since + BOOTSTRAP
    ledger.page_writes.append((write.sent_at, key, SHORT_INTERVAL if is_new else MINUTE))
    if not _has_own_receipts(ledger, write.after):  # the next ones are the first again
        ledger.page_writes[:] = [(sent_at, page, SHORT_INTERVAL) for sent_at, page, _ in ledger.page_writes]


def _has_own_receipts(ledger: Ledger, records: Records) -> bool:
    return any(re.search(rf"by={ledger.id} own=\S", record.value) for record in records.values())


def check_role_record(ledger: Ledger, write: Write) -> Iterator[Finding]:
    """Judge a write of the role's record, and note whether the ledger has succeeded by it."""
    if all(is_paused for _, is_paused in ledger.list_believable(write.sent_at)):
        yield PROMISE, f"{ledger} wrote the record in a pause"
    seen = ledger.read_role_right_before(write.sent_at)
    if seen is None:
        yield PROMISE, f"{ledger} wrote the record without a read right before"
        return
    if ROLE_KEY not in write.creates:
        yield PROMISE, f"{ledger} deleted the record"
        return

    if ledger.named_at < inf and _repeats_activation(ledger, seen, write):
        return
    if ledger.has_confirmed_role:
        ledger.has_succeeded = ledger.has_confirmed_role = False
        # A person wants this cluster to publish, so its deleted Zones no longer count against it.
        ledger.siblings[:] = [sibling for sibling in ledger.siblings if not sibling.is_gone]
        if ledger.status.get("role") == "Passive":
            ledger.owned.clear()  # what it owned in an earlier turn needs a confirmation again
    elif seen.ledger:
        for reason in list_reasons_to_stay_passive(ledger, seen.cluster):
            yield SUCCESSION, f"{ledger} took the role, although {reason}"
        ledger.has_succeeded = True
    elif ledger.was_born_automatic:
        for reason in _list_replaced_siblings(ledger):
            yield SUCCESSION, f"{ledger} took the first role, although {reason}"
    ledger.named_at = ledger.now
    ledger.last_activation = seen, read_role(write.after)


def _repeats_activation(ledger: Ledger, seen: Named, write: Write) -> bool:
    """Return True if a ledger that the record has named writes it again without a new activation."""
    replaced, written = ledger.last_activation
    is_same_turn = read_role(write.after).turn == written.turn
    # The call is late, or no read has shown the result of the first one.
    is_unconfirmed = seen == replaced and not ledger.was_active
    if is_same_turn and (write.sent_at < ledger.named_at or is_unconfirmed):
        return True
    # The active ledger mends a record that is missing, or has gone back to an earlier turn.
    is_outdated = is_same_turn and 0 < seen.turn < written.turn and ledger.status.get("role") != "Passive"
    return seen.ledger in {"", ledger.id} or is_outdated


def list_reasons_to_stay_passive(ledger: Ledger, active_cluster: str) -> Iterator[str]:
    if not ledger.was_born_automatic:
        yield "its Zone was not created with Automatic"
    if ledger.had_role:
        yield "it has had a role before"
    if ledger.is_from_backup:
        yield "it is from a backup"
    if not ledger.cluster_name:
        yield "its cluster has no name"
    elif active_cluster != ledger.cluster_name:
        yield "the record has another cluster's name"
    yield from _list_replaced_siblings(ledger)


def _list_replaced_siblings(ledger: Ledger) -> Iterator[str]:
    """An older Zone of the cluster shows that this cluster is not new, whether or not it has read its record yet."""
    for sibling in ledger.siblings:
        is_older = sibling.created_at < ledger.created_at
        if is_older and sibling.activation and sibling.replaced_at < ledger.created_at:
            yield f"{sibling} has been replaced"
