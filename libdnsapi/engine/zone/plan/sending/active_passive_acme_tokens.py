"""Holds back an ACME token that would end a wildcard's answers, which a passive cluster cannot copy. Pure."""

from datetime import timedelta

from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.wildcards import ancestors, find_wildcard, host_of
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.unsettled import matching
from libdnsapi.engine.zone.model.work import ZoneWork

COPYING_TIME = timedelta(minutes=5)
"""After a switch, the new cluster needs time to take the wildcard over and to copy it."""


def list_names_above_tokens(snapshot: ZoneSnapshot) -> set[str]:
    """Return the names that decide whether new tokens end a wildcard, if another cluster writes to the zone."""
    names: set[str] = set()
    if not snapshot.zone_status.shared:
        return names
    domain = snapshot.unit.spec.zone.domain_name
    for item in matching(snapshot.unsettled_items, _is_new_token):
        for host in ancestors(item.name):
            if host.endswith(f".{domain}"):
                names.update((host, f"*.{host}", f"*.{domain}"))
    return names


def hold_tokens(
    groups: list[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork
) -> set[str]:
    """Set the status of the tokens that must wait, and return their names."""
    role = snapshot.role
    copied_at = role.since + COPYING_TIME if role and role.turn > 1 else snapshot.now
    if not snapshot.is_passive and copied_at <= snapshot.now:
        return set()  # the active cluster copies the wildcard itself
    if wildcards_cover_empty_names(snapshot.unit.spec.provider.name):
        return set()  # this provider's wildcards keep answering for a host above a token

    # A hold stops all changes at its name, so only a token that comes alone is held.
    created = {group.name for group in groups if not group.before and len(group.affected) == 1}
    # The other cluster may have created a wildcard since the last comparison.
    is_read = observation.stale_names.isdisjoint(list_names_above_tokens(snapshot))
    held = set()
    for item in matching(snapshot.unsettled_items, _is_new_token):
        if item.name not in created:
            continue
        wildcard, top = find_wildcard(item.name, lambda name: _exists(name, snapshot, observation))
        if wildcard in (observation.records or {}) and _may_be_host(top, item):
            cause = WaitCause.WILDCARD
        elif not is_read:
            cause = WaitCause.READ
        else:
            continue
        work.items[item.key] = outcomes.waiting(item, cause, f"{wildcard} from answering for {host_of(item.name)}")
        if not snapshot.is_passive:
            work.wake_at = earliest(work.wake_at, copied_at)
        held.add(item.name)
    return held


def _may_be_host(top: str, token: Item) -> bool:
    """Return True if clients may ask for `top`, the highest name that begins to exist with a token."""
    return top != token.name and not top.startswith("_")  # no host is at or below a label with an underscore


def _is_new_token(item: Item) -> bool:
    return item.has_tokens and item.facts.mark is None and not item.leaving


def _exists(host: str, snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if a name exists in DNS. Another cluster's copies of a wildcard do not count: they go soon."""
    records = observation.records
    if not records or host not in records:
        uncovered = observation.hosts.uncovered
        return uncovered is not None and host in uncovered.below

    # Copies are at the host and at its wildcard, and both have the content of the wildcard above.
    contents = set()
    for name in (host, f"*.{host}", f"*.{host.partition('.')[2]}"):
        record_sets = records.get(name, ())
        contents.add(frozenset((record_set.key.set_key, *sorted(record_set.values)) for record_set in record_sets))
    if len(contents) > 1:
        return True
    items = at_names([host], snapshot.objects, snapshot.items).get(host, ())
    return any(item.facts.mark or not item.copies_wildcard for item in items)
