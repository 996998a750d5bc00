"""The VPCs of private hosted zones: associations, and authorizations for other accounts.

Source of the rules and codes: API reference, each action and its errors. The texts of the messages are assumed.
"""

from typing import Final

from e2e.emulators.route53.actions.rendering import change_info, vpc_element
from e2e.emulators.route53.call import Call, Operation, Reply
from e2e.emulators.route53.errors import AwsError, no_such_hosted_zone
from e2e.emulators.route53.regions import check_region
from e2e.emulators.route53.xml import Reader, document, element, optional, wrap
from e2e.emulators.route53.zone import HostedZone, Vpc

PAGE: Final = 50


def associate(call: Call) -> Reply:
    """Add a VPC of the caller to a private zone: its own, or one that has authorized this VPC."""
    zone, vpc = _any_accounts_zone(call), _vpc(call)
    if not zone.private:
        raise AwsError("PublicZoneVPCAssociation", "A public hosted zone cannot be associated with a VPC.")
    if zone.account_id != call.caller.account_id and vpc not in zone.authorized:
        message = f"The VPC: {vpc.id} has not authorized to associate with your hosted zone."
        raise AwsError("NotAuthorizedException", message, 401)
    check_usable(call, vpc, zone.name)
    if len(zone.vpcs) >= call.state.settings.max_vpcs_per_zone:
        raise AwsError("LimitsExceeded", "Limits Exceeded: MAX_VPCS_ASSOCIATED_BY_ZONE")
    zone.vpcs.append(vpc)
    return _reply(call, "AssociateVPCWithHostedZoneResponse")


def check_usable(call: Call, vpc: Vpc, name: str) -> None:
    """Refuse a VPC that is not the caller's, or that has a zone of this name.

    Assumed: the zone that is being associated counts too, so a repeated association fails.
    """
    if _owner(call, vpc) not in {call.caller.account_id, ""}:
        raise _invalid(vpc)
    for other in call.state.zones.values():
        if other.name == name and vpc in other.vpcs:
            message = (
                f"The VPC {vpc.id} in region {vpc.region} has already been associated with the hosted zone {other.id} "
                "with the same domain name."
            )
            raise AwsError("ConflictingDomainExists", message)


def disassociate(call: Call) -> Reply:
    """Take a VPC from a private zone that has others. The accounts of the zone and of the VPC may do so."""
    vpc, known = _vpc(call), call.state.settings.vpcs
    owns_vpc = vpc.id in known and known[vpc.id].account_id == call.caller.account_id
    zone = _any_accounts_zone(call) if owns_vpc else call.zone()
    if vpc not in zone.vpcs:
        raise AwsError("VPCAssociationNotFound", "The specified VPC is not associated with the hosted zone.", 404)
    if len(zone.vpcs) == 1:
        raise AwsError("LastVPCAssociation", "The specified VPC is the last one of the hosted zone.")
    zone.vpcs.remove(vpc)
    return _reply(call, "DisassociateVPCFromHostedZoneResponse")


def authorize(call: Call) -> Reply:
    """Allow the VPC's account to associate it. Assumed: the call can be repeated, and does not look the VPC up."""
    zone, vpc = call.zone(), _vpc(call)
    if vpc not in zone.authorized:
        if len(zone.authorized) >= call.state.settings.max_vpc_authorizations:
            raise AwsError("TooManyVPCAssociationAuthorizations", "The hosted zone has too many authorizations.")
        zone.authorized.append(vpc)
    body = document("CreateVPCAssociationAuthorizationResponse", element("HostedZoneId", zone.id), vpc_element(vpc))
    return Reply(body)


def deauthorize(call: Call) -> Reply:
    """Delete an authorization. An association stays."""
    zone, vpc = call.zone(), _vpc(call)
    if vpc not in zone.authorized:
        raise AwsError("VPCAssociationAuthorizationNotFound", "The specified VPC is not authorized.", 404)
    zone.authorized.remove(vpc)
    return Reply(document("DeleteVPCAssociationAuthorizationResponse"))


def list_authorizations(call: Call) -> Reply:
    """List a zone's authorizations; `nexttoken` is the position of the page's first one."""
    zone, token = call.zone(), call.query.get("nexttoken", "0")
    if not (token.isascii() and token.isdigit()):
        raise AwsError("InvalidPaginationToken", "The pagination token is invalid.")
    end = int(token) + PAGE
    body = document(
        "ListVPCAssociationAuthorizationsResponse",
        element("HostedZoneId", zone.id),
        optional("NextToken", str(end) if end < len(zone.authorized) else ""),
        wrap("VPCs", *map(vpc_element, zone.authorized[int(token) : end])),
    )
    return Reply(body)


def _owner(call: Call, vpc: Vpc) -> str:
    """Return the VPC's account, or "" if the settings let everybody use it. Raises AwsError InvalidVPCId."""
    check_region(vpc.region, "VPCRegion")
    settings = call.state.settings
    known = settings.vpcs.get(vpc.id)
    if known is None and not settings.strict_vpcs:
        return ""
    if known is None or known.region != vpc.region:
        raise _invalid(vpc)
    return known.account_id


def _invalid(vpc: Vpc) -> AwsError:
    return AwsError("InvalidVPCId", f"The VPC: {vpc.id} in region {vpc.region} that you provided is not authorized.")


def _any_accounts_zone(call: Call) -> HostedZone:
    zone = call.state.zones.get(call.path["zone"].removeprefix("/hostedzone/"))
    if zone is None:
        raise no_such_hosted_zone(call.path["zone"])
    return zone


def _vpc(call: Call) -> Vpc:
    request = Reader.parse(call.body)
    return Vpc(request.text("VPC/VPCRegion"), request.text("VPC/VPCId"))


def _reply(call: Call, name: str) -> Reply:
    change = call.state.submit(call.caller.account_id)
    return Reply(document(name, change_info(change, call.state.monotonic())))


_ZONE: Final = "/2013-04-01/hostedzone/{zone}"
OPERATIONS: Final = (
    Operation("AssociateVPCWithHostedZone", "POST", f"{_ZONE}/associatevpc", associate),
    Operation("DisassociateVPCFromHostedZone", "POST", f"{_ZONE}/disassociatevpc", disassociate),
    Operation("CreateVPCAssociationAuthorization", "POST", f"{_ZONE}/authorizevpcassociation", authorize),
    Operation("DeleteVPCAssociationAuthorization", "POST", f"{_ZONE}/deauthorizevpcassociation", deauthorize),
    Operation("ListVPCAssociationAuthorizations", "GET", f"{_ZONE}/authorizevpcassociation", list_authorizations),
)
