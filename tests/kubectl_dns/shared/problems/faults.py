"""Source objects with a fault each, and how a user mends them."""

from copy import deepcopy
from dataclasses import dataclass

from kubectl_dns.client.cluster import Document
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    Installation,
    document,
    endpoint,
    gateway,
    ingress,
    route,
    service,
)
from tests.kubectl_dns.whole_zone.running import ZONE
from tests.sources_controller.world import PREFIX

HOST, APEX, CDN = "app.example.com", "example.com", "cdn.example.net"
BALANCER = "web-123.us-east-1.elb.amazonaws.com"
APP, GATEWAY, ROUTE, SERVICE = ingress(HOST), gateway(ADDRESS), route(HOST), service(HOST)
WEIGHTED = ingress(HOST, **{"set-identifier": "blue", "aws-weight": "1"})
PROXIED_TO_CDN = ingress(HOST, CDN, **{"cloudflare-proxied": "true"})
TEXT = endpoint(HOST, "TXT", "verify")


def changed(stored: Document, path: str, value: object) -> Document:
    """Return a copy of an object with another value at a path such as `spec.rules.0.host`."""
    copy = deepcopy(stored)
    *parents, last = path.split(".")
    place = copy
    for part in parents:
        place = place[int(part) if part.isdigit() else part]
    place[last] = value
    return copy


def named(stored: Document, name: str = "app") -> Document:
    return changed(stored, "metadata.name", name)


def pipeline(name: str = "main", **spec: object) -> Document:
    spec = {"type": "dns-api", "zones": {"refs": [ZONE._asdict()]}, **spec}
    return document(CLUSTER_DNS_PROVIDERS, name, spec, namespace="")


def admitting(namespaces: Document) -> Document:
    return changed(GATEWAY, "spec.listeners.0.allowedRoutes.namespaces", namespaces)


AT_APEX = named(ingress(APEX, CDN))


TO_CDN = named(ingress(HOST, CDN), "other")


INTERNAL = changed(SERVICE, "spec", {"type": "ClusterIP", "clusterIP": "10.0.0.1"}) | {"status": {}}


NOT_ACCEPTED = changed(
    ROUTE, "status.parents.0.conditions", [{"type": "Accepted", "status": "False", "reason": "NotAllowedByListeners"}]
)


MISTYPED_PARENT = changed(ROUTE, "spec.parentRefs", [{"name": "gw"}]) | {"status": {}}


@dataclass(frozen=True)
class Fault:
    """The last of `objects` has the fault. `mended` are the objects after the step, with their new statuses."""

    reason: str
    objects: list[Document]
    step: str
    mended: list[Document]
    answer: tuple[str, ...] = (ADDRESS,)
    name: str = HOST
    at: type[Installation] = Installation


COMMON = {
    "a Gateway does not accept the route": Fault(
        "RouteNotAccepted", [admitting({"from": "Same"}), NOT_ACCEPTED], "owner to admit it", [GATEWAY, ROUTE]
    ),
    "a Gateway does not admit the namespace": Fault(
        "NotAdmitted", [admitting({"from": "Same"}), ROUTE], "Ask the Gateway's owner", [GATEWAY]
    ),
    "an Ingress has no address": Fault(
        "IngressWithoutAddress",
        [changed(ingress(HOST, ""), "spec.ingressClassName", "ngnix")],
        "the ingress controller and `spec.ingressClassName`",
        [changed(APP, "spec.ingressClassName", "nginx")],
    ),
    "an Ingress has a loopback address": Fault(
        "LocalAddress",
        [ingress(HOST, "127.0.0.1")],
        "set the annotation `target`",
        [ingress(HOST, "127.0.0.1", target=ADDRESS)],
    ),
    "a Gateway has only an address of the cluster": Fault(
        "LocalAddress",
        [changed(GATEWAY, "status.addresses.0.routability", "Cluster"), ROUTE],
        "report an address that clients reach",
        [GATEWAY],
    ),
    "no default Gateway has accepted a route": Fault(
        "RouteNotAccepted",
        [GATEWAY, ROUTE | {"spec": {"hostnames": [HOST], "useDefaultGateways": "All"}, "status": {}}],
        "ask the Gateway's owner to admit it",
        [
            changed(GATEWAY, "spec.defaultScope", "All"),
            ROUTE | {"spec": {"hostnames": [HOST], "useDefaultGateways": "All"}},
        ],
    ),
    "an Ingress is at localhost": Fault(
        "LocalAddress", [ingress(HOST, "localhost")], "report an address that clients reach", [APP]
    ),
    "a target is a URL": Fault(
        "InvalidTarget",
        [ingress(HOST, target=f"https://{CDN}/")],
        "Correct the target",
        [ingress(HOST, target=CDN)],
        (CDN,),
    ),
    "a host name is a URL": Fault(
        "InvalidHostname", [named(service(f"https://{HOST}"))], "Correct the host name", [SERVICE]
    ),
    "the apex gets an address": Fault(
        "ApexNeedsAlias", [AT_APEX], "Use addresses", [named(ingress(APEX, CDN, target=ADDRESS))], name=APEX
    ),
    "two host name targets become one": Fault(
        "SeveralHostnameTargets",
        [TO_CDN, ingress(HOST, "new.example.net")],
        "Give all objects of the name the same target",
        [ingress(HOST, "new.example.net", target=CDN)],
        (CDN,),
    ),
}


