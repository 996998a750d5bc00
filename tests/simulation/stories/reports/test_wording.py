"""The judge notices Route 53's words at another provider."""

from collections.abc import Iterator

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.reports.readers import User
from tests.simulation.reports.simulation import HeardSourcesSimulation
from tests.simulation.reports.troubles import ZONE
from tests.simulation.reports.wording import PROMISE


@pytest.fixture
def s() -> Iterator[HeardSourcesSimulation]:
    """A world that is closed without its end, because each test breaks a promise."""
    simulation = HeardSourcesSimulation("rfc2136", pipeline="cluster")
    simulation.time.wait(10)
    yield simulation
    simulation.time.close()


def test_a_status_must_not_name_a_hosted_zone(s: HeardSourcesSimulation) -> None:
    status = {"warnings": [{"reason": "Planted", "message": "Look at the hosted zone."}]}

    with pytest.raises(BrokenPromiseError, match=f"{PROMISE}.*the status of a Zone"):
        s.world.run(s.world.api.merge_patch(ZONES, ZONE, {"status": status}, subresource="status"))


def test_a_command_must_not_name_route53(s: HeardSourcesSimulation) -> None:
    s.reports.readers.check_text(User.ADMIN, "dns", "explain", "--no-dns", "route53.example.com")

    with pytest.raises(BrokenPromiseError, match=f"{PROMISE}.*the text of explain"):
        s.world.judge.check()
