"""What Route 53 takes and refuses, through the adapter at the emulator."""

import pytest

from libdnsapi.engine.adapter import Network, RecordKey, RecordSet
from libdnsapi.engine.errors import Cause, Failure
from route53_controller.dialect import ROUTE53
from tests.route53_controller.aws.adapter import Adapter, failure
from tests.route53_controller.aws.wire.record_sets import DOMAIN, item
from tests.route53_controller.aws.zones import GroupZone
from tests.route53_controller.members import alias_to, member

CLOUDFRONT = "d111111abcdef8.cloudfront.net.", "Z2FDTNDATAQYW2"
VALUES = {"A": "192.0.2.1", "CNAME": "example.net.", "HTTPS": "1 .", "MX": "1 mx.example.net.", "TXT": '"a"'}


@pytest.fixture
async def zone(adapter: Adapter) -> GroupZone:
    client = adapter.client()
    return GroupZone(client, (await client.create_hosted_zone(DOMAIN, "rules")).zone.id)


@pytest.mark.parametrize("target", [f"*.apps.{DOMAIN}", f"_pool.{DOMAIN}"])
async def test_an_alias_is_read_back_as_it_was_wanted(zone: GroupZone, target: str) -> None:
    options = alias_to(f"{target}.", zone.id)
    for type_, value in VALUES.items():
        record = RecordSet(RecordKey(target, type_), 60, (value,))
        wanted = ROUTE53.desired(item(type_, name="www", ttl=None, options=options), DOMAIN)
        await zone.send(record, wanted)
        (found,) = await zone.read()
        assert (ROUTE53.digest(found), ROUTE53.spec_fields(found)) == (ROUTE53.digest(wanted), {"options": options})
        await zone.send(before=(found, record))


async def test_a_primary_without_a_health_check_is_refused_and_blames_no_sibling(zone: GroupZone) -> None:
    error = await failure(zone.send(member("main", failover="Primary"), member("spare", failover="Secondary")))
    assert [(each.set_identifier, each.cause) for each in error.refusals] == [("main", Cause.MALFORMED)]


async def test_the_health_of_cloudfront_cannot_be_evaluated(zone: GroupZone) -> None:
    error = await failure(zone.send(member("main", failover="Primary", **alias_to(*CLOUDFRONT, evaluates=True))))
    assert "CloudFront" in error.message
    await zone.send(member("main", failover="Primary", **alias_to(*CLOUDFRONT)))


async def test_unknown_regions_and_wrong_tags_are_refused(zone: GroupZone) -> None:
    errors = (
        await failure(zone.send(member("main", latencyRegion="eu-east-1"))),
        await failure(zone.service.create_private_zone(DOMAIN, "private", Network("vpc-1", "eu-east-1"))),
        await failure(zone.service.change_tags(zone.id, {"team": "R&D", "good": "yes"}, ())),
    )
    assert {each.failure for each in errors} == {Failure.INVALID_REQUEST}
    assert await zone.service.tags(zone.id) == {}
