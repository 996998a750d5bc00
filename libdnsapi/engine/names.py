"""The names that identify one provider's controller in objects, rights, alerts and dashboards."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ControllerNames:
    """Names that clusters store. They must never change."""

    process: str
    """The controller's name as Lease, field manager and reporter of Events, such as dnsapi-route53."""
    group: str
    """The prefix of the controller's finalizers, such as route53.dns.appthrust.io."""
    metrics: str
    """The prefix of the controller's metrics, such as route53."""

    @property
    def unit_finalizer(self) -> str:
        """The finalizer that keeps ZoneUnits and slices until the cleanup at the provider is done."""
        return f"{self.group}/zoneunit-finalizer"

    @property
    def in_use_finalizer(self) -> str:
        """The finalizer that keeps ZoneClasses and identities while a cleanup needs them."""
        return f"{self.group}/in-use"
