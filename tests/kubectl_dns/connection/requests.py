"""Reads a request as the API server does, and words its refusals."""

import re
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any
from urllib.parse import parse_qsl, unquote

import orjson

from kubectl_dns.client.cluster import Document
from kubectl_dns.terminal.errors import RequestError

Key = tuple[str, str, str]
"""The resource, namespace and name of an object."""

_OBJECTS = re.compile(
    r"/(?:api|apis/(?P<group>[^/]+))/(?P<version>[^/]+)(?:/namespaces/(?P<namespace>[^/]+))?"
    r"/(?P<resource>[^/]+)(?:/(?P<name>[^/]+)(?:/(?P<subresource>[^/]+))?)?"
)
_VERBS = {"GET": "get", "POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}


@dataclass(frozen=True)
class Request:
    """`resource` is empty if the request is about the server, such as `/version`."""

    method: str
    address: str
    options: dict[str, str]
    body: Any
    content_type: str
    group: str = ""
    version: str = ""
    namespace: str = ""
    resource: str = ""
    name: str = ""
    subresource: str = ""

    @property
    def verb(self) -> str:
        """The verb that a role must allow."""
        if self.method == "GET" and not self.name:
            return "list"
        return _VERBS[self.method]

    @property
    def is_dry_run(self) -> bool:
        return "dryRun" in self.options


def read_request(method: str, path: str, body: object, content_type: str) -> Request:
    address, _, query = path.partition("?")
    found = _OBJECTS.fullmatch(address)
    parts = found.groupdict("") if found else {}
    unquoted = {name: unquote(part) for name, part in parts.items()}
    return Request(method, address, dict(parse_qsl(query)), copy_json(body), content_type, **unquoted)


def copy_json(document: Any) -> Document:  # noqa: ANN401 — any JSON
    """Return a document as it arrives at the other end of a connection."""
    return orjson.loads(orjson.dumps(document))


def refuse(status: int, message: str, reason: str = "") -> RequestError:
    """Return the error for a refusal. Most reasons are the name of their status."""
    usual_reason = "Invalid" if status == 422 else HTTPStatus(status).phrase.replace(" ", "")
    return RequestError(message, status, reason or usual_reason)


def refuse_missing_object(request: Request) -> RequestError:
    return RequestError(f'{request.resource} "{request.name}" not found', 404, "NotFound", request.name)


def refuse_path() -> RequestError:
    return refuse(404, "the server could not find the requested resource")
