"""A webhook provider on the simulated zone: the `Transport` of the real bridge.

It is as careless as the protocol allows. It overwrites on creation, compares nothing, and writes one value at a time.
"""

import json
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from itertools import islice
from math import inf
from typing import Any

from e2e.interop.bridge_adapter import adapter, identity
from e2e.interop.bridge_adapter import zone as zone_entry
from libdnsapi.engine.adapter import Service
from tests.simulation.world.calls import Calls
from tests.simulation.world.records import DOMAIN, Key, Record, Records, at, plain, remove
from tests.simulation.world.zone import Write

Json = dict[str, Any]
WITNESS = Key(f"watch.{DOMAIN}", "TXT")
WITNESS_TEXT = "heritage=external-dns,external-dns/owner=blue"
"""The witness is also a marker, so that a removal of markers meets it."""
ENDS_WITH_NAME = ("CNAME", "MX", "NS", "SRV")
OTHER_ZONE = {"dnsName": "other.example", "recordType": "NS", "targets": ["ns.example.net."]}
"""What a provider with final dots lists of its own."""
TTL = 300
"""The TTL of all records in the provider's log. The real ones are in `SimulatedBridge.ttls`."""
PAIRED = 5.5
"""Seconds between the two lists before a write, at most."""
RETRY, LONGEST_RETRY = 60, 600
REST, LONGEST_REST = 300, 3600
"""Seconds until the next try after a record was put back. They double each time."""


class FailedError(Exception):
    """It becomes an empty 500."""


