"""The Lease by which a controller shows that it runs."""

from datetime import datetime

from pydantic import Field

from kubectl_dns.objects.models import Stored
from libdnsapi.api.meta import ResourceType, WireModel

CORE = "dnsapi-core"


class _LeaseSpec(WireModel):
    holder_identity: str = ""
    renew_time: datetime | None = None
    lease_duration_seconds: int = 15


class Lease(Stored):
    """A Lease."""

    resource = ResourceType("coordination.k8s.io", "v1", "Lease", "leases")

    spec: _LeaseSpec = Field(default_factory=_LeaseSpec)
