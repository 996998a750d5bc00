import pytest

from libdnsapi.engine.errors import Failure
from libdnsapi.engine.failures import CONSEQUENCES, Recovery, consequence_of, failure_message
from route53_controller.aws.codes import error_from_response, sanitised, split_messages
from tests.route53_controller.aws.world import answer


@pytest.mark.spec("R53-BU-007")
@pytest.mark.parametrize(
    ("code", "status", "failure"),
    [
        ("Throttling", 400, Failure.THROTTLED),
        ("ThrottlingException", 400, Failure.THROTTLED),
        ("PriorRequestNotComplete", 400, Failure.PRIOR_REQUEST_NOT_COMPLETE),
        ("AccessDenied", 403, Failure.ACCESS_DENIED),
        ("ExpiredToken", 403, Failure.ACCESS_DENIED),
        ("InvalidClientTokenId", 403, Failure.ACCESS_DENIED),
        ("SignatureDoesNotMatch", 403, Failure.ACCESS_DENIED),
        ("403", 403, Failure.ACCESS_DENIED),
        ("NoSuchHostedZone", 404, Failure.NO_SUCH_ZONE),
        ("NoSuchChange", 404, Failure.NO_SUCH_CHANGE),
        ("HostedZoneAlreadyExists", 409, Failure.ZONE_TOKEN_USED),
        ("HostedZoneNotEmpty", 400, Failure.ZONE_NOT_EMPTY),
        ("InvalidChangeBatch", 400, Failure.BATCH_REFUSED),
        ("TooManyHostedZones", 400, Failure.LIMIT_EXCEEDED),
        ("DelegationSetNotAvailable", 400, Failure.LIMIT_EXCEEDED),
        ("InvalidDomainName", 400, Failure.INVALID_REQUEST),
        ("InvalidInput", 400, Failure.INVALID_REQUEST),
        ("InternalFailure", 500, Failure.UNAVAILABLE),
        ("502", 502, Failure.UNAVAILABLE),
        ("NeverHeardOf", 503, Failure.UNAVAILABLE),
        ("NeverHeardOf", 400, Failure.INVALID_REQUEST),
        ("", 500, Failure.UNAVAILABLE),
        ("", 400, Failure.INVALID_REQUEST),
    ],
)
def test_each_error_code_has_one_outcome(code: str, status: int, failure: Failure) -> None:
    error = error_from_response(answer(code, "some text", status), "route53:GetChange")
    assert (error.failure, error.code) == (failure, code)
    assert error.message


SIGNED = "The specified hosted zone contains DNSSEC Key Signing Keys and so cannot be deleted."


@pytest.mark.parametrize(
    ("said", "told"),
    [
        ("The specified hosted zone contains non-required resource record sets", "still holds record sets"),
        (SIGNED, "DNSSEC key signing keys; remove them"),
    ],
)
def test_what_keeps_a_hosted_zone_is_told(said: str, told: str) -> None:
    assert told in failure_message(error_from_response(answer("HostedZoneNotEmpty", said), "route53:DeleteHostedZone"))


DENIED = (
    "User: arn:aws:sts::123456789012:assumed-role/dns/dns-api-ns is not authorized to perform: "
    "route53:ChangeResourceRecordSets on resource: arn:aws:route53:::hostedzone/Z1 because no policy allows it"
)


@pytest.mark.spec("R53-BU-010")
def test_a_denial_names_the_action_and_nothing_else() -> None:
    error = error_from_response(answer("AccessDenied", DENIED, 403), "route53:GetChange")
    assert error.message == "AWS denied route53:ChangeResourceRecordSets"


@pytest.mark.spec("R53-BU-010", "R53-IS-022")
@pytest.mark.parametrize(
    ("said", "kept"),
    [
        ("role arn:aws:iam::123456789012:role/x cannot", "role [arn] cannot"),
        ("arn:aws-us-gov:iam::123456789012:role/path/x, then", "[arn], then"),
        ("account 123456789012 is closed", "account [account] is closed"),
        ("key AKIAIOSFODNN7EXAMPLE is bad", "key [key] is bad"),
        ("failed (Request ID: 5d7d4f2e-1111-2222-3333-0123456789ab)", "failed [request]"),
        ("RequestId: ABC123DEF", "[request]"),
        ("id 5d7d4f2e-1111-2222-3333-0123456789ab", "id [id]"),
        ("zone Z10219583PPQMV0U1KGN2 stays", "zone Z10219583PPQMV0U1KGN2 stays"),
        ("x" * 600, "x" * 512),
    ],
)
def test_what_aws_says_is_sanitised(said: str, kept: str) -> None:
    assert sanitised(said) == kept


NUMBERED = "123456789012.example.com."
UUID = "5d7d4f2e-1111-2222-3333-0123456789ab.example.com."


