"""Which token works, in which account, and until when."""

from datetime import UTC, datetime

import pytest
from pydantic import ValidationError

from cloudflare_controller.settings import API_URL, CloudflareSettings
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.providers.cloudflare.identity import CloudflareIdentityStatus
from libdnsapi.engine.errors import Failure, ServiceError
from tests.cloudflare_controller.accounts import OTHER, identity, setting
from tests.cloudflare_controller.builders import ACCOUNT, TOKEN
from tests.series import list_series


async def test_a_users_token_is_ready_in_its_only_account() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, expires_on="2026-03-01T00:00:00Z")
        found = await here.check()
        assert found.ready.is_true
        assert found.expires_at == datetime(2026, 3, 1, tzinfo=UTC)
        assert here.ends() == found.expires_at.timestamp()
        assert isinstance(found.status, CloudflareIdentityStatus)
        assert found.status.account is not None
        assert (found.status.account.id, found.status.account.type) == (ACCOUNT, "standard")
        assert TOKEN not in found.status.model_dump_json()
        assert {"cloudflare_api_calls", "cloudflare_budget_tokens"} <= list_series(here.registry, "platform/main")
        here.adapter.release(ObjectKey("platform", "main"))
        assert here.ends() is None
        assert list_series(here.registry, "platform/main") == set()


async def test_a_token_that_belongs_to_an_account_is_verified_there() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, owned=True)
        assert "neither an account nor a zone" in (await here.check()).ready.message
        assert (await here.check(ACCOUNT)).ready.is_true
        here.world.add_zone("example.com", ACCOUNT)
        assert (await here.check()).ready.is_true


async def test_of_several_accounts_the_spec_names_one() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, OTHER)
        several = await here.check()
        assert (several.ready.reason, several.ready.message) == (
            "AccountMismatch",
            "The API token has access to 2 accounts: choose one in spec.accountID",
        )
        chosen = await here.check(OTHER)
        assert isinstance(chosen.status, CloudflareIdentityStatus)
        assert chosen.status.account is not None
        assert (chosen.ready.is_true, chosen.status.account.id) == (True, OTHER)
        assert (await here.check("c" * 32)).ready.reason == "AccountMismatch"


async def test_an_account_is_found_on_any_page() -> None:
    async with setting() as here:
        accounts = [f"{number:032x}" for number in range(120)]
        here.world.add_token(TOKEN, *accounts)
        assert "has access to 120 accounts" in (await here.check()).ready.message
        assert (await here.check(OTHER)).ready.reason == "AccountMismatch"
        here.world.calls.clear()
        found = await here.check(accounts[60])
        assert found.ready.is_true
        assert (found.status.account.id, found.status.account.name) == (accounts[60], "Account 61")
        assert here.world.calls["list_accounts"] == 2, "the list is read only as far as needed"


async def test_without_a_list_of_accounts_all_zones_show_whether_there_is_a_second_one() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, OTHER).reads_accounts = False
        for number in range(60):
            here.world.add_zone(f"a{number}.example", ACCOUNT)
        assert (await here.check()).status.account.id == ACCOUNT
        here.world.add_zone("z.example", OTHER)
        assert (await here.check()).ready.reason == "AccountMismatch"
        assert (await here.check(OTHER)).status.account.id == OTHER


async def test_one_page_of_zones_shows_the_account_that_a_token_belongs_to() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, owned=True)
        for number in range(60):
            here.world.add_zone(f"a{number}.example", ACCOUNT)
        assert (await here.check()).status.account.id == ACCOUNT
        assert here.world.calls["list_zones"] == 1


async def test_an_unknown_token_is_denied() -> None:
    async with setting() as here:
        with pytest.raises(ServiceError, match="does not accept the API token") as raised:
            await here.check()
        assert raised.value.failure is Failure.ACCESS_DENIED


async def test_a_service_acts_in_the_account_that_was_found() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        with pytest.raises(ServiceError, match="not known yet"):
            here.adapter.service(identity())
        found = await here.check()
        assert isinstance(found.status, CloudflareIdentityStatus)
        here.world.add_zone("example.com", ACCOUNT)
        service = here.adapter.service(identity(status=found.status))
        assert await service.account() == ACCOUNT
        assert len(await service.zones_of("example.com")) == 1


@pytest.mark.parametrize("url", ["http://api.example.net", "http://127.0.0.1.example.net", "ftp://x", "api"])
def test_tokens_are_never_sent_in_the_clear(url: str) -> None:
    with pytest.raises(ValidationError, match="must begin with https"):
        CloudflareSettings(api_url=url, _cli_parse_args=False)  # type: ignore[call-arg]
    assert CloudflareSettings(_cli_parse_args=False).api_url == API_URL  # type: ignore[call-arg]
