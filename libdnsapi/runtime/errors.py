"""Translates failures of requests to the API server into a fixed set of errors.

Their messages are the server's own `Status.message`, shortened. They contain no headers, bodies or tokens, so they can
be logged.
"""

import os
import traceback
from datetime import timedelta
from http import HTTPStatus

import orjson

MESSAGE_LIMIT = 1024
DEFAULT_RETRY_AFTER = timedelta(seconds=1)
MOST_DIGITS = 9
LONGEST_RETRY_AFTER = timedelta(minutes=5)
"""The longest accepted wait, even if a server or proxy asks for more. The situation may change earlier."""


class DnsapiError(Exception):
    """An error with a text for people. It contains no secrets and may be logged."""


class CannotListenError(DnsapiError):
    """The process cannot listen on an address. The text names the address and its option."""


class TerminalError(DnsapiError):
    """A retry cannot help. The key waits for the next event."""


class UndecodableError(DnsapiError):
    """A cached object does not fit its model. The text names the object but does not show its content."""


class KubernetesError(DnsapiError):
    """The API server refused a request or could not be reached.

    `status` is the HTTP status (0 without an answer). `reason` is the machine-readable reason of the Status object.
    `message` is its shortened text.
    """

    def __init__(self, status: int, reason: str, message: str) -> None:
        """Store the HTTP status, reason and message, and build the text of the error."""
        self.status = status
        self.reason = reason
        self.message = message[:MESSAGE_LIMIT]
        super().__init__(f"{reason} ({status}): {self.message}")


class UnauthorizedError(KubernetesError):
    """401: the server did not accept the credentials."""


class ForbiddenError(KubernetesError):
    """403: the right is missing, or an admission rule refused the request."""


class NamespaceTerminatingError(ForbiddenError):
    """403 on a create: the namespace is being deleted."""


class NotFoundError(KubernetesError):
    """404: the object does not exist, or its kind is not installed."""


class ConflictError(KubernetesError):
    """409: the resourceVersion or a precondition is out of date, or another writer owns a field."""


class AlreadyExistsError(KubernetesError):
    """409 on a create: the name is in use."""


class GoneError(KubernetesError):
    """410: the resourceVersion or continue token is too old. List again."""


class TooLargeError(KubernetesError):
    """The object is too large for the API server or for etcd."""


class InvalidError(KubernetesError):
    """422 or 400: the object breaks its schema or a validation rule. `fields` are the paths that the server names."""

    fields: tuple[str, ...] = ()


class ThrottledError(KubernetesError):
    """429: too many requests."""

    def __init__(self, status: int, reason: str, message: str, retry_after: timedelta) -> None:
        """Store how long the server asks to wait."""
        super().__init__(status, reason, message)
        self.retry_after = retry_after


class UnavailableError(KubernetesError):
    """No answer, a late answer, or 5xx. The request may have been carried out."""


_BY_STATUS: dict[int, type[KubernetesError]] = {
    400: InvalidError,
    401: UnauthorizedError,
    403: ForbiddenError,
    404: NotFoundError,
    409: ConflictError,
    410: GoneError,
    413: TooLargeError,
    422: InvalidError,
}


def from_response(status: int, body: bytes, retry_after: str = "") -> KubernetesError:
    """Return the error for an HTTP answer. `body` is a Status object, or something else such as a proxy's HTML page."""
    document = _status_document(body)
    reason = str(document.get("reason") or "Unknown")
    message = str(document.get("message") or f"HTTP status {status} without a Status object")
    if (status, message) == (HTTPStatus.UNAUTHORIZED, "Unauthorized"):
        message = "the API server does not accept the credentials: have they expired, or are they for another cluster?"
    causes = _causes(document, "reason")
    if status == HTTPStatus.TOO_MANY_REQUESTS:
        return ThrottledError(status, reason, message, seconds(retry_after))
    if "request is too large" in message:
        return TooLargeError(status, reason, message)
    if status == HTTPStatus.CONFLICT and reason == "AlreadyExists":
        return AlreadyExistsError(status, reason, message)
    if status == HTTPStatus.FORBIDDEN and "NamespaceTerminating" in causes:
        return NamespaceTerminatingError(status, reason, message)
    unlisted = UnavailableError if status >= HTTPStatus.INTERNAL_SERVER_ERROR else KubernetesError
    error = _BY_STATUS.get(status, unlisted)(status, reason, message)
    if isinstance(error, InvalidError):
        error.fields = tuple(_causes(document, "field"))
    return error


def from_status(document: object) -> KubernetesError:
    """Return the error for a Status object in the ERROR event of a watch."""
    body = orjson.dumps(document)
    code = document.get("code") if isinstance(document, dict) else None
    return from_response(code if isinstance(code, int) else 500, body)


def cannot_listen(address: str, option: str, error: OSError | UnicodeError) -> CannotListenError:
    """Return the error for an address on which the process cannot listen."""
    return CannotListenError(f"cannot listen on {address}, see {option}: {_refusal(error)}")


def _refusal(error: OSError | UnicodeError) -> str:
    match error:
        case UnicodeError():
            return "the host is not a valid name"
        case OSError(errno=int() as number) if number > 0:  # the resolver uses negative numbers
            return os.strerror(number).lower()
        case _:
            return error.strerror or type(error).__name__


def seconds(retry_after: str) -> timedelta:
    """Read a Retry-After header in seconds, at most five minutes. A date or an invalid value gives the default."""
    if not (retry_after.isascii() and retry_after.isdigit()):
        return DEFAULT_RETRY_AFTER
    return min(timedelta(seconds=int(retry_after[:MOST_DIGITS])), LONGEST_RETRY_AFTER)


def describe(error: BaseException) -> str:
    """Return the part of an error that may be logged: our own text, or only the type of a foreign error."""
    return str(error) if isinstance(error, DnsapiError) else type(error).__name__


def frames(error: BaseException) -> list[str]:
    """Return the source lines of a foreign error, innermost last. Its text may contain secrets and is left out.

    For our own errors the text is enough, so the result is empty.
    """
    if isinstance(error, DnsapiError):
        return []
    return [f"{entry.name} ({entry.filename}:{entry.lineno})" for entry in traceback.extract_tb(error.__traceback__)]


def _status_document(body: bytes) -> dict[str, object]:
    try:
        document = orjson.loads(body)
    except orjson.JSONDecodeError:
        return {}
    return document if isinstance(document, dict) else {}


def _causes(document: dict[str, object], part: str) -> list[str]:
    """Return the `reason` or the `field` of each cause in a Status."""
    details = document.get("details")
    causes = details.get("causes") if isinstance(details, dict) else None
    if not isinstance(causes, list):
        return []
    return [str(cause[part]) for cause in causes if isinstance(cause, dict) and part in cause]
