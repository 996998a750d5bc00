"""Rules for the spec and status of ZoneClasses."""

from collections.abc import Iterator

from libdnsapi.api.dns.immutable import IMMUTABLE_FIELDS
from libdnsapi.api.dns.zoneclass import (
    NamespacesFrom,
    ZoneClass,
)
from libdnsapi.api.reasons import ZONE_CLASS_REASONS
from libdnsapi.contract.provider_rules import payload_advice
from libdnsapi.contract.specs.zone_classes import zone_class_problems
from libdnsapi.contract.targets import Target
from webhook.answer import AdmissionAnswer
from webhook.documents import object_at
from webhook.review import Review
from webhook.validators import shape
from webhook.validators.immutability import immutable_problems
from webhook.validators.providers import declared_version
from webhook.validators.snapshot import Snapshot
from webhook.validators.statuses import condition_problems


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited ZoneClass."""
    zone_class = shape.read(ZoneClass, review.object, bulky=review.bulky)
    if isinstance(zone_class, tuple):
        return AdmissionAnswer(zone_class)
    declared = declared_version(zone_class.spec.provider, Target.ZONE_CLASS, snapshot)
    problems = (
        *immutable_problems(review, *IMMUTABLE_FIELDS["ZoneClass"]),
        *zone_class_problems(zone_class, review.object, review.old, declared, snapshot.deadline),
    )
    advice = () if problems else payload_advice(object_at(review.object, "spec"))
    return AdmissionAnswer(
        problems, (*declared.warnings, *_warnings(zone_class.spec.allowed_zones.namespaces), *advice)
    )


def validate_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a status from a provider controller. Only reasons of the core table are allowed."""
    del snapshot
    zone_class = shape.read(ZoneClass, review.object, bulky=review.bulky)
    if isinstance(zone_class, tuple):
        return AdmissionAnswer(zone_class)
    generation = zone_class.metadata.generation
    return AdmissionAnswer(
        tuple(condition_problems("status", zone_class.status.conditions, ZONE_CLASS_REASONS, generation))
    )


def _warnings(namespaces: NamespacesFrom) -> Iterator[str]:
    if namespaces.selector is not None and namespaces.from_ != "Selector":
        yield "spec.allowedZones.namespaces.selector has no effect unless from is Selector"
