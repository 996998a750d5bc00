"""Sends one request through the `ApiClient` of kubernetes_asyncio, and returns the unread answer.

The library builds the request, and hands it to its aiohttp session. We give it our own session, because the library's
follows redirects, never reads a certificate again, and has neither TCP keep-alive nor Unix sockets.
docs/develop/decisions.md lists what this relies on.
"""

import socket
import ssl
from collections.abc import Awaitable
from typing import Protocol

import aiohttp

from libdnsapi.runtime._library import import_library
from libdnsapi.runtime.kubeconfig import Configuration

IDLE_SECONDS = 15.0
"""An unused connection is closed after this time. That also ends those of a rotated certificate."""

_ENCODED = "application/octet-stream"
"""The library leaves a body of this type alone. It would take JSON only as objects, copy them and encode them again."""
_TRUE_TYPE = "Dnsapi-Content-Type"
"""Carries a body's true type through the library. This header is never sent."""


class _Sessions:
    """Takes the place of the library's aiohttp session. Requests and watches have separate connections."""

    def __init__(self, requests: aiohttp.ClientSession, watches: aiohttp.ClientSession) -> None:
        self._requests = requests
        self._watches = watches
        self.tls: ssl.SSLContext | None = None
        """The current certificates. aiohttp reuses a connection only for the certificates that opened it."""

    def request(  # noqa: PLR0913 — the library's call
        self,
        *,
        method: str,
        url: str,
        headers: dict[str, str],
        timeout: aiohttp.ClientTimeout,
        data: bytes | None = None,
        proxy: str | None = None,
        server_hostname: str | None = None,
    ) -> Awaitable[aiohttp.ClientResponse]:
        # The library names a type even without a body.
        del headers["Content-Type"]
        if _TRUE_TYPE in headers:
            headers["Content-Type"] = headers.pop(_TRUE_TYPE)

        is_watch = timeout.total is None
        session = self._watches if is_watch else self._requests
        return session.request(
            method,
            url,
            data=data,
            headers=headers,
            timeout=timeout,
            proxy=proxy,
            ssl=self.tls or True,
            server_hostname=server_hostname,
            allow_redirects=False,  # a redirect would repeat a write, or take a read's answer from another server
        )

    async def close(self) -> None:
        await self._requests.close()
        await self._watches.close()


class _RestClient(Protocol):
    """The fields of the library's `RESTClientObject` that we set."""

    pool_manager: _Sessions | aiohttp.ClientSession
    proxy: str | None
    server_hostname: str | None


class _ApiClient(Protocol):
    """The members of the library's `ApiClient` that we use."""

    configuration: Configuration
    rest_client: _RestClient
    user_agent: str
    last_response: aiohttp.ClientResponse | None

    def call_api(
        self,
        resource_path: str,
        method: str,
        *,
        query_params: dict[str, str],
        header_params: dict[str, str],
        body: bytes | None,
        _preload_content: bool,
        _request_timeout: aiohttp.ClientTimeout,
    ) -> Awaitable[aiohttp.ClientResponse]: ...

    async def close(self) -> None: ...


class Sender:
    """One `ApiClient` for all requests and watches. It outlives rotated certificates, so no old client remains."""

    def __init__(self, *, user_agent: str, unix_socket: str | None, connections: int, longest_line: int) -> None:
        """Open the sessions. `connections` limits only requests."""
        self._sessions = _Sessions(
            requests=_open_session(unix_socket, connections, longest_line),
            watches=_open_session(unix_socket, 0, longest_line),
        )
        # This imports the library. During the first request, that would use up the time for its retries.
        library = import_library()
        self._client: _ApiClient = library.client.ApiClient(library.client.Configuration())
        self._client.user_agent = user_agent
        # The library's constructor takes no session, and opens its own.
        self._unused_session = self._client.rest_client.pool_manager
        self._client.rest_client.pool_manager = self._sessions

    async def close(self) -> None:
        """Close all connections."""
        await self._client.close()
        await self._unused_session.close()

    def use_server(self, url: str, *, tls: ssl.SSLContext | None, server_name: str | None, proxy: str | None) -> None:
        """Set the address and the certificates for the next `send`. Open watches keep their connections."""
        self._client.configuration.host = url
        self._client.rest_client.proxy = proxy
        self._client.rest_client.server_hostname = server_name
        self._sessions.tls = tls

    async def send(
        self,
        method: str,
        path: str,
        *,
        query: dict[str, str],
        headers: dict[str, str],
        body: bytes | None,
        limits: aiohttp.ClientTimeout,
    ) -> aiohttp.ClientResponse:
        """Return the answer with any status. A request without a total time limit counts as a watch."""
        if "Content-Type" in headers:
            headers = headers | {"Content-Type": _ENCODED, _TRUE_TYPE: headers["Content-Type"]}
        response = await self._client.call_api(
            path,
            method.upper(),
            query_params=query,
            header_params=headers,
            body=body,
            _preload_content=False,
            _request_timeout=limits,
        )
        # The library would keep the answer until the next one. That may be a list of many megabytes, or a Secret.
        self._client.last_response = None
        return response


def _open_session(unix_socket: str | None, connections: int, longest_line: int) -> aiohttp.ClientSession:
    """Open a session with at most this many connections; 0 is no limit."""
    connector: aiohttp.BaseConnector
    if unix_socket is None:
        connector = aiohttp.TCPConnector(limit=connections, keepalive_timeout=IDLE_SECONDS, socket_factory=_open_socket)
    else:
        connector = aiohttp.UnixConnector(unix_socket, limit=connections, keepalive_timeout=IDLE_SECONDS)
    return aiohttp.ClientSession(connector=connector, trust_env=False, read_bufsize=longest_line)


def _open_socket(address: aiohttp.AddrInfoType) -> socket.socket:
    """Open a socket that notices a dead peer within a minute, even if a watch has no news."""
    family, kind, protocol, _, _ = address
    opened = socket.socket(family=family, type=kind, proto=protocol)
    opened.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for name, value in (("TCP_KEEPIDLE", 30), ("TCP_KEEPINTVL", 10), ("TCP_KEEPCNT", 3)):
        if hasattr(socket, name):
            opened.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)
    return opened
