"""A cluster is rebuilt, and its load balancers have new addresses."""

import pytest

from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import NEW, OLD


def test_a_rebuilt_cluster_gets_its_names_back_and_leaves_a_strangers_alone() -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=True) as s:
        s.stranger.write("put", "taken", "A")
        s.teams.apply("Ingress/team-a/web", hosts="web taken")
        s.time.wait(60)
        s.operator.rebuild(zone_ids=False)
        assert s.answer("web") == OLD
        s.operator.finish()
        assert s.answer("web") == NEW


@pytest.mark.parametrize("host", ["web", "late"], ids=["edited", "created"])
def test_a_name_that_is_newer_than_the_backup_gets_its_new_address(host: str) -> None:
    with SourcesSimulation("route53", pipeline="managed") as s:
        s.teams.apply("Ingress/team-a/web", hosts="web", balancer="last")
        s.time.wait(60)
        s.operator.back_up()
        s.teams.apply(f"Ingress/team-a/{host}", hosts=host, balancer="one")
        s.time.wait(60)
        s.operator.rebuild()
        s.operator.read_list()
        s.operator.confirm()
        assert s.answer(host) == NEW


def test_a_record_that_changes_after_the_list_is_not_taken_over() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web", hosts="web")
        s.time.wait(60)
        s.operator.rebuild()
        s.operator.read_list()
        s.stranger.write("put", "web", "A")
        theirs = s.answer("web")
        s.operator.confirm()
        assert s.answer("web") == theirs
