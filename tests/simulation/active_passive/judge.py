"""The judge of one zone whose cluster is rebuilt. It sees the objects of all clusters, and the provider's log."""

from collections.abc import Iterable, Iterator
from math import inf

from libdnsapi.api.names import SHARED_TAG
from tests.simulation.active_passive import roles
from tests.simulation.active_passive.ledgers import ROLE_KEY, Ledger, is_programmed, read_role
from tests.simulation.active_passive.publications import SETTLED, Publications
from tests.simulation.judge.answers import HOST_TYPES, select_harmed
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.objects import COMPARISON, PREPARATION, Content, Document, _annotation, content_of, key_of
from tests.simulation.judge.ownership import changed_keys, content
from tests.simulation.judge.writes import Finding
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import Key, Record, Records, at
from tests.simulation.world.zone import Write, Zone

SAFE = "Strangers are safe"
TAKEOVER = "A receipt is for its namespace and content"
ASKED = "Every deletion was asked for"


class RebuildJudge:
    """Judges what passes from one cluster to the next. The other kinds of story judge one cluster in detail."""

    def __init__(self, provider: SimulatedProvider, zone: Zone) -> None:
        self.provider, self.zone = provider, zone
        self.objects = self.ledgers = list[Ledger]()
        self.publications = Publications()
        self.strangers: set[Record] = set()
        self.last_write = 0.0
        """When a cluster last wrote a record, or an object."""
        self.disturbed_at = -inf
        """When a stranger last wrote the role's record or a page."""
        self._programmed: dict[Ledger, set[tuple[Key, str, int]]] = {}
        """The record set, namespace and generation of each entry that is Programmed."""
        self._findings: list[Finding] = []

    @property
    def active(self) -> Ledger | None:
        named = read_role(self.zone.records).ledger
        return next((ledger for ledger in self.ledgers if named and ledger.id == named), None)

    def content(self, key: Key) -> Content:
        return content(at(self.zone.records, key))

    def broken(self, promise: str, what: str) -> None:
        self._findings.append((promise, f"at {self.zone.now:.2f} s, {what}"))

    def check(self) -> None:
        """Note what the time has settled, and raise BrokenPromiseError for the first finding."""
        active = self.active
        if active and active.activation != "Automatic":
            self.publications.end_promises()
        if active and self._knows_the_pages(active):
            contents = {old.key: self.content(old.key) for old in self.publications.all}
            self.publications.drop_outdated(active, contents)
            self._promise_settled_records(active)
        if self._findings:
            raise BrokenPromiseError(*self._findings[0])

    def _knows_the_pages(self, active: Ledger) -> bool:
        """A ledger reads them when it becomes active. Later, only a comparison shows what a stranger did to them."""
        seconds = COMPARISON + SETTLED
        is_compared = self.disturbed_at < self.zone.now - seconds and active.has_worked_for(seconds)
        return self.disturbed_at < active.created_at or is_compared

    def found(self, findings: Iterable[Finding]) -> None:
        for finding in findings:
            self.broken(*finding)

    def object_changed(self, ledger: Ledger, kind: str, document: Document, *, gone: bool) -> None:
        self.last_write = self.zone.now
        # A passive Zone of the group can end a succession whose write no read has shown yet. That costs the receipts.
        is_unconfirmed = ledger is self.active and ledger.status.get("role") != "Active"
        if is_unconfirmed and any(sibling.replaced_at < inf for sibling in ledger.siblings):
            self.publications.end_promises()
        ledger.object_changed(kind, document, gone=gone)
        if kind == "ZoneUnit" and gone and ledger is self.active:
            self.publications.all.clear()  # no receipt outlives the active ledger
        if kind in {"ZoneUnit", "ZoneUnitSlice"}:
            self._follow_entries(ledger)
        self._note_replaced_ledgers()

    def written(self, write: Write, ledger: Ledger | None) -> None:
        if ledger is None:
            self._note_strangers_write(write)
            return
        self.last_write = self.zone.now
        for key in changed_keys(write):
            if key == ROLE_KEY:
                self._judge_role_record(ledger, write)
            elif roles.is_page(key) and any(activation for activation, _ in ledger.list_believable(write.sent_at)):
                self.found(roles.check_page(ledger, key, write))
                self.zone.counts["pages written"] += 1
                if ledger is not self.active:  # a call that was under way at the switch
                    self.disturbed_at = self.zone.now
                    self.publications.end_promises()
            else:
                if not ledger.is_own_name(key):
                    self.found(roles.check_right_to_write(ledger, str(key), write))
                self.found(self._judge_record(ledger, key, write))

    def _note_strangers_write(self, write: Write) -> None:
        self.strangers |= set(write.after.values()) - set(write.before.values())
        for key in changed_keys(write):
            if key == ROLE_KEY or roles.is_page(key):
                self.disturbed_at = self.zone.now
                self.publications.end_promises()
            self.publications.end(key, self.zone.now, was_noticed=False)

    def _judge_role_record(self, ledger: Ledger, write: Write) -> None:
        is_first_turn_of_ledger = ledger.named_at == inf
        self.found(roles.check_role_record(ledger, write))
        if ledger.has_succeeded and self._lacks_permission(ledger):
            self.broken(roles.SUCCESSION, f"{ledger} took the role in a shared zone without allow-adoption")
        self.zone.counts["successions"] += ledger.has_succeeded
        if not ledger.has_succeeded:
            self.publications.end_promises()
        # Whoever was still waiting for its turn has missed it.
        if is_first_turn_of_ledger or read_role(write.before).ledger not in {"", ledger.id}:
            for other in self.ledgers:
                other.was_passive |= other is not ledger and other.status.get("role") == "Passive"
        self._note_replaced_ledgers()

    def _lacks_permission(self, ledger: Ledger) -> bool:
        return SHARED_TAG in self.zone.tags and _annotation(ledger.zone, "allow-adoption") != "true"

    def _note_replaced_ledgers(self) -> None:
        active = self.active
        for ledger in self.ledgers:
            is_new = ledger.was_born_automatic and not ledger.had_role
            if active is None or ledger is active or is_new or not ledger.id:
                ledger.replaced_at = inf
            else:
                ledger.replaced_at = min(ledger.replaced_at, self.zone.now)

    def _judge_record(self, ledger: Ledger, key: Key, write: Write) -> Iterator[Finding]:
        before, after = at(write.before, key), at(write.after, key)
        given_up_at, former_namespace = ledger.given_up.get(key, (-inf, ""))
        if write.sent_at < given_up_at:  # the call was under way when the ledger let go
            ledger.owned.setdefault(key, former_namespace)
        successors = [new for new in write.creates if self.provider.excludes(new, key)]
        namespaces = ledger.list_namespaces(key) or ledger.list_former_namespaces(key, write.sent_at)
        namespaces = namespaces or [ledger.owned.get(key, "")]
        is_overwritten = any(record not in after for record in before)
        if key not in ledger.owned and is_overwritten:
            heirs = namespaces
            if not after and successors and key.type in HOST_TYPES:
                heirs = ledger.list_namespaces(successors[0])
            yield from self._check_takeover(ledger, key, heirs, write.before, write.sent_at)
        if not before:
            yield from self._check_taken_clients(ledger, after[0], write)

        if after:
            ledger.owned[key] = namespaces[0]
            # Where values have ids, ours can join those that a stranger has just written.
            self.publications.add(ledger, key, content(record for record in after if record not in self.strangers))
            return
        is_asked_for = any(asked == key for asked, _ in ledger.asked_deletions)
        is_replaced = bool(successors) and key not in ledger.owned
        if not (is_asked_for or is_replaced or key.name in ledger.confirmed_names):
            yield ASKED, f"{ledger} deleted {key}"
        # At Azure, a deletion is undone if its successor is refused.
        if self.provider.dialect.traits.atomic:
            ledger.owned.pop(key, None)
        else:
            ledger.begun.update(successors)
        self.publications.end(key, self.zone.now)

    def _check_takeover(
        self, ledger: Ledger, key: Key, namespaces: list[str], records: Records, sent_at: float
    ) -> Iterator[Finding]:
        """A ledger changes a record set that it did not create, or reports it as its own."""
        if key.name in ledger.confirmed_names:
            return
        found = at(records, key)
        problem = self._find_missing_receipt(ledger, key, namespaces, content(found))
        if problem is None:
            return
        read = ledger.find_read(key.name, sent_at)
        seen = content(at(read.shown, key)) if read else frozenset()
        if seen != content(found) and self._find_missing_receipt(ledger, key, namespaces, seen) is None:
            is_adoption = records is self.zone.records
            if Excuse.CHANGED_BEFORE_ADOPTION.covers(is_adoption):
                return
            if Excuse.WRITTEN_AFTER_READ.covers(self.provider.has_ids):
                return
        promise = SAFE if self.strangers.intersection(found) else TAKEOVER
        yield promise, f"{ledger} took {found} for {namespaces}, although {problem}"

    def _find_missing_receipt(self, ledger: Ledger, key: Key, namespaces: list[str], found: Content) -> str | None:
        if not ledger.has_succeeded:
            return "it did not succeed another cluster by itself"
        equal = [old for old in self.publications.at(key) if old.content == found and old.ledger is not ledger]
        if not equal:
            return "no earlier cluster owned this content at its end"
        fitting = [old for old in equal if old.namespace in namespaces]
        if not fitting:
            return f"{equal[-1].namespace} published it"
        Excuse.OUTDATED_RECEIPT.covers(all(old.ended_at < inf for old in fitting))
        self.zone.counts["takeovers by receipt"] += 1
        return None

    def _check_taken_clients(self, ledger: Ledger, new: Record, write: Write) -> Iterator[Finding]:
        key = new.key
        if key in ledger.owned or key.name in ledger.confirmed_names:
            return
        if any(owned.name == key.name and owned.type in HOST_TYPES for owned in ledger.owned):
            return
        at_name = [record for record in write.before.values() if record.key.name == key.name]
        read = ledger.find_read(key.name, write.sent_at - PREPARATION)
        for record in select_harmed(new, at_name, self.strangers):
            was_seen = read is not None and record in read.shown.values()
            if record.id in write.after and not Excuse.OTHER_TYPE_AFTER_READ.covers(not was_seen):
                yield SAFE, f"{new} took the clients of a stranger's record: {record}"

    def _follow_entries(self, ledger: Ledger) -> None:
        """An entry that becomes Programmed claims its record. A record whose last item has gone is given up."""
        items = list(ledger.list_items())
        programmed = set()
        for item, entry in items:
            if is_programmed(entry) and not entry.get("deletionCompleted") and not item.get("deletionRequested"):
                programmed.add((key_of(item), item["recordSetNamespace"], entry.get("observedGeneration", 0)))
        # The entries of a backup are about the lost cluster.
        is_loaded = ledger.is_from_backup and not ledger.zone
        if not is_loaded:
            for key, namespace, _ in sorted(programmed - self._programmed.get(ledger, set())):
                self._claim(ledger, key, namespace)
        self._programmed[ledger] = programmed

        wanted = {key_of(item) for item, _ in items}
        for key in sorted(ledger.owned.keys() - wanted):
            ledger.given_up[key] = self.zone.now, ledger.owned.pop(key)
            if any(old.ledger is ledger and old.ended_at == inf for old in self.publications.at(key)):
                self.publications.end(key, self.zone.now)

    def _claim(self, ledger: Ledger, key: Key, namespace: str) -> None:
        read = ledger.find_read(key.name, self.zone.now)
        if key not in ledger.owned and not Excuse.EQUAL_WHILE_UNANSWERED.covers(self._fits_half_a_change(ledger, key)):
            self.found(self._check_takeover(ledger, key, [namespace], self.zone.records, self.zone.now))
        ledger.owned[key] = namespace
        seen = content(at(read.shown, key)) if read else frozenset()
        if seen == self.content(key) and (ledger is self.active or not ledger.activation):
            self.publications.add(ledger, key, seen)

    def _fits_half_a_change(self, ledger: Ledger, key: Key) -> bool:
        wanted = [content_of(item) for item, _ in ledger.list_items() if key_of(item) == key]
        return key in ledger.begun and self.content(key) in wanted

    def _promise_settled_records(self, active: Ledger) -> None:
        if active.activation != "Automatic" or not active.has_worked_for(SETTLED):
            return
        for claim in active.claims.values():
            if "deletionTimestamp" in claim["metadata"] or not is_programmed(claim.get("status", {})):
                continue
            for publication in self.publications.at(key_of(claim["spec"])):
                is_live = publication.ledger is active and publication.ended_at == inf
                is_wanted = publication.content == content_of(claim["spec"])
                if is_live and is_wanted and publication.since < self.zone.now - SETTLED:
                    publication.is_promised = True
