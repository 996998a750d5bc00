"""For each reason of the sources' Events: what causes it, the step that it gives, and what follows that step."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from e2e.bulk_objects import zone_of
from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.testing.faults import Fault, Verb, refused
from tests.kubectl_dns.shared.problems.faults import APP, CDN, HOST, changed, named, pipeline
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    document,
    endpoint,
    gateway,
    ingress,
    route,
    service,
)
from tests.kubectl_dns.shared.sources import beside
from tests.kubectl_dns.whole_zone.running import ZONE, record_set
from tests.libdnsapi.sources.kinds.service.pods import PODS
from tests.sources_controller import world as kinds

Act = Document | Callable[[Installation], None]
"""An object that is applied, or something else that happens in the cluster."""

OTHER_ADDRESS = "192.0.2.99"
MANY_NAMES = ",".join(f"h{number}.example.net" for number in range(500))
LISTENER_SETS = ResourceType(kinds.GATEWAY_GROUP, "v1", "ListenerSet", "listenersets")


def delete(stored: Document) -> Act:
    key = ObjectKey(stored["metadata"]["namespace"], stored["metadata"]["name"])
    return lambda cluster: cluster.run(cluster.api.delete(beside.resource_of(stored), key))


def seed(resource: ResourceType, stored: Document) -> Act:
    """Store an object that is no source."""

    def store(cluster: Installation) -> None:
        cluster.api.seed(resource, stored)
        cluster.run()

    return store


def set_chart(**settings: object) -> Act:
    return lambda cluster: cluster.run_sources(cluster.sources, **settings)


def refuse(resource: ResourceType, verb: Verb, status: int, message: str) -> Act:
    def begin_refusing(cluster: Installation) -> None:
        cluster.api.fail(Fault(refused(status, "Refused", message), verb, resource, times=10**6))

    return begin_refusing


def forbid(resource: ResourceType) -> list[Act]:
    """The sources start without the right to list a kind."""
    return [refuse(resource, "list", 403, "forbidden"), set_chart()]


def end_refusals(cluster: Installation) -> None:
    cluster.api.faults.clear()
    cluster.run(seconds=120)


def delete_named_record_set(cluster: Installation) -> None:
    reasons = {"KeptByPolicy", "LeftInFormerZone", "PrivateZoneNotUsable", "RecordSetExists"}
    (note,) = {event.note for event in cluster.events if event.reason in reasons and "RecordSet " in event.note}
    name = re.findall(r"RecordSet ([\w.-]+)", note)[0]
    cluster.run(cluster.api.delete(RECORD_SETS, ObjectKey(TEAM, name)), seconds=300)


def take_generated_name(cluster: Installation) -> None:
    """Somebody keeps the name of a RecordSet of the sources for a record of their own."""
    cluster.put(APP)
    (key,) = cluster.api.keys(RECORD_SETS)
    cluster.run(cluster.api.delete(kinds.INGRESSES, ObjectKey(TEAM, "app")))
    cluster.put(named(record_set(TEAM, "own", "A", OTHER_ADDRESS), key.name))


def member(name: str, address: str = ADDRESS, **annotations: str) -> Document:
    return named(ingress(HOST, address, **{"set-identifier": name, "aws-weight": "1", **annotations}), name)


def openshift_route(admitted: str = "True", router_host: str = CDN, **annotations: str) -> Document:
    router = {"host": HOST, "routerName": "default", "routerCanonicalHostname": router_host}
    router_status = router | {"conditions": [{"type": "Admitted", "status": admitted}]}
    return document(beside.OPENSHIFT, "app", {"host": HOST}, **annotations) | {"status": {"ingress": [router_status]}}


def traefik_route(**annotations: str) -> Document:
    return document(
        beside.TRAEFIK[0], "app", {"routes": [{"match": f"!Host(`{HOST}`)"}]}, target=ADDRESS, **annotations
    )


def endpoint_slice(*, is_ready: bool) -> Act:
    metadata = {"namespace": TEAM, "name": "app", "labels": {"kubernetes.io/service-name": "app"}}
    pod = {"addresses": [ADDRESS], "conditions": {"ready": is_ready}, "targetRef": {"kind": "Pod", "name": "app-0"}}
    return seed(kinds.ENDPOINT_SLICES, {"metadata": metadata, "addressType": "IPv4", "endpoints": [pod]})


def node(*addresses: str) -> Act:
    status = {"addresses": [{"type": "ExternalIP", "address": address} for address in addresses]}
    return seed(kinds.NODES, {"metadata": {"name": "node"}, "status": status})


def zones(*names: str, **spec: object) -> Document:
    return pipeline(zones={"refs": [{"namespace": ZONE.namespace, "name": name} for name in names]}, **spec)


def zone(name: str, domain: str) -> Document:
    return changed(zone_of(name, domain), "spec.allowedRecordSets", RULES)


def add_listener_set(cluster: Installation) -> None:
    cluster.serve(LISTENER_SETS)
    cluster.put(changed(GATEWAY, "spec.allowedListeners", {"namespaces": {"from": "All"}}))
    spec = {"parentRef": {"name": "gw"}, "listeners": GATEWAY["spec"]["listeners"]}
    status = {"conditions": [{"type": "Accepted", "status": "True"}]}
    cluster.api.seed(LISTENER_SETS, {"metadata": {"namespace": "infra", "name": "set"}, "spec": spec, "status": status})


def add_missing_class(cluster: Installation) -> None:
    stored = cluster.api.read(ZONE_CLASSES, ObjectKey(ZONE.namespace, "class"))
    cluster.api.seed(ZONE_CLASSES, stored | {"metadata": {"namespace": ZONE.namespace, "name": "new"}})
    cluster.run(seconds=120)


def add_private_zone(cluster: Installation) -> None:
    stored = cluster.api.read(ZONE_CLASSES, ObjectKey(ZONE.namespace, "class"))
    parameters = {"zoneType": "Private", "vpcs": [{"id": "vpc-0123456789abcdef0", "region": "us-east-1"}]}
    private_class = changed(stored, "spec.parameters", parameters)
    cluster.api.seed(ZONE_CLASSES, private_class | {"metadata": {"namespace": ZONE.namespace, "name": "private"}})
    cluster.put(changed(zone("second", HOST), "spec.zoneClassRef", {"name": "private"}))


def lose_private_zone(cluster: Installation) -> None:
    """Delete it without its finalizer. As long as it exists, it keeps its names private."""
    key = ObjectKey(ZONE.namespace, "second")
    cluster.run(cluster.api.delete(ZONES, key), cluster.api.merge_patch(ZONES, key, {"metadata": {"finalizers": None}}))
    cluster.run(seconds=120)


def pod(**annotations: str) -> Act:
    return seed(PODS, document(PODS, "app-0", {}, **annotations))


def alias(hosted_zone: str) -> Document:
    return ingress(HOST, CDN, alias="true", **{"alias-hosted-zone-id": hosted_zone})


def with_target_from(service_name: str) -> Document:
    template = "{{ range .status.loadBalancer.ingress }}{{ .ip }}{{ end }}"
    return ingress(HOST, "", **{"target-from": f"services/{service_name}#{template}"})


RULES = [
    {
        "namespaces": {"selector": {"matchLabels": {"team": "yes"}}},
        "records": [{"name": {"pattern": ".*"}, "types": ["A", "AAAA", "CNAME"]}],
    }
]
MAIN = pipeline()
EARLIER = ingress(HOST, OTHER_ADDRESS)
FOR_MAIN = ingress(HOST, **{"cluster-provider": "main"})
WITHOUT_HOSTS = APP | {"spec": {}}
FAILING_TEMPLATE = set_chart(fqdn_template="{{ index .Spec.Rules 5 }}.example.com")
GATEWAY, ROUTE = gateway(ADDRESS), route(HOST)
AT_SET = {"kind": "ListenerSet", "name": "set", "namespace": "infra"}
ROUTE_AT_SET = changed(changed(ROUTE, "spec.parentRefs", [AT_SET]), "status.parents.0.parentRef", AT_SET)
HEADLESS = document(kinds.SERVICES, "app", {"clusterIP": "None"}, hostname=HOST)
NODE_PORT = document(kinds.SERVICES, "app", {"type": "NodePort"}, hostname=HOST)
EDGE = changed(service("edge.example.com"), "metadata.annotations", {})
TWINS = [zone("second", "example.com"), zones("zone", "second"), APP]
SOURCE_FLAGS = {
    "ingress": "ingress",
    "httproute": "gateway-httproute",
    "service": "service",
    "dnsendpoint": "crd",
    "route": "openshift-route",
    "ingressroute": "traefik-proxy",
}


@dataclass(frozen=True)
class Story:
    """After `cause`, `explain` gives the step for the object `app`. `remedy` takes that step."""

    reason: str
    cause: Sequence[Act]
    step: str
    remedy: Sequence[Act]
    kind: str = "ingress"
    answer: str = ADDRESS
    zone_class: str = "class"
    is_problem: bool = True
    """False if the name has an answer that the commands accept. Then the Event, or the reference, gives the step."""
    is_quiet: bool = False
    """True if only a metric has the reason."""


OF_PIPELINES = {
    "the pipeline is deleted": Story(
        "PipelineDeleted", [EARLIER, delete(MAIN), APP], "Create a pipeline for the name again", [pipeline("second")]
    ),
    "the named pipeline has a broken filter": Story(
        "PipelineNotValid",
        [pipeline(labelFilter="a in b"), FOR_MAIN],
        "Correct what the pipeline's status names",
        [MAIN],
    ),
    "the named pipeline has another domain": Story(
        "OutsideDomainFilter",
        [pipeline(domainFilter={"include": ["shop.example.com"]}), pipeline("second"), FOR_MAIN],
        "Use another name or pipeline",
        [ingress(HOST, **{"cluster-provider": "second"})],
    ),
    "the pipeline lacks the Zone": Story(
        "ZoneNotFound", [zones("missing", domainFilter={"include": ["example.com"]}), APP], "Add the Zone", [MAIN]
    ),
    "one of two Zones is selected by name": Story("AmbiguousZone", TWINS, "`spec.zones`", [MAIN]),
    "one of two Zones is selected by id": Story(
        "AmbiguousZone", TWINS, "`spec.zoneIDFilter`", [zones("zone", "second", zoneIDFilter=["Z000000000001"])]
    ),
    "a Zone has no hosted zone yet": Story(
        "ZoneVisibilityUnknown",
        [pipeline(config={"aws-zone-type": "public"}), APP],
        "Wait until the Zone has its hosted zone",
        [add_missing_class],
        zone_class="new",
    ),
    "the pipeline comes back as a preview": Story(
        "NotUpdatedInPreview",
        [EARLIER, delete(MAIN), pipeline(preview=True, adoption="Matching"), APP],
        "Remove `preview`",
        [MAIN],
    ),
    "the pipeline leaves a private Zone": Story(
        "PrivateZoneNotUsable",
        [add_private_zone, zones("zone", "second"), APP, MAIN, lose_private_zone],
        "If the name may become public, delete RecordSet",
        [delete_named_record_set],
    ),
    "the pipeline leaves a Zone": Story(
        "LeftInFormerZone",
        [zone("second", HOST), zones("second"), APP, MAIN],
        "Delete the RecordSet",
        [delete_named_record_set],
    ),
    "a published name is pinned elsewhere": Story(
        "OutsidePinnedZone",
        [EARLIER, ingress(HOST, **{"aws-hosted-zone-id": "Z999"})],
        "Correct the id",
        [ingress(HOST, **{"aws-hosted-zone-id": "Z000000000001"})],
    ),
    "the pipeline selects another class": Story(
        "NotSelected",
        [pipeline(ingressClassNames=["public"]), changed(APP, "spec.ingressClassName", "nginx")],
        "spec.ingressClassNames of ClusterDNSProvider main does not select the class 'nginx'",
        [pipeline(ingressClassNames=["public", "nginx"])],
    ),
    "the pipeline selects another type": Story(
        "NotSelected",
        [pipeline(managedRecordTypes=["CNAME"]), APP],
        "spec.managedRecordTypes",
        [pipeline(managedRecordTypes=["CNAME", "A"])],
    ),
    "the pipeline selects another Gateway": Story(
        "NotSelected",
        [pipeline(gateways={"namespaces": ["edge"]}), GATEWAY, ROUTE],
        "spec.gateways of ClusterDNSProvider main does not select Gateway infra/gw",
        [pipeline(gateways={"namespaces": ["edge", "infra"]})],
        "httproute",
    ),
    "the pipeline selects another network": Story(
        "NotSelected", [pipeline(targetNetFilter={"exclude": ["192.0.2.0/24"]}), APP], "spec.targetNetFilter", [MAIN]
    ),
    "the policy keeps the simple record": Story(
        "KeptByPolicy",
        [pipeline(policy="upsert-only"), EARLIER, member("app")],
        "To finish the change of the set identifier, delete RecordSet team-a/app.example.com-a-ae8c",
        [delete_named_record_set],
    ),
    "the policy keeps the member": Story(
        "KeptByPolicy",
        [pipeline(policy="upsert-only"), member("app", OTHER_ADDRESS), APP],
        "To finish the change of the set identifier, delete RecordSet team-a/app.example.com-a-app-",
        [delete_named_record_set],
    ),
}
OF_THE_CLUSTER = {
    "the chart excludes the address": Story(
        "LeftOutByFilter",
        [set_chart(exclude_target_net=["192.0.2.0/24"]), APP],
        "the filters in sources.settings",
        [set_chart()],
        is_quiet=True,
    ),
    "an annotation replaces a failing template": Story(
        "FQDNTemplateFailed",
        [FAILING_TEMPLATE, WITHOUT_HOSTS],
        f"its annotation {kinds.PREFIX}hostname",
        [ingress(HOST, hostname=HOST) | {"spec": {}}],
    ),
    "a policy refuses the RecordSet": Story(
        "RecordSetRefused",
        [refuse(RECORD_SETS, "create", 403, "ValidatingAdmissionPolicy 'freeze' denied request"), APP],
        "ValidatingAdmissionPolicy 'freeze'",
        [end_refusals],
    ),
    "a webhook is down": Story(
        "WebhookUnreachable",
        [refuse(RECORD_SETS, "create", 500, 'failed calling webhook "policy.example.net"'), APP],
        "Repair the one that the message names",
        [end_refusals],
    ),
    "a RecordSet has the generated name": Story(
        "RecordSetExists", [take_generated_name, APP], "Delete that RecordSet", [delete_named_record_set]
    ),
    "the sources may not list pods": Story(
        "PodsNotRead",
        [*forbid(PODS), pod(), endpoint_slice(is_ready=True), HEADLESS],
        "list and watch pods",
        [end_refusals],
        "service",
    ),
    "the sources may not list ListenerSets": Story(
        "ListenerSetsNotRead",
        [add_listener_set, *forbid(LISTENER_SETS), ROUTE_AT_SET],
        "allow the sources to list and watch them",
        [end_refusals],
        "httproute",
    ),
    "the sources may not list Gateways": Story(
        "AddressesNotRead",
        [*forbid(kinds.GATEWAYS), GATEWAY, ROUTE],
        "check their rights",
        [end_refusals],
        "httproute",
        is_quiet=True,
    ),
    "no pod is ready": Story(
        "PodsWithoutAddress",
        [pod(), endpoint_slice(is_ready=False), HEADLESS],
        "check their readiness",
        [endpoint_slice(is_ready=True)],
        "service",
    ),
    "no node has an address": Story(
        "NodesWithoutAddress", [node(), NODE_PORT], "Check the addresses of the nodes", [node(ADDRESS)], "service"
    ),
    "a router gets its host name": Story(
        "RouterWithoutAddress",
        [openshift_route(router_host="")],
        "Give the router a canonical host name",
        [openshift_route()],
        "route",
        CDN,
    ),
    "annotations replace a router's host name": Story(
        "RouterWithoutAddress",
        [openshift_route(router_host="")],
        "set the annotations `hostname` and `target`",
        [openshift_route(router_host="", hostname=HOST, target=ADDRESS)],
        "route",
    ),
    "no router admits the Route": Story(
        "RouteNotAdmitted",
        [openshift_route("False")],
        "Correct what the Route's status names",
        [openshift_route()],
        "route",
        CDN,
    ),
    "the Gateway is another controller's": Story(
        "OtherController",
        [gateway(ADDRESS, controller="other"), ROUTE],
        "write `dns-controller`",
        [gateway(ADDRESS, controller="dns-controller")],
        "httproute",
    ),
}
OF_OBJECTS = {
    "an alias has a mistyped hosted zone": Story(
        "InvalidRecord",
        [alias("my zone")],
        "is not an id such as Z2FDTNDATAQYW2",
        [alias("Z2FDTNDATAQYW2")],
        answer=CDN,
    ),
    "an alias has no hosted zone": Story(
        "AliasZoneUnknown",
        [ingress(HOST, CDN, alias="true")],
        f"Set it in the annotation {kinds.PREFIX}alias-hosted-zone-id",
        [alias("Z2FDTNDATAQYW2")],
        answer=CDN,
        is_problem=False,
    ),
    "a weight is no number": Story(
        "InvalidRoutingPolicy",
        [member("app", **{"aws-weight": "heavy"})],
        "must be a whole number from 0 to 255",
        [member("app")],
    ),
    "a simple record meets a member": Story(
        "RoutingPolicyConflict",
        [member("blue"), APP],
        "Give all objects of the name a set identifier",
        [member("app")],
    ),
    "only one member has IPv6": Story(
        "UnevenAddressFamilies",
        [member("blue", target=f"{ADDRESS},2001:db8::1"), member("app")],
        "Give all members the same address families",
        [member("app", target=f"{ADDRESS},2001:db8::2")],
        is_problem=False,
    ),
    "the successor has no address": Story(
        "KeptForSuccessor",
        [named(EARLIER, "old"), ingress(HOST, ""), delete(named(EARLIER, "old"))],
        "Give this object an address",
        [APP],
        is_problem=False,
    ),
    "another object of the name has a mistake": Story(
        "WaitsForHeldObject",
        [named(ingress(HOST, CDN), "other"), named(ingress(HOST, target=f"https://{CDN}/"), "other"), APP],
        "Correct the other object",
        [named(APP, "other")],
    ),
    "target-from names no Service": Story(
        "TargetFromUnresolved", [EDGE, with_target_from("egde")], "Correct the annotation", [with_target_from("edge")]
    ),
    "Traefik's rule excludes the host": Story(
        "HostNegated",
        [traefik_route()],
        "add it to the annotation `hostname`",
        [traefik_route(hostname=HOST)],
        "ingressroute",
    ),
    "an entry's targets are no list": Story(
        "Unreadable",
        [changed(endpoint(HOST, "A", ADDRESS), "spec.endpoints.0.targets", ADDRESS)],
        "targets must be a list of strings",
        [endpoint(HOST, "A", ADDRESS)],
        "dnsendpoint",
    ),
    "the object has too many names and pipelines": Story(
        "ObjectTooLarge",
        [ingress(HOST, ADDRESS, hostname=MANY_NAMES, provider=MANY_NAMES)],
        "Reduce what the message counts",
        [ingress(HOST, ADDRESS)],
    ),
}
STORIES = OF_PIPELINES | OF_THE_CLUSTER | OF_OBJECTS


def play(cluster: Installation, acts: Sequence[Act]) -> None:
    for act in acts:
        if callable(act):
            act(cluster)
        else:
            cluster.put(act)
