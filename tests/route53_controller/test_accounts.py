import base64

import pytest
from prometheus_client import CollectorRegistry

from libdnsapi.api.meta import SECRETS, JsonObject, ObjectKey
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from route53_controller.accounts import AwsAccounts
from route53_controller.aws.credentials import StaticKeys
from route53_controller.aws.session import Timeouts
from route53_controller.identity.acceptance import IdentityPolicy
from route53_controller.settings import Route53Settings
from tests.route53_controller.identity.builders import ROLE, identity
from tests.series import list_series

SECRET = {"credentials": {"secretRef": {"name": "aws"}}}
GOOD = {"aws_access_key_id": "AKIAIOSFODNN7EXAMPLE", "aws_secret_access_key": "secret"}


class World:
    """A registry of accounts over a cache of Secrets; nothing is ever called."""

    def __init__(self, runtime_namespaces: tuple[str, ...] = ("platform",)) -> None:
        self.clock = FakeClock()
        self.kubernetes = FakeKubernetes(clock=self.clock)
        self.secrets = Informer(self.kubernetes, SECRETS, CredentialSecret)
        self.doubted: list[ObjectKey] = []
        secrets = IdentitySecrets({"platform": self.secrets}, "Route 53")
        self.registry = CollectorRegistry()
        context = AdapterContext(secrets, self.clock, self.registry, lambda: None, self.doubted.append)
        policy = IdentityPolicy(runtime_namespaces)
        self.accounts = AwsAccounts(context, Timeouts(), Route53Settings().account_limits, policy)

    def put(self, values: dict[str, str], *, encoded: bool = False) -> None:
        data = {name: value if encoded else base64.b64encode(value.encode()).decode() for name, value in values.items()}
        body = {"metadata": {"namespace": "platform", "name": "aws"}, "data": data}
        self.secrets.store.observe(self.kubernetes.seed(SECRETS, body))  # type: ignore[arg-type]

    def remove(self) -> None:
        self.secrets.store.forget(ObjectKey("platform", "aws"))


def failure(call: object, *arguments: object, **options: object) -> ServiceError:
    with pytest.raises(ServiceError) as caught:
        call(*arguments, **options)  # type: ignore[operator]
    return caught.value


@pytest.mark.spec("R53-ID-005")
async def test_runtime_credentials_have_no_keys_of_their_own() -> None:
    source = World().accounts.source(identity(spec={"assumeRoleChain": [{"roleARN": ROLE, "externalID": "ext"}]}))
    assert source.keys is None
    assert [(step.session_name, step.external_id) for step in source.steps] == [("dns-api-platform-main-0", "ext")]


@pytest.mark.parametrize("spec", [{}, {"assumeRoleChain": [{"roleARN": ROLE}]}], ids=["directly", "through a role"])
@pytest.mark.parametrize("cleanup", [False, True])
async def test_a_refused_identity_gets_no_service_whatever_its_status_says(spec: JsonObject, cleanup: bool) -> None:
    accounts = World(runtime_namespaces=("other",)).accounts

    error = failure(accounts.service, identity(spec=spec), cleanup=cleanup)

    assert error.failure is Failure.CREDENTIALS_UNAVAILABLE
    assert "route53.settings.runtimeIdentityNamespaces" in error.message


@pytest.mark.spec("R53-CR-001")
async def test_keys_are_read_from_the_secret_with_white_space_left_out() -> None:
    world = World()
    world.put(GOOD | {"aws_secret_access_key": "secret\n", "aws_session_token": "token"})
    assert world.accounts.source(identity(spec=SECRET)).keys == StaticKeys("AKIAIOSFODNN7EXAMPLE", "secret", "token")


