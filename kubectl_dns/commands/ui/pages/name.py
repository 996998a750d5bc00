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
    name = _name(visit)
    home = visit.session.home
    zone = str(visit.session.zone or "")
    servers = visit.session.servers if visit.text("dns") else None
    found = diagnose(visit.cached, visit.snapshot.view.through(visit.cached), name, "", servers)
    if zone and not (found.records or found.requests or found.offers):
        raise CommandError(f"{name} is not in Zone {zone}", "To see other Zones, start the console without --zone.")
    commands = [
        visit.command("explain", name, no_dns=servers is None, name_server=servers or (), zone=zone, namespace=home),
        visit.command("history", name, zone=zone, namespace=home),
    ]
    moves = []
    for explanation, _ in found.records:
        if not (explanation.sources or explanation.stopped or explanation.record.unclaimed):
            moves.append(visit.command("move", str(explanation.record.owner), to="NAMESPACE"))
    values = {
        "name": name,
        "found": found,
        "zones": sorted({explanation.record.zone for explanation, _ in found.records}),
        "moves": moves,
    }
    return Page("name", found.name or name, commands, values | changes(visit, reading.subject_of(name, home), zone))


def changes(visit: Visit, subject: Subject, zone: str) -> dict[str, object]:
    """Return the values for the template of a history, newest first."""
    try:
        found = timeline.read_timeline(visit.cached, subject, zone, visit.session.home)
    except CommandError as error:
        return {"timeline": None, "error": error}
    writes = visit.rows(found.writes[::-1])
    events = visit.rows((found.events or ())[::-1], "events")
    return {"timeline": found, "writes": writes, "events": events}


def undo(visit: Visit) -> Page:
    """Show the manifests that undo the last change of a name."""
    name = _name(visit)
    zone = visit.chosen_zone
    namespace = visit.namespace
    try:
        found = lookup.find_undo(visit.live, namespace, name=name, zone=zone)
        manifests = yaml_output.joined(found.manifests)
        report = [*describe_undo(found)]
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
