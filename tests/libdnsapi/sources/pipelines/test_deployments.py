"""A pipeline has the filters of a whole deployment: objects, record types and hosts."""

from datetime import timedelta
from typing import Any

import pytest

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from tests.libdnsapi.sources.pipelines.deployments import INSIDE, OUTSIDE, ingress, names, ready, warnings
from tests.sources_controller.services import ELB, endpoint, named, service
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)

EXPOSE = "external-dns.alpha.kubernetes.io/expose"
GRACE = timedelta(seconds=10)


def by_zone(world: World) -> set[tuple[str, str]]:
    return {(one["spec"]["zoneRef"]["name"], one["spec"]["name"]) for one in world.record_sets()}


async def horizons(world: World, public: dict[str, Any], internal: dict[str, Any]) -> None:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    for name, spec in (("public", public), ("internal", internal)):
        world.zone("example.com", name)
        world.cluster_provider(name, name, **spec)
    world.put(INGRESSES, ingress())
    world.put(SERVICES, service({"hostname": "db.example.com"}, {"ip": INSIDE}))


@pytest.mark.parametrize(
    ("internal", "expected"),
    [
        (["service"], {("public", "shop"), ("internal", "db")}),
        (["service", "ingress"], {("public", "shop"), ("internal", "shop"), ("internal", "db")}),
    ],
)
async def test_two_pipelines_with_different_sources_put_no_internal_name_into_the_public_zone(
    world: World, internal: list[str], expected: set[tuple[str, str]]
) -> None:
    await horizons(world, {"sources": ["ingress"]}, {"sources": internal})
    await world.start()
    await world.settle(12)

    assert by_zone(world) == expected
    assert {reason for _, reason in world.events()} == {"RecordSetCreated"}


async def test_an_annotation_does_not_lead_an_object_past_a_pipelines_filter(world: World) -> None:
    await horizons(world, {"sources": ["ingress"]}, {"sources": ["service"]})
    world.put(SERVICES, service({"hostname": "db.example.com", "cluster-provider": "public,internal"}, {"ip": INSIDE}))
    await world.start()

    assert by_zone(world) == {("public", "shop"), ("internal", "db")}


async def test_a_pipeline_without_filters_still_competes(world: World) -> None:
    await horizons(world, {"sources": ["ingress"]}, {})
    await world.start()

    assert by_zone(world) == {("internal", "db")}
    assert ("Ingress/shop", "AmbiguousPipeline") in world.events()


async def test_two_pipelines_do_not_publish_one_object_into_one_zone(world: World) -> None:
    world.cluster_provider("main", "example-com", sources=["ingress"])
    world.cluster_provider("second", "example-com", namespaces=["apps"])
    world.put(INGRESSES, ingress())
    await world.start()

    assert world.records() == {}
    assert warnings(world) == ["AmbiguousPipeline"]


@pytest.mark.parametrize(
    ("spec", "published"),
    [
        ({}, {"shop", "cert", "blog", "a", "route"}),
        ({"sources": ["service", "gateway-httproute"]}, {"a", "route"}),
        ({"namespaces": ["default"]}, {"blog"}),
        ({"labelFilter": "dns=public"}, {"shop", "cert"}),
        ({"labelFilter": "dns notin (public)"}, {"blog", "a", "route"}),
        ({"annotationFilter": f"{EXPOSE}=true"}, {"blog"}),
        ({"annotationFilter": "long"}, {"shop", "cert"}),
        ({"annotationFilter": f"long={'x' * 63}"}, set()),
        ({"sources": ["ingress"], "labelFilter": "!dns"}, {"blog"}),
        ({"ignoreIngressTLSSpec": True}, {"shop", "blog", "a", "route"}),
    ],
)
async def test_a_pipeline_publishes_what_passes_all_its_filters(
    world: World, spec: dict[str, Any], published: set[str]
) -> None:
    world.cluster_provider("main", "example-com", **spec)
    tls = ("shop.example.com", "cert.example.com")
    world.put(INGRESSES, ingress(tls=tls, labels={"dns": "public"}, annotations={"long": "x" * 64}))
    world.put(INGRESSES, ingress("blog", namespace="default", annotations={EXPOSE: "true"}))
    world.put(SERVICES, service(named()))
    world.put(GATEWAYS, {**gateway(), "metadata": {**gateway()["metadata"], "labels": {"dns": "public"}}})
    world.put(HTTP_ROUTES, http_route(hosts=("route.example.com",)))
    await world.start()

    assert names(world) == published


