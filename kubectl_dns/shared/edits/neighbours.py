"""Says what to do if the namespace already has a RecordSet at the name of a new one."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims, origins
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.edits import combination, values
from kubectl_dns.shared.edits.progress import explain_command
from kubectl_dns.shared.edits.results import OvertakenError
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.dns.exclusions import dns_excludes


def check_unclaimed(claim: RecordSet, own: Sequence[RecordSet]) -> None:
    """Raise OvertakenError if one of the namespace's RecordSets has this name and type."""
    for other in _list_at_name(claim, own):
        if other.spec.type == claim.spec.type:
            message = f"RecordSet {other.key} already has this name and type"
            raise OvertakenError(message, *_advise_editing(other, claim), code=ExitCode.NO)


def excluding(claim: RecordSet, own: Sequence[RecordSet]) -> list[str]:
    """Return the advice for a refused RecordSet, if it or one of the namespace's at its name is a CNAME."""
    staying = [other for other in _list_at_name(claim, own) if not other.metadata.deleting]
    others = [other for other in staying if dns_excludes(other.spec.type, claim.spec.type)]
    if not others:
        return []

    names = [other.metadata.name for other in others]
    removal = f"run: {spell_kubectl('delete', 'rset', *names, '--namespace', claim.metadata.namespace)}"
    for other in others:
        sources = marks.contributors(other)
        if origins.pipeline(other) and sources:
            removal = f"remove the name from {sources[0]}."
            break
    types = ", ".join(sorted({other.spec.type for other in others}))
    return [
        f"A CNAME must be alone at its name. Choose another name, or replace your {types}.",
        f"To replace it, apply the manifest that --dry-run=client -o yaml prints. Then {removal}",
    ]


def _list_at_name(claim: RecordSet, own: Sequence[RecordSet]) -> list[RecordSet]:
    at_name = [other for other in own if other.zone_key == claim.zone_key and other.spec.name == claim.spec.name]
    return [other for other in at_name if other.original_key is None]  # a copy makes room


def _advise_editing(existing: RecordSet, new: RecordSet) -> Iterator[str]:
    """Yield what to do with an existing RecordSet, instead of creating a new one of the same name and type."""
    if existing.spec.set_identifier:
        yield "It is a member of a group. Another member needs a manifest with its own spec.setIdentifier."
        return
    if existing.metadata.deleting:
        yield f"It is being deleted. To see why that waits: {explain_command(existing)}"
        return

    namespace, name = existing.key
    yield f"It has: {', '.join(claims.list_values(existing))}"
    sources = marks.contributors(existing)
    if origins.pipeline(existing) and sources:
        yield f"It was made for {sources[0]}. Add or change the values there."
        return
    if existing.child_key:
        yield f"It follows that Zone. To change it: {spell_kubectl('edit', 'rset', name, '--namespace', namespace)}"
        return

    type_ = new.spec.type
    new_spec = claims.spec_document(new)
    try:
        added = combination.add(claims.spec_document(existing), values.list_stored(new_spec))
    except combination.OnlyOneError as error:
        yield f"You cannot add to it: {error}."
        yield offer_replacement(existing, error.replacement)
        return
    if added.changed and type_ in existing.spec.bodies():
        command = spell_dns("set", f"rset/{name}", type_, *values.as_typed(new_spec), add=True, namespace=namespace)
        yield f"To add to its values: {command}"
        yield from (f"  note: {note}" for note in added.notes)
    yield offer_replacement(existing, [])


def offer_replacement(claim: RecordSet, new: Sequence[object]) -> str:
    """Say how to give a RecordSet these values. Without any, the command has a placeholder."""
    namespace, name = claim.key
    texts = values.spell(claim.spec.type, new) or ["VALUE..."]
    return "To replace its values: " + spell_dns("set", f"rset/{name}", claim.spec.type, *texts, namespace=namespace)
