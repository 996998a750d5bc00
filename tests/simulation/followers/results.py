"""A pair at rest: the zones are equal, or each difference has a cause and the status counts it."""

from collections.abc import Iterator

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.followers.originals import Originals, as_cname, competes, following, is_deleted, removes
from tests.simulation.followers.world import Side
from tests.simulation.judge.objects import (
    Content,
    Document,
    _annotation,
    _values,
    condition,
    content_of,
    is_copy,
    key_of,
)
from tests.simulation.judge.ownership import content
from tests.simulation.judge.restores import _is_programmed
from tests.simulation.judge.writes import Finding
from tests.simulation.world.records import Key, at

TRUE, ENDS = "The follower's status is true", "The follower catches up"


def is_live(claim: Document) -> bool:
    return (
        _is_programmed(claim) and condition(claim["status"], "Accepted")["status"] == "True" and not is_deleted(claim)
    )


def _name(claim: Document) -> tuple[str, str]:
    return claim["metadata"]["namespace"], claim["metadata"]["name"]


def _has_conflict(claim: Document) -> bool:
    return condition(claim["status"], "Accepted")["reason"] == "RecordSetConflict"


class Results:
    """The judges of the two Zones have checked that each RecordSet's own status is true."""

    def __init__(self, leader: Side, follower: Side, originals: Originals, *, is_restored: bool) -> None:
        self._leader, self._follower, self._originals, self._is_restored = leader, follower, originals, is_restored
        self._said, claims = following(follower.document), follower.stored(RECORD_SETS)
        self._copies = {key_of(each["spec"]): each for each in claims if is_copy(each)}
        self._own = [each for each in claims if not is_copy(each)]
        live = {key_of(each["spec"]): each for each in leader.stored(RECORD_SETS) if is_live(each)}
        self._live = {key: each for key, each in live.items() if originals.is_needed(key)}
        self._items = {key_of(item) for item, _ in leader.items()}
        self._placed = {(x["recordSetNamespace"], x["recordSetName"]): key_of(x) for x, _ in follower.items()}
        self._as_cnames: dict[Key, Key] = {}
        """The aliases that must have a CNAME as their copy, or have one."""
        for key in sorted(self._items) if originals.copies_aliases else ():
            self._expect_cname(key)

    def _expect_cname(self, key: Key) -> None:
        """An alias that is alone at its name gets a CNAME, and keeps it. That then counts as the original."""
        specs = {key_of(item): as_cname(item) for item, _ in self._leader.items() if key_of(item).name == key.name}
        cname = key._replace(type="CNAME")
        if not specs[key]:
            return
        if copy := self._copies.get(cname):
            is_copied = specs[key] == specs.get(key._replace(type=_annotation(copy, "alias-type")))
        else:
            is_copied = all(each == specs[key] for each in specs.values())
            is_copied &= all(each.name != key.name for each in self._placed.values())
            is_copied &= "aliases" in self._follower.document.get("spec", {}).get("follows", ())
        if is_copied:
            self._as_cnames[key] = cname
            self._items = self._items - {key} | {cname}
            if original := self._live.pop(key, None):
                self._live[cname] = original | {"spec": specs[key]}

    def _wanted(self, key: Key) -> Content | None:
        is_hidden = key.type != "CNAME" and key._replace(type="CNAME") in self._as_cnames.values()
        return None if is_hidden else self._originals.copied(self._live[key]["spec"])

    def findings(self, *, is_frozen: bool) -> Iterator[Finding]:
        zone, state = self._follower.document, self._said.get("state")
        if not zone or is_deleted(zone):
            return
        if "follows" not in zone["spec"]:
            if any(_annotation(each, "original") for each in self._copies.values()) or state not in {None, "Leaving"}:
                yield ENDS, "the Zone follows no other, but still has copies or a state"
        elif is_frozen or (self._is_restored and state != "Equal" and self._said.get("message")):
            if state not in {"Filling", "Behind", "Leaving"} or not self._said.get("message"):
                yield TRUE, f"the copies are frozen, and the Zone says {self._said}"
        else:
            for key, original in self._live.items():
                yield from self._of_original(key, original)
            yield from self._of_refused_overrides()
            yield from self._of_leftovers()
            yield from self._of_status()

    def _overrides(self, key: Key) -> list[Document]:
        """A RecordSet that never entered the ledger replaces no copy."""
        return [each for each in self._own if competes(key, key_of(each["spec"])) and _name(each) in self._placed]

    def _differs(self, key: Key) -> bool:
        wanted = self._wanted(key)
        own = [x["spec"] for x in self._overrides(key) if is_live(x) and not removes(key_of(x["spec"]), key)]
        if wanted is None:
            group = (item for item, _ in self._leader.items() if key_of(item).group == key.group)
            targets = {value for item in group for value in _values(as_cname(item) or item)}
            return not any(targets.issuperset(_values(each)) for each in own)
        is_replaced = bool(own) and self._follower.domain != self._leader.domain
        return not is_replaced and content(at(self._follower.zone.records, key)) != wanted

    def _of_original(self, key: Key, original: Document) -> Iterator[Finding]:
        copy, wanted = self._copies.get(key), self._wanted(key)
        warns = any(each["reason"] == "NotCopied" for each in original["status"].get("warnings", ()))
        if overrides := self._overrides(key):
            is_replaced = copy is None and all(map(is_live, overrides))
            if is_replaced and self._differs(key) and not warns:
                yield TRUE, f"an override gives another answer for {key}, and its original has no warning"
        elif wanted and (copy is None or content_of(copy["spec"]) != wanted):
            yield ENDS, f"{key} has no current copy: {self._said}"
        elif wanted and is_live(copy) and warns:
            yield TRUE, f"{key} is copied, and its original has the warning NotCopied"
        elif not warns and (not wanted or condition(copy["status"], "Programmed")["reason"] == "ProviderConflict"):
            yield TRUE, f"{key} is not copied, and its original has no warning"

    def _of_refused_overrides(self) -> Iterator[Finding]:
        """The copies of a namespace's own records do not keep its override out."""
        for override in filter(_has_conflict, self._own):
            key, namespace = key_of(override["spec"]), override["metadata"]["namespace"]
            holders = {name for name, held in self._placed.items() if held.name == key.name}
            current = {_name(self._copies[each]) for each in self._copies.keys() & self._live}
            if holders <= current and not (
                self._originals.is_taken(key, namespace) or self._originals.would_remove(key)
            ):
                yield ENDS, f"only copies are in the way of the override of {key}, and it has a conflict"

    def _awaits_successor(self, old: Key) -> bool:
        """An old copy may stay for a record that the follower cannot have, unless the copy is what keeps that out."""
        for key in (each for each in self._items if competes(old, each)):
            copy = self._copies.get(key)
            if key not in self._live or copy is None or not (is_live(copy) or _has_conflict(copy)):
                return True
        return False

    def _of_leftovers(self) -> Iterator[Finding]:
        """Only a fault or a freeze can make core miss a deletion."""
        for key in self._copies.keys() - self._items:
            source = key._replace(type=_annotation(self._copies[key], "alias-type") or key.type)
            since, is_gone = self._originals.deleted[source][-1]
            entries = [
                each for each in self._leader.judge.history.entries if (each["name"], each["type"]) == source.group
            ]
            has_history = any("new" not in each and "unconfirmed" not in each for each in entries[-1:])
            is_known = has_history and self._leader.network.worked(since - 60, since + 60)
            is_known &= since > self._leader.judge.objects.zone_created_at
            is_known &= bool(_annotation(self._copies[key], "original"))  # else the Zone did not follow then
            is_retained = _annotation(self._copies[key], "deletion-policy") == "Retain"
            if is_gone and is_known and not (self._awaits_successor(key) or is_retained or self._is_restored):
                yield ENDS, f"the leader's {key} was deleted on request, and its copy stays: {self._said}"

    def _of_status(self) -> Iterator[Finding]:
        theirs = {self._as_cnames.get(each.key, each.key) for each in self._leader.records.values()}
        ours = {key_of(item) for item, _ in self._follower.items()}
        unmanaged = {key for key in theirs - self._items if self._originals.is_needed(key)}
        unmanaged -= {x.key for x in self._leader.records.values() if x.value.startswith("heritage=")}
        unmanaged -= {key for key in unmanaged if self._overrides(key)}
        surely = {*filter(self._differs, self._live)} | unmanaged | (self._copies.keys() - self._items)
        if self._follower.document["spec"]["follows"].get("serve") == "Together":
            surely |= {x.key for x in self._follower.records.values() if not x.value.startswith("heritage=")} - ours
        equal = {key for key in self._live.keys() & self._copies if is_live(self._copies[key])} - surely
        perhaps = (theirs | ours | self._items | {*self._copies}) - equal | {key_of(x["spec"]) for x in self._own}
        perhaps |= surely
        state, count = self._said.get("state"), self._said.get("differing", 0)
        if surely and (state in {"Equal", "Serving"} or count < len({each.name for each in surely})):
            yield TRUE, f"{min(surely)} differs, but the Zone says {self._said}"
        if self._said.get("equal", 0) < len({key for key in equal if not self._overrides(key)}):
            yield TRUE, f"{len(equal)} record sets are equal, but the Zone says {self._said}"
        most = len(self._items - surely) + len(self._as_cnames) - len({*self._as_cnames.values()})
        if self._said.get("equal", 0) > most:
            yield TRUE, f"at most {most} record sets are equal, but the Zone says {self._said}"
        if _annotation(self._follower.document, "paused") == "true":
            return
        if not perhaps and (count or state not in {"Equal", "Serving", "Leaving"}):
            yield TRUE, f"the zones are equal, but the Zone says {self._said}"
        if state == "Filling":
            yield ENDS, f"the Zone is still Filling: {self._said}"
