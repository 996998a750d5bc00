"""A public Zone at a cloud, and a private Zone of the same domain on a DNS server."""

from tests.simulation.reports.readers import User
from tests.simulation.reports.simulation import HeardSourcesSimulation
from tests.simulation.stories.sources.hosts import WEB


def test_each_view_has_its_own_addresses_and_goes_on_without_the_other() -> None:
    with HeardSourcesSimulation("cloudflare", pipeline="cluster", inside=True, reports="turns") as s:
        s.pipeline.set_proxy("true")
        s.teams.apply(WEB, balancer="both")
        s.time.wait(60)
        assert (s.answer("www"), s.answer("www", inside=True)) == (["192.0.2.6"], ["10.0.0.6"])

        said = s.reports.readers.open_terminal(User.TEAM, "team-a").run("wait", "ingress/web", "-n", "team-a").out
        assert "A in Zone dns/inside: Live" in said
        assert "A in Zone dns/example.com: Live" in said

        s.machine.kill("inside", down_for=400)
        s.teams.apply(WEB, balancer="other-both")
        s.reports.watch(60)
        assert (s.answer("www"), s.answer("www", inside=True)) == (["192.0.2.7"], ["10.0.0.6"])


def test_a_name_that_only_one_view_gets_is_not_called_live() -> None:
    with HeardSourcesSimulation("cloudflare", pipeline="cluster", inside=True) as s:
        s.time.wait(60)
        s.troubles.relabel_zone()
        s.time.wait(60)
        s.teams.apply(WEB, balancer="both")
        s.reports.watch(10)
        s.time.wait(400)
        s.reports.watch(10)

        assert (s.answer("www"), s.answer("www", inside=True)) == ([], ["10.0.0.6"])
