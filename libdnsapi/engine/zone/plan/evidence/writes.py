"""Combines an item's stored writes into evidence of ownership. Planners never read the single writes. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.record_sets import same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.evidence import fingerprints
from libdnsapi.engine.zone.plan.evidence.phases import CERTAIN, OPEN, Progress, Write


@dataclass(frozen=True, slots=True)
class Evidence:
    """A summary of one item's stored writes, built from the oldest to the newest."""

    last: Write | None = None
    open: Write | None = None
    """The last write in an open phase."""
    applied: Write | None = None
    """The last write that counts as applied. None if a later one may have created or deleted the record set since."""
    contents: frozenset[str] = frozenset()
    """The digests of all writes since the last deletion, whether they were applied or not."""
    written: frozenset[bytes] = frozenset()
    """The fingerprints of all writes since the last deletion."""
    all_contents: frozenset[str] = frozenset()
    """The digests of all writes, also of those before a deletion."""
    has_deletion: bool = False
    unapplied_deletions: frozenset[bytes] = frozenset()
    """The fingerprints of the deletions that may not have been applied."""
    accepted: frozenset[bytes] | None = None
    """The fingerprints of the last write that counted as applied, whatever followed it."""

    @property
    def applied_content(self) -> str:
        """The digest of what we certainly wrote last, or ""."""
        return self.applied.content if self.applied else ""

    @property
    def is_deleted(self) -> bool:
        """True if we certainly deleted the record set."""
        return self.applied is not None and self.applied.deletes

    @property
    def unseen(self) -> Write | None:
        """The item's last write, if it has finished and may still appear in reads."""
        return self.last if self.last and self.last.may_appear else None

    @property
    def is_finished(self) -> bool:
        """True if the ledger item has stored writes, and none of them is still in progress."""
        return (self.has_deletion or bool(self.contents)) and self.open is None

    def after(self, write: Write) -> Evidence:
        """Return the evidence with one more write."""
        is_certain = write.phase in CERTAIN
        contents = self.contents
        written = self.written
        unapplied = self.unapplied_deletions
        if not write.deletes:
            contents = contents | {write.content}
            written = written | fingerprints.proving(write.prints)
        else:
            unapplied = frozenset() if is_certain else unapplied | write.prints
            # After a deletion, somebody else may create an equal record, so the earlier writes prove nothing.
            # A deletion that followed a lagging read names what an accepted write replaced, so it ends no proof.
            if is_certain or not fingerprints.replace_the_same(write.prints, self.accepted or frozenset()):
                contents = frozenset()
                written = frozenset()

        earlier = self.applied if self.applied and self.applied.deletes == write.deletes else None
        return Evidence(
            last=write,
            open=write if write.phase in OPEN else self.open,
            applied=write if is_certain else earlier,
            contents=contents,
            written=written,
            all_contents=self.all_contents | contents,
            has_deletion=self.has_deletion or write.deletes,
            unapplied_deletions=unapplied,
            accepted=write.prints if is_certain else self.accepted,
        )


NO_EVIDENCE = Evidence()


def read_evidence(snapshot: ZoneSnapshot, observation: Observation, items: Iterable[Item]) -> dict[ObjectKey, Evidence]:
    """Return the evidence of each of these items that has stored changes."""
    changes = snapshot.state.pending_record_set_changes
    if not changes:
        return {}
    records = observation.records or {}
    found = {}
    for item in items:
        own_changes = [change for change in changes if item.hash in change.contents]
        if not own_changes:
            continue
        progress = Progress(item, same_set(item, records.get(item.name, ())), snapshot, observation)
        evidence = NO_EVIDENCE
        for change in own_changes:
            evidence = evidence.after(progress.of(change, is_last=change is own_changes[-1]))
        if _is_of_another(item, evidence.applied_content):
            evidence = replace(evidence, applied=None)
        found[item.key] = evidence
    return found


def _is_of_another(item: Item, written: str) -> bool:
    """Return True if a stored write must come from an earlier RecordSet: this one is unedited and has other content."""
    # Older format: up to 0.3.0, a change could outlive its item's entry. A new RecordSet of that name may have another
    # DNS name.
    return item.generation == 1 and item.facts.mark is None and written not in ("", item.digest)
