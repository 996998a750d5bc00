"""Promises 6 and 7 for clusters that replace each other: roles, marks and comparisons follow the record."""

import re
from collections import Counter
from collections.abc import Iterator
from math import inf

from tests.simulation.judge.active_passive import DAMAGED, PROMISE, RoleJudge
from tests.simulation.judge.answers import select_harmed
from tests.simulation.judge.objects import COMPARISON, REACTION, Claim, Document, condition
from tests.simulation.judge.writes import Finding
from tests.simulation.world.records import Key, at

MINUTE = 60
TRUE = "The status is true"


class RoleStatusJudge:
    """Judges one cluster."""

    def __init__(self, roles: RoleJudge) -> None:
        self._roles, self._objects, self._ownership = roles, roles.objects, roles.ownership
        self._entries: dict[str, list[Document]] = {}
        self._changed_at = -inf

    @property
    def _status(self) -> Document:
        return self._objects.zone.get("status", {}).get("activePassive", {})

    @property
    def second_comparison(self) -> float:
        """A time after which a cluster that was activated must have read the whole zone again."""
        since, objects = self._roles.activated_at, self._objects
        is_over = since + MINUTE + REACTION < objects.now and self._roles.is_named_since(since)
        return since + MINUTE - 1 if is_over and objects.network.worked(since, objects.now) else -inf

    def object_changed(self, kind: str, ledger: Document, *, gone: bool) -> None:
        self._changed_at = self._objects.now
        if kind in {"ZoneUnit", "ZoneUnitSlice"}:
            entries = [] if gone else ledger.get("status", {}).get("recordSets", [])
            self._entries[ledger["metadata"]["uid"]] = entries

    def find_old_roles(self) -> Iterator[Finding]:
        """A minute after a change of the record, only the ledger that it names has marks."""
        if not self._is_calm(MINUTE + REACTION):
            return
        active = self._roles.find_active(self._ownership.records)
        possible = {self._roles.ledger: ["Active"], DAMAGED: ["Unknown"], "": ["Passive", "Unknown"]}
        beside_another = ["Passive", "Unknown"] if self._has_gone_back() else ["Passive"]
        if (role := self._status.get("role")) not in possible.get(active, beside_another):
            yield TRUE, f"the role is {role}, and the record does not say so"
        if role == "Passive":
            text = " ".join(record.value for record in at(self._ownership.records, self._roles.key))
            cluster_name = text.partition(" name=")[2]
            if self._status.get("active", "") != (cluster_name or active):
                yield TRUE, "the status names another active cluster than the record"
            yield from self._find_marks()

    def _has_gone_back(self) -> bool:
        """Return True if the record had a later turn before. A cluster that saw it asks for a person."""
        history = self._ownership.history.get(self._roles.key, ())
        turns = [int(turn) for _, content in history for turn in re.findall(r"turn=(\d+)", str(content))]
        return bool(turns) and turns[-1] < max(turns)

    def find_unfinished(self) -> Iterator[Finding]:
        objects = self._objects
        if not self._is_calm(COMPARISON) or objects.zone_deleted_at < inf:
            return
        yield from self._find_needless_reads()
        if self._status.get("role") == "Passive":
            yield from self._find_false_comparisons()
        is_refused = "cannot be written" in condition(objects.zone["status"], "Programmed")["message"]
        if objects.pauses[-1][1] or self._ownership.zone.may_be_shared or is_refused:
            return
        if self._status.get("token") in self._roles.confirmed:
            yield "It ends", "a confirmed activation did not happen"
        if self._status.get("role") == "Active":
            for entry in filter(self._was_passed_over, self._list_entries()):
                yield "It ends", f"the confirmed takeover by {entry['recordSetName']} did not happen"

    def _find_needless_reads(self) -> Iterator[Finding]:
        """At rest, the record is read once a minute, and after each of up to two comparisons."""
        since = self._objects.now - COMPARISON
        reads = sum(time > since for time in self._roles.single_reads)
        if self._changed_at < since and reads > COMPARISON / MINUTE + 3:
            yield "It ends", f"the record was read {reads} times at rest"

    def _is_calm(self, seconds: float) -> bool:
        objects, (set_at, field) = self._objects, self._roles.fields[-1]
        if not (field and objects.zone and self._roles.stored and self._ownership.zone.exists):
            return False
        changed_at = max(set_at, objects.zone_created_at, self._find_last_write(self._roles.key))
        return changed_at < objects.now - seconds and objects.network.worked(objects.now - seconds, objects.now)

    def _find_last_write(self, key: Key) -> float:
        return max((time for time, _ in self._ownership.history.get(key, ())), default=-inf)

    def _list_entries(self) -> list[Document]:
        return [entry for entries in self._entries.values() for entry in entries]

    def _find_marks(self) -> Iterator[Finding]:
        field, is_per_cluster = self._roles.fields[-1][1], self._roles.is_per_cluster
        for entry in self._list_entries():
            mark = entry.get("provider", {}).get("state", {})
            if "recordName" in mark and not is_per_cluster(Key(mark["recordName"][:-1], mark["recordType"]), field):
                yield PROMISE, f"a passive ledger has a mark for {mark['recordName']}"
        for claim in self._objects.claims.values():
            if claim.condition("Programmed")["status"] == "True" and not is_per_cluster(claim.key, field):
                yield TRUE, f"{claim} is Programmed in a passive cluster"

    def _find_false_comparisons(self) -> Iterator[Finding]:
        for claim in self._objects.claims.values():
            if claim.condition("Programmed")["reason"] == "Passive" and claim.condition("Accepted")["status"] == "True":
                cause = claim.document["status"]["waitsFor"]["cause"]
                if cause.removeprefix("Passive") not in self._compare(claim):
                    yield TRUE, f"{claim} says {cause}"
        causes = Counter(entry.get("waitsFor", {}).get("cause") for entry in self._list_entries())
        for word in ("equal", "differing", "missing"):
            if self._status.get(word) != causes[f"Passive{word.title()}"]:
                yield TRUE, f"the Zone counts {self._status.get(word)} records as {word}"

    def _compare(self, claim: Claim) -> list[str]:
        """Missing means that an activation creates the record. Whether a member fits its group is left open."""
        ownership = self._ownership
        if at(ownership.records, claim.key):
            return ["Differing" if ownership.differs(claim) else "Equal"]
        near = [record.key for record in ownership.records.values() if record.key.name == claim.key.name]
        adoption = claim.document["spec"].get("adoption")
        needs_record = adoption and adoption.get("whenMissing") != "Create"
        if needs_record or any(ownership.excludes(key, claim.key) for key in near) or self._takes_clients(claim):
            return ["Differing"]
        return ["Missing", "Differing"] if near and claim.key.member else ["Missing"]

    def _takes_clients(self, claim: Claim) -> bool:
        """Return True if a team's record would wait for an address that no RecordSet here asks for."""
        at_name = [record for record in self._ownership.records.values() if record.key.name == claim.key.name]
        wanted = {other.key for other in self._objects.at(claim.key.name) if other.placed_at < inf}
        unwanted = {record for record in at_name if record.key not in wanted}
        return claim.namespace != "dns" and bool(select_harmed(claim.wanted, at_name, unwanted))

    def _was_passed_over(self, entry: Document) -> bool:
        """Return True for a row of the last activation's list that is offered again as it was."""
        claim, offer = (
            self._objects.claims.get((entry["recordSetNamespace"], entry["recordSetName"])),
            entry.get("adoptable"),
        )
        if not offer or claim is None or claim.is_preview:
            return False
        tokens = claim.offers.keys() & self._roles.confirmed & (self._roles.activated_with - self._objects.spent_tokens)
        return any(claim.offers[token] == offer | {"token": token} for token in tokens)
