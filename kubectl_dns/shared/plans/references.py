"""The Zones and ZoneClasses that objects refer to, as they are after the plan."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cache

from kubectl_dns.objects import models
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import Absent, PlanContext
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.spelling import closest
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import ObjectKey

FIELDS = {"Zone": "spec.zoneRef", "ZoneClass": "spec.zoneClassRef"}
"""The field that refers to each kind."""
_NEARLY_EQUAL = 0.88


@dataclass(frozen=True, slots=True)
class Referent[K: (Zone, ZoneClass)]:
    """An object as it is after the plan. If there is neither the object nor a problem, it is unknown."""

    found: K | None = None
    problem: str = ""
    note: str = ""


class References:
    """Finds referenced objects, first in the plan and then in the cluster."""

    def __init__(self, changes: Iterable[PlannedChange], context: PlanContext) -> None:
        """Index the planned changes of Zones and ZoneClasses, which already have their verdicts."""
        self._planned = {change.key: change for change in changes if change.key.kind in FIELDS}
        self._context = context
        self._nearest = cache(self._find_nearest)

    def is_changed(self, key: ManifestKey) -> bool:
        """Return True if the plan outdates what the cluster says about this object."""
        change = self._planned.get(key)
        if change is None or change.action is PlannedAction.NONE:
            return False
        return not change.is_refused or change.stored is None

    def find_zone(self, key: ObjectKey, referrer: PlannedChange) -> Referent[Zone]:
        """Return the Zone that a change refers to. Raises ValueError if its spec does not fit the model."""
        return self._find(Zone, ManifestKey("Zone", *key), self._context.stored_zone, referrer)

    def find_class(self, key: ObjectKey, referrer: PlannedChange) -> Referent[ZoneClass]:
        """Return the ZoneClass that a change refers to. Raises ValueError if its spec does not fit the model."""
        return self._find(ZoneClass, ManifestKey("ZoneClass", *key), self._context.stored_class, referrer)

    def _find[K: (Zone, ZoneClass)](
        self, model: type[K], key: ManifestKey, read_stored: Callable[[ObjectKey], K | Absent], referrer: PlannedChange
    ) -> Referent[K]:
        change = self._planned.get(key)
        if change is None:
            stored = read_stored(key.object_key)
            if isinstance(stored, Absent):
                problem, note = self._explain_absence(key, stored, referrer)
                return Referent(problem=problem, note=note)
            if isinstance(stored, models.Stored) and _has_unfit_spec(stored):
                raise ValueError(key)
            return Referent(stored)

        if change.is_refused:
            if change.stored is None or change.action is PlannedAction.NONE:
                return Referent(problem=f"{_spell_title(key)} is refused itself.")
            spec = change.before
        elif change.action is PlannedAction.DELETE and referrer.stored is None:
            return Referent(problem=f"{FIELDS[key.kind]}: this plan deletes {_spell_title(key)}.")
        else:
            spec = change.after or change.before
        if spec is None:
            return Referent()
        # A Zone can have a thousand rules and ten thousand RecordSets, so its change reads it only once.
        zone = change.new_zone if spec is change.after else None
        if isinstance(zone, model) and not zone.unfit:
            return Referent(zone)
        return Referent(model.model_validate({"metadata": as_reference(key.object_key), "spec": spec}))

    def _explain_absence(self, key: ManifestKey, why: Absent, referrer: PlannedChange) -> tuple[str, str]:
        """Return the problem and the note for an object that is neither in the plan nor readable."""
        field = FIELDS[key.kind]
        title = _spell_title(key)
        advice = ""
        if meant := self._nearest(key):
            advice = f"write {field.removeprefix('spec.')}: {{namespace: {meant.namespace}, name: {meant.name}}}"

        if why is Absent.MISSING:
            return f"{field}: {title} does not exist; {advice or 'check its namespace and name'}.", ""
        if self._context.is_online or referrer.stored is not None:
            return "", ""
        if advice:
            return f"{field}: {title} is not in these files; {advice}, or add its manifest.", ""
        if any(other.kind == key.kind for other in self._planned):
            return "", f"{title} is not in these files, so its rules are not checked."
        return "", ""

    def _find_nearest(self, key: ManifestKey) -> ManifestKey | None:
        """Return the object of the plan that a reference most likely means."""
        same_kind = [other for other in self._planned if other.kind == key.kind]
        for other in same_kind:
            if other.name == key.name:
                return other
        by_name = {other.name: other for other in same_kind}
        return by_name.get(closest(key.name, by_name, _NEARLY_EQUAL))


def _spell_title(key: ManifestKey) -> str:
    return f"{key.kind} {key.namespace}/{key.name}"


def _has_unfit_spec(stored: models.Stored) -> bool:
    """Return True if a spec has a value that this release does not understand."""
    return any(path.partition(".")[0] == "spec" for path in stored.unfit)


def read_new_class(change: PlannedChange) -> models.ZoneClass:
    """Return the ZoneClass that a change asks for. That of a deletion is empty."""
    return models.ZoneClass.read({"metadata": as_reference(change.key.object_key), "spec": change.after or {}})
