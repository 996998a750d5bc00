"""Warns about dangling records: those whose target the plan deletes, and those that have a warning already.

Only the RecordSets in the files and those that the user may list count.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange, values_of
from kubectl_dns.shared.plans.context import Absent, PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.owners import RETAINED
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.targets import Target

DANGLES = "RecordSet {} still points to {}. Unless others manage a record there, its clients get no answer."
_SHOWN = 10


class _Owner(NamedTuple):
    key: ManifestKey
    place: Place


type Domains = Mapping[ObjectKey, str]
type Names = dict[str, list[_Owner]]
"""The RecordSets at each full name."""


def add_dangling_notes(draft: PlanDraft) -> None:
    """Add a note to each deletion that takes away another RecordSet's target. The verdicts are final."""
    changes = draft.list_changes()
    going = {change.key: change.place for change in changes if change.place and _deletes_record(change)}
    if not going:
        return
    remaining = _index_originals_after(changes, {key.namespace for key in going}, draft.context)
    gone = _index_by_full_name(going, draft.domains)
    staying = _index_by_full_name({key: _find_place(claim) for key, claim in remaining.items()}, draft.domains)

    notes: dict[ManifestKey, list[str]] = {}
    for _, claim in sorted(remaining.items()):
        values = values_of(claims.spec_document(claim))  # a manifest may have the wrong form
        for target in claims.list_targets(claim, values):
            for deleted in _list_lost_answers(target, claim.zone_key, gone, staying, draft):
                notes.setdefault(deleted, []).append(DANGLES.format(claim.key, target.name))
    for change in changes:
        draft.put(change.with_notes(*_shorten(notes.get(change.key, []))))


def dangling(changes: Sequence[PlannedChange]) -> Iterator[str]:
    """Yield a sentence for each RecordSet of the manifests whose status says that it dangles."""
    for change in changes:
        stored = change.stored_record_set
        if stored is None or not change.after:
            continue
        for warning in stored.status.warnings or ():
            if warning.reason in {WarningReason.DANGLING_TARGET, WarningReason.DELEGATION_OUTDATED}:
                yield f"RecordSet {change.key.object_key} has a warning today: {warning.message}"


def _deletes_record(change: PlannedChange) -> bool:
    is_deleted = change.action is PlannedAction.DELETE and bool(change.before) and not change.is_refused
    return is_deleted and RETAINED not in change.notes


def index_records_after(
    changes: Sequence[PlannedChange], namespaces: set[str], context: PlanContext
) -> dict[ManifestKey, RecordSet]:
    """Return the records that exist after the plan. A refused change leaves the stored one as it is."""
    records = {}
    for claim in context.all_record_sets(namespaces):
        if claims.has_name(claim) and not claim.metadata.deleting:
            records[ManifestKey("RecordSet", *claim.key)] = claim
    for change in changes:
        is_kept = change.is_refused or RETAINED in change.notes
        planned = change.old_record_set if is_kept else change.new_record_set
        if planned is not None and claims.spec_document(planned):
            records[change.key] = planned
        else:
            records.pop(change.key, None)
    return records


def _index_originals_after(
    changes: Sequence[PlannedChange], namespaces: set[str], context: PlanContext
) -> dict[ManifestKey, RecordSet]:
    """Return the records that exist after the plan, without the copies in followers."""
    records = index_records_after(changes, namespaces, context)
    copies = {claim.key for claim in context.all_record_sets(namespaces) if claim.original_key}
    return {key: claim for key, claim in records.items() if claim.key not in copies}


def _find_place(claim: RecordSet) -> Place:
    return Place(claim.zone_key, claim.spec.name, str(claim.spec.type))


def _index_by_full_name(places: Mapping[ManifestKey, Place], domains: Domains) -> Names:
    by_name: Names = {}
    for key, place in places.items():
        if place.zone in domains:
            by_name.setdefault(fqdn(place.name, domains[place.zone]), []).append(_Owner(key, place))
    return by_name


def _list_lost_answers(
    target: Target, zone: ObjectKey, gone: Names, staying: Names, draft: PlanDraft
) -> Iterator[ManifestKey]:
    """Yield the deleted RecordSets that answer for a target today, if nothing does afterwards."""
    for name in target.sources():
        for deleted, place in gone.get(name, ()):
            is_lost = place.type in target.types and not _stays(target, place.zone, staying, draft.domains)
            if is_lost and _sees(zone, place.zone, draft.domains, draft.context):
                yield deleted


def _stays(target: Target, zone: ObjectKey, staying: Names, domains: Domains) -> bool:
    """Return True if a target still has records, in this Zone or in a parent or child."""

    def list_types(name: str) -> list[str]:
        places = (owner.place for owner in staying.get(name, ()))
        return [place.type for place in places if place.zone == zone or domains[place.zone] != domains[zone]]

    return target.is_in(list_types)


def _sees(zone: ObjectKey, other: ObjectKey, domains: Domains, context: PlanContext) -> bool:
    """Return True if the clients of a Zone also get their answers from another one."""
    if zone == other:
        return True
    if domains.get(zone) == domains[other]:
        return False
    return not _is_private(other, context) or _is_private(zone, context)


def _is_private(zone: ObjectKey, context: PlanContext) -> bool:
    stored = context.stored_zone(zone)
    return not isinstance(stored, Absent) and zone_facts.is_private(stored)


def _shorten(notes: list[str]) -> list[str]:
    return [*notes[:_SHOWN], f"So do {len(notes) - _SHOWN} more."] if len(notes) > _SHOWN + 1 else notes
