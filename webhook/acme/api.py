"""The solver's HTTP API: discovery for the API server, and the one call of cert-manager."""

from collections.abc import Callable
from http import HTTPStatus

import orjson
from aiohttp import web
from aiohttp.typedefs import Handler
from pydantic import ValidationError

from libdnsapi.acme.challenge import SOLVER
from libdnsapi.acme.placement import Unsolvable
from libdnsapi.api.meta import JsonObject, WireModel
from libdnsapi.api.printable import printable
from webhook.acme.solver import ChallengeRequest, Solver
from webhook.metrics import Measures

PATH = f"/apis/{SOLVER.api_version}"
MAX_PAYLOAD = 64 * 1024
_RESOURCE = {"name": SOLVER.plural, "singularName": SOLVER.plural, "kind": SOLVER.kind, "namespaced": False}
_DISCOVERY = {
    "apiVersion": "v1",
    "kind": "APIResourceList",
    "groupVersion": SOLVER.api_version,
    "resources": [_RESOURCE | {"verbs": ["create"]}],
}
_OPENAPI = {
    "/openapi/v2": {"swagger": "2.0", "info": {"title": SOLVER.group, "version": SOLVER.version}, "paths": {}},
    "/openapi/v3": {"paths": {}},
}
"""The API server fetches these again and again, and logs an error for each that is missing.

They are empty, because only cert-manager calls the solver.
"""


class _Payload(WireModel):
    request: ChallengeRequest


def solver_application(solver: Solver, allows: Callable[[str], bool], measures: Measures) -> web.Application:
    """Return the routes. `allows` gets the common name of the caller's certificate, which TLS has verified."""

    @web.middleware
    async def authenticate(request: web.Request, handler: Handler) -> web.StreamResponse:
        tls = request.get_extra_info("ssl_object")
        certificate = tls and not tls.session_reused and tls.getpeercert()  # A resumed session is not verified again.
        if certificate and allows(dict(pair for part in certificate["subject"] for pair in part).get("commonName", "")):
            return await handler(request)
        return _refused(HTTPStatus.UNAUTHORIZED, "only the API server may call the solver")

    async def discover(_request: web.Request) -> web.Response:
        measures.solver_requests.labels("Discovery", "success").inc()  # The alert fires when these calls stop.
        return web.json_response(_DISCOVERY)

    async def solve(request: web.Request) -> web.Response:
        if (body := await _read(request)) is None:
            return _refused(HTTPStatus.REQUEST_ENTITY_TOO_LARGE, f"the body must be at most {MAX_PAYLOAD} bytes")
        try:
            call, payload = _Payload.model_validate_json(body).request, orjson.loads(body)
        except ValidationError, orjson.JSONDecodeError:
            return _refused(HTTPStatus.BAD_REQUEST, "the body must be a ChallengePayload for Present or CleanUp")
        failure = await solver.failure(call)
        result = "success" if failure is None else "refused" if isinstance(failure, Unsolvable) else "waiting"
        measures.solver_requests.labels(call.action, result).inc()
        response: JsonObject = {"uid": call.uid, "success": failure is None}
        if failure is not None:
            response["status"] = {"status": "Failure", "message": printable(failure.message)}
        answer = {"apiVersion": "webhook.acme.cert-manager.io/v1alpha1", "kind": SOLVER.kind, "response": response}
        return web.json_response(payload | answer, status=HTTPStatus.CREATED)

    app = web.Application(middlewares=[authenticate], client_max_size=MAX_PAYLOAD)
    app.add_routes([web.get(PATH, discover), web.post(f"{PATH}/{SOLVER.plural}", solve)])
    app.add_routes(web.get(path, _describe) for path in _OPENAPI)
    return app


async def _describe(request: web.Request) -> web.Response:
    return web.json_response(_OPENAPI[request.path])


async def _read(request: web.Request) -> bytes | None:
    """Return the body, or None if it is too long."""
    try:
        return None if (request.content_length or 0) > MAX_PAYLOAD else await request.read()
    except web.HTTPRequestEntityTooLarge:
        return None


def _refused(status: HTTPStatus, message: str) -> web.Response:
    body = {"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": status, "message": message}
    return web.json_response(body, status=status)
