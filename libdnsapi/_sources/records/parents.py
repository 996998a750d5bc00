"""Publishes a name in the public Zones above its own, until resolvers no longer ask them for it. Pure.

A parent keeps a name until it delegates, the child's records are live, and the TTL of its own records has passed. It
gets a name only when the delegation is known to be missing. A name that was published in the child alone, before the
pipeline used both Zones in this way, stays there: nobody has asked to make it public now.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.waits import Wait
from libdnsapi._sources.pipelines.delegation import delegates, is_above
from libdnsapi._sources.pipelines.model import TargetZone, is_one_choice
from libdnsapi._sources.pipelines.routing import ZonePlacement
from libdnsapi._sources.pipelines.visibility import Visibility
from libdnsapi._sources.records.object_names import has_own_name
from libdnsapi._sources.records.published import is_live, standing_in
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.names import NEEDS_DELEGATION_ANNOTATION
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason

_HEAD_START = timedelta(seconds=30)


@dataclass(slots=True)
class Parents:
    """The parent Zones that also publish a name, the TTLs that they wait for, and the findings to report."""

    zones: list[TargetZone] = field(default_factory=list)
    waits: set[Wait] = field(default_factory=set)
    findings: list[SourceFinding] = field(default_factory=list)


def parents_of(name: str, child: ZonePlacement, existing: Sequence[RecordSet], waited: frozenset[Wait]) -> Parents:
    """Return the parent Zones that must also publish a child Zone's host name. `waited` are the waits that are over."""
    pipeline, found = child.pipeline, Parents()
    above = [one for one in _above(child) if one.visibility is child.zone.visibility is Visibility.PUBLIC]
    for parent in above:
        made = [one for one in existing if has_own_name(one)]  # a user's copy never goes
        own, below = (standing_in(pipeline.key, zone.key, made) for zone in (parent, child.zone))
        delegated = delegates(parent, child.zone, above)
        is_clear = is_one_choice([one for one in above if one.domain == parent.domain])
        gets_it = bool(own) or (delegated is False and is_clear and needs_delegation(child, existing))
        if own and delegated and below and all(map(is_live, below)) and pipeline.policy == "sync":
            wait = _ttl(parent.key, max(one.spec.ttl or pipeline.ttl for one in own))
            found.waits.add(wait)
            gets_it = wait not in waited
        found.zones += [parent] if gets_it else []
        found.findings += [_undelegated(name, parent, child.zone, in_both=gets_it)] if delegated is False else []
    return found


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
    pipeline = child.pipeline.key
    own = [one for zone in parents for one in standing_in(pipeline, zone.key, existing)]
    lost = (any(each.reason == Reason.RECORD_SET_CONFLICT for each in one.status.conditions) for one in own)
    return bool(own) and all(lost) and not standing_in(pipeline, child.zone.key, existing)


def needs_delegation(child: ZonePlacement, existing: Sequence[RecordSet]) -> bool:
    """Return True if a child Zone's RecordSets get the annotation that lets the parent Zone publish their name too."""
    if own := standing_in(child.pipeline.key, child.zone.key, existing):
        return any(NEEDS_DELEGATION_ANNOTATION in one.metadata.annotations for one in own)
    return child.pipeline.is_starting or bool(_above(child))


def _above(child: ZonePlacement) -> list[TargetZone]:
    return [one for one in child.pipeline.zones_containing(child.zone.domain) if is_above(one, child.zone)]


def _ttl(zone: ObjectKey, seconds: int) -> Wait:
    return Wait("delegation", zone, timedelta(seconds=seconds))


def _undelegated(name: str, parent: TargetZone, child: TargetZone, *, in_both: bool) -> SourceFinding:
    result = "is requested in both zones" if in_both else "may have no answer"
    note = (
        f"{name} {result}, because {parent.domain} does not delegate {child.domain} to the name servers of Zone"
        f" {child.key}. Ask its owner for the NS record"
    )
    return SourceFinding(WarningReason.NOT_DELEGATED, note, warning=not in_both, report_after_delay=not in_both)
