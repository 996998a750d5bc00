"""The changes of a plan: what happens to each object, and whether it would be accepted."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum, StrEnum, auto
from functools import cached_property
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claimed_record import ClaimedRecord, as_reference
from kubectl_dns.objects.models import RecordSet, Stored, Zone
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.objects.zone_facts import DELETIONS_AT_ONCE
from kubectl_dns.readers.found import seconds
from kubectl_dns.shared.plans.manifests import ManifestKey
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns import shown_values

ADOPT = "adopt"
_ANY_PROVIDER = {"name": "any.example", "version": "v1"}
"""A spec that has all required fields is read many times faster."""


class Place(NamedTuple):
    """Zone, name and type: only one RecordSet, or the members of one group, may have them."""

    zone: ObjectKey
    name: str
    type: str

    @property
    def without_type(self) -> RecordPlace:
        """The Zone and the name."""
        return RecordPlace(self.zone, self.name)


class KeyedSpec(NamedTuple):
    """The spec of a record set as JSON, with the key of its RecordSet."""

    key: ManifestKey
    spec: Document


class PlannedAction(StrEnum):
    """What a manifest does."""

    CREATE = "create"
    CHANGE = "change"
    DELETE = "delete"
    NONE = "none"


class Adoption(Enum):
    """What happens to the record that a RecordSet adopts."""

    EQUAL = auto()
    """It is taken over without a write."""
    OVERWRITES = auto()
    UNCHECKED = auto()
    """The plan cannot compare the two."""


class RuleEffect(StrEnum):
    """What changed rules do to a record that stays published."""

    FREEZES = "freeze"
    RESUMES = "resume"
    """It follows the edits of its RecordSet again."""


class PlanVerdict(StrEnum):
    """Whether the change would be accepted."""

    ACCEPTED = "accepted"
    REFUSED = "refused"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Preview:
    """The cluster's current objections to a RecordSet. Other changes in the same plan can resolve them."""

    refusals: tuple[str, ...] = ()
    """The reasons for refusal that concern the RecordSet's Zone."""
    conflict: str = ""
    """The message that says who already owns the RecordSet's name."""
    conflicts_with: tuple[ObjectKey, ...] = ()
    """The RecordSets that cause the conflict. It ends if one of them gives up the name."""


@dataclass(frozen=True)
class PlannedChange:
    """The planned change of one object.

    `before` and `after` are its specs as JSON, because a manifest may be invalid. Rules read them as models, through
    `old_record_set`, `new_record_set`, `old_zone` and `new_zone`.
    """

    action: PlannedAction
    key: ManifestKey
    before: Document | None = None
    after: Document | None = None
    verdict: PlanVerdict = PlanVerdict.ACCEPTED
    notes: tuple[str, ...] = ()
    file: str = ""
    """The file with its manifest; "" for a deletion."""
    stored: Stored | None = None
    """The whole object before the change. Without a cluster, its old manifest."""
    preview: Preview | None = None
    """The cluster's objections, or None if the cluster did not check it against its Zone."""
    is_forbidden: bool = False
    """True if the user lacks the right to make the change, so that no dry run has checked it."""
    needs_care: bool = False
    """True if a note says that the change is accepted but not published, or sends traffic to standbys."""
    entry: str = ""
    """The field path of the entry, if this is one record set of a DNSEndpoint."""
    of_source: bool = False
    """True if the specs are those of a source object's record set. In the finished plan, `key` is that object."""
    is_indirect: bool = False
    """True if the object is not in the files, but a changed pipeline or rule concerns it. It never fails the plan."""
    rule_effect: RuleEffect | None = None
    is_assumed: bool = False
    """True if it rests on an assumed pipeline."""
    may_lack_pipeline: bool = False
    """True if nothing shows that the assumed pipeline reads its kind, or takes its new class or parents."""
    may_lack_name: bool = False
    """True if a record that the user cannot see may keep it from its name."""
    may_be_refused: bool = False
    """True if it gets no record, but the source object may be meant for another controller. The plan does not fail."""
    lacks_address: bool = False
    """True if the address is not known yet. `after` then has no values, and its type is a guess."""
    is_refused_by_core: bool = False
    """True if the API server stores the change, but its Zone or ZoneClass does not allow it."""
    is_refused_by_provider: bool = False
    """True if core accepts it, but a record at the provider keeps it out."""
    lacks_permission: bool = False
    """True if only its adoption is refused."""
    lacks_name: bool = False
    """True if it is refused only because another RecordSet has its name."""
    gets_name: bool = False
    """True if it is unchanged, and gets a name that the plan frees."""
    waits_for: tuple[KeyedSpec, ...] = ()
    """The keys and specs of the waiting and reserved records that keep it from its name."""
    is_unpublished: bool = False
    """True for the deletion of a RecordSet that has no record."""
    is_replaced: bool = False
    """True for a deletion whose record a successor replaces."""
    is_disposable: bool = False
    """True for a deletion that the guard ignores."""
    is_passive: bool = False
    """True if this cluster leaves the record or zone to the active one."""
    adoption: Adoption | None = None
    """Set if it takes over an unmanaged record."""
    is_answered: bool = False
    """True if a source object gets no record of its own, but another record gives the same answer."""
    not_copied: tuple[Document, ...] = ()
    """The record sets that a follower will lack, in the form that scripts read."""

    @property
    def is_record_set(self) -> bool:
        """True if the specs are those of a RecordSet, or of a source object's record set."""
        return self.key.kind == "RecordSet" or self.of_source

    @cached_property
    def place(self) -> Place | None:
        """The Zone, name and type of a RecordSet or of a source object's record set. None for other kinds."""
        spec = self.after or self.before
        if spec is None or not self.is_record_set:
            return None
        return place_of(self.key, spec)

    @cached_property
    def old_record_set(self) -> RecordSet | None:
        """A RecordSet with only the key and the spec `before`. None without that spec, and for other kinds."""
        return self._read_record_set(self.before)

    @cached_property
    def new_record_set(self) -> RecordSet | None:
        """A RecordSet with only the key and the spec `after`. None without that spec, and for other kinds."""
        return self._read_record_set(self.after)

    @cached_property
    def old_zone(self) -> Zone | None:
        """A Zone with only the key and the spec `before`. None without that spec, and for other kinds."""
        return self._read_zone(self.before)

    @cached_property
    def new_zone(self) -> Zone | None:
        """A Zone with only the key and the spec `after`. None without that spec, and for other kinds."""
        return self._read_zone(self.after)

    @property
    def stored_record_set(self) -> RecordSet | None:
        """`stored`, if it is a RecordSet."""
        return self.stored if isinstance(self.stored, RecordSet) else None

    @property
    def stored_zone(self) -> Zone | None:
        """`stored`, if it is a Zone."""
        return self.stored if isinstance(self.stored, Zone) else None

    @property
    def is_refused(self) -> bool:
        """True if the API server or core would refuse it."""
        return self.verdict is PlanVerdict.REFUSED

    @property
    def shown_action(self) -> str:
        """The action for people and scripts. An adoption creates a RecordSet, but no record."""
        return ADOPT if self.adoption and self.action is not PlannedAction.NONE else self.action.value

    def in_file(self, file: str) -> PlannedChange:
        """Return a copy that names the manifest's file, unless it names one already."""
        return replace(self, file=self.file or file)

    def refused(self, *reasons: str) -> PlannedChange:
        """Return a copy of the change that is marked as refused, with the reasons before its other notes."""
        return replace(self, verdict=PlanVerdict.REFUSED, notes=(*reasons, *self.notes))

    def untried(self) -> PlannedChange:
        """Return a copy without the result of the dry run."""
        return replace(self, verdict=PlanVerdict.ACCEPTED, notes=())

    def warned(self, *notes: str) -> PlannedChange:
        """Return the change with these warnings added, and with `needs_care` set if there are any."""
        return replace(self, needs_care=True).with_notes(*notes) if notes else self

    def with_notes(self, *notes: str) -> PlannedChange:
        """Return a copy with more notes."""
        return replace(self, notes=tuple(dict.fromkeys((*self.notes, *notes))))

    def _read_record_set(self, spec: Document | None) -> RecordSet | None:
        if spec is None or not self.is_record_set:
            return None
        return RecordSet.read(_make_document(self.key, spec))

    def _read_zone(self, spec: Document | None) -> Zone | None:
        if spec is None or self.key.kind != "Zone":
            return None
        return Zone.read(_make_document(self.key, spec))


