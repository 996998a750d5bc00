"""When the sources repeat a write that the API server has refused."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.testing.faults import Fault, refused
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World, gateway, http_route


@pytest.mark.parametrize(
    ("message", "is_repeated_soon"),
    [
        ('User "dnsapi-sources" cannot create resource "recordsets" in the namespace "apps"', True),
        ("exceeded quota: dns", True),
        ('admission webhook "recordset.validate.dns.appthrust.io" denied the request', False),
    ],
)
async def test_a_403_is_repeated_soon_unless_our_own_webhook_sent_it(
    world: World, message: str, is_repeated_soon: bool
) -> None:
    world.put(GATEWAYS, gateway())
    await world.start()
    fault = world.api.fail(Fault(refused(403, "Forbidden", message), "create", RECORD_SETS, times=1000))
    world.put(HTTP_ROUTES, http_route(hosts=("a.example.com", "b.example.com", "c.example.com")))
    await world.settle()
    assert world.records() == {}

    fault.times = 0
    await world.settle(31)
    assert len(world.records()) == (3 if is_repeated_soon else 0)
