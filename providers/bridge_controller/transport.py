"""HTTP to the provider's container. It never uses a proxy or follows a redirect, so it stays in the pod."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Protocol

import aiohttp

from libdnsapi.provider import Failure, ServiceError

MEDIA_TYPE = "application/external.dns.webhook+json;version=1"
SEE_LOG = "see the log of the provider's container"


class Transport(Protocol):
    """Sends requests to one provider."""

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        """Return status and body. Raises UNAVAILABLE if nothing was sent, else UNKNOWN_OUTCOME."""
        ...

    async def aclose(self) -> None:
        """Close the connections."""
        ...


@dataclass(slots=True)
class HttpTransport:
    """A new connection for each request: a change on one that the server just closed would have an unknown outcome."""

    url: str
    timeout: timedelta
    max_bytes: int
    _session: aiohttp.ClientSession | None = None

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        """Return status and body. Raises ServiceError."""
        headers = {"Accept": MEDIA_TYPE} | ({} if body is None else {"Content-Type": MEDIA_TYPE})
        try:
            async with self._open().request(
                method, f"{self.url}{path}", data=body, headers=headers, allow_redirects=False
            ) as answer:
                return answer.status, await self._content(answer)
        except aiohttp.ClientConnectorError:
            message = "the provider's container does not accept connections"
            advice = "it may still be starting; if this lasts, see its log and check its port"
            raise ServiceError(Failure.UNAVAILABLE, message, advice=advice, wrote_nothing=True) from None
        except TimeoutError:
            message = f"the webhook provider did not answer within {self.timeout.total_seconds():g} s"
            raise ServiceError(Failure.UNKNOWN_OUTCOME, message, advice=f"{SEE_LOG}, or raise apiTimeout") from None
        except aiohttp.ClientError, OSError:
            message = "the answer of the webhook provider did not arrive whole"
            raise ServiceError(Failure.UNKNOWN_OUTCOME, message, advice=SEE_LOG) from None

    async def _content(self, answer: aiohttp.ClientResponse) -> bytes:
        content = bytearray()
        async for chunk in answer.content.iter_any():
            content += chunk
            if len(content) > self.max_bytes:
                message = f"the answer of the webhook provider is larger than {self.max_bytes} bytes"
                advice = "narrow the provider's domain filter, or raise maxAnswerBytes"
                raise ServiceError(Failure.UNKNOWN_OUTCOME, message, advice=advice)
        return bytes(content)

    def _open(self) -> aiohttp.ClientSession:
        if self._session is None:
            self._session = aiohttp.ClientSession(
                connector=aiohttp.TCPConnector(force_close=True),
                timeout=aiohttp.ClientTimeout(total=self.timeout.total_seconds()),
                trust_env=False,
                auto_decompress=False,
                skip_auto_headers=("Accept-Encoding",),
            )
        return self._session

    async def aclose(self) -> None:
        """Close the connections."""
        if self._session is not None:
            await self._session.close()
