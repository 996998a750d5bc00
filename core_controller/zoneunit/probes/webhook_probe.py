"""Finds out whether the API server can call the webhook. If it cannot, nobody can take a deletion back.

Core's writes skip the webhook, but its dry runs on Zones do not. A dry run stores nothing and needs no further right.
"""

import asyncio
from collections.abc import Callable
from datetime import datetime

import structlog

from core_controller.zoneunit.plan.deletion.outages import PROBE_PERIOD
from core_controller.zoneunit.snapshot import WebhookState
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.meta import ObjectKey, PartialObject
from libdnsapi.runtime.admission import lacks_right, unreachable_webhook
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import DnsapiError, ForbiddenError, InvalidError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store

log = structlog.get_logger(__name__)


class WebhookProbe:
    """One probe for all Zones. It asks only shortly before a deletion is due, and during an outage that it found."""

    def __init__(self, client: Kubernetes, zones: Store[Zone], clock: Clock, changed: Callable[[], None]) -> None:
        """Start without a known outage. `changed` is called when one begins or ends."""
        self._client = client
        self._zones = zones
        self._clock = clock
        self._changed = changed
        self._unreachable = ""
        self._until: datetime | None = None
        self._zone = ObjectKey("", "")
        self._is_needed = asyncio.Event()
        self._asking = asyncio.Lock()

    @property
    def known(self) -> WebhookState:
        """The last result, without a request."""
        return WebhookState(self._unreachable)

    async def ask(self, zone: ObjectKey) -> WebhookState:
        """Return the present state. A known outage needs no request, because a call that hangs would block a worker."""
        if not self._unreachable:
            async with self._asking:
                if not self._unreachable:
                    return await self._probe(zone)
        return self.known

    def watch(self, zone: ObjectKey, until: datetime) -> None:
        """Ask regularly until this time."""
        self._zone = zone
        self._until = max(until, self._until or until)
        self._is_needed.set()

    async def run(self) -> None:
        """Ask regularly while that is needed, until cancelled."""
        while await self._is_needed.wait():
            await self._clock.sleep(PROBE_PERIOD)
            if not self._unreachable and (self._until is None or self._until <= self._clock.now()):
                self._is_needed.clear()
            elif (zone := self._live_zone()) is not None:
                await self._probe(zone)
            else:
                self._note("")

    def _live_zone(self) -> ObjectKey | None:
        """Return a Zone that is not being deleted. The API server calls the webhook for no other."""
        return self._zone if self._is_live(self._zone) else next(filter(self._is_live, self._zones.keys()), None)

    def _is_live(self, key: ObjectKey) -> bool:
        zone = self._zones.fitting(key)
        return zone is not None and not zone.metadata.deleting

    async def _probe(self, zone: ObjectKey) -> WebhookState:
        self._zone = zone
        try:
            raw = await self._client.merge_patch(ZONES, zone, {}, subresource="status", dry_run=True)
        except (ForbiddenError, InvalidError) as error:
            if lacks_right(error):  # the request has not reached admission
                return WebhookState(self._unreachable, is_unknown=True)
            self._note("")  # a refusal is no outage, and must not stop deletions for ever
        except DnsapiError as error:
            if not (name := unreachable_webhook(error)):
                return WebhookState(self._unreachable, is_unknown=True)
            self._note(name, str(error))
        else:
            if PartialObject.model_validate_json(raw).metadata.deleting:
                return WebhookState(self._unreachable, is_unknown=True)
            self._note("")
        return self.known

    def _note(self, unreachable: str, error: str = "") -> None:
        if unreachable == self._unreachable:
            return
        self._unreachable = unreachable
        if unreachable:
            log.warning("deletions wait because the API server cannot call the webhook", error=error)
            self._is_needed.set()
        else:
            log.info("deletions no longer wait for the webhook")
        self._changed()
