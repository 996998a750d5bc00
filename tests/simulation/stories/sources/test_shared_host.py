"""Two namespaces serve one host at one address, under a pipeline like that of `kubectl dns init`."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.simulation.sources.judge import ZoneLog
from tests.simulation.sources.manifests import HOME
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.zone import Write

OWNER, SECOND = "Ingress/team-a/web", "Ingress/team-b/web"
DEPARTURES = {
    "deleted": lambda s: s.teams.delete(OWNER),
    "edited": lambda s: s.teams.apply(OWNER, hosts="other"),
    "namespace": lambda s: s.teams.delete_namespace("team-a"),
    "namespace, records first": lambda s: s.teams.delete_namespace("team-a", records_first=True),
}
LOAD_BALANCERS = ["cdn", *(pytest.param(name, marks=pytest.mark.repetition) for name in ("one", "dual", "host", "elb"))]
"""Aliases of both families, an address, addresses of both families, a CNAME, and an alias of one family."""


@contextmanager
def shared(balancer: str = "one", *, protected: bool = False, pause: float = 60) -> Iterator[SourcesSimulation]:
    s = SourcesSimulation("route53", pipeline="cluster", protected=protected)
    try:
        zones = {"refs": [{"namespace": HOME, "name": DOMAIN}]}
        s.pipeline.apply(type="dns-api", zones=zones, config=None)
        s.time.wait(30)
        s.teams.apply(OWNER, balancer=balancer)
        s.time.wait(pause)
        s.teams.apply(SECOND, balancer=balancer)
        s.time.wait(90)
        yield s
    finally:
        s.time.close()


def read_statuses(s: SourcesSimulation, namespace: str) -> list[JsonObject]:
    found = [s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS) if key.namespace == namespace]
    return [record_set["status"] for record_set in found if record_set["spec"]["name"] == "www"]


def list_warnings(s: SourcesSimulation, namespace: str = "team-b") -> list[str]:
    return [warning["reason"] for status in read_statuses(s, namespace) for warning in status.get("warnings", ())]


def list_events(s: SourcesSimulation) -> list[tuple[str, str]]:
    on_ingresses = (event for event in s.world.events if event.regarding.kind == "Ingress")
    return [(event.type, event.reason) for event in on_ingresses if event.regarding.namespace == "team-b"]


@pytest.mark.parametrize("balancer", LOAD_BALANCERS)
@pytest.mark.parametrize("departure", DEPARTURES)
@pytest.mark.parametrize("protected", [False, True], ids=["unprotected", "protected"])
def test_the_second_namespace_follows_without_a_gap(balancer: str, departure: str, *, protected: bool) -> None:
    with shared(balancer, protected=protected) as s:
        records = set(s.world.zone.records.values())
        assert s.answer("www")
        writes = list[Write]()
        s.world.zone.logs[object()] = ZoneLog(writes.append)

        DEPARTURES[departure](s)
        s.time.wait(60)
        waiting = [status for status in read_statuses(s, "team-b") if status["conditions"][0]["status"] != "True"]
        assert list_warnings(s).count("SameValues") == len(waiting)
        s.time.wait(400)

        assert all(records <= set(write.after.values()) for write in writes)
        assert read_statuses(s, "team-a") == []
        reasons = {condition["reason"] for status in read_statuses(s, "team-b") for condition in status["conditions"]}
        assert (reasons, list_warnings(s)) == ({"Accepted", "Programmed"}, [])

        s.teams.apply(SECOND, balancer="last")
        s.time.wait(400)
        assert s.answer("www") == ["192.0.2.9"]


@pytest.mark.parametrize("pause", [60, 0.5], ids=["later", "together"])
def test_the_second_team_learns_that_there_is_nothing_to_do(pause: float) -> None:
    with shared(pause=pause) as s:
        assert (list_warnings(s), list_warnings(s, "team-a")) == (["SameValues"], [])
        assert list_events(s) == [("Normal", "RecordSetCreated"), ("Normal", "SameValues")]
        assert "refusedRecords" not in s.world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"))["status"]


@pytest.mark.parametrize("edited", [OWNER, SECOND])
def test_the_conflict_counts_for_as_long_as_the_addresses_differ(edited: str) -> None:
    with shared() as s:
        s.teams.apply(edited, balancer="two")
        s.time.wait(90)
        assert list_warnings(s) == []
        s.teams.apply(edited, balancer="one")
        s.time.wait(90)
        assert list_warnings(s) == ["SameValues"]


def test_the_same_values_do_not_count_while_the_provider_has_others() -> None:
    with shared() as s:
        s.stranger.write("put", "taken", "A")
        s.time.wait(700)
        for source in (OWNER, SECOND):
            s.teams.apply(source, hosts="www taken")
            s.time.wait(60)
        found = [s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS)]
        marked = [record_set["spec"]["name"] for record_set in found if record_set["status"].get("warnings")]
        assert (len(found), marked) == (4, ["www"])
