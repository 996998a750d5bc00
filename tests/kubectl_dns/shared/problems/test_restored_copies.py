"""A namespace is restored under another name, with the RecordSet that the sources made in the old one."""

import json
from collections.abc import AsyncIterator

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.problems import STRAY_COPY
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import MANAGED_BY_LABEL
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.sources.beside import TARGET, TEAM, Beside, ingress
from tests.sources_controller.world import INGRESSES

HOST = "cart.example.com"
COPY = "apps-copy"


def in_copy(document: Document) -> Document:
    kept = {name: value for name, value in document["metadata"].items() if name not in {"uid", "resourceVersion"}}
    return document | {"metadata": kept | {"namespace": COPY}}


@pytest.fixture
async def cluster(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Beside]:
    """Only the copy is left, and it is live."""
    made = Beside(monkeypatch)
    await made.apply(ingress(HOST, TARGET))
    (original,) = made.world.record_sets()
    made.world.put(RECORD_SETS, in_copy(original))
    await made.api.delete(INGRESSES, ObjectKey(TEAM, "cart"))
    await made.apply()
    yield made
    await made.world.stop()


def read_copy(cluster: Beside) -> Document:
    (copy,) = cluster.world.record_sets()
    assert copy["metadata"]["namespace"] == COPY
    return copy


def list_problems() -> list[Document]:
    return json.loads(called("records", "--problems", "--all-namespaces", "--output=json").out)["problems"]


@pytest.mark.parametrize("reason", ["Accepted", "RecordSetConflict"])
async def test_the_copy_stays_and_is_a_problem_with_a_next_step(cluster: Beside, reason: str) -> None:
    copy = read_copy(cluster)
    copy["status"]["conditions"][0] |= {"reason": reason, "status": str(reason == "Accepted")}
    cluster.api.seed(RECORD_SETS, copy)
    deletion = f"kubectl delete rset {copy['metadata']['name']} --namespace {COPY}"

    (problem,) = list_problems()
    explained = called("explain", HOST, "--no-dns", f"--namespace={COPY}")

    assert (problem["reason"], problem["object"]["kind"]) == (STRAY_COPY, "RecordSet")
    assert "copied or restored from another namespace" in problem["message"]
    assert problem["nextStep"].endswith(deletion)
    assert deletion in called("records", "--problems", f"--namespace={COPY}").err
    assert deletion in " ".join(explained.out.split())
    assert "Ingress" not in explained.out + explained.err
    assert "1 needs attention" in called("check", "--no-dns", f"--namespace={COPY}").out


async def test_without_the_label_it_stays_and_is_no_problem(cluster: Beside) -> None:
    key = ObjectKey(COPY, read_copy(cluster)["metadata"]["name"])

    await cluster.api.merge_patch(RECORD_SETS, key, {"metadata": {"labels": {MANAGED_BY_LABEL: None}}})
    await cluster.apply()

    assert "deletionTimestamp" not in read_copy(cluster)["metadata"]
    assert list_problems() == []


async def test_an_object_that_asks_for_the_name_makes_the_copy_its_own(cluster: Beside) -> None:
    await cluster.apply(in_copy(ingress(HOST, {"target": "192.0.2.2"})))

    assert read_copy(cluster)["spec"]["a"] == {"addresses": ["192.0.2.2"]}
    assert list_problems() == []
