"""The page that says what a record or some manifests would do. It makes only dry runs."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan import planning
from kubectl_dns.commands.set import edit, selection
from kubectl_dns.commands.ui.visit import Page, Visit
from kubectl_dns.objects import claims, origins
from kubectl_dns.objects.claims import spec_document
from kubectl_dns.readers.files import unify_line_ends
from kubectl_dns.shared.edits import neighbours, placement, results, side_effects, submission, values, writers
from kubectl_dns.shared.exports.manifests import written_metadata
from kubectl_dns.shared.plans import manifests, texts
from kubectl_dns.shared.plans.changes import PlanVerdict
from kubectl_dns.shared.plans.manifests import Manifests
from kubectl_dns.terminal import yaml_output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.dns import quoting
from libdnsapi.dns.rdata import TYPES, is_text

MOST_OBJECTS = 100
DEFAULT_TTL = "300"


class RecordDraft(NamedTuple):
    """The manifest for the form's record, and the command that makes the same record."""

    claim: Document
    warnings: list[str]
    command: str
    is_for_git: bool = True
    """False if dnsapi writes the RecordSet, so that a manifest would only fight it."""


def show(visit: Visit) -> Page:
    """Show the forms, and for the field `draft` what that form would do now."""
    if not visit.text("draft"):
        return _show_forms(visit)
    entered = visit.memory.find_draft(visit.text("draft"))
    if entered is None:
        return _show_forms(visit, error=CommandError("this preview is no longer kept", "Fill in the form again."))
    return _show_result(replace(visit, fields=entered))


def _show_forms(visit: Visit, *commands: str, **outcome: object) -> Page:
    """Show both forms, with what the user has entered."""
    commands += (visit.command("plan", filename="FILE", namespace=visit.text("namespace") or visit.session.home),)
    zones = sorted(str(place.zone) for place in visit.snapshot.view.known)
    form = {"entered": visit.fields, "types": [*TYPES], "zones": zones, "ttl": DEFAULT_TTL}
    return Page("preview", "Preview", commands, form | outcome)


def _show_result(visit: Visit) -> Page:
    """Show the verdict above the forms, and for a record that may be applied its manifest."""
    try:
        draft = _draft_record(visit) if "type" in visit.fields else None
        new = manifests.from_documents([draft.claim]) if draft else _pasted(visit)
        plan = planning.online(visit.live, new, Manifests())
    except CommandError as error:
        return _show_forms(visit, error=_without_options(error))
    changes = [(change, texts.described(change, plan.domains)) for change in texts.select_reportable(plan.changes)]
    outcome: dict[str, object] = {"plan": plan, "changes": changes}
    if draft is None:
        return _show_forms(visit, warnings=(), **outcome)
    if draft.is_for_git and all(change.verdict is PlanVerdict.ACCEPTED for change in plan.changes):
        outcome["manifest"] = yaml_output.joined([draft.claim])
    return _show_forms(visit, draft.command, warnings=draft.warnings, **outcome)


def _without_options(error: CommandError) -> CommandError:
    """Return an error in the words of the form. It has fields for two of the options that hints name."""
    hints = [hint.replace("--zone ", "Zone ").replace("--namespace", "the namespace") for hint in error.hints]
    return CommandError(error.message, *(hint for hint in hints if " --" not in hint))


def _draft_record(visit: Visit) -> RecordDraft:
    """Return what `create` would send, or `set` if the namespace has the record already."""
    if not (given := _values(visit)):
        raise CommandError("the record has no value", "Write one value in each line.")
    if visit.text("name").startswith("rset/"):
        return _draft_edit(visit, visit.chosen_zone)
    name = values.full_name(visit.text("name"))
    type_ = visit.text("type")
    example = values.EXAMPLES.get(type_, "192.0.2.10")
    with _advice(f"Write a TTL such as 300 or 1h, and one value in each line, such as: {example}"):
        found = values.read(name, type_, given, visit.text("ttl") or DEFAULT_TTL)
    place, own = placement.find(visit.live, found.name, placement.ZoneOptions(visit.namespace, visit.chosen_zone))
    claim = submission.manifest(found, place, visit.namespace, "", own)
    try:
        neighbours.check_unclaimed(claim, own)
    except results.OvertakenError:
        return _draft_edit(visit, str(place.zone))
    warnings = [*results.warnings(found.changes), *neighbours.excluding(claim, own)[:1]]
    return RecordDraft(claim.document, warnings, _spell_dry_run(visit, "create", visit.chosen_zone))


def _draft_edit(visit: Visit, zone: str) -> RecordDraft:
    words = [visit.text("type"), *_values(visit)]
    request = selection.read(visit.text("name"), words, visit.namespace, visit.text("ttl"), zone)
    stored, record = selection.find_record_set(visit.live, request)
    change = edit.plan_edit(stored, record.name, request)
    warnings = [f"This replaces all values of RecordSet {record.owner}, which has: {record.shown}"]
    warnings += results.warnings(change.adjustments)
    new_spec = spec_document(change.result)
    lost = side_effects.find_lost_texts(spec_document(stored), new_spec, are_named=False)
    warnings += [f"Warning: {text}" for text in lost]
    if warning := writers.warning(stored):
        warnings.append(f"Warning: {warning}")
    head = {"apiVersion": stored.api_version, "kind": stored.kind, "metadata": written_metadata(stored)}
    is_generated = origins.is_made_by_source(stored) or claims.has_tokens(stored) or record.is_copy
    command = _spell_dry_run(visit, "set", zone)
    return RecordDraft(head | {"spec": new_spec}, warnings, command, is_for_git=not is_generated)


def _spell_dry_run(visit: Visit, command: str, zone: str) -> str:
    words = [visit.text("name"), visit.text("type"), *_values(visit)]
    options = {"ttl": visit.text("ttl"), "zone": zone, "namespace": visit.namespace}
    return visit.command(command, *words, dry_run="client", **options, output="yaml")


@contextmanager
def _advice(text: str) -> Iterator[None]:
    """Replace the hints of an error, which are about a command line."""
    try:
        yield
    except CommandError as error:
        raise CommandError(error.message, text) from error


def _values(visit: Visit) -> list[str]:
    """Return the lines as arguments. Several texts get quotes, without which they could be the words of one."""
    lines = [line for line in re.split(r"\r?\n", visit.fields.get("values", "")) if line.strip()]
    if len(lines) > 1 and visit.text("type") in TYPES and is_text(visit.text("type")):
        return [line if line.lstrip("( \t").startswith('"') else quoting.zone_strings(line) for line in lines]
    return lines


def _pasted(visit: Visit) -> Manifests:
    text = unify_line_ends(visit.fields.get("yaml", ""))
    text = text.removeprefix("\ufeff").replace("\n\ufeff", "\n")  # a Windows editor begins each file with this mark
    found = manifests.parsed([("the pasted text", text)], visit.namespace)
    number = len(found.objects) + len(found.unnamed) + len({*found.endpoints, *manifests.source_keys(found)})
    if not number:
        raise CommandError("the pasted text has no Zone, ZoneClass, RecordSet or source object")
    if number > MOST_OBJECTS:
        hint = f"For more, run: {spell_dns('plan', filename='FILE')}"
        raise CommandError(f"a preview takes at most {MOST_OBJECTS} objects, and these are {number}", hint)
    return found
