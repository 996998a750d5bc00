"""An active and a passive cluster whose records differ."""

from tests.simulation.helpers import publish
from tests.simulation.simulation import Simulation


def set_up_pair(s: Simulation) -> None:
    """Blue is active. In green, mail is equal, www differs, and api is missing."""
    publish(s, "www", "mail")
    s.roles.join()
    s.time.wait(5)
    s.green.roles.join()
    for name, series in (("mail", 1), ("www", 2), ("api", 2)):
        s.green.tenants.create("team-a", name, "A", series=series)
    s.time.wait(90)
