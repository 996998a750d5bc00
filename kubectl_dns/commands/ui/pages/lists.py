"""The pages that need only the snapshot: Start, Names and Deletions."""

import ipaddress
import re
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from kubectl_dns.commands.records.filters import RecordFilter
from kubectl_dns.commands.ui.visit import Page, Visit
from kubectl_dns.inputs.typed_names import dns_name
from kubectl_dns.objects import waiting
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.inventory import Inventory
from kubectl_dns.shared.history.writes import shown_time
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.states import State

PROBLEMS = "Needs attention"
"""A choice beside the states."""
_DOUBTS = 3
"""For how many Zones a search says that it lacks their unmanaged records."""
_ONLY_IN_VALUES = re.compile(r'[ =;:+"]')
_URL = re.compile(r"^https?://([^/:?#]+).*")


def start(visit: Visit) -> Page:
    """Show what needs somebody, the Zones, and where the namespace may publish."""
    snapshot = visit.snapshot
    zones = sorted(snapshot.zones or (), key=lambda one: not one.needs_attention)
    commands = [
        visit.command("records", problems=True, zone=visit.chosen_zone, namespace=snapshot.namespace),
        visit.command("zones", namespace=snapshot.namespace),
    ]
    values = {
        "problems": visit.rows(snapshot.problems),
        "zones": visit.rows(zones, "zones"),
        "grants": visit.rows(snapshot.grants or (), "grants"),
        "deleted": sum(one.deleted for one in snapshot.records or ()),
    }
    return Page("start", "Start", commands, values)


def names(visit: Visit) -> Page:
    """List the records that match a search and the filters."""
    every, zone, namespace = visit.snapshot.records or (), visit.chosen_zone, visit.text("namespace")
    state = visit.text("state").capitalize()
    if state not in {"", PROBLEMS, *State}:
        raise CommandError(f'"{visit.text("state")}" is not a state')
    chosen = RecordFilter(type=visit.text("type"), state="" if state == PROBLEMS else state, problems=state == PROBLEMS)
    readings = _readings(search := _URL.sub(r"\1", visit.text("q")), chosen)
    alternatives = [one.tests() for one in readings]
    within = [one for one in (visit.snapshot.records_in(zone) if zone else every) if namespace in ("", one.owner[0])]
    every = [*every, *visit.snapshot.copies]

    def is_found(record: ClaimedRecord) -> bool:
        return any(all(test(record) for test in tests) for tests in alternatives)

    part, filters = search.casefold().removesuffix("."), chosen.tests()

    def has_part(record: ClaimedRecord) -> bool:
        is_in_value = part != "" and any(part in value.casefold() for value in record.values)
        return is_in_value and all(test(record) for test in filters)

    found = [*filter(is_found, within)]
    where = {"zone": zone, "namespace": namespace or visit.snapshot.namespace}
    choices = {
        "zone": sorted(map("/".join, {one.zone for one in every})),
        "namespace": sorted({one.owner[0] for one in every}),
        "type": sorted({one.type for one in every}),
        "state": [PROBLEMS, *State],
    }
    commands = [_records_command(visit, one, **where) for one in readings]
    is_wider = bool(search or zone) and not (namespace or state)
    listed = _read_inventories(visit) if is_wider else []
    others = (record for inventory in listed for record in inventory.records)
    values = {
        "rows": visit.rows(found),
        "in_values": visit.rows([one for one in within if has_part(one) and not is_found(one)], "in_values"),
        "unmanaged": visit.rows([one for one in others if is_found(one) or has_part(one)], "unmanaged"),
        "doubts": [inventory.doubt for inventory in listed if inventory.doubt][:_DOUBTS],
        "choices": choices,
        "search": search,
        "is_name": len(readings) > 1,
    }
    return Page("names", "Names", commands, values)


def _read_inventories(visit: Visit) -> list[Inventory]:
    """Return the unmanaged records of the chosen Zone, or else of all known ones."""
    view = visit.snapshot.view.through(visit.cached)
    return [view.inventory(place.zone) for place in view.known if visit.chosen_zone in ("", "/".join(place.zone))]


def _readings(search: str, chosen: RecordFilter) -> list[RecordFilter]:
    """Return what a search can mean: an address or network, a pattern, or else a part of a name and a target.

    A text that only a value can contain has none of these meanings.
    """
    with suppress(ValueError):
        ipaddress.ip_network(search, strict=False)
        return [replace(chosen, points_to=search)]
    if search.isprintable() and _ONLY_IN_VALUES.search(search):
        return []
    if not search or "*" in search:
        return [replace(chosen, pattern=search)]
    search = dns_name(search)
    by_name = replace(chosen, pattern=f"*{search}*")
    return [by_name, replace(chosen, points_to=search)] if "." in search and "/" not in search else [by_name]


def _records_command(visit: Visit, chosen: RecordFilter, **where: str) -> str:
    filters = {"points_to": chosen.points_to, "type": chosen.type, "state": chosen.state}
    return visit.command("records", *filter(None, [chosen.pattern]), problems=chosen.problems, **filters, **where)


def deletions(visit: Visit) -> Page:
    """List the records whose deletion has not reached the provider, the next one first."""
    snapshot = visit.snapshot
    deleted = sorted((one for one in snapshot.records or () if one.deleted), key=lambda one: one.due_at)
    zones = visit.rows([one for one in snapshot.zones or () if one.held or one.waiting], "zones")
    commands = [visit.command("confirm", "/".join(one.key), dry_run=True) for one in zones.shown]
    commands += [visit.command("records", zone=visit.chosen_zone, namespace=snapshot.namespace)]
    rows, began = visit.rows(deleted), dict[str, datetime]()
    for claim, record in snapshot.view.pairs:
        if record.deleted:
            began[record.owner[0]] = min(since := waiting.since(claim), began.get(record.owner[0], since))
    teams = sorted({one.owner[0] for one in rows.shown} & began.keys())
    undos = [visit.command("undo", since=shown_time(began[team]), namespace=team) for team in teams]
    return Page("deletions", "Deletions", commands, {"rows": rows, "zones": zones, "undos": undos})