RARE = {
    "a CNAME beside a text gets an address": Fault(
        "RecordTypesConflict", [TEXT, ingress(HOST, CDN)], "give an IP address", [ingress(HOST, CDN, target=ADDRESS)]
    ),
    "an address meets a live CNAME": Fault(
        "RecordTypesConflict",
        [TO_CDN, APP],
        "give that object an IP address",
        [named(ingress(HOST, CDN, target=ADDRESS), "other")],
    ),
    "the apex gets the hosted zone of its alias": Fault(
        "ApexNeedsAlias",
        [AT_APEX],
        f"{PREFIX}alias-hosted-zone-id",
        [named(ingress(APEX, CDN, **{"alias-hosted-zone-id": "Z35SXDOTRQ7X7K"}))],
        (CDN,),
        APEX,
    ),
    "the apex gets a load balancer of AWS": Fault(
        "ApexNeedsAlias",
        [AT_APEX],
        "a target that can be an alias",
        [named(ingress(APEX, BALANCER))],
        (BALANCER,),
        APEX,
    ),
    "another object's annotation hides the address": Fault(
        "TargetOfAnotherObject",
        [named(ingress(HOST, target="192.0.2.99"), "other"), APP],
        "remove the annotation `target`",
        [named(APP, "other")],
    ),
    "a name is its own target": Fault("TargetIsItself", [ingress(HOST, target=HOST)], "Use another target", [APP]),
    "a Gateway has no address": Fault(
        "GatewayWithoutAddress", [GATEWAY | {"status": {}}, ROUTE], "ask its owner", [GATEWAY]
    ),
    "a load balancer has no address": Fault(
        "LoadBalancerWithoutAddress", [SERVICE | {"status": {}}], "Wait if the Service is new", [SERVICE]
    ),
    "a ClusterIP Service gets another type": Fault("NoTarget", [INTERNAL], "change its type", [SERVICE]),
    "a ClusterIP Service gets a target": Fault(
        "NoTarget",
        [INTERNAL],
        "set the annotation target",
        [changed(INTERNAL, "metadata.annotations", {f"{PREFIX}hostname": HOST, f"{PREFIX}target": ADDRESS})],
    ),
    "a ClusterIP Service publishes its cluster address": Fault(
        "NoTarget",
        [INTERNAL],
        "with internal-hostname",
        [changed(INTERNAL, "metadata.annotations", {f"{PREFIX}internal-hostname": HOST})],
        ("10.0.0.1",),
    ),
    "a route omits its Gateway's namespace": Fault(
        "GatewayNotFound", [GATEWAY, MISTYPED_PARENT], "Correct the reference, with its namespace", [ROUTE]
    ),
    "a route names no Gateway": Fault(
        "NoGateway", [GATEWAY, changed(ROUTE, "spec.parentRefs", [])], "Add one to `spec.parentRefs`", [ROUTE]
    ),
    "no listener has the name": Fault(
        "NameNotServed",
        [changed(GATEWAY, "spec.listeners.0.hostname", "www.example.com"), ROUTE],
        "Correct the name or the listener",
        [changed(GATEWAY, "spec.listeners.0.hostname", "*.example.com")],
    ),
    "a Gateway is behind the route": Fault(
        "RouteStatusOutdated",
        [GATEWAY, changed(ROUTE, "metadata.generation", 2)],
        "Check the Gateway's controller",
        [changed(changed(ROUTE, "metadata.generation", 2), "status.parents.0.conditions.0.observedGeneration", 2)],
    ),
    "an annotation names no pipeline": Fault(
        "PipelineNotFound",
        [ingress(HOST, **{"cluster-provider": "mian"})],
        "Correct the annotation",
        [ingress(HOST, **{"cluster-provider": "main"})],
    ),
    "the annotation for a DNSProvider names a ClusterDNSProvider": Fault(
        "PipelineNotFound",
        [ingress(HOST, provider="main")],
        "For ClusterDNSProvider main, rename the annotation to cluster-provider",
        [ingress(HOST, **{"cluster-provider": "main"})],
    ),
    "two pipelines match": Fault(
        "AmbiguousPipeline",
        [pipeline("second"), APP],
        "`cluster-provider`",
        [ingress(HOST, **{"cluster-provider": "main"})],
    ),
    "the pipeline refuses routing policies": Fault(
        "RoutingPolicyNotSupported",
        [pipeline(config={"aws-routing-policies": "false"}), WEIGHTED],
        'ask the operator to remove `aws-routing-policies: "false"`',
        [pipeline()],
    ),
    "an object gives up its routing policy": Fault(
        "RoutingPolicyNotSupported",
        [pipeline(config={"aws-routing-policies": "false"}), WEIGHTED],
        "Remove the routing annotations",
        [APP],
    ),
    "an annotation pins another hosted zone": Fault(
        "PinnedZoneNotFound",
        [ingress(HOST, **{"aws-hosted-zone-id": "Z999"})],
        "Correct the id",
        [ingress(HOST, **{"aws-hosted-zone-id": "Z000000000001"})],
    ),
    "an entry has no valid address": Fault(
        "InvalidTarget", [endpoint(HOST, "A", "192.0.2")], "Correct the target", [endpoint(HOST, "A", ADDRESS)]
    ),
    "an entry has an unknown type": Fault(
        "RecordTypeNotSupported", [endpoint(HOST, "AA", ADDRESS)], "Correct or remove", [endpoint(HOST, "A", ADDRESS)]
    ),
}
