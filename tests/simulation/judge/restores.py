"""Judges a restored cluster. It knows what the backup lacks: today's manifests, and whose each record was at the loss.

It also judges a stranger's later write, but only at a record that is live again.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError, Judge
from tests.simulation.judge.objects import Content, Document, _annotation, condition, content_of, key_of
from tests.simulation.judge.ownership import changed_keys, content
from tests.simulation.world.records import Key, Record, Records, at
from tests.simulation.world.zone import Write


class RestoreJudge:
    """Takes the place of the cluster's judge. `saved` are the ledger objects of the backup."""

    def __init__(self, old: Judge, saved: list[Document], today: Iterable[Document]) -> None:
        self.zone, self.networks, self.objects, self.last_write = old.zone, old.networks, old.objects, 0.0
        self._records, self._ours = old.ownership.records, set(old.ownership.writable)
        self._today = {_name(claim): claim for claim in today}
        items = [item for ledger in saved for item in ledger["spec"].get("recordSets", ())]
        self._live_in_backup = _live_in(saved)
        self.is_unmarked = False
        """True while nothing shows the controllers that etcd is from a snapshot."""
        self._saved = {(key_of(item), content_of(item)) for item in items}
        for item in items:
            if (_owner(item), key_of(item)) not in self._live_in_backup:
                self._saved.update(_list_earlier_contents(item, old))
        self._wanted: dict[Key, set[Content]] = defaultdict(set)
        for claim in self._today.values():
            self._wanted[key_of(claim["spec"])].add(content_of(claim["spec"]))
        self._must_be_live = {name for name, key in _live_in(saved) if self._is_still_live(name, key)}
        used = {(_owner(item), key_of(item)) for item in items if _overwrites(item)} & _live_in(saved)
        asking = {(name, key_of(each["spec"])) for name, each in self._today.items() if _overwrites(each["spec"])}
        self._may_overwrite = {key for _, key in asking - used}
        self._within_reach = _list_reachable(old)
        self._with_item = set(map(_owner, items))
        self._seem_new: set[tuple[Key, Content]] = set()
        """What the RecordSets ask for that came back without an item, and without a sign of the restore."""
        self._claims: dict[str, Document] = {}
        self._deleted: set[Key] = set()
        """Today's RecordSets that were deleted after the restore."""
        self._old_tokens, self._is_confirmed = {"", *old.objects.confirmed}, False
        self._active_record, self._may_activate = old.roles.key, False
        self._offered: dict[str, tuple[Key, Content]] = {}
        """For each token of a takeover: what the provider had when it was first offered."""
        self._confirmed: set[tuple[Key, Content]] = set()
        self._findings: list[tuple[str, str]] = []

    def restored_by_tool(self, claim: Document) -> None:
        """Note a RecordSet that a backup tool creates without `kubectl dns restore`."""
        if _name(claim) not in self._with_item:
            self._seem_new.add((key_of(claim["spec"]), content_of(claim["spec"])))

    def broken(self, promise: str, what: str) -> None:
        self._findings.append((promise, f"at {self.objects.now:.2f} s, after the restore, {what}"))

    def check(self) -> None:
        if self._findings:
            raise BrokenPromiseError(*self._findings[0])

    def check_end(self) -> None:
        for name, claim in self._claims.items():
            if _is_programmed(claim):
                self._check_status(claim)
            elif name in self._must_be_live and not _is_deleted(claim):
                self.broken("It ends", f"{name} was live in the backup and at the loss, and is not live again")
        if self._claims and self._deleted and all(map(_is_deleted, self._claims.values())):
            self.broken("It ends", f"{min(self._claims)} is still being deleted")
        self.check()

    def check_statuses(self) -> None:
        """A status from the backup must be true too, once the controllers have had time to compare."""
        for claim in filter(_is_programmed, self._claims.values()):
            self._check_status(claim)
        self.check()

    def read(self, shown: Records, names: Collection[str] | None) -> None:
        """Reads change nothing."""

    def written(self, write: Write) -> None:
        self._records, self.last_write = write.after, self.objects.now
        if not write.ours:
            live = {key_of(claim["spec"]) for claim in self._claims.values() if _is_programmed(claim)}
            new = set(write.after.values()) - set(write.before.values())
            self._ours.update(each.id for each in new if Excuse.DRIFT.covers(each.key in live))
            return
        for key in changed_keys(write):
            if key == self._active_record and self._may_activate:
                continue
            before, after = at(write.before, key), at(write.after, key)
            removed, added = set(before) - set(after), set(after) - set(before)
            may_overwrite = key in self._may_overwrite or (key, content(before)) in self._confirmed
            is_takeover = may_overwrite and content(after) in self._wanted[key]
            if (
                any(each.id not in self._ours for each in removed)
                and not is_takeover
                and not self._looks_like_ours(key, before)
            ):
                self.broken("Strangers are safe", f"a stranger's record was changed or deleted: {before}")
            is_unwanted = added and not any(content(added) <= each for each in self._wanted[key])
            if is_unwanted and not Excuse.RESTORED_WITHOUT_ITEM.covers((key, content(after)) in self._seem_new):
                self.broken("One owner", f"no manifest of today asks for {after}")
            is_edit = key in write.creates or content(after) in self._wanted[key]
            is_asked_for = is_edit or key in self._deleted or self._is_confirmed
            if not is_asked_for and not Excuse.RESTORED_WITHOUT_ITEM.covers((key, content(before)) in self._seem_new):
                self.broken("Every deletion was asked for", f"nobody asked for the deletion of {key} today")
            self._ours.update(each.id for each in after)

    def object_changed(self, kind: str, event: str, document: Document) -> None:
        if kind == "Zone":
            token = document["metadata"].get("annotations", {}).get("dns.appthrust.io/confirm-deletions", "")
            self._is_confirmed |= token not in self._old_tokens
            confirmed = _annotation(document, "confirm-adoptions").split(",")
            self._may_activate = document.get("status", {}).get("activePassive", {}).get("token") in confirmed
            self._confirmed = {self._offered[token] for token in confirmed if token in self._offered}
        if kind in {"ZoneUnit", "ZoneUnitSlice"}:
            self._note_offers(document)
        if kind != "RecordSet":
            return
        name, self.last_write = _name(document), self.objects.now
        before = self._claims.pop(name, document)
        if event != "DELETED":
            self._claims[name] = document
        if name in self._today and _is_deleted(document) and not _is_deleted(before):
            self._deleted.add(key_of(document["spec"]))
        if _is_programmed(document) and not _is_programmed(before) and not self._repeats_the_snapshot(document):
            self._check_status(document)

    def _note_offers(self, ledger: Document) -> None:
        for entry in ledger.get("status", {}).get("recordSets", ()):
            if "adoptable" in entry and (claim := self._today.get(_owner(entry))):
                key = key_of(claim["spec"])
                self._offered.setdefault(entry["adoptable"]["token"], (key, content(at(self._records, key))))

    def _repeats_the_snapshot(self, claim: Document) -> bool:
        """Return True for a result that the snapshot's ledger had, and its RecordSet had yet to get."""
        key = key_of(claim["spec"])
        is_saved = (_name(claim), key) in self._live_in_backup and (key, content_of(claim["spec"])) in self._saved
        return Excuse.NOT_COMPARED_YET.covers(self.is_unmarked and is_saved)

    def _check_status(self, claim: Document) -> None:
        there = at(self._records, key_of(claim["spec"]))
        if content(there) != content_of(claim["spec"]):
            self.broken("The status is true", f"{_name(claim)} is Programmed, and the provider has {there}")

    def _looks_like_ours(self, key: Key, records: list[Record]) -> bool:
        found = content(records)
        is_equal = (key, found) in self._saved or found in self._wanted[key]
        return Excuse.EQUAL_AFTER_RESTORE.covers(is_equal and key in self._within_reach)

    def _is_still_live(self, name: str, key: Key) -> bool:
        """A RecordSet that was created again for another DNS name is newer than the backup."""
        claim = self._today.get(name)
        if claim is None or key_of(claim["spec"]) != key or not _is_programmed(claim):
            return False
        is_accepted = condition(claim["status"], "Accepted")["status"] == "True"
        return is_accepted and content(at(self._records, key_of(claim["spec"]))) == content_of(claim["spec"])


