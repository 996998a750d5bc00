"""The HTTPS client for the conversion webhooks of Providers.

The server's certificate is verified with the Provider's own CA bundle and must contain the Service's name, even if the
address is configured elsewhere. Redirects are not followed. Each call has a timeout. Successful answers are cached, so
equal payloads of one Provider generation are converted only once.
"""

import base64
import binascii
import ssl
from collections import OrderedDict
from collections.abc import Mapping

import aiohttp
import orjson

from libdnsapi.api.dns.conversion import ConversionAnswer, ConversionCall
from libdnsapi.runtime.trust import verify_as_go

ANSWER_LIMIT = 1 << 20
CACHED_ANSWERS = 20_000
"""The number of cached answers.

It must cover all objects of several zones, because a pass over all zones needs them again.
"""
CACHED_BYTES = 64 << 20
CACHED_BUNDLES = 64
_OK = 200


class HttpConversionClient:
    """Makes conversion calls.

    `addresses` maps `namespace/service` to `host:port` where cluster DNS is not available.
    """

    def __init__(self, addresses: Mapping[str, str] | None = None) -> None:
        """Store the settings. The first call creates the session, on the running event loop."""
        self._addresses = dict(addresses or {})
        self._answers: OrderedDict[str, ConversionAnswer] = OrderedDict()
        self._kept_bytes = 0
        self._contexts: OrderedDict[str, ssl.SSLContext] = OrderedDict()
        self._session: aiohttp.ClientSession | None = None

    async def post(self, call: ConversionCall) -> ConversionAnswer:
        """Make the call, or return the cached answer of an equal one. An error is part of the answer."""
        known = self.known(call)
        if known is not None:
            return known
        answer = await self._answered(call)
        if _succeeded(call, answer):
            self._keep(call, answer)
        return answer

    def known(self, call: ConversionCall) -> ConversionAnswer | None:
        """Return the cached answer of an equal call, or None."""
        answer = self._answers.get(call.key)
        if answer is not None:
            self._answers.move_to_end(call.key)
        return answer

    def forget(self, call: ConversionCall) -> None:
        """Remove an answer from the cache, because its content could not be used."""
        gone = self._answers.pop(call.key, None)
        self._kept_bytes -= len(gone.body) if gone is not None else 0

    def _keep(self, call: ConversionCall, answer: ConversionAnswer) -> None:
        """Cache an answer. If the cache is full, the answers that were not used for the longest time are removed."""
        self.forget(call)
        self._answers[call.key] = answer
        self._kept_bytes += len(answer.body)
        while len(self._answers) > CACHED_ANSWERS or self._kept_bytes > CACHED_BYTES:
            _, oldest = self._answers.popitem(last=False)
            self._kept_bytes -= len(oldest.body)

    async def close(self) -> None:
        """Close all connections."""
        if self._session is not None:
            await self._session.close()
            self._session = None

    async def _answered(self, call: ConversionCall) -> ConversionAnswer:
        try:
            return await self._exchange(call)
        except TimeoutError:
            return ConversionAnswer(failure=f"no answer within {call.timeout.total_seconds():g} s")
        except ssl.SSLError, aiohttp.ClientSSLError:
            return ConversionAnswer(failure="the server's certificate is not verified by the Provider's caBundle")
        except (aiohttp.ClientError, OSError, ValueError) as error:
            # Log only the class. The text may contain addresses.
            return ConversionAnswer(failure=f"the connection failed ({type(error).__name__})")

    async def _exchange(self, call: ConversionCall) -> ConversionAnswer:
        address = self._addresses.get(f"{call.namespace}/{call.service}", f"{call.host}:{call.port}")
        timeout = aiohttp.ClientTimeout(total=call.timeout.total_seconds())
        async with self._opened().post(
            f"https://{address}{call.path}",
            data=orjson.dumps(call.body),
            headers={"Content-Type": "application/json", "Accept": "application/json"},
            ssl=self._context(call.ca_bundle),
            server_hostname=call.host,
            timeout=timeout,
            allow_redirects=False,
        ) as response:
            body = await _limited(response)
            return ConversionAnswer(response.status, body)

    def _opened(self) -> aiohttp.ClientSession:
        if self._session is None:
            self._session = aiohttp.ClientSession(trust_env=False, cookie_jar=aiohttp.DummyCookieJar())
        return self._session

    def _context(self, ca_bundle: str) -> ssl.SSLContext:
        """Return the TLS context for a CA bundle. Contexts are expensive, so they are cached."""
        context = self._contexts.get(ca_bundle)
        if context is None:
            context = verify_as_go(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
            context.minimum_version = ssl.TLSVersion.TLSv1_2
            context.load_verify_locations(cadata=_pem(ca_bundle))
            self._contexts[ca_bundle] = context
            while len(self._contexts) > CACHED_BUNDLES:
                self._contexts.popitem(last=False)
        return context


async def _limited(response: aiohttp.ClientResponse) -> bytes:
    """Read the body up to the limit. A longer body is cut and is then invalid."""
    body = bytearray()
    async for chunk in response.content.iter_chunked(65536):
        body += chunk
        if len(body) > ANSWER_LIMIT:
            break
    return bytes(body[:ANSWER_LIMIT])


def _pem(ca_bundle: str) -> str:
    """Return the bundle as PEM text. Raises SSLError if it is not valid, because it could verify nothing."""
    try:
        return base64.b64decode(ca_bundle, validate=True).decode("ascii", "ignore")  # comments may have any letters
    except binascii.Error as error:
        raise ssl.SSLError("the caBundle is not PEM") from error


def _succeeded(call: ConversionCall, answer: ConversionAnswer) -> bool:
    """Return True if the answer can be cached: it has a payload and reports success for this request."""
    if answer.status != _OK:
        return False
    try:
        document = orjson.loads(answer.body)
    except orjson.JSONDecodeError:
        return False
    response = document.get("response") if isinstance(document, dict) else None
    result = response.get("result") if isinstance(response, dict) else None
    if not isinstance(response, dict) or not isinstance(result, dict):
        return False
    given = response.get("uid") == call.key and isinstance(response.get("payload"), dict)
    return given and result.get("status") == "Success"
