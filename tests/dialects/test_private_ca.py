"""SSL_CERT_FILE alone makes each HTTP client of the providers trust a private CA."""

import asyncio
import ssl
import sys
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import pytest
import trustme
from aiohttp import test_utils, web
from botocore.config import Config

from google_controller.settings import GoogleSettings
from google_controller.tokens import Login, read_key
from libdnsapi.engine.errors import ServiceError
from libdnsapi.testing.clock import FakeClock
from route53_controller.aws.credentials import CredentialSource, RoleStep, StaticKeys
from route53_controller.aws.session import Sdk, Timeouts
from route53_controller.aws.translation import translated
from tests.google_controller.builders import key_file

ROLE, KEYS = "arn:aws:iam::123456789012:role/dns", StaticKeys("id", "secret")
SDK = Sdk(Timeouts(), FakeClock())
Call = Callable[[str], Awaitable[None]]


@dataclass(frozen=True)
class Server:
    """Refuses every request, and keeps its path. A request arrives only if the client trusts the certificate."""

    url: str
    ca: str
    other_ca: str
    paths: list[str]

    async def is_reached_by(self, call: Call) -> bool:
        with suppress(ServiceError):
            await call(self.url)
        return bool(self.paths)


@pytest.fixture
async def server(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> AsyncIterator[Server]:
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR", "AWS_CA_BUNDLE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(name, raising=False)
    authority, context, paths = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), list[str]()
    authority.issue_cert("127.0.0.1").configure_cert(context)
    authority.cert_pem.write_to_path(tmp_path / "ca.pem")
    trustme.CA().cert_pem.write_to_path(tmp_path / "other.pem")

    async def refuse(request: web.BaseRequest) -> web.Response:
        paths.append(request.path)
        return web.Response(status=403, text="<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>")

    running = test_utils.RawTestServer(refuse)
    await running.start_server(ssl=context)
    url = f"https://127.0.0.1:{running.port}"
    monkeypatch.setenv("AWS_ENDPOINT_URL_STS", url)
    yield Server(url, str(tmp_path / "ca.pem"), str(tmp_path / "other.pem"), paths)
    await running.close()


async def google_token(url: str) -> None:
    await Login(read_key(key_file(), "key"), None).fetch(GoogleSettings(token_url=url, _cli_parse_args=False))


async def route53(url: str, *roles: RoleStep) -> None:
    session = SDK.session(CredentialSource("us-east-1", KEYS, roles))
    with translated("route53:ListHostedZones"):
        async with session.create_client("route53", endpoint_url=url, config=SDK.config) as client:
            await client.list_hosted_zones()


async def assumed_role(url: str) -> None:
    await route53(url, RoleStep(ROLE, "test"))


async def web_identity(url: str) -> None:
    """For IRSA, the SDK creates a client of the session without our configuration."""
    session, config = SDK.session(CredentialSource("us-east-1", KEYS)), Config(retries={"total_max_attempts": 1})
    with translated("sts:AssumeRoleWithWebIdentity"):
        async with session.create_client("sts", endpoint_url=url, config=config) as client:
            await client.assume_role_with_web_identity(RoleArn=ROLE, RoleSessionName="test", WebIdentityToken="token")


@pytest.mark.parametrize("call", [google_token, route53, assumed_role, web_identity])
async def test_an_sdk_trusts_the_named_ca_only(server: Server, monkeypatch: pytest.MonkeyPatch, call: Call) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.other_ca)
    assert not await server.is_reached_by(call)

    monkeypatch.setenv("SSL_CERT_FILE", server.ca)
    assert await server.is_reached_by(call)


@pytest.mark.parametrize("call", [google_token, route53])
async def test_the_host_name_is_still_checked(server: Server, monkeypatch: pytest.MonkeyPatch, call: Call) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.ca)

    assert not await server.is_reached_by(lambda url: call(url.replace("127.0.0.1", "localhost")))


@pytest.mark.parametrize("suffix", ["", ".absent"])
@pytest.mark.parametrize("call", [google_token, route53])
async def test_public_cas_stay_trusted(
    server: Server, monkeypatch: pytest.MonkeyPatch, call: Call, suffix: str
) -> None:
    monkeypatch.setattr("botocore.httpsession.where", lambda: server.ca)
    monkeypatch.setattr("requests.adapters.DEFAULT_CA_BUNDLE_PATH", server.ca)
    monkeypatch.setenv("SSL_CERT_FILE", server.other_ca + suffix)

    assert await server.is_reached_by(call)


@pytest.mark.parametrize(
    ("call", "variable"),
    [
        (google_token, "REQUESTS_CA_BUNDLE"),
        (google_token, "CURL_CA_BUNDLE"),
        (route53, "AWS_CA_BUNDLE"),
        (route53, "REQUESTS_CA_BUNDLE"),
    ],
)
async def test_the_variable_of_an_sdk_decides_alone(
    server: Server, monkeypatch: pytest.MonkeyPatch, call: Call, variable: str
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.ca)
    monkeypatch.setenv(variable, server.other_ca)
    assert not await server.is_reached_by(call)

    monkeypatch.setenv("SSL_CERT_FILE", server.other_ca)
    monkeypatch.setenv(variable, server.ca)
    assert await server.is_reached_by(call)


REST_AND_AZURE = """
import asyncio, sys
from azure_controller.credentials import Cloud, Login
from tests.google_controller.builders import google, identity

async def main(url):
    async with google(api_url=f"{url}/rest") as emulated:
        token = Login(Cloud(url, url, url), "", "tenant", "client", "secret").fetch()
        await asyncio.gather(emulated.adapter.check(identity()), token, return_exceptions=True)

asyncio.run(main(sys.argv[1]))
"""


async def test_the_shared_rest_client_and_azures_tokens_trust_it(
    server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.ca)  # aiohttp reads it on import, so this needs a new process

    process = await asyncio.create_subprocess_exec(sys.executable, "-c", REST_AND_AZURE, server.url)

    assert await process.wait() == 0
    assert {path.split("/")[1] for path in server.paths} == {"rest", "tenant"}
