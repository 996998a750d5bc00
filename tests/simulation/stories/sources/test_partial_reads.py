"""While one kind cannot be listed, a record may change its type. Nothing else is deleted."""

import pytest

from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, WEB, after

ROUTE = "HTTPRoute/team-a/route"
OUTAGE = 900


@pytest.mark.parametrize("protected", [False, pytest.param(True, marks=pytest.mark.repetition)])
def test_an_address_becomes_a_host_name_and_back_while_routes_cannot_be_listed(protected: bool) -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=protected) as s:
        s.teams.apply(WEB, balancer="dual")
        s.time.wait(60)
        s.platform.forbid("HTTPRoute", OUTAGE)
        s.time.wait(10)
        s.teams.apply(WEB, balancer="host")
        assert after(s, 60)[0] == ANSWERS["host"]
        s.teams.apply(WEB, balancer="two")
        assert after(s, 60)[0] == ANSWERS["two"]


def test_a_name_stays_for_a_route_that_cannot_be_listed() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.platform.forbid("HTTPRoute", OUTAGE)
        s.time.wait(10)
        s.teams.move(WEB, ROUTE)
        assert after(s, 120)[0] == ANSWERS["one"]


def test_a_text_replaces_no_cname_while_routes_cannot_be_listed() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.platform.gateway("east", "host")
        s.teams.apply(WEB, balancer="host")
        s.time.wait(60)
        s.teams.apply("DNSEndpoint/team-a/text", text="verify")
        s.time.wait(60)
        s.platform.forbid("HTTPRoute", OUTAGE)
        s.time.wait(10)
        s.teams.move(WEB, ROUTE)
        assert after(s, 120)[0] == ANSWERS["host"]


def test_a_record_with_an_unread_contributor_is_not_replaced() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(ROUTE)
        s.teams.apply(WEB)
        s.time.wait(60)
        s.platform.forbid("HTTPRoute", OUTAGE)
        s.time.wait(10)
        s.teams.apply(WEB, balancer="host")
        assert after(s, 120)[0] == ANSWERS["one"]
