"""Lets a refused or waiting name rest, and wakes it when something that it depends on changes. Pure.

A decision depends on four things. `Attention` notices changes of the first, and this module those of the others:

1. the items and record sets of its own name;
2. facts about the whole zone, which `describe_rules` lists;
3. earlier attempts to write its items, and the time of the next one;
4. other names: markers, aliases, delegations above it, and whatever the rules of `dependent_names` ask about.
"""

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.status.reason_table import is_under_way
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.name_index import add_repairs, read_targets
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, says_nothing_new
from libdnsapi.engine.zone.model.resting import Question, Rest, RestingNames, Topic
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.markers import possible_markers
from libdnsapi.engine.zone.plan.evidence.surroundings import Surroundings
from libdnsapi.engine.zone.plan.names.records import RecordPlan
from libdnsapi.rules.ownership.dependent_names import Record, find_harms
from libdnsapi.rules.ownership.pointers import Pointers

_LASTING_WAITS = frozenset(
    {WaitCause.PARENT_NAME, WaitCause.DELEGATION, WaitCause.DUPLICATE, WaitCause.POLICY, WaitCause.RESTORE}
)
"""The waits that only somebody else can end. The others need further plans."""


def describe_rules(snapshot: ZoneSnapshot, context: ZoneContext) -> object:
    """Return the facts about the whole zone that a refusal can depend on. If one changes, all resting names wake."""
    return (
        context.serving,
        context.partial,
        context.is_shared,
        context.other_active,
        context.adoption,
        frozenset(context.chains),
        snapshot.unit.spec.zone.name_patterns,
        snapshot.state.private,
        snapshot.state.own_markers,
    )


def find_woken_names(changed: Collection[str], resting: RestingNames, context: ZoneContext) -> set[str]:
    """Return the resting names that need a decision. `changed` are the names whose items or records may be new."""
    zone = context.surroundings
    if not resting.rests or zone is None:
        return set()
    if describe_rules(zone.snapshot, context) != resting.rules:
        return set(resting.rests)

    woken = {name for name, due_at in resting.due_at.items() if due_at <= context.now}
    for key in {*context.attempts, *resting.attempts}:
        item = zone.snapshot.items.get(key)
        if item is not None and item.name in resting.rests and context.attempts.get(key) != resting.attempts.get(key):
            woken.add(item.name)

    answers = _Answers(zone)
    for question in resting.askers.keys() & set(_list_affected_questions(changed, zone)):
        answer = answers.find(question)
        for earlier_answer, names in resting.askers[question].items():
            if answer is None or answer != earlier_answer:
                woken.update(names)
    return woken


def _list_affected_questions(changed: Collection[str], zone: Surroundings) -> Iterator[Question]:
    """Yield the questions that may get another answer after a change of these names."""
    snapshot = zone.snapshot
    items_by_name = at_names(changed, snapshot.objects, snapshot.items)
    for name in changed:
        for topic in (Topic.RECORDS, Topic.RECORDS_WITH_PREVIEWS, Topic.CONTENT, Topic.SUBTREE):
            yield Question(topic, name)
        for above in ancestors(name):
            yield Question(Topic.IS_PARENT, above)
            yield Question(Topic.SUBTREE, above)

        # Only the present targets are needed. Whoever depends on a former one has asked about this name's records.
        for record_set in add_repairs(zone.records.get(name, ()), items_by_name.get(name, ())):
            for target in read_targets(record_set, snapshot.dialect):
                yield from (Question(Topic.POINTERS, top) for top in (target.name, *ancestors(target.name)))


def find_next_wake(resting: RestingNames, decided: Collection[str] | None) -> datetime | None:
    """Return when the first rest ends, among the names that this plan leaves alone."""
    if decided is None:
        return None
    return min((due_at for name, due_at in resting.due_at.items() if name not in decided), default=None)


def find_rests(open_names: Iterable[str], plan: RecordPlan, context: ZoneContext, work: ZoneWork) -> dict[str, Rest]:
    """Return those of the open names that can rest. Call this when the results in `work` are final."""
    if context.surroundings is None or not context.serving:
        return {}
    changing = {group.name for group in (*plan.groups, *plan.later)}
    busy = changing.union(plan.unsure, context.stale_names, context.chains)
    answers = _Answers(context.surroundings)

    rests = {}
    for name in open_names:
        items = context.items.get(name, ())
        if name in busy or not items or not all(_can_rest(item, work.items.get(item.key), context) for item in items):
            continue
        questions = {Question(Topic.RECORDS, above) for above in ancestors(name) if is_subdomain(above, context.domain)}
        for item in items:
            questions.update(_list_questions(item, work.items[item.key], context, answers))
        rests[name] = Rest({question: answers.find(question) for question in questions}, plan.retries.get(name))
    return rests


