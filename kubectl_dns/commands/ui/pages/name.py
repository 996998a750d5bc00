"""The pages of one name: why it is live or not, what changed, and the way back."""

from kubectl_dns.commands.explain.diagnosis import diagnose
from kubectl_dns.commands.explain.subjects import find_named_source
from kubectl_dns.commands.history import timeline
from kubectl_dns.commands.ui.visit import Page, Visit
from kubectl_dns.commands.undo import lookup
from kubectl_dns.commands.undo.report import describe_undo
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.reading import list_readable
from kubectl_dns.shared.history import reading
from kubectl_dns.shared.history.writes import Subject
from kubectl_dns.terminal import yaml_output
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.status.states import State


def explain(visit: Visit) -> Page:
    """Show `explain` and `history`. DNS is queried only if the user has asked for it."""
    name = _name(visit)
    home = visit.session.home
    zone = str(visit.session.zone or "")
    servers = visit.session.servers if visit.text("dns") else None
    view = visit.snapshot.view.through(visit.cached)
    found = diagnose(visit.cached, view, name, "", servers)
    if zone and not (found.records or found.requests or found.offers):
        raise CommandError(f"{name} is not in Zone {zone}", "To see other Zones, start the console without --zone.")
    # The history knows names and RecordSets. That of a source object is the history of its first host.
    is_source = find_named_source(name, view) is not None
    subject = found.name if is_source else name
    commands = [
        visit.command("explain", name, no_dns=servers is None, name_server=servers or (), zone=zone, namespace=home),
    ]
    moves = []
    for explanation, _ in found.records:
        if not (explanation.sources or explanation.stopped or explanation.record.unclaimed):
            moves.append(visit.command("move", str(explanation.record.owner), to="NAMESPACE"))
    values: dict[str, object] = {
        "name": name,
        "subject": subject,
        "found": found,
        "zones": sorted({explanation.record.zone for explanation, _ in found.records}),
        "moves": moves,
    }
    if subject:
        commands.append(visit.command("history", subject, zone=zone, namespace=home))
        values |= changes(visit, reading.subject_of(subject, home), zone)
    return Page("name", found.name or name, commands, values)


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
    command = visit.command("undo", name, zone=visit.chosen_zone, namespace=visit.namespace)
    return Page("undo", f"Undo the last change of {name.replace('rset/', 'RecordSet ')}", [command], _read_undo(visit))


def bring_back(visit: Visit) -> Page:
    """Show the manifests that undo one deletion. Unlike the name's last change, that stays the same after a rescue."""
    name = _name(visit)
    namespace = visit.namespace
    since = visit.text("since")
    returned = _find_returned(visit)
    values = {"returned": returned} if returned else _read_undo(visit, start=since, deleted_from=namespace)
    options = {"since": since, "deleted_from": namespace, "zone": visit.chosen_zone, "namespace": namespace}
    return Page("undo", f"Bring back {name}", [visit.command("undo", name, **options)], values)


def _find_returned(visit: Visit) -> ClaimedRecord | None:
    """Return the RecordSet that has taken the deleted record back."""
    own = list_readable(visit.live, RecordSet, [visit.namespace])
    domains = {place.zone: place.domain for place in visit.snapshot.view.known}
    wanted = visit.zone, visit.text("name"), visit.text("type"), visit.text("member")
    for record in claims.describe_records(own, domains):
        has_name = not record.deleted and record.summary.state not in {State.REFUSED, State.CONFLICT}
        if has_name and (record.zone, record.name, record.type, record.set_identifier) == wanted:
            return record
    return None


def _read_undo(visit: Visit, **period: str) -> dict[str, object]:
    try:
        found = lookup.find_undo(visit.live, visit.namespace, name=_name(visit), zone=visit.chosen_zone, **period)
    except CommandError as error:
        return {"error": error}
    manifests = yaml_output.joined(found.manifests)
    return {"manifests": manifests, "report": [*describe_undo(found)], "is_complete": found.is_complete}


def _name(visit: Visit) -> str:
    name = visit.text("name")
    if name.startswith("-") or not all(part.strip(".") for part in name.split("/")):
        raise CommandError(f'"{name}" is not a name', "Write a full name such as www.example.com, or NAMESPACE/OBJECT.")
    return name
