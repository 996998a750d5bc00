"""The parts of one answer share their reads."""

import pytest

from kubectl_dns.client.cluster import list_path
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.terminal.errors import RequestError
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.connection.stores import DictionaryStore
from tests.kubectl_dns.memory_cluster import PUBLIC


def test_a_list_is_requested_once_and_its_models_are_shared() -> None:
    server = Connection(DictionaryStore(PUBLIC))
    cluster = RememberingCluster(server)
    (first,) = reading.list_objects(cluster, Zone)
    with cluster.read_ahead(list_path("zones")):
        (second,) = reading.list_objects(cluster, Zone, exact=False)
    assert first is second
    assert (server.paths, server.wasted) == ([list_path("zones")], [])


def test_a_list_from_the_servers_cache_does_not_stand_in_for_an_exact_one() -> None:
    server = Connection(DictionaryStore(PUBLIC))
    cluster = RememberingCluster(server)
    cluster.list("zones", exact=False)
    cluster.list("zones")
    assert server.paths == [list_path("zones", exact=False), list_path("zones")]


@pytest.mark.parametrize(("status", "requests"), [(403, 1), (404, 1), (429, 2), (503, 2)])
def test_a_refusal_is_remembered_and_a_failure_is_not(status: int, requests: int) -> None:
    server = Connection(DictionaryStore(), faults=[Fault("zones", status, "no")])
    cluster = RememberingCluster(server)
    for _ in range(2):
        with pytest.raises(RequestError, match="no"):
            cluster.get("zones", "public", "dns")
    assert len(server.paths) == requests
