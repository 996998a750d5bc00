"""Warns of a CNAME that hides the other records of its name after the plan, where the provider accepts the pair."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.unmanaged_names import describe_answer
from kubectl_dns.shared.plans.changes import Place, PlannedChange
from kubectl_dns.shared.plans.draft import PlanDraft, is_made
from kubectl_dns.shared.plans.manifests import ManifestKey
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.exclusions import UNHIDE, allows_beside_cname


def add_cname_notes(draft: PlanDraft) -> None:
    """Add a warning to each change that hides a record, or is hidden. The verdicts must be final."""
    changes = draft.list_changes()
    by_name = _index_by_name(changes)
    for change in changes:
        claim = change.new_record_set
        if claim is None or change.place is None or not is_made(change):
            continue
        if not allows_beside_cname(claim.spec.provider.name, "CNAME", "TXT"):
            continue  # at this provider, such a pair is a conflict
        planned = by_name[change.place.zone, change.place.name]
        others = _list_after(change.place, planned, change.key.namespace, draft)
        draft.put(change.warned(*_warn(claim, others)))


def _index_by_name(changes: Sequence[PlannedChange]) -> dict[tuple[ObjectKey, str], list[PlannedChange]]:
    by_name: dict[tuple[ObjectKey, str], list[PlannedChange]] = {}
    for change in changes:
        if change.place:
            by_name.setdefault((change.place.zone, change.place.name), []).append(change)
    return by_name


def _list_after(place: Place, planned: Sequence[PlannedChange], namespace: str, draft: PlanDraft) -> list[RecordSet]:
    """Return the RecordSets that have a name after the plan. A refused change leaves the stored one as it is."""
    after = {}
    for claim in draft.context.record_sets(place.zone, place.name, namespace):
        if claims.has_name(claim) and not claim.metadata.deleting:
            after[ManifestKey("RecordSet", *claim.key)] = claim
    for change in planned:
        if change.is_refused:
            continue
        if change.new_record_set is None:
            after.pop(change.key, None)
        else:
            after[change.key] = change.new_record_set
    return list(after.values())


def _warn(claim: RecordSet, others: Sequence[RecordSet]) -> Iterator[str]:
    for other in others:
        if _hides(claim, other):
            yield f"This CNAME hides the {other.spec.type} record of RecordSet {other.key} from resolvers. {UNHIDE}"
        elif _hides(other, claim):
            yield f"Resolvers do not see it, because RecordSet {other.key} has a CNAME at this name. {UNHIDE}"


def _hides(cname: RecordSet, other: RecordSet) -> bool:
    is_accepted = allows_beside_cname(cname.spec.provider.name, str(cname.spec.type), str(other.spec.type))
    return is_accepted and describe_answer(claims.spec_document(cname)).hides_other_types
