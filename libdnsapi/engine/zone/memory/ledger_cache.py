"""Remembers the parsed ledger of a unit, and whether its latest change has a plan yet."""

from collections.abc import Callable, Container, Iterable
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.dns.permitted_markers import NO_MARKERS, PermittedMarkers
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.memory.acme_copy_requests import CopyRequests
from libdnsapi.engine.zone.memory.member_edits import MemberEdits
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.items import LedgerObject
from libdnsapi.engine.zone.model.state import UnitState


@dataclass(slots=True)
class LedgerCache:
    """A unit's parsed ledger objects and stored state. They are kept as long as the unit exists."""

    objects: dict[ObjectKey, tuple[int, LedgerObject]] = field(default_factory=dict)
    """Ledger objects in short form, each with its resource version."""
    state: tuple[str, UnitState] | None = None
    """The stored state of the unit, with its resource version. It is parsed once per version."""
    unsaved: tuple[UnitState, UnitState] | None = None
    """The stored state with an intent, and the same with the provider's answer, which the next write stores."""
    checked: set[ObjectKey] = field(default_factory=set)
    """Ledger objects that this process has already compared with the live ledger."""
    arrived_at: datetime | None = None
    """When the ledger's spec last changed."""
    member_edits: MemberEdits = field(default_factory=MemberEdits)
    copy_requests: CopyRequests = field(default_factory=CopyRequests)
    """The names whose members have just changed."""
    unplanned: bool = False
    """True from a change of the ledger's spec, or any other event that queues the unit, until the next plan."""
    imminent_since: datetime | None = None
    """Since when statuses and polling wait for a small change that the budget is about to allow."""
    allows_adoption: bool = False
    """Whether the Zone allowed adoption at the last decision."""
    permitted_markers: PermittedMarkers = NO_MARKERS
    """The marker settings that the Zone permitted at the last decision."""
    ended_delays: dict[ObjectKey, object] = field(default_factory=dict)
    """The items whose names were read again because their deletion delay had ended."""
    role: StoredRole | None = None
    """The role with which `objects` were parsed."""
    has_other_active: bool = False
    """True if the last decisions were made while another cluster was active."""
    has_new_edit: bool = False
    """True if the caches have an edit of an item that `objects` lacks."""
    has_given_way: bool = False
    """True if the next batch of a bulk was put off for an edit already."""

    def newly_ended(self, ended: dict[ObjectKey, object]) -> list[ObjectKey]:
        """Store the ledger items whose deletion delay has ended. Return those that are new or have a new cause."""
        known, self.ended_delays = self.ended_delays, ended
        return [key for key, cause in ended.items() if known.get(key) != cause]

    def change_arrived(self) -> None:
        """Note a ledger change, or another event that queued the ZoneUnit, which no plan has seen yet."""
        self.unplanned = True

    def note_version(self, ledger: ZoneUnit | ZoneUnitSlice) -> None:
        """Note whether a new version of a ledger object in the caches brings an edit."""
        if ledger.key not in self.objects:
            return
        _, known = self.objects[ledger.key]
        if known.generation == ledger.metadata.generation:
            return
        for item in ledger.spec.record_sets:
            old = known.by_key.get(item.key)
            if old is not None and not item.is_leaving and (item.observed_generation or 0) > old.generation:
                self.has_new_edit = True

    def reading_began(self) -> None:
        """Note that `objects` is about to get all edits that the caches have."""
        self.has_new_edit = False

    def give_way(self) -> bool:
        """Return True if a bulk's batch is put off for a new edit. That happens once, or edits could starve it."""
        if not self.has_new_edit or self.has_given_way:
            return False
        self.has_given_way = True
        return True

    def bulk_sent(self) -> None:
        """Note that a bulk has had its turn."""
        self.has_given_way = False

    def object_read(self, version: int, facts: LedgerObject, now: datetime) -> None:
        """Store a new version of a ledger object."""
        known = self.objects.get(facts.key)
        if known is None or (known[1].generation, known[1].foreign) != (facts.generation, facts.foreign):
            self.arrived_at, self.unplanned = now, True
            self.member_edits.note(known[1] if known else None, facts, now)
            self.copy_requests.note(known[1] if known else None, facts, now)
        self.objects[facts.key] = (version, facts)

    def keep_only(self, present: Container[ObjectKey]) -> None:
        """Forget the ledger objects that are gone."""
        self.objects = {key: known for key, known in self.objects.items() if key in present}

    def note_checked(self, places: Iterable[ObjectKey]) -> None:
        """Note that these ledger objects match the live ledger."""
        self.checked.update(places)

    def state_of(self, version: str, parse: Callable[[], UnitState]) -> UnitState:
        """Return the ZoneUnit's state at this resource version, including the provider's answer if that is unsaved."""
        if self.state is None or self.state[0] != version:
            self.state = version, parse()
        return self.with_answer(self.state[1])

    def with_answer(self, stored: UnitState) -> UnitState:
        """Return the stored state plus the unsaved change id. If the stored state has changed, forget that id."""
        if self.unsaved is not None and self.unsaved[0].to_state() == stored.to_state():
            return self.unsaved[1]
        self.unsaved = None
        return stored

    def answer_deferred(self, stored: UnitState, after: UnitState) -> None:
        """Keep the provider's answer in memory until the next status write saves it."""
        self.unsaved = stored, after

    def batch_imminent(self, since: datetime) -> None:
        """Note that the budget is about to allow a small change."""
        self.imminent_since = since

    def planned(self) -> None:
        """Note that all changes so far have a plan."""
        self.unplanned, self.imminent_since = False, None

    def note_permission(self, *, allows_adoption: bool) -> None:
        """Store whether the Zone allows adoption."""
        self.allows_adoption = allows_adoption

    def note_permitted_markers(self, permitted: PermittedMarkers) -> None:
        """Store the marker settings that the Zone permits."""
        self.permitted_markers = permitted

    def note_other_active(self, *, has_other_active: bool) -> None:
        """Store whether the state names another cluster as active."""
        self.has_other_active = has_other_active

    def note_role(self, role: StoredRole | None) -> None:
        """Forget the objects that were parsed with another role."""
        self.role, self.objects = role, {}
