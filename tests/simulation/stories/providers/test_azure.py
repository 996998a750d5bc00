"""Stories about Azure. The judge checks each; the assertions add what a user sees."""

from tests.simulation.helpers import answers
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.providers.changes import WWW, publish


def test_a_change_of_type_goes_on_when_azure_is_no_longer_busy() -> None:
    with Simulation("azure") as s:
        publish(s)
        s.azure.be_busy(9, status=429)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(20)
        assert answers(s, "www", "CNAME")


def test_the_old_record_comes_back_when_azure_is_no_longer_busy() -> None:
    with Simulation("azure") as s:
        publish(s)
        s.azure.refuse_successor()
        s.azure.be_busy(8, skip=1)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(60)
        assert (answers(s, "www", "A"), WWW in s.waiting) == (["192.0.1.1"], True)


def test_a_strangers_equal_record_for_which_azure_refuses_a_creation_stays_the_strangers() -> None:
    with SourcesSimulation("azure", pipeline="cluster") as s:
        s.time.wait(60)
        s.stranger.write_equal("www", "one")
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        s.teams.delete("Ingress/team-a/web")
        s.time.wait(60)
        assert s.answer("www") == ["192.0.2.1"]


def test_a_record_set_that_azure_has_emptied_is_repaired() -> None:
    with Simulation("azure") as s:
        publish(s)
        s.azure.empty("www", "A")
        assert not answers(s, "www", "A")
