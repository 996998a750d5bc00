"""One name that several objects of a namespace ask for: what was written wins, and nobody new ends what is live."""

import pytest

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

SOLVER = {"acme.cert-manager.io/http01-solver": "true"}
CDN = "shop.cdn.example.net"


def ingress(
    name: str, created: str = "2026-01-01T00:00:00Z", labels: dict[str, str] | None = None, **annotations: str
) -> Document:
    given = {PREFIX + key: text for key, text in annotations.items()}
    meta = {"name": name, "namespace": "apps", "labels": labels or {}, "annotations": given}
    return {
        "metadata": {**meta, "creationTimestamp": created},
        "spec": {"ingressClassName": "nginx", "rules": [{"host": "a.example.com"}]},
        "status": {"loadBalancer": {"ingress": [{"ip": "10.0.0.5"}]}},
    }


WRITTEN = [(CDN, {"apps/a CNAME": [CDN]}), ("198.51.100.17", {"apps/a A": ["198.51.100.17"]})]


@pytest.mark.parametrize("labels", [SOLVER, {}])
@pytest.mark.parametrize(("target", "records"), WRITTEN)
@pytest.mark.spec("SRC-EP-054", "SRC-EP-055")
async def test_a_second_ingress_of_a_host_takes_nothing_from_a_written_target(
    world: World, target: str, records: dict[str, list[str]], labels: dict[str, str]
) -> None:
    """Cert-manager makes one for the minutes of a challenge."""
    world.put(INGRESSES, ingress("shop", target=target))
    await world.start()
    assert world.records() == records

    world.put(INGRESSES, ingress("solver", "2026-02-01T00:00:00Z", labels))
    await world.settle(60)
    assert world.records() == records

    await world.delete(INGRESSES, "apps", "solver")
    await world.settle()
    assert world.records() == records


@pytest.mark.spec("SRC-EP-055")
async def test_what_solves_a_challenge_is_published_only_where_the_label_filter_speaks_of_it(world: World) -> None:
    world.put(INGRESSES, ingress("solver", labels=SOLVER))
    world.put(GATEWAYS, gateway())
    made = http_route(hosts=("api.example.com",))
    world.put(HTTP_ROUTES, {**made, "metadata": {**made["metadata"], "labels": SOLVER}})
    await world.start()
    assert world.records() == {}
    await world.stop()

    world.settings = world.settings.model_copy(update={"label_filter": "acme.cert-manager.io/http01-solver"})
    await world.start()
    assert set(world.records()) == {"apps/a A", "apps/api A"}


LIVE: list[tuple[Document, dict[str, list[str]]]] = [
    (service(named(), {"hostname": "x.example.net"}), {"apps/a CNAME": ["x.example.net"]}),
    (service(named(), {"hostname": ELB}), {"apps/a A": [f"alias {ELB}."]}),
    (service(named(), {"ip": "192.0.2.7"}), {"apps/a A": ["192.0.2.7"]}),
]
NEWCOMERS: list[Document] = [
    service(named(), {"ip": "192.0.2.9"}),
    service(named(), {"hostname": "y.example.net"}),
    service(named(target="z.example.net")),
]


@pytest.mark.parametrize("newcomer", NEWCOMERS)
@pytest.mark.parametrize(("live", "records"), LIVE)
@pytest.mark.spec("SRC-EP-054")
async def test_a_newcomer_ends_no_live_record_of_another_type(
    world: World, live: Document, records: dict[str, list[str]], newcomer: Document
) -> None:
    world.put(SERVICES, {**live, "metadata": {**live["metadata"], "creationTimestamp": "2026-01-01T00:00:00Z"}})
    await world.start()
    assert world.records() == records

    late = {**newcomer["metadata"], "name": "late", "creationTimestamp": "2027-01-01T00:00:00Z"}
    world.put(SERVICES, {**newcomer, "metadata": late})
    await world.settle(60)

    found = {key: set(values) for key, values in world.records().items()}
    united = {"apps/a A": {"192.0.2.7", "192.0.2.9"}}
    written = {"apps/a CNAME": {"z.example.net"}}
    assert found in ({key: set(values) for key, values in records.items()}, united, written)
    assert found.keys() == records.keys()


@pytest.mark.spec("SRC-EP-054")
async def test_a_text_of_another_object_ends_no_live_cname(world: World) -> None:
    world.install(DNS_ENDPOINTS)
    world.put(SERVICES, service(named(), {"hostname": "x.example.net"}))
    await world.start()

    world.put(DNS_ENDPOINTS, endpoint("TXT", "verify"))
    await world.settle(60)

    assert world.records() == {"apps/a CNAME": ["x.example.net"]}
    assert ("DNSEndpoint/e", "RecordTypesConflict") in world.events()
