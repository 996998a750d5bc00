"""Without a cluster, the pipelines in the files decide what becomes of the source objects beside them."""

import json
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called

HOST = "app.example.com"
ZONE = {
    "apiVersion": "dns.appthrust.io/v1alpha1",
    "kind": "Zone",
    "metadata": {"namespace": "dns", "name": "public", "labels": {"use": "web"}},
    "spec": {
        "domainName": "example.com",
        "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
        "zoneClassRef": {"name": "public"},
        "allowedRecordSets": [
            {
                "namespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": "team-a"}}},
                "records": [{"name": {"pattern": "app"}, "types": ["A"]}],
            }
        ],
    },
}
OTHER_ZONE = changed(ZONE, metadata__name="other", spec__domainName="example.org")
INGRESS = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "Ingress",
    "metadata": {
        "namespace": "team-a",
        "name": "app",
        "labels": {"tier": "web"},
        "annotations": {"external-dns.kubernetes.io/target": "192.0.2.80"},
    },
    "spec": {"ingressClassName": "internal", "rules": [{"host": HOST}]},
}


def pipeline(name: str = "main", **spec: object) -> Document:
    return {
        "apiVersion": "externaldns.k8s.io/v1alpha1",
        "kind": "ClusterDNSProvider",
        "metadata": {"name": name},
        "spec": {"type": "dns-api", "zones": {"refs": [{"namespace": "dns", "name": "public"}]}, **spec},
    }


def plan(folder: Path, new: list[Document], old: list[Document] | None = None) -> list[Document]:
    """Return the accepted changes of the Ingress. A host without a record has a line too, which says why."""
    (folder / "new.yaml").write_text(yaml.safe_dump_all(new))
    (folder / "old.yaml").write_text(yaml.safe_dump_all(old or []))
    options = ["--old", folder / "old.yaml"] if old else []
    ended = called("plan", "--offline", "-f", folder / "new.yaml", *options, "--output=json")
    changes = json.loads(ended.out)["changes"]
    lines = [change for change in changes if change["kind"] == "Ingress"]
    assert lines
    return [line for line in lines if line["verdict"] == "accepted" and "leaves this host" not in str(line["notes"])]


def list_actions(changes: list[Document]) -> list[str]:
    return [change["action"] for change in changes]


FILTERS = {
    "ingressClassNames": (["internal"], ["public"]),
    "sources": (["ingress"], ["service"]),
    "namespaces": (["team-a"], ["team-b"]),
    "labelFilter": ("tier=web", "tier=db"),
    "annotationFilter": ("!skip", "publish=yes"),
    "domainFilter": ({"include": ["example.com"]}, {"exclude": [HOST]}),
    "managedRecordTypes": (["A"], ["TXT"]),
    "targetNetFilter": ({"include": ["192.0.2.0/24"]}, {"exclude": ["192.0.2.0/24"]}),
}


@pytest.mark.parametrize("zones", [[ZONE], []], ids=["with its Zone", "without"])
@pytest.mark.parametrize("field", FILTERS)
def test_a_filter_decides_whether_an_object_gets_a_record(field: str, zones: list[Document], tmp_path: Path) -> None:
    takes, leaves = FILTERS[field]

    assert list_actions(plan(tmp_path, [*zones, pipeline(**{field: takes}), INGRESS])) == ["create"]
    assert plan(tmp_path, [*zones, pipeline(**{field: leaves}), INGRESS]) == []


def test_a_pipeline_publishes_only_into_the_zones_that_it_names(tmp_path: Path) -> None:
    elsewhere = pipeline(zones={"refs": [{"namespace": "dns", "name": "other"}]})
    selecting = pipeline(zones={"selector": {"matchLabels": {"use": "web"}}})

    assert plan(tmp_path, [ZONE, OTHER_ZONE, elsewhere, INGRESS]) == []
    assert list_actions(plan(tmp_path, [ZONE, OTHER_ZONE, selecting, INGRESS])) == ["create"]


def test_one_pipeline_of_several_is_enough(tmp_path: Path) -> None:
    pipelines = [pipeline(ingressClassNames=["public"]), pipeline("inside", ingressClassNames=["internal"])]
    assert list_actions(plan(tmp_path, [ZONE, *pipelines, INGRESS])) == ["create"]


def test_the_pipeline_of_one_namespace_says_nothing_about_another(tmp_path: Path) -> None:
    theirs = changed(pipeline(ingressClassNames=["public"]), kind="DNSProvider", metadata__namespace="team-b")
    ours = changed(theirs, metadata__namespace="team-a")

    assert list_actions(plan(tmp_path, [ZONE, theirs, INGRESS])) == ["create"]
    assert plan(tmp_path, [ZONE, ours, INGRESS]) == []


def test_a_narrower_filter_deletes_the_record(tmp_path: Path) -> None:
    old = [ZONE, pipeline(), INGRESS]

    assert list_actions(plan(tmp_path, [ZONE, pipeline(ingressClassNames=["public"]), INGRESS], old)) == ["delete"]
    assert "delete" not in list_actions(plan(tmp_path, old, [ZONE, INGRESS]))
