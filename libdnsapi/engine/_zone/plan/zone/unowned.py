"""Finds the record sets that no item owns: after a complete list all, then name by name. Pure."""

from collections.abc import Collection, Iterable, Iterator

from libdnsapi.api._active_passive import is_active_record
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.marker_index import has_only_markers
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.unowned import Unowned
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine.adapter import RecordKey, RecordSet


def find_unowned(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, names: Collection[str] | None, items: list[Item]
) -> Unowned | None:
    """Return the result after the decision about `names` (None: all) and their `items`."""
    domain, known, records = snapshot.unit.spec.zone.domain_name, observation.unowned, observation.records or {}
    if known is None and observation.fresh is not None:
        return None
    old, changed = known.by_name if known is not None else {}, dict[str, tuple[RecordSet, ...]]()
    owned = {*_owned(items, work), RecordKey(domain, "NS"), RecordKey(domain, "SOA")}
    for name in {*records, *old} if names is None else names:
        found = tuple(
            each for each in records.get(name, ()) if each.key not in owned and not _is_bookkeeping(each, domain)
        )
        if found and known is not None and name in observation.stale_names:
            before = {each.key for each in old.get(name, ())}
            found = tuple(each for each in found if each.key in before)  # a slow list may show what we have deleted
        # After a complete list, equal record sets are replaced too, or each would be in memory twice.
        if found != old.get(name, ()) or (found and names is None):
            changed[name] = found
    if known is not None and not changed:
        return known
    by_name = {name: found for name, found in {**old, **changed}.items() if found}
    return Unowned(domain, by_name, ledger_uid=snapshot.unit.metadata.uid)


def _is_bookkeeping(found: RecordSet, domain: str) -> bool:
    return has_only_markers(found) or is_active_record(found.key.name, found.key.type, domain)


def _owned(items: Iterable[Item], work: ZoneWork) -> Iterator[RecordKey]:
    changing = work.state.changing
    for item in items:
        if item.hash in changing or work.items.get(item.key, item.facts).mark is not None:
            yield RecordKey(item.name, item.type, item.set_identifier)
