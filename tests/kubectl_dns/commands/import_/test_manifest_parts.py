"""For a part of a manifest that is missing or has the wrong type, `import` and `plan` name the file and the object."""

import copy
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import RECORD_SET, ZONE
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.sources.beside import Beside, ingress, manifest
from tests.sources_controller.world import DNS_ENDPOINTS, SERVICES

ABSENT = object()
ENTRY = {"dnsName": "www.example.com", "recordType": "A", "targets": ["192.0.2.1"]}
ENDPOINT = manifest(DNS_ENDPOINTS, "web", {"endpoints": [ENTRY]})
SERVICE = manifest(SERVICES, "db", {"type": "LoadBalancer"})
WRONG = (5, True, ["x"])
MISSING = (ABSENT, None)


def spoil(document: Document, path: str, value: object) -> Document:
    spoiled = copy.deepcopy(document)
    *parents, field = path.split(".")
    parent = spoiled
    for name in parents:
        parent = parent[name]
    parent[field] = value
    if value is ABSENT:
        del parent[field]
    return spoiled


def write(file: Path, *documents: Document) -> Path:
    file.write_text(yaml.safe_dump_all(documents))
    return file


@pytest.mark.parametrize(
    ("document", "path", "values", "title"),
    [
        (RECORD_SET, "metadata", (*MISSING, *WRONG), "record 1"),
        (RECORD_SET, "spec", (*MISSING, *WRONG), "record 1 (RecordSet www)"),
        (RECORD_SET, "spec.zoneRef", WRONG, "record 1 (RecordSet www)"),
        (RECORD_SET, "spec.name", (*MISSING, *WRONG), "record 1 (RecordSet www)"),
        (RECORD_SET, "spec.type", (*MISSING, *WRONG), "record 1 (RecordSet www)"),
        (RECORD_SET, "spec.options", WRONG, "record 1 (RecordSet www)"),
        (ZONE, "metadata", (*MISSING, *WRONG), "Zone number 1"),
        (ZONE, "spec", (*MISSING, *WRONG), "Zone example-com"),
        (ZONE, "spec.domainName", (*MISSING, *WRONG), "Zone example-com"),
        (ZONE, "spec.adoption", WRONG, "Zone example-com"),
        (ZONE, "status", WRONG, "Zone example-com"),
        (ENDPOINT, "metadata", WRONG, "DNSEndpoint number 1"),
        (ENDPOINT, "metadata.annotations", WRONG, "DNSEndpoint web"),
        (ENDPOINT, "spec", WRONG, "DNSEndpoint web"),
        (ENDPOINT, "spec.endpoints", (5, "x", {"x": 1}), "DNSEndpoint web"),
    ],
)
def test_import_names_the_part(
    tmp_path: Path, document: Document, path: str, values: tuple[object, ...], title: str
) -> None:
    other = RECORD_SET if document is ZONE else ZONE
    for value in values:
        file = write(tmp_path / "in.yaml", spoil(document, path, value), other)

        ended = called("import", "--zone=dns/z", file)

        fault = "no" if value in MISSING else "a"
        assert (ended.status, ended.out) == (2, "")
        assert ended.err.startswith(f"error: {file}: {title} has {fault} `{path}`")


@pytest.mark.parametrize(
    ("document", "path", "values", "said"),
    [
        (SERVICE, "apiVersion", (*MISSING, *WRONG), "apiVersion: is required"),
        (ingress("www.example.com"), "metadata", (*MISSING, *WRONG), "metadata.name: is required"),
        (ingress("www.example.com"), "metadata.name", MISSING, "metadata.name: is required"),
    ],
)
def test_plan_refuses_a_source_object_without_its_head(
    monkeypatch: pytest.MonkeyPatch,
    tmp_path: Path,
    *,
    document: Document,
    path: str,
    values: tuple[object, ...],
    said: str,
) -> None:
    Beside(monkeypatch)
    for value in values:
        file = write(tmp_path / "in.yaml", spoil(document, path, value))

        ended = called("plan", "--namespace=apps", "--filename", file)

        assert ended.status == 1
        assert all(part in ended.out for part in (said, document["kind"], str(file))), ended.out
