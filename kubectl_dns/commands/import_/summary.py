"""Prints a summary on standard error: what an import has read, guessed, changed and left out."""

from collections import Counter
from collections.abc import Iterator, Sequence

from kubectl_dns.commands.import_ import dnssec_records
from kubectl_dns.commands.import_.manifests import ACTIVE_RECORD, MANAGED, ImportResult
from kubectl_dns.objects import members
from kubectl_dns.readers.found import ImportedRecordSet, Read
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ROUTE53_PROVIDER
from libdnsapi.dns.mail.policy_texts import policy_text_advice

SHOWN = 20
"""The maximum number of changed and of skipped record sets that are listed without --all."""


def changes(result: ImportResult) -> list[tuple[ImportedRecordSet, str]]:
    """Return each change that the import made to a record set, paired with that record set."""
    pairs = []
    for imported in result.taken:
        pairs += [(imported, change) for change in imported.changes]
    return pairs


def tell(read: Read, result: ImportResult, notes: Sequence[str], *, everything: bool) -> None:
    """Say how many record sets were read, written and left out, and which ones and why."""
    written = len(result.manifests)
    what = output.count(len(read.found), "record set")
    output.say(f"read {what} of {read.domain} ({read.format}): {written} written, {len(result.left)} left out")
    for note in notes:
        output.say(f"  note      {note}")
    _list("changed ", changes(result), everything=everything)
    left = [
        (imported, imported.left) for imported in result.left if everything or imported.left != dnssec_records.REASON
    ]
    _list("left out", left, everything=everything)
    _list("warning ", list(_check_texts(result)), everything=everything)
    if written:
        output.say(f"Next: {spell_dns('plan', filename='FILE')}")
        output.say(f"Then: {spell_kubectl('apply', '--filename', 'FILE')}")
    if result.adopting:
        output.say("The RecordSets adopt existing records. If the provider does not have them, import with --no-adopt.")
        if result.manifests[0]["spec"]["provider"]["name"] == ROUTE53_PROVIDER:
            output.say(f"If clusters share the zone, the Zone needs the annotation {ALLOW_ADOPTION_ANNOTATION}=true.")


def tell_missing(read: Read, result: ImportResult, *, everything: bool) -> bool:
    """Print what the import skipped or lost. Return True if that, or a left-out record set, makes --strict fail."""
    losses = []
    for imported in result.taken:
        losses += [(imported, loss) for loss in imported.losses]
    if read.unread or losses:
        output.say("--strict: the result does not have everything that the file says")
    for part in read.unread:
        output.say(f"  missing   {part}")
    _list("missing ", losses, everything=everything)
    needed = {found.left for found in result.left if not found.is_disposable} - {MANAGED, ACTIVE_RECORD}
    return bool(read.unread or losses or needed)


def _check_texts(result: ImportResult) -> Iterator[tuple[ImportedRecordSet, str]]:
    for record in result.taken:
        if record.type == "TXT" and record.body:
            yield from ((record, advice) for advice in policy_text_advice(record.name, record.body["values"]))


def _list(verb: str, reasons: Sequence[tuple[ImportedRecordSet, str]], *, everything: bool) -> None:
    shown = reasons if everything else reasons[:SHOWN]
    for imported, reason in shown:
        output.say(f"  {verb}  {imported.name}  {members.titled(imported.type, imported.set_identifier)}  {reason}")
    for reason, number in Counter(reason for _, reason in reasons[len(shown) :]).most_common():
        output.say(f"  {verb}  and {number} more: {reason}")
    if len(shown) < len(reasons):
        output.say("            --all lists them all")
