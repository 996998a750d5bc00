"""What a person learns about one cluster's Zone by watching its objects, and its reads at the provider."""

import re
from collections.abc import Container, Iterator
from dataclasses import dataclass
from hashlib import sha256
from math import inf

from tests.simulation.actors.active_passive import RECORD
from tests.simulation.judge.active_passive import WINDOW
from tests.simulation.judge.objects import PREPARATION, Document, _annotation, condition, key_of
from tests.simulation.world.network import Network
from tests.simulation.world.records import DOMAIN, Key, Records, at, full_name

ROLE_KEY = Key(full_name(RECORD), "TXT")


@dataclass(frozen=True)
class Named:
    """What the role's record says. All fields are empty if it is missing, and `ledger` is "?" if it is damaged."""

    ledger: str = ""
    cluster: str = ""
    turn: int = 0


def read_role(records: Records) -> Named:
    text = "\n".join(record.value for record in at(records, ROLE_KEY))
    if not text:
        return Named()
    parts = re.fullmatch(r"v=1 ledger=(\S+) turn=(\d+)(?: name=(\S+))?", text)
    return Named(parts[1], parts[3] or "", int(parts[2])) if parts else Named("?")


@dataclass(frozen=True)
class Read:
    """One answer of the provider. `names` is None for the whole zone."""

    time: float
    shown: Records
    names: Container[str] | None

    def shows(self, name: str) -> bool:
        return self.names is None or name in self.names


