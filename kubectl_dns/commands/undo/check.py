"""Judges the manifests and deletions of an undo as `kubectl dns plan` would."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.undo.manifests import read_key
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import UndoPlan
from kubectl_dns.shared.plans import changes, evaluation, manifests, protection, texts
from kubectl_dns.shared.plans.changes import PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.terminal.errors import CommandError


def check_undo(cluster: Cluster, found: UndoPlan, gone: frozenset[str]) -> list[Note]:
    """Return notes from a dry run of an undo. A missing Zone and the `gone` namespaces are reported elsewhere."""
    if any(note.kind is Step.NO_ZONE for note in found.notes):
        return []
    wanted = [*found.manifests, *(note.needed.document for note in found.notes if note.needed)]
    new = manifests.from_documents([manifest for manifest in wanted if read_key(manifest).namespace not in gone])
    deleted = [ManifestKey("RecordSet", *deletion.claim.key) for deletion in found.deletions]
    if not (new.objects or deleted):
        return []

    try:
        planned, of_zones, domains = evaluation.online(cluster, new, manifests.Manifests(), deleted, by_others=True)
    except CommandError as error:  # in an outage, the manifests are still of use
        return [Note(Step.UNCHECKED, f"all: {error.message}")]

    needless = _list_needless_lines(found)
    notes = [
        Note(Remark.PLANNED, line)
        for line in (*of_zones, *changes.warn_of_mass_deletions(planned))
        if line not in needless
    ]
    for change in planned:
        if change.notes:
            notes.append(Note(_choose_heading(change), f"{texts.described(change, domains)}: {' '.join(change.notes)}"))
        if change.is_forbidden:
            notes.append(Note(Remark.UNTRIED, f"{change.key.namespace}/{change.key.name}"))
    return notes


def _list_needless_lines(found: UndoPlan) -> set[str]:
    """Return the warnings about unseen records in the Zones whose history may not be read.

    For waiting deletions and edits, the namespace still has the names, so nothing else can block them.
    """
    zones = (note.line for note in found.notes if note.kind in {Remark.ONLY_WAITING, Step.NO_HISTORY})
    return {protection.UNSEEN.format(zone=zone) for zone in zones}


def _choose_heading(change: PlannedChange) -> Remark | Step:
    if change.verdict is PlanVerdict.ACCEPTED:
        return Step.CARE if change.needs_care else Remark.PLANNED
    return Step.REFUSED if change.is_refused else Step.UNCHECKED
