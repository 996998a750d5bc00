"""Says what to do if the namespace already has a RecordSet at the name of a new one."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims, followers, members, origins
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.edits import combination, values
from kubectl_dns.shared.edits.progress import explain_command
from kubectl_dns.shared.edits.results import OvertakenError
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.dns._rdata import body_field
from libdnsapi.dns.exclusions import dns_excludes


def check_unclaimed(claim: Document, own: Sequence[Document]) -> None:
    """Raise OvertakenError if one of the namespace's RecordSets has this name and type."""
    if other := next((one for one in _at_name(claim, own) if one["spec"]["type"] == claim["spec"]["type"]), None):
        message = f"RecordSet {'/'.join(claims.key_of(other))} already has this name and type"
        raise OvertakenError(message, *_instead(claim["spec"], other), code=ExitCode.NO)


def excluding(claim: Document, own: Sequence[Document]) -> list[str]:
    """Return the advice for a refused RecordSet, if it or one of the namespace's at its name is a CNAME."""
    staying = (one for one in _at_name(claim, own) if "deletionTimestamp" not in one["metadata"])
    others = [one for one in staying if dns_excludes(one["spec"]["type"], claim["spec"]["type"])]
    if not others:
        return []
    types = ", ".join(sorted({one["spec"]["type"] for one in others}))
    names = [one["metadata"]["name"] for one in others]
    removal = f"run: {spell_kubectl('delete', 'rset', *names, '--namespace', claim['metadata']['namespace'])}"
    if sources := [source for one in others if origins.pipeline(one) for source in marks.contributors(one)]:
        removal = f"remove the name from {sources[0]}."
    return [
        f"A CNAME must be alone at its name. Choose another name, or replace your {types}.",
        f"To replace it, apply the manifest that --dry-run=client -o yaml prints. Then {removal}",
    ]


def _at_name(claim: Document, own: Sequence[Document]) -> Iterator[Document]:
    place = claims.zone_of(claim), claim["spec"]["name"]
    written = (one for one in own if not followers.original(one))  # a copy makes room
    return (one for one in written if (claims.zone_of(one), one["spec"].get("name")) == place)


def _instead(spec: Document, other: Document) -> Iterator[str]:
    if members.identifier(other["spec"]):
        yield "It is a member of a group. Another member needs a manifest with its own spec.setIdentifier."
        return
    if "deletionTimestamp" in other["metadata"]:
        yield f"It is being deleted. To see why that waits: {explain_command(other)}"
        return
    (namespace, name), type_ = claims.key_of(other), spec["type"]
    yield f"It has: {', '.join(claims.values(other['spec'], namespace))}"
    if origins.pipeline(other) and (sources := marks.contributors(other)):
        yield f"It was made for {sources[0]}. Add or change the values there."
        return
    if claims.child_of(other["spec"], namespace):
        yield f"It follows that Zone. To change it: {spell_kubectl('edit', 'rset', name, '--namespace', namespace)}"
        return
    try:
        added = combination.add(other["spec"], values.list_stored(spec))
    except combination.OnlyOneError as error:
        yield f"You cannot add to it: {error}."
        yield offer_replacement(other, error.replacement)
        return
    if added.changed and body_field(type_) in other["spec"]:
        command = spell_dns("set", f"rset/{name}", type_, *values.as_typed(spec), add=True, namespace=namespace)
        yield f"To add to its values: {command}"
        yield from (f"  note: {note}" for note in added.notes)
    yield offer_replacement(other, [])


def offer_replacement(claim: Document, new: Sequence[object]) -> str:
    """Say how to give a RecordSet these values. Without any, the command has a placeholder."""
    (namespace, name), type_ = claims.key_of(claim), claim["spec"]["type"]
    texts = values.spell(type_, new) or ["VALUE..."]
    return "To replace its values: " + spell_dns("set", f"rset/{name}", type_, *texts, namespace=namespace)
