"""Which deletions wait while the API server cannot call the webhook."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.runtime.errors import KubernetesError
from libdnsapi.testing.faults import Fault, refused
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World, gateway, http_route

UNREACHABLE = refused(500, "InternalError", 'failed calling webhook "recordset.validate.dns.appthrust.io": EOF')


@pytest.mark.parametrize(
    ("answer", "policy", "stays"),
    [
        (UNREACHABLE, "Delete", True),
        (UNREACHABLE, "Immediate", False),
        (refused(403, "Forbidden", "exceeded quota"), "Delete", False),
        (refused(422, "Invalid"), "Delete", False),
    ],
)
async def test_a_deletion_waits_only_for_an_outage_and_only_if_it_is_not_urgent(
    world: World, answer: KubernetesError, policy: str, stays: bool
) -> None:
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("www.example.com",)))
    await world.start()
    key = ObjectKey("apps", world.record_sets()[0]["metadata"]["name"])
    await world.api.merge_patch(RECORD_SETS, key, {"metadata": {"annotations": {DELETION_POLICY_ANNOTATION: policy}}})
    await world.settle()
    world.api.fail(Fault(answer, "create", RECORD_SETS, times=1000))

    await world.delete(HTTP_ROUTES, "apps", "web")
    await world.settle()

    assert world.records() == ({"apps/www A": ["192.0.2.1"]} if stays else {})
