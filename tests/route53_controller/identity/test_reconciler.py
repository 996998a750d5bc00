"""The engine's controller of identities with Route 53's adapter, on an API server and a Route 53 in memory."""

import base64
from datetime import timedelta
from typing import Any

import pytest
from prometheus_client import CollectorRegistry
from pydantic import JsonValue

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import SECRETS, JsonObject, ObjectKey
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES, Route53Identity
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets
from libdnsapi.engine.cluster.status import StatusWriter
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.identity.gather import IdentityGatherer
from libdnsapi.engine.identity.observe import CredentialObserver
from libdnsapi.engine.identity.reconciler import IdentityReconciler
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.reconciler import Result
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from route53_controller.accounts import AwsAccounts
from route53_controller.aws.session import Timeouts
from route53_controller.identity.acceptance import IdentityPolicy
from route53_controller.settings import Route53Settings
from tests.fakes.route53 import FakeRoute53
from tests.route53_controller.identity.builders import identity

KEY = ObjectKey("platform", "main")
SECRET = {"credentials": {"secretRef": {"name": "aws"}}}
DISCOVERY = {"zoneDiscovery": {"enabled": True, "domains": ["example.com"]}}


def secret(access_key: str = "AKIAIOSFODNN7EXAMPLE") -> JsonObject:
    data = {"aws_access_key_id": access_key, "aws_secret_access_key": "secret", "unrelated": "x"}
    encoded: JsonObject = {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}
    return {"metadata": {"namespace": "platform", "name": "aws"}, "data": encoded}


class FakeAwsAccounts(AwsAccounts):
    """Accounts whose every client is the Route 53 in memory."""

    def __init__(self, context: AdapterContext, route53: FakeRoute53) -> None:
        super().__init__(context, Timeouts(), Route53Settings().account_limits, IdentityPolicy())
        self._route53 = route53

    def route53(self, identity: Route53Identity, *, cleanup: bool = False) -> Any:  # noqa: ANN401 — no AwsClient
        self.source(identity, cleanup=cleanup)
        return self._route53


class World:
    """A cluster with one identity, and the account that its credentials act in."""

    def __init__(self, *, secret_namespaces: tuple[str, ...] = ("platform",)) -> None:
        self.clock = FakeClock()
        self.kubernetes = FakeKubernetes(clock=self.clock)
        self.route53_account = FakeRoute53()
        self.events: list[Event] = []
        self.store = Informer[Identity](self.kubernetes, ROUTE53_IDENTITIES, Route53Identity).store
        self.informers = {
            namespace: Informer(self.kubernetes, SECRETS, CredentialSecret, namespace=namespace)
            for namespace in secret_namespaces
        }
        secrets = IdentitySecrets(self.informers, "Route 53")
        context = AdapterContext(secrets, self.clock, CollectorRegistry(), lambda: None, lambda _: None)
        accounts = FakeAwsAccounts(context, self.route53_account)
        gatherer = IdentityGatherer(self.store, accounts, secrets, self.clock, self.clock.monotonic())
        writer = StatusWriter(self.kubernetes, ROUTE53_IDENTITIES, self.store, self, "CheckCredentials")
        self.reconciler = IdentityReconciler(gatherer, CredentialObserver(accounts, self.clock), writer)

    def emit(self, event: Event) -> None:
        self.events.append(event)

    def emit_if_it_stays(self, event: Event, stands: object) -> None:
        raise AssertionError("nothing about an identity is unknown")

    # What tests do and see.

    def put(self, found: Route53Identity) -> None:
        self.store.observe(self.kubernetes.seed(ROUTE53_IDENTITIES, found))

    def put_secret(self, body: JsonObject) -> None:
        self.informers["platform"].store.observe(self.kubernetes.seed(SECRETS, body))
        self.informers["platform"].synced.set()

    async def reconcile(self) -> Result:
        return await self.reconciler.reconcile(KEY)

    def status(self) -> dict[str, Any]:
        stored: Any = self.kubernetes.read(ROUTE53_IDENTITIES, KEY)
        return dict(stored.get("status") or {})

    def conditions(self) -> dict[str, str]:
        return {each["type"]: each["reason"] for each in self.status()["conditions"]}

    def checks(self) -> int:
        return self.route53_account.calls["GetCallerIdentity"]


