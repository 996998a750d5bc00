"""Judges what core does with the copies. The follower's own judge checks that its provider gets what they ask for."""

from math import inf

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from tests.simulation.followers.originals import Originals, Timeline, competes, contests, following, is_deleted, removes
from tests.simulation.followers.results import ENDS, Results
from tests.simulation.followers.serving import ServingJudge
from tests.simulation.followers.world import Side
from tests.simulation.judge.delays import LATEST_WRITE
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.objects import Claim, Document, _annotation, condition, content_of, is_copy, key_of
from tests.simulation.judge.ownership import changed_keys
from tests.simulation.world.records import Key, at
from tests.simulation.world.zone import Write

EVIDENCE = "A copy goes only on request"
PUBLISHED = "Only published content is copied"
FROZEN = "Frozen copies stay as they are"
UNMANAGED = "A copy takes no unmanaged record"
NO_GAP = "The follower has no gap"


class PairJudge:
    """Is told of each change before the judges of the two Zones."""

    def __init__(self, leader: Side, follower: Side) -> None:
        self._leader, self._follower = leader, follower
        self.objects, self.originals = follower.judge.objects, Originals(leader, follower)
        self._serving = ServingJudge(leader, follower, self.originals, self.broken)
        self.last_write = 0.0
        self.is_restored = self.is_unmarked = False
        self._frozen, self._may_adopt = Timeline(first=True), Timeline()
        self._leaderless = Timeline(first=True)
        """Whether more than a pause freezes the copies."""
        self._overrides = Timeline(first=set())
        """The namespace and record set of each RecordSet that was written for the follower."""
        self._claims: dict[str, Document] = {}
        self._deleted_by_core: set[str] = set()
        self._unmanaged: set[str] = set()
        self._findings: list[tuple[str, str]] = []

    @property
    def judges_the_write(self) -> bool:
        return self._follower.api.writer == "core" and not self.is_unmarked

    @property
    def is_frozen(self) -> bool:
        return bool(self._frozen.last)

    def broken(self, promise: str, what: str) -> None:
        self._findings.append((promise, f"at {self.objects.now:.2f} s, {what}"))

    def check(self) -> None:
        if self._findings:
            raise BrokenPromiseError(*self._findings[0])

    def check_end(self) -> None:
        results = Results(self._leader, self._follower, self.originals, is_restored=self.is_restored)
        for finding in results.findings(is_frozen=self.is_frozen):
            self.broken(*finding)
        self._serving.check_end()
        self.check()

    def object_changed(self, kind: str, document: Document) -> None:
        if kind == "Zone":
            if "aliases" in document["spec"].get("follows", ()):
                self.originals.look()
            self._zones_changed()
        elif kind in {"ZoneUnit", "ZoneUnitSlice"} and self._leader.has(document):
            self.originals.look()
            self._zones_changed()
        elif kind in {"ZoneUnit", "ZoneUnitSlice"}:
            self._check_adoptions()
            self._check_entries(document)
        elif kind == "RecordSet" and self._follower.has(document):
            self._claim_changed(document)
        self._serving.look()
        for claim in (each for each in self.objects.claims.values() if not is_copy(each.document)):
            waits = claim.placed_at == inf and "follows" in self.objects.zone.get("spec", ())
            is_taken = waits and (
                self.originals.is_taken(claim.key, claim.namespace) or self.originals.would_remove(claim.key)
            )
            claim.taken_until = inf if is_taken else min(claim.taken_until, self.objects.now)

    def follower_written(self, write: Write) -> None:
        if self.is_restored:
            return
        for key in changed_keys(write):
            owners = self._follower.judge.ownership.owners[key]
            there = (*write.creates, *(each.key for each in write.after.values()))
            if not write.ours and not owners:
                self._unmanaged.update(each.id for each in at(write.after, key))
            elif write.ours and owners and not any(competes(key, each) for each in there):
                self._check_gap(key, owners)
            elif write.ours and not any(competes(key, each) and not removes(each, key) for each in there):
                self._check_alias_stays(key, owners)

    def _believed(self, timeline: Timeline, since: float = inf) -> list:
        """Return what core may have taken for the newest value. The follower's faults do not delay core."""
        return self._leader.judge.objects.believable(timeline, min(since, self.objects.now))

    def _zones_changed(self) -> None:
        leader, follower, now = self._leader.document, self._follower.document, self.objects.now
        leads = leader and not is_deleted(leader) and "follows" in follower.get("spec", ())
        leads = leads and all(_annotation(each, "restore") != "review" for each in self._leader.stored(ZONE_UNITS))
        self._leaderless.note(now, value=not leads)
        self._frozen.note(now, value=not leads or _annotation(leader, "paused") == "true")
        self.objects.has_frozen_copies = self.is_frozen and "follows" in follower.get("spec", ())
        is_filling = following(follower).get("state", "Filling") == "Filling"
        self._may_adopt.note(now, value=is_filling or _annotation(follower, "allow-adoption") == "true")

    def _claim_changed(self, new: Document) -> None:
        uid = new["metadata"]["uid"]
        old, self._claims[uid] = self._claims.get(uid), new
        own = (each for each in self._follower.stored(RECORD_SETS) if not is_copy(each) and not is_deleted(each))
        self._overrides.note(self.objects.now, value={(x["metadata"]["namespace"], key_of(x["spec"])) for x in own})
        if not self.judges_the_write or (old is None and self._comes_back(new["spec"])):
            return
        if old is None or content_of(old["spec"]) != content_of(new["spec"]):
            self._check_content(new["spec"], is_new=old is None)
        elif is_deleted(new) and not is_deleted(old):
            self._deleted_by_core.add(uid)
            self._check_deletion(new)
        heir = new["metadata"].get("annotations", {}).get(YIELDS_TO_ANNOTATION)
        if is_deleted(new) and not self.is_restored and heir in self._heirs(key_of(new["spec"]), new):
            self.objects.claims["dns", new["metadata"]["name"]].yields_to = heir

    def _comes_back(self, spec: Document) -> bool:
        """Return True if a new copy only keeps a deleted one's record as it is. A pause does not forbid that."""
        waiting = (item for item, _ in self._follower.items() if "deletionDueAt" in item)
        is_same = any((key_of(each), content_of(each)) == (key_of(spec), content_of(spec)) for each in waiting)
        return is_same and (not self.is_frozen or any(self._believed(self._leader.judge.objects.pauses)))

    def _check_content(self, spec: Document, *, is_new: bool) -> None:
        key = key_of(spec)
        if content_of(spec) not in self.originals.contents[key]:
            self.broken(PUBLISHED, f"the copy of {key} got {sorted(content_of(spec))}")
        cnames = {each._replace(type="CNAME") for each in set().union(*self._believed(self.originals.aliases))}
        if is_new and not self.is_restored and key not in cnames.union(*self._believed(self.originals.published)):
            self.broken(PUBLISHED, f"{key} got a copy, and the leader no longer has it")
        if all(self._believed(self._frozen)) and not Excuse.GAP_BEFORE_FREEZE.covers(is_new and self._closes_gap(key)):
            self.broken(FROZEN, f"the copy of {key} was written")

    def _closes_gap(self, key: Key) -> bool:
        """Return True if a new copy succeeds a deleted record, and the leader is merely paused."""
        waiting = (key_of(item) for item, _ in self._follower.items() if "deletionDueAt" in item)
        return any(competes(key, each) for each in waiting) and not all(self._believed(self._leaderless))

    def _check_deletion(self, copy: Document) -> None:
        key = key_of(copy["spec"])
        if not is_copy(copy):
            self.broken(EVIDENCE, f"core deleted a RecordSet for {key} that is no copy")
        if self.is_frozen and self._frozen[-1][0] < self.objects.now - LATEST_WRITE:  # a stale cache is no excuse
            self.broken(FROZEN, f"the copy of {key} was deleted")
        if self._heirs(key, copy) or self._changes_form(key, copy) or self._yields_to_form(key, copy):
            return
        key = key._replace(type=_annotation(copy, "alias-type") or key.type)
        policy = _annotation(copy, "deletion-policy")
        if policy == "Retain":
            if not (self.is_restored or self.originals.may_be_retained(key)):
                self.broken(EVIDENCE, f"the copy of {key} retains its record, and no original did")
        elif not any(self._believed(self.originals.deleted[key])):
            self.broken(EVIDENCE, f"the copy of {key} was deleted, and the leader's record was not")
        elif policy != "Immediate":
            self.broken(ENDS, f"the deletion of {key} got a second delay")

    def _changes_form(self, key: Key, copy: Document) -> bool:
        """Return True if the original has become an alias, or is none any more. `_check_gap` judges the change."""
        aliases = self._believed(self.originals.aliases)
        if not (type_ := _annotation(copy, "alias-type")):
            return any(key in each for each in aliases)
        key = key._replace(type=type_)
        return key in set().union(*self._believed(self.originals.published)) - set.intersection(*aliases)

    def _yields_to_form(self, key: Key, copy: Document) -> bool:
        """Return True if the original is deleted, and another form stays at its name. `_check_gap` judges that too."""
        original = key._replace(type=_annotation(copy, "alias-type") or key.type)
        return any(original in keys for keys in self._believed(self.originals.former_addresses))

    def _heirs(self, key: Key, copy: Document) -> set[str]:
        """Return the namespaces that override a copy and may do so. Only they get it without delay and guard."""
        keys = {key, *(each for each in self.originals.reported.last if competes(key, each))}
        owners = (each for one in keys for each in self._believed(self.originals.namespaces[one]))
        entitled = {copy["metadata"]["namespace"]}.union(*owners)
        overrides = set().union(*self._believed(self._overrides))
        has_item = any(item["recordSetName"] == copy["metadata"]["name"] for item, _ in self._follower.items())
        replaces = self._replaces if has_item else competes
        return {namespace for namespace, other in overrides if replaces(other, key)} & entitled

    def _replaces(self, override: Key, copy: Key) -> bool:
        """A copied member yields only to a group that has its set identifier too."""
        are_members = override.group == copy.group and override.member and copy.member
        return override == copy if are_members else competes(override, copy) and not removes(override, copy)

    def _check_entries(self, ledger: Document) -> None:
        """No team gets a name, or the clients, that the leader has published for another."""
        released = self.objects.released
        for item in () if self.is_restored else ledger["spec"].get("recordSets", ()):
            new = self.objects.claims.get((item["recordSetNamespace"], item["recordSetName"]))
            if not new or new.placed_at < inf or new.namespace == "dns" or any(self._believed(self._frozen)):
                continue
            if any((old.namespace, old.name, old.key) == (new.namespace, new.name, new.key) for old in released):
                continue  # it takes its own deletion back, so it never lost the name
            keys = set.intersection(*self._believed(self.originals.reported))
            if new.key in self.originals.published.last and new.namespace in self.originals.namespaces[new.key].last:
                continue  # a refused repair takes no record from its namespace
            rivals = [each for each in keys if each == new.key] or [each for each in keys if contests(new.key, each)]
            if any(new.namespace not in set().union(*self._believed(self.originals.namespaces[x])) for x in rivals):
                self.broken("One owner", f"{new} got a name that another namespace has in the leader")

    def _check_adoptions(self) -> None:
        for item, entry in self._follower.items() if self._unmanaged and not self.is_restored else ():
            found = self._unmanaged & {each.id for each in at(self._follower.zone.records, key_of(item))}
            claim = self.objects.claims.get((item["recordSetNamespace"], item["recordSetName"]))
            if found and claim and condition(entry, "Programmed")["status"] == "True":
                self._unmanaged -= found
                is_open = any(self.objects.believable(self._may_adopt, self.objects.now))
                if is_copy(claim.document) and "adoption" in item and not (is_open or claim.was_programmed):
                    self.broken(UNMANAGED, f"the copy of {claim.key} adopted a record after Filling")

    def _check_gap(self, key: Key, owners: set[Claim]) -> None:
        """The leader has answered all the time, so the follower must too."""
        since = min(each.deleted_at for each in owners)
        by_core = all(each.document["metadata"]["uid"] in self._deleted_by_core for each in owners)
        timeline = self.originals.answering if by_core else self.originals.copyable
        answers = (any(competes(key, each) for each in keys) for keys in self._believed(timeline, since))
        if since == inf or not all(answers) or any(self._believed(self._leaderless, since)):
            return
        others = {each for _, each in set().union(*self._believed(self._overrides, since)) if not competes(key, each)}
        is_excluded = key not in self.originals.answering.last and any(each.name == key.name for each in others)
        if not is_excluded and not any(map(self._was_meant, owners)):
            self.broken(NO_GAP, f"{key} was deleted, and the leader still answers")

    def _check_alias_stays(self, key: Key, owners: set[Claim]) -> None:
        """A record that gives no address has replaced a CNAME. That is a gap if the CNAME's alias still answers."""
        for copy in owners:
            alias = key._replace(type=_annotation(copy.document, "alias-type"))
            answers = all(alias in keys for keys in self._believed(self.originals.aliases, copy.deleted_at))
            if answers and not (self._was_meant(copy) or any(self._believed(self._leaderless, copy.deleted_at))):
                self.broken(NO_GAP, f"the CNAME of the alias {alias} gave way to another type")

    def _was_meant(self, claim: Claim) -> bool:
        """Return True if a person deleted a RecordSet, and core had no time to bring the copy back."""
        is_hurried = claim.may_be_immediate or claim.wait_ended_at < inf or self.objects.zone_deleted_at < inf
        had_time = not is_hurried and self._leader.network.worked(claim.deleted_at, self.objects.now)
        return claim.document["metadata"]["uid"] not in self._deleted_by_core and not had_time
