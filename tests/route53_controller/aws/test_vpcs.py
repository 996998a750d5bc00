"""Private hosted zones at the fake and at the emulator, and what their failures mean."""

import pytest

from e2e.emulators.route53.remote import Remote
from libdnsapi.engine.adapter import Network, NetworkAction
from libdnsapi.engine.failures import consequence_of, failure_message
from route53_controller.aws import shapes
from route53_controller.aws.api import Route53
from route53_controller.aws.codes import error_from_response
from route53_controller.service import Route53Service
from tests.route53_controller.aws.adapter import Adapter, failure

ONE, TWO = Network("vpc-1", "eu-central-1"), Network("vpc-2", "eu-west-1")


async def test_a_private_zone_has_vpcs_and_no_name_servers(route53: Route53) -> None:
    created = (await route53.create_hosted_zone("example.com", "reference", ONE)).zone
    assert (created.private, created.vpcs, created.name_servers) == (True, (ONE,), ())
    await route53.change_vpc(created.id, NetworkAction.ASSOCIATE, TWO)
    zone = await route53.get_hosted_zone(created.id)
    assert (zone.private, zone.vpcs, zone.name_servers) == (True, (ONE, TWO), ())
    await route53.change_vpc(created.id, NetworkAction.DISASSOCIATE, ONE)
    assert (await route53.get_hosted_zone(created.id)).vpcs == (TWO,)
    assert [(each.private, each.vpcs) for each in await route53.list_hosted_zones_by_name("example.com")] == [
        (True, ())
    ]


@pytest.mark.parametrize(
    ("action", "vpc", "code"),
    [
        (NetworkAction.ASSOCIATE, ONE, "ConflictingDomainExists"),
        (NetworkAction.DISASSOCIATE, ONE, "LastVPCAssociation"),
        (NetworkAction.DISASSOCIATE, TWO, "VPCAssociationNotFound"),
        (NetworkAction.REVOKE, TWO, "VPCAssociationAuthorizationNotFound"),
    ],
)
async def test_a_call_that_does_not_fit_the_vpcs_is_refused(
    route53: Route53,
    action: NetworkAction,
    vpc: Network,
    code: str,
) -> None:
    zone = (await route53.create_hosted_zone("example.com", "reference", ONE)).zone
    assert (await failure(route53.change_vpc(zone.id, action, vpc))).code == code


async def test_authorizations_are_read_across_pages(adapter: Adapter, remote: Remote) -> None:
    service = Route53Service(adapter.client())
    zone = (await service.create_private_zone("example.com", "reference", ONE)).zone
    vpcs = tuple(Network(f"vpc-a{number}", "eu-west-1") for number in range(52))
    for vpc in vpcs:
        await service.change_network(zone.id, NetworkAction.AUTHORIZE, vpc)
    for action in (NetworkAction.REVOKE, NetworkAction.REVOKE, NetworkAction.DISASSOCIATE):
        await service.change_network(zone.id, action, vpcs[0])
    assert await service.authorizations(zone.id) == vpcs[1:]
    assert remote.calls()["ListVPCAssociationAuthorizations"] == 2


@pytest.mark.parametrize(
    ("code", "reason", "words"),
    [
        ("InvalidVPCId", "ProviderInvalidRequest", "needs association: Authorize"),
        ("NotAuthorizedException", "ProviderInvalidRequest", "needs association: Authorize"),
        ("ConflictingDomainExists", "ProviderConflict", "another zone of this or a related name"),
        ("LastVPCAssociation", "ProviderConflict", "add another VPC"),
        ("LimitsExceeded", "ProviderInvalidRequest", "quota"),
        ("TooManyVPCAssociationAuthorizations", "ProviderInvalidRequest", "quota for authorizations"),
        ("ConcurrentModification", "ProviderChangePending", "retries automatically"),
        ("AccessDenied", "ProviderAccessDenied", "AWS denied ec2:DescribeVpcs"),
    ],
)
def test_a_failure_says_what_to_do_and_names_no_account(code: str, reason: str, words: str) -> None:
    text = "Account 123456789012 is not authorized to perform: ec2:DescribeVpcs"
    error = error_from_response({"Error": {"Code": code, "Message": text}}, "route53:AssociateVPCWithHostedZone")
    assert consequence_of(error).reason == reason
    assert words in failure_message(error)
    assert "123456789012" not in failure_message(error)


def test_a_hosted_zone_names_the_service_that_manages_it() -> None:
    service = "servicediscovery.amazonaws.com"
    zone = shapes.hosted_zone(
        {"Id": "Z1", "Name": "example.com.", "CallerReference": "r", "LinkedService": {"ServicePrincipal": service}}
    )
    assert zone.linked_service == service
