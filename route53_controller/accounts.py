"""The adapter for Route53Identities: creates a Route 53 client for each identity.

Each distinct credential source has one connection. Each AWS account has one budget of requests and one of changes. A
changed Secret or spec takes effect with the next call. An old connection closes when it is no longer used.
"""

import random as system_random
from functools import partial

from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.provider import (
    AccountLimits,
    AdapterContext,
    Budgets,
    CheckedCredentials,
    Failure,
    IdentityAdapter,
    ObjectKey,
    Random,
    ServiceError,
    Verdict,
)
from route53_controller.aws.client import AccountAccess, AwsClient
from route53_controller.aws.connection import Connections
from route53_controller.aws.credentials import CredentialSource, StaticKeys, credential_source
from route53_controller.aws.metrics import AwsMetrics, Meter
from route53_controller.aws.session import Sdk, Timeouts
from route53_controller.identity.acceptance import Claimed, IdentityPolicy, refusal
from route53_controller.identity.check import checked
from route53_controller.service import Route53Service

ACCESS_KEY_ID = "aws_access_key_id"
SECRET_ACCESS_KEY = "aws_secret_access_key"  # noqa: S105 — the name of a key in a Secret
SESSION_TOKEN = "aws_session_token"  # noqa: S105 — the name of a key in a Secret


class AwsAccounts(IdentityAdapter[Route53Identity]):
    """AWS accounts by identity; used from one event loop."""

    def __init__(
        self,
        context: AdapterContext,
        timeouts: Timeouts,
        limits: AccountLimits,
        policy: IdentityPolicy,
        random: Random = system_random.random,
    ) -> None:
        """Start with no clients."""
        self._context = context
        self._metrics = AwsMetrics(context.registry)
        self._connections = Connections(Sdk(timeouts), self._metrics)
        self._limits = limits
        self._policy = policy
        self._random = random
        self._budgets: dict[str, Budgets] = {}

    def refusal(self, identity: Route53Identity) -> Verdict | None:
        """Return why a spec is invalid for AWS or forbidden by the platform's policy, or None."""
        partition = self._connections.partition(identity.spec.region)
        return refusal(Claimed(identity.metadata.namespace, identity.spec, partition, self._policy))

    async def check(self, identity: Route53Identity) -> CheckedCredentials:
        """Ask STS who the credentials belong to, and list hosted zones if discovery is enabled."""
        return await checked(identity, self.route53(identity))

    def service(self, identity: Route53Identity, *, cleanup: bool = False) -> Route53Service:
        """Return the engine's `Service` for an identity. Raises the same errors as `route53`."""
        return Route53Service(self.route53(identity, cleanup=cleanup))

    def route53(self, identity: Route53Identity, *, cleanup: bool = False) -> AwsClient:
        """Return an `aws.api.Route53` (and `Sts`) for this identity. No call is made yet.

        Raises ServiceError CREDENTIALS_UNAVAILABLE if its Secret has no usable keys, or if it may not use the
        controller's own credentials. With `cleanup`, the last usable keys are used if the Secret is gone.
        """
        source = self.source(identity, cleanup=cleanup)
        alias = str(identity.key)
        account = AccountAccess(
            identity.account,
            self._shared_budgets(identity.account, alias),
            Meter(self._metrics, alias),
            self._context.permit,
            partial(self._context.doubt, identity.key),
        )
        return AwsClient(self._connections.of(identity.key, source), account, self._context.clock, self._random)

    def source(self, identity: Route53Identity, *, cleanup: bool = False) -> CredentialSource:
        """Return an identity's current credential source. Raises the same errors as `route53`."""
        if not identity.secret_name:
            # After a restart with a stricter policy, the identity's status says Accepted until it is checked again.
            if refused := self.refusal(identity):
                raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, refused.message, advice="")
            return credential_source(identity, None)
        found = self._context.secrets.read(
            identity, (ACCESS_KEY_ID, SECRET_ACCESS_KEY), (SESSION_TOKEN,), cleanup=cleanup
        )
        keys = StaticKeys(found[ACCESS_KEY_ID], found[SECRET_ACCESS_KEY], found[SESSION_TOKEN])
        return credential_source(identity, keys)

    def release(self, identity: ObjectKey) -> None:
        """Forget an identity that is gone."""
        self._connections.release(identity)
        self._metrics.calls.forget_identity(str(identity))
        for budgets in self._budgets.values():
            for series in budgets.series:
                series.remove_identity(str(identity))

    async def aclose(self) -> None:
        """Close all clients. Each one first completes its last call."""
        await self._connections.aclose()

    def _shared_budgets(self, account_id: str, alias: str) -> Budgets:
        if account_id not in self._budgets:
            self._budgets[account_id] = Budgets(self._limits, self._context.clock, self._metrics.budgets, alias)
        budgets = self._budgets[account_id]
        for series in budgets.series:
            series.add_identity(alias)
        return budgets
