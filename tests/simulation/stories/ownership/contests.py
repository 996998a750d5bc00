"""Two claims that contest a name, and a change that is blocked meanwhile."""

from tests.simulation.helpers import WWW, publish
from tests.simulation.simulation import Simulation

CNAME = "team-a/www-cname"


def contest(s: Simulation, type_: str = "A", series: int = 2) -> None:
    publish(s, "www")
    s.tenants.create("team-b", "www", type_, series=series)
    s.time.wait(20)


def block_a_change(s: Simulation, obstacle: str = "a stranger's record") -> None:
    s.gitops.commit({WWW: ("www", "A", 1)})
    s.gitops.sync(pause=60)
    if obstacle == "another RecordSet":
        s.tenants.create("team-b", "www", "TXT")
    else:
        s.stranger.write("put", "www", "AAAA")
        s.owner.ask_for_comparison()
    s.time.wait(90)
    s.gitops.commit({WWW: None, CNAME: ("www", "CNAME", 1)})
    s.gitops.sync()
