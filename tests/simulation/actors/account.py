"""A stranger who can do anything with the zone itself. Each trouble ends after `seconds`."""

import asyncio

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.judge.sight import disown_everything
from tests.simulation.world.records import Records
from tests.simulation.world.world import World
from tests.simulation.world.zone import Write

LONGEST_WAIT = 600
"""Seconds between two looks for a missing zone."""


class AccountHolder:
    """Leaves a zone alone until its Zone has it."""

    def __init__(self, world: World) -> None:
        self._world, self._zone = world, world.zone

    def hide_zone(self, seconds: float) -> None:
        """Have the provider deny that the zone exists, as a DNS server does that starts without it."""
        if self._is_in_use:
            self._hide(seconds)

    def sign_zone(self, *, signed: bool = True) -> None:
        """Have a DNS server begin or cease to sign the zone."""
        self._zone.version += signed != self._zone.is_signed
        self._zone.is_signed = signed

    def delete_zone(self, seconds: float, *, copies: bool = False) -> None:
        """Delete the zone, and create it anew, perhaps with copies of its records. The owner then adopts it."""
        world, zone = self._world, self._zone
        if not self._is_in_use:
            return
        old_id, records = zone.id, zone.records if copies else {}
        is_named_by_domain = not world.provider.zone_field or zone.domain in old_id
        self._hide(seconds)
        zone.delete(zone.now, None)
        if not is_named_by_domain:
            disown_everything(world.judge)
        world.clock.loop.create_task(self._create(seconds, old_id if is_named_by_domain else "", records))

    @property
    def _is_in_use(self) -> bool:
        found = self._world.api.read(ZONES, self._world.key) or {}
        said = {(each["type"], each["status"]) for each in found.get("status", {}).get("conditions", ())}
        return ("Programmed", "True") in said and bool(self._zone.id) and not self._zone.is_hidden

    def _hide(self, seconds: float) -> None:
        """A webhook provider has no error for that. It lists nothing."""
        self._zone.hidden_since, self._zone.hidden_until = self._zone.now, self._zone.now + seconds
        if self._world.provider.dialect.traits.best_effort:
            self._zone.empty_until = self._zone.hidden_until
        self._zone.out_of_order(seconds + LONGEST_WAIT)
        self._zone.counts["missing zones"] += 1

    async def _create(self, after: float, same_id: str, records: Records) -> None:
        world, zone = self._world, self._zone
        await asyncio.sleep(after)
        zone.create()
        world.judge.zone.is_strangers = not same_id
        zone.id, copies = same_id or zone.id, {}
        for each in records.values():
            zone.add(copies, each.key, each.ttl, [each.value], each.routing)
        zone.store(Write(False, zone.now, zone.records, copies))
        if world.provider.zone_field and world.api.read(ZONES, world.key) is not None:
            await world.api.merge_patch(ZONES, world.key, {"spec": {"adoption": {world.provider.zone_field: zone.id}}})
