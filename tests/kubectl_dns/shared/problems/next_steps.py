"""Problems, each with the next step that ends it."""

import json
import re
import shlex
from collections.abc import Callable
from dataclasses import dataclass, field

import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    CHART_SOURCES,
    NEIGHBOUR,
    TEAM,
    Installation,
    document,
    endpoint,
    gateway,
    ingress,
    route,
    service,
)
from tests.kubectl_dns.shared.sources.beside import TRAEFIK
from tests.kubectl_dns.whole_zone.running import ZONE, record_set

HOST = "app.example.com"
APP = ingress(HOST)
TRAEFIK_ROUTE = document(TRAEFIK[0], "app", {"routes": [{"match": f"Host(`{HOST}`)"}]}, target=ADDRESS)
OPTIONS_OF_THE_PROVIDER = "--provider route53 --zone-id Z1 --aws-account-id 123456789012"
Taker = Callable[[Installation, str], None]
ONLY_WWW = [
    {
        "namespaces": {"selector": {"matchLabels": {"team": "yes"}}},
        "records": [{"name": {"pattern": "www"}, "types": ["A"]}],
    }
]


def type_the_step(cluster: Installation, step: str) -> None:
    """Set the chart values that a step names, and run its command."""
    sources = [*cluster.sources]
    if "sources.enabled=true" in step:
        sources += [*CHART_SOURCES, *re.findall(r"with (\S+) in sources\.settings\.source", step)]
    if "sources.dnsEndpoints.enabled=true" in step:
        sources.append("crd")
    cluster.run_sources(sources)
    if command := re.search(r"`kubectl dns (init .+?)`", step):
        printed = called(*command[1].split(), *OPTIONS_OF_THE_PROVIDER.split()).out
        cluster.put(*(made for made in yaml.safe_load_all(printed) if made["kind"] == "ClusterDNSProvider"))
    if command := re.search(r"kubectl patch clusterdnsprovider (.+)", step):
        name, *_, patch = shlex.split(command[1])
        pipeline = cluster.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", name))
        for addition in json.loads(patch):
            _, part, list_name, _ = addition["path"].split("/")
            pipeline[part][list_name].append(addition["value"])
        cluster.put(pipeline)


def take_over(_: Installation, step: str) -> None:
    """Run the command of the step, and then the command that this one prints."""
    listed = called(*shlex.split(step.partition("kubectl dns ")[2]))
    called(*shlex.split(listed.err.partition("  kubectl dns ")[2].partition("\n")[0]))


def add_label(cluster: Installation, step: str) -> None:
    key, value = re.findall(r"the label (\S+)=(\w+)", step)[0]
    cluster.put(APP | {"metadata": APP["metadata"] | {"labels": {key: value}}})


def delete_record_set(cluster: Installation, step: str) -> None:
    namespace, name = re.findall(r"delete RecordSet (\S+)/(\S+)\.", step)[0]
    cluster.run(cluster.api.delete(RECORD_SETS, ObjectKey(namespace, name)))


def allow_name(cluster: Installation, step: str) -> None:
    type_, name = re.findall(r'to allow (\w+) at "(.+?)"', step)[0]
    rules = cluster.api.read(ZONES, ZONE)["spec"]["allowedRecordSets"]
    rules[0]["records"].append({"name": {"pattern": name}, "types": [type_]})
    cluster.run(cluster.api.merge_patch(ZONES, ZONE, {"spec": {"allowedRecordSets": rules}}))


def edit(*documents: Document) -> Taker:
    return lambda cluster, _: cluster.put(*documents)


@dataclass(frozen=True)
class Case:
    """Objects are applied in their order. The last one does not get its answer until the step is taken."""

    objects: list[Document]
    step: str
    take: Taker = type_the_step
    pipeline: Document | None = field(default_factory=dict)
    sources: tuple[str, ...] = (*CHART_SOURCES,)
    unmanaged: str = ""
    zone: Document = field(default_factory=dict)
    answer: str = ADDRESS


CASES = {
    "neither sources nor a pipeline": Case([APP], "apply its ClusterDNSProvider. It needs", pipeline=None, sources=()),
    "no pipeline": Case([APP], "kubectl dns init example.com --name zone --namespace bench", pipeline=None),
    "no sources": Case([APP], "sources.enabled=true", sources=()),
    "the pipeline omits Services": Case([service(HOST)], "kubectl patch", pipeline={"sources": ["ingress"]}),
    "the pipeline omits the namespace": Case([APP], "kubectl patch", pipeline={"namespaces": [NEIGHBOUR]}),
    "the chart omits Services": Case([service(HOST)], "with service in", sources=("ingress",)),
    "the chart omits DNSEndpoints": Case([endpoint(HOST, "A", ADDRESS)], "sources.dnsEndpoints.enabled=true"),
    "both omit Traefik": Case([TRAEFIK_ROUTE], "with traefik-proxy in", pipeline={"sources": ["ingress"]}),
    "a forgotten label": Case([APP], "the label dns=public", add_label, pipeline={"labelFilter": "dns=public"}),
    "a name that the Zone refuses": Case([APP], "to allow A", allow_name, zone={"allowedRecordSets": ONLY_WWW}),
    "a hand-made record": Case(
        [APP], f"take-over {HOST} --dry-run", take_over, unmanaged="192.0.2.99", zone={"protection": {}}
    ),
    "the team's own RecordSet": Case([record_set(TEAM, "app", "A", "192.0.2.99"), APP], "delete", delete_record_set),
    "another team's host": Case(
        [ingress(HOST, namespace=NEIGHBOUR), ingress(HOST, "192.0.2.99")], "or the same target", edit(APP)
    ),
    "a route that lost its name": Case(
        [ingress(HOST, "old.example.net"), gateway("new.example.net"), route(HOST)],
        "remove the name from the others",
        edit(APP | {"spec": {"rules": []}}),
        answer="new.example.net",
    ),
    "a refused edit": Case(
        [ingress(HOST, target="192.0.2.99"), ingress(HOST, target="https://cdn.example.net/")],
        "Correct the target",
        edit(ingress(HOST, target=ADDRESS)),
    ),
    "a target without a record": Case(
        [gateway("edge.example.com"), route(HOST)], "Publish the target", edit(service("edge.example.com"))
    ),
}
