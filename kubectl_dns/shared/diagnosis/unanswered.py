"""Finds a change that no controller has answered for minutes. No status can report that, because nobody writes it.

A large bulk delays statuses too, but then those of other RecordSets keep arriving. Only the cluster's clocks count.
"""

from datetime import datetime, timedelta
from functools import cached_property

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, leases, reading
from kubectl_dns.objects.managed_fields import list_managed_fields
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.problems import UNANSWERED
from kubectl_dns.objects.times import spell_seconds
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.record_index import Pair, RecordSetList
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import State, Summary, summarise
from libdnsapi.api.status.waits import WaitCause

PATIENCE = timedelta(minutes=5)
"""In a bulk, core delays a status for up to two minutes, and a result for one more."""
_NO_RESULT = {"", Reason.RECONCILING, Reason.PROVIDER_CHANGE_PENDING}


class ControllerActivity:
    """What one list of RecordSets shows of the controllers' work. It reads nothing until a change is unanswered."""

    def __init__(self, cluster: Cluster, listed: RecordSetList) -> None:
        """`cluster` has listed the RecordSets."""
        self._cluster = cluster
        self._listed = listed

    def find_unanswered(self, pair: Pair, zone: Zone | None) -> Step | None:
        """Return a failed step if a RecordSet has waited too long for core, or for its provider's controller."""
        claim, record = pair
        is_released = record.deleted and not claims.has_finalizer(claim)
        if record.unclaimed or is_released or not record.summary.state.passes:
            return None
        if not _is_seen_by_core(claim):
            since = _find_change_time(claim) or self._last_lease_of_core
            if since is not None and self._is_old(since) and self._is_core_silent:
                return _fail(f"the core controller has reported nothing since {spell_seconds(since)}")
        elif _awaits_provider(claim) and not _has_own_trouble(zone):
            since = _find_status_time(claim)
            if since is not None and self._is_old(since) and record.zone not in self._zones_with_recent_results:
                return _fail(f"the provider's controller has reported no result since {spell_seconds(since)}")
        return None

    def _is_old(self, time: datetime) -> bool:
        return self._now - time > PATIENCE

    @cached_property
    def _now(self) -> datetime:
        """It does not advance, because the console keeps a list for minutes."""
        return self._cluster.now()

    @cached_property
    def _recently_written(self) -> list[RecordSet]:
        recent = []
        for claim in self._listed.read_all():
            written = _find_status_time(claim)
            if written is not None and not self._is_old(written):
                recent.append(claim)
        return recent

    @property
    def _is_core_silent(self) -> bool:
        return not self._recently_written

    @cached_property
    def _zones_with_recent_results(self) -> set[ObjectKey]:
        return {claim.zone_key for claim in self._recently_written if _has_result_of_provider(claim)}

    @cached_property
    def _last_lease_of_core(self) -> datetime | None:
        """When core last renewed its Lease, if the user may read that."""
        listed = reading.list_readable(self._cluster, leases.Lease, [""])
        renewals = [lease.spec.renew_time for lease in listed if lease.metadata.name == leases.CORE]
        return max(filter(None, renewals), default=None)


def _fail(message: str) -> Step:
    return Step("controller", ExplanationResult.FAIL, message, UNANSWERED)


def _is_seen_by_core(claim: RecordSet) -> bool:
    reported = [claim.status.observed_generation, *(cause.observed_generation for cause in claim.status.conditions)]
    return claim.metadata.generation in reported


def _awaits_provider(claim: RecordSet) -> bool:
    """Return True if a RecordSet has an item in the ledger, and no word from the provider's controller about it."""
    has_item = find_condition(claim.status.conditions, ConditionType.PROGRAMMED) is not None
    return has_item and _is_open(summarise(claim.document))


def _is_open(summary: Summary) -> bool:
    return summary.state.passes and summary.reason in _NO_RESULT and summary.waits_for in ("", WaitCause.CONTROLLER)


def _has_own_trouble(zone: Zone | None) -> bool:
    """Return True if a Zone's status says why its records get no result."""
    if zone is None:
        return False
    summary = summarise(zone.document)
    return summary.state is not State.LIVE and not _is_open(summary)


def _has_result_of_provider(claim: RecordSet) -> bool:
    summary = summarise(claim.document)
    return summary.state is State.LIVE or summary.waits_for not in ("", WaitCause.CONTROLLER)


def _find_change_time(claim: RecordSet) -> datetime | None:
    """Return when the change was made that core has not seen, or None if the RecordSet does not tell."""
    metadata = claim.metadata
    if metadata.deleting:
        return metadata.deletion_timestamp
    if metadata.generation == 1:
        return metadata.creation_timestamp

    # The sources' edits leave no time, and neither does an edit that only removes a field. An older one must not count.
    writes = list_managed_fields(claim.document)
    edited = max((write.time for write in writes if write.has_spec and write.time), default=None)
    answered = _find_status_time(claim)
    if edited is None or (answered is not None and edited <= answered):
        return None
    return edited


def _find_status_time(claim: RecordSet) -> datetime | None:
    """Return when core last wrote a RecordSet's status, as far as that is known."""
    times = [write.time for write in list_managed_fields(claim.document) if write.has_status]
    times += [condition.last_transition_time for condition in claim.status.conditions]
    return max(filter(None, times), default=None)
