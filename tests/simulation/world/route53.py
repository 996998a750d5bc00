"""Route 53's API on the simulated zone, for the adapter's real service."""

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
from tests.simulation.world.plain import ACCOUNT, key_of, record_sets
from tests.simulation.world.zone import DOMAIN, Records, Zone, at, plain, remove


class SimulatedRoute53:
    """One account with one hosted zone at most. A change's id is the time at which it is in sync."""

    def __init__(self, zone: Zone) -> None:
        self._zone = zone
        self._tags: dict[str, str] = {}
        self._references: set[str] = set()

    async def caller_account(self) -> str:
        return ACCOUNT

    async def get_hosted_zone(self, zone_id: str, **_: object) -> HostedZone:
        return await self._zone.ask(partial(self._hosted, zone_id))

    async def list_hosted_zones_by_name(self, _name: str) -> tuple[HostedZone, ...]:
        return await self._zone.ask(lambda: (self._hosted(self._zone.id),) if self._zone.id else ())

    async def create_hosted_zone(self, _name: str, reference: str) -> CreatedHostedZone:
        def create() -> CreatedHostedZone:
            if reference in self._references:
                raise ServiceError(Failure.ZONE_TOKEN_USED, "already created")
            self._references.add(reference)
            self._zone.create(reference)
            self._tags.clear()
            return CreatedHostedZone(self._hosted(self._zone.id), self._pending())

        return await self._zone.tell(create)

    async def delete_hosted_zone(self, zone_id: str) -> ChangeInfo:
        def delete() -> ChangeInfo:
            self._hosted(zone_id)
            if self._zone.records:
                raise ServiceError(Failure.ZONE_NOT_EMPTY, "not empty")
            self._zone.delete()
            return self._pending()

        return await self._zone.tell(delete)

    async def list_tags(self, _zone_id: str, **_: object) -> dict[str, str]:
        return dict(self._tags)

    async def change_tags(self, _zone_id: str, add: dict[str, str], _remove: Sequence[str]) -> None:
        self._tags.update(add)

    async def list_record_sets(self, zone_id: str, *, start: RecordKey | None, **_: object) -> RecordPage:
        def page() -> RecordPage:
            self._hosted(zone_id)
            self._zone.log.read(self._zone.visible, None)
            found = sorted(record_sets(self._zone.visible), key=lambda each: place(each.key))
            return RecordPage(tuple(each for each in found if not start or place(each.key) >= place(start)), None)

        return await self._zone.ask(page)

    async def change_record_sets(self, zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        def edit(records: Records) -> ChangeInfo:
            present = {each.key: each for each in record_sets(records)}
            try:
                applied(self._hosted(zone_id), present, changes, self._complaint)
            except Refusal as refusal:
                said = refusal.messages
                raise RefusedBatchError(Failure.BATCH_REFUSED, said[0], "InvalidChangeBatch", messages=said) from None
            for change in changes:
                key, new = key_of(change.record_set), change.record_set
                remove(records, at(records, key))
                if change.action is ChangeAction.CREATE:
                    self._zone.add(records, key, new.ttl, map(plain, new.values))
            return self._pending()

        creates = [key_of(each.record_set) for each in changes if each.action is ChangeAction.CREATE]
        return await self._zone.change(edit, [key_of(each.record_set) for each in changes], creates)

    async def get_change(self, change_id: str, **_: object) -> ChangeInfo:
        is_over = await self._zone.ask(lambda: self._zone.network.clock.monotonic() >= float(change_id))
        return ChangeInfo(change_id, ChangeStatus.INSYNC if is_over else ChangeStatus.PENDING)

    def allowance(self, _zone_id: str, waiting: int) -> Allowance:
        return Allowance(max(waiting, 1))

    def reserve(self, *_: object) -> bool:
        """There is always enough budget."""
        return True

    give_back = hurry = reserve

    def _hosted(self, zone_id: str) -> HostedZone:
        if zone_id != self._zone.id:
            raise ServiceError(Failure.NO_SUCH_ZONE, "no such hosted zone")
        return HostedZone(zone_id, DOMAIN, self._zone.token, private=False, name_servers=("ns.example.net",))

    def _pending(self) -> ChangeInfo:
        return ChangeInfo(str(self._zone.network.clock.monotonic() + self._zone.propagation), ChangeStatus.PENDING)

    def _complaint(self, change: RecordSetChange) -> str:
        name = change.record_set.key.name
        is_refused = change.action is ChangeAction.CREATE and self._zone.is_refused(name)
        return f"RRSet with DNS name {name}. is not permitted in zone {DOMAIN}." if is_refused else ""
