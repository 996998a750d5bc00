"""A hand-made CNAME leads a host to a CDN. The object needs the host, and takes the first step that it is given."""

import re
from collections.abc import Callable

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.runtime.events import NOTE_BYTES
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.faults import CDN, named
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    document,
    explain,
    gateway,
    list_problems,
    route,
    service,
)
from tests.kubectl_dns.shared.sources import beside
from tests.kubectl_dns.whole_zone.running import stranger
from tests.sources_controller import world as kinds

pytestmark = pytest.mark.slow
WWW, ORIGIN = "www.example.com", "origin.example.com"


def write_ingress(hosts: list[str], target: str = ADDRESS) -> Document:
    return document(kinds.INGRESSES, "app", {"rules": [{"host": host} for host in hosts]}, target=target)


def write_route(hosts: list[str]) -> Document:
    made = named(route(hosts[0]))
    made["spec"]["hostnames"] = hosts
    return made


def write_endpoint(hosts: list[str]) -> Document:
    entries = [{"dnsName": host, "recordType": "A", "targets": [ADDRESS]} for host in hosts]
    return document(kinds.DNS_ENDPOINTS, "app", {"endpoints": entries})


def write_traefik_route(hosts: list[str]) -> Document:
    return document(beside.TRAEFIK[0], "app", {"routes": [{"match": f"Host(`{h}`)"} for h in hosts]}, target=ADDRESS)


def write_istio_gateway(hosts: list[str]) -> Document:
    return document(beside.ISTIO_GATEWAYS, "app", {"servers": [{"hosts": hosts}]}, target=ADDRESS)


Write = Callable[[list[str]], Document]
KINDS: dict[str, tuple[str, Write]] = {
    "Ingress": ("ingress", write_ingress),
    "Ingress with a CNAME": ("ingress", lambda hosts: write_ingress(hosts, "lb.example.net")),
    "HTTPRoute": ("gateway-httproute", write_route),
    "Service": ("service", lambda hosts: named(service(",".join(hosts)))),
    "DNSEndpoint": ("crd", write_endpoint),
    "IngressRoute": ("traefik-proxy", write_traefik_route),
    "Istio's Gateway": ("istio-gateway", write_istio_gateway),
}


def take_step(step: str, write: Write) -> list[Document]:
    """Return the manifests to apply, in the order of the step."""
    annotations = dict(re.findall(r"annotation (\S+)=([\w-]+)", step))
    if step.startswith("remove"):
        return [write([ORIGIN])]
    if step.startswith("serve it from a separate object"):
        separate = named(write([WWW]), "cdn")
        separate["metadata"]["annotations"] |= annotations
        return [separate, write([ORIGIN])]
    versions = []
    edits = {}
    for key, value in re.findall(r"(\S+/[\w-]+)=?([\w-]*)", step):
        edits[key] = value or ORIGIN
        versions.append(write([WWW, ORIGIN]))
        versions[-1]["metadata"]["annotations"] |= edits
    return versions


@pytest.mark.parametrize(("flag", "write"), KINDS.values(), ids=KINDS)
def test_the_first_step_keeps_the_cdn_and_ends_the_alarm(
    flag: str, write: Write, install: Callable[..., Installation]
) -> None:
    cluster = install(stranger("www", "CNAME", f"{CDN}."))
    cluster.run_sources([flag])
    cluster.add_pipeline()
    stored = write([WWW, ORIGIN])
    cluster.put(gateway(ADDRESS), stored)
    typed = f"{beside.resource_of(stored).plural}.{beside.resource_of(stored).group}".rstrip(".") + "/app"
    origin = cluster.answer(ORIGIN)

    own = [event for event in cluster.events if event.regarding.kind == stored["kind"]]
    (warning,) = {event.note for event in own if event.type == "Warning"}
    (step,) = re.findall(r"leave this host out: (.+?)\. ", warning)
    assert warning.index(step) < warning.index("Route 53")
    assert len(warning) < NOTE_BYTES
    for cluster.tenant in ("", TEAM):
        assert step in called("wait", typed, f"--namespace={TEAM}", "--timeout=0s").err
        assert step in explain(typed).out.split("Who can act")[1]
        assert step in list_problems()["problems"][0]["nextStep"]

    for version in take_step(step, write):
        cluster.put(version)
        cluster.run(seconds=400)
        assert cluster.answer(ORIGIN) == origin

    assert origin
    assert (cluster.answer(WWW), cluster.answer(ORIGIN)) == ([CDN], origin)
    assert called("wait", typed, f"--namespace={TEAM}", "--timeout=0s").status == 0
    assert (explain(typed).status, list_problems()["problems"]) == (0, [])
