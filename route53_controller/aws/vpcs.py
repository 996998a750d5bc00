"""The requests and answers for the VPCs of private hosted zones. Source: Amazon Route 53 API Reference."""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from libdnsapi.provider import Network, NetworkAction

if TYPE_CHECKING:
    from types_aiobotocore_route53 import Route53Client as SdkClient
    from types_aiobotocore_route53.type_defs import CreateHostedZoneRequestTypeDef, VPCTypeDef


def networks(shapes: Iterable[VPCTypeDef]) -> tuple[Network, ...]:
    """Read a list of VPCs."""
    return tuple(Network(shape["VPCId"], shape["VPCRegion"]) for shape in shapes)


def creation_request(name: str, caller_reference: str, vpc: Network | None) -> CreateHostedZoneRequestTypeDef:
    """Write the request for a public hosted zone, or for a private one with this VPC."""
    request: CreateHostedZoneRequestTypeDef = {"Name": name, "CallerReference": caller_reference}
    if vpc is not None:
        request["VPC"], request["HostedZoneConfig"] = _shape(vpc), {"PrivateZone": True}
    return request


async def change(sdk: SdkClient, zone_id: str, action: NetworkAction, vpc: Network) -> None:
    """Associate, disassociate, authorize or deauthorize a VPC for a private hosted zone."""
    match action:
        case NetworkAction.ASSOCIATE:
            await sdk.associate_vpc_with_hosted_zone(HostedZoneId=zone_id, VPC=_shape(vpc))
        case NetworkAction.DISASSOCIATE:
            await sdk.disassociate_vpc_from_hosted_zone(HostedZoneId=zone_id, VPC=_shape(vpc))
        case NetworkAction.AUTHORIZE:
            await sdk.create_vpc_association_authorization(HostedZoneId=zone_id, VPC=_shape(vpc))
        case NetworkAction.REVOKE:
            await sdk.delete_vpc_association_authorization(HostedZoneId=zone_id, VPC=_shape(vpc))


async def authorizations(sdk: SdkClient, zone_id: str, token: str = "") -> tuple[tuple[Network, ...], str]:
    """Return one page of authorized VPCs, and the token of the next page or ""."""
    start = {"NextToken": token} if token else {}
    answer = await sdk.list_vpc_association_authorizations(HostedZoneId=zone_id, **start)
    return networks(answer.get("VPCs", ())), answer.get("NextToken", "")


def _shape(vpc: Network) -> VPCTypeDef:
    return {"VPCId": vpc.id, "VPCRegion": vpc.region}  # type: ignore[typeddict-item]  # the SDK may not know the region
