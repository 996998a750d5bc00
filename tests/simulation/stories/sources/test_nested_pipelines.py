"""Stories in which a Zone and its child each have a pipeline, as `kubectl dns init` writes them."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.simulation.sources.manifests import HOME
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, NEW, OLD, WEB
from tests.simulation.world.records import DOMAIN

HOST = "www.sub"
CHILD = f"sub.{DOMAIN}"
COMPARED = 700
"""Seconds after which a Zone has seen a stranger's change."""


def start(*, delegated: bool) -> SourcesSimulation:
    s = SourcesSimulation("route53", pipeline="cluster")
    s.stranger.create_child()
    s.pipeline.apply(zones={"refs": [{"namespace": HOME, "name": DOMAIN}]}, sources=["ingress"])
    spec = {"type": "aws", "policy": "sync", "sources": ["ingress"], "domainFilter": {"exclude": []}}
    spec["zones"] = {"refs": [{"namespace": HOME, "name": CHILD}]}
    s.world.put(CLUSTER_DNS_PROVIDERS, ObjectKey("", "child"), {"spec": spec})
    if delegated:
        s.stranger.delegate_child()
    s.pipeline.add_zones()
    s.time.wait(60)
    return s


def list_zones(s: SourcesSimulation) -> list[str]:
    """Return the Zone of each RecordSet."""
    return sorted(
        s.world.api.read(RECORD_SETS, key)["spec"]["zoneRef"]["name"] for key in s.world.api.keys(RECORD_SETS)
    )


def read_parent(s: SourcesSimulation) -> list[str]:
    return sorted(record.value for record in s.world.zone.records.values() if record.key.name == f"{HOST}.{DOMAIN}")


def test_a_delegated_name_is_published_only_in_the_child() -> None:
    s = start(delegated=True)
    s.teams.apply(WEB, hosts=HOST)
    s.time.wait(60)
    assert (s.answer(HOST), list_zones(s), read_parent(s)) == (OLD, [CHILD], [])
    s.time.close()


def test_the_parents_record_answers_without_a_delegation_and_goes_on_following_its_object() -> None:
    s = start(delegated=False)
    s.teams.apply(WEB, hosts=HOST)
    s.time.wait(60)
    s.world.judge.check_end()
    assert s.answer(HOST) == read_parent(s) == OLD

    s.stranger.delegate_child()
    s.time.wait(COMPARED)
    for balancer, answer in (("two", NEW), ("host", ANSWERS["host"])):
        s.teams.apply(WEB, balancer=balancer)
        s.time.wait(90)
        assert s.answer(HOST) == read_parent(s) == answer

    s.teams.delete(WEB)
    s.time.wait(90)
    assert (list_zones(s), read_parent(s)) == ([], [])
    s.time.close()


def test_a_record_set_that_the_parent_refuses_goes_with_the_delegation() -> None:
    s = start(delegated=False)
    s.world.patch(ZONES, ObjectKey(HOME, DOMAIN), {"spec": {"allowedRecordSets": None}})
    s.teams.apply(WEB, hosts=HOST)
    s.time.wait(60)
    assert list_zones(s) == [DOMAIN, CHILD]

    s.stranger.delegate_child()
    s.time.wait(COMPARED)
    assert (s.answer(HOST), list_zones(s)) == (OLD, [CHILD])
    s.time.close()
