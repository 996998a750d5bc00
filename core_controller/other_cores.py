"""Warns about a second installation of core. A lease excludes only other cores in the same namespace.

Core may list only leases with its own name. Without that right, there is no warning.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta

import structlog
from pydantic import JsonValue

from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime import rest
from libdnsapi.runtime.clock import ProcessClock
from libdnsapi.runtime.errors import KubernetesError, describe
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.leader import LEASES

INTERVAL = timedelta(minutes=5)

log = structlog.get_logger(__name__)


async def warn_of_other_cores(client: Kubernetes, name: str, own: ObjectKey, clock: ProcessClock) -> None:
    """Check every few minutes who else holds a lease called `name`, and log a warning for each."""
    while True:
        try:
            found = await client.named(LEASES, name)
        except KubernetesError as error:
            log.debug("cannot read the leases of other namespaces", error=describe(error))
        else:
            for lease in found:
                spec = rest.read_object(lease.raw).get("spec")
                if lease.key != own and isinstance(spec, dict) and is_held(spec, clock.estimate_true_date()):
                    log.warning("another core runs in this cluster and writes the same objects", lease=str(lease.key))
        await clock.sleep(INTERVAL)


def is_held(spec: Mapping[str, JsonValue], now: datetime) -> bool:
    """Return True if a lease's holder has renewed it in time. This assumes that the clocks roughly agree."""
    renewed, seconds = spec.get("renewTime"), spec.get("leaseDurationSeconds")
    if not spec.get("holderIdentity"):
        return False
    if not isinstance(renewed, str) or not isinstance(seconds, int):
        return True
    return now < datetime.fromisoformat(renewed) + timedelta(seconds=seconds)
