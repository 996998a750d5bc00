"""The pages of one name: why it is live or not, what changed, and the way back."""

from kubectl_dns.commands.explain.diagnosis import diagnose
from kubectl_dns.commands.history import timeline
from kubectl_dns.commands.ui.visit import Page, Visit
from kubectl_dns.commands.undo import lookup
from kubectl_dns.commands.undo.report import describe_undo
from kubectl_dns.shared.history import reading
from kubectl_dns.shared.history.writes import Subject
from kubectl_dns.terminal import yaml_output
from kubectl_dns.terminal.errors import CommandError


def explain(visit: Visit) -> Page:
    """Show `explain` and `history`. DNS is queried only if the user has asked for it."""
    name, home, zone = _name(visit), visit.session.home, "/".join(visit.session.zone or ())
    servers = visit.session.servers if visit.text("dns") else None
    found = diagnose(visit.cached, visit.snapshot.view.through(visit.cached), name, "", servers)
    if zone and not (found.records or found.requests or found.offers):
        raise CommandError(f"{name} is not in Zone {zone}", "To see other Zones, start the console without --zone.")
    commands = [
        visit.command("explain", name, no_dns=servers is None, name_server=servers or (), zone=zone, namespace=home),
        visit.command("history", name, zone=zone, namespace=home),
    ]
    owners = (one.record for one, _ in found.records if not (one.sources or one.stopped or one.record.unclaimed))
    values = {
        "name": name,
        "found": found,
        "zones": sorted({one.record.zone for one, _ in found.records}),
        "moves": [visit.command("move", "/".join(one.owner), to="NAMESPACE") for one in owners],
    }
    return Page("name", found.name or name, commands, values | changes(visit, reading.subject_of(name, home), zone))


def changes(visit: Visit, subject: Subject, zone: str) -> dict[str, object]:
    """Return the values for the template of a history, newest first."""
    try:
        found = timeline.read(visit.cached, subject, zone, visit.session.home)
    except CommandError as error:
        return {"timeline": None, "error": error}
    writes, events = visit.rows(found.writes[::-1]), visit.rows((found.events or ())[::-1], "events")
    return {"timeline": found, "writes": writes, "events": events}


def undo(visit: Visit) -> Page:
    """Show the manifests that undo the last change of a name."""
    name, zone, namespace = _name(visit), visit.chosen_zone, visit.namespace
    try:
        found = lookup.find(visit.live, namespace, name=name, zone=zone)
        manifests, report = yaml_output.joined(found.manifests), [*describe_undo(found)]
        values: dict[str, object] = {"manifests": manifests, "report": report, "is_complete": found.is_complete}
    except CommandError as error:
        values = {"error": error}
    command = visit.command("undo", name, zone=zone, namespace=namespace)
    return Page("undo", f"Undo the last change of {name.replace('rset/', 'RecordSet ')}", [command], values)


def _name(visit: Visit) -> str:
    name = visit.text("name")
    if name.startswith("-") or not all(part.strip(".") for part in name.split("/")):
        raise CommandError(f'"{name}" is not a name', "Write a full name such as www.example.com, or NAMESPACE/OBJECT.")
    return name
