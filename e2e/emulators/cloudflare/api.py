"""Answers one call of the API, without a socket: rate limit, token, faults, then the endpoint."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from pydantic import JsonValue

from e2e.emulators.cloudflare.endpoints import ROUTES, Call, Endpoint
from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.world import WINDOW, Token, World


@dataclass(frozen=True, slots=True)
class Request:
    """One call. `path` is below /client/v4, and `authorization` is the header of that name."""

    method: str
    path: str
    authorization: str = ""
    query: Mapping[str, str] = field(default_factory=dict)
    body: Mapping[str, JsonValue] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Answer:
    """What HTTP would carry back."""

    status: int
    body: dict[str, JsonValue]
    headers: dict[str, str]


def answer(world: World, request: Request) -> Answer:
    """Carry out a call. Source of the limit and its headers: Cloudflare's "Rate limits"."""
    left, seconds = world.count()
    headers = {
        "Ratelimit": f'"default";r={max(0, left)};t={seconds}',
        "Ratelimit-Policy": f'"default";q={world.requests};w={WINDOW}',
    }
    try:
        endpoint, ids = _route(request)
        action = endpoint.__name__.removeprefix("_")
        world.calls[action] += 1
        if left < 0:
            refused = CloudflareError(429, 971, "Please wait and consider throttling your request speed")
            return Answer(refused.status, refused.body(), headers | {"Retry-After": str(seconds)})
        token = _token(world, request.authorization, action)
        result, info = endpoint(world, Call(token, ids, request.query, request.body))
    except CloudflareError as error:
        return Answer(error.status, error.body(), headers)
    body: dict[str, JsonValue] = {"success": True, "errors": [], "messages": [], "result": result}
    return Answer(200, body if info is None else {**body, "result_info": info}, headers)


def _route(request: Request) -> tuple[Endpoint, Mapping[str, str]]:
    for method, pattern, endpoint in ROUTES:
        if method == request.method and (found := re.fullmatch(pattern, request.path)):
            return endpoint, found.groupdict()
    # Not Cloudflare's 404, which a client would take for a missing zone.
    raise CloudflareError(501, 0, f"The emulator has no {request.method} {request.path}")


def _token(world: World, authorization: str, action: str) -> Token:
    """Return who asks; raises the next fault where there is one for this call. The codes are from users' reports."""
    scheme, _, text = authorization.partition(" ")
    if scheme != "Bearer" or not text.strip():
        raise CloudflareError(400, 6003, "Invalid request headers")
    token = world.tokens.get(text)
    if token is None or token.status != "active":
        raise CloudflareError(401, 1000, "Invalid API Token")
    if world.faults and world.faults[0][0] in {"*", action}:
        raise world.faults.popleft()[1]
    return token
