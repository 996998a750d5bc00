"""What some providers do beyond what the scenarios of all adapters know."""

from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import DOMAIN, a, leaving, txt, unit_document
from tests.libdnsapi.testing.setups import memory_of, setup_of

GUARDS = pytest.mark.parametrize("guard", Guard)


@GUARDS
async def test_what_was_made_before_the_rest_was_refused_is_ours(guard: Guard) -> None:
    world = await TestedZone.open(setup_of(Traits(guard=guard)))
    memory_of(world).refuses = lambda record_set: record_set.key.type == "TXT"
    address, text = a("www"), txt("www")

    await world.set_items(address, text)
    await world.run()
    await world.check(address)
    assert world.programmed("www") == "True Programmed", world.message("www")
    assert world.programmed("www-txt") == "False ProviderInvalidRequest"

    await world.set_items(leaving(address), leaving(text))
    await world.run()
    await world.check()


@GUARDS
@pytest.mark.parametrize("atomic", [True, False])
async def test_what_a_provider_cannot_hold_is_not_sent_for_ever(guard: Guard, *, atomic: bool) -> None:
    world = await TestedZone.open(setup_of(Traits(guard=guard, atomic=atomic)))
    memory_of(world).alters = lambda record_set: replace(record_set, ttl=max(record_set.ttl or 0, 60))

    await world.set_items(a("www", ttl=5), a("api"))
    for _ in range(6):
        await world.step()
        world.clock.jump(timedelta(minutes=10))

    assert world.programmed("api") == "True Programmed"
    assert world.programmed("www") == "False ProviderConflict"
    assert "A (TTL 60" in world.message("www") + world.offered("www")
    assert world.service.calls["submit"] < 10


async def test_a_zone_whose_creation_was_not_answered_is_found_without_a_token() -> None:
    setup = setup_of(Traits(guard=Guard.PRESENCE, atomic=True, creates_zones=True))
    world = await TestedZone.begin(setup)
    memory_of(world).keeps_tokens = False

    async def die(call: str) -> None:
        if call == "create_zone":
            raise KeyError(call)

    world.service.after = die
    with pytest.raises(KeyError):
        await world.run()
    world.start()
    await world.run()
    assert world.zone_condition() == "True Programmed"
    assert len(memory_of(world).zones) == 1


async def test_of_two_zones_of_one_domain_one_gets_what_was_granted() -> None:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True, grants_zones=True)))
    other = ObjectKey("dns", "other")
    world.put(ZONE_UNITS, unit_document(world.provider_name, key=other, domain=DOMAIN))

    await world.reconciler.reconcile(other)

    status = world.kubernetes.read(ZONE_UNITS, other)
    assert "already managed for Zone dns/example-com" in str(status)


async def test_records_that_somebody_adds_beside_ours_are_theirs() -> None:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.PRESENCE, atomic=True)))
    ours, theirs = a("www", "192.0.2.1", "192.0.2.2"), a("www", "198.51.100.9")
    await world.set_items(ours)
    await world.run()
    memory_of(world).add(world.zone_id, world.written(theirs))
    await world.pass_time(timedelta(minutes=15))
    await world.check(a("www", "192.0.2.1", "192.0.2.2", "198.51.100.9"))
    assert world.programmed("www") == "False ProviderConflict"
    assert "no RecordSet owns that value" in world.message("www")

    await world.set_items(leaving(ours))
    await world.run()
    await world.check(theirs)
    status = world.item_status("www")
    assert status is not None
    assert status.deletion_completed


@pytest.mark.parametrize(
    ("stores_tokens", "unfit", "taken"), [(False, "", True), (False, "is private", False), (True, "", False)]
)
async def test_a_zone_without_a_token_is_ours_only_if_it_is_fit_and_none_has_one(
    *, stores_tokens: bool, unfit: str, taken: bool
) -> None:
    world = await TestedZone.begin(setup_of(Traits(creates_zones=True, stores_tokens=stores_tokens)))

    async def die(call: str) -> None:
        if call == "create_zone":
            raise KeyError(call)

    world.service.before = die
    with pytest.raises(KeyError):
        await world.run()
    theirs = memory_of(world).add_zone(DOMAIN)
    memory_of(world).zones[theirs.id].zone = replace(theirs, unfit=unfit)
    world.service.before = nothing
    world.start()
    await world.step()
    assert (world.zone_id == theirs.id) == taken


@pytest.mark.parametrize("restart", [False, True])
async def test_a_reconcile_request_sends_refused_content_once_more(*, restart: bool) -> None:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.PRESENCE, atomic=True)))
    memory_of(world).refuses = lambda _: True
    await world.set_items(a("www"))
    await world.run()
    await world.annotate(reconcile_request="1")
    await world.run()
    world.start()
    await world.pass_time(timedelta(hours=1))
    assert (world.programmed("www"), world.service.calls["submit"]) == ("False ProviderInvalidRequest", 2)

    memory_of(world).refuses = lambda _: False
    if restart:
        world.start()
    await world.annotate(reconcile_request="2")
    await world.run()
    world.check_programmed(a("www"))


async def test_a_zone_whose_provider_cannot_store_a_record_is_not_programmed() -> None:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True)))

    def fail(_: object) -> None:
        raise ServiceError(Failure.ACCESS_DENIED, "disk full", forbidden=True, reason=Reason.PROVIDER_UNAVAILABLE)

    world.service.check_batch = fail
    await world.set_items(a("www"))
    await world.step()
    assert world.zone_condition() == "False ProviderUnavailable"

    world.service.check_batch = lambda _: None
    await world.pass_time(timedelta(minutes=2))
    assert world.zone_condition() == "True Programmed"
