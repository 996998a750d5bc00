"""Makes the calls about DNSSEC with workers of its own, so that a slow or denied one never delays a record."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Priority, Service
from libdnsapi.engine.dnssec import Switch
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of
from libdnsapi.engine.zone.model.dnssec import ObservedSigning, SigningCall
from libdnsapi.engine.zone.model.observation import ObservedZone
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.reconciler import Result


@dataclass(slots=True)
class SigningCalls:
    """The next call and the last result of each ZoneUnit. It decides nothing but the pause after a call."""

    enqueue: Callable[[ObjectKey], None]
    done: Callable[[ObjectKey], None]
    """Queues the ZoneUnit for its next plan."""
    clock: Clock
    settings: ZoneUnitSettings
    sights: dict[ObjectKey, ObservedSigning] = field(default_factory=dict)
    _next: dict[ObjectKey, tuple[SigningCall, Service, ObservedSigning | None]] = field(default_factory=dict)

    def request(self, key: ObjectKey, call: SigningCall, service: Service, basis: ObservedSigning | None) -> None:
        """Queue a call. It is dropped if there is a newer result than the one that it was planned from."""
        self._next[key] = call, service, basis
        self.enqueue(key)

    def cancel(self, key: ObjectKey) -> None:
        """Drop a call that has not begun."""
        self._next.pop(key, None)

    def forget(self, key: ObjectKey) -> None:
        """Forget a ZoneUnit."""
        self.cancel(key)
        self.sights.pop(key, None)

    async def reconcile(self, key: ObjectKey) -> Result:
        """Make the call of a ZoneUnit."""
        if key in self._next:
            call, service, basis = self._next.pop(key)
            if basis is self.sights.get(key):
                self.sights[key] = await self._make_call(call, service, basis)
            self.done(key)
        return Result()

    async def _make_call(self, call: SigningCall, service: Service, before: ObservedSigning | None) -> ObservedSigning:
        """Switch signing if the call asks for that, read its state, and decide when to ask again."""
        observed = _carry_over(before, call)
        if call.switches:
            observed = await _switched(observed, service, self.clock.now())
        observed = await _read(observed, service)

        is_current = observed.read_error is None and not observed.change_id
        if is_current and _is_reached(observed):
            return replace(observed, attempts=0, switch_error=None)
        if is_current and not call.switches:
            return observed  # only the planner decides whether it is safe to switch

        error = observed.read_error or observed.switch_error
        is_brief = error is None or consequence_of(error).mends is Recovery.SOON
        first_pause = self.settings.retry_first if is_brief else self.settings.later_first
        attempts = observed.attempts + 1
        pause = doubled(first_pause, attempts, self.settings.drift_interval)
        return replace(observed, attempts=attempts, again_at=self.clock.now() + pause)


def _carry_over(before: ObservedSigning | None, call: SigningCall) -> ObservedSigning:
    """Return what is still known before a call. Earlier attempts count only for the same goal and circumstances."""
    if before is None:
        return ObservedSigning(call, None, ds_found_at=None)
    if before.call.circumstances != call.circumstances or before.call.wanted != call.wanted:
        return ObservedSigning(call, None, ds_found_at=before.ds_found_at)
    return replace(before, call=call, signing=None, read_error=None, again_at=None, has_propagated=False)


def _is_reached(observed: ObservedSigning) -> bool:
    wanted, seen = observed.call.wanted, observed.signing
    return wanted is None or seen is None or seen.switch is (Switch.ON if wanted else Switch.OFF)


async def _switched(observed: ObservedSigning, service: Service, now: datetime) -> ObservedSigning:
    try:
        change_id = await _send(observed.call, service)
    except ServiceError as error:
        return replace(observed, switch_error=error, ds_found_at=now if error.parent_has_ds else observed.ds_found_at)
    return replace(observed, switch_error=None, change_id=change_id)


async def _send(call: SigningCall, service: Service) -> str:
    signed = call.wanted is not False
    if not signed and call.has_tags and ObservedZone(tags=await service.tags(call.zone_id)).is_shared:
        raise ServiceError(Failure.INVALID_REQUEST, "Several clusters share the zone now", advice="it stays signed")
    name, content = call.active_record
    if name and await service.read_txt(call.zone_id, name, Priority.USER) != content:
        raise ServiceError(Failure.UNAVAILABLE, "Another cluster may have become active")
    if call.only_withdraws:
        await service.withdraw_ds(call.zone_id)
        return ""
    return await service.set_signing(call.zone_id, call.key, signed=signed)


async def _read(observed: ObservedSigning, service: Service) -> ObservedSigning:
    zone_id = observed.call.zone_id
    try:
        if observed.change_id and await service.is_over(zone_id, observed.change_id, priority=Priority.VERIFY):
            observed = replace(observed, change_id="", has_propagated=True)
        return replace(observed, signing=await service.signing(zone_id))
    except ServiceError as error:
        change_id = "" if error.failure is Failure.NO_SUCH_CHANGE else observed.change_id
        return replace(observed, read_error=error, change_id=change_id)
