"""Whole zones with the engine: bulks, tokens that end, adoption by name, and private zones."""

import json
import logging
from dataclasses import replace
from datetime import timedelta

import pytest
from structlog.testing import capture_logs

from e2e.emulators.google.errors import ApiError
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import ACCOUNT, PROJECT, TOKEN_PREFIX
from google_controller.dialect import DIALECT
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.providers.google.identity import GOOGLE_IDENTITY_KIND
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import ServiceError
from libdnsapi.testing.items import DOMAIN, UNIT, a, txt, unit_document
from libdnsapi.testing.world import IDENTITY, SETTINGS, ZoneWorld
from tests.google_controller.builders import SPEC, Google, identity

PROGRAMMED = "True Programmed"


async def opened(
    emulated: Google, adoption: JsonObject | None = None, zone_type: str = "Public", visibility: str = "Public"
) -> ZoneWorld:
    world = ZoneWorld(
        DIALECT,
        emulated.adapter,
        settings=replace(SETTINGS, version_interval=timedelta(minutes=2)),
        identities=GOOGLE_IDENTITY_KIND,
        identity=SPEC | {"visibility": visibility},
        parameters={"zoneType": zone_type},
        adoption=adoption,
    )
    world.put_class({"zoneType": zone_type}, allowedZones={"namespaces": {"from": "All"}, "domainNames": [DOMAIN]})
    await world.run()
    return world


@pytest.mark.slow
async def test_a_thousand_new_record_sets_take_fifteen_calls_at_most(emulated: Google) -> None:
    world = await opened(emulated)
    emulated.world.calls.clear()
    await world.set_items(*(a(f"n{number}") for number in range(1000)))
    await world.run()
    assert list(world.all_programmed().values()) == [PROGRAMMED] * 1000
    assert emulated.world.calls.total() <= 15, emulated.world.calls


@pytest.mark.slow
async def test_tokens_that_expire_during_a_bulk_show_no_failure(emulated: Google) -> None:
    world = await opened(emulated)
    emulated.world.refuses = lambda _: emulated.world.tokens.clear()  # each token ends after one call
    items = [txt(f"n{number}", "x" * 2000) for number in range(120)]
    for item in items:
        world.claim(item["recordSetName"])
    await world.set_items(*items)
    reasons = set()
    while (wait := await world.step()) is not None and wait < timedelta(seconds=20):
        reasons |= {*world.all_programmed().values(), world.zone_condition()}
        world.clock.jump(wait)
    assert list(world.all_programmed().values()) == [PROGRAMMED] * 120
    assert reasons <= {PROGRAMMED, "False ProviderChangePending", "False ProviderChangeDeferred"}
    assert [event for event in world.events if event.type != "Normal"] == []
    assert emulated.world.calls["token.key"] > len(emulated.world.zones[world.zone_id].changes) > 3
    assert emulated.doubted == []


async def test_a_revoked_key_gives_conditions_that_say_so(emulated: Google) -> None:
    world = await opened(emulated)
    emulated.world.revoked.add(ACCOUNT)
    await world.set_items(a("www"))
    await world.step()
    assert world.programmed("www") == "False ProviderAccessDenied"
    assert "Google refused the key (invalid_grant); it or its service account was deleted or disabled" in world.message(
        "www"
    )
    assert IDENTITY in emulated.doubted
    with pytest.raises(ServiceError, match="Google refused the key"):
        await emulated.adapter.check(identity())

    emulated.world.revoked.clear()
    await emulated.clock.advance(timedelta(minutes=1))
    await world.pass_time(timedelta(minutes=15))
    assert world.programmed("www") == PROGRAMMED


@pytest.mark.parametrize(
    ("status", "reason"),
    [
        (400, "invalid"),
        (400, PROJECT),
        (401, "authError"),
        (403, "forbidden"),
        (403, "quotaExceeded"),
        (503, ""),
        (0, ""),
    ],
)
async def test_no_token_key_or_project_is_shown(
    emulated: Google, caplog: pytest.LogCaptureFixture, status: int, reason: str
) -> None:
    caplog.set_level(logging.DEBUG)
    with capture_logs() as logs:
        world = await opened(emulated)
        said = f"Invalid value for 'entity.change.additions[0].name' in {PROJECT}: {ACCOUNT} {TOKEN_PREFIX}"
        emulated.world.refuses = lambda name: ApiError(status, (reason, said)) if name == "changes.create" else None
        emulated.world.revoked |= set() if status else {ACCOUNT}
        world.claim("www")
        await world.set_items(a("www"))
        await world.step()
    assert world.programmed("www").startswith("False")
    shown = f"{world.unit.to_json()} {world.events} {logs} {caplog.text} {emulated.service()!r}"
    key_id = json.loads(key_file())["private_key_id"][:16]
    assert [each for each in (PROJECT, TOKEN_PREFIX, "PRIVATE KEY", key_id) if each in shown] == []


async def test_the_quota_of_one_record_set_does_not_make_the_zone_full(emulated: Google) -> None:
    world = await opened(emulated)
    await world.set_items(a("many", *(f"192.0.2.{number}" for number in range(101))), a("two"))
    await world.run()
    assert world.programmed("two") == PROGRAMMED
    assert "the zone is full" not in world.message("many")


