"""The pages of one Zone: its names and rules, its history, and its export."""

from kubectl_dns.commands.export import backup
from kubectl_dns.commands.ui import tree
from kubectl_dns.commands.ui.pages import actions
from kubectl_dns.commands.ui.pages.name import changes
from kubectl_dns.commands.ui.visit import TEXT, Page, Response, Visit
from kubectl_dns.shared.history.writes import Subject
from kubectl_dns.terminal.errors import CommandError

FORMATS = {"manifests": "yaml", "bind": "zone", "octodns": "octodns.yaml", "json": "json"}
"""The formats of `export`, with the endings of their files."""


def overview(visit: Visit) -> Page:
    """Show a Zone to its owner, or its grant to a team."""
    key, snapshot, named = visit.zone, visit.snapshot, visit.chosen_zone
    zone = next((one for one in snapshot.zones or () if one.key == key), None)
    grant = next((one for one in snapshot.grants or () if one.key == key), None)
    domain = next((one.domain for one in snapshot.view.known if one.zone == key), zone.domain if zone else "")
    records = snapshot.records_in("/".join(key))
    values = {
        "key": named,
        "zone": zone,
        "grant": grant,
        "is_readable": key in snapshot.view.zones,
        "is_missing": snapshot.view.around.has_all_zones and key not in snapshot.view.zones,
        "count": len(records),
        "tree": tree.of(domain, records) if domain else None,
        "namespaces": {name: number for number, name in enumerate(sorted({one.owner[0] for one in records}))},
        "obstacle": zone and actions.obstacle(visit),
        "done": actions.DONE.get(visit.text("done")),
        "restore": visit.command("restore", namespace=key[0]),
    }
    commands = [
        visit.command("zones", namespace=key[0] if zone else visit.session.home),
        visit.command("records", zone=named, namespace=snapshot.namespace),
    ]
    return Page("zone", domain or named, commands, values)


def history(visit: Visit) -> Page:
    """Show what dnsapi wrote to a Zone."""
    zone = "/".join(visit.zone)
    command = visit.command("history", zone=zone, namespace=visit.session.home)
    return Page("history", f"History of Zone {zone}", [command], {"key": zone, **changes(visit, Subject(), zone)})


def export(visit: Visit) -> Page | Response:
    """Say what a backup lacks, and then offer the file."""
    key, zone, shape = visit.zone, visit.chosen_zone, visit.text("format") or "manifests"
    if shape not in FORMATS:
        raise CommandError(f'"{shape}" is not a format', f"Choose one of {', '.join(FORMATS)}.")
    found = backup.read(visit.live, key, shape)
    if visit.text("download"):
        file = f'attachment; filename="{key[1]}.{FORMATS[shape]}"'
        return Response(found.text, TEXT, headers={"Content-Disposition": file})
    values = {"key": zone, "shape": shape, "formats": FORMATS, "notes": found.notes}
    return Page("export", f"Export Zone {zone}", [visit.command("export", zone, output=shape)], values)
