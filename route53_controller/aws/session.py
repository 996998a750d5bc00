"""SDK sessions and clients. Identities with equal credentials share them, and unused ones are closed.

For an identity with a Secret, nothing is read from or written to the environment variables of the process. Only
`runtime` uses the SDK's default chain. The SDK's variables AWS_ENDPOINT_URL_ROUTE_53 and AWS_ENDPOINT_URL_STS set other
endpoints.
"""

import ssl
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING, Protocol

from aiobotocore.aiohttpsession import AIOHTTPSession
from aiobotocore.config import AioConfig
from aiobotocore.credentials import AioCredentials, AioDeferredRefreshableCredentials
from aiobotocore.session import AioSession
from botocore import utils as sdk_utils
from botocore.exceptions import UnknownRegionError

from libdnsapi.provider import Failure, ServiceError, add_private_cas, is_exempt_from_proxy, verify_as_go
from route53_controller.aws.credentials import CredentialSource, RoleStep, StaticKeys
from route53_controller.aws.renewals import ASSUMED_ROLE
from route53_controller.aws.sdk_data import CompactFileLoader
from route53_controller.aws.translation import translated

if TYPE_CHECKING:
    from types_aiobotocore_sts import STSClient
    from types_aiobotocore_sts.type_defs import AssumeRoleRequestTypeDef

USER_AGENT = "dnsapi-route53"

# The SDK knows no address ranges in NO_PROXY, and no option reaches its client that asks the node for credentials.
sdk_utils.should_bypass_proxies = is_exempt_from_proxy


@dataclass(frozen=True, slots=True)
class Timeouts:
    """The timeouts of one call: to connect, between two reads, and in total."""

    connect: timedelta = timedelta(seconds=3)
    read: timedelta = timedelta(seconds=15)
    whole: timedelta = timedelta(seconds=30)


class CredentialProvider(Protocol):
    """Provides the credentials of a session (the SDK's component `credential_provider`)."""

    async def load_credentials(self) -> AioCredentials | None:
        """Return credentials, or None. They may renew themselves."""
        ...


@dataclass(frozen=True, slots=True)
class _Fixed:
    """Returns credentials that are already known."""

    credentials: AioCredentials

    async def load_credentials(self) -> AioCredentials:
        return self.credentials


class _HttpSession(AIOHTTPSession):  # type: ignore[misc]  # the SDK has no types
    """An HTTP session that trusts private and public CAs. The SDK's `ca_bundle` would replace the public ones."""

    def _get_ssl_context(self) -> ssl.SSLContext:
        context: ssl.SSLContext = verify_as_go(super()._get_ssl_context())
        if self._verify is True:  # else a variable of the SDK names the only CAs
            add_private_cas(context)
        return context


class Sdk:
    """Creates sessions that share the loaded service models. Otherwise each session loads them again."""

    def __init__(self, timeouts: Timeouts) -> None:
        """Start without loaded models."""
        self._first = AioSession()
        self._first.get_component("data_loader").file_loader = CompactFileLoader()
        self.timeouts = timeouts
        self.config = AioConfig(
            connect_timeout=timeouts.connect.total_seconds(),
            read_timeout=timeouts.read.total_seconds(),
            retries={"mode": "standard", "total_max_attempts": 1},
            parameter_validation=False,
            user_agent_extra=USER_AGENT,
        )

    def partition(self, region: str) -> str | None:
        """Return the AWS partition of a region, judged by its name, or None if no partition knows it."""
        try:
            return str(self._first.get_partition_for_region(region))
        except UnknownRegionError:
            return None

    def base_session(self, source: CredentialSource) -> AioSession:
        """Return a new session with the credentials of this source before its first role. No request is made yet."""
        return self._rooted(source.region, source.keys)

    def assume_roles(self, root: AioSession, source: CredentialSource) -> AioSession:
        """Return a session with the source's last role, or `root` if it has none. No request is made yet."""
        if not source.steps:
            return root
        chain = RoleChain(root, source.region, source.steps, self.config)
        credentials = AioDeferredRefreshableCredentials(chain.assume, ASSUMED_ROLE)
        return self._new(source.region, _Fixed(credentials))

    def _rooted(self, region: str, keys: StaticKeys | None) -> AioSession:
        if keys is None:
            return self._new(region, None)
        static = AioCredentials(keys.access_key_id, keys.secret_access_key, keys.session_token or None)
        return self._new(region, _Fixed(static))

    def _new(self, region: str, provider: CredentialProvider | None) -> AioSession:
        session = AioSession()
        session.register_component("data_loader", self._first.get_component("data_loader"))
        session.set_config_variable("region", region)
        # As a default, it also applies to the clients that the SDK creates to get credentials.
        session.set_default_client_config(AioConfig(http_session_cls=_HttpSession))
        if provider is not None:
            session.register_component("credential_provider", provider)
        return session


class RoleChain:
    """Assumes several roles in order. Each step uses the credentials of the previous one."""

    def __init__(self, root: AioSession, region: str, steps: tuple[RoleStep, ...], config: AioConfig) -> None:
        """Start with the credentials of the root session."""
        self._root = root
        self._region = region
        self._steps = steps
        self._config = config

    async def assume(self) -> dict[str, str]:
        """Return the last role's credentials in the form that the SDK can renew.

        Raises ServiceError. Its `step` is the index of the failed step.
        """
        keys: StaticKeys | None = None
        expires = ""
        for index, step in enumerate(self._steps):
            try:
                keys, expires = await self._assume(step, keys)
            except ServiceError as error:
                raise _at_step(error, index) from None
        if keys is None:
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, "the chain of roles is empty")
        return {
            "access_key": keys.access_key_id,
            "secret_key": keys.secret_access_key,
            "token": keys.session_token,
            "expiry_time": expires,
        }

    async def _assume(self, step: RoleStep, keys: StaticKeys | None) -> tuple[StaticKeys, str]:
        with translated("sts:AssumeRole"):
            async with self._root.create_client("sts", config=self._config, **_explicit(keys)) as sts:
                return await _assumed(sts, step)


async def _assumed(sts: STSClient, step: RoleStep) -> tuple[StaticKeys, str]:
    request: AssumeRoleRequestTypeDef = {"RoleArn": step.role_arn, "RoleSessionName": step.session_name}
    if step.external_id:
        request["ExternalId"] = step.external_id
    answer = await sts.assume_role(**request)
    found = answer["Credentials"]
    keys = StaticKeys(found["AccessKeyId"], found["SecretAccessKey"], found["SessionToken"])
    return keys, found["Expiration"].isoformat()


def _explicit(keys: StaticKeys | None) -> dict[str, str]:
    if keys is None:
        return {}
    return {
        "aws_access_key_id": keys.access_key_id,
        "aws_secret_access_key": keys.secret_access_key,
        "aws_session_token": keys.session_token,
    }


def _at_step(error: ServiceError, index: int) -> ServiceError:
    if error.failure is Failure.CREDENTIALS_UNAVAILABLE and index == 0:
        return error
    message = f"assumeRoleChain[{index}]: {error.message}"
    return ServiceError(error.failure, message, error.code, step=index, advice=error.advice, caller=error.caller)