@pytest.mark.spec("R53-BU-010")
@pytest.mark.parametrize(
    ("said", "kept"),
    [
        (f"name='{NUMBERED}', type='A'", f"name='{NUMBERED}', type='A'"),
        (f"DNS name {NUMBERED} is not permitted", f"DNS name {NUMBERED} is not permitted"),
        (f"targets {NUMBERED}, type A", f"targets {NUMBERED}, type A"),
        ("name 123456789012.example.com exists", "name 123456789012.example.com exists"),
        (f"name {UUID} of account 123456789012", f"name {UUID} of account [account]"),
        (f"name='www.{NUMBERED}'", "name='www.[account].example.com.'"),
        ("123456789012.example.com.evil.net", "[account].example.com.evil.net"),
        ("123456789012.example.community", "[account].example.community"),
        ("123456789012.signin.aws.amazon.com", "[account].signin.aws.amazon.com"),
        ("name='210987654321.example.com.'", "name='[account].example.com.'"),
        ("arn:aws:iam::123456789012:role/123456789012.example.com.", "[arn]"),
        ("account 123456789012. It is closed", "account [account]. It is closed"),
    ],
)
def test_a_name_that_was_sent_is_told_as_it_is_and_no_other(said: str, kept: str) -> None:
    assert sanitised(said, (NUMBERED, UUID, "123456789012.", "www.example.com.")) == kept


def test_a_name_in_a_zone_named_by_its_account_is_recognised_where_it_was_sent() -> None:
    said = f"[RRSet of type A with DNS name {NUMBERED} is not permitted in zone {NUMBERED}]"
    error = error_from_response(answer("InvalidChangeBatch", said), "route53:ChangeResourceRecordSets", [NUMBERED])
    assert error.messages == (said.strip("[]"),)


def test_reasons_are_cut_for_people_only() -> None:
    said = f"Invalid Resource Record: 'FATAL problem encountered with '{'x' * 900}''"
    error = error_from_response(answer("InvalidChangeBatch", f"[{said}]"), "route53:ChangeResourceRecordSets")
    assert error.messages == (said,)
    assert len(error.message) == 512


EXISTS = "Tried to create resource record set [name='a.example.com.', type='A'] but it already exists"
ILLEGAL = "Invalid Resource Record: 'FATAL problem: ARRDATAIllegalIPv4Address (bad) encountered with 'x''"
CUT = "Message was too long, it was truncated. ["
LONG = "Invalid Resource Record: FATAL problem: CharacterStringTooLong (too long) encountered with '\"v=DKIM1, K"
"""mail-in-a-box/mailinabox#1839."""


@pytest.mark.spec("R53-IB-001")
@pytest.mark.parametrize(
    ("text", "messages"),
    [
        (f"[{EXISTS}]", (EXISTS,)),
        (f"[{EXISTS}, {ILLEGAL}]", (EXISTS, ILLEGAL)),
        (f"[{ILLEGAL}, {EXISTS}]", (ILLEGAL, EXISTS)),
        (f"{CUT}{EXISTS}, {ILLEGAL}, {EXISTS[:60]}", (EXISTS, ILLEGAL)),
        (f"{CUT}{EXISTS}, {LONG}", (EXISTS,)),
        (f"{CUT}{LONG}", (LONG,)),
        ("no brackets", ("no brackets",)),
        ("encountered with 'a, B'", ("encountered with 'a, B'",)),
        ("[]", ()),
        ("", ()),
    ],
)
def test_the_reasons_of_a_rejected_batch_are_told_apart(text: str, messages: tuple[str, ...]) -> None:
    assert split_messages(text) == messages


@pytest.mark.spec("R53-IB-001")
@pytest.mark.parametrize(
    "response",
    [
        answer("InvalidChangeBatch", f"[{EXISTS}, {ILLEGAL}]"),
        answer("", "", Messages=[EXISTS, ILLEGAL]),
        answer("", "", Messages={"Message": [EXISTS, ILLEGAL]}),
    ],
)
def test_both_forms_of_a_rejected_batch_say_the_same(response: dict[str, object]) -> None:
    error = error_from_response(response, "route53:ChangeResourceRecordSets")
    assert (error.failure, error.code) == (Failure.BATCH_REFUSED, "InvalidChangeBatch")
    assert error.messages == (EXISTS, ILLEGAL)
    assert error.message == EXISTS


def test_a_batch_rejected_without_reasons_is_still_a_rejected_batch() -> None:
    error = error_from_response(answer("", "", Messages={"Message": {}}), "route53:ChangeResourceRecordSets")
    assert (error.failure, error.messages) == (Failure.BATCH_REFUSED, ())


@pytest.mark.spec("R53-BU-007")
def test_every_failure_has_a_consequence() -> None:
    assert set(CONSEQUENCES) == set(Failure)