@pytest.mark.spec("R53-IS-002")
async def test_a_good_identity_becomes_ready_and_then_rests() -> None:
    world = World()
    world.put(identity())
    assert await world.reconcile() == Result(requeue_after=timedelta(minutes=10))
    assert world.conditions() == {"Accepted": "Accepted", "Ready": "Ready"}
    assert world.status()["lastCredentialCheckTime"] == "2026-01-01T00:00:00Z"
    assert world.status()["nextCredentialCheckTime"] == "2026-01-01T00:10:00Z"
    assert world.status()["accountID"] == "123456789012"
    assert [(event.type, event.reason) for event in world.events] == [("Normal", "Accepted"), ("Normal", "Ready")]


@pytest.mark.spec("R53-IS-020")
async def test_its_own_status_write_wakes_it_to_no_avail() -> None:
    world = World()
    world.put(identity())
    await world.reconcile()
    writes, checks = world.kubernetes.writes().total(), world.checks()
    for _ in range(20):
        world.clock.jump(timedelta(milliseconds=333))
        await world.reconcile()
    assert (world.kubernetes.writes().total(), world.checks()) == (writes, checks) == (1, 1)


@pytest.mark.spec("R53-IS-009")
async def test_what_a_call_has_found_out_is_checked_at_once() -> None:
    """Credentials may be switched between two checks."""
    world = World()
    world.put(identity())
    await world.reconcile()
    world.route53_account.account_id = "999999999999"
    world.reconciler.gatherer.doubt(KEY)
    await world.reconcile()
    assert world.conditions()["Ready"] == "AccountMismatch"


@pytest.mark.spec("R53-IS-018")
async def test_credentials_are_checked_again_after_ten_minutes() -> None:
    world = World()
    world.put(identity())
    await world.reconcile()
    world.clock.jump(timedelta(minutes=10))
    await world.reconcile()
    assert world.checks() == 2
    assert world.status()["lastCredentialCheckTime"] == "2026-01-01T00:10:00Z"
    assert len(world.events) == 2


@pytest.mark.spec("R53-IS-018", "R53-IS-021")
async def test_an_outage_is_told_and_tried_again_after_a_minute() -> None:
    world = World()
    world.put(identity())
    world.route53_account.fail("GetCallerIdentity", Failure.UNAVAILABLE, "AWS could not be reached")
    assert await world.reconcile() == Result(requeue_after=timedelta(minutes=1))
    assert world.conditions()["Ready"] == "ProviderUnavailable"
    world.clock.jump(timedelta(minutes=1))
    await world.reconcile()
    assert world.conditions()["Ready"] == "Ready"


@pytest.mark.spec("R53-ID-002", "R53-IS-017")
async def test_another_account_is_told_once_and_never_tried_again_by_itself() -> None:
    world = World()
    world.put(identity())
    world.route53_account.account_id = "999999999999"
    assert await world.reconcile() == Result()
    world.clock.jump(timedelta(days=1))
    assert await world.reconcile() == Result()
    assert world.conditions()["Ready"] == "AccountMismatch"
    assert "nextCredentialCheckTime" not in world.status()
    assert world.checks() == 1
    assert [event.reason for event in world.events] == ["Accepted", "AccountMismatch"]


@pytest.mark.spec("R53-IS-014", "R53-IS-019")
async def test_an_edit_is_checked_at_once() -> None:
    world = World()
    world.put(identity(spec={"accountID": "999999999999"}))
    await world.reconcile()
    assert world.conditions()["Ready"] == "AccountMismatch"
    edited = identity(generation=2)
    world.store.observe(world.kubernetes.seed(ROUTE53_IDENTITIES, edited))
    await world.reconcile()
    assert world.conditions() == {"Accepted": "Accepted", "Ready": "Ready"}
    assert world.status()["observedGeneration"] == 2


@pytest.mark.spec("R53-IS-001", "R53-IS-017")
async def test_a_refused_spec_costs_no_call_and_is_not_tried_again() -> None:
    world = World()
    world.put(identity(spec={"region": "xx-nowhere-1"}))
    assert await world.reconcile() == Result()
    assert world.conditions() == {"Accepted": "InvalidRegion"}
    assert world.checks() == 0
    assert [(event.type, event.reason) for event in world.events] == [("Warning", "InvalidRegion")]


@pytest.mark.spec("R53-CR-002", "R53-IS-019")
async def test_a_changed_secret_takes_effect_at_once() -> None:
    world = World()
    world.put(identity(spec=SECRET))
    world.put_secret(secret())
    await world.reconcile()
    assert world.checks() == 1
    world.put_secret(secret("AKIAIOSFODNN7EXAMPL2"))
    await world.reconcile()
    assert world.checks() == 2


