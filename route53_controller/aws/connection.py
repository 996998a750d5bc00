"""The open clients of one credential source, and the pool that shares them between identities.

A connection opens with its first call. It closes when no identity uses it and its last call is done. It knows the
account of its credentials. It asks STS again only if the credentials have changed or a call was denied.
"""

import asyncio
from collections.abc import AsyncIterator, Collection, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING
from xml.etree import ElementTree as ET

from aiobotocore.credentials import AioCredentials

from libdnsapi.provider import Failure, ObjectKey, ServiceError
from route53_controller.aws.callers import name_caller
from route53_controller.aws.credentials import CredentialSource
from route53_controller.aws.metrics import AwsMetrics
from route53_controller.aws.renewals import name_source
from route53_controller.aws.session import Sdk
from route53_controller.aws.translation import translated

if TYPE_CHECKING:
    from types_aiobotocore_route53 import Route53Client
    from types_aiobotocore_sts import STSClient

WHO_AM_I = "sts:GetCallerIdentity"
_DOUBTED = "doubted"
"""A placeholder for the access key id while the account must be checked again."""
_MESSAGES_EVENT = "before-parse.route-53.ChangeResourceRecordSets"


@dataclass(frozen=True, slots=True)
class Clients:
    """The two SDK clients of a source, and the credentials that both use. The credentials may renew themselves."""

    route53: Route53Client
    sts: STSClient
    credentials: AioCredentials | None

    async def key_id(self) -> str:
        """Return the current access key id. This renews the credentials if necessary and raises the SDK's errors."""
        return "" if self.credentials is None else (await self.credentials.get_frozen_credentials()).access_key


class AwsConnection:
    """The clients of one source, opened when needed. Use them from one event loop."""

    def __init__(self, source: CredentialSource, sdk: Sdk) -> None:
        """Store the credential source. No AWS client is opened yet."""
        self.timeouts = sdk.timeouts
        self._source = source
        self._sdk = sdk
        self._opening = asyncio.Lock()
        self._asking = asyncio.Lock()
        self._clients: Clients | None = None
        self._stack = AsyncExitStack()
        self._calls = 0
        self._retired = False
        self._worn = False
        self._base_method = ""
        """Where the SDK last found the base credentials. It is kept while none can be found."""
        self._account = ""
        self.caller = ""
        """The short name of the role or user that STS named last."""
        self._confirmed_key = ""

    @asynccontextmanager
    async def use(self, operation: str, own_names: Collection[str] = ()) -> AsyncIterator[Clients]:
        """Provide the clients for one call. Raises ServiceError if the call fails or the clients cannot be opened.

        The whole call has a timeout. `own_names` are the DNS names in the request, which the answer may repeat.
        """
        self._calls += 1
        try:
            with translated(operation, own_names):
                async with asyncio.timeout(self.timeouts.whole.total_seconds()):
                    yield await self._opened()
        except ServiceError as raised:
            error = name_source(raised, self._base_method, assumes_roles=bool(self._source.steps))
            # Clients that were created without credentials never load any later. And new clients ask the source at
            # once, even if the node's date makes an expired key look valid.
            self._worn |= error.failure is Failure.CREDENTIALS_UNAVAILABLE
            if error.failure is Failure.ACCESS_DENIED:
                self.doubt()
            raise error from None
        finally:
            self._calls -= 1
            await self._close_if_unused()

    async def account(self, *, fresh: bool = False) -> str:
        """Return the account id of the credentials. STS is asked once for each access key, or again with `fresh`.

        If STS fails, the last known id for the same credentials stays valid.
        """
        async with self._asking:
            key = await self._key_id()
            if fresh or not key or key != self._confirmed_key:
                async with self.use(WHO_AM_I) as clients:
                    answer = await clients.sts.get_caller_identity()
                    self._account = answer["Account"]
                    self.caller = name_caller(answer.get("Arn", ""))
                self._confirmed_key = key
            return self._account

    async def _key_id(self) -> str:
        async with self.use(WHO_AM_I) as clients:
            return await clients.key_id()

    def doubt(self) -> None:
        """Require a new check of the credentials' AWS account before the next call."""
        self._confirmed_key = _DOUBTED

    async def retire(self) -> None:
        """Close the AWS clients once no call is running. A later call reopens them for that call only."""
        self._retired = True
        await self._close_if_unused()

    async def _opened(self) -> Clients:
        async with self._opening:
            if self._clients is None:
                self._clients = await self._open()
            return self._clients

    async def _open(self) -> Clients:
        root = self._sdk.base_session(self._source)
        if (base := await root.get_credentials()) is not None:
            self._base_method = base.method
        session = self._sdk.assume_roles(root, self._source)
        async with AsyncExitStack() as stack:
            route53 = await stack.enter_async_context(session.create_client("route53", config=self._sdk.config))
            sts = await stack.enter_async_context(session.create_client("sts", config=self._sdk.config))
            route53.meta.events.register(_MESSAGES_EVENT, keep_messages)
            self._stack = stack.pop_all()
        return Clients(route53, sts, await session.get_credentials())

    async def _close_if_unused(self) -> None:
        if (self._retired or self._worn) and self._calls == 0 and self._clients is not None:
            self._clients, self._worn = None, False
            await self._stack.aclose()


def keep_messages(
    response_dict: Mapping[str, object], customized_response_dict: dict[str, object], **_: object
) -> None:
    """Keep all reasons for a rejected batch. The SDK's own parser loses them if there are several `<Message>` elements.

    This is an SDK event handler (`before-parse`). It leaves all other answers to the parser.
    """
    body = response_dict.get("body")
    if not isinstance(body, bytes) or b"<Messages>" not in body:
        return
    try:
        root = ET.fromstring(body)  # noqa: S314 — AWS's own answer over TLS; expat expands no external entities
    except ET.ParseError:
        return
    found = [node.text or "" for node in root.iter() if node.tag.rpartition("}")[2] == "Message"]
    customized_response_dict["Messages"] = found


class Connections:
    """The connections of all identities. Identities with equal sources share one."""

    def __init__(self, sdk: Sdk, metrics: AwsMetrics) -> None:
        """Start without connections."""
        self._sdk = sdk
        self._by_source: dict[CredentialSource, AwsConnection] = {}
        self._in_use: dict[ObjectKey, CredentialSource] = {}
        self._closing: set[asyncio.Task[None]] = set()
        metrics.connections.set_function(lambda: float(len(self._by_source)))

    def partition(self, region: str) -> str | None:
        """Return the AWS partition of a region, or None if it is unknown."""
        return self._sdk.partition(region)

    def of(self, user: ObjectKey, source: CredentialSource) -> AwsConnection:
        """Return the connection for an identity's current source. Its previous connection may close."""
        if self._in_use.get(user) != source:
            self.release(user)
            self._in_use[user] = source
        if source not in self._by_source:
            self._by_source[source] = AwsConnection(source, self._sdk)
        return self._by_source[source]

    def release(self, user: ObjectKey) -> None:
        """Forget a deleted identity. Its connection closes unless another identity shares it."""
        source = self._in_use.pop(user, None)
        if source is None or source in self._in_use.values():
            return
        task = asyncio.create_task(self._by_source.pop(source).retire(), name="route53-connection-close")
        self._closing.add(task)
        task.add_done_callback(self._closing.discard)

    async def aclose(self) -> None:
        """Close all connections. Each one first completes its last call."""
        for user in list(self._in_use):
            self.release(user)
        await asyncio.gather(*self._closing)
