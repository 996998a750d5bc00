"""Writes the tags of a zone. A tag that the provider refuses stops no other."""

from dataclasses import replace

from libdnsapi.api.names import RESERVED_TAG_KEYS
from libdnsapi.engine.adapter import Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.apply.active_passive import RoleCheck
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.actions import ChangeTags, Notice
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState

_OF_ONE_TAG = frozenset({Failure.INVALID_REQUEST, Failure.LIMIT_EXCEEDED})
"""The failures that a single tag can cause."""
_KEYS_SHOWN = 5


async def change_tags(
    action: ChangeTags,
    snapshot: ZoneSnapshot,
    state: UnitState,
    memory: ZoneMemory,
    service: Service,
    may_write: RoleCheck,
) -> tuple[UnitState, list[Notice]]:
    """Change the zone's tags. Return the state afterwards, and the Events to emit."""
    try:
        if memory.backoffs.tagging.failures:  # the failed call may have made the zone a shared one
            memory.content.tags_read(await service.tags(action.zone_id))
        if not (memory.backoffs.tagging.failures and memory.content.is_shared):
            if not await _write(action, memory, service, may_write):
                return state, []
            state = state.model_copy(update={"tag_keys": action.tag_keys})
    except ServiceError as error:
        return state, _failed(error, snapshot, memory)
    memory.backoffs.tagging.clear()
    return state, []


async def _write(action: ChangeTags, memory: ZoneMemory, service: Service, may_write: RoleCheck) -> bool:
    """Write all tags together, or else in parts. Return False if the role is in doubt."""
    parts = _parts(action)
    if len(parts) > 1 and await may_write() and await _send(action, memory, service) is None:
        return True
    refused: dict[str, ServiceError] = {}
    for part in parts:
        if not await may_write():
            return False
        if error := await _send(part, memory, service):
            refused |= dict.fromkeys((*part.remove, *part.add), error)
    if refused:
        first, keys = next(iter(refused.values())), ", ".join(f'"{key}"' for key in [*refused][:_KEYS_SHOWN])
        more = f" and {len(refused) - _KEYS_SHOWN} more" if len(refused) > _KEYS_SHOWN else ""
        raise replace(first, message=f"{first.message} (refused tags: {keys}{more})")
    return True


def _parts(action: ChangeTags) -> list[ChangeTags]:
    """Split a tag change into calls: removals first, to make room, then the owner's tags, then each other tag.

    The owner's tags stay together, because some of them alone would name another Zone.
    """
    owner = {key: value for key, value in action.add.items() if key in RESERVED_TAG_KEYS}
    others = ({key: value} for key, value in action.add.items() if key not in owner)
    removals = [replace(action, add={}, remove=(key,)) for key in action.remove]
    return removals + [replace(action, add=tags, remove=()) for tags in (owner, *others) if tags]


async def _send(action: ChangeTags, memory: ZoneMemory, service: Service) -> ServiceError | None:
    """Send one tag change. Return the error if a single tag may have caused it, and raise any other error."""
    try:
        await service.change_tags(action.zone_id, dict(action.add), action.remove)
    except ServiceError as error:
        if error.failure not in _OF_ONE_TAG:
            raise
        return error
    memory.tags_changed(action.add, action.remove)
    return None


def _failed(error: ServiceError, snapshot: ZoneSnapshot, memory: ZoneMemory) -> list[Notice]:
    if error.failure is Failure.NO_SUCH_ZONE:
        memory.lookup.zone_in_doubt()
    elif memory.content.is_shared:  # Its tags are never written again, so no condition will report this.
        note = f"{failure_message(error)}. The {snapshot.dialect.words.zone} is shared now, so set these tags by hand."
        return [Notice("Zone", snapshot.zone_key, consequence_of(error).reason, note, "ChangeTags", "Warning")]
    else:
        memory.backoffs.tagging.note(error, snapshot.now, snapshot.settings)
    return []
