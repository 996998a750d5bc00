"""No new record enters a full quota, the oldest enters first, and none waits while there is room.

Every quota of the stories selects all namespaces.
"""

from collections.abc import Iterable, Iterator
from math import inf

from tests.simulation.judge.delays import ROUNDING
from tests.simulation.judge.objects import Claim, Document, Objects, condition
from tests.simulation.judge.writes import Finding
from tests.simulation.world.zone import Write

PROMISE = "A quota holds"
Record = tuple[str, str, str, str]
"""Namespace, name, type and set identifier."""


class QuotaJudge:
    """Counts the whole ledger at each write."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._quotas: list[tuple[float, list[Document]]] = [(-inf, [])]
        self._ledgers: dict[str, Document] = {}
        self._names_with_records: set[str] = set()
        """The names at which the provider has ever had a record."""
        self._asked_for_preview: set[tuple[str, str]] = set()
        self._confirmed: set[str] = set()
        self._passed_at: dict[Record, float] = {}
        """When a record entered that needed no room. A new one may have been admitted at the same time."""

    def written(self, write: Write) -> None:
        self._names_with_records.update(record.key.name for record in write.after.values())

    def object_changed(self, kind: str, document: Document, *, gone: bool) -> Iterator[Finding]:
        if kind == "Zone" and (quotas := document["spec"].get("quotas", [])) != self._quotas[-1][1]:
            self._quotas.append((self._objects.now, quotas))
        if kind == "RecordSet" and document["spec"].get("adoption", {}).get("preview"):
            self._asked_for_preview.add((document["metadata"]["namespace"], document["metadata"]["name"]))
        if kind == "Zone":
            annotations = document["metadata"].get("annotations", {})
            self._confirmed.update(annotations.get("dns.appthrust.io/confirm-adoptions", "").split(","))
        if kind in {"ZoneUnit", "ZoneUnitSlice"}:
            name, before = document["metadata"]["name"], dict(self._ledgers)
            self._ledgers[name] = {"spec": {}} if gone else document
            if self._quotas[-1][1]:
                yield from self._judge_entries(_list_records(before.values()), document)
                yield from self._judge_previews(document)

    def find_needless_waits(self) -> Iterator[Finding]:
        records = [_identify(item) for item in _list_items(self._ledgers.values())]
        for claim in filter(_waits, self._objects.claims.values()):
            if not _is_full(self._quotas[-1][1], claim.namespace, records):
                yield "It ends", f"{claim} waits for a quota that has room"

    def _judge_entries(self, before: set[Record], ledger: Document) -> Iterator[Finding]:
        objects, now = self._objects, self._objects.now
        new = {_identify(item): item for item in _list_items([ledger]) if _identify(item) not in before}
        passing = {record for record, item in new.items() if self._needs_no_room(item, ledger)}
        self._passed_at |= dict.fromkeys(passing, now)
        recent = {record for record, time in self._passed_at.items() if not objects.noticed(time, now)}
        for record in sorted(new.keys() - passing):
            others, believable = _list_records(self._ledgers.values()) - recent, objects.believable(self._quotas, now)
            if all(_is_full(quotas, record[0], others - {record}) for quotas in believable):
                yield PROMISE, f"{record} entered a full quota"
            if claim := objects.claims.get((record[0], new[record]["recordSetName"])):
                yield from self._find_passed_over(claim, [*others, record], believable)

    def _judge_previews(self, ledger: Document) -> Iterator[Finding]:
        for item in ledger["spec"].get("recordSets", ()):
            claim = self._objects.claims.get((item["recordSetNamespace"], item["recordSetName"]))
            if claim is None or not item.get("overQuota") or claim.key.name in self._names_with_records:
                continue
            key = claim.namespace, claim.name
            if key not in self._asked_for_preview:
                yield PROMISE, f"{claim} got an item in a full quota, although its name never had a record"

    def _find_passed_over(
        self, new: Claim, records: list[Record], believable: list[list[Document]]
    ) -> Iterator[Finding]:
        """Only the last place counts, because older ones may be about to take the others."""
        if new.adopts or not all(_is_full(quotas, new.namespace, records) for quotas in believable):
            return
        inside = {(item["recordSetNamespace"], item["recordSetName"]) for item in _list_items(self._ledgers.values())}
        for older in (claim for key, claim in self._objects.claims.items() if _waits(claim) and key not in inside):
            is_alone = [*self._objects.at(older.key.name)] == [older] and older.placed_at == inf
            is_older = older.namespace == new.namespace and older.real_since + ROUNDING < new.real_since
            if is_alone and is_older and all(self._objects.admissions(older, older.real_since)):
                yield PROMISE, f"{new} got the last place before the older {older}"

    def _needs_no_room(self, item: Document, ledger: Document) -> bool:
        return _adopts(item, ledger) or self._is_confirmed(item, ledger) or self._may_replace(item)

    def _is_confirmed(self, item: Document, ledger: Document) -> bool:
        """Return True if the owner has confirmed to take over a record that was found for this item."""
        offer = _find_entry(item, ledger).get("adoptable", {})
        parts = (offer, *offer.get("otherTypes", ()))
        return any(part.get("found") and part["token"] in self._confirmed for part in parts)

    def _may_replace(self, item: Document) -> bool:
        """A TXT record does not replace an address, for example."""
        claims = (*self._objects.claims.values(), *self._objects.former)
        olds = (old for old in claims if old.deleting and old.document["spec"]["name"] == item["name"])
        olds = (
            old for old in olds if old.placed_at < inf and not self._objects.noticed(old.gone_at, self._objects.now)
        )
        return any(old.key.type == item["type"] or {old.key.type, item["type"]} & {"CNAME", "NS"} for old in olds)


def _find_entry(item: Document, ledger: Document) -> Document:
    for entry in ledger.get("status", {}).get("recordSets", ()):
        if all(entry[part] == item[part] for part in ("recordSetNamespace", "recordSetName")):
            return entry
    return {}


def _adopts(item: Document, ledger: Document) -> bool:
    reason = condition(_find_entry(item, ledger), "Programmed")["reason"]
    return "adoption" in item and reason in {"WouldAdopt", "WouldCorrect", "WouldOverwrite"}


def _waits(claim: Claim) -> bool:
    return not claim.deleting and claim.condition("Accepted")["reason"] == "QuotaExceeded"


def _is_full(quotas: list[Document], namespace: str, records: Iterable[Record]) -> bool:
    users = [record[0] for record in records]
    return namespace != "dns" and any(
        users.count(namespace) >= quota.get("perNamespace", inf) or len(users) >= quota.get("total", inf)
        for quota in quotas
    )


def _list_items(ledgers: Iterable[Document]) -> list[Document]:
    items = (item for ledger in ledgers for item in ledger["spec"].get("recordSets", ()))
    return [item for item in items if item["recordSetNamespace"] != "dns" and "preview" not in item.get("adoption", ())]


def _list_records(ledgers: Iterable[Document]) -> set[Record]:
    return {*map(_identify, _list_items(ledgers))}


def _identify(item: Document) -> Record:
    return item["recordSetNamespace"], item["name"], item["type"], item.get("setIdentifier", "")
