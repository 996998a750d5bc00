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
_EXPONENT = 65537


@cache
def _key() -> dict[str, str]:
    """Return a key whose id is its public half. So an emulator in another process can check its signatures."""
    key = rsa.generate_private_key(public_exponent=_EXPONENT, key_size=2048)
    form = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    return {
        "private_key_id": f"{key.public_key().public_numbers().n:x}",
        "private_key": key.private_bytes(*form).decode(),
    }


def _signer(assertion: str) -> str:
    """Return the account that asks for a token, or "" if the signature or the scope is wrong."""
    try:
        modulus = int(jwt.decode_header(assertion).get("kid", ""), 16)  # type: ignore[no-untyped-call]
        form = serialization.Encoding.PEM, serialization.PublicFormat.PKCS1
        public = rsa.RSAPublicNumbers(_EXPONENT, modulus).public_key().public_bytes(*form)
        claims = jwt.decode(assertion, public, clock_skew_in_seconds=60)  # type: ignore[no-untyped-call]
    except ValueError:
        return ""
    return str(claims["iss"]) if claims.get("scope") else ""


def key_file(account: str = ACCOUNT, **fields: str) -> str:
    """Return a service account's key file."""
    key = {"type": "service_account", "project_id": PROJECT, **_key()}
    return json.dumps({**key, "client_email": account, **fields}, indent=2) + "\n"


def _granted(world: World, call: str, principal: str, refusal: int) -> web.Response:
    world.calls[call] += 1
    if not principal or principal in world.revoked:
        return web.json_response({"error": "invalid_grant", "error_description": principal}, status=refusal)
    return web.json_response({"access_token": world.issue(principal), "expires_in": world.token_seconds})


def add_tokens(app: web.Application, world: World) -> None:
    """Add the routes. The statuses of refusals are assumed."""

    async def by_key(request: web.Request) -> web.Response:
        return _granted(world, "token.key", _signer(str((await request.post())["assertion"])), 400)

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
