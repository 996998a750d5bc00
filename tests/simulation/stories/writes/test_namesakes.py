"""A RecordSet is created again with another address, and begins at generation 1 like its namesake."""

from collections.abc import Callable
from contextlib import closing

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.simulation.helpers import OURS, WWW, answers, publish, status
from tests.simulation.simulation import Simulation

Step = Callable[[Simulation], None]
OUTAGE = 900


def delete(s: Simulation) -> None:
    s.tenants.delete(WWW)


def keep(s: Simulation) -> None:
    s.tenants.delete(WWW)
    s.time.wait(5)
    s.owner.keep()


def force(s: Simulation) -> None:
    """Remove the finalizer by force. The judge does not know that step, and does not see it."""
    s.world.api.drop(RECORD_SETS, ObjectKey.parse(WWW))


def stop(s: Simulation) -> None:
    s.machine.kill("engine", down_for=OUTAGE)


def deny(s: Simulation) -> None:
    s.provider.deny(OUTAGE, "read", "write")


def deny_writes(s: Simulation) -> None:
    s.provider.deny(OUTAGE, "write")


def restart_and_deny(s: Simulation) -> None:
    deny(s)
    s.machine.kill("engine")


def pause(s: Simulation) -> None:
    s.owner.pause()
    s.time.wait(15)


@pytest.mark.parametrize("outage", [restart_and_deny, deny, deny_writes, stop, pause])
@pytest.mark.parametrize("end", [delete, keep, force])
def test_a_namesake_is_not_programmed_while_dns_has_the_old_address(end: Step, outage: Step) -> None:
    s = Simulation("route53", protected=True)
    with closing(s.time):
        publish(s, "www")
        outage(s)
        end(s)
        s.time.wait(20)
        s.tenants.create("team-a", "www", "A", series=2)
        for _ in range(10):
            s.time.wait(30)
            assert answers(s) == OURS
            assert not status(s).startswith("Programmed")
