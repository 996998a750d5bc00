"""Settings, and what an identity's conditions say."""

from contextlib import suppress
from datetime import timedelta

import pytest
from pydantic import ValidationError

from bridge_controller.settings import BridgeSettings, loopback_url
from e2e.emulators.bridge.api import InProcess
from e2e.interop.bridge_adapter import adapter, identity, zone
from libdnsapi.engine.cluster.scope import scope_of
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.identity.plan import failed
from libdnsapi.testing.clock import FakeClock
from tests.bridge_controller.builders import provider_with_zone


def test_the_controller_name_and_the_lease_follow_from_the_instance() -> None:
    settings = BridgeSettings(instance="home", _cli_parse_args=False)
    assert (settings.controller_name, settings.lease_name) == ("bridge.dns.appthrust.io/home", "dnsapi-bridge-home")
    assert BridgeSettings(instance="home", lease_name="mine", _cli_parse_args=False).lease_name == "mine"
    with pytest.raises(ValidationError, match="lower-case letters"):
        BridgeSettings(instance="Home", _cli_parse_args=False)


@pytest.mark.parametrize(
    ("url", "used"),
    [
        ("http://localhost:1234/", "http://127.0.0.1:1234"),
        ("http://[::1]:1234/dns/", "http://[::1]:1234/dns"),
        ("http://127.0.0.2", "http://127.0.0.2:80"),
    ],
)
def test_a_loopback_address_needs_no_resolver(url: str, used: str) -> None:
    assert loopback_url(url) == used


@pytest.mark.parametrize(
    "url",
    ["", "localhost:1", "https://127.0.0.1", "http://192.0.2.1", "http://127.0.0.1.example", "http://127.0.0.1:x"],
)
def test_any_other_address_is_refused(url: str) -> None:
    with pytest.raises(ValueError, match="must be a loopback address"):
        loopback_url(url)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"namespace": "tenant"}, "bridge.instances.home.identityNamespaces"),
        ({"instance": "office"}, "is for the instance office"),
        ({"zones": [zone(name="www.example.com")]}, "witness.name is relative to the zone: write www"),
    ],
)
def test_an_identity_that_may_not_use_the_instance_gets_no_service(changes: dict[str, object], words: str) -> None:
    ours, theirs = adapter(InProcess(provider_with_zone())), identity(**changes)
    assert (ours.serves(theirs), words in ours.refusal(theirs).message) == ("instance" not in changes, True)
    with pytest.raises(ServiceError, match=words):
        ours.service(theirs, cleanup=True)


@pytest.mark.parametrize(
    ("switches", "zones", "is_ready", "words"),
    [
        ({}, [zone()], True, "lists the witness of each zone"),
        ({"txt": "Bare"}, [zone()], True, "to QuotedWrites or Bare"),
        ({"domain_filter": {"include": ["a.example.com"]}}, [zone()], True, "outside its domain filter"),
        ({}, [zone(), zone("example.org")], True, "1 of 2 zones cannot be used: the webhook provider lists no records"),
        ({"empty_lists": 1}, [zone()], False, "lists no records of example.com; create the zone's witness"),
        ({}, [zone(name="www")], False, "does not list the witness www.example.com TXT; create that record"),
        ({"domain_filter": {"filters": ["example.com"]}}, [zone("example.org")], False, "add the zone to that filter"),
    ],
)
async def test_ready_says_what_is_wrong(
    switches: dict[str, object], zones: list[object], *, is_ready: bool, words: str
) -> None:
    try:
        ready = (await adapter(InProcess(provider_with_zone(**switches))).check(identity(zones=zones))).ready
    except ServiceError as error:
        ready = failed(error)
    assert (ready.is_true, words in ready.message) == (is_ready, True), ready.message


async def test_a_check_lists_only_if_no_recent_list_has_the_witnesses() -> None:
    world, clock, lists = provider_with_zone(), FakeClock(), []
    ours = adapter(InProcess(world), clock)
    for minutes, zones in ((0, [zone()]), (9, [zone()]), (2, [zone()]), (0, [zone(), zone("example.org")])):
        clock.jump(timedelta(minutes=minutes))
        await ours.check(identity(zones=zones))
        lists.append(world.lists)
    assert lists == [1, 1, 2, 3]


async def test_a_list_that_contradicts_the_last_check_asks_for_one_new_check() -> None:
    world, doubts, counts = provider_with_zone(), [], []
    world.add_zone("example.org")
    ours, both = adapter(InProcess(world), doubt=doubts.append), identity(zones=[zone(), zone("example.org")])
    service = ours.service(both)
    for is_listed in (True, False, False, True, True):
        await ours.check(both)
        world.short_lists, world.omits = 0 if is_listed else 100, lambda key: key[0].endswith("example.com")
        for domain in ("example.com", "example.org", "example.com"):
            with suppress(ServiceError):
                await service.page(service.zone_id(domain))
        counts.append(len(doubts))
    assert counts == [0, 1, 1, 2, 2]


async def test_after_a_failed_list_a_check_does_not_trust_an_earlier_one() -> None:
    class Failing(InProcess):
        fails = False

        async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
            return (500, b"") if self.fails and path == "/records" else await super().send(method, path, body)

    provider, doubts = Failing(provider_with_zone()), []
    ours = adapter(provider, doubt=doubts.append)
    await ours.check(identity())
    provider.fails, service = True, ours.service(identity())
    with pytest.raises(ServiceError):
        await service.page(service.zone_id("example.com"))
    with pytest.raises(ServiceError, match="status 500"):
        await ours.check(identity())
    assert doubts == [identity().key]


def test_a_class_is_told_both_instances() -> None:
    assert scope_of(adapter(None))(identity(instance="hoem")).endswith("spec.instance home, and this one has hoem")
