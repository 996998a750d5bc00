"""Signing at Cloud DNS, against the emulator."""

import pytest

from e2e.emulators.dns_port import answering
from e2e.emulators.google import dnssec
from e2e.emulators.google.errors import ApiError, Json
from e2e.emulators.google.world import Zone
from google_controller.dnssec import ApiKey, signing_of
from google_controller.service import GoogleService
from libdnsapi.dns.dnssec import fits
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import failure_message
from tests.google_controller.builders import Google
from tests.harness.dnssec_answers import ask, validated

DOMAIN = "example.com"


async def switch(service: GoogleService, zone: Zone, *, signed: bool) -> Signing:
    if change_id := await service.set_signing(zone.id, "", signed=signed):
        assert await service.is_over(zone.id, change_id)
    return await service.signing(zone.id)


async def test_answers_validate_with_the_reported_ds(emulated: Google) -> None:
    emulated.world.page_size, emulated.world.apex_ttl = 1, 2
    service, zone = emulated.service(), emulated.world.add_zone("main", DOMAIN)
    seen = await switch(service, zone, signed=True)
    assert (len(seen.ds), fits(DOMAIN, seen.ds, seen.keys)) == (1, True)
    async with answering(lambda: dnssec.served(emulated.world)) as port:
        assert (await validated(port, DOMAIN, seen.ds, f"x.{DOMAIN}", "A")).keys() == {"SOA", "NSEC"}
        assert {(await ask(port, DOMAIN, type_)).answer[0].ttl for type_ in ("NS", "SOA", "DNSKEY")} == {2}
        assert await switch(service, zone, signed=False) == Signing(Switch.OFF)
        assert not (await ask(port, DOMAIN, "DNSKEY")).answer


async def test_no_step_is_made_twice_after_a_lost_answer(emulated: Google, monkeypatch: pytest.MonkeyPatch) -> None:
    service, zone, patch = emulated.service(), emulated.world.add_zone("main", DOMAIN), dnssec.patch

    def losing(zone: Zone, body: Json) -> Json:
        patch(zone, body)
        raise ApiError(504, ("timeout", "Timeout"))

    monkeypatch.setattr(dnssec, "patch", losing)
    for wanted in (Switch.ON, Switch.OFF):
        with pytest.raises(ServiceError, match="504"):
            await switch(service, zone, signed=wanted is Switch.ON)
        assert (await switch(service, zone, signed=wanted is Switch.ON)).switch is wanted
    assert emulated.world.calls["managedZones.patch"] == 2


@pytest.mark.parametrize("signed", [True, False])
async def test_a_transfer_is_left_alone_and_offers_no_ds(emulated: Google, *, signed: bool) -> None:
    zone = emulated.world.add_zone("main", DOMAIN, dnssecConfig={"state": "transfer"})
    seen = await switch(emulated.service(), zone, signed=signed)
    assert (seen.switch, len(seen.keys), seen.ds) == (Switch.MANUAL, 1, ())


@pytest.mark.parametrize("denied", ["managedZones.patch", "managedZoneOperations.get", "dnsKeys.list"])
async def test_a_denied_call_names_the_right_and_disturbs_nothing(emulated: Google, denied: str) -> None:
    service, zone = emulated.service(), emulated.world.add_zone("main", DOMAIN)
    emulated.world.refuses = {denied: ApiError(403, ("forbidden", "Forbidden"))}.get
    assert service.reserve(zone.id, 1)
    with pytest.raises(ServiceError) as caught:
        await switch(service, zone, signed=True)
    assert f"grant dns.{denied.replace('patch', 'update')} " in failure_message(caught.value)
    samples = [one for family in service.api.metrics.total.collect() for one in family.samples]
    assert {one.labels["outcome"] for one in samples} == {"Success", Failure.INVALID_REQUEST}
    assert (service.api.reserved, emulated.doubted) == ({zone.id}, [])


async def test_a_forgotten_operation_is_no_missing_zone(emulated: Google) -> None:
    with pytest.raises(ServiceError) as caught:
        await emulated.service().is_over(emulated.world.add_zone("main", DOMAIN).id, "/operations/1")
    assert caught.value.failure is Failure.NO_SUCH_CHANGE


def test_only_active_keys_count_and_a_zone_without_one_is_not_unsigned() -> None:
    old, new = ApiKey("keySigning", "rsasha256", "old"), ApiKey("keySigning", "rsasha256", "new", is_active=True)
    assert signing_of("on", [old, new]).keys == ("257 3 8 new",)
    assert "no active" in signing_of("on", [old]).failure
    assert "zoneSigning" in signing_of("on", [new, ApiKey("zoneSigning", "rsasha256", "old")]).failure
    with pytest.raises(ServiceError, match="no active"):
        signing_of("on", [])
