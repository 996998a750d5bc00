"""Finds the deleted records that go because a narrower rule forbids the replacement for which they wait."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.contests import Claim, Contest
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.rules.access.permissions import lacks_adoption_permission

GOES = "It stays today only for its replacement, RecordSet {}, which the Zone no longer allows."


def list_unawaited(
    forbidden: Mapping[ObjectKey, RecordSet], planned: Sequence[PlannedChange], context: PlanContext
) -> Iterator[PlannedChange]:
    """Yield a deletion for each such record. `forbidden` are the RecordSets that only today's rules allow."""
    places = {
        RecordPlace(claim.zone_key, claim.spec.name) for claim in forbidden.values() if not claims.has_name(claim)
    }
    # At a name that the plan changes, its own contest decides.
    places -= {change.place.without_type for change in planned if change.place and _is_written(change)}

    for place in sorted(places):
        at_name = context.record_sets(place.zone, place.name, place.zone.namespace)
        refused = [Claim(claim) for claim in at_name if _is_awaitable(claim, context)]
        zone = context.zone(place.zone)
        pairs = PairRules(ProviderContracts(context.provider), {place.zone: zone.document} if zone else {})
        today = Contest(place.zone, place.name, pairs, faulty=refused)
        after = Contest(place.zone, place.name, pairs, faulty=[new for new in refused if new.key not in forbidden])

        for old in _list_deleted(place, at_name, context):
            deleted = Claim(old, is_delayed=context.protected_zone(place.zone) is not None)
            awaited = today.awaited(deleted)
            if awaited is not None and after.awaited(deleted) is None:
                key = ManifestKey("RecordSet", *old.key)
                deletion = PlannedChange(PlannedAction.DELETE, key, claims.spec_document(old), stored=old)
                yield deletion.warned(GOES.format(awaited.key), *_describe_delay(old, context.now()))


def _is_written(change: PlannedChange) -> bool:
    return change.action is not PlannedAction.NONE and not change.is_refused


def _is_awaitable(claim: RecordSet, context: PlanContext) -> bool:
    """Return True if core refuses a RecordSet today, but not by the Zone's rules."""
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or claims.has_name(claim) or claim.metadata.deleting:
        return False
    if accepted.reason != Reason.NOT_ALLOWED_BY_ZONE:
        return True
    zone = context.zone(claim.zone_key)
    return zone is not None and lacks_adoption_permission(zone, claim.key.namespace, claim.spec.adoption)


def _list_deleted(place: RecordPlace, at_name: Sequence[RecordSet], context: PlanContext) -> list[RecordSet]:
    """Return the records at a name whose RecordSets are being deleted, or are gone."""
    deleted = {claim.key: claim for claim in at_name if claim.metadata.deleting and claims.has_name(claim)}
    deleted |= {old.key: old for old in context.waiting(place.zone) if old.spec.name == place.name}
    return list(deleted.values())


def _describe_delay(old: RecordSet, now: datetime) -> Iterator[str]:
    if old.due_at and datetime.fromisoformat(old.due_at) > now:
        yield f"The record stays until {old.due_at}, because the Zone is protected."
