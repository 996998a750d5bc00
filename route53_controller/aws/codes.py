"""Maps AWS error codes to our kinds of failure, and removes secrets from AWS messages. Pure.

Sources: Amazon Route 53 API Reference (Errors of each action, Common Errors) and AWS STS API Reference (Common Errors),
in the form of botocore's `ClientError.response`.
"""

import re
from collections.abc import Collection, Container, Iterable, Mapping
from http import HTTPStatus

from libdnsapi.provider import Failure, ServiceError
from route53_controller.aws.denials import FORBIDDEN_CODES, denial
from route53_controller.aws.errors import RefusedBatchError

MESSAGE_LIMIT = 512
NO_SUCH_HEALTH_CHECK = "NoSuchHealthCheck"
DS_IN_PARENT = "KeySigningKeyInParentDSRecord"
THROTTLED_CODES = (
    "Throttling",
    "ThrottlingException",
    "ThrottledException",
    "RequestThrottled",
    "RequestThrottledException",
    "RequestLimitExceeded",
    "TooManyRequestsException",
    "SlowDown",
    "429",
)
DENIED_CODES = (
    *FORBIDDEN_CODES,
    "AuthFailure",
    "ExpiredToken",
    "ExpiredTokenException",
    "IncompleteSignature",
    "InvalidAccessKeyId",
    "InvalidClientTokenId",
    "InvalidSignatureException",
    "MissingAuthenticationToken",
    "MissingAuthenticationTokenException",
    "OptInRequired",
    "RequestExpired",
    "RequestTimeTooSkewed",
    "SignatureDoesNotMatch",
    "UnrecognizedClientException",
    "401",
    "403",
)
UNAVAILABLE_CODES = (
    "InternalError",
    "InternalFailure",
    "InternalServerError",
    "RequestTimeout",
    "RequestTimeoutException",
    "ServiceFailure",
    "ServiceUnavailable",
    "Unavailable",
    "500",
    "502",
    "503",
    "504",
)
_ANY_QUOTA = "a Route 53 quota is used up"
_FULL_ZONE = re.compile(
    r"(?=[^']*(?:limit|quota|maximum|more than))[^']*(?:resource record sets|RRSETS_BY_ZONE)", re.IGNORECASE
)
"""A reason of InvalidChangeBatch that is about the zone's quota. AWS does not document the words.

A known one is "Exceeded limit MAX_RRSETS_BY_ZONE for zone: ID" (DNSControl/dnscontrol#908).
Only the text before the first quote counts, because users control what is quoted.
"""
_TABLE: tuple[tuple[Failure, str, tuple[str, ...]], ...] = (
    (Failure.THROTTLED, "AWS limits the request rate", THROTTLED_CODES),
    (
        Failure.PRIOR_REQUEST_NOT_COMPLETE,
        "Route 53 is still processing an earlier request for this hosted zone",
        ("PriorRequestNotComplete", "ConcurrentModification"),
    ),
    (Failure.ACCESS_DENIED, "", DENIED_CODES),
    (
        Failure.NO_SUCH_ZONE,
        "the hosted zone does not exist in this account",
        ("NoSuchHostedZone", "HostedZoneNotFound"),
    ),
    (Failure.NO_SUCH_CHANGE, "Route 53 no longer knows the change", ("NoSuchChange",)),
    (
        Failure.ZONE_TOKEN_USED,
        "a hosted zone was already created with this caller reference",
        ("HostedZoneAlreadyExists",),
    ),
    (
        Failure.ZONE_NOT_EMPTY,
        "the hosted zone still holds record sets that are not managed here",
        ("HostedZoneNotEmpty",),
    ),
    (Failure.CONFLICT, "", ("ConflictingDomainExists",)),
    (Failure.CONFLICT, "a private hosted zone must keep its last VPC", ("LastVPCAssociation",)),
    (
        Failure.INVALID_REQUEST,
        "AWS does not find the VPC in this region and account",
        ("InvalidVPCId", "NotAuthorizedException"),
    ),
    (
        Failure.LIMIT_EXCEEDED,
        "the Route 53 quota for authorizations of VPCs is used up",
        ("TooManyVPCAssociationAuthorizations",),
    ),
    (Failure.INVALID_REQUEST, "Route 53 cannot use the KMS key", ("InvalidKMSArn",)),
    (Failure.INVALID_REQUEST, "Route 53 still sees a DS at the parent, or could not look it up", (DS_IN_PARENT,)),
    (Failure.BATCH_REFUSED, "", ("InvalidChangeBatch",)),
    (Failure.BATCH_REFUSED, "a health check does not exist in this account", (NO_SUCH_HEALTH_CHECK,)),
    (Failure.LIMIT_EXCEEDED, _ANY_QUOTA, ("LimitsExceeded", "LimitExceeded")),
    (Failure.LIMIT_EXCEEDED, "the account's quota of hosted zones is used up", ("TooManyHostedZones",)),
    (Failure.LIMIT_EXCEEDED, "Route 53 allows no more hosted zones of this name", ("DelegationSetNotAvailable",)),
    (
        Failure.UNAVAILABLE,
        "AWS had an internal error",
        UNAVAILABLE_CODES,
    ),
    (
        Failure.CREDENTIALS_UNAVAILABLE,
        "the web identity token was not accepted",
        ("IDPRejectedClaim", "InvalidIdentityToken", "IDPCommunicationError"),
    ),
)
_CODES = {code: (failure, message) for failure, message, codes in _TABLE for code in codes}
_CHECK_VPC = "check its id and region in the ZoneClass. A VPC of another account needs association: Authorize"
_ADVICE = {
    "InvalidVPCId": _CHECK_VPC,
    "NotAuthorizedException": _CHECK_VPC,
    "LastVPCAssociation": "add another VPC to the ZoneClass",
    "DelegationSetNotAvailable": "if you own the domain, contact AWS Support",
    "InvalidKMSArn": (
        "it must be an enabled ECC_NIST_P256 key in us-east-1. Allow kms:DescribeKey, kms:GetPublicKey, kms:Sign and "
        "kms:CreateGrant for the identity and for dnssec-route53.amazonaws.com"
    ),
    "HostedZonePartiallyDelegated": "delegate the domain to exactly the name servers of this Zone",
    "InvalidDomainName": "create the Zone with a domain that you own",
}
_CAUSES = (
    ("HostedZoneNotEmpty", "Key Signing Key", "the hosted zone still has DNSSEC key signing keys"),
    ("InvalidIdentityToken", "No OpenIDConnect provider", "the AWS account has no OIDC provider for this cluster"),
    ("InvalidIdentityToken", "audience", "the OIDC provider in AWS does not accept the token's audience"),
    ("InvalidIdentityToken", "thumbprint", "the OIDC provider in AWS has a wrong certificate thumbprint"),
    ("InvalidIdentityToken", "verification key", "AWS cannot fetch the keys of the cluster's OIDC issuer"),
)
"""Codes with several causes: the code, words in AWS's text, and our message."""


