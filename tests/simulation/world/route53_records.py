"""Simulated records in Route 53's form, and its change batches."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from route53_controller.aws import wire
from route53_controller.aws.api import AliasRecord, ChangeAction, HostedZone, RecordSetChange, alias_of
from route53_controller.aws.errors import RefusedBatchError
from tests.fakes.route53_batches import Refusal, applied
from tests.simulation.world.plain import key_of, record_sets
from tests.simulation.world.records import MISSING_CHECK, Record, Records, Routing, alias_target, at, plain, remove
from tests.simulation.world.zone import Zone


def listed(records: Records) -> list[RecordSet]:
    return [_with_options(each, at(records, key_of(each))[0]) for each in record_sets(records)]


def apply_batch(zone: Zone, hosted: HostedZone, records: Records, changes: Sequence[RecordSetChange]) -> None:
    created = (each.record_set for each in changes if each.action is ChangeAction.CREATE)
    if any(("healthCheckID", MISSING_CHECK) in _from_wire(each) for each in created):
        raise ServiceError(Failure.BATCH_REFUSED, "a health check does not exist", "NoSuchHealthCheck")
    try:
        applied(hosted, {each.key: each for each in listed(records)}, changes, partial(_complaint, zone))
    except Refusal as refusal:
        said = refusal.messages
        raise RefusedBatchError(Failure.BATCH_REFUSED, said[0], "InvalidChangeBatch", messages=said) from None
    for change in changes:
        key, new = key_of(change.record_set), change.record_set
        remove(records, at(records, key))
        if change.action is ChangeAction.CREATE:
            zone.add(records, key, new.ttl or 0, _values(new), _from_wire(new))


def _with_options(record_set: RecordSet, first: Record) -> RecordSet:
    if alias_target(first):
        _, target, zone_id, evaluates = first.value.split()
        record_set = RecordSet(record_set.key, None, extra=AliasRecord(target, zone_id, evaluates == "True"))
    return replace(record_set, routing=_to_wire(first.routing))


def _values(record_set: RecordSet) -> list[str]:
    if alias := alias_of(record_set):
        return [f"alias {alias.dns_name} {alias.hosted_zone_id} {alias.evaluate_target_health}"]
    return [plain(each) for each in record_set.values]


def _to_wire(routing: Routing) -> wire.Routing | None:
    options = dict(routing)
    check = options.pop("healthCheckID", "")
    return next((wire.Routing(wire.Policy(name), str(value), check) for name, value in options.items()), None)


def _from_wire(record_set: RecordSet) -> Routing:
    if (routing := wire.routing_of(record_set)) is None:
        return ()
    setting = int(routing.value) if routing.value.isdigit() else routing.value
    check = {"healthCheckID": routing.health_check} if routing.health_check else {}
    return tuple(sorted({routing.policy.value: setting, **check}.items()))


def _complaint(zone: Zone, change: RecordSetChange) -> str:
    name = change.record_set.key.name
    is_refused = change.action is ChangeAction.CREATE and zone.is_refused(name)
    return f"RRSet with DNS name {name}. is not permitted in zone {zone.domain}." if is_refused else ""