async def test_the_flags_of_the_controller_are_outer_bounds(world: World) -> None:
    world.settings = world.settings.model_copy(update={"source": ("ingress",), "label_filter": "dns"})
    world.cluster_provider("main", "example-com", sources=["ingress", "service"], labelFilter="dns!=none")
    world.put(INGRESSES, ingress(labels={"dns": "public"}))
    world.put(INGRESSES, ingress("blog"))
    world.put(SERVICES, service(named()))
    await world.start()

    assert names(world) == {"shop"}
    assert "the controller does not read service of spec.sources" in ready(world)["message"]


DUALSTACK = service(named(dualstack="true"), {"hostname": ELB})
BOTH_FAMILIES = service(named(), {"ip": OUTSIDE}, {"ip": "2001:db8::1"})
ELSEWHERE = service(named(), {"hostname": "lb.example.net"})


@pytest.mark.parametrize(
    ("spec", "source", "types"),
    [
        ({"excludeRecordTypes": ["AAAA"]}, DUALSTACK, {"A"}),
        ({"managedRecordTypes": ["A"]}, DUALSTACK, {"A"}),
        ({"managedRecordTypes": ["CNAME"]}, DUALSTACK, set()),
        ({"managedRecordTypes": ["A"]}, ELSEWHERE, set()),
        ({"managedRecordTypes": ["A", "AAAA"], "excludeRecordTypes": ["A"]}, BOTH_FAMILIES, {"AAAA"}),
        ({"managedRecordTypes": ["A", "AAAA", "CNAME"]}, endpoint("TXT", "hello"), set()),
        ({"managedRecordTypes": ["A"]}, endpoint("SRV", "0 0 443 b.example.com."), set()),
        ({"managedRecordTypes": ["SRV"]}, endpoint("SRV", "0 0 443 b.example.com."), {"SRV"}),
    ],
)
async def test_record_types_are_filtered_as_they_are_published(
    world: World, spec: dict[str, Any], source: Document, types: set[str]
) -> None:
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", **spec)
    world.put(SERVICES if "status" in source else DNS_ENDPOINTS, source)
    await world.start()
    await world.settle(10)

    assert {one["spec"]["type"] for one in world.record_sets()} == types
    assert {reason for _, reason in world.events()} == {"RecordSetCreated" if types else "NotSelected"}
    assert warnings(world) == []


@pytest.mark.parametrize(
    ("spec", "source", "lost"),
    [
        ({"sources": ["ingress"]}, ELSEWHERE, {"apps/a CNAME"}),
        ({"labelFilter": "dsn=public"}, ELSEWHERE, {"apps/a CNAME", "apps/shop A", "apps/cert A"}),
        ({"ignoreIngressTLSSpec": True}, ELSEWHERE, {"apps/cert A"}),
        ({"excludeRecordTypes": ["AAAA"]}, BOTH_FAMILIES, {"apps/a AAAA"}),
        ({"excludeRecordTypes": ["AAAA"]}, DUALSTACK, {"apps/a AAAA"}),
    ],
)
async def test_a_narrowed_filter_keeps_records_for_the_grace_time_and_says_so(
    world: World, spec: dict[str, Any], source: Document, lost: set[str]
) -> None:
    world.settings = world.settings.model_copy(update={"gateway_address_grace": GRACE})
    world.put(INGRESSES, ingress(tls=("cert.example.com",), labels={"dns": "public"}))
    world.put(SERVICES, source)
    await world.start()
    before, writes = set(world.records()), world.recordset_writes()

    world.cluster_provider("main", "example-com", **spec)
    await world.settle(8)
    assert world.recordset_writes() == writes
    assert "its record is kept until" in world.notes()

    await world.settle(4)
    assert before - set(world.records()) == lost