@pytest.mark.spec("R53-IS-007")
async def test_a_missing_secret_is_told_and_mended_when_it_comes() -> None:
    world = World()
    world.put(identity(spec=SECRET))
    world.informers["platform"].synced.set()
    assert await world.reconcile() == Result(requeue_after=timedelta(minutes=1))
    assert world.conditions()["Ready"] == "CredentialUnavailable"
    world.put_secret(secret())
    await world.reconcile()
    assert world.conditions()["Ready"] == "Ready"


@pytest.mark.spec("R53-CR-003", "R53-IS-006")
async def test_secrets_of_namespaces_that_no_setting_names_are_denied() -> None:
    world = World(secret_namespaces=())
    world.put(identity(spec=SECRET))
    await world.reconcile()
    assert world.conditions() == {"Accepted": "DeniedByPolicy"}


@pytest.mark.spec("R53-DI-001")
async def test_discovery_lists_public_zones_at_and_below_the_domains_and_changes_nothing() -> None:
    world = World()
    account = world.route53_account
    for name in ("example.com", "a.example.com", "notexample.com", "example.org"):
        account.add_zone(name)
    account.add_zone("example.com", private=True)
    account.add_zone("example.org", private=True)
    world.put(identity(spec=DISCOVERY))
    await world.reconcile()
    assert [zone["name"] for zone in world.status()["hostedZones"]] == ["a.example.com", "example.com"]
    assert world.status()["hostedZones"][0]["recordSetCount"] == 2
    assert [zone["name"] for zone in world.status()["privateHostedZones"]] == ["example.com"]
    assert "hostedZonesTruncated" not in world.status()
    assert set(account.calls) == {"GetCallerIdentity", "ListHostedZones"}


@pytest.mark.parametrize(
    ("types", "listed", "left_out"),
    [
        (None, [None], 1),
        (["Public"], [None], 1),
        (["Private"], [True], 0),
        (["Public", "Private"], [None, True], 0),
    ],
)
async def test_discovery_lists_private_zones_only_on_request(
    types: JsonValue, listed: list[bool | None], left_out: int
) -> None:
    world = World()
    world.route53_account.add_zone("example.com")
    world.route53_account.add_zone("example.com", private=True)
    world.put(identity(spec={"zoneDiscovery": {"enabled": True, **({"zoneTypes": types} if types else {})}}))
    await world.reconcile()
    assert [zone.get("private") for zone in world.status()["hostedZones"]] == listed
    assert len(world.status().get("privateHostedZones", ())) == left_out


async def test_zones_of_another_account_are_not_listed() -> None:
    world = World()
    world.route53_account.add_zone("example.com")
    world.put(identity(spec=DISCOVERY))
    world.route53_account.account_id = "999999999999"
    await world.reconcile()

    assert set(world.route53_account.calls) == {"GetCallerIdentity"}


@pytest.mark.spec("R53-DI-001")
async def test_discovery_shows_five_hundred_zones_and_that_there_are_more() -> None:
    world = World()
    for number in range(502):
        world.route53_account.add_zone(f"z{number}.example.com")
    world.put(identity(spec=DISCOVERY))
    await world.reconcile()
    assert len(world.status()["hostedZones"]) == 500
    assert world.status()["hostedZonesTruncated"] is True


@pytest.mark.spec("R53-DI-002", "R53-DI-003")
async def test_a_failed_discovery_keeps_the_last_list_until_it_is_turned_off() -> None:
    world = World()
    world.route53_account.add_zone("example.com")
    world.put(identity(spec=DISCOVERY))
    await world.reconcile()
    world.clock.jump(timedelta(minutes=10))
    world.route53_account.fail("ListHostedZones", Failure.ACCESS_DENIED, "AWS denied route53:ListHostedZones")
    await world.reconcile()
    assert [zone["name"] for zone in world.status()["hostedZones"]] == ["example.com"]
    ready = world.status()["conditions"][1]
    assert (ready["reason"], "route53:ListHostedZones" in ready["message"]) == ("Ready", True)
    assert ("ZonesListed", "False") in [(each["type"], each["status"]) for each in world.status()["conditions"]]

    world.put(identity(status=world.status(), generation=2))
    await world.reconcile()
    assert "hostedZones" not in world.status()


@pytest.mark.spec("R53-IS-013", "R53-IS-022")
async def test_ids_stay_out_of_messages_and_the_account_in_its_field() -> None:
    world = World()
    world.put(identity())
    world.route53_account.account_id = "999999999999"
    await world.reconcile()
    assert world.status()["accountID"] == "999999999999"
    messages = " ".join(each["message"] for each in world.status()["conditions"])
    assert "999999999999" not in messages
    assert "123456789012" not in messages
