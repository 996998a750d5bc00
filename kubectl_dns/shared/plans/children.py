"""Checks `fromZone` in the plan: the child Zone must match, and its deletion ends the delegation."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, record
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.replies import waits_for_child
from kubectl_dns.shared.plans.surroundings import Absent, Surroundings
from libdnsapi.dns._rdata import body_field

WITHDRAWN = "The {} record of RecordSet {} is withdrawn first, unless its deletion policy is Retain."


def judged(
    changes: Sequence[PlannedChange], domains: Mapping[ZoneKey, str], around: Surroundings
) -> list[PlannedChange]:
    """Refuse a delegation whose child does not fit, and add notes if the child is missing or leaves."""
    planned = {one.key: one for one in changes}
    for one in changes:
        child = claims.child_of(one.after or {}, one.key[1]) if one.place and not one.is_refused else None
        if child is not None:
            _judge(one, ("Zone", *child), planned, domains, around)
    return list(planned.values())


def _judge(
    one: PlannedChange,
    key: Key,
    planned: dict[Key, PlannedChange],
    domains: Mapping[ZoneKey, str],
    around: Surroundings,
) -> None:
    child, stored, title = planned.get(key), around.stored(key), f"Zone {key[1]}/{key[2]}"
    name, domain = record(one, domains)[1], domains.get(key[1:])
    if child is not None and child.action is PlannedAction.DELETE and not child.is_refused:
        if not around.is_online:  # otherwise the webhook has said it
            planned[key] = child.noted(WITHDRAWN.format(_type(one), "/".join(one.key[1:])))
    elif name is not None and name.has_full_name and domain not in (None, name.name):
        planned[one.key] = _refused(one, f"{title} has the domain {domain}, but this name is {name.name}.")
    elif _is_private(key, planned) or (not isinstance(stored, Absent) and zone_facts.is_private(stored)):
        planned[one.key] = _refused(one, f"{title} is private, and only a public Zone can be delegated to.")
    elif stored is Absent.MISSING and (child is None or child.is_refused):
        missing = f"{title} does not exist. The RecordSet waits until it has {name and name.followed}."
        if one.action is not PlannedAction.NONE:
            planned[one.key] = one.noted(missing)
        elif waits_for_child(one.stored or {}):
            planned[one.key] = _refused(one, missing)


def _type(one: PlannedChange) -> str:
    return one.place[2] if one.place else ""


def _refused(one: PlannedChange, why: str) -> PlannedChange:
    """Return a refused change, without the webhook's warning that says the same."""
    field = f"spec.{body_field(_type(one))}.fromZone"
    return replace(one, notes=tuple(note for note in one.notes if not note.startswith(field))).refused(
        f"{field}: {why}"
    )


def _is_private(key: Key, planned: Mapping[Key, PlannedChange]) -> bool:
    """Return True if the plan has a Zone and its ZoneClass, and the class is private."""
    zone = planned.get(key)
    if zone is None or zone.is_refused or zone.after is None:
        return False
    reference = zone.after["zoneClassRef"]
    found = planned.get(("ZoneClass", reference.get("namespace") or key[1], reference["name"]))
    parameters = (found.after or {}).get("parameters") if found else None
    return isinstance(parameters, dict) and parameters.get("zoneType") == zone_facts.PRIVATE
