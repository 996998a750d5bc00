"""Calls at the provider during which somebody edits the ledger, or the process ends."""

from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from datetime import timedelta

from libdnsapi.engine.adapter import Priority, RecordKey
from route53_controller.aws.api import ChangeInfo, RecordPage, RecordSetChange
from tests.libdnsapi.engine.zone.world import World


class Journal:
    """The calls in order; at the first call of `action` somebody edits the ledger."""

    def __init__(self, world: World, action: str, edit: Callable[[], Awaitable[None]]) -> None:
        self.calls: list[str] = []
        self.priorities: list[Priority] = []
        self.pause = timedelta()
        self._world = world
        self._action = action
        self._edit: Callable[[], Awaitable[None]] | None = edit
        self._lists, self._changes, self._states = (
            world.route53.list_record_sets,
            world.route53.change_record_sets,
            world.route53.get_change,
        )
        world.route53.list_record_sets = self.list_record_sets  # type: ignore[method-assign]
        world.route53.change_record_sets = self.change_record_sets  # type: ignore[method-assign]
        world.route53.get_change = self.get_change  # type: ignore[method-assign]

    async def list_record_sets(
        self, zone_id: str, *, start: RecordKey | None = None, max_items: int = 300, priority: Priority = Priority.USER
    ) -> RecordPage:
        page = await self._lists(zone_id, start=start, max_items=max_items, priority=priority)
        await self._note("list")
        self.priorities.append(priority)
        return page

    async def change_record_sets(self, zone_id: str, changes: list[RecordSetChange]) -> ChangeInfo:
        await self._note("change")
        return await self._changes(zone_id, changes)

    async def get_change(self, change_id: str, *, zone_id: str, priority: Priority = Priority.USER) -> ChangeInfo:
        found = await self._states(change_id, zone_id=zone_id, priority=priority)
        await self._note("state")
        self.priorities.append(priority)
        return found

    async def _note(self, action: str) -> None:
        self.calls.append(action)
        self._world.clock.jump(self.pause)
        if action == self._action and self._edit is not None:
            edit, self._edit = self._edit, None
            await edit()


class KilledError(Exception):
    """The process ends here."""


def killed_at(world: World, call: int, *, arrives: bool) -> None:
    """Have the process end in the place of the answer to this batch, which arrives at Route 53 or not."""
    answer, calls = world.route53.change_record_sets, Counter[str]()

    async def change_record_sets(zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        calls["all"] += 1
        if calls["all"] != call:
            return await answer(zone_id, changes)
        if arrives:
            await answer(zone_id, changes)
        raise KilledError

    world.route53.change_record_sets = change_record_sets  # type: ignore[method-assign]
