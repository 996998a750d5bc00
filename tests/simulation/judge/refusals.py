"""Whether a RecordSet that says at rest that it is refused has a reason for it."""

from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.judge.ownership import Ownership
from tests.simulation.world.records import at

REFUSALS = frozenset({"ProviderInvalidRequest", "ExternalResourceNotFound", "ExternalResourceMismatch"})


def is_not_allowed(claim: Claim, objects: Objects) -> bool:
    return not all((*objects.admissions(claim, objects.now), *objects.permits(claim, objects.now)))


def is_true(reason: str, claim: Claim, objects: Objects, ownership: Ownership) -> bool:
    """Judge one of `REFUSALS` by what the provider has, and what it has refused."""
    there = at(ownership.records, claim.key)
    ids = claim.document["spec"].get("adoption", {}).get("recordIDs")
    has_other_ids = ids is not None and set(ids) != {each.id for each in there}
    if reason == "ExternalResourceNotFound":
        return not ownership.zone.exists or (claim.adopts and (not there or has_other_ids))
    if reason == "ExternalResourceMismatch":
        return claim.adopts and (ownership.differs(claim) or has_other_ids)
    lacks_check = any(each.lacks_health_check for each in objects.at(claim.key.name))
    asked_at = min(version.since for version in claim.versions.values() if version.content == claim.contents[-1])
    return lacks_check or ownership.zone.has_refused(claim.key.name, since=max(claim.real_since, asked_at))
