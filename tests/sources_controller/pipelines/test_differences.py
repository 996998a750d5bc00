"""From the objects to the rows of `migrate status`: a preview gives the cause of each difference from ExternalDNS."""

import pytest

from kubectl_dns.commands.migrate.progress import report
from kubectl_dns.commands.migrate.progress.causes import with_causes
from kubectl_dns.commands.migrate.progress.comparison import Comparison
from kubectl_dns.commands.migrate.progress.results import Result, Row
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.pipelines import ClusterDNSProvider
from kubectl_dns.shared.installation.pipelines import PipelineRef
from libdnsapi.api.advice.differences import DIFFERENCES, Difference
from libdnsapi.api.dns.fields.marker_report import MarkerReport
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.source_metadata.names import DIFFERENCES_ANNOTATION, HOSTNAME_ANNOTATION
from tests.libdnsapi.sources.kinds.service.pods import PODS, members
from tests.libdnsapi.sources.objects.compatibility import CLOUDFRONT, OLDER, node
from tests.sources_controller.services import ELB, endpoint, named, service
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    ENDPOINT_SLICES,
    GATEWAYS,
    HTTP_ROUTES,
    NODES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)

Objects = list[tuple[ResourceType, Document]]
NEW, CHANGED, LEFT = Result.CREATED, Result.OVERWRITTEN, Result.UNMANAGED
HEADLESS, NODE_PORT = {"clusterIP": "None"}, {"type": "NodePort", "clusterIP": "10.0.0.1"}
NODE = (NODES, node("one", "10.0.0.9", "fd00::1", external="192.0.2.1"))
POD = (PODS, {"metadata": {"namespace": "apps", "name": "db-0"}, "spec": {"nodeName": "one"}})
WILDCARD = gateway()["spec"]["listeners"][0] | {"hostname": "*.example.com"}
SOLVER = service(named())
SOLVER["metadata"]["labels"] = {"acme.cert-manager.io/http01-solver": "true"}
INTERNAL = {"internal_hostname": "b.example.com"}


def svc(spec: Document | None = None, **annotations: str) -> Objects:
    return [(SERVICES, service(named(**annotations), spec=spec))]


def crd(type_: str = "A", target: str = "192.0.2.1", annotations: Document | None = None, **fields: object) -> Objects:
    made = endpoint(type_, target, **fields)
    made["metadata"]["annotations"] = {PREFIX + name: value for name, value in (annotations or {}).items()}
    return [(DNS_ENDPOINTS, made)]


def route(*hosts: str, **annotations: str) -> Objects:
    return [(GATEWAYS, gateway(listeners=[WILDCARD])), (HTTP_ROUTES, http_route(hosts=hosts, annotations=annotations))]


CASES: list[tuple[str, Objects, str, Result]] = [
    ("either-prefix", [(SERVICES, service({OLDER + "hostname": "a.example.com"}))], "a A", NEW),
    ("mixed-prefixes", svc(**{OLDER + "target": "lb.example.net"}), "a A", LEFT),
    ("shared-name", svc() + route("a.example.com"), "a A", CHANGED),
    ("apex", svc(hostname="example.com"), " A", NEW),
    ("alias-ipv6", svc(target=ELB), "a AAAA", LEFT),
    ("alias-false", svc(target=ELB, alias="false"), "a A", LEFT),
    ("alias-to-address", svc(alias="true"), "a A", NEW),
    ("cloudfront-health", svc(target=CLOUDFRONT), "a A", CHANGED),
    (
        "host-ip-families",
        [*svc(HEADLESS, endpoints_type="HostIP"), (ENDPOINT_SLICES, members()), POD, NODE],
        "a AAAA",
        NEW,
    ),
    ("cluster-ip-families", svc({"clusterIPs": ["10.0.0.1", "fd00::1"]}, **INTERNAL), "b AAAA", NEW),
    ("endpoints-without-pods", [*svc(HEADLESS), (ENDPOINT_SLICES, members(kind=""))], "a A", NEW),
    ("node-port-srv", [*svc(NODE_PORT), NODE], "_svc._tcp.a SRV", LEFT),
    ("node-port-internal", [*svc(NODE_PORT, **INTERNAL), NODE], "b A", CHANGED),
    ("unready-nodes", [*svc(NODE_PORT), (NODES, node("one", external="192.0.2.1", cordoned=True))], "a A", NEW),
    ("route-target", route("a.example.com", target="192.0.2.9"), "a A", CHANGED),
    (
        "gateway-settings",
        [(GATEWAYS, gateway(annotations={PREFIX + "ttl": "60"})), (HTTP_ROUTES, http_route(hosts=("a.example.com",)))],
        "a A",
        Result.CORRECTED,
    ),
    ("listener-name", route(hostname="a.example.com"), "* A", LEFT),
    ("txt-strings", crd("TXT", '"one" "two"'), "a TXT", CHANGED),
    ("endpoint-annotations", crd(annotations={"ttl": "60"}), "a A", Result.CORRECTED),
    ("endpoint-controller", crd(annotations={"controller": "other"}), "a A", LEFT),
    ("own-annotations", svc(target=ELB, alias="AAAA"), "a A", LEFT),
    ("private-targets", [(SERVICES, service(named(), {"ip": "10.0.0.1"}, {"ip": "192.0.2.1"}))], "a A", CHANGED),
    ("unusable-targets", svc(target="a.example.com"), "a CNAME", LEFT),
    ("unusable-targets", [(SERVICES, service(named(), {"hostname": "x.svc.cluster.local"}))], "a CNAME", LEFT),
    ("invalid-values", svc(HEADLESS, endpoints_type="Node"), "a A", LEFT),
    ("final-dots", crd("NS", "ns.example.net."), "a NS", NEW),
    ("policy-without-identifier", svc(aws_weight="5"), "a A", NEW),
    ("geoproximity", svc(set_identifier="p", aws_geoproximity_region="us-east-1"), "a A", LEFT),
    ("mixed-prefixes", svc(**{OLDER + "controller": "other"}), "a A", LEFT),
    ("apex", svc(hostname="example.com"), " A", Result.LEFT),
    ("acme-solvers", [(SERVICES, SOLVER)], "a A", LEFT),
    (
        "outdated-routes",
        [(GATEWAYS, gateway()), (HTTP_ROUTES, http_route(hosts=("a.example.com",), generation=2, observed=1))],
        "a A",
        LEFT,
    ),
    ("alias-to-address", svc(alias="true", target="lb.example.net"), "a CNAME", NEW),
    ("api-default-names", svc(target="a1.execute-api.us-east-1.amazonaws.com"), "a A", LEFT),
    ("several-targets", svc(target="b.example.net,a.example.net"), "a CNAME", CHANGED),
]


