"""The controller of identities on an API server in memory."""

import base64
from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.conditions import find_condition
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import SECRETS, ObjectKey
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import CheckedCredentials
from libdnsapi.engine.identity.gather import IdentityGatherer
from libdnsapi.engine.identity.observe import CredentialObserver
from libdnsapi.engine.identity.reconciler import IdentityReconciler
from libdnsapi.engine.secrets import CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.status import StatusWriter
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.leader import LeadershipLostError
from libdnsapi.runtime.reconciler import Result
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.libdnsapi.engine.example import EXAMPLES, ExampleAdapter, ExampleIdentity, answer, example

KEY = ObjectKey("platform", "main")
SOON = Result(requeue_after=timedelta(seconds=1))


class World:
    """A cluster with one identity."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.kubernetes = FakeKubernetes(clock=self.clock)
        self.adapter = ExampleAdapter()
        self.events: list[Event] = []
        self.store = Informer[Identity](self.kubernetes, EXAMPLES.resource, EXAMPLES.model).store
        self.secrets = Informer(self.kubernetes, SECRETS, CredentialSecret, trim=secret_trim(["token"]))
        gatherer = IdentityGatherer(
            self.store,
            self.adapter,
            IdentitySecrets({"platform": self.secrets}, "Example"),
            self.clock,
            self.clock.now(),
        )
        writer = StatusWriter(self.kubernetes, EXAMPLES.resource, self.store, self, "CheckCredentials")
        self.reconciler = IdentityReconciler(gatherer, CredentialObserver(self.adapter, self.clock), writer)

    def emit(self, event: Event) -> None:
        self.events.append(event)

    def emit_if_it_stays(self, event: Event, stands: object) -> None:
        raise AssertionError("nothing about an identity is unknown")

    def put(self, found: ExampleIdentity) -> None:
        self.store.observe(self.kubernetes.seed(EXAMPLES.resource, found))

    def put_secret(self, token: str) -> None:
        data = {"token": base64.b64encode(token.encode()).decode()}
        body = {"metadata": {"namespace": "platform", "name": "token"}, "data": data}
        self.secrets.store.observe(self.kubernetes.seed(SECRETS, body))  # type: ignore[arg-type]
        self.secrets.synced.set()

    def ready(self) -> str:
        found = self.store.get(KEY)
        condition = find_condition(found.status.conditions, "Ready") if found else None
        return condition.reason if condition else ""


async def test_an_identity_becomes_ready_and_then_rests() -> None:
    world = World()
    world.put(example())
    assert await world.reconciler.reconcile(KEY) == Result(requeue_after=timedelta(minutes=10))
    world.clock.jump(timedelta(seconds=3))
    await world.reconciler.reconcile(KEY)
    assert (world.ready(), world.adapter.checks, world.kubernetes.writes().total()) == ("Ready", 1, 1)


async def test_a_failed_discovery_has_a_condition_only_while_it_lasts() -> None:
    world, error = World(), ServiceError(Failure.ACCESS_DENIED, "denied", advice="grant it")
    world.put(example())
    world.adapter.answers = lambda: replace(answer(), listing_error=error)
    await world.reconciler.reconcile(KEY)
    listed = find_condition(world.store.get(KEY).status.conditions, "ZonesListed")
    assert (world.ready(), listed.is_false, listed.reason) == ("Ready", True, "ProviderAccessDenied")
    assert listed.message == world.events[-1].note == "Zones could not be listed: Denied; grant it"

    world.adapter.answers = answer
    world.clock.jump(timedelta(minutes=1))
    await world.reconciler.reconcile(KEY)
    assert [each.type for each in world.store.get(KEY).status.conditions] == ["Accepted", "Ready"]


async def test_credentials_that_changed_during_their_check_are_not_called_ready() -> None:
    world = World()
    world.put(example(spec={"secret": "token"}))
    world.put_secret("old")

    def rotated() -> CheckedCredentials:
        world.put_secret("new")
        return answer()

    world.adapter.answers = rotated
    assert await world.reconciler.reconcile(KEY) == SOON
    assert (world.ready(), world.kubernetes.writes().total()) == ("", 0)

    world.adapter.answers = answer
    await world.reconciler.reconcile(KEY)
    assert (world.ready(), world.adapter.checks) == ("Ready", 2)


@pytest.mark.spec("R53-IS-012")
async def test_an_unforeseen_failure_is_told_without_its_text(caplog: pytest.LogCaptureFixture) -> None:
    world = World()
    world.put(example())

    def broken() -> CheckedCredentials:
        raise RuntimeError("hunter2")

    world.adapter.answers = broken
    assert await world.reconciler.reconcile(KEY) == Result(requeue_after=timedelta(minutes=1))
    assert world.ready() == "ReconcileError"
    assert "hunter2" not in caplog.text + str(world.events)


async def test_a_process_that_leads_no_more_says_nothing() -> None:
    world = World()
    world.put(example())

    def lost() -> CheckedCredentials:
        raise LeadershipLostError("the lease was not renewed in time")

    world.adapter.answers = lost
    with pytest.raises(LeadershipLostError):
        await world.reconciler.reconcile(KEY)
    assert world.ready() == ""


async def test_a_secret_that_may_not_have_been_seen_yet_is_waited_for() -> None:
    world = World()
    world.put(example(spec={"secret": "token"}))
    assert await world.reconciler.reconcile(KEY) == SOON
    assert world.adapter.checks == 0
    world.clock.jump(timedelta(seconds=31))
    await world.reconciler.reconcile(KEY)
    assert world.adapter.checks == 1


async def test_an_identity_that_is_gone_is_forgotten() -> None:
    world = World()
    assert await world.reconciler.reconcile(KEY) == Result()
    assert world.adapter.released == [KEY]
