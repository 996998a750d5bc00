"""Sends the copies of a wildcard at `host` and `*.host` together, and never beside other records. Pure.

The first record at either name makes `host` exist, which ends the wildcard for both (RFC 4592, 3.3.1). No order of
single changes avoids that, so the copies come and go in one batch.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from itertools import product

from libdnsapi.api.reasons import Reason
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.budget.pacing_limits import COLLECTING_COPIES
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.record_sets import Seen
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.sending.holds import items_of

Place = tuple[str, RecordSetKey]


def without_unwanted_copies(
    groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot, records: Mapping[str, Seen], work: ZoneWork
) -> list[ChangeGroup]:
    """Refuse new copies at a host that has other records. A copy would send some of its clients to the wildcard."""
    allowed = []
    for group in groups:
        host = _host(group.name)
        if _is_of_copies(group, snapshot) and not group.before and _has_other_records(host, snapshot, records):
            message = (
                f"{snapshot.dialect.words.subject} has other records for {host}, so it gets no copy of a wildcard."
            )
            for item in items_of([group], snapshot):
                refusal = outcomes.unprogrammed(item, Reason.PROVIDER_CONFLICT, message)
                work.items[item.key] = outcomes.outcome(item, refusal)
        else:
            allowed.append(group)
    return allowed


def collected_copies(
    groups: Sequence[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation
) -> dict[str, datetime]:
    """Return the names whose copies wait for the other copies of their host, each with the wait's end."""
    ends = {}
    asked_at = observation.copies_asked_at
    for group in groups:
        if group.name not in asked_at or not _is_of_copies(group, snapshot):
            continue
        end = asked_at[group.name] + COLLECTING_COPIES
        is_edit = bool(group.before and group.after)
        if end > snapshot.now and not is_edit and _is_partial(_host(group.name), groups, snapshot, observation):
            ends[group.name] = end
    return ends


def copies_in_pairs(groups: Sequence[ChangeGroup], snapshot: ZoneSnapshot) -> list[ChangeGroup]:
    """Put the copies of each host side by side. If they need several calls, the host comes first and goes last."""
    copies = [group for group in groups if _is_of_copies(group, snapshot)]
    names = {group.name for group in copies}
    copies.sort(key=lambda group: (_host(group.name), (group.name == _host(group.name)) == group.removal))
    return [*(group for group in groups if group.name not in names), *copies]


def _host(name: str) -> str:
    return name.removeprefix("*.")


def _is_of_copies(group: ChangeGroup, snapshot: ZoneSnapshot) -> bool:
    items = (snapshot.items.get(affected.key) for affected in group.affected)
    return bool(group.affected) and all(item is not None and item.copies_wildcard for item in items)


def _items_at(snapshot: ZoneSnapshot, *names: str) -> list[Item]:
    return [item for items in at_names(frozenset(names), snapshot.objects, snapshot.items).values() for item in items]


def _copies(host: str, snapshot: ZoneSnapshot) -> set[Place]:
    return {(item.name, item.set_key) for item in _items_at(snapshot, host, f"*.{host}") if item.acme_tokens}


def _has_other_records(host: str, snapshot: ZoneSnapshot, records: Mapping[str, Seen]) -> bool:
    """Return True if a host has a record set that no copy owns or has written."""
    changes = snapshot.state.pending_record_set_changes
    items = (item for item in _items_at(snapshot, host, f"*.{host}") if item.acme_tokens)
    ours = (item for item in items if item.facts.mark or any(item.hash in change.contents for change in changes))
    return bool(_seen(host, records) - {(item.name, item.set_key) for item in ours})


def _seen(host: str, records: Mapping[str, Seen]) -> set[Place]:
    return {(name, record_set.key.set_key) for name in (host, f"*.{host}") for record_set in records.get(name, ())}


def _is_partial(host: str, groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if these changes would leave a host with some copies of its wildcard, but not with all."""
    after = _seen(host, observation.records or {})
    for group in groups:
        if _host(group.name) != host:
            continue
        after -= {(group.name, record_set.key.set_key) for record_set in group.before}
        after |= {(group.name, record_set.key.set_key) for record_set in group.after}
    if not after:
        return False  # the wildcard answers again
    if not after <= _copies(host, snapshot):
        return False  # another record ends the wildcard anyway
    needed = set(product((host, f"*.{host}"), _wildcard_keys(host, snapshot)))
    return not needed <= after


def _wildcard_keys(host: str, snapshot: ZoneSnapshot) -> list[RecordSetKey]:
    """Return the types and set identifiers of the nearest wildcard above a host."""
    for name in ancestors(host):
        items = (item for item in _items_at(snapshot, f"*.{name}") if not (item.leaving or item.waiting))
        if keys := [item.set_key for item in items if item.facts.mark is not None or item.copies_wildcard]:
            return keys
    return []
