"""The engine's controller of classes on an API server in memory, with the Provider that the chart installs."""

import pytest

from libdnsapi.runtime.reconciler import Result
from tests.libdnsapi.engine.zoneclass.builders import accepted_identity, provider, zone_class
from tests.libdnsapi.engine.zoneclass.world import KEY, World
from tests.route53_controller.identity.builders import identity


@pytest.mark.spec("CORE-ZC-015", "R53-ZC-005", "R53-ZC-008")
async def test_a_good_class_is_accepted_once() -> None:
    world = World().put(provider(), accepted_identity(), zone_class())
    assert await world.reason() == "Accepted"
    assert await world.reason() == "Accepted"
    assert world.kubernetes.writes().total() == 1
    assert [(event.type, event.reason) for event in world.events] == [("Normal", "Accepted")]


@pytest.mark.spec("CORE-ZC-008", "R53-ZC-007")
@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({"parameters": {"zoneCreationPolicy": "Maybe"}}, "InvalidParameters"),
        ({"parameters": {"unknown": 1}}, "InvalidParameters"),
        ({"parameters": {"tags": {"appthrust.io/zone-name": "x"}}}, "DeniedByPolicy"),
        ({"provider": {"name": "other.example", "version": "v1"}}, "InvalidProvider"),
        ({"provider": {"name": "route53.dns.appthrust.io", "version": "v9"}}, "InvalidProvider"),
        ({"identityRef": {"name": "missing"}}, "IdentityNotResolved"),
        ({"controllerName": "example.org/other"}, ""),
    ],
)
async def test_a_class_is_judged_by_its_provider_and_identity(spec: dict[str, object], reason: str) -> None:
    world = World().put(provider(), accepted_identity(), zone_class(spec=spec))
    assert await world.reason() == reason


async def test_a_missing_provider_is_waited_for() -> None:
    world = World().put(accepted_identity(), zone_class())
    assert await world.reason() == "ProviderStorageVersionNotResolved"
    assert await world.reconciler.reconcile(KEY) == Result()
    world.put(provider())
    assert world.asked.count(KEY) == 3
    assert await world.reason() == "Accepted"


@pytest.mark.spec("R53-ID-001")
async def test_an_identity_asks_for_its_classes_only_when_its_acceptance_changes() -> None:
    world = World().put(provider(), zone_class(), zone_class(name="other", spec={"identityRef": {"name": "x"}}))
    world.asked.clear()
    world.put(identity())
    world.put(accepted_identity())
    checked = accepted_identity()
    world.put(checked.model_copy(update={"status": checked.status.model_copy(update={"account_id": "123456789012"})}))
    assert world.asked == [KEY, KEY]


@pytest.mark.spec("CORE-ZC-014", "PC-WR-001", "R53-ZC-001")
async def test_a_class_of_another_controller_is_not_even_asked_for() -> None:
    world = World().put(zone_class(spec={"controllerName": "example.org/other"}))
    assert world.asked == []


async def test_an_identity_that_was_merely_not_looked_at_yet_is_told_by_no_event() -> None:
    """Class and identity come with one `kubectl apply`, in either order."""
    world = World().put(provider(), zone_class())
    assert await world.reason() == "IdentityNotResolved"
    world.put(identity())
    assert await world.reason() == "IdentityNotResolved"
    world.put(accepted_identity())
    assert await world.reason() == "Accepted"
    world.let_time_pass()
    assert [(event.type, event.reason) for event in world.events] == [("Normal", "Accepted")]


async def test_an_identity_that_stays_away_is_told_once() -> None:
    world = World().put(provider(), zone_class())
    await world.reason()
    assert world.events == []
    world.let_time_pass()
    await world.reason()
    world.let_time_pass()
    assert [(event.type, event.reason) for event in world.events] == [("Warning", "IdentityNotResolved")]
