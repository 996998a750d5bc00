"""The VPCs of the simulated account, and Route 53's calls for them."""

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import NetworkAction
from libdnsapi.engine.errors import ServiceError
from route53_controller.aws.codes import error_from_response
from tests.simulation.world.calls import Calls

REGION = "eu-west-1"
VPCS = ("vpc-0000000a", "vpc-0000000b", "vpc-0000000c")
WRONG_VPC = "vpc-0000dead"
FOREIGN_VPC = "vpc-0000000f"
"""It belongs to another account."""


def listed(*vpcs: str) -> list[JsonObject]:
    """Return the parameter of a class."""
    return [
        {"id": each, "region": REGION} | ({"association": "Authorize"} if each == FOREIGN_VPC else {}) for each in vpcs
    ]


def change_vpc(calls: Calls, action: NetworkAction, vpc: str, sent_at: float) -> None:
    zone, log = calls.zone, calls.log.networks
    match action:
        case NetworkAction.ASSOCIATE:
            if vpc not in VPCS or vpc in zone.vpcs:
                raise _refusal("ConflictingDomainExists" if vpc in zone.vpcs else "InvalidVPCId")
            log.added(vpc, sent_at)
            zone.vpcs.append(vpc)
        case NetworkAction.DISASSOCIATE:
            if vpc not in zone.vpcs or len(zone.vpcs) == 1:
                raise _refusal("LastVPCAssociation" if vpc in zone.vpcs else "VPCAssociationNotFound")
            log.removed(vpc, sent_at)
            zone.vpcs.remove(vpc)
        case NetworkAction.AUTHORIZE:
            log.added(vpc, sent_at)
            zone.authorized.add(vpc)
        case NetworkAction.REVOKE:
            if vpc not in zone.authorized:
                raise _refusal("VPCAssociationAuthorizationNotFound")
            zone.authorized.remove(vpc)


def _refusal(code: str) -> ServiceError:
    return error_from_response({"Error": {"Code": code}}, "the call")
