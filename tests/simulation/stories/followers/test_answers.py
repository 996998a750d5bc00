"""All copies are equal, and the two zones still give different answers."""

import pytest

from tests.simulation.followers.helpers import count_apex_servers, equal_pair, state
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import publish
from tests.simulation.judge.objects import COMPARISON


def test_a_follower_has_not_left_while_an_apex_lists_it() -> None:
    with PairSimulation("route53", follower="rfc2136") as s:
        s.list_server("leader", s.follower.world.apex.own)
        s.follower.follow("Together")
        s.time.wait(120)
        assert state(s)[0] == "Serving"
        s.follower.follow("Standby")
        s.time.wait(COMPARISON)
        assert (count_apex_servers(s), state(s)[0]) == ([2, 1], "Leaving")
        assert s.follower.world.apex.own in s.follower.status["message"]
        s.reset_apex("leader")
        s.time.wait(2 * COMPARISON)
        assert (state(s)[0], s.follower.status.get("message")) == ("Equal", None)


def test_a_follower_with_records_of_its_own_does_not_begin_to_serve() -> None:
    with equal_pair("www") as s:
        s.follower.stranger.write("put", "old", "A")
        s.time.wait(COMPARISON)
        assert (state(s)[0], "old A" in s.follower.status.get("message", "")) == ("Equal", True)
        s.follower.follow("Together")
        s.time.wait(60)
        assert (count_apex_servers(s), state(s)) == ([1, 1], ("Behind", 1, 1))
        s.follower.stranger.write("delete", "old", "A")
        s.time.wait(COMPARISON)
        assert state(s)[0] == "Serving"


def test_a_follower_does_not_begin_to_serve_with_a_leader_that_signs_by_itself() -> None:
    with equal_pair("www", leader="rfc2136", follower="route53") as s:
        s.account.sign_zone()
        s.time.wait(COMPARISON)
        s.follower.follow("Together")
        s.time.wait(60)
        assert count_apex_servers(s) == [1, 1]
        assert [one["reason"] for one in s.follower.world.document["status"]["warnings"]] == ["UnsignedFollower"]
        s.account.sign_zone(signed=False)
        s.time.wait(COMPARISON)
        assert state(s)[0] == "Serving"


@pytest.mark.sample(1)
@pytest.mark.parametrize(
    ("leader", "follower", "hosts"),
    [("cloudflare", "rfc2136", ["shop"]), ("route53", "cloudflare", ["shop"]), ("route53", "rfc2136", [])],
)
def test_a_host_differs_if_only_one_wildcard_covers_it(leader: str, follower: str, hosts: list[str]) -> None:
    with equal_pair("*", leader=leader, follower=follower) as s:
        publish(s, "api.shop")
        assert [one.partition(":")[0] for one in s.follower.status.get("examples", ())] == hosts
        assert state(s)[0] == ("Behind" if hosts else "Equal")
        publish(s, "shop")
        assert state(s) == ("Equal", 3, 0)
