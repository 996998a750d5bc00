"""Publishes a name in the public Zones above its own, until resolvers no longer ask them for it. Pure.

A parent keeps a name until it delegates, the child's records are live, and the TTL of its own records has passed. It
gets a name only when the delegation is known to be missing. A name that was published in the child alone, before the
pipeline used both Zones in this way, stays there: nobody has asked to make it public now.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.names import NEEDS_DELEGATION_ANNOTATION
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.waits import Wait
from libdnsapi.sources.pipelines.delegation import delegates, is_above
from libdnsapi.sources.pipelines.model import TargetZone, is_one_choice
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.pipelines.visibility import Visibility
from libdnsapi.sources.records.object_names import has_own_name
from libdnsapi.sources.records.published import is_live, standing_in

_HEAD_START = timedelta(seconds=30)


@dataclass(slots=True)
class Parents:
    """The parent Zones that also publish a name, the TTLs that they wait for, and the findings to report."""

    zones: list[TargetZone] = field(default_factory=list)
    waits: set[Wait] = field(default_factory=set)
    findings: list[SourceFinding] = field(default_factory=list)


def choose_parents(name: str, child: ZonePlacement, existing: Sequence[RecordSet], waited: frozenset[Wait]) -> Parents:
    """Return the parent Zones that must also publish a child Zone's host name. `waited` are the waits that are over."""
    parents = Parents()
    if child.zone.visibility is not Visibility.PUBLIC:
        return parents
    above = [zone for zone in _above(child) if zone.visibility is Visibility.PUBLIC]
    for parent in above:
        made = [record_set for record_set in existing if has_own_name(record_set)]  # a user's copy never goes
        in_parent = standing_in(child.pipeline.key, parent.key, made)
        delegated = delegates(parent, child.zone, above)

        if not in_parent:
            # None means that the delegation is not known yet. That is no reason to publish a name in another Zone.
            is_only_choice = is_one_choice([zone for zone in above if zone.domain == parent.domain])
            gets_name = delegated is False and is_only_choice and needs_delegation(child, existing)
        elif delegated and _may_leave_parent(child, made):
            # The parent's records stay for one more TTL, while resolvers change over to the child.
            wait = _ttl(parent.key, max(record_set.spec.ttl or child.pipeline.ttl for record_set in in_parent))
            parents.waits.add(wait)
            gets_name = wait not in waited
        else:
            gets_name = True

        if gets_name:
            parents.zones.append(parent)
        if delegated is False:
            parents.findings.append(_undelegated(name, parent, child.zone, in_both=gets_name))
    return parents


def _may_leave_parent(child: ZonePlacement, made: Sequence[RecordSet]) -> bool:
    """Return True if the child Zone answers for a name, and the pipeline may delete the parent's records."""
    if child.pipeline.policy != "sync":
        return False  # The parent's records would stay, and get no more updates.
    in_child = standing_in(child.pipeline.key, child.zone.key, made)
    return bool(in_child) and all(is_live(record_set) for record_set in in_child)


def is_taken_above(child: ZonePlacement, existing: Sequence[RecordSet]) -> bool:
    """Return True if others own a host name in a parent Zone that still answers for it.

    These owners must get the name in the child Zone too.
    """
    return _has_lost_in([zone for zone in _above(child) if not delegates(zone, child.zone)], child, existing)


def head_start(child: ZonePlacement, existing: Sequence[RecordSet]) -> set[Wait]:
    """Return the wait that lets a name's owner in the parent Zone claim the name first in the child Zone.

    The wait is limited, because that owner may never claim the name.
    """
    return {Wait("owner", child.zone.key, _HEAD_START)} if _has_lost_in(_above(child), child, existing) else set()


def _has_lost_in(parents: Sequence[TargetZone], child: ZonePlacement, existing: Sequence[RecordSet]) -> bool:
    """Return True if all our RecordSets in these parents have lost the name to others, and the child has none yet."""
    in_parents: list[RecordSet] = []
    for zone in parents:
        in_parents += standing_in(child.pipeline.key, zone.key, existing)
    if not in_parents:
        return False
    for record_set in in_parents:
        if not any(condition.reason == Reason.RECORD_SET_CONFLICT for condition in record_set.status.conditions):
            return False
    return not standing_in(child.pipeline.key, child.zone.key, existing)


def needs_delegation(child: ZonePlacement, existing: Sequence[RecordSet]) -> bool:
    """Return True if a child Zone's RecordSets get the annotation that lets the parent Zone publish their name too."""
    if own := standing_in(child.pipeline.key, child.zone.key, existing):
        # Older format: RecordSets up to 0.3.0 lack the annotation, and their names stay out of the parent.
        return any(NEEDS_DELEGATION_ANNOTATION in record_set.metadata.annotations for record_set in own)
    return child.pipeline.is_starting or bool(_above(child))


def _above(child: ZonePlacement) -> list[TargetZone]:
    return [zone for zone in child.pipeline.zones_containing(child.zone.domain) if is_above(zone, child.zone)]


def _ttl(zone: ObjectKey, seconds: int) -> Wait:
    return Wait("delegation", zone, timedelta(seconds=seconds))


def _undelegated(name: str, parent: TargetZone, child: TargetZone, *, in_both: bool) -> SourceFinding:
    result = "is requested in both zones" if in_both else "may have no answer"
    note = (
        f"{name} {result}, because {parent.domain} does not delegate {child.domain} to the name servers of Zone"
        f" {child.key}. Ask its owner for the NS record"
    )
    return SourceFinding(WarningReason.NOT_DELEGATED, note, warning=not in_both, report_after_delay=not in_both)