@pytest.mark.spec("R53-BU-007")
@pytest.mark.parametrize(
    ("code", "reason", "mends"),
    [
        ("AccessDenied", "ProviderAccessDenied", Recovery.LATER),
        ("Throttling", "ProviderUnavailable", Recovery.SOON),
        ("NoSuchHostedZone", "ExternalResourceNotFound", Recovery.LATER),
        ("HostedZoneNotEmpty", "ProviderConflict", Recovery.LATER),
        ("ConflictingDomainExists", "ProviderConflict", Recovery.LATER),
        ("TooManyHostedZones", "ProviderInvalidRequest", Recovery.LATER),
        ("InvalidDomainName", "ProviderInvalidRequest", Recovery.EDIT),
        ("InternalFailure", "ProviderUnavailable", Recovery.SOON),
    ],
)
def test_an_error_code_ends_as_the_reason_that_the_user_reads(code: str, reason: str, mends: Recovery) -> None:
    error = error_from_response(answer(code, "the domain name is bad"), "route53:CreateHostedZone")
    assert (consequence_of(error).reason, consequence_of(error).mends) == (reason, mends)
    assert failure_message(error)[0].isupper()


IN_THE_FIELD = [
    # report, operation, code, what AWS says, the reason, what is told
    (
        "awslabs/aws-saas-boost#404",
        "CreateHostedZone",
        ("InvalidDomainName", "test2 is reserved by AWS!"),
        "ProviderInvalidRequest",
        "Test2 is reserved by AWS!",
    ),
    (
        "ansible/ansible#29225",
        "CreateHostedZone",
        ("ConflictingDomainExists", "A conflicting domain is already associated with the given VPC or Delegation Set."),
        "ProviderConflict",
        "another zone",
    ),
    (
        "openshift/openshift-docs#93291",
        "CreateHostedZone",
        ("TooManyHostedZones", "Limits Exceeded: MAX_HOSTED_ZONES_BY_OWNER - Cannot create more hosted zones."),
        "ProviderInvalidRequest",
        "quota",
    ),
    (
        "hashicorp/terraform-provider-aws#21368",
        "DeleteHostedZone",
        (
            "HostedZoneNotEmpty",
            "The specified hosted zone contains DNSSEC Key Signing Keys and so cannot be deleted.",
        ),
        "ProviderConflict",
        "DNSSEC key signing keys",
    ),
    (
        "hashicorp/terraform#12407",
        "DeleteHostedZone",
        (
            "HostedZoneNotEmpty",
            "The specified hosted zone contains non-required resource record sets  and so cannot be deleted.",
        ),
        "ProviderConflict",
        "record sets that are not managed here",
    ),
    (
        "ansible-collections/community.aws#1904",
        "GetChange",
        (
            "AccessDenied",
            "User: arn:aws:sts::111122223333:assumed-role/r/s is not authorized to perform: route53:GetChange on "
            "resource: arn:aws:route53:::change/C06400651MBI4Q3GLGAHH because no identity-based policy allows it",
        ),
        "ProviderAccessDenied",
        "AWS denied route53:GetChange; grant it in the IAM policy",
    ),
    (
        "cert-manager/cert-manager#668",
        "ListHostedZonesByName",
        ("SignatureDoesNotMatch", "The request signature we calculated does not match"),
        "ProviderAccessDenied",
        "wrong secret key, or wrong clock",
    ),
    (
        "kubernetes-sigs/external-dns#1293",
        "ListResourceRecordSets",
        ("Throttling", "Rate exceeded"),
        "ProviderUnavailable",
        "limits the request rate",
    ),
]


@pytest.mark.parametrize(("report", "operation", "said", "reason", "told"), IN_THE_FIELD)
def test_what_aws_says_in_the_field_ends_as_a_reason_and_words_that_say_what_to_do(
    report: str, operation: str, said: tuple[str, str], reason: str, told: str
) -> None:
    error = error_from_response(answer(*said), f"route53:{operation}")
    assert consequence_of(error).reason == reason, report
    assert told in failure_message(error)
    assert "111122223333" not in failure_message(error)


@pytest.mark.parametrize(
    ("code", "message"),
    [
        ("RequestTimeTooSkewed", "The request's time was refused: check the clock of the node"),
        ("ExpiredToken", "The credentials have expired; check the identity's IAM credentials"),
    ],
)
def test_only_a_missing_permission_gets_the_advice_to_grant_it(code: str, message: str) -> None:
    assert failure_message(error_from_response(answer(code, "no"), "route53:GetChange")) == message


@pytest.mark.parametrize(
    ("said", "failure"),
    [
        ("[Exceeded limit MAX_RRSETS_BY_ZONE for zone: Z0123456789ABCDEFGHIJ]", Failure.LIMIT_EXCEEDED),
        (
            "Exceeded limit on number of weighted RRSets for www.example.com., type CNAME in this zone.",
            Failure.BATCH_REFUSED,
        ),
    ],
)
def test_a_full_zone_is_told_from_a_full_group(said: str, failure: Failure) -> None:
    """Route 53's own words (DNSControl/dnscontrol#908, airbnb/zonify#16)."""
    response = {"Error": {"Code": "InvalidChangeBatch", "Message": said}}
    assert error_from_response(response, "ChangeResourceRecordSets").failure is failure
