"""One record set with its stored writes and its last read, small enough for a row of a table."""

from dataclasses import dataclass, field, replace
from datetime import timedelta

from libdnsapi.engine.adapter import Dialect, Guard, RecordSet, Traits
from libdnsapi.engine.zone.model.attempts import Repeat
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import Answer, PendingChange, UnitState
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.fingerprints import with_fingerprints
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.sending.choice import intent
from libdnsapi.engine.zone.plan.zone_records import add_evidence, work_on_records, zone_context
from route53_controller.dialect import Route53Dialect
from tests.libdnsapi.engine.zone.plan.blanks import blank_observation
from tests.libdnsapi.engine.zone.plan.builders import NOW, ZONE_ID, item, record_set
from tests.libdnsapi.engine.zone.plan.rush import snapshot_of

OLD, NEW, THEIRS = (record_set("www", "A", value) for value in ("192.0.2.1", "192.0.2.2", "198.51.100.9"))
UNMARKED = item("www", "A", *NEW.values, generation=2)
MARKED = item("www", "A", *NEW.values, generation=2, ours=True)
WITH_ID = replace(MARKED, facts=replace(MARKED.facts, data={"ids": [f"id-{OLD.values[0]}"]}))

UNGUARDED = Traits(batch_load=Route53Dialect.traits.batch_load)
GUARDED = replace(UNGUARDED, guard=Guard.CONTENT, atomic=True)
LISTING = replace(GUARDED, reads_pending=True)
WEAK = replace(UNGUARDED, bulk=True, adjusts_ttl=True, best_effort=True)


def with_ids(*parts: RecordSet) -> RecordSet:
    """Return one record set with the values of all parts, each as a record with an id."""
    values = tuple(value for part in parts for value in part.values)
    return replace(parts[0], values=values, handles=tuple(f"id-{value}" for value in values))


@dataclass(frozen=True)
class Sent:
    """A stored write, `age` seconds ago. By default it is an accepted edit that is over."""

    before: RecordSet | None = OLD
    after: RecordSet | None = NEW
    answer: Answer = Answer.WITH_ID
    over: bool = True
    age: float = 5

    def stored(self, of: Item, dialect: Dialect) -> PendingChange:
        draft = NameDraft(of.name, ())
        if self.before:
            draft.delete(of, self.before)
        if self.after:
            draft.create(replace(of, digest=dialect.digest(self.after)), self.after)
        change = intent([with_fingerprints(draft.group(dialect), dialect)], NOW - timedelta(seconds=self.age))
        return change.model_copy(update={"id": self.answer.value})


@dataclass(frozen=True)
class Case:
    """The provider shows `seen`, and the item wants NEW."""

    seen: RecordSet | None
    sent: list[Sent] = field(default_factory=list)
    item: Item = MARKED
    traits: Traits = GUARDED
    is_shared: bool = False
    is_repeat: bool = False
    read_twice: bool = False

    @property
    def snapshot(self) -> ZoneSnapshot:
        dialect = Route53Dialect()
        dialect.traits = self.traits
        state = UnitState(zone_id=ZONE_ID).with_changes(tuple(each.stored(self.item, dialect) for each in self.sent))
        return replace(snapshot_of({self.item.key: self.item}, NOW, None), dialect=dialect, state=state)

    @property
    def observation(self) -> Observation:
        changes, later = self.snapshot.state.pending_record_set_changes, NOW + timedelta(minutes=1)
        return blank_observation(
            records={self.item.name: (self.seen,)} if self.seen else {},
            settled=frozenset(change.ref for change, sent in zip(changes, self.sent, strict=True) if sent.over),
            repeats={self.item.key: Repeat(self.item.digest, 1, later, later)} if self.is_repeat else {},
            read_again=frozenset([self.item.name] * self.read_twice),
        )

    @property
    def context(self) -> ZoneContext:
        work = ZoneWork(self.snapshot.state, {}, [], [])
        context = zone_context(self.snapshot, self.observation, work, serving=True, leaving=frozenset())
        context = add_evidence(context, self.snapshot, self.observation, [self.item])
        in_own_zone = replace(context.adoption, tenancy=Tenancy(self.item.key.namespace))
        return replace(context, is_shared=self.is_shared, adoption=in_own_zone)

    @property
    def state(self) -> RecordState:
        return self.context.state_of(self.item)

    def planned(self) -> ZoneWork:
        work = ZoneWork(self.snapshot.state, {}, [], [])
        work_on_records(self.snapshot, self.observation, work, serving=True)
        return work
