"""A record that a live CNAME keeps out does not get the name when the CNAME passes to another object."""

from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, WEB, after


def test_a_cname_that_moves_to_a_route_stays_beside_a_refused_text() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.platform.gateway("east", "host")
        s.teams.apply(WEB, balancer="host")
        s.time.wait(60)
        s.teams.apply("DNSEndpoint/team-a/text", text="verify")
        s.time.wait(60)
        s.teams.move(WEB, "HTTPRoute/team-a/route")
        assert after(s, 400)[0] == ANSWERS["host"]