class Ledger:
    """One Zone in one cluster. The judge keeps its conclusions about it here too."""

    def __init__(self, label: str, cluster_name: str, network: Network, siblings: list[Ledger]) -> None:
        self.label, self.cluster_name, self.network = label, cluster_name, network
        self.siblings = siblings
        """All Zones of the cluster, with this one."""
        self.id = ""
        self.created_at = inf
        self.was_born_automatic = False
        self.is_from_backup = False
        self.is_gone = False
        self.zone: Document = {}
        self.claims: dict[str, Document] = {}
        self.asked_deletions: set[tuple[Key, str]] = set()
        """The record sets and namespaces of the RecordSets that were deleted without Retain."""
        self.confirmed_names: set[str] = set()
        """The names at which a person has confirmed a takeover."""
        self.has_confirmed_role = False
        self.activated_at = -inf
        """When a person last confirmed its activation."""
        self.was_passive = self.was_active = False
        self.reads: list[Read] = []
        self._objects: dict[str, Document] = {}
        self._left_at: dict[tuple[Key, str], float] = {}
        """By record set and namespace: when its item left the ledger. Infinite while it is there."""
        self._inventory: dict[str, Document] = {}
        self._offers: dict[str, str] = {}
        """By token: the name at which it confirms a takeover. The token of an activation has none."""
        self._settings: list[tuple[float, str, bool]] = [(-inf, "", False)]
        """Since when the ledger has which activation, and whether it is paused. Empty means without the field."""

        self.owned: dict[Key, str] = {}
        """The record sets that it may change, with their namespaces."""
        self.given_up: dict[Key, tuple[float, str]] = {}
        """When it last ceased to own a record set, and for which namespace it had it."""
        self.begun: set[Key] = set()
        """Without atomic batches: the record sets for which it has made room."""
        self.named_at = inf
        """When the role's record last began to name it."""
        self.last_activation = Named(), Named()
        """What the record said before and after that."""
        self.replaced_at = inf
        """Since when it names another ledger, while this one is not new."""
        self.has_succeeded = False
        """Whether it is active by succession. Only then do receipts count."""
        self.page_writes: list[tuple[float, Key, float]] = []
        """When it wrote which page, and how long it must wait afterwards."""
        self.active_since = inf

    def __str__(self) -> str:
        return self.label

    @property
    def now(self) -> float:
        return self.network.clock.monotonic()

    @property
    def status(self) -> Document:
        return self.zone.get("status", {}).get("activePassive", {})

    @property
    def activation(self) -> str:
        return self._settings[-1][1]

    @property
    def is_paused(self) -> bool:
        return self._settings[-1][2]

    @property
    def was_always_automatic(self) -> bool:
        return all(activation == "Automatic" for _, activation, _ in self._settings[1:])

    @property
    def had_role(self) -> bool:
        return self.was_passive or self.named_at < inf

    def is_own_name(self, key: Key) -> bool:
        """Return True for a name that each cluster publishes by itself."""
        pattern = self.zone["spec"].get("activePassive", {}).get("ownNames")
        return bool(pattern and re.fullmatch(pattern, key.name.removesuffix(f".{DOMAIN}")))

    def object_changed(self, kind: str, document: Document, *, gone: bool) -> None:
        uid = document["metadata"]["uid"]
        if kind == "Zone":
            self._zone_changed(document)
        elif kind == "RecordSet":
            self._claim_changed(document)
        elif kind == "ZoneUnit":
            self._unit_changed(document)

        stores = {"RecordSet": self.claims, "ZoneInventory": self._inventory}
        stores |= dict.fromkeys(("ZoneUnit", "ZoneUnitSlice"), self._objects)
        if kind in stores:
            stores[kind][uid] = document
            if gone:
                del stores[kind][uid]
        if kind in {"ZoneUnit", "ZoneUnitSlice"}:
            self._note_offers()
            self._note_items()

    def list_items(self) -> Iterator[tuple[Document, Document]]:
        """Yield each item with its entry, which may be empty."""
        for document in self._objects.values():
            entries = {_claim_of(entry): entry for entry in document.get("status", {}).get("recordSets", ())}
            for item in document["spec"].get("recordSets", ()):
                yield item, entries.get(_claim_of(item), {})

    def list_namespaces(self, key: Key) -> list[str]:
        """Return the namespaces whose items have a record set."""
        return [item["recordSetNamespace"] for item, _ in self.list_items() if key_of(item) == key]

    def list_former_namespaces(self, key: Key, sent_at: float) -> list[str]:
        """Return the namespaces whose items have left since the controller decided on a call."""
        recent = (place for place, left_at in self._left_at.items() if left_at > sent_at - PREPARATION)
        return [namespace for item_key, namespace in recent if item_key == key]

    def list_marked_leftovers(self) -> set[Key]:
        """Return what the list of unmanaged records marks. The judge knows each zone by the same domain."""
        marked = set()
        for page in self._inventory.values():
            for row in page["spec"].get("recordSets", ()):
                if row.get("leftOver"):
                    name = row["name"].removesuffix(self.zone["spec"]["domainName"]) + DOMAIN
                    marked.add(Key(name, row["type"], row.get("setIdentifier", "")))
        return marked

    def find_read(self, name: str, time: float) -> Read | None:
        """Return the last read that showed a name before this time."""
        for read in reversed(self.reads):
            if read.time <= time and read.shows(name):
                return read
        return None

    def read_role_right_before(self, time: float) -> Named | None:
        read = self.find_read(ROLE_KEY.name, time)
        return read_role(read.shown) if read and read.time >= time - WINDOW else None

    def list_believable(self, time: float) -> list[tuple[str, bool]]:
        """Return each activation and pause that the provider's controller may have believed at this time."""
        known_at = time - PREPARATION
        for start, end in reversed(self.network.stalls["engine"]):
            if start <= time and known_at <= end:
                known_at = min(known_at, start - PREPARATION)
        known = [entry for entry in self._settings if entry[0] <= known_at][-1:]
        newer = [entry for entry in self._settings if known_at < entry[0] <= time]
        return [(activation, is_paused) for since, activation, is_paused in known + newer if since > -inf]

    def has_field_since(self, time: float) -> bool:
        return all(activation for activation, _ in self.list_believable(time))

    def has_worked_for(self, seconds: float) -> bool:
        """Return True if nothing has disturbed or paused the ledger, and its role and settings are that old."""
        since = self.now - seconds
        is_unchanged = max(self.named_at, self._settings[-1][0]) < since
        return is_unchanged and not self.is_paused and self.network.worked(since, self.now)

    def _zone_changed(self, zone: Document) -> None:
        if not self.zone:
            self.created_at = self.now
            self.siblings.append(self)
        self.zone = zone
        self.was_active |= self.status.get("role") == "Active"
        # A new ledger is also called passive while it waits for its turn, but then it knows of no active cluster.
        self.was_passive |= self.status.get("role") == "Passive" and "active" in self.status
        for token in self._offers.keys() & _annotation(zone, "confirm-adoptions").split(","):
            name = self._offers.pop(token)
            if name:
                self.confirmed_names.add(name)
            else:
                self.has_confirmed_role = True
                self.activated_at = self.now

    def _claim_changed(self, claim: Document) -> None:
        if "deletionTimestamp" in claim["metadata"] and _annotation(claim, "deletion-policy") != "Retain":
            self.asked_deletions.add((key_of(claim["spec"]), claim["metadata"]["namespace"]))

    def _unit_changed(self, unit: Document) -> None:
        field = unit["spec"]["zone"].get("activePassive")
        activation = field.get("activation", "Manual") if field else ""
        if not self.id:
            self.id = sha256(unit["metadata"]["uid"].encode()).hexdigest()[:16]
            self.is_from_backup = "status" in unit
        # An edit that comes before the controller's first report cannot be told from the first manifest.
        if "zone" not in unit.get("status", {}) or len(self._settings) == 1:
            self.was_born_automatic = activation == "Automatic"
        settings = activation, _annotation(unit, "paused") == "true"
        if len(self._settings) == 1 or settings != self._settings[-1][1:]:
            self._settings.append((self.now, *settings))
        status = unit.get("status", {}).get("zone", {}).get("activePassive", {})
        self.active_since = min(self.active_since, self.now) if status.get("role") == "Active" else inf
        if token := status.get("token"):
            self._offers[token] = ""

    def _note_items(self) -> None:
        for place, left_at in self._left_at.items():
            self._left_at[place] = min(left_at, self.now)
        for item, _ in self.list_items():
            self._left_at[key_of(item), item["recordSetNamespace"]] = inf

    def _note_offers(self) -> None:
        for item, entry in self.list_items():
            if offer := entry.get("adoptable"):
                for row in (offer, *offer.get("otherTypes", ())):
                    self._offers[row["token"]] = key_of(item).name


def is_programmed(status: Document) -> bool:
    return condition(status, "Programmed")["status"] == "True"


def _claim_of(item: Document) -> tuple[str, str]:
    return item["recordSetNamespace"], item["recordSetName"]
