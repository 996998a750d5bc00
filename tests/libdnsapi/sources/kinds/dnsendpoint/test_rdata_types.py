"""DNSEndpoint entries with `rdata` are published only where a pipeline lists their type."""

import pytest

from tests.sources_controller.services import endpoint
from tests.sources_controller.world import DNS_ENDPOINTS, Document, World

SIP = {"dnsName": "_sip._tcp.example.com"}
PUBLISHED = {"apps/_sip._tcp SRV": ["1 2 5060 sip.example.net."]}


async def started(world: World, made: Document, *types: str) -> None:
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", rdataTypes=list(types))
    world.put(DNS_ENDPOINTS, made)
    await world.start()


@pytest.mark.parametrize("listed", [(), ("PTR",)])
async def test_a_type_that_the_pipeline_does_not_list_is_not_published(world: World, listed: tuple[str, ...]) -> None:
    await started(world, endpoint("SRV", "1 2 5060 sip.example.net", **SIP), *listed)

    assert world.records() == {}
    assert "lists it in spec.rdataTypes" in world.notes()


async def test_a_pipeline_does_not_publish_what_only_another_one_lists(world: World) -> None:
    world.zone("example.org")
    world.cluster_provider("other", "example-org", rdataTypes=["SRV"])
    await started(world, endpoint("SRV", "1 2 5060 sip.example.net", **SIP))

    assert world.records() == {}
    assert "until ClusterDNSProvider main lists it" in world.notes()


async def test_a_listed_type_is_published_with_each_value_once_and_goes_with_its_object(world: World) -> None:
    await started(world, endpoint("SRV", "1 2 5060 SIP.example.net", "1 2 5060 sip.example.net.", **SIP), "SRV")
    assert world.records() == PUBLISHED

    await world.delete(DNS_ENDPOINTS, "apps", "e")
    await world.settle()
    assert world.records() == {}


@pytest.mark.parametrize("wrong", [endpoint("srv", "1 2 5060 a.example.net", **SIP), endpoint("SRV", "1 2 a", **SIP)])
async def test_a_mistyped_entry_withdraws_nothing(world: World, wrong: Document) -> None:
    await started(world, endpoint("SRV", "1 2 5060 sip.example.net", **SIP), "SRV")

    world.put(DNS_ENDPOINTS, wrong)
    await world.settle(330)

    assert world.records() == PUBLISHED


async def test_a_type_that_is_taken_off_the_list_keeps_its_records(world: World) -> None:
    await started(world, endpoint("SRV", "1 2 5060 sip.example.net", **SIP), "SRV")

    world.cluster_provider("main", "example-com")
    await world.settle(330)

    assert world.records() == PUBLISHED
