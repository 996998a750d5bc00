"""Says which new records wait because other people's names depend on theirs, by the engine's rules."""

from collections import defaultdict
from collections.abc import Container, Sequence
from dataclasses import replace

from kubectl_dns.commands.plan.unmanaged import ProviderRecords
from kubectl_dns.commands.plan.zone_today import ZoneToday
from kubectl_dns.objects import claims, problems
from kubectl_dns.shared.plans import holds
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.delegations import HIDDEN
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.owners import RETAINED
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.rules.access.spelled_names import list_name_patterns
from libdnsapi.rules.ownership.dependent_names import Harm, HarmKind, describe_effects, describe_wait, find_harms
from libdnsapi.rules.warnings.visibility_advice import describe_lost_parent


def judge_new_records(
    planned: Planned, context: PlanContext, provider_records: ProviderRecords | None = None
) -> Planned:
    """Refuse the records that wait for the Zone's owner, and warn of those that pass but end a wildcard's answer."""
    by_zone = defaultdict[ObjectKey, list[PlannedChange]](list)
    for change in planned.changes:
        if change.place and not change.is_passive:
            by_zone[change.place.zone].append(change)

    judged: dict[ManifestKey, PlannedChange] = {}
    for key, own in by_zone.items():
        if new := [change for change in own if _needs_first_record(change, context)]:
            # Like `claims.full_name`, it shows the Zone in place of a domain that is unknown.
            today = ZoneToday(key, planned.domains.get(key, f"[{key}]"), own, context, provider_records)
            judged |= _judge_zone(today, new)
    return planned._replace(changes=[judged.get(change.key, change) for change in planned.changes])


def _publishes(change: PlannedChange) -> bool:
    """Return True if a RecordSet gets its record, for all that the earlier checks know."""
    claim = change.new_record_set
    return claim is not None and not (change.is_refused or change.is_answered or claims.is_preview(claim))


def _needs_first_record(change: PlannedChange, context: PlanContext) -> bool:
    if not _publishes(change):
        return False
    is_new = change.action is PlannedAction.CREATE or not holds.has_record(change, context)
    return is_new or bool(_read_wait(change))


def _read_wait(change: PlannedChange) -> str:
    """Return the message of a stored RecordSet that waits for this cause today, or ""."""
    stored = change.stored_record_set
    return "" if stored is None else problems.read_wait_for_other_names(stored)


def _judge_zone(today: ZoneToday, new: Sequence[PlannedChange]) -> dict[ManifestKey, PlannedChange]:
    """Return the changes of one Zone that get another verdict or other notes."""
    has_delegation = any(change.place and change.place.type == "NS" for change in new)
    has_team = any(change.key.namespace != today.key.namespace for change in new)
    judged = {}
    if has_delegation or today.has_unmanaged_records or (has_team and today.knows_all):
        judged = _Forecast(today, new).judge()
    waiting_today = [change for change in new if _read_wait(change) and change.key not in judged]
    if waiting_today and not today.knows_all:
        judged |= _repeat_waits(waiting_today, today)
    return judged


def _repeat_waits(waiting: Sequence[PlannedChange], today: ZoneToday) -> dict[ManifestKey, PlannedChange]:
    """Give RecordSets the verdict that they have today, unless an edit at, above or below their name may end it."""
    edited = {change.place.name for change in today.changes if change.place and change.action is not PlannedAction.NONE}
    above_edited = set[str]().union(*map(ancestors, edited))
    judged = {}
    for change in waiting:
        name = change.place.name if change.place else ""
        is_near_edit = name in above_edited or not edited.isdisjoint((name, *ancestors(name)))
        if is_near_edit or today.is_zone_edited:
            # Changed rules have made it a new record, but nothing shows that it gets one.
            action = PlannedAction.NONE if change.action is PlannedAction.CREATE else change.action
            judged[change.key] = replace(change, action=action).warned(
                f"Today it is not published: {_read_wait(change)}"
            )
        else:
            judged[change.key] = change.refused(_read_wait(change))
    return judged


