"""Route 53's API on simulated zones, for the adapter's real service."""

from collections.abc import Sequence
from functools import partial

from libdnsapi.engine.adapter import Allowance, RecordKey
from libdnsapi.engine.errors import Failure, ServiceError
from route53_controller.aws.api import (
    ChangeAction,
    ChangeInfo,
    ChangeStatus,
    CreatedHostedZone,
    HostedZone,
    RecordPage,
    RecordSetChange,
)
from route53_controller.aws.errors import RefusedBatchError
from tests.fakes.route53 import place
from tests.fakes.route53_batches import Refusal, applied
from tests.simulation.world.calls import Calls
from tests.simulation.world.plain import ACCOUNT, key_of, record_sets
from tests.simulation.world.records import DOMAIN, Records, at, plain, remove
from tests.simulation.world.zone import Zone


class SimulatedRoute53:
    """One account with one hosted zone for each domain at most. A change's id is the time at which it is in sync."""

    def __init__(self, *zones: Calls) -> None:
        self._zones = {calls.zone.domain: calls for calls in zones}
        self._ask, self._tell, self._clock = zones[0].ask, zones[0].tell, zones[0].network.clock
        self._references: set[str] = set()

    async def caller_account(self) -> str:
        return ACCOUNT

    async def get_hosted_zone(self, zone_id: str, **_: object) -> HostedZone:
        return await self._ask(lambda: _hosted(self._calls(zone_id).zone))

    async def list_hosted_zones_by_name(self, name: str) -> tuple[HostedZone, ...]:
        zone = self._zones[name].zone
        return await self._ask(lambda: (_hosted(zone),) if zone.id else ())

    async def create_hosted_zone(self, name: str, reference: str) -> CreatedHostedZone:
        zone = self._zones[name].zone

        def create() -> CreatedHostedZone:
            if reference in self._references:
                raise ServiceError(Failure.ZONE_TOKEN_USED, "already created")
            self._references.add(reference)
            zone.create(reference)
            return CreatedHostedZone(_hosted(zone), _pending(zone.now + next(zone.propagation)))

        return await self._tell(create)

    async def delete_hosted_zone(self, zone_id: str) -> ChangeInfo:
        def delete(sent_at: float) -> ChangeInfo:
            calls = self._calls(zone_id)
            if calls.zone.records:
                raise ServiceError(Failure.ZONE_NOT_EMPTY, "not empty")
            calls.zone.delete(sent_at, calls.log)
            return _pending(calls.zone.now + next(calls.zone.propagation))

        return await self._tell(partial(delete, self._clock.monotonic()))

    async def list_tags(self, zone_id: str, **_: object) -> dict[str, str]:
        def tags() -> dict[str, str]:
            calls = self._calls(zone_id)
            calls.log.zone.tags_read()
            return dict(calls.zone.tags)

        return await self._ask(tags)

    async def change_tags(self, zone_id: str, add: dict[str, str], remove: Sequence[str]) -> None:
        def change(sent_at: float) -> None:
            calls = self._calls(zone_id)
            calls.log.zone.tags_written(sent_at)
            calls.zone.tag({name: value for name, value in (calls.zone.tags | add).items() if name not in remove})

        await self._tell(partial(change, self._clock.monotonic()))

    async def list_record_sets(self, zone_id: str, *, start: RecordKey | None, **_: object) -> RecordPage:
        def page() -> RecordPage:
            calls = self._calls(zone_id)
            calls.log.read(calls.zone.visible, None)
            found = sorted(record_sets(calls.zone.visible), key=lambda each: place(each.key))
            return RecordPage(tuple(each for each in found if not start or place(each.key) >= place(start)), None)

        return await self._ask(page)

    async def change_record_sets(self, zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        calls = self._zones[DOMAIN]

        def edit(records: Records) -> None:
            zone, present = self._calls(zone_id).zone, {each.key: each for each in record_sets(records)}
            try:
                applied(_hosted(zone), present, changes, partial(_complaint, zone))
            except Refusal as refusal:
                said = refusal.messages
                raise RefusedBatchError(Failure.BATCH_REFUSED, said[0], "InvalidChangeBatch", messages=said) from None
            for change in changes:
                key, new = key_of(change.record_set), change.record_set
                remove(records, at(records, key))
                if change.action is ChangeAction.CREATE:
                    zone.add(records, key, new.ttl, map(plain, new.values))

        creates = [key_of(each.record_set) for each in changes if each.action is ChangeAction.CREATE]
        return _pending((await calls.change(edit, [key_of(each.record_set) for each in changes], creates)).in_sync_at)

    async def get_change(self, change_id: str, **_: object) -> ChangeInfo:
        is_over = await self._ask(lambda: self._clock.monotonic() >= float(change_id))
        return ChangeInfo(change_id, ChangeStatus.INSYNC if is_over else ChangeStatus.PENDING)

    def allowance(self, _zone_id: str, waiting: int) -> Allowance:
        return Allowance(max(waiting, 1))

    def reserve(self, *_: object) -> bool:
        """There is always enough budget."""
        return True

    give_back = hurry = reserve

    def _calls(self, zone_id: str) -> Calls:
        for calls in self._zones.values():
            if calls.zone.id == zone_id:
                return calls
        raise ServiceError(Failure.NO_SUCH_ZONE, "no such hosted zone")


def _hosted(zone: Zone) -> HostedZone:
    return HostedZone(zone.id, zone.domain, zone.token, private=False, name_servers=zone.name_servers)


def _pending(in_sync_at: float) -> ChangeInfo:
    return ChangeInfo(str(in_sync_at), ChangeStatus.PENDING)


def _complaint(zone: Zone, change: RecordSetChange) -> str:
    name = change.record_set.key.name
    is_refused = change.action is ChangeAction.CREATE and zone.is_refused(name)
    return f"RRSet with DNS name {name}. is not permitted in zone {zone.domain}." if is_refused else ""
