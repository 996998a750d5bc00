"""Stories in which the hosted zone of a managed pipeline is created anew, or has a Zone already."""

from collections.abc import Iterator

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.simulation.sources.admins import Pipeline
from tests.simulation.sources.simulation import SourcesSimulation

WEB, OLD = "Ingress/team-a/web", "Ingress/team-a/old"
ONE, TWO = ["192.0.2.1"], ["192.0.2.2", "192.0.2.3"]
DISCOVERY = 700


@pytest.fixture
def s(request: pytest.FixtureRequest) -> Iterator[SourcesSimulation]:
    """The judge sees each write. The long end of a story is left to the random ones."""
    s = SourcesSimulation("route53", **{"pipeline": "managed"} | getattr(request, "param", {}))
    s.teams.apply(WEB)
    s.teams.apply(OLD, hosts="old")
    s.time.wait(60)
    yield s
    s.time.close()


def create_anew(s: SourcesSimulation) -> ObjectKey:
    """Return the Zone of the deleted hosted zone."""
    s.world.zone.delete(s.world.zone.now, None)
    s.world.zone.create()
    (key,) = s.world.api.keys(ZONES)
    return key


def adopt(s: SourcesSimulation, zone: ObjectKey, zone_id: str = "") -> None:
    s.world.patch(ZONES, zone, {"spec": {"adoption": {"hostedZoneId": zone_id or s.world.zone.id}}})
    s.time.wait(90)


def message(s: SourcesSimulation) -> str:
    (key,) = s.world.api.keys(CLUSTER_DNS_PROVIDERS)
    return s.world.api.read(CLUSTER_DNS_PROVIDERS, key)["status"]["conditions"][0]["message"]


def assert_one_zone_works(s: SourcesSimulation) -> None:
    s.teams.apply(WEB, balancer="two")
    s.teams.delete(OLD)
    s.time.wait(90)
    assert (s.answer("www"), s.answer("old"), message(s)) == (TWO, [], "publishes into 1 Zone")
    assert len(s.world.api.keys(ZONES)) == len(s.world.api.keys(RECORD_SETS)) == 1


@pytest.mark.parametrize("name", ["main", "renamed"])
def test_a_zone_that_gets_the_new_id_before_the_discovery_goes_on(s: SourcesSimulation, name: str) -> None:
    s.pipeline.rename(name)
    s.time.wait(60)
    for _ in range(2):
        zone = create_anew(s)
        s.teams.delete(OLD)
        s.time.wait(30)
        adopt(s, zone)
        assert (s.answer("www"), s.world.api.keys(ZONES)) == (ONE, [zone])
        s.time.wait(DISCOVERY)
    assert_one_zone_works(s)


def test_after_the_discovery_the_status_leads_to_the_end_of_the_old_zone(s: SourcesSimulation) -> None:
    zone = create_anew(s)
    s.teams.delete(OLD)
    s.time.wait(DISCOVERY)
    assert s.answer("www") == ONE
    assert f"put {s.world.zone.id} into spec.adoption of Zone {zone}" in message(s)
    adopt(s, zone)
    assert len(s.world.api.keys(RECORD_SETS)) == 1
    assert f"delete Zone {zone}" in message(s)
    s.world.delete(ZONES, zone)
    assert_one_zone_works(s)


@pytest.mark.parametrize("s", [{"policy": "upsert-only"}], indirect=True)
def test_a_name_without_an_object_does_not_get_into_the_new_zone_by_itself(s: SourcesSimulation) -> None:
    s.teams.delete(OLD)
    create_anew(s)
    s.time.wait(DISCOVERY)
    assert (s.answer("www"), s.answer("old")) == (ONE, [])


def test_another_id_is_taken_back_while_the_hosted_zone_exists(s: SourcesSimulation) -> None:
    adopt(s, *s.world.api.keys(ZONES), "ZMISTAKE")
    assert_one_zone_works(s)


@pytest.mark.parametrize("s", [{"pipeline": "cluster"}], indirect=True)
def test_a_pipeline_names_the_hand_written_zone_that_has_its_hosted_zone(s: SourcesSimulation) -> None:
    (zone,) = s.world.api.keys(ZONES)
    Pipeline(s.world, "managed", "sync")
    s.time.wait(60)
    assert f"already managed for Zone {zone}" in message(s)
    assert "name it in spec.zones" in message(s)
    s.pipeline.apply()
    s.time.wait(30)
    (spare,) = set(s.world.api.keys(ZONES)) - {zone}
    for key in s.world.api.keys(RECORD_SETS):
        if s.world.api.read(RECORD_SETS, key)["spec"]["zoneRef"]["name"] == spare.name:
            s.world.delete(RECORD_SETS, key)
    s.world.delete(ZONES, spare)
    assert_one_zone_works(s)
