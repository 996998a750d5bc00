"""Temporary credentials that lapse. One server plays the Pod Identity agent and STS; no default chain is used."""

import os
import re
import ssl
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from aiobotocore.credentials import AioContainerProvider, AioCredentials
from aiobotocore.session import AioSession
from aiohttp import web
from aiohttp.test_utils import TestServer

from libdnsapi.provider import Failure, ServiceError
from route53_controller.aws.connection import AwsConnection
from route53_controller.aws.credentials import CredentialSource, RoleStep, StaticKeys
from route53_controller.aws.renewals import EXPIRED_ON_ARRIVAL, NO_CREDENTIALS, name_source
from route53_controller.aws.session import Sdk, Timeouts
from route53_controller.aws.translation import translated
from tests.route53_controller.aws.adapter import failure

ACCOUNT = "123456789012"
ROLE = RoleStep(f"arn:aws:iam::{ACCOUNT}:role/dns", "dns")
FROM_AGENT = "the AWS credentials from the Pod Identity agent are unavailable or have expired"
SOON, HOUR = timedelta(seconds=30), timedelta(hours=1)


class Aws:
    """The agent and STS. A key is valid while it is in `valid_keys`, whatever the node's date is."""

    def __init__(self, token_file: Path) -> None:
        self.token_file = token_file
        self.agent_url = ""
        self.agent_is_up = True
        self.time_left = SOON
        """How long new keys seem to last, by the node's date."""
        self.valid_keys: set[str] = set()
        self._issued = 0

    async def load_credentials(self) -> AioCredentials:
        variables = {
            "AWS_CONTAINER_CREDENTIALS_FULL_URI": self.agent_url,
            "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": str(self.token_file),
        }
        return await AioContainerProvider(environ=variables).load()

    async def answer_as_agent(self, _: web.Request) -> web.Response:
        if not self.agent_is_up:
            return web.Response(status=503)
        return web.json_response(self._issue() | {"Token": "token"})

    async def answer_as_sts(self, request: web.Request) -> web.Response:
        key = re.search(r"Credential=(\w+)", request.headers["Authorization"])[1]
        if key not in self.valid_keys:
            text = "<ErrorResponse><Error><Code>ExpiredToken</Code><Message>expired</Message></Error></ErrorResponse>"
            return web.Response(status=403, text=text)

        action = (await request.post())["Action"]
        result = f"<Account>{ACCOUNT}</Account>"
        if action == "AssumeRole":
            fields = "".join(f"<{name}>{value}</{name}>" for name, value in self._issue().items())
            result = f"<Credentials>{fields}<SessionToken>token</SessionToken></Credentials>"
        return web.Response(text=f"<{action}Response><{action}Result>{result}</{action}Result></{action}Response>")

    def _issue(self) -> dict[str, str]:
        self._issued += 1
        key = f"ASIAEXAMPLE{self._issued}"
        self.valid_keys.add(key)
        expires_at = datetime.now(UTC) + self.time_left
        return {"AccessKeyId": key, "SecretAccessKey": "secret", "Expiration": expires_at.isoformat()}


class PodIdentitySdk(Sdk):
    def __init__(self, aws: Aws) -> None:
        super().__init__(Timeouts())
        self._aws = aws

    def _rooted(self, region: str, keys: StaticKeys | None) -> AioSession:
        return self._new(region, self._aws)


@pytest.fixture
async def aws(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> AsyncIterator[Aws]:
    played = Aws(tmp_path / "token")
    played.token_file.write_text("token")
    app = web.Application()
    app.add_routes([web.get("/credentials", played.answer_as_agent), web.post("/", played.answer_as_sts)])
    async with TestServer(app, host="127.0.0.1") as server:
        played.agent_url = str(server.make_url("/credentials"))
        for service in ("ROUTE_53", "STS"):
            monkeypatch.setenv(f"AWS_ENDPOINT_URL_{service}", str(server.make_url("/")))
        monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
        monkeypatch.setenv("AWS_CONFIG_FILE", os.devnull)
        monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", os.devnull)
        monkeypatch.setattr("botocore.utils.ContainerMetadataFetcher.SLEEP_TIME", 0)
        yield played


def connect(aws: Aws, steps: tuple[RoleStep, ...] = ()) -> AwsConnection:
    return AwsConnection(CredentialSource("us-east-1", None, steps), PodIdentitySdk(aws))


@pytest.mark.parametrize("steps", [(), (ROLE,)], ids=["without a role", "with a role"])
async def test_an_agent_that_is_down_is_named_until_it_is_back(aws: Aws, steps: tuple[RoleStep, ...]) -> None:
    connection = connect(aws, steps)
    await connection.account(fresh=True)
    aws.agent_is_up = False
    aws.valid_keys.clear()

    for _ in range(2):  # with the old key, and then without any
        error = await failure(connection.account(fresh=True))
        assert (error.failure, error.message, error.step) == (Failure.CREDENTIALS_UNAVAILABLE, FROM_AGENT, None)

    aws.agent_is_up = True
    assert await connection.account(fresh=True) == ACCOUNT
    await connection.retire()


async def test_the_source_is_named_when_the_token_for_it_is_gone(aws: Aws) -> None:
    connection = connect(aws)
    await connection.account(fresh=True)
    aws.token_file.unlink()
    aws.valid_keys.clear()
    for _ in range(2):
        assert (await failure(connection.account(fresh=True))).message == FROM_AGENT
    await connection.retire()


@pytest.mark.parametrize("time_left", [-HOUR, 3 * HOUR], ids=["node ahead", "node behind"])
async def test_a_wrong_date_of_the_node_costs_one_call_at_an_expiry(aws: Aws, time_left: timedelta) -> None:
    aws.time_left = time_left
    connection = connect(aws)
    await connection.account(fresh=True)
    aws.valid_keys.clear()

    error = await failure(connection.account(fresh=True))
    assert (error.message, error.advice) == (FROM_AGENT, "check the agent and the date on the controller's node")
    assert await connection.account(fresh=True) == ACCOUNT
    await connection.retire()


@pytest.mark.parametrize(
    ("code", "method", "assumes_roles", "step", "source"),
    [
        ("ExpiredToken", "iam-role", False, None, "instance metadata service"),
        (NO_CREDENTIALS, "iam-role", True, None, "instance metadata service"),
        ("ExpiredTokenException", "assume-role-with-web-identity", False, None, "web identity"),
        ("ExpiredToken", "assume-role-with-web-identity", True, 0, "web identity"),
        ("ExpiredToken", "container-role", True, None, "the assumed role"),
        (EXPIRED_ON_ARRIVAL, "explicit", True, None, "the assumed role"),
        ("ExpiredToken", "explicit", False, None, "unchanged"),
        ("ExpiredToken", "explicit", True, 0, "unchanged"),
        ("ExpiredToken", "env", False, None, "unchanged"),
        (NO_CREDENTIALS, "", True, None, "unchanged"),
        ("AccessDenied", "container-role", False, None, "unchanged"),
    ],
)
def test_only_a_source_that_renews_is_named(
    code: str, method: str, assumes_roles: bool, step: int | None, source: str
) -> None:
    error = ServiceError(Failure.ACCESS_DENIED, "unchanged", code, step=step)
    assert source in name_source(error, method, assumes_roles=assumes_roles).message


def test_a_missing_ca_file_is_not_blamed_on_the_credentials(tmp_path: Path) -> None:
    with pytest.raises(ServiceError) as caught, translated("route53:GetChange"):
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(tmp_path / "missing")
    assert caught.value.failure is not Failure.CREDENTIALS_UNAVAILABLE