@pytest.mark.parametrize(
    ("spec", "path"),
    [
        ({"labelFilter": "dns in (public"}, "spec.labelFilter"),
        ({"domainFilter": {"regexExclude": "("}}, "spec.domainFilter.regexExclude"),
        ({"sources": ["ingres"]}, "spec.sources[0]"),
        ({"managedRecordTypes": ["a"]}, "spec.managedRecordTypes[0]"),
    ],
)
async def test_a_filter_that_is_not_valid_publishes_and_deletes_nothing(
    world: World, spec: dict[str, Any], path: str
) -> None:
    world.settings = world.settings.model_copy(update={"gateway_address_grace": timedelta()})
    world.put(INGRESSES, ingress())
    await world.start()
    writes = world.recordset_writes()

    world.cluster_provider("main", "example-com", **spec)
    await world.settle()
    await world.delete(INGRESSES, "apps", "shop")
    world.put(SERVICES, service(named(cluster_provider="main")))
    await world.settle()

    assert world.recordset_writes() == writes
    assert (ready(world)["reason"], ready(world)["message"].partition(":")[0]) == ("InvalidSpec", path)
    assert warnings(world) == ["PipelineNotValid"]


async def test_a_new_label_publishes_its_object_and_writes_nothing_else(world: World) -> None:
    world.cluster_provider("main", "example-com", labelFilter="dns")
    world.put(INGRESSES, ingress(labels={"dns": "a"}))
    world.put(INGRESSES, ingress("blog"))
    await world.start()
    writes = world.recordset_writes()

    world.put(INGRESSES, ingress(labels={"dns": "b"}))
    world.put(INGRESSES, ingress("blog", labels={"dns": "a"}))
    await world.settle()

    assert names(world) == {"shop", "blog"}
    assert world.recordset_writes() == writes + 1


async def test_an_object_gets_warnings_only_once_a_pipeline_reads_it(world: World) -> None:
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", labelFilter="dns")
    world.put(INGRESSES, {**ingress(), "status": {}})
    world.put(SERVICES, service({"hostname": "b.example.com,a.example.org", "ttl": "soon"}))
    world.put(DNS_ENDPOINTS, endpoint("SRV", "0 0 443 b.example.com."))
    await world.start()
    await world.settle(12)
    assert warnings(world) == []
    assert "spec.labelFilter of ClusterDNSProvider main does not select this object" in world.notes()
    assert "it has no records; it reads only objects that pass spec.labelFilter" in ready(world)["message"]

    world.cluster_provider("main", "example-com")
    await world.settle(12)
    assert warnings(world) == ["IngressWithoutAddress", "InvalidTTL", "NoPipeline", "RecordTypeNotSupported"]


@pytest.mark.parametrize("where", ["flag", "pipeline", "later pipeline"])
async def test_an_annotation_that_a_filter_selects_by_is_not_called_unsupported(world: World, where: str) -> None:
    if where == "flag":
        world.settings = world.settings.model_copy(update={"annotation_filter": f"{EXPOSE}=true"})
    else:
        await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    world.put(INGRESSES, ingress(annotations={EXPOSE: "true"}))
    world.put(INGRESSES, ingress("blog", annotations={EXPOSE: "true", PREFIX + "aws-weight": "1"}))
    if where == "later pipeline":
        await world.start()
    if where != "flag":
        world.cluster_provider("main", "example-com", annotationFilter=f"{EXPOSE}=true")
    await (world.settle() if world.running else world.start())

    assert names(world) == {"shop", "blog"}
    assert [whom for whom, reason in world.events() if reason == "AnnotationNotSupported"] == ["Ingress/blog"]
    assert EXPOSE not in world.notes()


@pytest.mark.parametrize(("name", "value"), [("access", "internal"), ("provider", "cloudflare")])
async def test_a_filter_can_select_by_an_annotation_that_has_another_meaning(
    world: World, name: str, value: str
) -> None:
    await horizons(world, {"annotationFilter": f"{PREFIX}{name}={value}"}, {"sources": ["service"]})
    world.put(INGRESSES, ingress(annotations={PREFIX + name: value}))
    world.put(INGRESSES, ingress("blog", annotations={PREFIX + name: "other"}))
    await world.start()
    await world.settle(12)

    assert by_zone(world) == {("public", "shop"), ("internal", "db")}
    assert warnings(world) == []


async def test_the_pipeline_of_a_namespace_without_records_says_that_it_serves_no_other(world: World) -> None:
    told = "it has no records; a DNSProvider serves only its own namespace, dns"
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    world.provider("dns", "own", "example-com")
    world.put(INGRESSES, ingress())
    await world.start()
    assert told in ready(world, "own", "dns")["message"]

    world.put(INGRESSES, ingress("blog", namespace="dns"))
    await world.settle(5)
    assert ready(world, "own", "dns")["message"] == "publishes into 1 Zone"
