"""Which zones the status of an identity lists."""

import pytest

from e2e.emulators.cloudflare.errors import CloudflareError, may_not_list_zones, wrong_location
from libdnsapi.api.dns.identity import ZoneDiscovery
from libdnsapi.api.providers.cloudflare.identity import CloudflareIdentity, CloudflareIdentityStatus
from libdnsapi.engine.errors import ServiceError
from tests.cloudflare_controller.accounts import OTHER, identity, setting
from tests.cloudflare_controller.builders import ACCOUNT, TOKEN


def discovering(
    *domains: str, enabled: bool = True, status: CloudflareIdentityStatus | None = None
) -> CloudflareIdentity:
    found = identity(ACCOUNT, status)
    discovery = ZoneDiscovery(enabled=enabled, domains=domains or None)
    return found.model_copy(update={"spec": found.spec.model_copy(update={"zone_discovery": discovery})})


async def test_only_usable_zones_of_the_account_under_the_domains_are_listed() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, OTHER)
        wanted = [here.world.add_zone(name, ACCOUNT) for name in ("a.example.com", "example.com")]
        here.world.add_zone("badexample.com", ACCOUNT)
        here.world.add_zone("moved.example.com", ACCOUNT, status="moved")
        here.world.add_zone("other.example.com", OTHER)

        found = await here.adapter.check(discovering("Example.com."))
        assert [(one.id, one.name) for one in found.status.zones] == [(one.id, one.name) for one in wanted]
        assert (await here.adapter.check(discovering(enabled=False))).status.zones is None


@pytest.mark.parametrize(("zones", "listed", "truncated"), [(0, 0, None), (500, 500, None), (501, 500, True)])
async def test_all_pages_are_read_up_to_the_limit(zones: int, listed: int, truncated: object) -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        for number in range(zones):
            here.world.add_zone(f"z{number}.example", ACCOUNT)

        status = (await here.adapter.check(discovering())).status
        assert (len(status.zones), status.zones_truncated) == (listed, truncated)


async def test_a_list_that_fails_leaves_the_last_one(monkeypatch: pytest.MonkeyPatch) -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        zone = here.world.add_zone("example.com", ACCOUNT)
        before = (await here.adapter.check(discovering())).status
        monkeypatch.setattr(type(zone), "body", lambda _: {})

        found = await here.adapter.check(discovering(status=before))
        assert found.ready.is_true
        assert "zones could not be listed" in found.ready.message
        assert "answer to ListZones is unexpected: the field result[0].id is missing" in found.ready.message
        assert [one.id for one in found.status.zones] == [zone.id]


@pytest.mark.parametrize("domain", ["example.com", "xn--bcher-kva.example.com", "bücher.example.com"])
async def test_zones_are_listed_in_punycode_and_chosen_in_either_form(domain: str) -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        here.world.add_zone("bücher.example.com", ACCOUNT)

        status = (await here.adapter.check(discovering(domain))).status
        assert [one.name for one in status.zones] == ["xn--bcher-kva.example.com"]


@pytest.mark.parametrize("status", [403, 200])
async def test_a_denied_list_is_not_an_empty_one(status: int, monkeypatch: pytest.MonkeyPatch) -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        denial = may_not_list_zones(OTHER)
        body, denial.status = denial.body() | {"result": []}, status
        monkeypatch.setattr(CloudflareError, "body", lambda _: body)
        here.world.faults.append(("list_zones", denial))

        found = await here.adapter.check(discovering())
        assert found.status.zones is None
        assert "token.[hidden]' requires permission 'com.cloudflare.api.account.zone.list'" in str(found.listing_error)


async def test_a_token_that_loses_its_account_keeps_the_list() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        here.world.add_zone("example.com", ACCOUNT)
        before = (await here.adapter.check(discovering())).status
        here.world.add_token(TOKEN, OTHER)

        found = await here.adapter.check(discovering(status=before))
        assert (found.ready.is_true, found.status.zones) == (False, before.zones)


@pytest.mark.parametrize("owner", ["user", "account"])
async def test_the_endpoint_that_knows_the_token_gives_the_cause(owner: str) -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT, owned=owner == "account")
        here.world.faults.append((f"verify_{owner}_token", wrong_location("192.0.2.7")))
        with pytest.raises(ServiceError, match=r"from location: 192\.0\.2\.7 .error 9109"):
            await here.adapter.check(discovering())


async def test_a_discovered_zone_stays_listed_when_it_has_moved() -> None:
    async with setting() as here:
        here.world.add_token(TOKEN, ACCOUNT)
        zone = here.world.add_zone("example.com", ACCOUNT)
        before = (await here.adapter.check(discovering())).status
        zone.status = "moved"
        assert [one.id for one in (await here.adapter.check(discovering(status=before))).status.zones] == [zone.id]