class _Forecast:
    """Publishes the new records of one Zone in rounds, as the engine does. One record can end the wait of another."""

    def __init__(self, today: ZoneToday, new: Sequence[PlannedChange]) -> None:
        self._today = today
        self._new = {change.key: change for change in new}
        self._placed = {change.key: today.place(change.key.namespace, change.after or {}) for change in new}
        self._patterns = list_name_patterns(today.zone.spec) if today.zone else ()
        self._names = today.index_names()
        for change in today.changes:
            if change.key in self._new or change.is_refused_by_provider:
                self._names.want(today.place(change.key.namespace, change.after or {}).record)

    def judge(self) -> dict[ManifestKey, PlannedChange]:
        """Return the changes that get another verdict or other notes."""
        lost_parents = self._find_lost_parents() if self._today.knows_all else {}
        self._apply_edits()
        waiting = self._publish(list(self._new))
        # `kubectl apply --prune` deletes last, so a record can pass before the deletions or after them.
        if deletions := self._list_deletions():
            for change in deletions:
                self._names.remove(*self._today.place(change.key.namespace, change.before or {}))
            waiting = self._publish(list(waiting))

        judged = self._drop_hiding_notes(waiting)
        for key, harms in waiting.items():
            judged[key] = self._refuse(judged.get(key, self._new[key]), harms)
        told = set()
        for key, name in lost_parents.items():
            if key not in waiting and name not in told and not self._names.has_records(name):
                told.add(name)
                note = describe_lost_parent(self._placed[key].record.name, name)
                judged[key] = judged.get(key, self._new[key]).warned(note)
        return judged

    def _find_lost_parents(self) -> dict[ManifestKey, str]:
        """Return the name that each new record takes from an unmanaged wildcard, whether or not it may do so."""
        lost = {}
        for key, placed in self._placed.items():
            for harm in find_harms(placed.record, self._names, patterns=()):
                if harm.kind is HarmKind.ENDS_WILDCARD and not harm.records[0].namespace:
                    lost[key] = harm.lost_name
        return lost

    def _apply_edits(self) -> None:
        for change in self._today.changes:
            if change.action is PlannedAction.CHANGE and change.key not in self._new and _publishes(change):
                self._names.put(*self._today.place(change.key.namespace, change.after or {}))

    def _list_deletions(self) -> list[PlannedChange]:
        deletions = []
        for change in self._today.changes:
            is_deleted = change.action is PlannedAction.DELETE and not change.is_refused
            if is_deleted and RETAINED not in change.notes and holds.has_record(change, self._today.context):
                deletions.append(change)
        return deletions

    def _publish(self, keys: Sequence[ManifestKey]) -> dict[ManifestKey, list[Harm]]:
        """Publish all of these that can pass, and return why the others wait."""
        while True:
            waiting = {key: harms for key in keys if (harms := self._find_lasting_harms(key))}
            if len(waiting) == len(keys):
                return waiting
            for key in keys:
                if key not in waiting:
                    self._names.put(*self._placed[key])
            keys = list(waiting)

    def _find_lasting_harms(self, key: ManifestKey) -> list[Harm]:
        change = self._new[key]
        is_confirmed = change.action is PlannedAction.NONE and key.object_key in self._today.confirmed
        if key.namespace == self._today.key.namespace or change.adoption or is_confirmed:
            return []
        harms = find_harms(self._placed[key].record, self._names, self._patterns)
        if self._today.knows_all:
            return [harm for harm in harms if not harm.is_temporary]
        # A record that the user cannot see may undo any other harm.
        return [harm for harm in harms if harm.kind is HarmKind.HIDES]

    def _refuse(self, change: PlannedChange, harms: Sequence[Harm]) -> PlannedChange:
        """Return a change that waits. Its notes name only records that the user has read."""
        record = self._placed[change.key].record
        cause = describe_wait(record, harms[0])
        who = "The Zone's owner" if change.action is PlannedAction.NONE else "Apply it anyway. Then the Zone's owner"
        step = f"{who} can allow it: {spell_dns('take-over', record.name, namespace=self._today.key.namespace)}"
        return change.refused(cause, f"It {describe_effects(harms)}.", step)

    def _drop_hiding_notes(self, waiting: Container[ManifestKey]) -> dict[ManifestKey, PlannedChange]:
        """Take back what an earlier check has said about the names below an NS that waits."""
        untrue = set()
        for key, change in self._new.items():
            if key in waiting and change.place and change.place.type == "NS":
                untrue.add(HIDDEN.format(key.object_key, change.place.name))
        judged = {}
        for change in self._today.changes:
            if not untrue.isdisjoint(change.notes):
                judged[change.key] = replace(change, notes=tuple(note for note in change.notes if note not in untrue))
        return judged
