"""Judges the manifests and deletions of an undo as `kubectl dns plan` would."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import UndoPlan
from kubectl_dns.objects import claims
from kubectl_dns.shared.plans import changes, evaluation, manifests, protection, texts
from kubectl_dns.shared.plans.changes import PlannedChange, PlanVerdict
from kubectl_dns.terminal.errors import CommandError


def notes(cluster: Cluster, found: UndoPlan, gone: frozenset[str]) -> Iterator[Note]:
    """Yield notes from a dry run of an undo. A missing Zone and the `gone` namespaces are reported elsewhere."""
    wanted = [*found.manifests, *(note.needed for note in found.notes if note.needed)]
    new = manifests.of([one for one in wanted if one["metadata"]["namespace"] not in gone])
    deleted = [("RecordSet", *claims.key_of(one.claim)) for one in found.deletions]
    if not (new.objects or deleted) or any(note.kind is Step.NO_ZONE for note in found.notes):
        return
    try:
        planned, of_zones, domains = evaluation.online(cluster, new, manifests.Manifests(), deleted, by_others=True)
    except CommandError as error:  # in an outage, the manifests are still of use
        yield Note(Step.UNCHECKED, f"all: {error.message}")
        return
    # For waiting deletions and edits, the namespace still has the names, so nothing else can block them.
    hidden = (note.line for note in found.notes if note.kind in {Remark.ONLY_WAITING, Step.NO_HISTORY})
    needless = {protection.UNSEEN.format(zone=zone) for zone in hidden}
    yield from (Note(Remark.PLANNED, line) for line in (*of_zones, *changes.guarded(planned)) if line not in needless)
    for one in planned:
        if one.notes:
            yield Note(_kind(one), f"{texts.described(one, domains)}: {' '.join(one.notes)}")
        if one.is_forbidden:
            yield Note(Remark.UNTRIED, "/".join(one.key[1:]))


def _kind(change: PlannedChange) -> Remark | Step:
    if change.verdict is PlanVerdict.ACCEPTED:
        return Step.CARE if change.needs_care else Remark.PLANNED
    return Step.REFUSED if change.is_refused else Step.UNCHECKED
