"""What core concludes from the answer to its dry run."""

import pytest

from core_controller.zoneunit.probes.webhook_probe import WebhookProbe
from core_controller.zoneunit.snapshot import WebhookState
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.errors import KubernetesError
from libdnsapi.testing.faults import Fault, refused
from tests.core_controller.zoneunit.world import World

ZONE = ObjectKey("dns", "example-com")
DELETED: JsonObject = {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["example.com/stay"]}


@pytest.mark.parametrize(
    ("error", "metadata", "state"),
    [
        (None, {}, WebhookState()),
        (refused(500, "InternalError", 'failed calling webhook "a.b.c": EOF'), {}, WebhookState("a.b.c")),
        (refused(403, "Forbidden"), {}, WebhookState()),
        (refused(422, "Invalid"), {}, WebhookState()),
        (refused(503, "ServiceUnavailable"), {}, WebhookState(is_unknown=True)),
        (refused(429, "TooManyRequests"), {}, WebhookState(is_unknown=True)),
        (refused(404, "NotFound"), {}, WebhookState(is_unknown=True)),
        (None, DELETED, WebhookState(is_unknown=True)),
    ],
)
async def test_only_an_answer_lets_deletions_go_on_and_nothing_is_written(
    error: KubernetesError | None, metadata: JsonObject, state: WebhookState
) -> None:
    world, changes = World(), []
    world.api.seed(ZONES, {"metadata": {**ZONE._asdict(), **metadata}})
    if error is not None:
        world.api.fail(Fault(error))
    probe = WebhookProbe(world.api, world.caches.zones, world.clock, lambda: changes.append(probe.known))

    assert await probe.ask(ZONE) == state
    assert changes == ([state] if state.unreachable else [])
    assert not world.api.writes()
