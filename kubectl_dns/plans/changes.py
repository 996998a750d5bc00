"""Changes of a plan, and conflicts among them that a single dry run cannot find."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import StrEnum

from kubectl_dns import claims
from kubectl_dns.claims import ClaimedRecord, Document, ZoneKey
from kubectl_dns.imports.found import seconds
from kubectl_dns.plans.manifests import Key
from kubectl_dns.plans.pairs import PairRules
from libdnsapi.api.admission_warnings import BELONGS_TO
from libdnsapi.api.dns.bodies import RecordType

DELETIONS_AT_ONCE = 100
"""From here on the provider controller may hold deletions of one Zone, with its default settings."""


class PlannedAction(StrEnum):
    """What a manifest does."""

    CREATE = "create"
    CHANGE = "change"
    DELETE = "delete"
    NONE = "none"


class PlanVerdict(StrEnum):
    """Whether the change would be accepted."""

    ACCEPTED = "accepted"
    REFUSED = "refused"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class PlannedChange:
    """What becomes of one object; `before` and `after` are its specs."""

    action: PlannedAction
    key: Key
    before: Document | None = None
    after: Document | None = None
    verdict: PlanVerdict = PlanVerdict.ACCEPTED
    notes: tuple[str, ...] = ()
    file: str = ""
    """The file with its manifest; "" for a deletion."""

    @property
    def place(self) -> tuple[ZoneKey, str, str] | None:
        """Zone, name and type of a RecordSet: only one may have them."""
        spec = self.after or self.before
        if self.key[0] != "RecordSet" or spec is None:
            return None
        shown = claim(self.key, spec)
        return claims.zone_of(shown), shown["spec"]["name"], shown["spec"]["type"]

    def in_file(self, file: str) -> "PlannedChange":
        """Return it with the file of its manifest."""
        return replace(self, file=file)

    def refused(self, note: str) -> "PlannedChange":
        """Return it with the reason of a refusal in front."""
        return replace(self, verdict=PlanVerdict.REFUSED, notes=(note, *self.notes))


def claim(key: Key, spec: Document) -> Document:
    """Return an object with the fields that place a RecordSet. A manifest is not checked yet: it may hold anything."""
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
    """Return a record without the TTL or the values where they have the wrong form. The refusal names the field."""
    ttl, values = None, tuple[str, ...]()
    with suppress(ValueError):
        ttl = seconds(spec.get("ttl"))
    with suppress(AttributeError, KeyError, TypeError):
        values = tuple(map(_text, claims.values(spec)))
    return replace(claims.record(claim(key, spec), domains), ttl=ttl, values=values)


def together(changes: Sequence[PlannedChange], rules: PairRules | None = None) -> list[PlannedChange]:
    """Judge all changes together: names that two manifests want, and names that a deletion makes free."""
    rules = rules or PairRules()
    leaving = {change.place: change for change in changes if change.action is PlannedAction.DELETE}
    taken: dict[tuple[ZoneKey, str], dict[str, PlannedChange]] = {}
    result = []
    for change in changes:
        judged, place = change, change.place
        if place is not None and change.action is not PlannedAction.DELETE:
            beside = taken.setdefault(place[:2], {})
            if rival := next((one for one in beside.values() if _excludes(one, change, rules)), None):
                judged = change.refused(f"RecordSet {'/'.join(rival.key[1:])} in these manifests already has this name")
            if place[2] in RecordType.__members__:
                beside.setdefault(place[2], change)
            if change.action is PlannedAction.CREATE and judged is change:
                judged = _after_deletions(change, (leaving.get((*place[:2], type_)) for type_ in RecordType))
        result.append(judged)
    return result


def _excludes(one: PlannedChange, other: PlannedChange, rules: PairRules) -> bool:
    """Whether two record sets of one name cannot both be: the same type, or a pair that the provider refuses."""
    assert other.place is not None  # noqa: S101 — only RecordSets come here
    return rules.exclude(other.place[0], (one.key, one.after or {}), (other.key, other.after or {}))


def _after_deletions(change: PlannedChange, at_its_name: Iterable[PlannedChange | None]) -> PlannedChange:
    """Return a creation as it is judged once the same plan's deletions are done. Other reasons to refuse it stay."""
    is_refused = change.verdict is PlanVerdict.REFUSED
    for old in filter(None, at_its_name):
        if (_owner_in(change.notes[0]) == "/".join(old.key[1:])) if is_refused else (old.place == change.place):
            return _moved(change, old)
    return change


def _owner_in(reason: str) -> str:
    """Return the RecordSet that has the name, if that is the reason. The webhook gives all other reasons before it."""
    return reason.partition(BELONGS_TO)[2].partition(" ")[0].removesuffix(".")


def _moved(change: PlannedChange, before: PlannedChange) -> PlannedChange:
    """Return a creation that waits only for a deletion of the same plan; in one namespace it follows without a gap."""
    if change.key[1] == before.key[1]:
        return replace(change, verdict=PlanVerdict.ACCEPTED, notes=())
    note = f"The name moves here from {'/'.join(before.key[1:])}. DNS has no answer in between"
    note += ": use kubectl dns move" if change.place == before.place else "."
    return replace(change, verdict=PlanVerdict.ACCEPTED, notes=(note,))


def guarded(changes: Iterable[PlannedChange]) -> Iterator[str]:
    """Yield a sentence for each Zone that loses unusually many record sets."""
    counts: dict[ZoneKey, int] = {}
    for change in changes:
        if change.action is PlannedAction.DELETE and change.place is not None:
            counts[change.place[0]] = counts.get(change.place[0], 0) + 1
    for zone, number in counts.items():
        if number > DELETIONS_AT_ONCE:
            yield f"{number} deletions in Zone {'/'.join(zone)}: its owner may have to confirm them."
