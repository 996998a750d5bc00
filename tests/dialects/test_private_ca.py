"""Each HTTP client of the providers trusts the private CA of SSL_CERT_FILE, and obeys HTTPS_PROXY and NO_PROXY."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import pytest
import trustme
from aiohttp import test_utils, web
from botocore.config import Config

from azure_controller import credentials as azure
from google_controller.settings import GoogleSettings
from google_controller.tokens import Login, read_key
from libdnsapi.engine.errors import ServiceError
from route53_controller.aws.credentials import CredentialSource, RoleStep, StaticKeys
from route53_controller.aws.session import Sdk, Timeouts
from route53_controller.aws.translation import translated
from tests.authorities import ODDITIES, issued
from tests.google_controller.builders import google, identity, key_file
from tests.proxies import refusing_proxy

ROLE, KEYS = "arn:aws:iam::123456789012:role/dns", StaticKeys("id", "secret")
SDK = Sdk(Timeouts())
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
async def server(
    request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> AsyncIterator[Server]:
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR", "AWS_CA_BUNDLE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(name, raising=False)
    made, paths = issued(tmp_path, getattr(request, "param", "")), list[str]()
    trustme.CA().cert_pem.write_to_path(tmp_path / "other.pem")

    async def refuse(request: web.BaseRequest) -> web.Response:
        paths.append(request.path)
        return web.Response(status=403, text="<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>")

    running = test_utils.RawTestServer(refuse)
    await running.start_server(ssl=made.server)
    url = f"https://127.0.0.1:{running.port}"
    monkeypatch.setenv("AWS_ENDPOINT_URL_STS", url)
    yield Server(url, str(made.authority), str(tmp_path / "other.pem"), paths)
    await running.close()


async def google_token(url: str) -> None:
    await Login(read_key(key_file(), "key"), None).fetch(GoogleSettings(token_url=url, _cli_parse_args=False))


async def route53(url: str, *roles: RoleStep) -> None:
    source = CredentialSource("us-east-1", KEYS, roles)
    session = SDK.assume_roles(SDK.base_session(source), source)
    with translated("route53:ListHostedZones"):
        async with session.create_client("route53", endpoint_url=url, config=SDK.config) as client:
            await client.list_hosted_zones()


async def assumed_role(url: str) -> None:
    await route53(url, RoleStep(ROLE, "test"))


async def web_identity(url: str) -> None:
    """For IRSA, the SDK creates a client of the session without our configuration."""
    session = SDK.base_session(CredentialSource("us-east-1", KEYS))
    config = Config(retries={"total_max_attempts": 1})
    with translated("sts:AssumeRoleWithWebIdentity"):
        async with session.create_client("sts", endpoint_url=url, config=config) as client:
            await client.assume_role_with_web_identity(RoleArn=ROLE, RoleSessionName="test", WebIdentityToken="token")


async def azure_token(url: str) -> None:
    await azure.Login(azure.Cloud(url, url, url), "", "tenant", "client", "secret").fetch()


async def rest(url: str) -> None:
    """The client that Cloudflare, Google and Azure share."""
    async with google(api_url=url) as emulated:
        await emulated.adapter.check(identity())


@pytest.fixture(autouse=True)
def _no_retries(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(azure, "RETRIES", 0)


@pytest.mark.slow
@pytest.mark.parametrize("server", ["", *ODDITIES], indirect=True)
@pytest.mark.parametrize("call", [google_token, route53, assumed_role, web_identity, azure_token, rest])
async def test_a_client_trusts_the_named_ca_only(server: Server, monkeypatch: pytest.MonkeyPatch, call: Call) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.other_ca)
    assert not await server.is_reached_by(call)

    monkeypatch.setenv("SSL_CERT_FILE", server.ca)
    assert await server.is_reached_by(call)


@pytest.mark.parametrize("call", [google_token, route53, azure_token, rest])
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


@pytest.mark.slow
@pytest.mark.parametrize("server", ["", *ODDITIES], indirect=True)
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


@pytest.mark.parametrize("call", [google_token, route53, web_identity, azure_token, rest])
async def test_a_host_in_a_range_of_no_proxy_is_called_directly(
    server: Server, monkeypatch: pytest.MonkeyPatch, call: Call
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.ca)
    async with refusing_proxy(monkeypatch, NO_PROXY=".svc,127.0.0.0/8") as proxy:
        assert await server.is_reached_by(call)

    assert not proxy.requests


@pytest.mark.parametrize("call", [google_token, route53, web_identity, azure_token, rest])
async def test_other_hosts_are_called_through_the_proxy_and_an_error_names_it(
    monkeypatch: pytest.MonkeyPatch, call: Call
) -> None:
    async with refusing_proxy(monkeypatch) as proxy:
        with pytest.raises(ServiceError, match=f"through the proxy {proxy.address}") as raised:
            await call("https://provider.invalid")

    assert proxy.requests[0].startswith("CONNECT provider.invalid:443 ")
    assert "Proxy-Authorization: Basic dXNlcjpwYXNzd29yZA==" in proxy.requests[0]
    assert "password" not in str(raised.value)
