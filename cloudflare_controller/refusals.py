"""What Cloudflare's error codes mean: one table. Pure.

There is no complete official list. What stands here comes from the published API schema, the documentation and reports
of users; an unknown code counts by its HTTP status. Messages of ours hold no ids, tokens or account names.
"""

import re
from collections.abc import Callable, Sequence
from http import HTTPStatus

import msgspec

from libdnsapi.api.printable import printable
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError

MESSAGE_LIMIT = 200
QUOTA = 81045
_ZONE_UNKNOWN = frozenset({1001, 7000, 7003})
_BAD_TOKEN = frozenset({1000, 6003, 6111, 9103, 9106})
_DENIED = frozenset({9109, 10000, 10001})
_TOO_MANY_ZONES = frozenset({1105})
_GONE = frozenset({81044})
_IN_THE_WAY = {
    81053: "an A, AAAA or CNAME record is in the way",
    81054: "a CNAME record is in the way",
    81055: "an A or AAAA record is in the way",
    81056: "an NS record is in the way, or an NS record cannot stand beside what is there",
    81057: "the same record exists already",
    81058: "the same record exists already",
}
OF_RECORDS = frozenset(map(str, (*_GONE, *_IN_THE_WAY, QUOTA)))
"""Codes, as `ServiceError` has them, that a batch is refused with for its records and never for its size."""
_FULL = "the zone is full: its Cloudflare plan allows no more records (error 81045, record quota exceeded)"
_SECRETS = re.compile(r"\b[0-9a-f]{32}\b|\b[A-Za-z0-9_-]{37,}\b|\S+@\S+")


class ErrorSource(msgspec.Struct, frozen=True):
    """Where in the request a problem is, as a JSON pointer."""

    pointer: str = ""

    @property
    def operation(self) -> str:
        """The part that names an operation of a batch, such as /posts/3."""
        return "/" + "/".join(self.pointer.removeprefix("/").split("/")[:2])


class ApiProblem(msgspec.Struct, frozen=True):
    """One entry of an answer's `errors`."""

    code: int = 0
    message: str = ""
    error_chain: "tuple[ApiProblem, ...]" = ()
    source: ErrorSource | None = None

    @property
    def innermost(self) -> "ApiProblem":
        """What is behind a general code such as 1004."""
        return self.error_chain[0].innermost if self.error_chain else self


def call_error(status: int, problems: Sequence[ApiProblem], *, in_zone: bool) -> ServiceError:
    """Return what an error answer means; `in_zone`: the call was for one zone."""
    code = problems[0].code if problems else 0
    codes = {problem.code for problem in problems}
    unknown = in_zone and (codes & _ZONE_UNKNOWN or (status == HTTPStatus.NOT_FOUND and not codes))
    denied = codes & _DENIED or status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}
    cases: tuple[tuple[object, Failure, str], ...] = (
        (status == HTTPStatus.TOO_MANY_REQUESTS, Failure.THROTTLED, "Cloudflare asks for fewer requests"),
        (
            status >= HTTPStatus.INTERNAL_SERVER_ERROR,
            Failure.UNAVAILABLE,
            f"Cloudflare had an internal error (HTTP {status})",
        ),
        (codes & _BAD_TOKEN, Failure.ACCESS_DENIED, f"Cloudflare does not accept the API token (error {code})"),
        (unknown, Failure.NO_SUCH_ZONE, "the zone does not exist in this account"),
        (denied, Failure.ACCESS_DENIED, _denied(code, in_zone=in_zone)),
        (codes & _TOO_MANY_ZONES, Failure.LIMIT_EXCEEDED, f"the account may have no more zones (error {code})"),
        (True, Failure.INVALID_REQUEST, said(problems, status)),
    )
    return next(ServiceError(failure, message, str(code)) for applies, failure, message in cases if applies)


def _denied(code: int, *, in_zone: bool) -> str:
    if in_zone:
        return f"the API token may not do this in the zone, or the zone is gone (error {code})"
    return f"the API token lacks a permission, has expired or was revoked (error {code})"


def batch_error(
    status: int, problems: Sequence[ApiProblem], find: Callable[[str], RecordKey | None], only: RecordKey | None
) -> ServiceError:
    """Return what a refused batch means.

    `find` returns the record set that a JSON pointer into the request leads to; `only` is the one record set of the
    batch, None where it has several.
    """
    error = call_error(status, problems, in_zone=True)
    if error.failure is not Failure.INVALID_REQUEST:
        return error
    refusals = tuple(
        _refusal(problem, (find(problem.source.operation) if problem.source else None) or only) for problem in problems
    )
    message = refusals[0].message if refusals else error.message
    failure = Failure.LIMIT_EXCEEDED if error.code == str(QUOTA) else Failure.BATCH_REFUSED
    return ServiceError(failure, message, error.code, refusals)


def _refusal(problem: ApiProblem, key: RecordKey | None) -> Refusal:
    cause, message = _words(problem)
    code = problem.innermost.code
    name, type_ = (key.name, key.type) if key else ("", "")
    return Refusal(name, type_, cause, message, conflict=code in _IN_THE_WAY, about_one=not key and code != QUOTA)


def _words(problem: ApiProblem) -> tuple[Cause, str]:
    code = problem.innermost.code
    if code == QUOTA:
        return Cause.OTHER, _FULL
    if code in _GONE:
        return Cause.STALE, f"a record was deleted at Cloudflare meanwhile (error {code})"
    if code in _IN_THE_WAY:
        return Cause.STALE, f"{_IN_THE_WAY[code]} (error {code})"
    return Cause.MALFORMED, said((problem,), HTTPStatus.BAD_REQUEST)


def said(problems: Sequence[ApiProblem], status: int) -> str:
    """Return Cloudflare's own words without ids, tokens and addresses of people."""
    if not problems:
        return f"Cloudflare refused the request with HTTP {status}"
    inner = problems[0].innermost
    text = printable(_SECRETS.sub("[hidden]", " ".join(inner.message.split())))[:MESSAGE_LIMIT].rstrip(". ")
    return f"Cloudflare says: {text or 'no reason'} (error {inner.code})"