@pytest.mark.spec("R53-CR-001")
@pytest.mark.parametrize(
    ("values", "encoded", "message"),
    [
        ({}, False, 'the Secret aws has no key "aws_access_key_id" and no key "aws_secret_access_key"'),
        (GOOD | {"aws_secret_access_key": " "}, False, 'the Secret aws has no key "aws_secret_access_key"'),
        (GOOD | {"aws_access_key_id": "%%%"}, True, "aws_access_key_id of the Secret aws is no printable ASCII text"),
        (GOOD | {"aws_access_key_id": "schlüssel"}, False, "aws_access_key_id of the Secret aws is no printable"),
        (GOOD | {"aws_access_key_id": "a\nb"}, False, "aws_access_key_id of the Secret aws is no printable"),
    ],
)
async def test_a_secret_without_usable_keys_is_told_by_what_it_lacks(
    values: dict[str, str], encoded: bool, message: str
) -> None:
    world = World()
    world.put(values, encoded=encoded)
    error = failure(world.accounts.route53, identity(spec=SECRET))
    assert error.failure is Failure.CREDENTIALS_UNAVAILABLE
    assert message in error.message


@pytest.mark.spec("R53-CR-002")
async def test_a_changed_secret_gives_other_clients_with_the_next_call() -> None:
    world = World()
    world.put(GOOD)
    first = world.accounts.route53(identity(spec=SECRET))
    assert world.accounts.route53(identity(spec=SECRET)).connection is first.connection
    world.put(GOOD | {"aws_secret_access_key": "other"})
    assert world.accounts.route53(identity(spec=SECRET)).connection is not first.connection


@pytest.mark.spec("R53-IS-009")
async def test_who_asks_is_told_which_identity_has_the_credentials_of_another_account() -> None:
    world = World()
    world.put(GOOD)
    world.accounts.route53(identity(spec=SECRET)).account.on_mismatch()
    assert world.doubted == [identity().key]


@pytest.mark.spec("R53-BU-001")
async def test_identities_of_one_account_share_its_budget() -> None:
    world = World()
    world.put(GOOD)
    runtime, keyed = identity(), identity(spec=SECRET)
    other = identity(spec={"accountID": "999999999999"})
    budgets = world.accounts.route53(runtime).account.budgets
    assert world.accounts.route53(keyed).account.budgets is budgets
    assert world.accounts.route53(other).account.budgets is not budgets


@pytest.mark.spec("R53-HD-011")
async def test_for_cleanup_alone_the_last_good_keys_outlive_their_secret() -> None:
    world = World()
    world.put(GOOD)
    kept = world.accounts.route53(identity(spec=SECRET)).connection
    world.remove()
    assert failure(world.accounts.route53, identity(spec=SECRET)).failure is Failure.CREDENTIALS_UNAVAILABLE
    assert world.accounts.route53(identity(spec=SECRET), cleanup=True).connection is kept


async def test_another_identity_of_the_same_name_inherits_no_keys() -> None:
    world = World()
    world.put(GOOD)
    world.accounts.route53(identity(spec=SECRET))
    world.remove()
    successor = identity(spec=SECRET)
    metadata = successor.metadata.model_copy(update={"uid": "another"})
    error = failure(world.accounts.route53, successor.model_copy(update={"metadata": metadata}), cleanup=True)
    assert "create it again, or clean up by hand" in error.message


@pytest.mark.spec("R53-HD-011")
async def test_a_restart_without_the_secret_names_the_manual_step() -> None:
    error = failure(World().accounts.route53, identity(spec=SECRET), cleanup=True)
    assert "create it again, or clean up by hand" in error.message


async def test_the_series_of_a_shared_budget_pass_to_the_next_identity_and_end_with_the_last() -> None:
    world = World()
    first = identity()
    second = first.model_copy(update={"metadata": first.metadata.model_copy(update={"name": "second"})})
    world.accounts.route53(first)
    world.accounts.route53(second)
    all_series = list_series(world.registry, "platform/main")
    assert {"route53_api_calls", "route53_budget_tokens", "route53_change_budget_rate_share"} <= all_series
    assert list_series(world.registry, "platform/second") == {"route53_api_calls"}

    world.accounts.release(first.key)
    assert list_series(world.registry, "platform/main") == set()
    assert list_series(world.registry, "platform/second") == all_series
    world.accounts.release(second.key)
    assert list_series(world.registry, "platform/") == set()

    world.accounts.route53(first)
    assert list_series(world.registry, "platform/main") == all_series
    await world.accounts.aclose()
