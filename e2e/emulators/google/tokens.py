"""Where tokens come from: a key, the metadata server, federation and impersonation. The forms are from google-auth."""

import json
from datetime import UTC, datetime, timedelta
from functools import cache

from aiohttp import web
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from google.auth import jwt

from e2e.emulators.google.errors import ApiError
from e2e.emulators.google.world import ACCOUNT, PROJECT, World

FEDERATED = "federated-workload"
"""The only subject token that is exchanged, and the principal of its access tokens."""


@cache
def _private_key() -> str:
    key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
    form = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    return key.private_bytes(*form).decode()


def key_file(account: str = ACCOUNT, **fields: str) -> str:
    """Return a service account's key file."""
    key = {"type": "service_account", "project_id": PROJECT, "private_key_id": "0123456789abcdef" * 2}
    return json.dumps({**key, "private_key": _private_key(), "client_email": account, **fields}, indent=2) + "\n"


def _granted(world: World, call: str, principal: str, refusal: int) -> web.Response:
    world.calls[call] += 1
    if not principal or principal in world.revoked:
        return web.json_response({"error": "invalid_grant", "error_description": principal}, status=refusal)
    return web.json_response({"access_token": world.issue(principal), "expires_in": world.token_seconds})


def add_tokens(app: web.Application, world: World) -> None:
    """Add the routes. Signatures are not verified. The statuses of refusals are assumed."""

    async def by_key(request: web.Request) -> web.Response:
        claims = jwt.decode(str((await request.post())["assertion"]), verify=False)  # type: ignore[no-untyped-call]
        return _granted(world, "token.key", claims["iss"] if claims.get("scope") else "", 400)

    async def by_federation(request: web.Request) -> web.Response:
        is_known = (await request.post())["subject_token"] == FEDERATED
        return _granted(world, "token.federation", FEDERATED if is_known else "", 400)

    async def by_metadata(request: web.Request) -> web.Response:
        if request.headers.get("Metadata-Flavor") != "Google":
            raise web.HTTPForbidden
        is_token = request.path.endswith("/token")
        return _granted(world, "token.metadata", ACCOUNT, 403) if is_token else web.json_response({"email": ACCOUNT})

    async def by_impersonation(request: web.Request) -> web.Response:
        world.calls["token.impersonation"] += 1
        target = request.match_info["account"]
        if not world.principal(request.headers.get("Authorization", "")) or target in world.revoked:
            return web.json_response(ApiError(403, ("forbidden", f"No access to {target}")).body(), status=403)
        end = datetime.now(UTC) + timedelta(seconds=world.token_seconds)
        return web.json_response({"accessToken": world.issue(target), "expireTime": f"{end:%Y-%m-%dT%H:%M:%SZ}"})

    app.router.add_post("/token", by_key)
    app.router.add_post("/v1/token", by_federation)
    app.router.add_get("/computeMetadata/v1/instance/service-accounts/{rest:.*}", by_metadata)
    app.router.add_post("/v1/projects/-/serviceAccounts/{account}:generateAccessToken", by_impersonation)
