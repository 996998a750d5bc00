"""Short ways to read what a world has come to."""

from libdnsapi.api.condition_types import KSTATUS_TYPES
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.lifecycle import ItemState, state_of
from libdnsapi.runtime.events import Event
from tests.core_controller.zoneunit.objects import ZONE
from tests.core_controller.zoneunit.world import World

WWW = ObjectKey("platform", "www")
TEAM_WWW = ObjectKey("team", "www")
PROGRAMMED = {"Accepted": ("True", "Accepted"), "Programmed": ("True", "Programmed")}
_WORDS = {ItemState.ACTIVE: "live", ItemState.DELAYED: "waiting", ItemState.DELETING: "leaving"}


def words(world: World, key: ObjectKey = WWW) -> dict[str, tuple[str, str]]:
    """Return a RecordSet's Accepted and Programmed as (status, reason)."""
    return {
        c.type: (c.status, c.reason) for c in world.record_set(key).status.conditions if c.type not in KSTATUS_TYPES
    }


def zone_words(world: World, key: ObjectKey = ZONE) -> dict[str, tuple[str, str]]:
    """Return a Zone's Accepted and Programmed as (status, reason)."""
    return {c.type: (c.status, c.reason) for c in world.zone(key).status.conditions if c.type not in KSTATUS_TYPES}


def message(world: World, key: ObjectKey = WWW, type_: str = "Accepted") -> str:
    """Return the message of a RecordSet's condition."""
    found = world.condition(world.record_set(key), type_)
    return found.message if found is not None else ""


def zone_message(world: World, type_: str = "Accepted") -> str:
    """Return the message of the Zone's condition."""
    found = world.condition(world.zone(ZONE), type_)
    return found.message if found is not None else ""


def items(world: World, unit: ObjectKey = ZONE) -> dict[str, str]:
    """Return every item of a unit and its slices by claim name: "live", "waiting", "leaving" or "not allowed"."""
    ledgers = [world.unit(unit), *(piece for piece in world.slices() if piece.unit_key == unit)]
    return {
        item.record_set_name: _WORDS.get(state_of(item), "not allowed")
        for ledger in ledgers
        for item in ledger.spec.record_sets
    }


def warnings(world: World, key: ObjectKey) -> dict[str, str]:
    """Return the warnings of a RecordSet by reason."""
    return {each.reason: each.message for each in world.record_set(key).status.warnings or ()}


def told(world: World, key: ObjectKey, reason: str) -> list[Event]:
    """Return the Warning Events about an object with a reason."""
    about = [one for one in world.recorder.events if (one.regarding.namespace, one.regarding.name) == key]
    return [one for one in about if (one.type, one.reason) == ("Warning", reason)]


def list_kstatus_conditions(claim: Zone | RecordSet) -> list[str]:
    return [f"{one.type}={one.status} {one.reason}" for one in claim.status.conditions if one.type in KSTATUS_TYPES]
