"""Translates Cloudflare's error codes into failures and advice. Pure.

There is no complete official list. This table comes from the published API schema, the documentation and reports of
users. An unknown code counts by its HTTP status, and the call is tried again later: its cause may pass. Our messages
contain no ids, tokens or account names.
"""

import re
from collections.abc import Callable, Sequence
from http import HTTPStatus

import msgspec

from libdnsapi.provider import Cause, Failure, RecordKey, Refusal, ServiceError, printable

MESSAGE_LIMIT = 200
PROBLEMS_SHOWN = 3
QUOTA = 81045
_ZONE_UNKNOWN = frozenset({1001, 7000, 7003})
_BAD_TOKEN = frozenset({1000, 6003, 6111, 9103, 9106})
_NO_CAUSE = 10000
"""The error code for which Cloudflare gives no cause but "Authentication error"."""
_DENIED = frozenset({9109, _NO_CAUSE, 10001})
_NO_NEW_ZONE = {
    1061: (Failure.CONFLICT, "a zone of this name exists already, perhaps one that is partial, secondary or moved"),
    1105: (Failure.LIMIT_EXCEEDED, "Cloudflare blocks this domain for three hours after too many attempts to add it"),
    1118: (Failure.LIMIT_EXCEEDED, "the account has too many zones that are pending, that is, not delegated yet"),
}
_ADVICE = {
    1061: "adopt that zone if it is a full zone, or delete it at Cloudflare",
    1105: "the controller retries automatically",
    1118: "delegate or delete some of them",
}
_BAD_CONTENT = frozenset({9000, 9002, 9003, 9004, 9005, 9006, 9007, 9015, 9021, 9100})
"""Codes that only an edit can solve. Those that depend on the plan or other records, such as 9300, are not here."""
_WORKER = 81062
_GONE = frozenset({81044})
_IN_THE_WAY = {
    81053: "an A, AAAA or CNAME record is in the way",
    81054: "a CNAME record is in the way",
    81055: "an A or AAAA record is in the way",
    81056: "an NS record is in the way, or other records exclude an NS record",
    81057: "the same record exists already",
    81058: "the same record exists already",
}
OF_RECORDS = frozenset(map(str, (*_GONE, *_IN_THE_WAY, *_BAD_CONTENT, _WORKER, QUOTA)))
"""The error codes that mean a problem with a batch's records, and never with its size."""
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
    error_chain: tuple[ApiProblem, ...] = ()
    source: ErrorSource | None = None

    @property
    def innermost(self) -> ApiProblem:
        """The specific error inside a general one such as 1004."""
        return self.error_chain[0].innermost if self.error_chain else self


def call_error(status: int, problems: Sequence[ApiProblem], *, in_zone: bool) -> ServiceError:
    """Return the ServiceError for an error response. `in_zone` is True if the call was for one zone."""
    code = problems[0].code if problems else 0
    if not in_zone and code in _NO_NEW_ZONE:
        failure, text = _NO_NEW_ZONE[code]
        return ServiceError(failure, f"{text} (error {code})", str(code), advice=_ADVICE[code])
    codes = {problem.code for problem in problems}
    unknown = in_zone and (codes & _ZONE_UNKNOWN or (status == HTTPStatus.NOT_FOUND and not codes))
    denied = codes & _DENIED or status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}
    cases: tuple[tuple[object, Failure, str], ...] = (
        (status == HTTPStatus.TOO_MANY_REQUESTS, Failure.THROTTLED, "Cloudflare limits the request rate"),
        (
            status >= HTTPStatus.INTERNAL_SERVER_ERROR,
            Failure.UNAVAILABLE,
            f"Cloudflare had an internal error (HTTP {status})",
        ),
        (codes & _BAD_TOKEN, Failure.ACCESS_DENIED, quote_problems(problems, status, "does not accept the API token")),
        (denied, Failure.ACCESS_DENIED, quote_problems(problems, status)),
        (unknown, Failure.NO_SUCH_ZONE, "the zone does not exist in this account"),
        (True, Failure.INVALID_REQUEST, quote_problems(problems, status)),
    )
    failure, message = next((failure, message) for applies, failure, message in cases if applies)
    advice = _advice(codes, in_zone=in_zone) if failure is Failure.ACCESS_DENIED else None
    return ServiceError(failure, message, str(code), advice=advice)


def _advice(codes: set[int], *, in_zone: bool) -> str:
    """Return what to do about a denial. It lists likely causes only where Cloudflare names none."""
    if not codes:
        return "the answer has no error of the API, so check for a proxy or firewall in between"
    if codes & _BAD_TOKEN:
        return "write a valid API token into the identity's Secret; a global API key does not work"
    advice = "check the token in Cloudflare's dashboard"
    if codes == {_NO_CAUSE}:
        advice = "check the token's permissions, expiry and IP address filter"
    return f"{advice}, and that the zone exists" if in_zone else advice


def batch_error(
    status: int, problems: Sequence[ApiProblem], find: Callable[[str], RecordKey | None], only: RecordKey | None
) -> ServiceError:
    """Return the ServiceError for a batch that Cloudflare refused.

    `find` returns the record set that a JSON pointer into the request leads to; `only` is the one record set of the
    batch, None where it has several.
    """
    error = call_error(status, problems, in_zone=True)
    if error.failure is not Failure.INVALID_REQUEST:
        return error
    refusals = tuple(
        _refusal(problem, (find(problem.source.operation) if problem.source else None) or only) for problem in problems
    )
    # The code may follow another problem, or be inside a general one.
    if any(QUOTA in {problem.code, problem.innermost.code} for problem in problems):
        return ServiceError(Failure.LIMIT_EXCEEDED, _FULL, str(QUOTA), refusals, zone_is_full=True)
    message = refusals[0].message if refusals else error.message
    return ServiceError(Failure.BATCH_REFUSED, message, error.code, refusals)


def _refusal(problem: ApiProblem, key: RecordKey | None) -> Refusal:
    cause, message = _words(problem)
    code = problem.innermost.code
    name, type_ = (key.name, key.type) if key else ("", "")
    conflict = code in _IN_THE_WAY or code == _WORKER
    return Refusal(name, type_, cause, message, conflict=conflict, about_one=not key and code != QUOTA)


def _words(problem: ApiProblem) -> tuple[Cause, str]:
    code = problem.innermost.code
    if code == QUOTA:
        return Cause.OTHER, _FULL
    if code in _GONE:
        return Cause.STALE, f"a record was deleted at Cloudflare meanwhile (error {code})"
    if code in _IN_THE_WAY:
        return Cause.STALE, f"{_IN_THE_WAY[code]} (error {code})"
    if code == _WORKER:
        return Cause.OTHER, f"this name is the custom domain of a Worker; remove it there (error {code})"
    return Cause.MALFORMED if code in _BAD_CONTENT else Cause.OTHER, quote_problems((problem,), HTTPStatus.BAD_REQUEST)


def quote_problems(problems: Sequence[ApiProblem], status: int, verb: str = "says") -> str:
    """Return Cloudflare's own message without ids, tokens and email addresses."""
    if not problems:
        return f"Cloudflare refused the request with HTTP {status}"
    return f"Cloudflare {verb}: " + "; ".join(
        dict.fromkeys(_quoted(problem.innermost) for problem in problems[:PROBLEMS_SHOWN])
    )


def _quoted(inner: ApiProblem) -> str:
    text = printable(_SECRETS.sub("[hidden]", " ".join(inner.message.split())))[:MESSAGE_LIMIT].rstrip(". ")
    return f"{text or 'no reason'} (error {inner.code})"
