"""Finds the deletions that have waited for the grace time. A protected Zone shortens their delay. Pure.

Only a grace time that ran out counts. An object that is deleted meanwhile may come back, and needs the whole delay.
"""

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import timedelta

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.records.plan import Action, Delete, HostSnapshot
from libdnsapi.sources.records.successors import wait_for_successors


def with_spent_grace(
    actions: Iterable[Action], snapshot: HostSnapshot, lapsed: Container[SourceKey], grace: timedelta
) -> Iterator[Action]:
    """Yield a plan's actions, with `grace_spent` set on delayed deletions that already waited for the grace time.

    `lapsed` are the objects with a hold whose grace time is over.
    """
    waited = {str(source) for source, _ in snapshot.lapsed}
    waited |= {
        str(endpoint.source) for endpoint in snapshot.endpoints if endpoint.withheld and endpoint.source in lapsed
    }
    existing = {record_set.key: record_set for record_set in snapshot.existing}
    for action in actions:
        if isinstance(action, Delete) and _has_waited(action, snapshot, waited) and _is_delayed(action, existing):
            yield replace(action, grace_spent=grace)
        else:
            yield action


def _has_waited(deletion: Delete, snapshot: HostSnapshot, waited: set[str]) -> bool:
    for_its_objects = bool(deletion.contributors) and waited.issuperset(deletion.contributors)
    return for_its_objects or wait_for_successors(deletion.key) in snapshot.waited


def _is_delayed(deletion: Delete, existing: Mapping[ObjectKey, RecordSet]) -> bool:
    record_set = existing.get(deletion.key)
    return record_set is not None and bool(deletion.pipeline.deletion_delay(record_set.zone_key))
