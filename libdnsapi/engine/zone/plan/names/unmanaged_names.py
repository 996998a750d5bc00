"""Applies the rules of `libdnsapi.rules.ownership.unmanaged_names` to what the provider has at an item's name. Pure."""

from collections.abc import Collection, Mapping
from itertools import chain

from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.marker_index import has_only_markers
from libdnsapi.engine.zone.model.record_sets import clash, is_empty, is_flattened
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.ownership import is_marked, owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.rules.ownership.unmanaged_names import Answer, find_harmed, find_rival_addresses

Keys = Collection[RecordSetKey]


def list_harmed(state: RecordState, context: ZoneContext, taken: Keys = ()) -> list[RecordSet]:
    """Return the record sets for which an item's write waits. Items get those in `taken` in this plan.

    Those that the provider would refuse beside it are left out, because `refuse_blocked` reports them.
    """
    desired = state.item.desired
    if desired is None or not _is_concerned(state, context) or _is_repair(state):
        return []
    record_sets = _group_by_answer(state, context, taken)
    harmed = find_harmed(_describe(desired, context, is_managed=True), record_sets)
    found = chain.from_iterable(record_sets[answer] for answer in harmed)
    return [record_set for record_set in found if not clash(desired, record_set, state.dialect)]


def _group_by_answer(state: RecordState, context: ZoneContext, taken: Keys) -> Mapping[Answer, list[RecordSet]]:
    """Return the different answers of an item's name. A group's members all ask, and get the first one's result."""
    # A preview is not among the name's owners, so one that owns a record has a view of its own.
    owning_preview = state.key if state.item.preview and owns(state) else None
    view = state.item.name, state.key.namespace, frozenset(taken), owning_preview
    if view not in context.answers_by_view:
        record_sets: dict[Answer, list[RecordSet]] = {answer: [] for answer in _describe_missing(state, context)}
        for record_set, answer in _describe_name(state, context, taken).items():
            record_sets.setdefault(answer, []).append(record_set)
        context.answers_by_view[view] = record_sets
    return context.answers_by_view[view]


def list_rival_addresses(state: RecordState, context: ZoneContext) -> list[RecordSet]:
    """Return the unmanaged addresses that answer beside an item's own record."""
    # The members of a group share their name on purpose, often with another cluster's.
    if state.observed is None or state.item.set_identifier or not owns(state):
        return []
    published = _describe(state.observed, context, is_managed=True)
    is_concerned = _is_concerned(state, context)
    is_ipv4_alias = published.type == "A" and bool(published.alias_target)
    if not is_concerned and not is_ipv4_alias:
        return []

    answers = _describe_name(state, context, ())
    rivals = set(find_rival_addresses(published, answers.values()))
    if not is_concerned:
        # The Zone's owner may mix addresses. But ExternalDNS adds an AAAA alias unasked, and it keeps its old target.
        rivals = {rival for rival in rivals if rival.alias_target}
    return [record_set for record_set, answer in answers.items() if answer in rivals]


def _is_concerned(state: RecordState, context: ZoneContext) -> bool:
    """Return True for a team's item at a name that has another type."""
    item = state.item
    if not context.adoption.tenancy.hides_from(item) or not context.index_records(item.name).has_other_type(item.type):
        return False
    # ACME records have their own rules, which look at a name's whole change. Beside other items, these rules apply.
    return not (item.acme_tokens and all(other.acme_tokens for other in context.items.get(item.name, ())))


def _is_repair(state: RecordState) -> bool:
    """Return True if the item only puts back what it has published."""
    mark = state.item.facts.mark
    if mark is None or not is_marked(state):
        return False
    if not mark.digest:  # an early release did not store it
        return state.observed is None
    return mark.digest == state.item.digest


def _describe_name(state: RecordState, context: ZoneContext, taken: Keys) -> dict[RecordSet, Answer]:
    """Return the record sets at an item's name that give an answer which somebody may need."""
    managed = {*taken, *(owner.item.set_key for owner in _list_owners(state, context))}
    of_others = _collect_keys_of_others(state, context)
    answers = {}
    for record_set in state.seen:
        if has_only_markers(record_set) or is_empty(record_set):
            continue
        key = record_set.key.set_key
        is_managed = key in managed
        is_of_others = is_managed and key in of_others
        answers[record_set] = _describe(record_set, context, is_managed=is_managed, is_of_others=is_of_others)
    return answers


def _collect_keys_of_others(state: RecordState, context: ZoneContext) -> set[RecordSetKey]:
    """Return the record sets that only other namespaces have or want at an item's name, and that are to stay."""
    items = [item for item in context.items.get(state.item.name, ()) if not item.leaving and not item.preview]
    own = {item.set_key for item in items if item.key.namespace == state.key.namespace}
    return {item.set_key for item in items} - own


def _describe_missing(state: RecordState, context: ZoneContext) -> list[Answer]:
    """Return the addresses of ours that somebody has deleted. They are repaired, so the name is still ours."""
    missing = [owner.item for owner in _list_owners(state, context) if owner.observed is None]
    return [Answer(item.type) for item in missing if item.type != "CNAME"]


def _list_owners(state: RecordState, context: ZoneContext) -> list[RecordState]:
    others = [owner for owner in context.list_owners(state.item.name) if owner.key != state.key]
    return [state, *others] if owns(state) else others


def _describe(record_set: RecordSet, context: ZoneContext, *, is_managed: bool, is_of_others: bool = False) -> Answer:
    dialect = context.dialect
    alias_target = ""
    if not record_set.values:
        # An alias of a cloud's resource, as at Azure, has no name as its target.
        alias_target = " ".join(dialect.targets(record_set)) or dialect.shown(record_set)
    is_flat = record_set.key.type == "CNAME" and is_flattened(record_set, context.domain, dialect)
    return Answer(record_set.key.type, is_managed, alias_target.lower(), is_flat, is_of_others)
