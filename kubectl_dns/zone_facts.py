"""Reads a Zone's permissions, and its visibility, name servers, pause and held deletions."""

from collections.abc import Mapping
from typing import Any

from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, PAUSED_ANNOTATION
from libdnsapi.api.states import CONDITIONS, State, summarise

PUBLIC, PRIVATE = "Public", "Private"
Zone = Mapping[str, Any]


def is_private(zone: Zone | None) -> bool:
    """Return True if a Zone answers only inside its networks. None is a Zone that may not be read."""
    return bool(zone and (zone.get("status") or {}).get("visibility") == PRIVATE)


def allows(zone: Zone, annotation: str) -> bool:
    """Return True if a Zone's owner has given a permission."""
    return is_true((zone["metadata"].get("annotations") or {}).get(annotation))


def visibility(zone: Zone) -> str:
    """Return Public or Private.

    Return "" until the provider has the zone, because the status does not say it before.
    """
    if is_private(zone):
        return PRIVATE
    return PUBLIC if name_servers(zone) or summarise(zone, CONDITIONS["Zone"]).state is State.LIVE else ""


def name_servers(zone: Zone | None) -> tuple[str, ...]:
    """Return the name servers that anybody can ask about a Zone. A private Zone has none."""
    return () if zone is None or is_private(zone) else tuple((zone.get("status") or {}).get("nameServers") or ())


def hides_name_servers(zone: Zone | None) -> bool:
    """Return True if a public Zone is ready, and its provider does not report name servers."""
    return zone is not None and visibility(zone) == PUBLIC and not name_servers(zone)


def is_paused(zone: Zone) -> bool:
    """Return True if a Zone is paused, or is about to be."""
    return bool((zone.get("status") or {}).get("paused")) or _annotation(zone, PAUSED_ANNOTATION) == "true"


def held_deletions(zone: Zone) -> int:
    """Return how many deletions wait for a confirmation."""
    held = (zone.get("status") or {}).get("heldDeletions")
    return int(held["count"]) if held and held.get("token") != _annotation(zone, CONFIRM_DELETIONS_ANNOTATION) else 0


def _annotation(zone: Zone, name: str) -> str:
    return str((zone["metadata"].get("annotations") or {}).get(name, ""))


def title(zone: Zone) -> str:
    """Return `Zone NAMESPACE/NAME` or `private Zone NAMESPACE/NAME`."""
    return f"{'private ' * is_private(zone)}Zone {zone['metadata']['namespace']}/{zone['metadata']['name']}"
