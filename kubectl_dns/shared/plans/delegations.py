"""Checks how NS record sets affect others after the plan: a DS needs an NS, and an NS hides the names below it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange
from kubectl_dns.shared.plans.draft import PlanDraft, is_made
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.owners import RETAINED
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


def add_delegation_notes(draft: PlanDraft) -> None:
    """Add warnings about a DS without an NS, and about names that a delegation hides. The verdicts must be final."""
    changes = draft.list_changes()
    zones: dict[ObjectKey, _Zone] = {}
    members: dict[ManifestKey, _Member] = {}
    for change in changes:
        if change.place is None:
            continue
        zone = zones.setdefault(change.place.zone, _Zone(draft.domains.get(change.place.zone, "")))
        if member := _make_member(change, change.place):
            members[change.key] = member
            zone.members.setdefault(member.name, []).append(member)

    for change in changes:
        if change.place and is_made(change):
            zone = zones[change.place.zone]
            notes = list(_warn_of_lone_ds(change, change.place, zone, draft))
            if change.key in members:
                notes += _warn_if_hidden(members[change.key], zone, draft)
            draft.put(change.with_notes(*notes))


def _make_member(change: PlannedChange, place: Place) -> _Member | None:
    claim = _find_record_set_after(change)
    if claim is None or place.type not in RecordType.__members__:
        return None
    servers = tuple(server.rstrip(".").lower() for server in claim.name_servers)
    return _Member(claim.key, place.name, RecordType(place.type), servers)


def _find_record_set_after(change: PlannedChange) -> RecordSet | None:
    """Return a RecordSet after the plan, or None. A refused change leaves the stored one as it is."""
    if not change.is_refused:
        return change.new_record_set
    if change.stored is not None and change.action is not PlannedAction.NONE:
        return change.old_record_set
    return None


def _warn_of_lone_ds(change: PlannedChange, place: Place, zone: _Zone, draft: PlanDraft) -> Iterator[str]:
    """Yield a warning if the change leaves a DS without an NS."""
    is_watched = (change.action, place.type) in {(PlannedAction.CREATE, "DS"), (PlannedAction.DELETE, "NS")}
    if not is_watched or RETAINED in change.notes:
        return
    owners = {member.type: member.key for member in zone.at(place.name)}
    for claim in draft.context.record_sets(place.zone, place.name, change.key.namespace):
        is_planned = ManifestKey("RecordSet", *claim.key) in draft.by_key
        if not is_planned and claims.has_name(claim) and not claim.metadata.deleting:
            owners[claim.spec.type] = claim.key
    if RecordType.DS in owners and RecordType.NS not in owners:
        yield WAITS if place.type == RecordType.DS else ORPHANS.format(owners[RecordType.DS])


def _warn_if_hidden(member: _Member, zone: _Zone, draft: PlanDraft) -> Iterator[str]:
    """Yield a warning if a delegation of the plan hides a record set. The cluster warns about existing delegations."""
    above = visibility(member, zone).hidden_by
    if above is None:
        return
    # Without the domain, the address of a name server cannot be told from other addresses.
    may_be_glue = not zone.domain and any(server.startswith(f"{member.name}.") for server in above.servers)
    is_new = draft.by_key[ManifestKey("RecordSet", *above.key)].action is PlannedAction.CREATE
    if not may_be_glue and (is_new or not draft.context.is_online):
        yield HIDDEN.format(above.key, above.name)
