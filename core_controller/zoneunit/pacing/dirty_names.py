"""Remembers which names of a unit need a pass, and lets edits and single changes overtake a bulk."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from core_controller.zoneunit.pacing.limits import AT_ONCE, FLOOD
from libdnsapi.api.meta import ObjectKey


@dataclass(slots=True)
class ChangedNames:
    """The owner names of a unit that changed since its last pass, in order, or a flag that all changed."""

    names: dict[str, None] = field(default_factory=dict)
    everything: bool = False
    is_rest: bool = False
    """True if these names did not fit into the last pass, and nothing has changed since."""
    edited: set[str] = field(default_factory=set)
    """Edits outside a flood. Only they overtake: a deletion or a new RecordSet may depend on earlier changes."""
    single: set[str] = field(default_factory=set)
    """The names of single new or deleted RecordSets."""
    is_overtaken: bool = False
    """True if the last pass had only edits. The other names are next, so that they cannot starve."""

    @property
    def is_urgent(self) -> bool:
        """True if the running pass should end early. Many single RecordSets are a bulk themselves."""
        return bool(self.edited) or 0 < len(self.single) <= AT_ONCE


class DirtyNames:
    """The DNS names that changed in each ZoneUnit since its last pass. Use it from one event loop only.

    The queue carries keys of units, and this has the names. Many events about one name cost one decision. Names that
    fail again and again go to the end. All of it is lost with the process, so every unit starts with a full pass.
    """

    def __init__(self) -> None:
        """Start with nothing marked."""
        self._units: dict[ObjectKey, ChangedNames] = {}
        self._waiting: dict[ObjectKey, dict[str, None]] = {}

    def mark(self, unit: ObjectKey, names: Iterable[str]) -> None:
        """Mark owner names of a unit. Without names, the pass checks only the Zone itself."""
        changed = self._units.setdefault(unit, ChangedNames())
        changed.names.update(dict.fromkeys(names))
        changed.is_rest = False

    def mark_urgent(self, unit: ObjectKey, name: str, *, is_edit: bool = False) -> None:
        """Ask the running pass of a unit to end early. After an edit, the next one begins with this name."""
        changed = self._units.setdefault(unit, ChangedNames())
        (changed.edited if is_edit else changed.single).add(name)

    def postpone(self, unit: ObjectKey, names: Iterable[str]) -> bool:
        """If an urgent change waits, mark these names of the running pass again and return True."""
        is_urgent = unit in self._units and self._units[unit].is_urgent
        if is_urgent:
            self.mark(unit, names)
        return is_urgent

    def mark_rest(self, unit: ObjectKey, names: Iterable[str]) -> None:
        """Keep the changed DNS names that do not fit into this reconcile for the next one."""
        self._units[unit] = ChangedNames(dict.fromkeys(names), is_rest=True)

    def mark_waiting(self, unit: ObjectKey, names: Iterable[str]) -> None:
        """Keep DNS names for the ZoneUnit's next event or timer. Marking them as changed could cause endless passes."""
        self._waiting.setdefault(unit, {}).update(dict.fromkeys(names))

    def has_waiting(self, unit: ObjectKey) -> bool:
        """Return True if a ZoneUnit has postponed DNS names, which need a timer."""
        return unit in self._waiting

    def mark_all(self, unit: ObjectKey) -> None:
        """Mark all DNS names of a ZoneUnit as changed."""
        self._units.setdefault(unit, ChangedNames()).everything = True

    def take_edits(self, unit: ObjectKey) -> tuple[str, ...]:
        """Return and clear a ZoneUnit's urgent edits if they get a pass of their own, because many others wait."""
        changed = self._units.get(unit)
        if changed is None or not changed.edited or changed.is_overtaken:
            return ()
        edits = len(changed.edited)
        # A pass costs ledger writes of its own, so the edits must gain much by it.
        many_others_wait = len(changed.names) > min(AT_ONCE * edits, edits + FLOOD)
        if edits > FLOOD or not many_others_wait:
            return ()
        names, changed.edited, changed.is_overtaken = tuple(sorted(changed.edited)), set(), True
        for name in names:
            changed.names.pop(name, None)
        return names

    def take(self, unit: ObjectKey) -> ChangedNames:
        """Return and clear the changed DNS names of a ZoneUnit, the urgent edits first."""
        changed = self._units.pop(unit, None) or ChangedNames()
        if changed.edited:
            changed.names = dict.fromkeys(sorted(changed.edited)) | changed.names
        if not changed.is_rest:
            changed.names.update(self._waiting.pop(unit, {}))
        return changed
