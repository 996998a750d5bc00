"""Reads a Zone's permissions, and its visibility, name servers, signing, warnings, pause and held deletions."""

from collections.abc import Container, Iterable
from dataclasses import dataclass
from typing import Any

from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.deletions.held import NAMESPACE_CAUSE
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, PAUSED_ANNOTATION, RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from libdnsapi.api.status.states import CONDITIONS, State, summarise
from libdnsapi.api.status.waits import UNREAD_CAUSES, WaitCause

PUBLIC = "Public"
PRIVATE = "Private"
DELETIONS_AT_ONCE = 100
"""With default settings, the provider controller may hold deletions in one Zone from this number on."""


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
    if zone is None or zone.status.dnssec is None:
        return None
    dnssec = zone.status.dnssec
    needs_person = dnssec.waits_for is not None and dnssec.waits_for.needs_person
    return ZoneSigning(dnssec.state, dnssec.ds or (), dnssec.message, needs_person, dnssec.keys)


def is_signed(zone: Zone | None) -> bool:
    """Return True if a Zone is known to have keys."""
    found = signing(zone)
    return found is not None and bool(found.keys)


def is_private(zone: Zone | None) -> bool:
    """Return True if a Zone answers only inside its networks. None is a Zone that may not be read."""
    return zone is not None and zone.status.visibility == PRIVATE


def is_protected(zone: Zone) -> bool:
    """Return True if a Zone has `spec.protection`, even an empty one."""
    return zone.spec.protection is not None


def allows(zone: Zone, annotation: str) -> bool:
    """Return True if a Zone's owner has given a permission."""
    return is_true(zone.metadata.annotations.get(annotation))


def visibility(zone: Zone) -> str:
    """Return Public or Private.

    Return "" until the provider has the zone, because the status does not say it before.
    """
    if is_private(zone):
        return PRIVATE
    if name_servers(zone) or summarise(zone.document, CONDITIONS["Zone"]).state is State.LIVE:
        return PUBLIC
    return ""


def name_servers(zone: Zone | None) -> tuple[str, ...]:
    """Return the name servers that anybody can ask about a Zone. A private Zone has none."""
    if zone is None or is_private(zone):
        return ()
    return zone.status.name_servers or ()


def hides_name_servers(zone: Zone | None) -> bool:
    """Return True if a public Zone is ready, and its provider does not report name servers."""
    return zone is not None and visibility(zone) == PUBLIC and not name_servers(zone)


def warnings(stored: Zone | RecordSet) -> dict[str, str]:
    """Return the messages of the warnings of a Zone or RecordSet, by reason."""
    return {warning.reason: warning.message for warning in stored.status.warnings or ()}


def find_other_active(zone: Zone) -> str:
    """Return the warning of a Zone without spec.activePassive whose zone another cluster publishes, or ""."""
    return warnings(zone).get(WarningReason.OTHER_CLUSTER_ACTIVE, "")


def is_gone(zone: Zone) -> bool:
    """Return True if the provider does not find a Zone's hosted zone."""
    return any(condition.reason == Reason.EXTERNAL_RESOURCE_NOT_FOUND for condition in zone.status.conditions)


def why_unread(zone: Zone) -> str:
    """Return why the provider of a live Zone cannot be read, "" if it can."""
    return _describe_wait(zone, UNREAD_CAUSES)


def why_full(zone: Zone) -> str:
    """Return the message of a Zone that has no room for new records, otherwise ""."""
    return _describe_wait(zone, {WaitCause.ZONE_FULL})


def _describe_wait(zone: Zone, causes: Container[str]) -> str:
    programmed = find_condition(zone.status.conditions, ConditionType.PROGRAMMED)
    if programmed is None or summarise(zone.document, [ConditionType.PROGRAMMED]).waits_for not in causes:
        return ""
    return programmed.message


def is_undelegated(zone: Zone, others: Iterable[Zone]) -> bool:
    """Return True if the Zone above sends no resolver to a Zone. The warning is also given if it sends only some."""
    if WarningReason.NOT_DELEGATED not in warnings(zone):
        return False
    own = server_names(name_servers(zone))
    for other in others:
        for report in other.status.child_zones or ():
            if report.delegated_at == zone.spec.domain_name and not own.isdisjoint(report.name_servers or ()):
                return False
    return True


def is_paused(zone: Zone) -> bool:
    """Return True if a Zone is paused, or is about to be."""
    return zone.status.paused is not None or asks_for_pause(zone)


def asks_for_pause(zone: Zone) -> bool:
    """Return True if a Zone's owner has paused it. Its status follows a moment later."""
    return is_true(zone.metadata.annotations.get(PAUSED_ANNOTATION))


def awaits_drift_check(zone: Zone) -> bool:
    """Return True if a drift check was requested, and the provider's controller has not finished it."""
    request = zone.metadata.annotations.get(RECONCILE_REQUEST_ANNOTATION)
    return bool(request) and request != zone.status.handled_reconcile_request


def sum_up_hold(zone: Zone) -> str:
    """Return the namespaces of a hold as the status has them, such as `ci (30), shop (1)`, or ""."""
    held = zone.status.held_deletions
    if held is None:
        return ""
    named = [f"{namespace.name} ({namespace.count})" for namespace in held.namespaces or ()]
    more = (held.namespace_count or 0) - len(named)
    return ", ".join(named) + (f" and {more} more" if more > 0 else "")


def why_held(zone: Zone) -> str:
    """Return the words to append to "held" if the Zone's status names the cause of its hold, or ""."""
    held = zone.status.held_deletions
    return f" because {NAMESPACE_CAUSE}" if held is not None and held.with_namespace else ""


def held_deletions(zone: Zone) -> int:
    """Return how many deletions wait for a confirmation."""
    held = zone.status.held_deletions
    if held is None:
        return 0
    is_confirmed = held.token == zone.metadata.annotations.get(CONFIRM_DELETIONS_ANNOTATION)
    return 0 if is_confirmed else held.count


def waiting_deletions(zone: Zone) -> int:
    """Return how many records of deleted RecordSets are still published because of the Zone's protection."""
    waiting = zone.status.waiting_deletions
    return waiting.count if waiting else 0


def delays_deletions(zone: Zone) -> bool:
    """Return True if a Zone is protected or has delayed deletions. Removing the protection does not end a delay."""
    return is_protected(zone) or waiting_deletions(zone) > 0


def may_have_unclaimed_records(zone: Zone) -> bool:
    """Return True if the Zone's ledger may have waiting or kept records, which have no RecordSet."""
    return delays_deletions(zone) or WarningReason.RECORDS_KEPT in warnings(zone)


def is_managed(zone: Zone) -> bool:
    """Return True if a pipeline has made a Zone."""
    return zone.metadata.labels.get(MANAGED_BY_LABEL) == MANAGED_BY


def title(zone: Zone) -> str:
    """Return `Zone NAMESPACE/NAME` or `private Zone NAMESPACE/NAME`."""
    return f"private Zone {zone.key}" if is_private(zone) else f"Zone {zone.key}"


def find_only_namespace(keys: Iterable[ObjectKey]) -> str:
    """Return the namespace that all these Zones share, or ""."""
    namespaces = {key.namespace for key in keys}
    return namespaces.pop() if len(namespaces) == 1 else ""
