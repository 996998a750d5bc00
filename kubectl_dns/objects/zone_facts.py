"""Reads a Zone's permissions, and its visibility, name servers, signing, warnings, pause and held deletions."""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from libdnsapi.api._waits import UNREAD_CAUSES, WaitCause
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.externaldns.names import MANAGED_BY, MANAGED_BY_LABEL
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, PAUSED_ANNOTATION
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.states import CONDITIONS, State, summarise

PUBLIC, PRIVATE = "Public", "Private"
Zone = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class ZoneSigning:
    """A Zone's `status.dnssec`."""

    state: str
    ds: tuple[str, ...]
    message: str
    needs_person: bool
    keys: tuple[str, ...] | None = None
    """None if they could never be read."""

    def as_json(self) -> dict[str, Any]:
        """Return the fields that scripts read."""
        return {"state": self.state, "ds": self.ds, "message": self.message, "needsPerson": self.needs_person}


def signing(zone: Zone | None) -> ZoneSigning | None:
    """Return the signing of a Zone, or None if it is not watched."""
    if not (found := ((zone or {}).get("status") or {}).get("dnssec")):
        return None
    needs_person = bool((found.get("waitsFor") or {}).get("needsPerson"))
    keys = tuple(found["keys"]) if "keys" in found else None
    return ZoneSigning(found["state"], tuple(found.get("ds") or ()), found.get("message", ""), needs_person, keys)


def is_signed(zone: Zone | None) -> bool:
    """Return True if a Zone is known to have keys."""
    return bool((found := signing(zone)) and found.keys)


def is_private(zone: Zone | None) -> bool:
    """Return True if a Zone answers only inside its networks. None is a Zone that may not be read."""
    return bool(zone and (zone.get("status") or {}).get("visibility") == PRIVATE)


def is_protected(zone: Zone) -> bool:
    """Return True if a Zone has `spec.protection`, even an empty one."""
    return zone["spec"].get("protection") is not None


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


def warnings(zone: Zone) -> dict[str, str]:
    """Return the messages of a Zone's warnings, by reason."""
    return {one["reason"]: one.get("message", "") for one in (zone.get("status") or {}).get("warnings") or ()}


def is_gone(zone: Zone) -> bool:
    """Return True if the provider does not find a Zone's hosted zone."""
    said = (zone.get("status") or {}).get("conditions") or ()
    return any(one.get("reason") == Reason.EXTERNAL_RESOURCE_NOT_FOUND for one in said)


def why_unread(zone: Zone) -> str:
    """Return why the provider of a live Zone cannot be read, "" if it can."""
    return _describe_wait(zone, UNREAD_CAUSES)


def why_full(zone: Zone) -> str:
    """Return the message of a Zone that has no room for new records, otherwise ""."""
    return _describe_wait(zone, {WaitCause.ZONE_FULL})


def _describe_wait(zone: Zone, causes: Container[str]) -> str:
    if summarise(zone, [ConditionType.PROGRAMMED]).waits_for not in causes:
        return ""
    return next(str(one["message"]) for one in zone["status"]["conditions"] if one["type"] == ConditionType.PROGRAMMED)


def is_undelegated(zone: Zone, others: Iterable[Zone]) -> bool:
    """Return True if the Zone above sends no resolver to a Zone. The warning is also given if it sends only some."""
    if WarningReason.NOT_DELEGATED not in warnings(zone):
        return False
    own, domain = {server.lower().removesuffix(".") for server in name_servers(zone)}, zone["spec"]["domainName"]
    reports = (report for one in others for report in (one.get("status") or {}).get("childZones") or ())
    return all(own.isdisjoint(one.get("nameServers") or ()) for one in reports if one.get("delegatedAt") == domain)


def is_paused(zone: Zone) -> bool:
    """Return True if a Zone is paused, or is about to be."""
    return bool((zone.get("status") or {}).get("paused")) or _annotation(zone, PAUSED_ANNOTATION) == "true"


def sum_up_hold(zone: Zone) -> str:
    """Return the namespaces of a hold as the status has them, such as `ci (30), shop (1)`, or ""."""
    held = (zone.get("status") or {}).get("heldDeletions") or {}
    named = [f"{one['name']} ({one['count']})" for one in held.get("namespaces", ())]
    more = held.get("namespaceCount", 0) - len(named)
    return ", ".join(named) + (f" and {more} more" if more > 0 else "")


def held_deletions(zone: Zone) -> int:
    """Return how many deletions wait for a confirmation."""
    held = (zone.get("status") or {}).get("heldDeletions")
    return int(held["count"]) if held and held.get("token") != _annotation(zone, CONFIRM_DELETIONS_ANNOTATION) else 0


def waiting_deletions(zone: Zone) -> int:
    """Return how many records of deleted RecordSets are still published because of the Zone's protection."""
    return int(((zone.get("status") or {}).get("waitingDeletions") or {}).get("count", 0))


def delays_deletions(zone: Zone) -> bool:
    """Return True if a Zone is protected or has delayed deletions. Removing the protection does not end a delay."""
    return is_protected(zone) or waiting_deletions(zone) > 0


def is_managed(zone: Zone) -> bool:
    """Return True if a pipeline has made a Zone."""
    return (zone["metadata"].get("labels") or {}).get(MANAGED_BY_LABEL) == MANAGED_BY


def _annotation(zone: Zone, name: str) -> str:
    return str((zone["metadata"].get("annotations") or {}).get(name, ""))


def title(zone: Zone) -> str:
    """Return `Zone NAMESPACE/NAME` or `private Zone NAMESPACE/NAME`."""
    return f"{'private ' * is_private(zone)}Zone {zone['metadata']['namespace']}/{zone['metadata']['name']}"
