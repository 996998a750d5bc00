"""Changes at a provider: one that is published, and one that a crash interrupts."""

from tests.simulation.helpers import answers
from tests.simulation.simulation import Simulation

WWW = "team-a/www-a"


def publish(s: Simulation, *, size: int = 1) -> None:
    s.tenants.create("team-a", "www", "A", size=size)
    s.time.wait(60)


def crash_in_a_refused_change_of_type(s: Simulation) -> None:
    publish(s)
    s.provider.refuse("www", 200)
    s.machine.kill_at("write", after=True)
    s.tenants.replace(WWW, "CNAME")
    s.time.wait(10)
    assert (answers(s, "www", "A"), WWW in s.claims) == ([], True)
