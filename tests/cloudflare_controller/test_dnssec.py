"""Signing at Cloudflare, against the emulator."""

import pytest

from e2e.emulators.cloudflare.dnssec import served
from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.dns_port import answering
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of, failure_message
from libdnsapi.engine.rest.client import ApiRequest
from tests.cloudflare_controller.builders import DOMAIN, Cloudflare, DirectClient, without_sockets
from tests.harness.dnssec_answers import ask, validated


@pytest.fixture
def here() -> Cloudflare:
    return without_sockets()


async def switch(here: Cloudflare, *, signed: bool) -> Signing:
    await here.service.set_signing(here.zone.id, "", signed=signed)
    return await here.service.signing(here.zone.id)


async def test_answers_validate_with_the_reported_ds_and_no_ttl_is_above_the_reported_one(here: Cloudflare) -> None:
    here.world.put(here.zone, name="*", type="TXT", content=r'"\195\188"', ttl=1)
    seen = await switch(here, signed=True)
    async with answering(lambda: served(here.world)) as port:
        assert await validated(port, DOMAIN, seen.ds, f"x.{DOMAIN}", "TXT") == {"TXT": r'"\195\188"'}
        assert (await validated(port, DOMAIN, seen.ds, f"x.{DOMAIN}", "A")).keys() == {"SOA", "NSEC"}
        for name, type_ in ((DOMAIN, "NS"), (DOMAIN, "SOA"), (f"x.{DOMAIN}", "TXT")):
            assert 300 <= (await ask(port, name, type_)).answer[0].ttl <= seen.unlisted_ttl
        assert (await switch(here, signed=False)).keys == ()
        assert not (await ask(port, DOMAIN, "DNSKEY")).answer


@pytest.mark.parametrize("shows_key", [True, False])
async def test_no_step_is_made_twice_after_a_lost_answer(
    here: Cloudflare, monkeypatch: pytest.MonkeyPatch, *, shows_key: bool
) -> None:
    here.world.shows_disabled_key, send = shows_key, vars(DirectClient)["_send"]

    async def losing(client: DirectClient, request: ApiRequest, token: str) -> tuple[int, bytes]:
        answer = await send(client, request, token)
        return (504, b"") if request.writes else answer

    monkeypatch.setattr(DirectClient, "_send", losing)
    for reached in (Switch.ON, Switch.HALFWAY, Switch.OFF):
        with pytest.raises(ServiceError, match="504"):
            await switch(here, signed=reached is Switch.ON)
        assert (await here.service.signing(here.zone.id)).switch is reached
        if reached is not Switch.HALFWAY:
            await switch(here, signed=reached is Switch.ON)
    assert (here.world.calls["edit_dnssec"], here.world.calls["delete_dnssec"]) == (2, 1)


async def test_a_zone_stays_signed_while_cloudflare_sees_its_ds_and_can_return(here: Cloudflare) -> None:
    here.zone.dnssec, here.zone.parent_has_ds = "active", True
    before = await switch(here, signed=True)
    with pytest.raises(ServiceError, match="DS is gone") as caught:
        await switch(here, signed=False)
    assert consequence_of(caught.value).mends is Recovery.SOON
    assert caught.value.parent_has_ds
    seen = await here.service.signing(here.zone.id)
    assert (seen.switch, seen.keys, seen.ds, seen.deletes_ds) == (Switch.HALFWAY, before.keys, (), True)
    assert await switch(here, signed=True) == before


async def test_an_error_is_a_failure_that_keeps_the_ds_and_allows_leaving(here: Cloudflare) -> None:
    here.zone.dnssec = "error"
    seen = await here.service.signing(here.zone.id)
    assert ("dashboard" in seen.failure, seen.deletes_ds) == (True, False)
    assert (await switch(here, signed=False)).switch is Switch.OFF


async def test_a_zone_with_several_signers_offers_no_ds(here: Cloudflare) -> None:
    here.zone.dnssec, here.zone.multi_signer = "active", True
    seen = await here.service.signing(here.zone.id)
    assert (seen.switch, len(seen.keys), seen.ds) == (Switch.MANUAL, 1, ())


@pytest.mark.parametrize("denied", ["get_dnssec", "edit_dnssec", "delete_dnssec"])
@pytest.mark.spec("CORE-DS-012")
async def test_a_denied_call_names_the_right_and_disturbs_nothing(here: Cloudflare, denied: str) -> None:
    here.zone.dnssec = "active"
    here.world.faults.append((denied, CloudflareError(403, 10000, "Authentication error")))
    assert here.service.reserve(here.zone.id, 1)
    with pytest.raises(ServiceError) as caught:
        await switch(here, signed=False)
    assert "Zone, DNS, Edit" in failure_message(caught.value)
    samples = [one for family in here.service.api.metrics.total.collect() for one in family.samples]
    assert {one.labels["outcome"] for one in samples} - {"Success"} == {Failure.INVALID_REQUEST}
    assert here.service.api.reserved == {here.zone.id}


@pytest.mark.parametrize("has_ds", [True, False])
async def test_the_request_to_remove_the_ds_never_stops_signing(here: Cloudflare, *, has_ds: bool) -> None:
    here.zone.parent_has_ds = has_ds
    before = await switch(here, signed=True)
    for _ in range(2):
        await here.service.withdraw_ds(here.zone.id)
    seen = await here.service.signing(here.zone.id)
    assert (before.can_withdraw_ds, seen.can_withdraw_ds, here.zone.dnssec) == (True, False, "disabled")
    assert before.parent_has_ds == seen.parent_has_ds == has_ds
