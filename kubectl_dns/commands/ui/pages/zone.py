"""The pages of one Zone: its names and rules, its history, and its export."""

from typing import NamedTuple

from kubectl_dns.commands.export import backup
from kubectl_dns.commands.ui import tree
from kubectl_dns.commands.ui.pages import actions
from kubectl_dns.commands.ui.pages.name import changes
from kubectl_dns.commands.ui.visit import TEXT, Page, Response, Visit
from kubectl_dns.objects import reading, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.history.writes import Subject
from kubectl_dns.terminal.errors import CommandError

FORMATS = {"manifests": "yaml", "bind": "zone", "octodns": "octodns.yaml", "json": "json"}
"""The formats of `export`, with the endings of their files."""


class Requests(NamedTuple):
    """What the Zone's owner has asked for, and how far the controllers are with it."""

    is_paused: bool
    reports_pause: bool
    awaits_drift_check: bool
    has_drift_check: bool


def overview(visit: Visit) -> Page:
    """Show a Zone to its owner, or its grant to a team."""
    key = visit.zone
    snapshot = visit.snapshot
    named = visit.chosen_zone
    listed = snapshot.find_zone(key)
    requests = _read_requests(visit) if listed else None
    is_just_deleted = listed is not None and requests is None
    is_unlisted = snapshot.view.context.has_all_zones and key not in snapshot.view.zones
    zone = None if is_just_deleted else listed
    grant = snapshot.find_grant(key)
    domains = {place.zone: place.domain for place in snapshot.view.known}
    domain = domains.get(key, zone.domain if zone else "")
    records = snapshot.records_in(str(key))
    namespaces = sorted({record.owner.namespace for record in records})
    values = {
        "key": named,
        "zone": zone,
        "grant": grant,
        "is_readable": key in snapshot.view.zones,
        "is_missing": is_just_deleted or is_unlisted,
        "count": len(records),
        "tree": tree.list_rows(tree.build_tree(domain, records)) if domain else [],
        "namespaces": {name: number for number, name in enumerate(namespaces)},
        "obstacle": zone and actions.obstacle(visit),
        "requests": requests,
        "confirmed": visit.memory.find_last_confirmation(key),
        "restore": visit.command("restore", namespace=key.namespace),
    }
    commands = [
        visit.command("zones", namespace=key.namespace if zone else visit.session.home),
        visit.command("records", zone=named, namespace=snapshot.namespace),
    ]
    return Page("zone", domain or named, commands, values)


def _read_requests(visit: Visit) -> Requests | None:
    """Read the Zone again, because the snapshot can be minutes old. Return None if it is gone since."""
    zone = reading.find_readable(visit.live, Zone, visit.zone)
    if zone is None:
        return None
    return Requests(
        is_paused=zone_facts.asks_for_pause(zone),
        reports_pause=zone.status.paused is not None,
        awaits_drift_check=zone_facts.awaits_drift_check(zone),
        has_drift_check=bool(zone.status.handled_reconcile_request),
    )


def history(visit: Visit) -> Page:
    """Show what dnsapi wrote to a Zone."""
    zone = str(visit.zone)
    command = visit.command("history", zone=zone, namespace=visit.session.home)
    return Page("history", f"History of Zone {zone}", [command], {"key": zone, **changes(visit, Subject(), zone)})


def export(visit: Visit) -> Page | Response:
    """Say what a backup lacks, and then offer the file."""
    key = visit.zone
    zone = visit.chosen_zone
    shape = visit.text("format") or "manifests"
    if shape not in FORMATS:
        raise CommandError(f'"{shape}" is not a format', f"Choose one of {', '.join(FORMATS)}.")
    with_unmanaged = bool(visit.text("unmanaged"))
    found = backup.read(visit.live, key, shape, unmanaged=with_unmanaged)
    if visit.text("download"):
        file = f'attachment; filename="{key.name}.{FORMATS[shape]}"'
        return Response(found.text, TEXT, headers={"Content-Disposition": file})
    summary, *notes = found.notes
    listed = visit.snapshot.find_zone(key)
    values = {
        "key": zone,
        "shape": shape,
        "formats": FORMATS,
        "unmanaged": visit.text("unmanaged"),
        "has_unmanaged": listed is not None and bool(listed.unmanaged),
        "summary": summary,
        "remarks": [note for note in notes if isinstance(note, backup.RecordNote)],
        "sentences": [note.strip() for note in notes if isinstance(note, str)],
    }
    command = visit.command("export", zone, output=shape, unmanaged=with_unmanaged)
    return Page("export", f"Export Zone {zone}", [command], values)
