"""The sources follow a CRD that comes and goes, and one whose conversion webhook is down."""

import asyncio
import uuid
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from e2e.kube import Kube
from e2e.polling import eventually
from e2e.stack import installation
from e2e.toolchain.ports import free_ports
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.settings import RuntimeSettings
from sources_controller.assembly import add_sources
from sources_controller.settings import SourcesSettings
from tests.apiserver import definitions
from tests.apiserver.manifests import API, Document
from tests.series import list_series

GROUP = "traefik.io"
NAME = f"ingressroutes.{GROUP}"
DEFINITION = "apiextensions.k8s.io/v1", "CustomResourceDefinition"
PIPELINE = "externaldns.k8s.io/v1alpha1", "DNSProvider"
TARGET = "external-dns.kubernetes.io/target"


def define(served: str, stored: str, **more: object) -> Document:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [
        {"name": name, "served": name == served, "storage": name == served, "schema": schema}
        for name in sorted({served, stored})
    ]
    names = {"kind": "IngressRoute", "plural": "ingressroutes"}
    spec = {"group": GROUP, "names": names, "scope": "Namespaced", "versions": versions, **more}
    return {"apiVersion": DEFINITION[0], "kind": DEFINITION[1], "metadata": {"name": NAME}, "spec": spec}


def put(kube: Kube, namespace: str, kind: tuple[str, str], spec: Document, target: str = "") -> None:
    metadata = {"namespace": namespace, "name": "main", "annotations": {TARGET: target} if target else {}}
    kube.apply({"apiVersion": kind[0], "kind": kind[1], "metadata": metadata, "spec": spec})


def put_route(kube: Kube, namespace: str) -> None:
    spec = {"routes": [{"match": f"Host(`route.{namespace}.example.com`)"}]}
    put(kube, namespace, (f"{GROUP}/v1alpha1", "IngressRoute"), spec, "192.0.2.1")


def put_ingress(kube: Kube, namespace: str, target: str) -> None:
    spec = {"rules": [{"host": f"www.{namespace}.example.com"}]}
    put(kube, namespace, ("networking.k8s.io/v1", "Ingress"), spec, target)


def list_records(kube: Kube, namespace: str) -> set[str]:
    return {f"{found['spec']['name']} {found['spec']['type']}" for found in kube.list(API, "RecordSet", namespace)}


async def wait_for[T](read: Callable[[], T], wanted: T) -> None:
    await asyncio.to_thread(eventually, read, lambda found: found == wanted, what=str(wanted))


@pytest.fixture(scope="module")
def installed(kube: Kube) -> None:
    definitions.install(kube, ())


@pytest.fixture
def namespace(kube: Kube, installed: None) -> str:
    """A namespace with a Zone and a pipeline for it."""
    del installed
    name = f"kinds-{uuid.uuid4().hex[:8]}"
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    provider = {"name": "route53.dns.appthrust.io", "version": "v1alpha1"}
    zone = {"domainName": f"{name}.example.com", "zoneClassRef": {"name": "public"}, "provider": provider}
    put(kube, name, (API, "Zone"), zone)
    put(kube, name, PIPELINE, {"type": "aws", "zones": {"refs": [{"name": "main"}]}})
    return name


@asynccontextmanager
async def run_sources(kubeconfig: Path) -> AsyncIterator[Manager]:
    client = KubernetesClient(await connect(str(kubeconfig)), field_manager="dnsapi-sources")
    settings = RuntimeSettings(health_host="127.0.0.1", health_port=0, leader_elect=False)
    manager = Manager("dnsapi-sources", client, settings)
    add_sources(manager, SourcesSettings(source=("ingress", "traefik-proxy")))
    running = asyncio.create_task(manager.run())
    try:
        yield manager
    finally:
        manager.stop()
        await running
        await client.close()


async def test_a_deleted_crd_leaves_its_records_but_no_series_or_cache(
    kube: Kube, kubeconfig: Path, namespace: str
) -> None:
    async with run_sources(kubeconfig) as manager:
        installation.definitions(kube, [define("v1alpha1", "v1alpha1")])
        put_route(kube, namespace)
        await wait_for(lambda: list_records(kube, namespace), {"route A"})
        assert "dnsapi_informer_last_event_age_seconds" in list_series(manager.metrics.registry, "ingressroutes")

        kube.delete(*DEFINITION, "", NAME)
        await wait_for(lambda: list_series(manager.metrics.registry, "ingressroutes"), set())
        await wait_for(lambda: NAME in {found["metadata"]["name"] for found in kube.list(*DEFINITION)}, wanted=False)

        assert "ingressroutes" not in {cache.name for cache in manager.cache_views()}
        put_ingress(kube, namespace, "192.0.2.2")
        await wait_for(lambda: list_records(kube, namespace), {"route A", "www A"})


async def test_a_type_changes_while_a_conversion_webhook_is_down(kube: Kube, kubeconfig: Path, namespace: str) -> None:
    installation.definitions(kube, [define("v1alpha1", "v1alpha1")])
    put_route(kube, namespace)
    put_ingress(kube, namespace, "192.0.2.2")
    async with run_sources(kubeconfig):
        await wait_for(lambda: list_records(kube, namespace), {"route A", "www A"})

    (closed_port,) = free_ports(1)
    webhook = {"conversionReviewVersions": ["v1"], "clientConfig": {"url": f"https://127.0.0.1:{closed_port}/convert"}}
    kube.apply(define("v1", "v1alpha1", conversion={"strategy": "Webhook", "webhook": webhook}))
    try:
        async with run_sources(kubeconfig):
            put_ingress(kube, namespace, "lb.example.net")
            await wait_for(lambda: list_records(kube, namespace), {"route A", "www CNAME"})

            def read_status() -> tuple[str, list[str] | None]:
                status = kube.get(*PIPELINE, namespace, "main")["status"]
                return status["conditions"][0]["status"], status.get("unlistedKinds")

            await wait_for(read_status, ("True", [f"IngressRoute.{GROUP}"]))
            kube.apply(define("v1", "v1alpha1", conversion={"strategy": "None"}))
            await wait_for(read_status, ("True", None))
    finally:
        kube.apply(define("v1", "v1alpha1", conversion={"strategy": "None"}))
        kube.delete(*DEFINITION, "", NAME)
