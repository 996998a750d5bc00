"""Holds back an ACME token that would end a wildcard's answers, which a passive cluster cannot copy. Pure."""

from datetime import timedelta

from libdnsapi.api._providers import wildcards_cover_empty_names
from libdnsapi.api._waits import WaitCause
from libdnsapi.dns._wildcards import ancestors, find_wildcard, host_of
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.ledger import at_names
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.unsettled import matching
from libdnsapi.engine._zone.model.work import ZoneWork


def list_names_above_tokens(snapshot: ZoneSnapshot) -> set[str]:
    """Return the names that decide whether new tokens end a wildcard, if another cluster writes to the zone."""
    names, domain = set[str](), snapshot.unit.spec.zone.domain_name
    for item in matching(snapshot.unsettled_items, _is_new_token) if snapshot.zone_status.shared else ():
        for host in (host for host in ancestors(item.name) if host.endswith(f".{domain}")):
            names.update((host, f"*.{host}", f"*.{domain}"))
    return names


def hold_tokens(groups: list[ChangeGroup], snapshot: ZoneSnapshot, seen: Observation, work: ZoneWork) -> set[str]:
    """Set the status of the tokens that must wait, and return their names."""
    role, provider, held = snapshot.role, snapshot.unit.spec.provider.name, set[str]()
    # After a switch, the new cluster needs time to take the wildcard over and to copy it.
    until = role.since + timedelta(minutes=5) if role and role.turn > 1 else snapshot.now
    if not (snapshot.is_passive or until > snapshot.now) or wildcards_cover_empty_names(provider):
        return held
    created = {group.name for group in groups if not group.before and len(group.affected) == 1}
    is_read = seen.stale_names.isdisjoint(list_names_above_tokens(snapshot))
    for item in (item for item in matching(snapshot.unsettled_items, _is_new_token) if item.name in created):
        wildcard, top = find_wildcard(item.name, lambda name: _exists(name, snapshot, seen))
        ends = wildcard in (seen.records or {}) and top != item.name and not top.startswith("_")
        if ends or not is_read:
            about = f"{wildcard} from answering for {host_of(item.name)}"
            work.items[item.key] = outcomes.waiting(item, WaitCause.WILDCARD if ends else WaitCause.READ, about)
            work.wake_at = earliest(work.wake_at, None if snapshot.is_passive else until)
            held.add(item.name)
    return held


def _is_new_token(item: Item) -> bool:
    return item.has_tokens and item.facts.mark is None and not item.leaving


def _exists(host: str, snapshot: ZoneSnapshot, seen: Observation) -> bool:
    """Return True if a name exists in DNS. Another cluster's copies of a wildcard do not count: they go soon."""
    if not seen.records or host not in seen.records:
        return seen.hosts.uncovered is not None and host in seen.hosts.uncovered.below
    found = (seen.records.get(name, ()) for name in (host, f"*.{host}", f"*.{host.partition('.')[2]}"))
    contents = {
        frozenset((record_set.key.set_key, *sorted(record_set.values)) for record_set in record_sets)
        for record_sets in found
    }
    items = at_names([host], snapshot.objects, snapshot.items).get(host, ())
    return len(contents) > 1 or any(item.facts.mark or not item.copies_wildcard for item in items)
