"""Route 53's API on simulated zones, for the adapter's real service."""

from collections.abc import Collection, Mapping, Sequence
from contextvars import ContextVar
from dataclasses import replace
from functools import partial

from libdnsapi.engine.adapter import Allowance, Network, NetworkAction, Priority, RecordKey, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from route53_controller.aws.api import (
    ChangeAction,
    ChangeInfo,
    ChangeStatus,
    CreatedHostedZone,
    Dnssec,
    HostedZone,
    RecordPage,
    RecordSetChange,
)
from route53_controller.service import Route53Service
from tests.fakes.route53 import place
from tests.simulation.judge.objects import LONGEST_CALL
from tests.simulation.world.calls import Calls
from tests.simulation.world.pages import Pages
from tests.simulation.world.plain import ACCOUNT, key_of
from tests.simulation.world.records import DOMAIN, Key, Records
from tests.simulation.world.route53_records import apply_batch, listed
from tests.simulation.world.vpcs import REGION, change_vpc
from tests.simulation.world.zone import Zone

_WANTED = ContextVar[Collection[str]]("wanted", default=())
_ONLY = ContextVar[Collection[str]]("only", default=())
"""The engine does not get to see the page's other names."""


class WatchedService(Route53Service):
    """The real service. It notes which names a read is for, because Route 53's API has only a start."""

    async def look_up(self, zone_id: str, names: Collection[str], *how: object) -> Mapping[str, tuple[RecordSet, ...]]:
        _WANTED.set(names)
        try:
            return await super().look_up(zone_id, names, *how)
        finally:
            _WANTED.set(())

    async def read_txt(self, zone_id: str, name: str, priority: Priority) -> tuple[RecordSet, ...]:
        _ONLY.set([name])
        try:
            return await super().read_txt(zone_id, name, priority)
        finally:
            _ONLY.set(())


class SimulatedRoute53:
    """One account with one hosted zone for each domain at most. A change's id is the time at which it is in sync."""

    def __init__(self, *zones: Calls) -> None:
        self._zones = {calls.zone.domain: calls for calls in zones}
        self._ask, self._tell, self._clock = zones[0].ask, zones[0].tell, zones[0].network.clock
        self._references: set[str] = set()
        self._pages = Pages(lambda key: place(RecordKey(*key)))

    async def caller_account(self) -> str:
        return ACCOUNT

    async def get_hosted_zone(self, zone_id: str, **_: object) -> HostedZone:
        return await self._ask(lambda: self._shown(self._calls(zone_id)))

    async def get_dnssec(self, zone_id: str) -> Dnssec:
        await self.get_hosted_zone(zone_id)
        return Dnssec("NOT_SIGNING")

    async def list_hosted_zones_by_name(self, name: str) -> tuple[HostedZone, ...]:
        zone = self._zones[name].zone
        return await self._ask(lambda: (replace(_hosted(zone), vpcs=()),) if zone.id else ())

    async def create_hosted_zone(self, name: str, reference: str, vpc: Network | None = None) -> CreatedHostedZone:
        calls, sent_at = self._zones[name], self._clock.monotonic()
        zone = calls.zone

        def create() -> CreatedHostedZone:
            if reference in self._references:
                raise ServiceError(Failure.ZONE_TOKEN_USED, "already created")
            self._references.add(reference)
            is_late = zone.now - sent_at > LONGEST_CALL
            if zone.id and is_late:  # a stranger's second zone, which nobody uses
                raise ServiceError(Failure.UNKNOWN_OUTCOME, "no answer")
            zone.create(reference, is_late=is_late)
            if vpc:
                change_vpc(calls, NetworkAction.ASSOCIATE, vpc.id, sent_at)
            return CreatedHostedZone(self._shown(calls), _pending(zone.now + next(zone.propagation)))

        return await self._tell(create)

    async def change_vpc(self, zone_id: str, action: NetworkAction, vpc: Network) -> None:
        sent_at = self._clock.monotonic()
        await self._tell(lambda: change_vpc(self._calls(zone_id), action, vpc.id, sent_at))

    async def list_vpc_authorizations(self, zone_id: str) -> tuple[Network, ...]:
        return await self._ask(lambda: tuple(Network(each, REGION) for each in self._calls(zone_id).zone.authorized))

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
        if start is None:
            _WANTED.set(())

        def page() -> RecordPage:
            calls = self._calls(zone_id)
            visible, first = calls.zone.visible, start and Key(start.name, *start.set_key)
            wanted = {*_WANTED.get(), *(each.key.name for each in visible.values())} if _WANTED.get() else None
            records, end = self._pages.read(calls, visible, first, _ONLY.get() or wanted)
            return RecordPage(tuple(sorted(listed(records), key=lambda each: place(each.key))), end and RecordKey(*end))

        return await self._ask(page)

    async def change_record_sets(self, zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        calls = next((each for each in self._zones.values() if each.zone.id == zone_id), self._zones[DOMAIN])

        def edit(records: Records) -> None:
            apply_batch(self._calls(zone_id).zone, _hosted(calls.zone), records, changes)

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

    def _shown(self, calls: Calls) -> HostedZone:
        if calls.zone.vpcs:
            calls.log.networks.read()
        return _hosted(calls.zone)

    def _calls(self, zone_id: str) -> Calls:
        for calls in self._zones.values():
            if calls.zone.id == zone_id:
                return calls
        raise ServiceError(Failure.NO_SUCH_ZONE, "no such hosted zone")


def _hosted(zone: Zone) -> HostedZone:
    vpcs = tuple(Network(each, REGION) for each in zone.vpcs)
    return HostedZone(zone.id, zone.domain, zone.token, bool(vpcs), None, () if vpcs else zone.name_servers, vpcs)


def _pending(in_sync_at: float) -> ChangeInfo:
    return ChangeInfo(str(in_sync_at), ChangeStatus.PENDING)