_WORD = re.compile(r"(?<![^\s'\"\[(])[^\s'\"\[(),\]]+(?=[\s'\",\])]|$)")
"""Matches a text that may be a whole DNS name."""
_SECRETS = (
    (re.compile(r"arn:aws[a-z-]*:[^\s\"'<>,\])]*"), "[arn]"),
    (re.compile(r"\b(?:AKIA|ASIA|ABIA|ACCA|AGPA|AIDA|AIPA|ANPA|ANVA|APKA|AROA|ASCA)[A-Z0-9]{12,}\b"), "[key]"),
    (re.compile(r"(?i)\(?\brequest ?id:? ?[^\s)]*\)?"), "[request]"),
    (re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b", re.IGNORECASE), "[id]"),
    (re.compile(r"(?<![0-9A-Za-z])[0-9]{12}(?![0-9A-Za-z])"), "[account]"),
)


CUT = "Message was too long, it was truncated."
"""The beginning of Route 53's message when it shows only some of the reasons."""


def sanitised(text: str, own_names: Iterable[str] = ()) -> str:
    """Return AWS's message without ARNs, account ids, keys and request ids, at most 512 characters."""
    return masked(text, own_names)[:MESSAGE_LIMIT]


def masked(text: str, own_names: Iterable[str] = ()) -> str:
    """Return AWS's whole message without ARNs, account ids, keys and request ids.

    DNS names from the request stay readable, even if one of their labels looks like an id, because their owner must
    recognise them. A name with a single label is an exception, since it could be used to guess an account id.
    """
    return _masked(text, _own(own_names))


def _own(names: Iterable[str]) -> frozenset[str]:
    """Return the DNS names to leave unmasked. They are collected once, as an AWS error can have a thousand reasons."""
    return frozenset(bare for name in names if "." in (bare := _bare(name)))


def _masked(text: str, own: Container[str]) -> str:
    clean, done = "", 0
    for word in _WORD.finditer(text):
        if _bare(word[0]) in own and _without_secrets(word[0]) != word[0]:
            clean, done = clean + _without_secrets(text[done : word.start()]) + word[0], word.end()
    return (clean + _without_secrets(text[done:])).strip()


def _bare(name: str) -> str:
    return name.removesuffix(".").lower()


def error_from_response(
    response: Mapping[str, object], operation: str, own_names: Collection[str] = ()
) -> ServiceError:
    """Translate botocore's error for an answer. `own_names` are the DNS names in the request.

    `response` is `ClientError.response`. InvalidChangeBatch has two forms. Usually all reasons are in one message in
    brackets. In the form of the API reference, the code is empty and the reasons are under `Messages`.
    """
    error = response.get("Error")
    details: Mapping[str, object] = error if isinstance(error, dict) else {}
    code = str(details.get("Code") or "")
    text = str(details.get("Message") or "")

    has_reference_form = not code and "Messages" in response
    if code == "InvalidChangeBatch" or has_reference_form:
        listed = listed_messages(response.get("Messages"), own_names)
        return _invalid_change_batch(listed or split_messages(text, own_names))

    failure, usual_message = _CODES.get(code, (_unknown_failure(response), ""))
    if failure is Failure.ACCESS_DENIED:
        return denial(code, text, operation)
    message = _choose_message(code, text, usual_message, own_names) or f"{operation} was refused"
    return ServiceError(failure, message, code, advice=_ADVICE.get(code))


def _choose_message(code: str, text: str, usual_message: str, own_names: Collection[str]) -> str:
    """Return our message for an error if we have one, and else AWS's `text` without secrets."""
    for known_code, words, cause in _CAUSES:
        if known_code == code and words in text:
            return cause
    if usual_message == _ANY_QUOTA and text:  # only AWS's text says which quota it is
        return sanitised(f"{usual_message}: {text}", own_names)
    return usual_message or sanitised(text, own_names)


def listed_messages(messages: object, own_names: Collection[str] = ()) -> tuple[str, ...]:
    """Return the texts under an answer's `Messages`, in any of botocore's forms."""
    own = _own(own_names)
    return tuple(_masked(text, own) for text in _texts(messages))


def _texts(messages: object) -> Iterable[str]:
    match messages:
        case str():
            return (messages,) if messages.strip() else ()
        case list() | tuple():
            return (text for message in messages for text in _texts(message))
        case dict():
            return _texts(messages.get("Message"))
        case _:
            return ()


def split_messages(text: str, own_names: Collection[str] = ()) -> tuple[str, ...]:
    """Split `[first reason, second reason]` into its reasons, without secrets.

    A comma separates two reasons only outside of brackets and quotes, and only before a capital letter that does not
    begin `SetIdentifier`. If the text is not clear, it stays whole. AWS shortens long messages and says so. The last
    reason may then be incomplete and is dropped, unless it is the only one.
    """
    body = text.strip()
    is_cut = body.startswith(CUT)
    if is_cut:
        body = body.removeprefix(CUT).lstrip().removeprefix("[")
    elif body.startswith("[") and body.endswith("]"):
        body = body[1:-1]
    own = _own(own_names)
    pieces, start = [], 0
    for found in re.finditer(r", (?!SetIdentifier )(?=[A-Z])", body):
        if _balanced(body[start : found.start()]):
            pieces.append(body[start : found.start()])
            start = found.end()
    if not (is_cut and pieces):
        pieces.append(body[start:])
    return tuple(clean for piece in pieces if (clean := _masked(piece, own)))


def _invalid_change_batch(messages: tuple[str, ...]) -> ServiceError:
    first = messages[0][:MESSAGE_LIMIT] if messages else "Route 53 gave no reason"
    failure = Failure.LIMIT_EXCEEDED if any(map(_FULL_ZONE.match, messages)) else Failure.BATCH_REFUSED
    return RefusedBatchError(failure, first, "InvalidChangeBatch", messages=messages)


def _unknown_failure(response: Mapping[str, object]) -> Failure:
    metadata = response.get("ResponseMetadata")
    status = metadata.get("HTTPStatusCode") if isinstance(metadata, dict) else None
    if isinstance(status, int) and status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        return Failure.UNAVAILABLE
    return Failure.INVALID_REQUEST


def _without_secrets(text: str) -> str:
    for pattern, replacement in _SECRETS:
        text = pattern.sub(replacement, text)
    return text


def _balanced(text: str) -> bool:
    return text.count("[") == text.count("]") and text.count("'") % 2 == 0
