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
from functools import cached_property

from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.reason_table import is_under_way
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.pipelines.delegation import delegates, is_above
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.published import (
    has_record,
    is_live,
    is_passive,
    is_ready,
    pipeline_key,
    set_key,
    sources_of,
)
from libdnsapi.sources.records.recordsets import DesiredRecordSet
from libdnsapi.sources.records.wanted_index import WantedIndex

_SHARED_POLICIES = ("weight", "multiValueAnswer")
_EXCLUSIVE_POLICIES = ("failover", "latencyRegion", "geolocation")
"""A group has at most one member for each value of these options."""


@dataclass(frozen=True)
class Succession:
    """The wanted and the existing RecordSets of one name; `created` are those that this plan creates."""

    wanted: WantedIndex
    existing: Mapping[ObjectKey, RecordSet]
    created: frozenset[ObjectKey]

    def successors(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the RecordSets that replace one that is no longer wanted."""
        return self._in_its_zone(old) + self._renamed(old) + self._in_other_zones(old)

    def may_go(self, old: RecordSet) -> bool:
        """Return True if the successors of a RecordSet are ready, so that it may be deleted."""
        in_its_zone = self._in_its_zone(old)
        for new in in_its_zone:
            if new.key not in self.existing and new.key not in self.created:
                return False  # Core keeps the old record only for a successor that exists.

        if self._guards_a_record(old):
            # A Zone that refuses IPv6 or text holds up no IPv4 address.
            ipv4 = [new for new in in_its_zone if new.type is RecordType.A]
            for new in ipv4 or in_its_zone:
                if not _is_admitted(self.existing.get(new.key)):
                    return False  # The Zone may refuse it, and the name would have neither record.

        for new in self._renamed(old):
            if not self._can_replace(new, old):
                return False  # The group would lack this object's member for a while.

        # Each Zone has its own role, and a passive successor does not replace an answer.
        is_enough = is_ready if is_passive(old) or not has_record(old) else is_live
        for new in self._in_other_zones(old):
            stored = self.existing.get(new.key)
            if stored is None or not is_enough(stored):
                return False
        return True

    def is_reachable(self, old: RecordSet, pipeline: Pipeline) -> bool:
        """Return False if a successor is in a Zone below the old one, and resolvers may not get there."""
        new_zones = []
        for new in self._in_other_zones(old):
            new_zones += [zone for zone in new.pipeline.zones if zone.key == new.zone]
        old_zones = [zone for zone in pipeline.zones if zone.key == old.zone_key]
        for parent in old_zones:
            for child in new_zones:
                if is_above(parent, child) and not delegates(parent, child):
                    return False
        return True

    def findings(self, hostname: str, waiting: Sequence[RecordSet]) -> list[tuple[SourceKey, SourceFinding]]:
        """Report why objects' new records are not published. `waiting` are RecordSets that may not be deleted yet."""
        replaced = [(old, self.successors(old)) for old in waiting]
        replaced += [(old, self._in_its_zone(old)) for old in self.existing.values() if old.metadata.deleting]
        staying: dict[ObjectKey, set[str]] = {}
        for old, successors in replaced:
            if not has_record(old):
                continue
            shown = str(set_key(old))
            for new in successors:
                staying.setdefault(new.key, set()).add(shown)

        findings = []
        for new in self.wanted.desired.record_sets:
            old_types = staying.get(new.key)
            if not old_types:
                continue
            cause = _obstacle(self.existing.get(new.key))
            if cause is None:
                continue
            note = (
                f"{new.set_key.at(hostname)} is not published, so the old {' and '.join(sorted(old_types))} record"
                f" stays. RecordSet {new.key.name}: {cause.message}"
            )
            finding = SourceFinding(cause.reason, note, report_after_delay=True)
            findings += [(source, finding) for source in new.contributors]
        return findings

    def kept_by_policy(self, old: RecordSet) -> list[tuple[SourceKey, SourceFinding]]:
        """Report to objects with a changed set identifier that the pipeline's policy keeps the old RecordSet."""
        if old.metadata.deleting:
            return []
        own_wanted = self.wanted.by_pipeline.get(pipeline_key(old))
        if not own_wanted or own_wanted[0].pipeline.policy == "sync":
            return []
        pipeline = own_wanted[0].pipeline
        sources = sources_of(old)
        findings = []
        for new in self._in_its_zone(old) + self._renamed(old):
            is_changed = new.set_key.identifier != set_key(old).identifier
            if is_changed and new.pipeline.key == pipeline.key:
                note = (
                    f"{set_key(old).at(old.spec.name)} stays published: the policy {pipeline.policy} deletes nothing."
                    f" Delete RecordSet {old.key.name} to let {new.set_key} replace it"
                )
                findings += [
                    (source, SourceFinding("KeptByPolicy", note, report_after_delay=source not in sources))
                    for source in new.contributors
                ]
        return findings

    def left_behind(self, old: RecordSet) -> list[tuple[SourceKey, SourceFinding]]:
        """Report to objects that their RecordSet stays in a Zone that their pipeline no longer uses."""
        if old.metadata.deleting:
            return []
        key = pipeline_key(old)
        own_wanted = self.wanted.by_pipeline.get(key)
        if not own_wanted or old.zone_key in {zone.key for zone in own_wanted[0].pipeline.zones}:
            return []
        sources = set()
        for source in sources_of(old):
            if any(new.pipeline.key == key for new in self.wanted.list_given_by([source])):
                sources.add(source)

        note = (
            f"RecordSet {old.key.name} stays published in Zone {old.zone_key} and gets no more updates, because the"
            " pipeline no longer uses that Zone. Delete the RecordSet to remove the record"
        )
        if any(old.zone_key in dict(wanted[0].pipeline.replaced) for wanted in self.wanted.by_pipeline.values()):
            note = (
                f"RecordSet {old.key.name} stays in Zone {old.zone_key}, whose zone is gone. See the pipeline's status"
            )
        return [
            (source, SourceFinding("LeftInFormerZone", note, report_after_delay=True))
            for source in sorted(sources, key=str)
        ]

    def _in_its_zone(self, old: RecordSet) -> list[DesiredRecordSet]:
        return [new for new in self.wanted.list_competing(old) if new.key != old.key and new.competes_with(old)]

    def _renamed(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the members that replace an old member. If some of them conflict with it, return only these."""
        old_key = set_key(old)
        if not old_key.identifier:
            return []
        later = []
        zone = old.zone_key
        for new in self._list_moved_to(old):
            is_other_member = new.set_key.identifier not in ("", old_key.identifier)
            if is_other_member and new.zone == zone and new.type == old_key.type:
                later.append(new)
        conflicting = [new for new in later if needs_place_of(new.spec, old)]
        return conflicting or later

    def _can_replace(self, new: DesiredRecordSet, old: RecordSet) -> bool:
        """Return True if a new member is ready, or cannot become so while the old member exists."""
        stored = self.existing.get(new.key)
        if stored is not None and is_ready(stored):
            return True

        refusal = _obstacle(old)
        if refusal is not None and refusal.reason == Reason.PROVIDER_INVALID_REQUEST:
            return _is_admitted(stored)  # The new member may wait for the refused one.

        cause = _obstacle(stored)
        if cause is None or cause.reason != Reason.PROVIDER_CONFLICT:
            return False
        # If the conflict is with another record, deleting the old member would not let the new one in.
        return needs_place_of(new.spec, old)

    def _in_other_zones(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the successors in another Zone of the same pipeline, or else of one that the object moved to."""
        of_its_pipeline = self.wanted.by_pipeline.get(pipeline_key(old))
        if not of_its_pipeline:
            return [new for new in self._list_moved_to(old) if new.zone != old.zone_key]
        if any(new.zone == old.zone_key for new in of_its_pipeline):
            return []  # The name does not leave this Zone.
        return _of_same_visibility(old, of_its_pipeline)

    def _list_moved_to(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the RecordSets to which a source object moved from the old one. It requested them later.

        With any other, the object had both RecordSets, and is only giving one of them up.
        """
        if not has_record(old):
            return []
        before = old.metadata.creation_timestamp
        later = []
        for new in self.wanted.list_given_by(sources_of(old)):
            found = self.existing.get(new.key)
            if found is None:
                later.append(new)
                continue
            after = found.metadata.creation_timestamp
            if before is not None and after is not None and before < after:
                later.append(new)
        return later

    def _guards_a_record(self, old: RecordSet) -> bool:
        """Whether deleting a RecordSet can remove a record: its own, or that of a deleted one which waits for it."""
        return has_record(old) or self._has_deleted_record

    @cached_property
    def _has_deleted_record(self) -> bool:
        return any(has_record(record_set) and record_set.metadata.deleting for record_set in self.existing.values())


def needs_place_of(spec: JsonObject, old: RecordSet) -> bool:
    """Return True if two members cannot be in one group."""
    policy, place = _policy(spec.get("options"))
    old_policy, old_place = _policy(old.spec.options)
    if policy != old_policy:
        return True  # A group has one routing policy.
    if place != old_place:
        return False
    if place is not None:
        return True  # Both want one place, such as that of the primary.
    return spec.get("ttl") != old.spec.ttl  # Members without a place, such as weighted ones, need the same TTL.


def _policy(found: object) -> tuple[str | None, object]:
    """Return the name of a RecordSet's routing policy option, and its value if that must be unique in the group."""
    options = found if isinstance(found, dict) else {}
    policy = next((name for name in (*_SHARED_POLICIES, *_EXCLUSIVE_POLICIES) if name in options), None)
    return policy, options[policy] if policy in _EXCLUSIVE_POLICIES else None


def _of_same_visibility(old: RecordSet, wanted: list[DesiredRecordSet]) -> list[DesiredRecordSet]:
    """Return the wanted RecordSets whose Zones are as public or private as the old one's, or all if there are none."""
    visibility = {zone.key: zone.visibility for zone in wanted[0].pipeline.zones}
    return [new for new in wanted if visibility.get(new.zone) == visibility.get(old.zone_key)] or wanted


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
    if record_set is None:
        return None
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        condition = find_condition(record_set.status.conditions, type_)
        if condition is None or condition.is_true:
            continue
        if not is_under_way(condition.reason) and condition.reason != Reason.PASSIVE:
            return condition
    return None
