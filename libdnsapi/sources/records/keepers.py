"""Finds the source objects for which a RecordSet may lose no value, although they do not ask for it now. Pure."""

from collections.abc import Collection
from dataclasses import dataclass

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.records.missing_addresses import OtherAnswers, find_missing_addresses, warnings
from libdnsapi.sources.records.plan import HostPlan, HostSnapshot
from libdnsapi.sources.records.published import contributors_of, pipeline_key, sources_of
from libdnsapi.sources.records.recordsets import Desired
from libdnsapi.sources.records.wanted_index import WantedIndex
from libdnsapi.sources.records.withholding import Held, held_by


@dataclass(frozen=True, slots=True)
class Keepers:
    """The source objects for which one RecordSet may lose no value. Only those that contribute to it count."""

    waiting: set[str]
    """They are held or cannot be seen, their grace time runs, or their load balancer has no address."""
    unreplaced: set[str]
    """They ask for a replacement that cannot be published."""

    @property
    def all(self) -> set[str]:
        """The objects of both kinds."""
        return self.waiting | self.unreplaced


def find_keepers(
    plan: HostPlan,
    snapshot: HostSnapshot,
    wanted: WantedIndex,
    record_set: RecordSet,
    unknown: Collection[str],
    answers: OtherAnswers,
) -> Keepers:
    """Return the objects that keep a RecordSet, and add their grace times to the plan.

    `unknown` are the objects that keep all their records.
    """
    withheld = held_by(record_set, wanted, snapshot.table)
    without_address = _keep_address(plan, snapshot, wanted, record_set, withheld, answers)
    for held in withheld:
        plan.held.add(held)
    in_grace_time = {str(source) for source, _ in withheld - snapshot.lapsed}
    own_unknown = {contributor for contributor in contributors_of(record_set) if contributor in unknown}
    return Keepers(
        waiting={*own_unknown, *in_grace_time, *without_address},
        unreplaced=find_unreplaced_sources(record_set, wanted.desired, pipeline_key(record_set)),
    )


def _keep_address(
    plan: HostPlan, snapshot: HostSnapshot, wanted: WantedIndex, old: RecordSet, held: set[Held], answers: OtherAnswers
) -> set[str]:
    """Return the objects for which a RecordSet stays until they have an address. Filtered ones are added to `held`."""
    if not snapshot.keeps_addresses:
        return set()
    missing = find_missing_addresses(old, wanted, snapshot.table, answers)
    held |= missing.filtered
    if not missing.kept:
        return set()

    pipeline = pipeline_key(old)
    if pipeline is not None:
        plan.without_address.add(pipeline)
        plan.kept_for[old.key] = missing.kept
        plan.frozen |= missing.kept
        plan.findings += warnings(snapshot.host.hostname, old, missing.kept, snapshot.unseen)
    return {str(source) for source in missing.kept}


def find_unreplaced_sources(record_set: RecordSet, wanted: Desired, pipeline: ObjectKey | None) -> set[str]:
    """Return the source objects that keep a RecordSet because they cannot get the replacement that they request.

    The replacement is one of this record type, one in this Zone, or one in this pipeline.
    """
    type_ = record_set.spec.type
    zone = record_set.zone_key
    sources = set()
    for source in sources_of(record_set):
        accepting = wanted.accepting_pipelines.get(source)
        lacks_type = (source, type_) in wanted.unreplaced_types
        lacks_zone = (source, type_, zone) in wanted.unreplaced_in_zone
        lacks_pipeline = accepting is not None and pipeline not in accepting
        if lacks_type or lacks_zone or lacks_pipeline:
            sources.add(str(source))
    return sources


def is_pinned(record_set: RecordSet, keepers: Collection[str]) -> bool:
    """Return True if one of these objects contributes to a RecordSet. It does not say which object gave which value."""
    return any(contributor in keepers for contributor in contributors_of(record_set))
