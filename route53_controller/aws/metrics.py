"""The metrics of AWS calls (by action, identity and result) and of the request budgets.

Identities and budgets have the label `namespace/name` of a Route53Identity, never an account id.
"""

from collections.abc import Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass

from prometheus_client import CollectorRegistry, Gauge

from libdnsapi.provider import AccountMetrics, CallMetrics, CountedCall, Failure, ServiceError

LIMITED = ("CreateHostedZone", "ChangeResourceRecordSets")
"""Calls that may exceed a quota of the account."""
_SHOWN: Mapping[str, str] = {
    Failure.NO_SUCH_ZONE: "NoSuchHostedZone",
    Failure.ZONE_TOKEN_USED: "HostedZoneAlreadyExists",
    Failure.ZONE_NOT_EMPTY: "HostedZoneNotEmpty",
    Failure.BATCH_REFUSED: "InvalidChangeBatch",
    Failure.CONFLICT: "InvalidRequest",
}
"""Results with Route 53's own names, which dashboards use."""


class AwsMetrics:
    """The metrics of all identities and budgets in one registry."""

    def __init__(self, registry: CollectorRegistry | None = None) -> None:
        """Register all metrics. Without a registry, create one."""
        registry = registry or CollectorRegistry()
        self.calls = CallMetrics(registry, "route53_api_call", "Route 53 and STS", _SHOWN)
        self.budgets = AccountMetrics(registry, "route53")
        self.connections = Gauge("route53_connections", "Credentials with an open connection.", registry=registry)


@dataclass(frozen=True, slots=True)
class Meter:
    """The metrics of one identity's calls."""

    metrics: AwsMetrics
    identity: str

    def __post_init__(self) -> None:
        """Start the quota counters at 0. Otherwise alerts do not see the first event as an increase."""
        for action in LIMITED:
            self.metrics.calls.total.labels(action, self.identity, Failure.LIMIT_EXCEEDED)

    def counted(self, action: str) -> AbstractContextManager[CountedCall]:
        """Count the block as one call."""
        return self.metrics.calls.counted(action, self.identity)

    def note_caller(self, caller: str) -> None:
        """Log the identity's caller if it is new."""
        self.metrics.calls.callers.note_caller(self.identity, caller)

    def note_failure(self, action: str, error: ServiceError) -> None:
        """Log the denial of a call that is not counted."""
        self.metrics.calls.callers.note_failure(self.identity, action, error)
