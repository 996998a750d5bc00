"""A pipeline's filters apply to each kind of Traefik and OpenShift."""

import pytest

from tests.libdnsapi.sources.kinds.openshift import openshift_objects as openshift
from tests.libdnsapi.sources.kinds.traefik import traefik_objects as traefik
from tests.sources_controller.world import Document, World

CLASS = "kubernetes.io/ingress.class"
ALL = "http tcp udp legacy a"


def marked(body: Document, value: str) -> Document:
    annotations = {**body["metadata"]["annotations"], CLASS: value}
    return {**body, "metadata": {**body["metadata"], "labels": {"dns": value}, "annotations": annotations}}


@pytest.mark.parametrize(
    ("spec", "names"),
    [
        ({"sources": ["traefik-proxy"]}, "http tcp udp legacy"),
        ({"sources": ["openshift-route"]}, "a"),
        ({"sources": ["ingress"]}, ""),
        ({"labelFilter": "dns=public"}, "http udp a"),
        ({"annotationFilter": f"{CLASS}=private"}, "tcp legacy"),
        ({"namespaces": ["infra"]}, ""),
        ({"ingressClassNames": ["other"]}, ALL),
    ],
)
async def test_a_pipeline_publishes_the_objects_that_it_selects(spec: Document, names: str) -> None:
    world = World(source=("traefik-proxy", "openshift-route", "ingress"), traefik_enable_legacy=True)
    world.install(*traefik.KINDS)
    world.zone("example.com")
    world.cluster_provider("main", "example-com", **spec)
    for kind, name, value in zip(traefik.KINDS, ALL.split(), ("public", "private") * 2, strict=False):
        world.put(kind, marked(traefik.route(hostname=f"{name}.example.com"), value))
    world.put(openshift.ROUTES, marked(openshift.route(openshift.router()), "public"))
    await world.start()
    await world.stop()

    assert {one["spec"]["name"] for one in world.record_sets()} == set(names.split())
