"""The cause that AWS gives reaches the message, without account ids."""

import pytest

from libdnsapi.engine.errors import Failure
from libdnsapi.engine.failures import failure_message
from route53_controller.aws.codes import error_from_response
from route53_controller.aws.credentials import RoleStep
from tests.route53_controller.aws.adapter import Adapter, failure
from tests.route53_controller.aws.world import answer

USER = "User: arn:aws:iam::123456789012:user/dns is not authorized to"
GET = f"{USER} perform: route53:GetHostedZone on resource: arn:aws:route53:::hostedzone/Z1"


@pytest.mark.parametrize(
    ("code", "text", "said"),
    [
        ("AccessDenied", f"{USER} access this resource", "another AWS account"),
        ("AccessDenied", f"{GET} with an explicit deny in a service control policy", "Deny in a service control"),
        ("AccessDenied", f"{GET} with an explicit deny in an identity-based policy", "Deny in an IAM policy"),
        ("AccessDenied", f"{GET} because no permissions boundary allows the action", "permissions boundary"),
        ("AccessDenied", f"{GET} because no VPC endpoint policy allows the action", "VPC endpoint policy"),
        ("AccessDenied", f"{USER} perform: sts:AssumeRole on resource: x", "trust policy"),
        ("AccessDenied", "Not authorized to perform sts:AssumeRoleWithWebIdentity", "service account"),
        ("InvalidIdentityToken", "No OpenIDConnect provider found in your account for https://x", "OIDC provider"),
        ("InvalidIdentityToken", "Incorrect token audience", "audience"),
        ("InvalidDomainName", "a.example.com is reserved by AWS!", "a domain that you own"),
        ("DelegationSetNotAvailable", "", "hosted zones of this name"),
        ("TooManyHostedZones", "Limits Exceeded", "quota of hosted zones"),
        ("LimitsExceeded", "Limits Exceeded: MAX_VPCS_ASSOCIATED_BY_ZONE for 123456789012", "MAX_VPCS_ASSOCIATED"),
    ],
)
def test_the_message_has_the_cause(code: str, text: str, said: str) -> None:
    message = failure_message(error_from_response(answer(code, text), "route53:GetHostedZone"))
    assert said in message
    assert "123456789012" not in message
    assert "grant it in the IAM policy" not in message


async def test_the_zone_of_another_account_is_denied_and_not_gone(adapter: Adapter) -> None:
    zone = (await adapter.client().create_hosted_zone("example.com", "ours")).zone
    other = adapter.client(steps=(RoleStep("arn:aws:iam::111111111111:role/hop", "hop"),), account="111111111111")
    error = await failure(other.get_hosted_zone(zone.id))
    assert error.failure is Failure.ACCESS_DENIED
    assert "another AWS account" in error.message
