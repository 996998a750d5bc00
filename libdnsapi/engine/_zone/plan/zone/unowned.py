"""Finds the record sets of a followed zone that no item owns: after a complete list all, then name by name. Pure."""

from collections.abc import Collection, Iterable, Iterator

from libdnsapi.api.dns.notices import WARNING_MAX_LENGTH
from libdnsapi.api.printable import printable
from libdnsapi.dns.names import APEX
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.marker_index import has_only_markers
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.unowned import Unowned
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine.adapter import RecordKey


def find_unowned(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, names: Collection[str] | None, items: list[Item]
) -> Unowned | None:
    """Return the result after the decision about `names` (None: all) and their `items`."""
    zone, known, records = snapshot.unit.spec.zone, observation.unowned, observation.records or {}
    if not zone.followed or (known is None and observation.fresh is not None):
        return None
    old, changed = known.by_name if known else {}, dict[str, frozenset[str]]()
    owned = {*_owned(items, work), RecordKey(zone.domain_name, "NS"), RecordKey(zone.domain_name, "SOA")}
    for name in {*records, *old} if names is None else names:
        others = (each for each in records.get(name, ()) if each.key not in owned and not has_only_markers(each))
        found, before = frozenset(_shown(each.key, zone.domain_name) for each in others), old.get(name, frozenset())
        if known and name in observation.doubtful:
            found &= before  # a slow list may show a record that we have deleted since
        if found != before:
            changed[name] = found
    if known and not changed:
        return known
    return Unowned({name: found for name, found in {**old, **changed}.items() if found})


def _owned(items: Iterable[Item], work: ZoneWork) -> Iterator[RecordKey]:
    changing = work.state.changing
    for item in items:
        if item.hash in changing or work.items.get(item.key, item.facts).mark is not None:
            yield RecordKey(item.name, item.type, item.set_identifier)


def _shown(key: RecordKey, domain: str) -> str:
    name = APEX if key.name == domain else key.name.removesuffix(f".{domain}")
    return printable(f"{name} {key.type} {key.set_identifier}".rstrip())[:WARNING_MAX_LENGTH]
