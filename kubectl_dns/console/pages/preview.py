"""The page that says what a record or some manifests would do. It makes only dry runs."""

import re

from kubectl_dns.console.visit import Page, Visit
from kubectl_dns.creation import neighbours, placement, results, submission, values
from kubectl_dns.imports.files import decoded
from kubectl_dns.objects.claims import Document
from kubectl_dns.plans import manifests, planning, texts
from kubectl_dns.plans.manifests import Manifests
from kubectl_dns.terminal import yaml_output
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.dns._rdata import TYPES

MOST_OBJECTS = 100
DEFAULT_TTL = "300"


def form(visit: Visit, **outcome: object) -> Page:
    """Show both forms, with what the user has entered."""
    commands = [visit.command("plan", filename="FILE", namespace=visit.text("namespace") or visit.session.home)]
    if "manifest" in outcome:
        words = [visit.text("name"), visit.text("type"), *_values(visit)]
        words = ["--", *words] if any(one.startswith("-") for one in words) else words
        options = {"ttl": visit.text("ttl"), "zone": visit.chosen_zone, "namespace": visit.namespace}
        commands.insert(0, visit.command("create", "--dry-run=client", *words, **options, output="yaml"))
    zones = sorted("/".join(one.zone) for one in visit.snapshot.view.known)
    return Page("preview", "Preview", commands, {"types": [*TYPES], "zones": zones, "ttl": DEFAULT_TTL, **outcome})


def result(visit: Visit) -> Page:
    """Show the verdict above the forms, and for a record its manifest."""
    outcome: dict[str, object] = {"warnings": ()}
    try:
        if "type" in visit.fields:
            claim, outcome["warnings"] = _record_set(visit)
            new, outcome["manifest"] = manifests.of([claim]), yaml_output.joined([claim])
        else:
            new = _pasted(visit)
        plan = planning.online(visit.live, new, Manifests())
    except CommandError as error:
        return form(visit, error=error)
    changes = [(one, texts.described(one, plan.domains)) for one in texts.told(plan.changes)]
    return form(visit, plan=plan, changes=changes, **outcome)


def _record_set(visit: Visit) -> tuple[Document, list[str]]:
    """Return the manifest that `create` would send, and how it differs from what was typed."""
    if not (given := _values(visit)):
        raise CommandError("the record has no value", "Write one value in each line.")
    found = values.read(visit.text("name"), visit.text("type"), given, visit.text("ttl") or DEFAULT_TTL)
    place, own = placement.find(visit.live, found.name, placement.ZoneOptions(visit.namespace, visit.chosen_zone))
    claim = submission.manifest(found, place, visit.namespace, "", own)
    neighbours.check_unclaimed(claim, own)
    return claim, results.warnings(found.changes)


def _values(visit: Visit) -> list[str]:
    return [line for line in re.split(r"\r?\n", visit.fields.get("values", "")) if line.strip()]


def _pasted(visit: Visit) -> Manifests:
    found = manifests.parsed([("the pasted text", decoded(visit.fields.get("yaml", "").encode()))], visit.namespace)
    number = len(found.objects) + len(found.unnamed) + len(found.endpoints)
    if not number:
        raise CommandError("the pasted text has no Zone, ZoneClass, RecordSet or DNSEndpoint")
    if number > MOST_OBJECTS:
        hint = "For more, run: kubectl dns plan --filename FILE"
        raise CommandError(f"a preview takes at most {MOST_OBJECTS} objects, and these are {number}", hint)
    return found
