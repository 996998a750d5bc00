"""The Events about record sets that were adopted, deleted or left at the provider. Pure."""

from collections.abc import Iterable, Iterator

from libdnsapi.engine.zone.model.actions import Notice
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.record_sets import in_place_of, same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.writes import NO_EVIDENCE
from libdnsapi.engine.zone.plan.names.confirmations import has_receipt


def note_adoptions(snapshot: ZoneSnapshot, context: ZoneContext, work: ZoneWork) -> None:
    """Add an Event for each record set that existed before its item, and is ours from now on."""
    for key, result in work.items.items():
        item = snapshot.items[key]
        known = item.facts.mark is not None or bool(context.evidence.get(key, NO_EVIDENCE).contents)
        if result.mark is not None and not known and not item.leaving and _may_have_adopted(item, context):
            note = f"The existing record set {item.name} {item.type} is managed from now on."
            work.notices.append(Notice("RecordSet", key, "ExternalResourceAdopted", note, "Adopt"))


def _may_have_adopted(item: Item, context: ZoneContext) -> bool:
    if item.adopts or item.facts.adoptable:
        return True
    found = same_set(item, context.list_near(item))
    return found is not None and has_receipt(item, found, context)


def note_deletions(snapshot: ZoneSnapshot, context: ZoneContext, work: ZoneWork) -> None:
    """Emit Events about deleted record sets, and about those that stay because they are no longer ours alone.

    A record set that another RecordSet took over causes no Event.
    """
    provider = context.dialect.words.provider
    for key, result in work.items.items():
        item = snapshot.items[key]
        if not result.deletion_completed or item.facts.deletion_completed or item.facts.mark is None:
            continue
        seen = in_place_of(item, context.list_near(item))
        there = [found for found in seen if found.foreign or found.key.set_key == item.set_key]
        if not there:
            note = f"The record set {item.name} {item.type} was deleted at {provider}."
            work.notices.append(Notice("RecordSet", key, "ExternalResourceDeleted", note, "Delete"))
        elif same_set(item, there) is None:
            work.notices.append(_retained(item, f"has become one that dnsapi cannot manage ({there[0].foreign})"))
        elif context.is_shared and not _has_successor(item, snapshot):
            work.notices.append(_retained(item, "has content that this RecordSet did not write, in a shared zone"))
        elif context.other_active is not None and not _has_successor(item, snapshot):
            work.notices.append(_retained(item, f"was changed while cluster {context.other_active.cluster} is active"))


def _has_successor(item: Item, snapshot: ZoneSnapshot) -> bool:
    there = at_names([item.name], snapshot.objects, snapshot.items)[item.name]
    return any(other.set_key == item.set_key and other.key != item.key for other in there)


def _retained(item: Item, why: str) -> Notice:
    note = f"The record set {item.name} {item.type} {why}: it stays at the provider and is not managed any more."
    return Notice("RecordSet", item.key, "ExternalResourceRetained", note, "Retain", "Warning")


def overwrite_notices(batch: Iterable[ChangeGroup]) -> Iterator[Notice]:
    """Yield an Event for each record set that a batch takes over and corrects. Nothing else keeps its old content."""
    for group in batch:
        for affected in group.affected:
            if affected.overwrites:
                note = f"Taking over {group.name} and correcting it. Until now it was {affected.overwrites}."
                yield Notice("RecordSet", affected.key, "ExternalResourceOverwritten", note, "Adopt")
