"""The changes of a plan: what happens to each object, and whether it would be accepted."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum, StrEnum, auto

from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.readers.found import seconds
from kubectl_dns.shared.plans.manifests import Key

DELETIONS_AT_ONCE = 100
"""With default settings, the provider controller may hold deletions in one Zone from this number on."""
ADOPT = "adopt"
Place = tuple[ZoneKey, str, str]
"""Zone, name and type: only one RecordSet, or the members of one group, may have them."""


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


@dataclass(frozen=True, slots=True)
class PlannedChange:
    """The planned change of one object. `before` and `after` are its specs."""

    action: PlannedAction
    key: Key
    before: Document | None = None
    after: Document | None = None
    verdict: PlanVerdict = PlanVerdict.ACCEPTED
    notes: tuple[str, ...] = ()
    file: str = ""
    """The file with its manifest; "" for a deletion."""
    stored: Document | None = None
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
    is_assumed: bool = False
    """True if it rests on an assumed pipeline."""
    may_lack_pipeline: bool = False
    """True if it is new, and nothing shows that the assumed pipeline reads its kind."""
    may_be_refused: bool = False
    """True if it gets no record, but the source object may be meant for another controller. The plan does not fail."""
    lacks_address: bool = False
    """True if the address is not known yet. `after` then has no values, and its type is a guess."""
    is_refused_by_core: bool = False
    """True if the API server stores the change, but its Zone or ZoneClass does not allow it."""
    lacks_permission: bool = False
    """True if only its adoption is refused."""
    lacks_name: bool = False
    """True if it is refused only because another RecordSet has its name."""
    waits_for: tuple[tuple[Key, Document], ...] = ()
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
    def place(self) -> Place | None:
        """The Zone, name and type of a RecordSet or of a source object's record set. None for other kinds."""
        spec = self.after or self.before
        return None if not (self.key[0] == "RecordSet" or self.of_source) or spec is None else place_of(self.key, spec)

    @property
    def is_refused(self) -> bool:
        """True if the API server or core would refuse it."""
        return self.verdict is PlanVerdict.REFUSED

    @property
    def shown_action(self) -> str:
        """The action for people and scripts. An adoption creates a RecordSet, but no record."""
        return ADOPT if self.adoption and self.action is not PlannedAction.NONE else self.action.value

    def in_file(self, file: str) -> "PlannedChange":
        """Return a copy that names the manifest's file, unless it names one already."""
        return replace(self, file=self.file or file)

    def refused(self, *reasons: str) -> "PlannedChange":
        """Return a copy of the change that is marked as refused, with the reasons before its other notes."""
        return replace(self, verdict=PlanVerdict.REFUSED, notes=(*reasons, *self.notes))

    def untried(self) -> "PlannedChange":
        """Return a copy without the result of the dry run."""
        return replace(self, verdict=PlanVerdict.ACCEPTED, notes=())

    def warned(self, *notes: str) -> "PlannedChange":
        """Return the change with these warnings added, and with `needs_care` set if there are any."""
        return replace(self, needs_care=True).noted(*notes) if notes else self

    def noted(self, *notes: str) -> "PlannedChange":
        """Return a copy with more notes."""
        return replace(self, notes=tuple(dict.fromkeys((*self.notes, *notes))))


def place_of(key: Key, spec: Document) -> Place:
    """Return the Zone, record name and type in a RecordSet's spec."""
    shown = _claim(key, spec)
    return claims.zone_of(shown), shown["spec"]["name"], shown["spec"]["type"]


def _claim(key: Key, spec: Document) -> Document:
    """Return an object with the fields that identify a record set. The manifest is not validated yet."""
    reference = spec.get("zoneRef")
    zone = {field: _text(value) for field, value in reference.items()} if isinstance(reference, dict) else {}
    fields = {"zoneRef": zone, "name": _text(spec.get("name")), "type": _text(spec.get("type"))}
    return {"metadata": {"namespace": key[1], "name": key[2]}, "spec": fields}


def _text(value: object) -> str:
    return str(value) if isinstance(value, str | int | float) else ""


def record(change: PlannedChange, domains: Mapping[ZoneKey, str]) -> tuple[ClaimedRecord | None, ClaimedRecord | None]:
    """Return a RecordSet's record before and after."""
    before, after = (_record(change.key, spec, domains) if spec else None for spec in (change.before, change.after))
    return before, after


def _record(key: Key, spec: Document, domains: Mapping[ZoneKey, str]) -> ClaimedRecord:
    """Return a record without the TTL or the values if they have the wrong form. The refusal names the field."""
    ttl = None
    with suppress(ValueError):
        ttl = seconds(spec.get("ttl"))
    placed = claims.record(_claim(key, spec), domains)
    return replace(
        placed,
        name=spec["name"] if key[0] != "RecordSet" and "zoneRef" not in spec else placed.name,
        ttl=ttl,
        values=values_of(spec, key[1]),
        set_identifier=members.identifier(spec),
        routing=members.routing(spec),
        from_zone=claims.child_of(spec, key[1]),
    )


def values_of(spec: Document, namespace: str = "") -> tuple[str, ...]:
    """Return the values of a RecordSet's spec as texts; none if they have the wrong form."""
    with suppress(AttributeError, KeyError, TypeError):
        return tuple(map(_text, claims.values(spec, namespace)))
    return ()


def guarded(changes: Iterable[PlannedChange]) -> Iterator[str]:
    """Yield a sentence for each Zone that loses unusually many record sets."""
    counted = (one for one in changes if one.action is PlannedAction.DELETE and not one.is_disposable)
    counts = Counter(one.place[0] for one in counted if one.place and not one.is_passive)
    for zone, number in counts.items():
        if number > DELETIONS_AT_ONCE:
            yield f"{number} deletions in Zone {'/'.join(zone)}: its owner may have to confirm them."
