"""The SDK's calls about DNSSEC. Its status messages are not read, because they can contain ARNs."""

from typing import TYPE_CHECKING
from uuid import uuid4

from route53_controller.aws.api import ChangeInfo, Dnssec, DnssecAction, DnssecChange, SigningKey
from route53_controller.aws.shapes import change_info

if TYPE_CHECKING:
    from types_aiobotocore_route53 import Route53Client


async def read(sdk: Route53Client, zone_id: str) -> Dnssec:
    """Return the status and the keys."""
    answer = await sdk.get_dnssec(HostedZoneId=zone_id)
    keys = (
        SigningKey(key["Name"], key["Status"], key.get("DNSKEYRecord", ""), key.get("DSRecord", ""), key["KmsArn"])
        for key in answer["KeySigningKeys"]
    )
    return Dnssec(answer["Status"]["ServeSignature"], tuple(keys))


async def change(sdk: Route53Client, zone_id: str, step: DnssecChange) -> ChangeInfo:
    """Make one change."""
    match step.action:
        case DnssecAction.CREATE:
            created = await sdk.create_key_signing_key(
                CallerReference=uuid4().hex,  # the key's name already prevents a second one
                HostedZoneId=zone_id,
                KeyManagementServiceArn=step.kms_arn,
                Name=step.name,
                Status="ACTIVE",
            )
            return change_info(created["ChangeInfo"])
        case DnssecAction.ACTIVATE:
            return change_info((await sdk.activate_key_signing_key(HostedZoneId=zone_id, Name=step.name))["ChangeInfo"])
        case DnssecAction.ENABLE:
            return change_info((await sdk.enable_hosted_zone_dnssec(HostedZoneId=zone_id))["ChangeInfo"])
        case DnssecAction.DISABLE:
            return change_info((await sdk.disable_hosted_zone_dnssec(HostedZoneId=zone_id))["ChangeInfo"])
        case DnssecAction.DEACTIVATE:
            return change_info(
                (await sdk.deactivate_key_signing_key(HostedZoneId=zone_id, Name=step.name))["ChangeInfo"]
            )
        case DnssecAction.DELETE:
            return change_info((await sdk.delete_key_signing_key(HostedZoneId=zone_id, Name=step.name))["ChangeInfo"])
