"""The scenarios of all adapters with Route 53's, against the emulator in memory."""

import pytest

from libdnsapi.engine.adapter import Priority, RecordKey, RecordSet
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from tests.fakes.route53 import FakeRoute53
from tests.route53_controller.record_types import TYPES

pytestmark = pytest.mark.slow


@pytest.fixture
def provider() -> ProviderSetup:
    route53 = FakeRoute53()

    async def put(zone_id: str, record_set: RecordSet) -> None:
        route53.put(zone_id, record_set)

    async def remove(zone_id: str, key: RecordKey) -> None:
        route53.remove(zone_id, key)

    return ProviderSetup(
        ROUTE53,
        Route53Service(route53),
        deleting={"zoneDeletionPolicy": "Delete"},
        put_record_set=put,
        remove_record_set=remove,
        types=TYPES,
    )


async def test_read_txt_takes_one_call() -> None:
    service = Route53Service(route53 := FakeRoute53())
    created = await service.create_zone("example.com", "token")
    route53.calls.clear()
    assert await service.read_txt(created.zone.id, "_x.example.com", Priority.USER) == ()
    assert route53.calls.total() == 1