def _make_document(key: ManifestKey, spec: Document) -> Document:
    return {"metadata": {"namespace": key.namespace, "name": key.name}, "spec": spec}


def place_of(key: ManifestKey, spec: Document) -> Place:
    """Return the Zone, record name and type in a RecordSet's spec. The spec may be invalid."""
    reference = spec.get("zoneRef")
    if not isinstance(reference, dict):
        reference = {}
    zone = ObjectKey(_text(reference.get("namespace")) or key.namespace, _text(reference.get("name")))
    return Place(zone, _text(spec.get("name")), _text(spec.get("type")))


def _text(value: object) -> str:
    return str(value) if isinstance(value, str | int | float) else ""


def record(
    change: PlannedChange, domains: Mapping[ObjectKey, str]
) -> tuple[ClaimedRecord | None, ClaimedRecord | None]:
    """Return a RecordSet's record before and after."""
    before = _describe_spec(change.key, change.before, domains) if change.before else None
    after = _describe_spec(change.key, change.after, domains) if change.after else None
    return before, after


def _describe_spec(key: ManifestKey, spec: Document, domains: Mapping[ObjectKey, str]) -> ClaimedRecord:
    """Return a record without the TTL or the values if they have the wrong form. The refusal names the field."""
    place = place_of(key, spec)
    placing = {"zoneRef": as_reference(place.zone), "name": place.name, "type": place.type}
    placing["provider"] = _ANY_PROVIDER
    placed = claims.describe_record(RecordSet.read(_make_document(key, placing)), domains)

    ttl = None
    with suppress(ValueError):
        ttl = seconds(spec.get("ttl"))
    has_full_name = key.kind != "RecordSet" and "zoneRef" not in spec
    set_identifier = members.identifier(spec)
    child = shown_values.child_of(spec, key.namespace)
    return replace(
        placed,
        name=spec["name"] if has_full_name else placed.name,
        ttl=ttl,
        values=values_of(spec, key.namespace),
        set_identifier=set_identifier,
        routing=members.read_routing(set_identifier, spec.get("options")),
        from_zone=None if child is None else ObjectKey(*child),
        is_unfit=False,
    )


def values_of(spec: Document, namespace: str = "") -> tuple[str, ...]:
    """Return the values of a RecordSet's spec as texts; none if they have the wrong form."""
    with suppress(AttributeError, KeyError, TypeError):
        return tuple(map(_text, shown_values.values(spec, namespace)))
    return ()


def warn_of_mass_deletions(changes: Iterable[PlannedChange]) -> Iterator[str]:
    """Yield a sentence for each Zone that loses unusually many record sets."""
    counts = Counter[ObjectKey]()
    for change in changes:
        is_counted = change.action is PlannedAction.DELETE and not change.is_disposable and not change.is_passive
        if is_counted and change.place:
            counts[change.place.zone] += 1
    for zone, number in counts.items():
        if number > DELETIONS_AT_ONCE:
            yield f"{number} deletions in Zone {zone}: its owner may have to confirm them."
