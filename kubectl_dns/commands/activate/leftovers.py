"""Says whether a switch has left names with the old cluster. The records of strangers alone are no failure."""

from collections.abc import Iterator

from kubectl_dns.commands.activate.listing import Switch
from kubectl_dns.commands.activate.reading import Activation
from kubectl_dns.shared.takeovers import folding
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.terminal import output

FEW = 5
"""Up to so many records at the old cluster's address may be hand-made. They get only a warning."""


def report(shown: Activation, after: Activation, again: str, *, everything: bool) -> bool:
    """Print what is left behind, and return True if there is any. `again` is the command that finishes the switch."""
    before = {switch.key: switch for switch in shown.switches}
    notes: list[Note] = []
    for switch in after.switches:
        notes += _list_leftovers(before[switch.key], switch)
    if not notes:
        return False
    output.say("The switch is not complete:")
    for text in folding.fold_notes(notes, everything=everything):
        output.say(text)
    output.say(f"Let this cluster get all its manifests and addresses. Then run: {again}")
    return True


def _list_leftovers(before: Switch, after: Switch) -> Iterator[Note]:
    # Only the first list knows which values were replaced.
    moved = sum(bool(offer.wanted or offer.removals) for offer in before.offers)
    at_old_values = [note for note in before.unowned.at_old_values if note.name in after.unowned.names]
    if len(at_old_values) > min(moved, FEW):
        yield from at_old_values

    # The cluster has only its Zone so far. With any RecordSet, the other records may just as well be hand-made.
    if before.token and after.unowned_count and not after.awaited:
        records = output.count(after.unowned_count, "record")
        text = f"  Zone {after.key} has {records} that nobody owns, and no RecordSet in this cluster."
        yield Note("empty", str(after.key), text)

    # An object that a team has just applied has no address for a moment. That alone leaves nothing behind.
    waited = {(request.name, request.asker) for request in before.requests if request.waits}
    for request in after.requests:
        still_waits = request.waits and (request.name, request.asker) in waited
        if still_waits or after.unowned.answers(request.name, request.type):
            yield request.note