def _can_rest(item: Item, result: RecordOutcome | None, context: ZoneContext) -> bool:
    """Return True if an item's status has its result, and the engine has nothing more to do for it."""
    if result is None or not says_nothing_new(item, result):
        return False
    # Each plan must see all deletions, stored changes and ACME tokens: it counts them, or schedules their reads.
    is_deleted = item.leaving or item.waiting or item.revoked or item.key in context.leaving
    if is_deleted or item.acme_tokens or item.key in context.evidence:
        return False
    programmed = result.programmed
    return programmed is None or programmed.cause in _LASTING_WAITS or not is_under_way(programmed.reason)


def _list_questions(item: Item, result: RecordOutcome, context: ZoneContext, answers: _Answers) -> Iterator[Question]:
    """Yield what the decision about an item has asked about other names."""
    for record_set in context.list_near(item):
        places = possible_markers(item, record_set, context.adoption.markers, context.dialect)
        yield from (Question(Topic.CONTENT, place) for place in places)

    # The offer to remove a record set names the aliases that need it.
    if result.adoptable is not None and result.adoptable.other_types:
        yield Question(Topic.POINTERS, item.name)
        for other in result.adoptable.other_types:
            yield from (Question(Topic.CONTENT, alias) for alias in context.aliases.get((item.name, other.type), ()))

    if context.adoption.tenancy.hides_from(item):
        zone = answers.zone_with_previews if item.preview else answers.zone
        recorder = _QuestionRecorder(zone)
        find_harms(Record(item.name, item.type, item.key.namespace), recorder, zone.patterns)
        yield from recorder.questions


class _Answers:
    """Answers each question once in a plan."""

    def __init__(self, zone: Surroundings) -> None:
        self.zone = zone
        self.zone_with_previews = replace(zone, with_previews=True)
        self._known: dict[Question, Hashable] = {}

    def find(self, question: Question) -> Hashable:
        """Return the answer, or None if it is too large to compare."""
        if question not in self._known:
            self._known[question] = self._ask(question)
        return self._known[question]

    def _ask(self, question: Question) -> Hashable:
        topic, name = question
        if topic is Topic.IS_PARENT:
            return self.zone.has_names_below(name)
        if topic not in (Topic.RECORDS, Topic.RECORDS_WITH_PREVIEWS):
            return None
        zone = self.zone if topic is Topic.RECORDS else self.zone_with_previews
        return zone.has_records(name), tuple(zone.list_records(name)), zone.gets_address(name)


class _QuestionRecorder:
    """The `ZoneNames` of a zone, which notes what the rules ask. So a new rule needs no change in this module."""

    def __init__(self, zone: Surroundings) -> None:
        self.questions: set[Question] = set()
        self.domain = zone.domain
        self.covers_empty_names = zone.covers_empty_names
        self._zone = zone
        self._records = Topic.RECORDS_WITH_PREVIEWS if zone.with_previews else Topic.RECORDS

    @property
    def pointers(self) -> Pointers:
        return _PointerRecorder(self._zone, self.questions)

    def has_records(self, name: str) -> bool:
        self.questions.add(Question(self._records, name))
        return self._zone.has_records(name)

    def list_records(self, name: str) -> Sequence[Record]:
        self.questions.add(Question(self._records, name))
        return self._zone.list_records(name)

    def gets_address(self, name: str) -> bool:
        self.questions.add(Question(self._records, name))
        return self._zone.gets_address(name)

    def has_names_below(self, name: str) -> bool:
        self.questions.add(Question(Topic.IS_PARENT, name))
        return self._zone.has_names_below(name)

    def list_names_below(self, name: str) -> Iterable[str]:
        self.questions.add(Question(Topic.SUBTREE, name))
        return self._zone.list_names_below(name)

    def list_wanted(self, top: str) -> Iterable[Record]:
        self.questions.add(Question(Topic.SUBTREE, top))
        return self._zone.list_wanted(top)


class _PointerRecorder(Pointers):
    """Passes searches on to a zone's pointers, and notes them."""

    def __init__(self, zone: Surroundings, questions: set[Question]) -> None:
        super().__init__(zone.domain)
        self._pointers = zone.pointers
        self._questions = questions

    def list_targets(self, top: str) -> Iterator[str]:
        self._questions.add(Question(Topic.POINTERS, top))
        return self._pointers.list_targets(top)

    def list_empty_targets(self, top: str, has_records: Callable[[str], bool]) -> list[str]:
        # The result may be an earlier one, for which `has_records` is not asked again.
        self._questions.update((Question(Topic.POINTERS, top), Question(Topic.SUBTREE, top)))
        return self._pointers.list_empty_targets(top, has_records)

    def list_origins(self, target: str) -> list[str]:
        self._questions.add(Question(Topic.POINTERS, target))
        return self._pointers.list_origins(target)
