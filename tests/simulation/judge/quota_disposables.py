"""Which records the guard may ignore, and which it must. This never reads the mark in the ledger."""

from collections.abc import Iterator
from math import inf

from tests.simulation.judge.objects import Claim, Document, Objects
from tests.simulation.judge.ownership import Ownership
from tests.simulation.judge.writes import Finding

LABEL = "preview"
QUOTA = {"name": "previews", "namespaces": {"selector": {"matchLabels": {LABEL: "yes"}}}, "disposable": True}


class DisposableJudge:
    """Follows the label of each namespace, and whether the Zone has `QUOTA`."""

    def __init__(self, objects: Objects, ownership: Ownership) -> None:
        self._objects, self._ownership = objects, ownership
        self._zone = [(-inf, False)]
        self._labels: dict[str, list[tuple[float, bool]]] = {}
        self._heirs = set[Claim]()

    def object_changed(self, kind: str, document: Document) -> Iterator[Finding]:
        objects, metadata = self._objects, document["metadata"]
        if kind == "Namespace":
            self._note(self._labels.setdefault(metadata["name"], []), value=LABEL in metadata.get("labels", ()))
        if kind == "Zone":
            self._note(self._zone, value=QUOTA in document["spec"].get("quotas", ()))
        for claim in (one for one in objects.claims.values() if one.disposable_until == inf):
            if claim.released_at == inf and not all(map(any, self._believe(claim))):
                claim.disposable_until = objects.now
            claim.is_surely_disposable &= self._is_beyond_doubt(claim)
            if claim.is_surely_disposable and claim.is_held:
                yield "It ends", f"the deletion of the disposable {claim} is held"

    def note_entry(self, claim: Claim) -> None:
        """A claim enters the ledger. If it replaces a record, that must be disposable too."""
        ownership = self._ownership
        if len(self._zone) == 1 or claim.namespace == "dns" or not all(map(any, self._believe(claim))):
            return
        others = [one for one in self._objects.at(claim.key.name) if one is not claim]
        rivals = (one for one in others if one.key == claim.key or ownership.excludes(one.key, claim.key))
        olds = [one for one in rivals if one in ownership.owners[one.key] and ownership.ours_at(one.key)]
        if all(one.disposable_until == inf for one in olds):
            claim.disposable_until = inf
            claim.is_surely_disposable = not others and self._is_beyond_doubt(claim)
        if any(not one.may_be_retained or one.kept_since < inf for one in olds):
            self._heirs.add(claim)

    def note_programmed(self, claim: Claim) -> None:
        """A record that was neither written nor inherited is adopted."""
        written = self._ownership.written_at.get(claim.key, ())
        if claim not in self._heirs and not any(time >= claim.placed_at for time in written):
            claim.disposable_until, claim.is_surely_disposable = -inf, False

    def _is_beyond_doubt(self, claim: Claim) -> bool:
        is_plain = not (claim.adopts or claim.offers) and self._objects.zone_deleted_at == inf
        return is_plain and all(map(all, self._believe(claim)))

    def _believe(self, claim: Claim) -> list[list[bool]]:
        histories = self._zone, self._labels.get(claim.namespace, [])
        return [self._objects.believable(history, self._objects.now) for history in histories]

    def _note(self, history: list[tuple[float, bool]], *, value: bool) -> None:
        if not history or history[-1][1] != value:
            history.append((self._objects.now, value))
