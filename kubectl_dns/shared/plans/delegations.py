"""Checks how NS record sets affect others after the plan: a DS needs an NS, and an NS hides the names below it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, values_of
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.owners import RETAINED
from kubectl_dns.shared.plans.surroundings import Surroundings
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.visibility import visibility

WAITS = "No NS RecordSet of this name was found. Unless the provider has an NS record there, the DS waits for one."
ORPHANS = (
    "DS RecordSet {} stays. Unless the name keeps another NS record, the DS record is removed or waits for an NS "
    "record. Delete it, too, or keep the NS."
)
HIDDEN = "Resolvers do not see it here: RecordSet {} delegates {} to other name servers."


@dataclass(frozen=True, slots=True)
class _Member:
    """A RecordSet that exists after the plan."""

    key: ObjectKey
    name: str
    type: RecordType
    servers: tuple[str, ...] = ()


@dataclass(slots=True)
class _Zone:
    """A ZoneView with just enough to find the delegation above a name."""

    domain: str
    members: dict[str, list[_Member]] = field(default_factory=dict)

    def at(self, name: str) -> Sequence[_Member]:
        return self.members.get(name, ())

    def below(self, name: str) -> Iterator[str]:
        return iter(())

    def count_below(self, name: str) -> int:
        return 0

    def zone_of(self, domain: str) -> None:
        pass

    def has_zone(self, domain: str) -> bool:
        return False


def noted(
    changes: Sequence[PlannedChange], domains: Mapping[ZoneKey, str], around: Surroundings
) -> list[PlannedChange]:
    """Add warnings about a DS without an NS, and about names that a delegation hides. The verdicts must be final."""
    planned = {one.key: one for one in changes}
    members = {one.key: member for one in changes if (member := _member(one))}
    zones = {one.place[0]: _Zone(domains.get(one.place[0], "")) for one in changes if one.place}
    for key, member in members.items():
        if place := planned[key].place:
            zones[place[0]].members.setdefault(member.name, []).append(member)
    result = list(changes)
    for number, one in enumerate(changes):
        if one.place and not one.is_refused and one.action is not PlannedAction.NONE:
            zone = zones[one.place[0]]
            notes = [*_signed(one, zone, planned, around), *_hidden(members.get(one.key), zone, planned, around)]
            result[number] = one.noted(*notes)
    return result


def _member(change: PlannedChange) -> _Member | None:
    """Return a RecordSet after the plan, or None. A refused change leaves the stored one as it is."""
    is_kept = change.is_refused and change.stored is not None and change.action is not PlannedAction.NONE
    spec = change.before if is_kept else None if change.is_refused else change.after
    if spec is None or change.place is None or change.place[2] not in RecordType.__members__:
        return None
    _, name, type_ = change.place
    is_listed = type_ == "NS" and claims.child_of(spec, change.key[1]) is None
    servers = tuple(one.rstrip(".").lower() for one in values_of(spec)) if is_listed else ()
    return _Member(ObjectKey(*change.key[1:]), name, RecordType(type_), servers)


def _signed(
    change: PlannedChange, zone: _Zone, planned: Mapping[Key, PlannedChange], around: Surroundings
) -> Iterator[str]:
    """Yield a warning if the change leaves a DS without an NS."""
    assert change.place is not None  # noqa: S101 — only RecordSets come here
    zone_key, name, type_ = change.place
    is_watched = (change.action, type_) in {(PlannedAction.CREATE, "DS"), (PlannedAction.DELETE, "NS")}
    if not is_watched or RETAINED in change.notes:
        return
    after = {str(one.type): str(one.key) for one in zone.at(name)}
    for one in around.record_sets(zone_key, name, change.key[1]):
        key = claims.key_of(one)
        if ("RecordSet", *key) not in planned and claims.has_name(one) and "deletionTimestamp" not in one["metadata"]:
            after[one["spec"]["type"]] = "/".join(key)
    if "DS" in after and "NS" not in after:
        yield WAITS if type_ == "DS" else ORPHANS.format(after["DS"])


def _hidden(
    mine: _Member | None, zone: _Zone, planned: Mapping[Key, PlannedChange], around: Surroundings
) -> Iterator[str]:
    """Yield a warning if a delegation of the plan hides a record set. The cluster warns about existing delegations."""
    above = visibility(mine, zone).hidden_by if mine else None
    if mine is None or above is None:
        return
    # Without the domain, the address of a name server cannot be told from other addresses.
    may_be_glue = not zone.domain and any(server.startswith(f"{mine.name}.") for server in above.servers)
    is_new = planned["RecordSet", above.key.namespace, above.key.name].action is PlannedAction.CREATE
    if not may_be_glue and (is_new or not around.is_online):
        yield HIDDEN.format(above.key, above.name)
