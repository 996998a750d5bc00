"""The Zones and ZoneClasses that objects refer to, as they are after the plan."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache

from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.spelling import closest
from kubectl_dns.shared.plans.surroundings import Absent, Surroundings

FIELDS = {"Zone": "spec.zoneRef", "ZoneClass": "spec.zoneClassRef"}
"""The field that refers to each kind."""
_NEARLY_EQUAL = 0.88


@dataclass(frozen=True, slots=True)
class Referent:
    """An object as it is after the plan. If it has neither spec nor problem, it is unknown."""

    spec: Document | None = None
    problem: str = ""
    note: str = ""


class References:
    """Finds referenced objects, first in the plan and then in the cluster."""

    def __init__(self, changes: Iterable[PlannedChange], around: Surroundings) -> None:
        """Index the planned changes of Zones and ZoneClasses, which already have their verdicts."""
        self._planned = {one.key: one for one in changes if one.key[0] in FIELDS}
        self._around = around
        self._near = cache(self._nearest)

    def is_changed(self, key: Key) -> bool:
        """Return True if the plan outdates what the cluster says about this object."""
        change = self._planned.get(key)
        if change is None or change.action is PlannedAction.NONE:
            return False
        return not change.is_refused or change.stored is None

    def find(self, key: Key, referrer: PlannedChange) -> Referent:
        """Return the object that a change refers to."""
        change, title = self._planned.get(key), f"{key[0]} {key[1]}/{key[2]}"
        if change is None:
            stored = self._around.stored(key)
            return self._absent(key, stored, referrer) if isinstance(stored, Absent) else Referent(stored["spec"])
        if change.is_refused:
            has_old = change.stored is not None and change.action is not PlannedAction.NONE
            return Referent(change.before) if has_old else Referent(problem=f"{title} is refused itself.")
        if change.action is PlannedAction.DELETE and referrer.stored is None:
            return Referent(problem=f"{FIELDS[key[0]]}: this plan deletes {title}.")
        return Referent(change.after or change.before)

    def _absent(self, key: Key, why: Absent, referrer: PlannedChange) -> Referent:
        field, title = FIELDS[key[0]], f"{key[0]} {key[1]}/{key[2]}"
        near = self._near(key)
        meant = near and f"write {field.removeprefix('spec.')}: {{namespace: {near[1]}, name: {near[2]}}}"
        if why is Absent.MISSING:
            return Referent(problem=f"{field}: {title} does not exist; {meant or 'check its namespace and name'}.")
        if self._around.is_online or referrer.stored is not None:
            return Referent()
        if meant:
            return Referent(problem=f"{field}: {title} is not in these files; {meant}, or add its manifest.")
        others = any(other[0] == key[0] for other in self._planned)
        return Referent(note=f"{title} is not in these files, so its rules are not checked." if others else "")

    def _nearest(self, key: Key) -> Key | None:
        """Return the object of the plan that a reference most likely means."""
        same_kind = [other for other in self._planned if other[0] == key[0]]
        if same_name := [other for other in same_kind if other[2] == key[2]]:
            return same_name[0]
        by_name = {other[2]: other for other in same_kind}
        return by_name.get(closest(key[2], by_name, _NEARLY_EQUAL))
