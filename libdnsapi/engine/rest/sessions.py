"""HTTP sessions for calls to providers, with the process's proxy and trust store."""

import aiohttp
from yarl import URL

from libdnsapi.runtime.proxies import proxy_for
from libdnsapi.runtime.trust import system_trust


def open_session(timeout: aiohttp.ClientTimeout = aiohttp.client.DEFAULT_TIMEOUT) -> aiohttp.ClientSession:
    """Open a session on the running event loop. The caller closes it."""
    connector = aiohttp.TCPConnector(ssl=system_trust())
    # The identities of several teams share a session, so a cookie from one's answer would go with another's request.
    no_cookies = aiohttp.DummyCookieJar()
    return aiohttp.ClientSession(
        connector=connector, timeout=timeout, middlewares=(_with_proxy,), cookie_jar=no_cookies
    )


async def _with_proxy(request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
    if proxy := proxy_for(str(request.url)):
        request.update_proxy(URL(proxy), None, None)
    return await send(request)
