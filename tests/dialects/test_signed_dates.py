"""The SDKs sign with the date that their controller gets, while the node's date is five hours off."""

from datetime import UTC, datetime, timedelta

import dns.message
import dns.tsig
import pytest
from botocore import auth, credentials
from botocore.awsrequest import AWSRequest
from google.auth import _helpers, jwt

from e2e.emulators.google.tokens import key_file
from google_controller.main import CONTROLLER as GOOGLE
from google_controller.settings import GoogleSettings
from google_controller.tokens import Login, read_key
from rfc2136_controller.dates import DATE
from rfc2136_controller.main import CONTROLLER as RFC2136
from route53_controller.main import CONTROLLER as ROUTE53

REPLACED = [
    (auth, "get_current_datetime"),
    (_helpers, "utcnow"),
    (dns.message, "time"),
    (DATE, "time"),
]


@pytest.fixture(params=[5, -5])
def date(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> datetime:
    for owner, name in REPLACED:
        monkeypatch.setattr(owner, name, getattr(owner, name))  # so that other tests get the originals back
    true = datetime.now(UTC).replace(microsecond=0) + timedelta(hours=request.param)
    for controller in (GOOGLE, RFC2136, ROUTE53):
        controller.use_date(lambda: true)
    return true


def test_a_request_to_aws_has_the_date(date: datetime) -> None:
    request = AWSRequest("GET", "https://127.0.0.1/")
    auth.SigV4Auth(credentials.Credentials("key", "secret"), "route53", "us-east-1").add_auth(request)
    assert request.headers["X-Amz-Date"] == f"{date:%Y%m%dT%H%M%SZ}"


def test_an_assertion_for_google_has_the_date(date: datetime) -> None:
    account = Login(read_key(key_file(), "key"), None)._credentials(GoogleSettings(_cli_parse_args=[]))
    assertion = account._make_authorization_grant_assertion()
    assert jwt.decode(assertion, verify=False)["iat"] == date.timestamp()


def test_a_tsig_is_signed_and_checked_with_the_date(date: datetime) -> None:
    key, query = dns.tsig.Key("key.", b"secret"), dns.message.make_query("example.com.", "SOA")
    query.use_tsig(key)
    assert dns.message.from_wire(query.to_wire(), keyring=key).tsig[0].time_signed == date.timestamp()