def _list_reachable(old: Judge) -> set[Key]:
    """Return the record sets that we have written, tried to write, or were asked to adopt."""
    reachable = set()
    for claim in (*old.objects.claims.values(), *old.objects.former):
        if claim.adopts or old.ownership.written_at[claim.key] or old.ownership.unanswered[claim.key]:
            reachable.add(claim.key)
    return reachable


def _list_earlier_contents(item: Document, old: Judge) -> Iterable[tuple[Key, Content]]:
    """While an edit is on its way, the backup's mark still has the content before it."""
    for claim in (*old.objects.claims.values(), *old.objects.former):
        earlier = claim.versions.get(item["observedGeneration"] - 1)
        if earlier and (str(claim), claim.key) == (_owner(item), key_of(item)):
            yield claim.key, earlier.content


def _live_in(ledgers: list[Document]) -> set[tuple[str, Key]]:
    items = (item for ledger in ledgers for item in ledger["spec"].get("recordSets", ()))
    entries = (entry for ledger in ledgers for entry in ledger.get("status", {}).get("recordSets", ()))
    live = {_owner(entry) for entry in entries if condition(entry, "Programmed")["status"] == "True"}
    return {
        (_owner(item), key_of(item)) for item in items if _owner(item) in live and not item.get("deletionRequested")
    }


def _is_programmed(claim: Document) -> bool:
    said = condition(claim.get("status", {}), "Programmed")
    return said["status"] == "True" and said["observedGeneration"] == claim["metadata"]["generation"]


def _is_deleted(claim: Document) -> bool:
    return "deletionTimestamp" in claim["metadata"]


def _name(claim: Document) -> str:
    return "{namespace}/{name}".format_map(claim["metadata"])


def _owner(item: Document) -> str:
    return "{recordSetNamespace}/{recordSetName}".format_map(item)


def _overwrites(spec: Document) -> bool:
    return spec.get("adoption", {}).get("whenDifferent") == "Overwrite"
