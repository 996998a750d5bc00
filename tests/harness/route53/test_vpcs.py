"""VPCs have owners, other accounts need an authorization, and each VPC has its own view of DNS."""

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Any

import dns.message
import dns.query
import dns.rcode
import pytest
from botocore.exceptions import ClientError

from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.emulators.route53.remote import Remote

if TYPE_CHECKING:
    from types_aiobotocore_route53.client import Route53Client

OURS, THEIRS = "111111111111", "222222222222"
OWNERS = {"vpc-1": OURS, "vpc-2": OURS, "vpc-3": OURS, "vpc-theirs": THEIRS}


def vpc(id_: str, region: str = "eu-west-1") -> Any:  # noqa: ANN401 — the SDK's type lists the regions
    return {"VPCId": id_, "VPCRegion": region}


async def code(call: Awaitable[object]) -> str:
    try:
        await call
    except ClientError as error:
        return error.response["Error"]["Code"]
    return ""


@pytest.fixture
async def private(remote: Remote, route53: Route53Client) -> str:
    vpcs: Any = {id_: {"accountId": owner, "region": "eu-west-1"} for id_, owner in OWNERS.items()}
    remote.settings(vpcs=vpcs, strictVpcs=True, accounts={"AKIDTHEIRS": THEIRS})
    created = await route53.create_hosted_zone(Name="example.com", CallerReference="private", VPC=vpc("vpc-1"))
    return created["HostedZone"]["Id"].removeprefix("/hostedzone/")


@pytest.mark.parametrize(
    ("wanted", "expected"),
    [
        (vpc("vpc-2"), ""),
        (vpc("vpc-2", "us-east-1"), "InvalidVPCId"),
        (vpc("vpc-unknown"), "InvalidVPCId"),
        (vpc("vpc-theirs"), "InvalidVPCId"),
        (vpc("vpc-1"), "ConflictingDomainExists"),
    ],
)
@pytest.mark.parametrize("creates", [True, False])
async def test_a_vpc_must_be_the_callers_and_have_no_zone_of_the_name(
    route53: Route53Client,
    private: str,
    wanted: dict[str, str],
    expected: str,
    creates: bool,
) -> None:
    if creates:
        assert await code(route53.create_hosted_zone(Name="example.com", CallerReference="r", VPC=wanted)) == expected
    else:
        assert await code(route53.associate_vpc_with_hosted_zone(HostedZoneId=private, VPC=wanted)) == expected


async def test_another_account_associates_only_after_an_authorization(
    route53: Route53Client, private: str, connect: Callable[..., Any]
) -> None:
    other, request = await connect("route53", "AKIDTHEIRS"), {"HostedZoneId": private, "VPC": vpc("vpc-theirs")}
    assert await code(other.associate_vpc_with_hosted_zone(**request)) == "NotAuthorizedException"
    assert await code(other.create_vpc_association_authorization(**request)) == "AccessDenied"
    await route53.create_vpc_association_authorization(**request)
    await other.associate_vpc_with_hosted_zone(**request)
    await route53.delete_vpc_association_authorization(**request)
    assert (await route53.get_hosted_zone(Id=private))["VPCs"] == [vpc("vpc-1"), vpc("vpc-theirs")]
    assert await code(other.disassociate_vpc_from_hosted_zone(**request)) == ""


async def test_associations_and_authorizations_have_quotas(
    route53: Route53Client, private: str, remote: Remote
) -> None:
    remote.settings(maxVpcsPerZone=1, maxVpcAuthorizations=0)
    request = {"HostedZoneId": private, "VPC": vpc("vpc-2")}
    assert await code(route53.associate_vpc_with_hosted_zone(**request)) == "LimitsExceeded"
    assert await code(route53.create_vpc_association_authorization(**request)) == "TooManyVPCAssociationAuthorizations"


@pytest.mark.parametrize(
    ("vpc_id", "name", "expected"),
    [
        ("", "www", "192.0.2.1"),
        ("vpc-1", "www", "10.0.0.1"),
        ("vpc-2", "www", "192.0.2.1"),
        ("", "shop", "192.0.2.1"),
        ("vpc-1", "shop", "NXDOMAIN"),
    ],
)
def test_a_private_zone_overrides_its_whole_domain_in_its_vpcs(
    remote: Remote, zone: str, private: str, vpc_id: str, name: str, expected: str
) -> None:
    for zone_id, label, address in (
        (zone, "www", "192.0.2.1"),
        (zone, "shop", "192.0.2.1"),
        (private, "www", "10.0.0.1"),
    ):
        record = RecordDocument(name=f"{label}.example.com", type="A", values=(address,))
        remote.edit(RecordEdits(hosted_zone_id=zone_id, put=(record,)))
    port = remote.vpc_dns_port(vpc_id) if vpc_id else remote.dns_port
    answer = dns.query.udp(dns.message.make_query(f"{name}.example.com", "A"), "127.0.0.1", 30, port)
    assert (str(answer.answer[0][0]) if answer.answer else dns.rcode.to_text(answer.rcode())) == expected
