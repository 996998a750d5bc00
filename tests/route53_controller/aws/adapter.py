"""The adapter and its parts, in front of an emulator."""

from collections.abc import Awaitable
from dataclasses import dataclass, field
from datetime import timedelta

import pytest

from e2e.emulators.route53.remote import Remote
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.budget.account import AccountLimits, Budgets
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.errors import ServiceError
from libdnsapi.runtime.clock import SystemClock
from route53_controller.aws.api import ChangeAction, RecordSetChange
from route53_controller.aws.client import AccountAccess, AwsClient, Permit, always
from route53_controller.aws.connection import Connections
from route53_controller.aws.credentials import CredentialSource, RoleStep, StaticKeys
from route53_controller.aws.metrics import AwsMetrics, Meter
from route53_controller.aws.session import Sdk, Timeouts

ACCOUNT = "123456789012"
USER = ObjectKey("platform", "main")
KEYS = StaticKeys("AKIAIOSFODNN7EXAMPLE", "secret")
PATIENT = Timeouts(timedelta(seconds=60), timedelta(seconds=60), timedelta(seconds=60))
"""What nothing meets that an emulator answers, however busy the machine is."""
IMPATIENT = Timeouts(timedelta(seconds=60), timedelta(seconds=3), timedelta(seconds=60))
GENEROUS = AccountLimits(RateLimit(1000, 1000), RateLimit(100_000, 100_000))


class HastyClock(SystemClock):
    """The machine's clock, but pauses take a twentieth of what they should."""

    async def sleep(self, duration: timedelta) -> None:
        """Wait less."""
        await super().sleep(duration / 20)


@dataclass
class Adapter:
    """The adapter and its parts, for tests that look behind it."""

    remote: Remote
    metrics: AwsMetrics = field(default_factory=AwsMetrics)
    timeouts: Timeouts = PATIENT
    limits: AccountLimits = GENEROUS

    def __post_init__(self) -> None:
        """Make sessions, but open nothing."""
        self.clock = HastyClock()
        self.sdk = Sdk(self.timeouts)
        self.connections = Connections(self.sdk, self.metrics)
        self.budgets = Budgets(self.limits, self.clock, self.metrics.budgets, str(USER))

    def client(
        self,
        keys: StaticKeys | None = KEYS,
        steps: tuple[RoleStep, ...] = (),
        *,
        account: str = ACCOUNT,
        user: ObjectKey = USER,
        permit: Permit = always,
    ) -> AwsClient:
        """Return a client of these credentials for an account."""
        source = CredentialSource("eu-central-1", keys, steps)
        connection = self.connections.of(user, source)
        return AwsClient(
            connection, AccountAccess(account, self.budgets, Meter(self.metrics, str(user)), permit), self.clock
        )


def create(*records: RecordSet) -> list[RecordSetChange]:
    """Return the changes that create these record sets."""
    return [RecordSetChange(ChangeAction.CREATE, found) for found in records]


async def failure(call: Awaitable[object]) -> ServiceError:
    """Return the error that a call ends with; one that succeeds fails the test."""
    with pytest.raises(ServiceError) as caught:
        await call
    return caught.value