async def test_a_full_zone_takes_what_fits_and_says_why_the_rest_waits(emulated: Google) -> None:
    emulated.world.record_sets_in_zone = 3
    world = await opened(emulated)
    await world.set_items(a("one"), a("two"))
    await world.run(settled=timedelta(minutes=1))  # trials and reads of the version alternate, each every two minutes
    (waiting,) = (name for name, status in world.all_programmed().items() if status != PROGRAMMED)
    assert "the zone is full" in world.message(waiting)


@pytest.mark.parametrize(
    "theirs",
    [
        {"type": "A", "routingPolicy": {"wrr": {"items": [{"weight": 1, "rrdatas": ["192.0.2.1"]}]}}},
        {"type": "ALIAS", "rrdatas": ["lb.example.net."]},
    ],
    ids=["routing policy", "alias"],
)
async def test_addresses_that_google_computes_are_never_replaced(emulated: Google, theirs: JsonObject) -> None:
    zone = emulated.world.add_zone("example", DOMAIN)
    await emulated.change(zone.id, additions=[{"name": f"{DOMAIN}.", "ttl": 300, **theirs}])
    before = dict(zone.record_sets)
    world = await opened(emulated, {"managedZoneID": zone.id})
    await world.set_items(a("@", claim="apex", adoption={"enabled": True, "whenMissing": "Create"}))
    await world.run()
    assert world.programmed("apex").startswith("False")
    assert zone.record_sets == before


async def test_a_zone_is_adopted_by_its_name_and_known_by_its_id(emulated: Google) -> None:
    zone, other = (emulated.world.add_zone(name, DOMAIN) for name in ("example", "other"))
    world = await opened(emulated, {"managedZone": "example"})
    world.start()
    await world.set_items(a("www"))
    await world.run()
    assert (world.zone_id, world.programmed("www")) == (zone.id, PROGRAMMED)
    assert await emulated.listed(zone.id, RecordKey(f"www.{DOMAIN}", "A"))

    for adoption in ({"managedZone": "other"}, {"managedZone": None, "managedZoneID": other.id}):
        await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"adoption": adoption}}})
        await world.run()
        assert (world.zone_id, world.zone_condition("Accepted")) == (zone.id, "False ManagedResourceMismatch")


async def test_a_new_zone_with_the_name_of_a_deleted_one_is_not_taken(emulated: Google) -> None:
    zone = emulated.world.add_zone("example", DOMAIN)
    world = await opened(emulated, {"managedZone": "example"})
    emulated.world.zones.clear()
    emulated.world.add_zone("example", DOMAIN)
    await world.pass_time(timedelta(minutes=15))
    assert (world.zone_id, world.zone_condition()) == (zone.id, "False ExternalResourceNotFound")


async def test_a_name_does_not_take_a_zone_that_another_zone_has(emulated: Google) -> None:
    zone = emulated.world.add_zone("example", DOMAIN)
    world = await opened(emulated, {"managedZoneID": zone.id})
    second = unit_document(world.provider_name, {"managedZone": "example"}, uid="second")
    second["metadata"]["name"] = "second"
    world.put(ZONE_UNITS, second)
    key = ObjectKey(UNIT.namespace, "second")
    await world.reconciler.reconcile(key)
    status = world.kubernetes.read(ZONE_UNITS, key)["status"]
    assert f"Managed zone {zone.id} is already managed for Zone {UNIT}" in str(status)
    assert "hostedZoneID" not in str(status)


PRIVATE = {"visibility": "private"}


@pytest.mark.parametrize(
    ("fields", "zone_type", "visibility", "message"),
    [
        (PRIVATE, "Private", "Private", ""),
        (PRIVATE, "Public", "Private", "Use a ZoneClass for private zones"),
        (PRIVATE, "Private", "Public", "is private (unlike spec.visibility of the GoogleIdentity)"),
        ({}, "Public", "Private", "is public (unlike spec.visibility of the GoogleIdentity)"),
        (PRIVATE | {"forwardingConfig": {}}, "Private", "Private", "is a forwarding zone"),
        (PRIVATE | {"peeringConfig": {}}, "Private", "Private", "is a peering zone"),
        (PRIVATE | {"reverseLookupConfig": {}}, "Private", "Private", "is a managed reverse lookup zone"),
        (PRIVATE | {"serviceDirectoryConfig": {}}, "Private", "Private", "is a Service Directory zone"),
    ],
)
async def test_zone_class_and_identity_must_agree(
    emulated: Google, fields: JsonObject, zone_type: str, visibility: str, message: str
) -> None:
    emulated.world.add_zone("example", DOMAIN, **fields)
    world = await opened(emulated, {"managedZone": "example"}, zone_type, visibility)
    await world.set_items(a("www"))
    await world.run()
    assert message in world.zone_message()
    assert (world.programmed("www") == PROGRAMMED) == (not message) == bool(emulated.world.calls["changes.create"])


@pytest.mark.parametrize("zone_type", ["Private", "Public"])
async def test_a_private_identity_creates_no_zone(emulated: Google, zone_type: str) -> None:
    world = await opened(emulated, None, zone_type, "Private")
    assert "adopt" in world.zone_message() + world.zone_message("Accepted")
    assert emulated.world.zones == {}


async def test_a_private_zone_of_the_same_domain_does_not_stop_a_public_one(emulated: Google) -> None:
    private = emulated.world.add_zone("internal", DOMAIN, **PRIVATE)
    world = await opened(emulated)
    assert world.zone_id not in {"", private.id}
