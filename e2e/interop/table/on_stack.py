"""Puts a table's objects on the local stack, starts the preview, and reads the provider's zone."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import groupby
from operator import itemgetter

import yaml

from e2e.interop.table import records
from e2e.interop.table.builtin_kinds import NAMESPACE, OTHER_NAMESPACE
from e2e.interop.table.custom_kinds import OPENSHIFT, TRAEFIK
from e2e.interop.table.rows import INGRESS_ROUTES
from e2e.kube import MERGE, Document, Kube, load_documents
from e2e.stack import Stack, charts, installation
from e2e.stack.services import replaced
from e2e.stack.sources import sources
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS
from e2e.switch.providers import HOME
from e2e.switch.reader import Reader
from e2e.switch.zones import CloudflareZone, Route53Zone
from e2e.toolchain import gateway, istio


def install_kinds(kube: Kube) -> None:
    """Install the namespaces and the kinds of all rows. Only those of the Gateway API and Istio have a schema."""
    gateways = [one for file in gateway.definition_files() for one in load_documents(file.read_text())]
    for version in (version for one in gateways for version in one["spec"]["versions"]):
        version["served"] = True  # ExternalDNS reads TCPRoutes and UDPRoutes as v1alpha2
    others = [_definition(EXTERNAL_DNS, "DNSEndpoint"), _definition(OPENSHIFT, "Route")]
    others += [_definition(TRAEFIK, kind) for kind in INGRESS_ROUTES]
    kube.apply_all(map(manifests.namespace, (NAMESPACE, OTHER_NAMESPACE)))
    kube.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"namespace": NAMESPACE, "name": "default"}})
    installation.definitions(kube, [*gateways, *istio.definitions(), *others])


def _definition(api_version: str, kind: str) -> Document:
    (group, name), plural = api_version.split("/"), f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    version = {"name": name, "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}
    spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [version]}
    approval = {"api-approved.kubernetes.io": "unapproved, for a test"}  # groups below k8s.io need it
    body = {"metadata": {"name": f"{plural}.{group}", "annotations": approval}, "spec": spec}
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", **body}


@contextmanager
def created(kube: Kube, documents: list[Document]) -> Iterator[None]:
    """Have these objects, with their status, during the block."""
    paths = []
    try:
        for one in documents:
            metadata = kube.apply({key: value for key, value in one.items() if key != "status"})["metadata"]
            paths.append(kube.path(one["apiVersion"], one["kind"], metadata.get("namespace", ""), metadata["name"]))
            if "status" in one:
                kube.request("PATCH", f"{paths[-1]}/status", {"status": one["status"]}, content_type=MERGE)
        yield
    finally:
        for path in set(paths):
            kube.request("DELETE", f"{path}?gracePeriodSeconds=0")  # no kubelet ends the pods


@contextmanager
def previewing(stack: Stack, kube: Kube, reader: Reader) -> Iterator[None]:
    """Follow the migration page. The sources get the rights and flags that the chart makes of the printed values."""
    report = reader.follow("Translate the Deployment")
    values = yaml.safe_load((reader.folder / "migrate-values.yaml").read_text())
    chart = charts.render(charts.alone({"sources": values["sources"]}), reader.folder / "values.json")
    installation.rights(kube, chart.rights())
    flags = [one for one in chart.arguments("sources") if not one.startswith(("--health-", "--controllers"))]
    reader.run(*re.findall(r"^ *(kubectl get secret .*)$", report, re.MULTILINE))
    with sources(stack, reader.folder, *replaced(flags, {"--pipeline-namespace": HOME})):
        reader.follow("Start the preview")
        yield


def published(cluster: Cluster, zone: Route53Zone | CloudflareZone) -> list[records.Record]:
    """Return the records at the provider, without markers and the zone's own."""
    if isinstance(zone, Route53Zone):
        found = [records.of_route53(one, zone.id) for one in cluster.route53.listed(zone.id)]
    else:
        (listed,), key = (one["records"] for one in zone.emulator.zones()), itemgetter("name", "type")
        found = [records.of_cloudflare(list(some)) for _, some in groupby(sorted(listed, key=key), key)]
    own = [one for one in found if one.row == records.APEX and one.text.startswith(("$ NS", "$ SOA"))]
    return [one for one in found if one not in own and "heritage=external-dns" not in one.text]
