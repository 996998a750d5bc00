"""The metric of identities. It follows their stored status, so every pod has it from its start."""

from collections.abc import Mapping

from prometheus_client import CollectorRegistry, Gauge

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.errors import Failure
from libdnsapi.runtime.store import Change

_DENIALS: Mapping[str, Failure] = {
    Reason.PROVIDER_ACCESS_DENIED: Failure.ACCESS_DENIED,
    Reason.ASSUME_ROLE_FAILED: Failure.ACCESS_DENIED,
    Reason.CREDENTIAL_UNAVAILABLE: Failure.CREDENTIALS_UNAVAILABLE,
}


class IdentityMetrics:
    """Shows the identities whose credentials do not work."""

    def __init__(self, registry: CollectorRegistry, prefix: str) -> None:
        """Register the metric. Its name begins with `prefix`."""
        self._denied = Gauge(
            f"{prefix}_identity_denied",
            "1 while an identity's status says that its credentials are refused or missing. Absent otherwise.",
            ("identity", "outcome"),
            registry=registry,
        )

    def note(self, change: Change[Identity]) -> None:
        """Show the conditions of a changed identity, or forget a deleted one."""
        identity = str(change.key)
        self._denied.remove_by_labels({"identity": identity})
        if change.new is None:
            return
        for condition in change.new.status.conditions:
            if condition.status != ConditionStatus.TRUE and condition.reason in _DENIALS:
                self._denied.labels(identity, _DENIALS[condition.reason].value).set(1)
