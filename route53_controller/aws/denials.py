"""Why AWS denied a call, and who must change what. No text of AWS is passed on. Pure.

Source: IAM User Guide, "Troubleshoot access denied error messages".
"""

import re

from libdnsapi.provider import Failure, ServiceError, point_to_log
from route53_controller.aws.callers import name_caller

FORBIDDEN_CODES = ("AccessDenied", "AccessDeniedException", "NotAuthorized", "UnauthorizedOperation")
"""Codes for a known caller that lacks the permission."""
_DENIED_MESSAGES = {
    "ExpiredToken": "the credentials have expired",
    "ExpiredTokenException": "the credentials have expired",
    "InvalidAccessKeyId": "the access key is not known to AWS",
    "InvalidClientTokenId": "the access key is not known to AWS",
    "UnrecognizedClientException": "the access key is not known to AWS",
    "SignatureDoesNotMatch": "the request's signature was refused: wrong secret key, or wrong clock",
    "InvalidSignatureException": "the request's signature was refused: wrong secret key, or wrong clock",
    "RequestExpired": "the request's time was refused: check the clock of the node",
    "RequestTimeTooSkewed": "the request's time was refused: check the clock of the node",
    "OptInRequired": "the account is not signed up for this service",
}
_GRANT = "grant it in the IAM policy of the identity's role or user"
_NOT_ABOUT_IAM = frozenset({"RequestExpired", "RequestTimeTooSkewed", "OptInRequired"})
_ACTION = re.compile(r"\b(?:route53|sts|iam|ec2|kms):[A-Z][A-Za-z]+")
_OPTIONAL = re.compile(r"^kms:|DNSSEC$|KeySigningKey$")
"""Rights that only DNSSEC needs. Their denial is no ACCESS_DENIED, which raises an alert and a check of the account."""
_OTHER_ACCOUNT = "is not authorized to access this resource"
"""The text with which Route 53 denies access to another account's resource. IAM's denials name an action instead."""
_POLICY = re.compile(r"(?:service control|resource control|session|VPC endpoint) policy|permissions boundary")
_ALLOW_TWICE = "allow it in the role's trust policy, and in the caller's IAM policy"
_TRUST = {
    "sts:AssumeRole": "check the role's ARN, trust policy and externalID, and the caller's IAM policy",
    # EKS Pod Identity passes its session's tags on to each further role. A source identity travels alike.
    "sts:TagSession": _ALLOW_TWICE,
    "sts:SetSourceIdentity": _ALLOW_TWICE,
    "sts:AssumeRoleWithWebIdentity": "check the role's ARN, and that its trust policy names the service account",
}


def denial(code: str, text: str, operation: str) -> ServiceError:
    """Return the error for a denied call."""
    named, forbidden = _ACTION.search(text), code in FORBIDDEN_CODES
    action = named[0] if named else operation
    message = _DENIED_MESSAGES.get(code, f"AWS denied {action}")
    if not forbidden:
        advice = "" if code in _NOT_ABOUT_IAM else "check the identity's IAM credentials"
    elif _OTHER_ACCOUNT in text:
        message += ": the hosted zone belongs to another AWS account"
        advice = "check its id, or use an identity of that account"
    else:
        advice = _policy_advice(text, action)
    failure = Failure.INVALID_REQUEST if forbidden and _OPTIONAL.search(action) else Failure.ACCESS_DENIED

    # With a web identity, AWS sees no caller yet.
    if forbidden and action != "sts:AssumeRoleWithWebIdentity":
        advice = point_to_log(advice)
    caller = name_caller(text.removeprefix("User: "))
    return ServiceError(failure, message, code, forbidden=forbidden, advice=advice, caller=caller)


def _policy_advice(text: str, action: str) -> str:
    policy = f"a {found[0]}" if (found := _POLICY.search(text)) else ""
    if "explicit deny" in text:
        return f"remove the explicit Deny in {policy or 'an IAM policy'}, which overrides every grant"
    return f"{policy} must allow it" if policy else _TRUST.get(action, _GRANT)
