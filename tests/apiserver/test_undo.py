"""The manifests of `kubectl dns undo` remove added fields under the real `kubectl apply`, however those were added."""

import json
import re
import shlex
import subprocess
from pathlib import Path

import pytest

from e2e.kube import Document, Kube
from e2e.stack.layout import ROOT
from e2e.toolchain.helm import find_helm
from libdnsapi.api.dns.history_pages import HISTORY_LABEL
from tests.apiserver.definitions import install
from tests.apiserver.manifests import API, changed
from tests.apiserver.program import needs_kubectl
from tests.core_controller.zoneunit.objects import allow
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.histories import OLD_ZONE, a, live, page, ref, write

CHECK = "0f1e2d3c-0000-4000-8000-123456789abc"
BEFORE = {
    "options": {
        "weight": 1,
        "alias": {"dnsName": "lb.example.net.", "hostedZoneID": "Z35SXDOTRQ7X7K", "evaluateTargetHealth": False},
    }
}
AFTER = a(2, weight=2, healthCheckID=CHECK)
PATCH = json.dumps({"spec": a(2, weight=2, healthCheckID=CHECK, alias=None)})
WAYS = ("apply", "patch", "server-side")


def kubectl(kube: Kube, *words: str, text: str = "") -> None:
    command = ["kubectl", *words, "--kubeconfig", str(kube.kubeconfig)]
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)  # noqa: S603 — our own words
    assert done.returncode == 0, done.stderr


def manifest(name: str, content: Document) -> str:
    made = live(content, name, spec__name=name, spec__setIdentifier="blue")
    return json.dumps(made | {"metadata": {"namespace": "team-a", "name": name}, "status": {}})


@pytest.fixture(scope="module", autouse=True)
def recorded(kube: Kube) -> None:
    needs_kubectl()
    install(kube, namespaces=("dns", "team-a"))
    entries = [
        write(1, BEFORE, AFTER, name=f"{way}.example.com", setIdentifier="blue", recordSet=ref(way, 2)) for way in WAYS
    ]
    entries.append(write(1, BEFORE, None, name="helm.example.com", setIdentifier="blue", recordSet=ref("helm")))
    history = changed(page(*entries), apiVersion=API, metadata__labels={HISTORY_LABEL: "public"})
    rule = allow(".*", "A") | {"namespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": "team-a"}}}}
    zone = changed(OLD_ZONE, spec__allowedRecordSets=[rule])
    kube.apply_all([{**zone, "metadata": {"namespace": "dns", "name": "public"}}, history])


def undone(kube: Kube, name: str, *options: str) -> int:
    """Undo as the command says, and return its exit status."""
    ended = called("undo", f"{name}.example.com", "--kubeconfig", kube.kubeconfig)
    kubectl(kube, "apply", *options, "-f", "-", text=ended.out)
    for line in ended.err.splitlines():
        if line.startswith("  kubectl patch") and not options:
            kubectl(kube, *shlex.split(line)[1:])
    assert kube.get(API, "RecordSet", "team-a", name)["spec"] == json.loads(manifest(name, BEFORE))["spec"]
    return ended.status


def test_an_edit_by_apply_is_undone(kube: Kube) -> None:
    for content in (BEFORE, AFTER):
        kubectl(kube, "apply", "-f", "-", text=manifest("apply", content))

    assert undone(kube, "apply") == 0


def test_an_edit_by_patch_is_undone_and_its_repetition_needs_a_patch(kube: Kube) -> None:
    kubectl(kube, "apply", "-f", "-", text=manifest("patch", BEFORE))
    for status in (0, 1):
        kubectl(kube, "patch", "rset", "patch", "--namespace=team-a", "--type=merge", "--patch", PATCH)

        assert undone(kube, "patch") == status


def test_an_edit_by_server_side_apply_is_undone_the_same_way(kube: Kube) -> None:
    options = ("--server-side", "--field-manager=gitops")
    for content in (BEFORE, AFTER):
        kubectl(kube, "apply", *options, "-f", "-", text=manifest("server-side", content))

    assert undone(kube, "server-side", *options) == 1


def test_helm_takes_a_rebuilt_record_set_back_with_the_manuals_flag(kube: Kube, tmp_path: Path) -> None:
    ended = called("undo", "helm.example.com", "--kubeconfig", kube.kubeconfig)
    kubectl(kube, "apply", "-f", "-", text=ended.out)
    manual = (ROOT / "docs/teams/help.md").read_text()
    ((flag, command),) = re.findall(r"add `(--\S+)` to your next `helm ([^`]+)`", manual)
    words = [*command.split(), "shop", tmp_path, flag, "--namespace=team-a", f"--kubeconfig={kube.kubeconfig}"]
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: shop, version: 1.0.0}")
    (tmp_path / "templates").mkdir()

    for weight, flags in ((1, []), (2, ["--force-conflicts"])):
        content = changed(BEFORE, options__weight=weight)
        (tmp_path / "templates" / "www.yaml").write_text(manifest("helm", content))
        subprocess.run([find_helm(), *words, *flags], check=True)  # noqa: S603 — our own words

        stored = kube.get(API, "RecordSet", "team-a", "helm")
        assert stored["metadata"]["annotations"]["meta.helm.sh/release-name"] == "shop"
        assert stored["spec"]["options"] == content["options"]
