"""What source objects ask for in vain is a problem, without any Event. What is not ours is none."""

import json
from collections.abc import AsyncIterator

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import findings
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.shared.sources.beside import TARGET, TEAM, TRAEFIK, Beside, ingress, manifest
from tests.sources_controller.world import DNS_ENDPOINTS, INGRESSES


def endpoint(name: str, type_: str, target: str) -> Document:
    return manifest(
        DNS_ENDPOINTS, name, {"endpoints": [{"dnsName": "a.example.com", "recordType": type_, "targets": [target]}]}
    )


def problems() -> list[tuple[str, str]]:
    listed = json.loads(called("records", "--problems", f"--namespace={TEAM}", "-ojson").out)
    return [(one["reason"], one["who"]) for one in listed["problems"]]


@pytest.fixture
async def cluster(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Beside]:
    made = Beside(monkeypatch)
    yield made
    if made.world.running:
        await made.world.stop()


CASES = {
    "a live name": ([ingress("a.example.com", TARGET)], ""),
    "no address": ([ingress("a.example.com")], "IngressWithoutAddress"),
    "a misspelt domain": ([ingress("a.exmaple.com", TARGET)], "NoPipeline"),
    "a bad entry": ([endpoint("web", "A", "192.0.2.300")], "InvalidTarget"),
    "a bad target": ([ingress("a.example.com", {"target": "192.0.2.300"})], "InvalidTarget"),
    "no target for Traefik": ([manifest(TRAEFIK[0], "a", {"routes": []}, {"hostname": "a.example.com"})], "NoTarget"),
    "two SPF policies": (
        [endpoint("one", "TXT", "v=spf1 include:example.net ~all"), endpoint("two", "TXT", "v=spf1 mx ~all")],
        "LikelyMistake",
    ),
    "another controller's": ([ingress("a.example.com", {"controller": "other"})], ""),
    "a foreign domain": ([ingress("a.customer.test")], ""),
}


@pytest.mark.parametrize(("objects", "reason"), CASES.values(), ids=CASES)
async def test_every_summary_has_the_same_problems(cluster: Beside, objects: list[Document], reason: str) -> None:
    await cluster.apply(*objects)

    for cluster.tenant in ("", TEAM):
        assert problems() == [(reason, "author")] * bool(reason)
        assert ("1 problem:" in called("zones", f"--namespace={TEAM}").err) == bool(reason)
        assert ("1 needs attention" in next(findings.records(cluster, TEAM)).message) == bool(reason)


async def test_an_object_without_an_address_is_no_problem_while_a_wildcard_answers(cluster: Beside) -> None:
    await cluster.apply(ingress("*.example.com", TARGET), ingress("a.example.com"))
    zone = next(one for one in cluster.served if one.kind == "Zone")
    cluster.world.put(zone, {"metadata": {"namespace": "dns", "name": "public"}, "status": {"unmanagedRecordSets": 0}})

    assert problems() == []


async def test_an_edit_that_stopped_sources_have_missed_is_a_problem_for_the_operator(cluster: Beside) -> None:
    await cluster.apply(endpoint("web", "A", "192.0.2.1"))
    await cluster.world.stop()

    cluster.world.put(DNS_ENDPOINTS, endpoint("web", "A", "192.0.2.2"))

    for cluster.tenant in ("", TEAM):
        assert problems() == [("RecordSetNotWritten", "operator")]


async def test_a_name_that_still_has_its_earlier_type_is_a_problem_and_not_live(cluster: Beside) -> None:
    await cluster.apply(ingress("a.example.com", TARGET))
    await cluster.world.stop()

    cluster.world.put(INGRESSES, ingress("a.example.com", {"target": "lb.example.org"}))

    explained = called("explain", "a.example.com", "--no-dns", f"--namespace={TEAM}")
    assert problems() == [("RecordSetNotWritten", "operator")]
    assert (explained.status, "still has earlier values" in explained.out) == (1, True)


async def test_check_says_nothing_good_of_record_sets_that_it_may_not_read(cluster: Beside) -> None:
    await cluster.apply(ingress("a.example.com", TARGET))
    cluster.tenant = "another"

    assert next(findings.records(cluster, TEAM)).result == "unknown"


async def test_a_list_of_all_namespaces_names_the_kinds_that_it_saw_in_only_one(cluster: Beside) -> None:
    await cluster.apply(ingress("a.example.com"))
    cluster.rights = [Right(but=["ingresses"]), Right("dns")]

    _, unseen = findings.records(cluster, "dns")

    assert unseen.message == "Not checked, because you may not list them in all namespaces: Ingress."
