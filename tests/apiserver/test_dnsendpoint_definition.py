"""The chart's CRD of DNSEndpoint with a real Helm: it is created once, and never changed or deleted."""

import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.stack import installation
from e2e.toolchain.helm import find_helm
from tests.apiserver.definitions import CRD, THEIRS

CHART = str(Path(__file__).parents[2] / "charts/dnsapi/charts/sources")
ON, OFF = "--set=dnsEndpoints.enabled=true", "--set=dnsEndpoints.enabled=false"
Helm = Callable[..., str]


@pytest.fixture
def helm(kube: Kube, kubeconfig: Path) -> Iterator[Helm]:
    def run(verb: str, *arguments: str) -> str:
        command = [str(find_helm()), verb, "short", *arguments, f"--kubeconfig={kubeconfig}", "--namespace=default"]
        done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — helm
        assert done.returncode == 0, done.stderr
        return done.stdout

    def remove() -> None:
        kube.delete(*CRD)
        eventually(lambda: kube.find(*CRD) is None, what="the end of the CRD")

    remove()
    yield run
    run("uninstall", "--ignore-not-found")
    remove()


def written(kube: Kube) -> tuple[object, ...]:
    found = kube.get(*CRD)
    return found["spec"], *map(found["metadata"].get, ("uid", "annotations", "labels", "deletionTimestamp"))


def test_our_definition_keeps_any_entry_and_outlives_the_value_and_the_release(kube: Kube, helm: Helm) -> None:
    helm("install", CHART)
    assert kube.find(*CRD) is None
    helm("upgrade", CHART, ON)
    ours = written(kube)
    entries = [{"dnsName": 5, "targets": "192.0.2.1", "recordTTL": "1m", "labels": {"a": "b"}}, "www", None]
    endpoint = {"apiVersion": "externaldns.k8s.io/v1alpha1", "kind": "DNSEndpoint", "spec": {"endpoints": entries}}
    eventually(lambda: "Established" in str(kube.get(*CRD)["status"]), what="the CRD")
    stored = kube.apply(endpoint | {"metadata": {"namespace": "default", "name": "any"}})
    assert stored["spec"] == endpoint["spec"]

    for step in (("upgrade", CHART, OFF), ("rollback", "2"), ("uninstall",), ("install", CHART, ON)):
        helm(*step)
        assert written(kube) == ours, step
    assert "app.kubernetes.io/part-of" not in kube.get(*CRD)["metadata"].get("labels", {})


def test_the_definition_of_somebody_else_is_never_taken_over(kube: Kube, helm: Helm) -> None:
    installation.definitions(kube, [THEIRS])
    theirs = written(kube)

    for step in (("install", CHART, ON, "--take-ownership"), ("upgrade", CHART, ON, "--take-ownership")):
        helm(*step)
        assert written(kube) == theirs, step


def test_a_definition_that_replaces_ours_stays(kube: Kube, helm: Helm) -> None:
    helm("install", CHART, ON)
    eventually(lambda: "Established" in str(kube.get(*CRD)["status"]), what="the CRD")
    version = {"resourceVersion": kube.get(*CRD)["metadata"]["resourceVersion"]}
    path = f"/apis/{CRD[0]}/customresourcedefinitions/{CRD[3]}"
    kube.request("PUT", path, THEIRS | {"metadata": THEIRS["metadata"] | version})
    theirs = written(kube)

    for step in (("upgrade", CHART, ON), ("rollback", "1"), ("uninstall",)):
        helm(*step)
        assert written(kube) == theirs, step


def test_argo_cd_gets_a_definition_that_it_never_prunes_and_only_while_the_cluster_has_none(helm: Helm) -> None:
    def definitions(*arguments: str) -> list[Document]:
        return [one for one in load_documents(helm("template", CHART, ON, *arguments)) if one["kind"] == CRD[1]]

    (first,) = definitions("--api-versions=externaldns.k8s.io/v1alpha1/DNSProvider")

    assert "helm.sh/hook" not in first["metadata"]["annotations"]
    assert first["metadata"]["annotations"]["argocd.argoproj.io/sync-options"] == "Prune=false,Delete=false"
    assert definitions("--api-versions=externaldns.k8s.io/v1alpha1/DNSEndpoint") == []
