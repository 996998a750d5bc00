"""Core's own metrics."""

from itertools import islice

from prometheus_client import CollectorRegistry, Gauge

from core_controller.zoneunit.indexes.follower_findings import Comparison, DifferenceKind
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.followers import MAX_EXAMPLES, FollowerState
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Change


class CoreMetrics:
    """Counts the warnings in the statuses of RecordSets, and shows followers and an outage of the webhook."""

    def __init__(self, registry: CollectorRegistry) -> None:
        """Register all metrics."""
        warnings = Gauge(
            "dnsapi_record_set_warnings",
            "RecordSets with a warning in their status. Dangling records have DanglingTarget or DelegationOutdated.",
            ("reason",),
            registry=registry,
        )
        self.webhook_unreachable = Gauge(
            "dnsapi_webhook_unreachable",
            "1 while core finds that the API server cannot call the webhook. It asks when a delayed deletion is near.",
            registry=registry,
        )
        self._differing = Gauge(
            "dnsapi_follower_differing_record_sets",
            "Record sets in which a follower differs from its leader.",
            ("zone",),
            registry=registry,
        )
        self._behind = Gauge(
            "dnsapi_follower_behind_seconds",
            "Age of a follower's oldest difference, or how long it has been unable to catch up. 0 if it is equal.",
            ("zone",),
            registry=registry,
        )
        self._outdated = Gauge(
            "dnsapi_follower_outdated_copy",
            "1 if a change cannot be copied, and the old copy still answers. At most five records of a follower.",
            ("zone", "record"),
            registry=registry,
        )
        self._by_reason = {reason.value: warnings.labels(reason.value) for reason in WarningReason}

    def record_set(self, change: Change[RecordSet]) -> None:
        """Count a changed RecordSet. Unknown reasons are left out, so that the number of series is fixed."""
        for claim, step in ((change.old, -1), (change.new, 1)):
            if claim is not None and claim.status.warnings:
                for reason in self._by_reason.keys() & {warning.reason for warning in claim.status.warnings}:
                    self._by_reason[reason].inc(step)

    def follower(self, zone: Zone, comparison: Comparison, clock: Clock) -> None:
        """Show how far a follower is. In a busy zone something always differs, so single differences are timed."""
        self.forget_follower(zone.key)
        if (status := zone.status.following) is None:
            return
        is_stuck = status.message and status.state in (FollowerState.FILLING, FollowerState.BEHIND)
        since = status.since if is_stuck else comparison.since
        self._differing.labels(zone.key).set(status.differing)
        self._behind.labels(zone.key).set_function(lambda: (clock.now() - since).total_seconds() if since else 0)
        for _, difference in islice(comparison.of_kind(DifferenceKind.OUTDATED), MAX_EXAMPLES):
            self._outdated.labels(zone.key, difference.record).set(1)

    def forget_follower(self, key: ObjectKey) -> None:
        """Remove the series of a follower."""
        for gauge in (self._differing, self._behind, self._outdated):
            gauge.remove_by_labels({"zone": str(key)})
