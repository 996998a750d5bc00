"""A namespace past its limits loses no record that one of its objects still wants."""

from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, WEB, after

FLOOD = "Ingress/team-a/flood"
HEIR = "Ingress/team-a/heir"
MANY_HOSTS = " ".join(f"flood{number}" for number in range(8))


def test_a_name_follows_its_object_past_the_limit_and_over_a_restart() -> None:
    with SourcesSimulation("route53", pipeline="cluster", limits={"MOST_UNPUBLISHED_NAMES": 2}) as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.apply(FLOOD, hosts=MANY_HOSTS)
        s.time.wait(30)
        s.machine.kill("sources")
        s.teams.apply(WEB, balancer="two")
        assert after(s, 90)[0] == ANSWERS["two"]
        assert not s.answer("flood7")
        s.teams.delete(FLOOD)


def test_a_record_stays_for_an_object_whose_request_was_left_out() -> None:
    with SourcesSimulation("route53", pipeline="cluster", limits={"MOST_REQUESTS": 2}) as s:
        s.teams.apply(WEB)
        s.teams.apply("Ingress/team-a/api", hosts="api")
        s.time.wait(60)
        for number in range(2):
            s.teams.apply(f"Ingress/team-a/copy{number}", hosts="api")
        s.time.wait(30)
        s.teams.apply(HEIR, hosts=f"www {MANY_HOSTS}")
        s.time.wait(30)
        s.teams.delete(WEB)
        assert after(s, 120)[0] == ANSWERS["one"]
        s.teams.delete(*s.teams.apps)