class SimulatedBridge:
    """Call it to get the service of a new process."""

    deletes_first = False
    """True: a call deletes all its old entries before it creates any."""
    keeps_dots = False
    """True: targets are listed as they were written, and one without a final dot is relative to the zone."""

    def __init__(self, calls: Calls) -> None:
        self._calls, self._zone = calls, calls.zone
        self.ttls: dict[str, tuple[int, int]] = {}
        """For each record that we wrote: the TTL that was asked for, and the stored one."""
        self.ignored_at: list[float] = []
        self.ignored_successors: list[tuple[float, Key]] = []
        """When a change began whose successor was left out without an error."""
        self.min_ttl = 0
        self.ignores_until = -inf
        self.cuts: list[tuple[int, Callable[[Record], bool]]] = []
        """How many lists are still whole, and what the next one then lacks."""
        self.breaks_after: list[int] = []
        """For each of the next writes: how many values it changes before it answers 500."""
        self.rejects = -inf, False
        """Until when successors of another type fail, and whether that happens without an error."""
        self.rejected: list[tuple[float, Key]] = []
        """When a change began whose successor failed."""
        self.rejects_edits = inf, -inf
        """From when until when the new content of an edit fails."""
        self.failed_edits: list[tuple[float, list[Key]]] = []
        """When a change began, and the record sets that its failed call had emptied for an edit."""
        self.txt: str | None = None
        """What the identity says. With any value, TXT values are listed bare, and split if they come bare."""
        self.deletions: set[tuple[float, Key]] = set()
        """When a change began, and what it asked to delete."""
        self.returned: set[tuple[float, Key]] = set()
        """Those of them that the same change wrote again."""
        self.next_try_at = -inf
        """Until when the bridge may wait with a change that it has taken back."""
        self.pieces: set[str] = set()
        """The ids of the records in record sets that were split."""
        self.relative: set[str] = set()
        """The ids of the records that were written without a final dot, although the provider needs it."""
        self.witness_returns_in = 40.0
        self._last_list: tuple[float, Records, bool] = (-inf, {}, False)
        self._change: tuple[float, list[Key]] = (0, [])
        self._broken_in_a_row = 0
        self._put_back = Counter[str]()
        self._deleted: list[Key] = []
        """What the previous call of this change has deleted."""
        self._old: dict[Key, Json] = {}
        self._is_witness_missed = False
        self._put_witness()

    def __call__(self) -> Service:
        spec = {"zones": [zone_entry(name="watch")], "types": ["A", "AAAA", "CNAME", "TXT", "MX", "NS", "SRV"]}
        return adapter(self, self._zone.clock).service(identity(**spec, txt=self.txt))

    def stored_ttl(self, record: Record) -> int:
        return self.ttls.get(record.id, (TTL, TTL))[1]

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        """Only lists and writes go over the network. A change begins with `GET /`."""
        match method, path:
            case "GET", "/":
                self._change, self._deleted = (self._zone.now, []), []
                return 200, b"{}"
            case "POST", "/adjustendpoints":
                self._change[1].extend(map(_key, json.loads(body)))
                return 200, body
            case "GET", "/records":
                return 200, json.dumps(await self._calls.ask(self._list)).encode()
        changes, (began, creates) = json.loads(body), self._change
        creates = [*creates, *map(_key, changes.get("create", ()))]
        deletes = [*map(_key, changes.get("delete", ()))]
        written = map(_key, (*changes.get("create", ()), *changes.get("updateNew", ())))
        for key in (key for key in written if (began, key) in self.deletions - self.returned):
            self.returned.add((began, key))
            rest = min(REST * 2 ** self._put_back[key.name], LONGEST_REST)
            self._put_back[key.name] += 1
            self.next_try_at = max(self.next_try_at, self._zone.now + rest)
        self.deletions.update((began, key) for key in (*deletes, *map(_key, changes.get("updateOld", ()))))
        self._old |= {_key(each): each for each in (*changes.get("delete", ()), *changes.get("updateOld", ()))}
        try:
            await self._calls.change(partial(self._apply, changes, began), deletes, creates, atomic=False, began=began)
        except FailedError:
            return 500, b""
        self._deleted = deletes
        return 204, b""

    def _list(self) -> list[Json]:
        zone = self._zone
        self._miss_witness()
        whole = {} if zone.now < zone.empty_until else zone.visible
        shown = self._cut(whole) if at(whole, WITNESS) else whole
        if at(whole, WITNESS):
            self._tell_judge(whole, shown)
        entries = [self._entry(at(shown, key)) for key in sorted({each.key for each in shown.values()})]
        return [*entries, OTHER_ZONE] if self.keeps_dots and shown and shown == whole else entries

    def _cut(self, whole: Records) -> Records:
        """No promise covers what two lists in a row lack, so a whole list follows each short one."""
        if not self.cuts or self._last_list[2]:
            return whole
        skip, lacks = self.cuts.pop(0)
        if skip:
            self.cuts.insert(0, (skip - 1, lacks))
            return whole
        self._calls.network.out_of_order()
        self._zone.counts["short lists"] += 1
        return {id_: each for id_, each in whole.items() if each.key == WITNESS or not lacks(each)}

    def _tell_judge(self, whole: Records, shown: Records) -> None:
        """A short list is no excuse, except for a record that came after a list a moment ago."""
        listed_at, earlier, _ = self._last_list
        is_paired = self._zone.now - listed_at <= PAIRED
        known = {id_: each for id_, each in whole.items() if id_ in shown or earlier.get(id_) == each or not is_paired}
        self._last_list = self._zone.now, shown, shown != whole
        self._calls.log.read(known, None)

    def _entry(self, records: list[Record]) -> Json:
        key, ttl = records[0].key, self.stored_ttl(records[0])
        targets = [self._target(record) for record in records]
        return {"dnsName": key.name, "recordType": key.type, "targets": targets, "recordTTL": ttl}

    def _target(self, record: Record) -> str:
        if record.id in self.relative:
            return record.value.removesuffix(f".{DOMAIN}")
        if self.keeps_dots and record.key.type in ENDS_WITH_NAME:
            return f"{record.value}."
        return f'"{record.value}"' if record.key.type == "TXT" and not self.txt else record.value

    def add(self, records: Records, key: Key, target: str) -> str:
        """Add a record with the meaning that the provider gives a target. Return its id."""
        is_relative = self.keeps_dots and key.type in ENDS_WITH_NAME and not target.endswith(".")
        self._zone.add(records, key, TTL, [f"{target}.{DOMAIN}" if is_relative else plain(target)])
        id_ = next(reversed(records))
        if is_relative:
            self.relative.add(id_)
        return id_

    def _apply(self, changes: Json, began: float, records: Records) -> None:
        if self._zone.now < self.ignores_until:
            self.ignored_at.append(began)
            self._zone.counts["ignored writes"] += 1
            for new in changes.get("updateNew", ()):  # this cannot be told from an adjusted TTL
                self.ttls |= {each.id: (new["recordTTL"], self.stored_ttl(each)) for each in at(records, _key(new))}
            return
        limit = self.breaks_after.pop(0) if self.breaks_after else None
        list(islice(self._steps(changes, began, records), limit))
        self._broken_in_a_row = 0 if limit is None else self._broken_in_a_row + 1
        if limit is not None:
            self._calls.network.out_of_order(max(RETRY, min(2**self._broken_in_a_row, LONGEST_RETRY)))
            self._zone.counts["broken writes"] += 1
            raise FailedError

    def _steps(self, changes: Json, began: float, records: Records) -> Iterator[None]:
        """Change one value with each step."""
        edited = [key for key in map(_key, changes.get("updateOld", ())) if at(records, key)]
        for key in (*edited, *map(_key, changes.get("delete", ()))) if self.deletes_first else ():
            yield from _delete(key, records)
        for entry in (*changes.get("create", ()), *changes.get("updateNew", ())):
            key = _key(entry)
            is_refused = self._zone.is_refused(key.name) or self._is_rejected_edit(key, began)
            is_old = (began, key) in self.returned or self._is_old(entry)
            if (is_refused and not is_old) or self._zone.obstacle(records, key):
                self.failed_edits.append((began, [each for each in edited if not at(records, each)]))
                raise FailedError
            until, is_silent = self.rejects
            if self._zone.now < until and self._is_successor(key):
                self.rejected.append((began, key))
                self._zone.counts["rejected successors"] += 1
                if not is_silent:
                    raise FailedError
                self.ignored_successors.append((began, key))
                continue
            yield from self._put(entry, records)
        for entry in changes.get("delete", ()):
            yield from _delete(_key(entry), records)

    def _is_old(self, entry: Json) -> bool:
        """What the provider had before a change is good enough afterwards."""
        old = self._old.get(_key(entry), {})
        return all(old.get(each) == entry.get(each) for each in ("targets", "recordTTL"))

    def _is_rejected_edit(self, key: Key, began: float) -> bool:
        """The new content also fails when it comes again as a creation."""
        since, until = self.rejects_edits
        return began < until and any(time >= since and each == key for time, each in self.deletions)

    def _put(self, entry: Json, records: Records) -> Iterator[None]:
        key, ttl = _key(entry), entry["recordTTL"]
        yield from _delete(key, records)
        targets = [piece for target in entry["targets"] for piece in self._split(key, target)]
        for target in targets:
            id_ = self.add(records, key, target)
            self.ttls[id_] = ttl, max(ttl, self.min_ttl)
            self.pieces.update([id_] if targets != entry["targets"] else ())
            yield

    def _split(self, key: Key, target: str) -> list[str]:
        return target.split() if self.txt and key.type == "TXT" and not target.startswith('"') else [target]

    def _is_successor(self, key: Key) -> bool:
        return key in self._change[1] and any(self._zone.excludes(key, old) for old in self._deleted)

    def _miss_witness(self) -> None:
        """Whoever has removed the witness puts it back when the statuses ask for it."""
        if not at(self._zone.records, WITNESS) and not self._is_witness_missed:
            self._is_witness_missed = True
            self._zone.counts["lost witnesses"] += 1
            self._zone.out_of_order(self.witness_returns_in + RETRY)
            self._zone.clock.loop.call_later(self.witness_returns_in, self._put_witness)

    def _put_witness(self) -> None:
        zone, self._is_witness_missed = self._zone, False
        after = {
            id_: each for id_, each in zone.records.items() if each.key not in (WITNESS, (WITNESS.name, "CNAME", ""))
        }
        zone.add(after, WITNESS, TTL, [WITNESS_TEXT])
        zone.store(Write(False, zone.now, zone.records, after))


def _delete(key: Key, records: Records) -> Iterator[None]:
    for record in at(records, key):
        remove(records, [record])
        yield


def _key(entry: Json) -> Key:
    return Key(entry["dnsName"], entry["recordType"])
