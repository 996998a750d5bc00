"""Says which new records a Zone's quotas refuse, and what an edit of the quotas does."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.objects import claims, ledgers, problems, quotas, zone_facts
from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.objects.models import RecordSet, ZoneGrant
from kubectl_dns.shared.plans import holds, rules
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.contests import make_keyed_spec
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, is_field_edited
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.terminal.output import count
from libdnsapi.api.dns.zone import Quota
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import summarise
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger.lifecycle import ItemState, state_of
from libdnsapi.rules.access.quotas import (
    Limit,
    add_stored_totals,
    describe_full_limit,
    list_limits,
    list_totals,
    select_quotas,
)

WAITS = "A quota is full, so it waits until deleted records are gone."
ZONE_IS_FULL = "The zone is full at its provider, so a new record waits until there is room."
MAY_ADOPT = "It can pass if the record that it adopts exists."
ONLY_NEW = "No existing record becomes disposable."
_LEFT_OVER = {ItemState.KEPT, ItemState.RESERVED, ItemState.ORPHANED}


def check_quotas(draft: PlanDraft) -> None:
    """Refuse the new records that have no room, and mark the deletions of disposable ones."""
    context = draft.context
    for key, changes in _group_by_zone(draft.list_changes()).items():
        if any(_concerns_quotas(change, context) for change in changes):
            for change in _Room(key, changes, context).judge(draft.pairs):
                draft.put(change)

        new = [change.key for change in changes if holds.is_new(change, context)]
        passed = [new_key for new_key in new if not draft.by_key[new_key].is_refused]
        if passed and _is_full(key, {new_key.namespace for new_key in passed}, context):
            for new_key in passed:
                draft.warn(new_key, ZONE_IS_FULL)


def _group_by_zone(changes: Iterable[PlannedChange]) -> dict[ObjectKey, list[PlannedChange]]:
    """Return the changes of each Zone and of its RecordSets, except the refused ones."""
    by_zone = defaultdict[ObjectKey, list[PlannedChange]](list)
    for change in changes:
        if change.is_refused:
            continue
        if change.place:
            by_zone[change.place.zone].append(change)
        elif change.key.kind == "Zone":
            by_zone[change.key.object_key].append(change)
    return by_zone


def _concerns_quotas(change: PlannedChange, context: PlanContext) -> bool:
    return _edits_quotas(change) or holds.is_new(change, context) or change.action is PlannedAction.DELETE


def _edits_quotas(change: PlannedChange) -> bool:
    return bool(change.before and change.after) and is_field_edited(change, "quotas")


def _is_full(key: ObjectKey, teams: set[str], context: PlanContext) -> bool:
    """Return True if the provider has no room. A team that may not read the Zone learns it from its RecordSets."""
    if zone := context.zone(key):
        return bool(zone_facts.why_full(zone))
    stored = (claim for claim in context.all_record_sets(teams) if claim.zone_key == key)
    return any(summarise(claim.document).waits_for == WaitCause.ROOM for claim in stored)


def _read_granted_limits(grant: ZoneGrant) -> tuple[Limit, ...]:
    """Return the limits that a ZoneGrant shows. It shows no total."""
    spec = grant.spec
    if spec.record_set_limit is None:
        return ()
    return (Limit("namespace", grant.metadata.namespace, spec.record_set_limit, spec.record_set_limit_entry or ""),)


def _only_adopts(claim: RecordSet) -> bool:
    """Return True for an adoption that cannot create a record."""
    adoption = claim.spec.adoption
    return bool(adoption and adoption.get("whenMissing") != "Create")


class _Room:
    """One Zone's limits as they are after the plan, and the records in them."""

    def __init__(self, key: ObjectKey, changes: Sequence[PlannedChange], context: PlanContext) -> None:
        self._key = key
        self._context = context
        self._zone = context.zone(key)
        self._changes = {change.key.object_key: change for change in changes if change.place}
        self._edit = next(filter(_edits_quotas, changes), None)
        self._quotas = (self._zone.spec.quotas if self._zone else None) or ()
        self._limits: dict[str, tuple[Limit, ...]] = {}
        self._unseen: dict[str, str] = {}
        """Core's message for each namespace that has met a limit which the user cannot see."""

    def judge(self, pairs: PairRules) -> Iterator[PlannedChange]:
        """Yield the changes that quotas concern."""
        if self._zone and not (self._quotas or self._edit):
            return
        if self._zone and any(path.startswith("spec.quotas") for path in self._zone.unfit):
            return  # a later release has stored what these models cannot read

        counted, refused = self._read()
        used = Counter(self._list_places(counted))
        exceeded = [limit for limit, number in used.items() if number > limit.most]
        yield from self._mark_disposable_deletions(counted)

        # The RecordSets that wait for room today come before those of the plan.
        waiting = {claim.key: claim for claim in refused if not (self._is_going(claim) or self._is_forbidden(claim))}
        asking = waiting | self._index_new_record_sets()
        late = self._give_room(asking, counted, used, pairs)
        for key, refusal in late.items():
            if key in self._changes:
                yield self._describe_lateness(self._changes[key], asking[key], refusal)
        if self._edit:
            yield self._edit.with_notes(*self._describe_edit(exceeded, len(waiting.keys() - late.keys())))

    def _mark_disposable_deletions(self, counted: Iterable[RecordSet]) -> Iterator[PlannedChange]:
        for old in counted:
            change = self._changes.get(old.key)
            if change is not None and not change.after and self._is_disposable(old):
                yield replace(change, is_disposable=True)

    def _index_new_record_sets(self) -> dict[ObjectKey, RecordSet]:
        new = {}
        for key, change in self._changes.items():
            if change.new_record_set and holds.is_new(change, self._context):
                new[key] = change.new_record_set
        return new

    def _give_room(
        self,
        asking: Mapping[ObjectKey, RecordSet],
        counted: Sequence[RecordSet],
        used: Counter[Limit],
        pairs: PairRules,
    ) -> dict[ObjectKey, str]:
        """Return the RecordSets that find no room at once: each with its refusal, or with "" if a deletion helps."""
        replaceable = defaultdict[str, list[RecordSet]](list)
        for old in counted:
            if self._is_going(old) or (old.item is not None and state_of(old.item) in _LEFT_OVER):
                replaceable[old.spec.name].append(old)

        # A successor, and an adoption that cannot create a record, pass even a full quota.
        replaced: dict[int, RecordSet] = {}  # by identity, because two items can come from RecordSets of one name
        ordinary = []
        for key, claim in asking.items():
            predecessors = self._select_predecessors(claim, replaceable[claim.spec.name], pairs)
            replaced |= {id(old): old for old in predecessors}
            if predecessors or _only_adopts(claim):
                used.update(self._limits.get(key.namespace, ()))
            else:
                ordinary.append(key)
        used.subtract(self._list_places(replaced.values()))

        # Deleted records count until they are gone, so their places are given out last.
        late = [key for key in ordinary if self._take_room(key.namespace, used)]
        used.subtract(self._list_places(old for old in counted if self._is_going(old) and id(old) not in replaced))
        return {key: self._take_room(key.namespace, used) for key in late}

    def _select_predecessors(self, new: RecordSet, olds: Iterable[RecordSet], pairs: PairRules) -> list[RecordSet]:
        return [old for old in olds if pairs.exclude(self._key, make_keyed_spec(old), make_keyed_spec(new))]

    def _read(self) -> tuple[list[RecordSet], list[RecordSet]]:
        """Find the limits. Return the counted records, and the RecordSets that wait for room, the oldest first."""
        teams = {key.namespace for key in self._changes}
        visible = self._context.all_record_sets(teams or [self._key.namespace])
        stored = [claim for claim in visible if claim.zone_key == self._key]
        refused = [claim for claim in stored if claims.read_quota_refusal(claim) and not claims.has_tokens(claim)]
        ledger = self._context.ledger(self._key)
        granted = self._read_grants(teams)

        if not self._context.is_online:
            counted = self._list_old_manifests()
        elif ledger:
            counted = quotas.list_counted(ledger)
        else:
            counted = quotas.list_visible(stored, granted.values())

        sizes = Counter(claim.metadata.namespace for claim in counted)
        refusals = {claim.metadata.namespace: claims.read_quota_refusal(claim) for claim in refused}
        self._find_team_limits({*teams, *refusals}, sizes, granted)
        self._find_unseen_limits(refusals, sizes)
        return counted, sorted(refused, key=lambda claim: claim.metadata.creation_timestamp or UNKNOWN_TIME)

    def _list_old_manifests(self) -> list[RecordSet]:
        owners = []
        for change in self._changes.values():
            if change.stored_record_set and holds.has_record(change, self._context):
                owners.append(change.stored_record_set)
        return owners

    def _find_team_limits(self, teams: set[str], sizes: Counter[str], granted: Mapping[str, ZoneGrant]) -> None:
        """Store the limits of these namespaces, and of the others that matter."""
        has_ledger = self._context.ledger(self._key) is not None

        # Items name the totals that count them, so the labels of other namespaces matter only if those can change.
        changing = [team for team in sizes if self._edit or not has_ledger or self._context.has_manifest(team)]
        for team in {*teams, *changing}:
            selected = self._select_quotas(team)
            if selected is not None:
                self._limits[team] = list_limits(selected, team)
            elif team in granted and (limits := _read_granted_limits(granted[team])):
                self._limits[team] = limits

    def _find_unseen_limits(self, refusals: Mapping[str, str], sizes: Counter[str]) -> None:
        """Store the refusals that the visible limits do not explain, unless the plan knows better."""
        knows_room = self._context.ledger(self._key) is not None or self._edit is not None
        for team, refusal in refusals.items():
            is_exact = knows_room and self._select_quotas(team) is not None
            if not is_exact and self._seems_to_have_room(team, sizes[team]):
                self._unseen[team] = refusal

    def _seems_to_have_room(self, team: str, size: int) -> bool:
        return not any(limit.is_full(size) for limit in self._limits.get(team, ()))

    def _read_grants(self, teams: Iterable[str]) -> dict[str, ZoneGrant]:
        """Return this Zone's grant for each of these namespaces that has one, unless the ledger and Zone tell all."""
        granted = {}
        for team in teams:
            if self._context.ledger(self._key) and self._select_quotas(team) is not None:
                continue
            for grant in self._context.grants(team):
                if grant.spec.zone_ref.key == self._key:
                    granted[team] = grant
        return granted

    def _select_quotas(self, namespace: str) -> list[Quota] | None:
        """Return a namespace's quotas, or None if the Zone or a label is unknown."""
        if self._zone is None:
            return None
        labels = self._context.labels(namespace)
        is_known = all(rules.is_decided(quota, labels) for quota in self._quotas)
        return select_quotas(self._quotas, self._key.namespace, namespace, labels.known) if is_known else None

    def _list_places(self, records: Iterable[RecordSet]) -> Iterator[Limit]:
        """Yield each limit once for each of these records that it counts."""
        for record in records:
            yield from self._find_limits(record)

    def _find_limits(self, claim: RecordSet) -> tuple[Limit, ...]:
        namespace = claim.metadata.namespace
        limits = self._limits.get(namespace)
        if claim.item is None:
            return limits or ()
        if limits is None:
            names = claim.item.quotas or ()
            return list_limits([quota for quota in self._quotas if quota.name in names], namespace)
        return add_stored_totals(limits, list_totals(self._quotas), claim.item)

    def _is_forbidden(self, claim: RecordSet) -> bool:
        """Return True if the plan takes away the rule for a RecordSet that waits for room. It then gets none."""
        if self._zone is None or self._edit is None or not is_field_edited(self._edit, "allowedRecordSets"):
            return False
        labels = self._context.labels(claim.metadata.namespace)
        return rules.is_allowed(self._zone.spec.allowed_record_sets or (), labels, claim) is False

    def _is_going(self, old: RecordSet) -> bool:
        if old.metadata.deleting or (old.item is not None and ledgers.is_deleted(old.item)):
            return True
        change = self._changes.get(old.key)
        return change is not None and change.action is PlannedAction.DELETE

    def _is_disposable(self, old: RecordSet) -> bool:
        """Return True if a record has the mark, and keeps it. Without the ledger, unchanged labels suggest it."""
        namespace = old.metadata.namespace
        selected = self._select_quotas(namespace)
        if selected is not None and not any(quota.disposable for quota in selected):
            return False
        if self._context.ledger(self._key):
            return old.item is not None and bool(old.item.disposable)
        if selected is None or self._edit or old.spec.adoption is not None:
            return False
        return not self._context.labels(namespace).changed

    def _take_room(self, namespace: str, used: Counter[Limit]) -> str:
        """Count a new record, or return why it has no room."""
        if namespace in self._unseen:
            return self._unseen[namespace]
        needed = self._limits.get(namespace, ())
        for limit in needed:
            if limit.is_full(used[limit]):
                return describe_full_limit(limit, str(self._key))
        used.update(needed)
        return ""

    def _describe_lateness(self, change: PlannedChange, claim: RecordSet, refusal: str) -> PlannedChange:
        if not refusal:
            return change.warned(WAITS)
        if claim.spec.adoption is None:
            return change.refused(refusal, problems.QUOTA_REMEDY)
        return change.refused(refusal, problems.QUOTA_REMEDY, MAY_ADOPT)

    def _describe_edit(self, exceeded: Sequence[Limit], entering: int) -> Iterator[str]:
        if exceeded:
            named = ", ".join(f"{limit.kind} {limit.name}" for limit in exceeded[: quotas.LARGEST])
            limits = count(len(exceeded), "limit is", "limits are")
            yield f"{limits} exceeded ({named}). Records stay, and new ones wait."
        if entering:
            yield f"It makes room for {count(entering, 'waiting RecordSet')}."
        if any(quota.disposable for quota in self._quotas):
            yield ONLY_NEW
