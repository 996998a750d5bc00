"""Items and observations as facts, small enough to read in a table."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.errors import Refusal
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.model.items import Item, ItemFacts, Mark
from libdnsapi.engine.zone.model.state import PendingChange
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.plan.evidence.context import AdoptionRules, ZoneContext
from libdnsapi.engine.zone.plan.evidence.phases import Phase, Write
from libdnsapi.engine.zone.plan.evidence.writes import Evidence
from libdnsapi.engine.zone.plan.sending.refused_batches import Isolation, isolate
from route53_controller.aws import wire
from route53_controller.aws.api import AliasRecord
from route53_controller.dialect import ROUTE53
from route53_controller.refusals import read_refusals
from tests.libdnsapi.engine.zone.plan.blanks import blank_item

NOW = datetime(2026, 1, 1, tzinfo=UTC)
DOMAIN = "example.com"
ZONE_ID = "ZOURS"
PLACE = ObjectKey("dns", "example-com")


def record_set(name: str, type_: str = "A", *values: str, ttl: int = 300, set_id: str = "") -> RecordSet:
    """Return a record set as Route 53 lists it."""
    foreign = "Weight" if set_id else ""
    return RecordSet(RecordKey(f"{name}.{DOMAIN}", type_, set_id), ttl, values or ("192.0.2.1",), foreign=foreign)


def item(name: str, type_: str = "A", *values: str, claim: str = "", ours: bool = False, **more: object) -> Item:
    """Return an item; `ours` marks it as programmed before. CNAME values are targets, others addresses."""
    body: dict[str, object] = {"a": {"addresses": list(values or ("192.0.2.1",))}}
    if type_ == "AAAA":
        body = {"aaaa": {"addresses": list(values or ("2001:db8::1",))}}
    if type_ == "CNAME":
        body = {"cname": {"target": values[0] if values else "lb.example.net"}}
    document = {"recordSetNamespace": "app", "recordSetName": claim or name, "name": name, "type": type_, "ttl": 300}
    desired = wire.desired_record_set(RecordSetItem.model_validate({**document, **body}), DOMAIN)
    mark = Mark(ZONE_ID, desired.key.name, type_, "") if ours else None
    built = blank_item(
        ObjectKey("app", claim or name),
        desired.key.name,
        type_,
        desired=desired,
        digest=wire.digest(desired),
        places=(PLACE,),
        facts=ItemFacts(mark=mark),
    )
    return replace(built, **more)  # type: ignore[arg-type]


def context(*seen: RecordSet, **more: object) -> ZoneContext:
    """Return a context in which Route 53 shows these record sets. The items are in the Zone's namespace."""
    records: dict[str, tuple[RecordSet, ...]] = {}
    for found in seen:
        records[found.key.name] = (*records.get(found.key.name, ()), found)
    more.setdefault("adoption", AdoptionRules(tenancy=Tenancy("app")))
    return ZoneContext(now=NOW, dialect=ROUTE53, zone_id=ZONE_ID, records=records, **more)  # type: ignore[arg-type]


def in_flight(change: PendingChange, content: str) -> Evidence:
    """Return the evidence of one write that is not over."""
    return Evidence().after(Write(change, content, Phase.PENDING if change.id else Phase.UNANSWERED))


def group(name: str, *values: str, removal: bool = False, alias: str = "") -> ChangeGroup:
    """Return a group that creates, or removes, one A record set."""
    found = record_set(name, "A", *values)
    if alias:
        target = AliasRecord(f"{alias}.{DOMAIN}", ZONE_ID, evaluate_target_health=False)
        found = RecordSet(found.key, None, extra=target)
    affected = Affected(namespace="app", name=name, digest="" if removal else wire.digest(found))
    before, after = ((found,), ()) if removal else ((), (found,))
    return ChangeGroup(found.key.name, before, after, (affected,))


def isolated(batch: Sequence[ChangeGroup], messages: Sequence[str]) -> Isolation:
    """Return what becomes of a batch that Route 53 refused with these sentences."""
    return isolate(batch, refusals(batch, *messages), ROUTE53)


def refusals(batch: Sequence[ChangeGroup], *messages: str) -> tuple[Refusal, ...]:
    """Return whom Route 53's sentences accuse."""
    return read_refusals([group.change for group in batch], messages)


def changes(group: ChangeGroup) -> list[str]:
    """Return what is deleted and created, in order, as `DELETE A`."""
    return [*(f"DELETE {r.key.type}" for r in group.before), *(f"CREATE {r.key.type}" for r in group.after)]
