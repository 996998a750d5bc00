"""A second installation is warned of as long as it runs; a lease that nobody holds is none."""

import asyncio
from datetime import timedelta

import pytest
from structlog.testing import capture_logs

from core_controller.other_cores import INTERVAL, warn_of_other_cores
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import micro_time
from libdnsapi.runtime.errors import ForbiddenError
from libdnsapi.runtime.leader import LEASES
from libdnsapi.testing.clock import FakeClock, settle
from libdnsapi.testing.kubernetes import FakeKubernetes, Fault
from tests.libdnsapi.runtime.dates import MovableClock, start_process_clock

NAME = "dnsapi-core"
OWN = ObjectKey("dns-system", NAME)


class Cluster:
    """A server with leases, and the lines that core logs about them."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.machine = MovableClock(self.clock)
        self.core_clock = start_process_clock(self.machine)
        self.server = FakeKubernetes(self.clock)

    def lease(self, namespace: str, *, name: str = NAME, holder: str = "somebody", age: int = 0) -> None:
        spec = {
            "holderIdentity": holder,
            "leaseDurationSeconds": 15,
            "renewTime": micro_time(self.machine.now() - timedelta(seconds=age)),
        }
        self.server.seed(LEASES, {"metadata": {"name": name, "namespace": namespace}, "spec": spec})

    async def lines(self, after: timedelta = timedelta()) -> list[tuple[str, str]]:
        """Return level and lease of each line within a time."""
        with capture_logs() as seen:
            looking = asyncio.create_task(warn_of_other_cores(self.server, NAME, OWN, self.core_clock))
            await settle()
            await self.clock.advance(after)
            looking.cancel()
            await asyncio.wait([looking])
        return [(entry["log_level"], entry.get("lease", "")) for entry in seen]


@pytest.fixture
def cluster() -> Cluster:
    return Cluster()


async def test_a_core_of_another_namespace_is_warned_of(cluster: Cluster) -> None:
    cluster.lease(OWN.namespace)
    cluster.lease("elsewhere")

    assert await cluster.lines() == [("warning", "elsewhere/dnsapi-core")]


async def test_leases_that_nobody_holds_and_those_of_others_are_none(cluster: Cluster) -> None:
    cluster.lease("released", holder="")
    cluster.lease("left-behind", age=16)
    cluster.lease("other-program", name="dnsapi-route53")

    assert await cluster.lines() == []


@pytest.mark.parametrize("hours", [9, -9])
async def test_leases_are_judged_by_the_true_date_after_a_step(cluster: Cluster, hours: int) -> None:
    cluster.machine.offset = timedelta(hours=hours)
    cluster.lease("elsewhere")
    cluster.lease("left-behind", age=16)

    assert await cluster.lines() == [("warning", "elsewhere/dnsapi-core")]


async def test_one_that_comes_later_is_seen_later(cluster: Cluster) -> None:
    cluster.lease("elsewhere", age=-int(INTERVAL.total_seconds()))

    assert await cluster.lines(INTERVAL) == [("warning", "elsewhere/dnsapi-core")] * 2


async def test_without_the_right_nothing_is_said(cluster: Cluster) -> None:
    cluster.lease("elsewhere")
    cluster.server.fail(Fault(ForbiddenError(403, "Forbidden", "no")))

    assert await cluster.lines() == [("debug", "")]
