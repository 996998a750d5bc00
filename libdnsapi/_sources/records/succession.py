"""Decides when a RecordSet may be deleted in favour of its successors. Pure.

In its own Zone a successor cannot be published beside the old record. So the old RecordSet is deleted when that
conflict is core's only objection to the successor; from then on core keeps the record until it can be replaced. A
successor in another Zone must be live. RecordSets of other namespaces are never successors: anybody could make one, and
keep a name pointing to an address that its owner has given up.

A member whose object changed its set identifier stays until the new member is live. If the provider cannot have both,
such as two primaries, it is deleted when the new one waits there; the provider then swaps them in one change.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import SourceKey
from libdnsapi._sources.pipelines.delegation import delegates, is_above
from libdnsapi._sources.pipelines.model import Pipeline
from libdnsapi._sources.pipelines.status import PASSING
from libdnsapi._sources.records.published import (
    comes_from,
    has_record,
    is_live,
    is_passive,
    is_ready,
    pipeline_key,
    set_key,
)
from libdnsapi._sources.records.recordsets import DesiredRecordSet
from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import Reason

_SHARED_POLICIES = ("weight", "multiValueAnswer")
_EXCLUSIVE_POLICIES = ("failover", "latencyRegion", "geolocation")
"""A group has at most one member for each value of these options."""


@dataclass(frozen=True, slots=True)
class Succession:
    """The wanted and the existing RecordSets of one name; `created` are those that this plan creates."""

    wanted: Sequence[DesiredRecordSet]
    existing: Mapping[ObjectKey, RecordSet]
    created: frozenset[ObjectKey]

    def successors(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the RecordSets that replace one that is no longer wanted."""
        return self._in_its_zone(old) + self._renamed(old) + self._in_other_zones(old)

    def may_go(self, old: RecordSet) -> bool:
        """Return True if the successors of a RecordSet are ready, so that it may be deleted."""
        near = self._in_its_zone(old)
        if not all(one.key in self.existing or one.key in self.created for one in near):
            return False
        # A Zone that refuses IPv6 or text holds up no IPv4 address.
        needed = [one for one in near if one.type is RecordType.A] or near
        if self._guards_a_record(old) and not all(_is_admitted(self.existing.get(one.key)) for one in needed):
            return False
        if not all(self._can_replace(one, old) for one in self._renamed(old)):
            return False
        far = [self.existing.get(one.key) for one in self._in_other_zones(old)]
        # Each Zone has its own role, and a passive successor does not replace an answer.
        is_enough = is_ready if is_passive(old) or not has_record(old) else is_live
        return all(one is not None and is_enough(one) for one in far)

    def is_reachable(self, old: RecordSet, pipeline: Pipeline) -> bool:
        """Return False if a successor is in a Zone below the old one, and resolvers may not get there."""
        new = [zone for one in self._in_other_zones(old) for zone in one.pipeline.zones if zone.key == one.zone]
        own = (zone for zone in pipeline.zones if zone.key == old.zone_key)
        return all(delegates(parent, child) for parent in own for child in new if is_above(parent, child))

    def findings(self, hostname: str, waiting: Sequence[RecordSet]) -> list[tuple[SourceKey, SourceFinding]]:
        """Report why objects' new records are not published. `waiting` are RecordSets that may not be deleted yet."""
        replaced = [(old, self.successors(old)) for old in waiting]
        replaced += [(old, self._in_its_zone(old)) for old in self.existing.values() if old.metadata.deleting]
        findings = []
        for one in self.wanted:
            types = sorted({str(set_key(old)) for old, successors in replaced if one in successors and has_record(old)})
            if types and (cause := _obstacle(self.existing.get(one.key))) is not None:
                note = (
                    f"{one.set_key.at(hostname)} is not published, so the old {' and '.join(types)} record stays."
                    f" RecordSet {one.key.name}: {cause.message}"
                )
                findings += [
                    (source, SourceFinding(cause.reason, note, report_after_delay=True)) for source in one.contributors
                ]
        return findings

    def kept_by_policy(self, old: RecordSet) -> list[tuple[SourceKey, SourceFinding]]:
        """Report to objects with a changed set identifier that the pipeline's policy keeps the old RecordSet."""
        findings = []
        for one in () if old.metadata.deleting else self._in_its_zone(old) + self._renamed(old):
            pipeline, is_changed = one.pipeline, one.set_key.identifier != set_key(old).identifier
            if is_changed and pipeline.policy != "sync" and pipeline.key == pipeline_key(old):
                note = (
                    f"{set_key(old).at(old.spec.name)} stays published: the policy {pipeline.policy} deletes nothing."
                    f" Delete RecordSet {old.key.name} to let {one.set_key} replace it"
                )
                findings += [
                    (source, SourceFinding("KeptByPolicy", note, report_after_delay=not comes_from(old, source)))
                    for source in one.contributors
                ]
        return findings

    def left_behind(self, old: RecordSet) -> list[tuple[SourceKey, SourceFinding]]:
        """Report to objects that their RecordSet stays in a Zone that their pipeline no longer uses."""
        own = (one for one in self.wanted if one.pipeline.key == pipeline_key(old) and not old.metadata.deleting)
        moved = (one for one in own if old.zone_key not in {zone.key for zone in one.pipeline.zones})
        sources = {source for one in moved for source in one.contributors if comes_from(old, source)}
        note = (
            f"RecordSet {old.key.name} stays published in Zone {old.zone_key} and gets no more updates, because the"
            " pipeline no longer uses that Zone. Delete the RecordSet to remove the record"
        )
        if any(old.zone_key in dict(one.pipeline.replaced) for one in self.wanted):
            note = (
                f"RecordSet {old.key.name} stays in Zone {old.zone_key}, whose zone is gone. See the pipeline's status"
            )
        return [
            (source, SourceFinding("LeftInFormerZone", note, report_after_delay=True))
            for source in sorted(sources, key=str)
        ]

    def _in_its_zone(self, old: RecordSet) -> list[DesiredRecordSet]:
        return [one for one in self.wanted if one.key != old.key and one.competes_with(old)]

    def _renamed(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the members that replace an old member. If some of them conflict with it, return only these."""
        own = set_key(old)
        group = (one for one in self.wanted if own.identifier and (one.zone, one.type) == (old.zone_key, own.type))
        later = [
            one for one in group if one.set_key.identifier not in ("", own.identifier) and self._moved_to(one, old)
        ]
        return [one for one in later if needs_place_of(one.spec, old)] or later

    def _can_replace(self, one: DesiredRecordSet, old: RecordSet) -> bool:
        found = self.existing.get(one.key)
        if found is not None and is_ready(found):
            return True
        if (refusal := _obstacle(old)) is not None and refusal.reason == Reason.PROVIDER_INVALID_REQUEST:
            return _is_admitted(found)  # the new member may wait for the refused one
        cause = _obstacle(found)
        return cause is not None and cause.reason == Reason.PROVIDER_CONFLICT and needs_place_of(one.spec, old)

    def _in_other_zones(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the successors in another Zone of the same pipeline, or else of one that the object moved to."""
        own = [one for one in self.wanted if one.pipeline.key == pipeline_key(old)]
        if own:
            return [] if any(one.zone == old.zone_key for one in own) else _of_same_visibility(old, own)
        return [one for one in self.wanted if one.zone != old.zone_key and self._moved_to(one, old)]

    def _moved_to(self, one: DesiredRecordSet, old: RecordSet) -> bool:
        """Return True if a source object moved from the old RecordSet to this one, which it requested later.

        Otherwise the object had both RecordSets, and is only giving one of them up.
        """
        if not has_record(old) or not any(comes_from(old, source) for source in one.contributors):
            return False
        found = self.existing.get(one.key)
        if found is None:
            return True
        before, after = old.metadata.creation_timestamp, found.metadata.creation_timestamp
        return before is not None and after is not None and before < after

    def _guards_a_record(self, old: RecordSet) -> bool:
        """Whether deleting a RecordSet can remove a record: its own, or that of a deleted one which waits for it."""
        return any(has_record(one) for one in self.existing.values() if one is old or one.metadata.deleting)


def needs_place_of(spec: JsonObject, old: RecordSet) -> bool:
    """Return True if two members cannot be in one group."""
    (policy, place), (old_policy, old_place) = _policy(spec), _policy(old.spec.to_json())
    return policy != old_policy or (place == old_place and (place is not None or spec.get("ttl") != old.spec.ttl))


def _policy(spec: JsonObject) -> tuple[str | None, object]:
    """Return the name of a RecordSet's routing policy option, and its value if that must be unique in the group."""
    found = spec.get("options")
    options = found if isinstance(found, dict) else {}
    policy = next((name for name in (*_SHARED_POLICIES, *_EXCLUSIVE_POLICIES) if name in options), None)
    return policy, options[policy] if policy in _EXCLUSIVE_POLICIES else None


def _of_same_visibility(old: RecordSet, wanted: list[DesiredRecordSet]) -> list[DesiredRecordSet]:
    """Return the wanted RecordSets whose Zones are as public or private as the old one's, or all if there are none."""
    visibility = {zone.key: zone.visibility for zone in wanted[0].pipeline.zones}
    return [one for one in wanted if visibility.get(one.zone) == visibility.get(old.zone_key)] or wanted


def progress(record_set: RecordSet) -> tuple[object, ...]:
    """Return the parts of core's results that `Succession` reads. When they change, the name is planned again."""
    cause = _obstacle(record_set)
    reason = cause and (cause.reason, cause.message)
    return has_record(record_set), _is_admitted(record_set), is_live(record_set), is_passive(record_set), reason


def _is_admitted(record_set: RecordSet | None) -> bool:
    """Return True if a RecordSet is accepted, or refused only for a name conflict, which core checks last."""
    accepted = find_condition(record_set.status.conditions, ConditionType.ACCEPTED) if record_set else None
    return accepted is not None and (accepted.is_true or accepted.reason == Reason.RECORD_SET_CONFLICT)


def _obstacle(record_set: RecordSet | None) -> Condition | None:
    """Return the condition that says why a RecordSet is not published, unless the cause is temporary."""
    conditions = record_set.status.conditions if record_set else ()
    both = (find_condition(conditions, type_) for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED))
    harmless = PASSING | {Reason.PASSIVE}
    return next((one for one in both if one is not None and not one.is_true and one.reason not in harmless), None)
