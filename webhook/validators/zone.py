"""Rules for the spec and status of Zones."""

from collections.abc import Iterator

from libdnsapi.api.deletions.retain_advice import REPLACE_ZONE
from libdnsapi.api.dns.immutable import IMMUTABLE_FIELDS
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.names import ZONE_FINALIZER
from libdnsapi.api.reasons import ZONE_REASONS
from libdnsapi.api.status.followers import TOGETHER, FollowerState
from libdnsapi.contract.specs.zones import zone_problems
from libdnsapi.contract.targets import Target
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.open_rules import warn_of_open_rules
from libdnsapi.rules.warnings.quota_advice import warn_of_zone_quotas
from libdnsapi.rules.warnings.zone_advice import zone_advice
from libdnsapi.rules.zones.followers import follows_problems, missing_leader, relation_problems
from webhook.answer import AdmissionAnswer
from webhook.documents import value_at
from webhook.review import Review
from webhook.validators import shape, statuses
from webhook.validators.active_passive import warn_of_removal
from webhook.validators.immutability import immutable_problems
from webhook.validators.providers import declared_version
from webhook.validators.snapshot import Snapshot
from webhook.validators.writers import newest_generation


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited Zone. Core checks it against its ZoneClass."""
    zone = shape.read(Zone, review.object, bulky=review.bulky)
    if isinstance(zone, tuple):
        return AdmissionAnswer(zone)
    declared = declared_version(zone.spec.provider, Target.ZONE, snapshot)
    problems = (
        *immutable_problems(review, *IMMUTABLE_FIELDS["Zone"], advice=REPLACE_ZONE),
        *zone_problems(zone, review.object, declared, snapshot.deadline, review.old),
        *relation_problems(zone, snapshot.relatives, snapshot.classes),
    )
    stored = _stored_problems(review, snapshot) if problems else ()
    has_wrong_rules = any(problem.path.startswith("spec.allowedRecordSets") for problem in problems)
    # Refused rules may be too many to read in time.
    about_rules = () if has_wrong_rules else tuple(_warn_of_rules(zone))
    advice = (*about_rules, *_lost_protection(review, zone), *_lost_leader(review, zone), *warn_of_removal(review))
    missing = () if problems else missing_leader(zone, snapshot.relatives)
    remaining = (str(problem) for problem in problems if problem in stored)
    refused = tuple(problem for problem in problems if problem not in stored)
    return AdmissionAnswer(refused, (*declared.warnings, *advice, *missing, *remaining))


def _warn_of_rules(zone: Zone) -> Iterator[str]:
    yield from warn_of_open_rules(zone.spec)
    yield from zone_advice(zone.spec)
    yield from warn_of_zone_quotas(zone.spec)


def _stored_problems(review: Review, snapshot: Snapshot) -> tuple[Problem, ...]:
    """Return the problems with following that the stored Zone has already. They must not block its repair."""
    old = shape.read(Zone, review.old, bulky=review.bulky) if review.old else ()
    if isinstance(old, tuple):
        return ()
    return (*follows_problems(old), *relation_problems(old, snapshot.relatives, snapshot.classes))


def validate_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a Zone's status."""
    zone = shape.read(Zone, review.object, bulky=review.bulky)
    if isinstance(zone, tuple):
        return AdmissionAnswer(zone)
    status, reference = zone.status, zone.spec.provider
    generation = newest_generation(review, snapshot, zone.metadata, ZONE_FINALIZER)
    contract = snapshot.contracts.get(reference.name)
    adds = statuses.additional_reasons(contract, Target.ZONE, reference.version)
    return AdmissionAnswer(
        (
            *statuses.generation_problems("status", status.observed_generation, generation),
            *statuses.condition_problems("status", status.conditions, ZONE_REASONS, generation, adds),
            *statuses.name_server_problems("status", status.name_servers),
            *statuses.data_problems("status", status.provider, Target.ZONE, contract),
        )
    )


def _lost_protection(review: Review, zone: Zone) -> Iterator[str]:
    """Warn if an update removes `spec.protection`, as applying an older manifest does."""
    if zone.spec.protection is None and value_at(review.old, "spec", "protection") is not None:
        yield f"This removes spec.protection from Zone {review.key}. Further deletions are not delayed."


def _lost_leader(review: Review, zone: Zone) -> Iterator[str]:
    """Warn if an update removes `spec.follows` from a Zone that answers beside its leader."""
    if zone.spec.follows is not None or value_at(review.old, "spec", "follows") is None:
        return
    is_asked = value_at(review.old, "status", "following", "state") in (FollowerState.SERVING, FollowerState.LEAVING)
    if is_asked or value_at(review.old, "spec", "follows", "serve") == TOGETHER:
        yield (
            f"Edits are no longer copied to Zone {review.key}, but resolvers and the registrar may still use it."
            " Keep spec.follows with serve: Standby until Leaving is over."
        )
