"""A webhook provider as one identity sees it: the engine's `Service`."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from hashlib import sha256

from bridge_controller import changes, splits
from bridge_controller.replacements import Writer
from bridge_controller.webhook import Webhook
from bridge_controller.zones import ZoneView
from libdnsapi.api.providers.bridge.identity import BridgeIdentitySpec, BridgeZone
from libdnsapi.provider import (
    Failure,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    Refusal,
    Service,
    ServiceError,
    UnlistedZoneError,
)

INSTANCE_DIGITS = 12


@dataclass(frozen=True, slots=True)
class BridgeService(Service):
    """The zones and records of one identity at a webhook provider.

    The protocol has no zones. The identity lists them, and a known record (witness) in each proves that it exists.
    """

    webhook: Webhook
    spec: BridgeIdentitySpec
    caller: str
    """The identity's name for the metrics."""
    listed: Callable[[str, bool], None]
    """Called after each list with a domain, and with whether the list showed that domain's zone."""

    async def account(self) -> str:
        """Return the name of the bridge instance, which serves as the account."""
        return self.spec.instance

    def zone_id(self, domain: str) -> str:
        """Return the domain and a digest of the instance: two instances can serve two views of one domain."""
        return f"{domain}@{sha256(self.spec.instance.encode()).hexdigest()[:INSTANCE_DIGITS]}"

    def _zone(self, zone_id: str) -> BridgeZone:
        """Find a zone. One that the identity no longer lists never counts as missing, because its records exist."""
        domain = zone_id.partition("@")[0]
        if zone_id != self.zone_id(domain):
            raise ServiceError(Failure.NO_SUCH_ZONE, "the zone belongs to another instance of the bridge")
        for zone in self.spec.zones:
            if zone.domain == domain:
                return zone
        message = f"the BridgeIdentity does not list {domain}"
        raise ServiceError(Failure.ACCESS_DENIED, message, advice="its owner must add the zone to spec.zones")

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone of the identity without calling the provider. The zone is verified when records are listed."""
        del priority
        return ProviderZone(zone_id, self._zone(zone_id).domain)

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return the zone of this domain if the identity lists it."""
        return tuple(ProviderZone(self.zone_id(domain), domain) for zone in self.spec.zones if zone.domain == domain)

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets as one page. Raises UNAVAILABLE if the zone's known record (witness) is not listed."""
        del start, priority
        return Page((await self._view(zone_id)).record_sets())

    async def _view(self, zone_id: str) -> ZoneView:
        zone = self._zone(zone_id)
        try:
            listing = await self.webhook.records(self.caller)
        except ServiceError:
            self.listed(zone.domain, False)
            raise
        view = ZoneView(self.spec, zone, listing.entries, self.webhook.keeps_dots)
        self.listed(zone.domain, view.has_witness)
        if view.has_witness:
            return view
        message, advice = view.why_unlisted(await self.webhook.domain_filter(self.caller))
        error = UnlistedZoneError if view.is_empty else ServiceError
        raise error(Failure.UNAVAILABLE, message, advice=advice, wrote_nothing=True)

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Send a batch. The provider may ignore or alter any part of it; only a later list tells.

        Old entries go back as the last list had them, because providers keep their ids in them.
        """
        latest = self.webhook.latest
        view = ZoneView(self.spec, self._zone(zone_id), latest.entries if latest else {}, self.webhook.keeps_dots)
        if not view.has_witness:
            view = await self._view(zone_id)
        _refuse(changes.refusals(batch, view, await self.webhook.domain_filter(self.caller)))
        proposed = changes.proposed(batch, view)
        adjusted = await self.webhook.adjusted(self.caller, proposed) if proposed else {}
        _refuse(changes.alterations(batch, view, adjusted))
        bare = splits.at_risk(adjusted) if view.txt == "Bare" else {}
        if self.webhook.splits_bare_text:
            _refuse(map(splits.refusal, bare))
        read = partial(self._view, zone_id)
        await Writer(self.webhook, self.caller, read, view.entries, bare).write(*changes.calls(batch, view, adjusted))
        return ""


def _refuse(found: Iterable[Refusal]) -> None:
    if refusals := tuple(found):
        raise ServiceError(Failure.BATCH_REFUSED, refusals[0].message, refusals=refusals, wrote_nothing=True)
