"""Calls with tokens that expire, at a server on this machine."""

from collections.abc import AsyncIterator
from dataclasses import dataclass, field, replace
from datetime import timedelta

import pytest
from aiohttp import test_utils, web
from prometheus_client import CollectorRegistry

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.cluster.secrets import IdentitySecrets
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.identities import RestIdentities
from libdnsapi.engine.rest.runtime_credentials import CloudSettings
from libdnsapi.engine.rest.tokens import AccessToken
from libdnsapi.testing.clock import FakeClock
from tests.libdnsapi.engine.example import example

WRITE = ApiRequest("Change", "PUT", "/", zone="zone", headers={"If-Match": "7"})


class ShopIdentities(RestIdentities):
    metrics_prefix = "shop"
    rest_seconds = 12.0

    def is_throttled(self, status: int, body: bytes) -> bool:
        return (status, body) == (403, b"too fast")


@dataclass
class Shop:
    identities: ShopIdentities = field(init=False)
    issued: int = 0
    valid_from: int = 1
    is_revoked: bool = False
    answer: web.Response | None = None
    applied: list[str] = field(default_factory=list)
    doubted: list[ObjectKey] = field(default_factory=list)

    async def fetch(self) -> AccessToken:
        if self.is_revoked:
            raise ServiceError(Failure.ACCESS_DENIED, "revoked")
        self.issued += 1
        return AccessToken(str(self.issued), timedelta(hours=1))

    async def serve(self, request: web.Request) -> web.Response:
        if int(request.headers["Authorization"].removeprefix("Bearer ")) < self.valid_from:
            return web.Response(status=401)
        self.applied.append(request.headers["If-Match"])
        return web.Response() if self.answer is None else self.answer

    def client(self, credentials: str = "key") -> RestClient:
        return self.identities.expiring_client(example(), self.fetch, credentials=credentials, budget_key="account")


def settings(url: str = "https://shop.example", **options: object) -> CloudSettings:
    return CloudSettings(controller_name="shop", provider_name="shop", api_url=url, **options)


def read(status: int, _: bytes) -> int:
    return status


@pytest.fixture
async def shop() -> AsyncIterator[Shop]:
    shop, app = Shop(), web.Application()
    app.router.add_put("/", shop.serve)
    context = AdapterContext(
        IdentitySecrets({}, "Shop"), FakeClock(), CollectorRegistry(), lambda: None, shop.doubted.append
    )
    async with test_utils.TestServer(app) as server:
        shop.identities = ShopIdentities(settings(str(server.make_url(""))), context)
        yield shop
        await shop.identities.aclose()


@pytest.mark.parametrize(("valid_from", "status", "applied", "doubts"), [(2, 200, ["7"], 0), (99, 401, [], 1)])
async def test_after_a_401_the_request_is_repeated_once_within_the_same_budget(
    shop: Shop, valid_from: int, status: int, applied: list[str], doubts: int
) -> None:
    shop.valid_from, full = valid_from, shop.client().budget.tokens()
    assert await shop.client().call(WRITE, read) == status
    assert (shop.issued, shop.applied, len(shop.doubted)) == (2, applied, doubts)
    assert shop.client().budget.tokens() == full - 2


@pytest.mark.parametrize(("zone", "doubted"), [("zone", [example().key]), ("", [])])
async def test_revoked_credentials_are_tested_again_unless_a_test_found_out(
    shop: Shop, zone: str, doubted: list[ObjectKey]
) -> None:
    await shop.client().call(WRITE, read)
    shop.valid_from, shop.is_revoked = 2, True
    with pytest.raises(ServiceError, match="revoked"):
        await shop.client().call(replace(WRITE, zone=zone), read)
    assert shop.doubted == doubted


async def test_a_token_is_kept_until_the_credentials_change_or_the_identity_is_gone(shop: Shop) -> None:
    assert [await shop.client(key).token.token() for key in ("old", "old", "new")] == ["1", "1", "2"]
    shop.identities.release(example().key)
    assert await shop.client("new").token.token() == "3"


@pytest.mark.parametrize(
    ("status", "body", "headers", "stop"),
    [(429, "", {}, 12), (403, "too fast", {}, 12), (403, "too fast", {"Retry-After": "40"}, 40), (403, "no", {}, 0)],
)
async def test_the_provider_says_what_throttling_is_and_only_the_narrow_budget_rests(
    shop: Shop, status: int, body: str, headers: dict[str, str], stop: int
) -> None:
    shop.answer = web.Response(status=status, text=body, headers=headers)
    account, zone = shop.client().budget, shop.identities.budget("zone", "zones", RateLimit(1, 5))
    full = account.tokens()
    await replace(shop.client(), budget=zone, wider_budgets=(account,)).call(WRITE, read)
    assert (zone.stop, account.stop, account.tokens()) == (stop, 0, full - 1)


ADD_NAMESPACE = (
    "the namespace to the provider's chart value settings.runtimeIdentityNamespaces (--runtime-identity-namespaces)."
)


@pytest.mark.parametrize(
    ("namespaces", "principals", "principal", "remedy"),
    [
        ((), (), None, ADD_NAMESPACE),
        ((), ("*",), "dns@acme", ADD_NAMESPACE),
        (("other",), (), None, ADD_NAMESPACE),
        (("dns-*",), (), None, None),
        (("dns-prod",), (), "dns@acme", None),
        (("*",), ("*@ACME",), "dns@acme", None),
        (("*",), ("*@acme",), "dns@acme.evil", "it to --allowed-principals"),
        (("*",), ("*@acme",), None, "self to --allowed-principals"),
        (("*",), ("self",), None, None),
    ],
)
def test_runtime_credentials_are_closed_until_the_platform_opens_them(
    namespaces: tuple[str, ...], principals: tuple[str, ...], principal: str | None, remedy: str | None
) -> None:
    policy = settings(runtime_identity_namespaces=namespaces, allowed_principals=principals)
    refusal = policy.runtime_refusal("dns-prod", principal)
    assert (refusal and refusal.message.rpartition(" add ")[2]) == remedy