def pipeline(world: World) -> Document:
    return world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main")) or {}


async def previewed(world: World, objects: Objects, record: str, result: Result) -> Row:
    """Return the row of a record for which the provider has reported this result."""
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", preview=True, takeOver={"txtOwnerId": "prod"})
    await world.start()
    for kind, body in objects:
        world.put(kind, body)
    await world.settle(5)
    name, type_ = record.split(" ")
    zone = ObjectKey("dns", "example-com")
    made = [*map(RecordSet.read, world.record_sets())]
    stored = ClusterDNSProvider.read(pipeline(world))
    asked = Row(f"{name}.example.com".lstrip("."), type_, result, zone)
    rows = [
        Row(one.metadata.annotations[HOSTNAME_ANNOTATION], str(one.spec.type), result, zone, one.key) for one in made
    ]
    (row,) = (one for one in with_causes(rows + [asked] * (result is LEFT), made, stored) if one.key == asked.key)
    return row


def test_every_id_is_explained() -> None:
    assert list(DIFFERENCES) == list(Difference)


@pytest.mark.slow
@pytest.mark.parametrize(("difference", "objects", "record", "result"), CASES, ids=[case[0] for case in CASES])
async def test_the_preview_names_the_difference(
    world: World, difference: str, objects: Objects, record: str, result: Result
) -> None:
    assert difference in (await previewed(world, objects, record, result)).differences


@pytest.mark.parametrize(
    ("objects", "result"), [(crd(), CHANGED), (crd("CNAME", ELB), CHANGED), (svc(alias="true"), Result.ADOPTED)]
)
async def test_a_difference_that_cannot_explain_the_result_is_not_named(
    world: World, objects: Objects, result: Result
) -> None:
    assert (await previewed(world, objects, "a A", result)).differences == ()


async def test_a_name_that_is_refused_has_its_object_and_the_reason_of_its_event(world: World) -> None:
    row = await previewed(world, svc(target="192.0.2.300"), "a A", LEFT)

    assert (row.reason, row.message) == ("InvalidTarget", "The pipeline does not publish it for Service/apps/svc.")


async def test_the_notes_of_a_preview_go_at_the_switch(world: World) -> None:
    await previewed(
        world, svc(hostname="a.example.com,example.com", target="lb.example.net", alias="true"), "a CNAME", NEW
    )
    assert pipeline(world)["status"]["omitted"]

    world.cluster_provider("main", "example-com")
    await world.settle()

    assert "omitted" not in pipeline(world)["status"]
    assert DIFFERENCES_ANNOTATION not in world.record_sets()[0]["metadata"]["annotations"]


def show(world: World, *rows: Row) -> None:
    reports = {ObjectKey("dns", "example-com"): MarkerReport(request="", count=2)}
    found = ClusterDNSProvider.read(pipeline(world))
    report.show(Comparison(PipelineRef("", "main"), found, {}, reports, with_causes(rows, [], found)))


async def test_after_the_switch_a_name_requested_in_vain_comes_before_the_removal_of_markers(
    world: World, capsys: pytest.CaptureFixture[str]
) -> None:
    world.cluster_provider("main", "example-com", takeOver={"txtOwnerId": "prod"})
    await world.start()
    world.put(SERVICES, service(named(cluster_provider="missing")))
    await world.settle(5)
    show(world, Row("a.example.com", "A", LEFT, ("dns", "example-com")))

    table, advice = capsys.readouterr()
    assert "PipelineNotFound: The pipeline does not publish it for Service/apps/svc." in table
    assert advice.index("Their Events say what to do") < advice.index("remove-markers")


async def test_a_name_that_two_pipelines_select_is_named_also_without_a_marker(
    world: World, capsys: pytest.CaptureFixture[str]
) -> None:
    world.cluster_provider("other", "example-com", preview=True, adoption="Matching")
    await previewed(world, svc(), "a A", LEFT)
    show(world)

    assert "Several pipelines select 1 name, such as a.example.com" in capsys.readouterr().err
