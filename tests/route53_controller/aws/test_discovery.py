"""Discovery of hosted zones at the emulator."""

from libdnsapi.api.providers.route53.identity import Route53Identity
from route53_controller.identity.check import checked
from tests.route53_controller.aws.adapter import ACCOUNT, Adapter

SPEC = {"accountID": ACCOUNT, "region": "us-east-1", "credentials": {"runtime": {}}, "zoneDiscovery": {"enabled": True}}
IDENTITY = Route53Identity.model_validate({"metadata": {"namespace": "platform", "name": "main"}, "spec": SPEC})


async def test_a_name_that_the_status_cannot_hold_hides_no_other_zone(adapter: Adapter) -> None:
    client = adapter.client()
    await client.create_hosted_zone("example.com", "plain")
    await client.create_hosted_zone(r"\344" * 63 + ".example.com", "escaped")
    assert [each.name for each in (await checked(IDENTITY, client)).status.hosted_zones] == ["example.com"]
