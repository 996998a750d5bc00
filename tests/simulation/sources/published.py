"""The RecordSets of a story about the sources, as a person who watches them knows them."""

from collections import defaultdict
from dataclasses import dataclass
from math import inf

from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from tests.simulation.judge.objects import Document, condition, deletion_delay
from tests.simulation.sources.manifests import ORPHANED
from tests.simulation.sources.wishes import Wish
from tests.simulation.world.records import Key


@dataclass
class Made:
    """One RecordSet."""

    namespace: str
    domain: str
    key: Key
    document: Document
    created_at: float
    edited_at: float = -inf
    """When its spec was last written."""
    was_accepted: bool = False
    deleted_at: float = inf
    by_hand: bool = False
    """A person deleted it, and meant its record."""
    with_namespace: bool = False
    gone_at: float = inf

    @property
    def is_copy(self) -> bool:
        return self.document["metadata"]["name"] == "copy"

    @property
    def is_orphan(self) -> bool:
        return ORPHANED in self.document["metadata"].get("labels", {})

    @property
    def is_probe(self) -> bool:
        """Whether it only looks for an earlier public record of a private name."""
        return self.document["metadata"]["annotations"].get("sources.dns.appthrust.io/private-name") == "AdoptOnly"

    @property
    def is_refused(self) -> bool:
        return condition(self.document.get("status", {}), "Programmed")["reason"] == "ProviderInvalidRequest"

    def comes_from(self, source: str) -> bool:
        listed = self.document["metadata"]["annotations"].get("sources.dns.appthrust.io/contributors", "")
        return source.lower() in listed.lower().split(",")


class Published:
    """Follows RecordSets, Zones and namespaces."""

    def __init__(self) -> None:
        self.made: dict[str, Made] = {}
        """By uid."""
        self.former: list[Made] = []
        self.terminating: set[str] = set()
        self.waiting: list[Made] = []
        """Those that are gone, and whose records wait in a protected Zone."""
        self._domains: dict[str, str] = {}
        self._delays: dict[str, list[tuple[float, float]]] = defaultdict(list)
        self._waiting_items: dict[str, set[tuple[str, str]]] = {}

    def at(self, host: str) -> list[Made]:
        return [each for each in (*self.waiting, *self.made.values()) if each.key.name == host]

    def owners(self, domain: str, key: Key) -> list[Made]:
        return [each for each in self.at(key.name) if each.was_accepted and (each.domain, each.key) == (domain, key)]

    def delay(self, made: Made, since: float) -> float:
        """Return the shortest deletion delay that its Zone had from this time until a RecordSet was gone."""
        history = [each for each in self._delays[made.domain] if each[0] <= made.gone_at]
        return min(delay for _, delay in history[max(0, sum(time <= since for time, _ in history) - 1) :])

    def ends_with_namespace(self, made: Made) -> bool:
        """Return True if the end of its namespace removes a RecordSet. One that made way may have waited until then."""
        made_way = YIELDS_TO_ANNOTATION in made.document["metadata"]["annotations"] and not made.by_hand
        return made.with_namespace or (made_way and made.namespace in self.terminating)

    def has(self, wish: Wish) -> bool:
        return any(each.deleted_at == inf and each.comes_from(wish.source) for each in self.at(wish.host))

    def note_by_hand(self, document: Document) -> None:
        self.made[document["metadata"]["uid"]].by_hand = True

    def object_changed(self, kind: str, document: Document, now: float, *, gone: bool) -> None:
        metadata = document["metadata"]
        if kind == "Zone":
            self._domains[metadata["name"]] = document["spec"]["domainName"]
            self._delays[document["spec"]["domainName"]].append((now, deletion_delay(document) or 0))
        elif kind in {"ZoneUnit", "ZoneUnitSlice"}:
            self._ledger_changed(metadata["uid"], [] if gone else document["spec"].get("recordSets", []))
        elif kind == "Namespace" and "deletionTimestamp" in metadata:
            (self.terminating.discard if gone else self.terminating.add)(metadata["name"])
        elif kind == "RecordSet":
            self._record_set_changed(document, now)
            if gone:
                self._record_set_gone(self.made.pop(metadata["uid"]), now)

    def _record_set_gone(self, made: Made, now: float) -> None:
        made.gone_at = now
        self.former.append(made)
        if self._waits(made):
            made.was_accepted = True
            self.waiting.append(made)

    def _ledger_changed(self, uid: str, items: list[Document]) -> None:
        waiting = (each for each in items if "deletionDueAt" in each)
        self._waiting_items[uid] = {(x["recordSetNamespace"], x["recordSetName"].partition("~")[0]) for x in waiting}
        self.waiting = [*filter(self._waits, self.waiting)]

    def _waits(self, made: Made) -> bool:
        return any((made.namespace, made.document["metadata"]["name"]) in each for each in self._waiting_items.values())

    def _record_set_changed(self, document: Document, now: float) -> None:
        metadata, spec = document["metadata"], document["spec"]
        domain = self._domains[spec["zoneRef"]["name"]]
        key = Key(f"{spec['name']}.{domain}".removeprefix("@."), spec["type"], spec.get("setIdentifier", ""))
        made = self.made.setdefault(metadata["uid"], Made(metadata["namespace"], domain, key, document, now))
        if made.document is document or made.document["spec"] != spec:
            made.edited_at = now
        made.document = document
        made.was_accepted |= condition(document.get("status", {}), "Accepted")["status"] == "True"
        if "deletionTimestamp" in metadata and made.deleted_at == inf:
            made.deleted_at, made.with_namespace = now, made.namespace in self.terminating
