"""Says what an undo has found, and ends with the next step."""

from collections.abc import Iterator

from kubectl_dns.commands.undo.notes import NEXT_COMMANDS, Remark, Step
from kubectl_dns.commands.undo.plan import UndoPlan
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl

SHOWN = 20
"""The maximum number of lines below a remark. Steps and the list of undone changes are never cut."""
_USUAL_FILE = "undo.yaml"


def describe_undo(found: UndoPlan, file: str = "") -> Iterator[str]:
    """Yield headings with their indented lines. `file` has the manifests, if that is known."""
    if not found.manifests and not found.is_complete:
        yield "No manifest can undo this, so follow the steps below."
    yield from _list_notes(found)
    if found.manifests:
        yield from _advise_applying(found, file)
    elif found.is_complete:
        yield "Nothing to undo."


def _list_notes(found: UndoPlan) -> Iterator[str]:
    # A paused Zone is resumed last, or it would publish a state that is only half undone.
    for kind in sorted((*Remark, *Step), key=lambda kind: kind is Remark.PAUSED):
        lines = list(dict.fromkeys(note.line for note in found.notes if note.kind is kind))
        if not lines:
            continue
        if kind is Remark.UNDOES:
            lines.sort()
        elif isinstance(kind, Remark) and len(lines) > SHOWN:
            lines[SHOWN:] = [f"... {len(lines) - SHOWN} more"]
        yield kind.value
        yield from (f"  {line}" for line in lines)
        if kind in NEXT_COMMANDS:
            yield f"  Run: {spell_dns(*NEXT_COMMANDS[kind])}"


def _advise_applying(found: UndoPlan, file: str) -> Iterator[str]:
    printed = f"Printed {output.count(len(found.manifests), 'manifest')}."
    # We never advise running `undo` again with a pipe: after an apply, that would bring the mistake back.
    action = "apply the output" if file else f"save the output as {_USUAL_FILE} and apply it"
    if found.is_complete:
        yield f"{printed} To undo the change, {action}:"
    else:
        yield f"{printed} The undo is incomplete without the steps above. Read them first, then {action}:"
    yield f"  {spell_kubectl('apply', '--filename', file or _USUAL_FILE)}"
