"""A few questions get narrow requests, and many get one list. The answers are the same either way."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.client.kind_reader import KindReader
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.namespace_cluster import KINDS, ManyNamespaces

TEAMS = [f"team-{number}" for number in range(11)]
Open = Callable[..., tuple[ManyNamespaces, KindReader]]


@pytest.fixture
def open_reader() -> Iterator[Open]:
    def opened(resource: str, readable: list[str] | None = None) -> tuple[ManyNamespaces, KindReader]:
        server = ManyNamespaces(len(TEAMS), readable)
        stack.enter_context(server.serving())
        return server, KindReader(Cluster(Path("none")), resource, KINDS[resource].api_version)

    with ExitStack() as stack:
        yield opened


def list_names(documents: list[Document]) -> list[str]:
    return [f"{document['metadata']['namespace']}/{document['metadata']['name']}" for document in documents]


@pytest.mark.parametrize(("namespaces", "requests"), [(1, 1), (3, 3), (4, 4), (11, 4)])
def test_the_fourth_namespace_is_the_last_request(open_reader: Open, namespaces: int, requests: int) -> None:
    server, reader = open_reader("zonegrants")

    for team in TEAMS[:namespaces] * 2:
        assert list_names(reader.list_namespace(team)) == [f"{team}/dns.example.com"]
    assert server.requests.total() == requests


def test_many_objects_are_found_in_one_list(open_reader: Open) -> None:
    server, reader = open_reader("gateways")

    for team in TEAMS:
        assert reader.find(ObjectKey(team, "own"))["metadata"]["namespace"] == team
        assert reader.find(ObjectKey(team, "missing")) is None
    assert reader.list_namespace("empty") == []
    assert server.requests.total() == 4


def test_a_label_selects_only_in_its_namespace(open_reader: Open) -> None:
    server, reader = open_reader("zoneinventories")

    found = []
    for team in TEAMS:
        for domain in ("team-0.example", "team-10.example"):
            found += reader.list_labelled(team, "dns.appthrust.io/inventory-of", domain)
    assert list_names(found) == ["team-0/team-0.example", "team-10/team-10.example"]
    assert server.requests.total() == 4


def test_a_tenant_is_refused_all_namespaces_once_and_reads_its_own(open_reader: Open) -> None:
    server, reader = open_reader("zonegrants", TEAMS[:10])

    for team in TEAMS[:10]:
        assert list_names(reader.list_namespace(team)) == [f"{team}/dns.example.com"]
    for _ in range(2):
        with pytest.raises(RequestError, match="forbidden"):
            reader.list_namespace(TEAMS[10])
    assert server.requests.total() == 12


@pytest.mark.parametrize("resource", ["pods", "configmaps", "secrets", "recordsets"])
def test_huge_kinds_are_read_only_as_far_as_they_are_asked_for(open_reader: Open, resource: str) -> None:
    server, reader = open_reader(resource)

    for team in TEAMS:
        assert reader.find(ObjectKey(team, "web")) is None
    assert server.requests.total() == 11
