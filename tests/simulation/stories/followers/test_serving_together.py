"""Two providers serve one domain, and part again."""

from tests.simulation.followers.helpers import count_apex_servers, equal_pair, state
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import WWW, publish


def test_a_follower_is_listed_only_once_it_has_the_records() -> None:
    with PairSimulation("route53", follower="rfc2136") as s:
        publish(s, "www")
        s.follower.provider.refuse("www", 100)
        s.follower.follow("Together")
        s.time.wait(90)
        assert count_apex_servers(s) == [1, 1]
        s.tenants.edit(WWW, series=2)
        s.time.wait(1500)
        assert (count_apex_servers(s), state(s)[0]) == ([2, 2], "Serving")


def test_falling_behind_removes_no_server() -> None:
    with equal_pair("www") as s:
        s.follower.follow("Together")
        s.time.wait(60)
        s.follower.override("team-a", "www", "A")
        s.time.wait(60)
        assert (count_apex_servers(s), state(s)[0]) == ([2, 2], "Behind")


def test_standby_removes_only_the_servers_that_were_added() -> None:
    with equal_pair("www", follower="google") as s:
        s.list_server("leader", "ns.stranger.example")
        s.list_server("leader", s.follower.world.apex.own)
        s.follower.machine.kill_at("write", after=True)
        s.follower.follow("Together")
        s.time.wait(300)
        s.follower.follow("Standby")
        s.time.wait(60)
        assert (count_apex_servers(s), state(s)[0]) == ([3, 1], "Leaving")
        s.reset_apex("leader")


def test_a_deleted_follower_stays_until_resolvers_have_forgotten_it() -> None:
    with equal_pair() as s:
        s.follower.follow("Together")
        s.time.wait(60)
        s.follower.owner.delete_zone()
        s.time.wait(200)
        assert (count_apex_servers(s), state(s)[0]) == ([1, 1], "Leaving")
        s.time.wait(800)
        assert not s.follower.world.document
