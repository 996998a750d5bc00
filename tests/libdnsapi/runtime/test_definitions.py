"""Whether an object was deleted with its kind."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectMeta
from libdnsapi.runtime.definitions import DEFINITIONS, read_definition
from libdnsapi.runtime.errors import ConflictError
from libdnsapi.testing.faults import Fault, refused
from libdnsapi.testing.kubernetes import FakeKubernetes


def life(*seconds: int) -> dict[str, str]:
    times = (f"2026-01-01T00:00:0{each}Z" for each in seconds)
    return dict(zip(("creationTimestamp", "deletionTimestamp"), times, strict=False))


@pytest.mark.parametrize(
    ("definition", "found", "took"),
    [
        pytest.param(life(0), life(1, 2), False, id="the CRD stays"),
        pytest.param(life(0), life(0, 0), False, id="all in one second"),
        pytest.param(life(0, 2), life(1, 2), True, id="the CRD is being deleted"),
        pytest.param(life(0, 2), life(1), False, id="the object is not deleted yet"),
        pytest.param(None, life(1, 2), True, id="the CRD is gone"),
        pytest.param(life(2), life(1, 2), True, id="the CRD is installed again"),
        pytest.param(life(2), life(1, 3), False, id="an old object is deleted under the new CRD"),
    ],
)
async def test_a_crd_tells_whether_it_took_an_object(definition: dict | None, found: dict, *, took: bool) -> None:
    server = FakeKubernetes(missing=set() if definition else {ZONES})
    if definition:
        metadata = {"name": "zones.dns.appthrust.io", "finalizers": ["customresourcecleanup.apiextensions.k8s.io"]}
        server.seed(DEFINITIONS, {"metadata": metadata | definition})

    assert (await read_definition(server, ZONES)).took(ObjectMeta.model_validate(found)) is took


async def test_a_crd_does_not_count_as_removed_while_its_kind_can_be_listed() -> None:
    server = FakeKubernetes()
    server.fail(Fault(refused(404, "NotFound"), "get", DEFINITIONS))
    with pytest.raises(ConflictError):
        await read_definition(server, ZONES)
