"""What the errors of Cloud DNS mean. Pure.

Google's messages can contain the project, so they are only searched and never shown.
"""

import re
from collections.abc import Sequence
from http import HTTPStatus

import msgspec

from google_controller.records import Change, canonical
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError


class Problem(msgspec.Struct, frozen=True):
    """One entry of `error.errors` or `error.details`."""

    reason: str = ""
    message: str = ""

    @property
    def code(self) -> str:
        """The reason, if it is safe to show."""
        return self.reason if re.fullmatch("[A-Za-z_]{1,64}", self.reason) else "unknown"


class _Error(msgspec.Struct, frozen=True):
    message: str = ""
    errors: tuple[Problem, ...] = ()
    details: tuple[Problem, ...] = ()


class _Answer(msgspec.Struct, frozen=True):
    error: _Error


_THROTTLED = frozenset({"rateLimitExceeded", "userRateLimitExceeded", "RATE_LIMIT_EXCEEDED"})
_DISABLED = (Failure.ACCESS_DENIED, "the Cloud DNS API is not enabled", "enable dns.googleapis.com in the project")
_NO_BILLING = (Failure.ACCESS_DENIED, "billing is not active for the project", "enable billing for it")
_BY_REASON: dict[str, tuple[Failure, str, str | None]] = {
    "accessNotConfigured": _DISABLED,
    "SERVICE_DISABLED": _DISABLED,
    "inactiveBillingState": _NO_BILLING,
    "BILLING_DISABLED": _NO_BILLING,
    "quotaExceeded": (Failure.LIMIT_EXCEEDED, "a quota of Cloud DNS is used up", None),
    "containerNotEmpty": (Failure.ZONE_NOT_EMPTY, "the managed zone still has record sets of others", None),
    "managedZoneDnsNameNotAvailable": (Failure.CONFLICT, "Cloud DNS has no name servers left for this domain", None),
    "verifyManagedZoneDnsNameOwnership": (
        Failure.CONFLICT,
        "Google wants proof that you own this domain",
        "verify it in Search Console, and add the service account as an owner",
    ),
}
_CHANGED = "the record set was changed or deleted by somebody else"
_STALE = {
    "conditionNotMet": (_CHANGED, False),
    "preconditionFailed": (_CHANGED, False),
    "notFound": (_CHANGED, False),
    "alreadyExists": ("a record set of this name and type exists already", True),
    "cnameResourceRecordSetConflict": ("a CNAME cannot exist beside other types at this name", True),
}
"""The message, and whether another record set is in the way."""
_ELEMENT = re.compile(
    r"entity\.change\.(?P<part>additions|deletions)"
    r"(?:\[(?P<index>[0-9]{1,9})\]|\[(?P<name>[^\]]+)\]\[(?P<type>\w+)\])(?:\.(?P<field>[a-z]{1,16}))?"
)
"""Cloud DNS writes `additions[3]` or `additions[www.example.com.][A]`."""
_FIELDS = {"name": "its name", "type": "its type", "ttl": "its TTL", "rrdata": "a value", "rrdatas": "a value"}


def problems_of(body: bytes) -> tuple[Problem, ...]:
    """Return the problems in an answer. There is none if the answer is no error of Google."""
    try:
        error = msgspec.json.decode(body, type=_Answer).error
    except msgspec.MsgspecError:
        return ()
    return error.errors or tuple(each for each in error.details if each.reason) or (Problem("", error.message),)


def is_throttled(status: int, problems: Sequence[Problem]) -> bool:
    """Return True if Cloud DNS asks for fewer requests. It also does so with status 403."""
    return status == HTTPStatus.TOO_MANY_REQUESTS or any(each.reason in _THROTTLED for each in problems)


def call_error(action: str, status: int, problems: Sequence[Problem], change: Change | None = None) -> ServiceError:
    """Return the error for a refused call. `change` is the batch, if the call sent one."""
    code = problems[0].code if problems else str(status)
    if is_throttled(status, problems):
        return ServiceError(Failure.THROTTLED, "Cloud DNS refused the request: there were too many", code)
    if known := next((_BY_REASON[each.reason] for each in problems if each.reason in _BY_REASON), None):
        return ServiceError(known[0], known[1], code, advice=known[2])
    if status == HTTPStatus.UNAUTHORIZED:
        advice = "check that the service account and its key still exist and are enabled"
        return ServiceError(Failure.ACCESS_DENIED, "Cloud DNS does not accept the credentials", code, advice=advice)
    if status == HTTPStatus.FORBIDDEN:
        advice = "check spec.projectID of the GoogleIdentity, and the IAM roles of its service account"
        return ServiceError(Failure.ACCESS_DENIED, f"Cloud DNS denied {action}", code, forbidden=True, advice=advice)
    return _request_error(action, status, problems, change) or ServiceError(
        Failure.INVALID_REQUEST, f"Cloud DNS refused {action} ({code})", code
    )


def _request_error(action: str, status: int, problems: Sequence[Problem], change: Change | None) -> ServiceError | None:
    text = " ".join(each.message for each in problems)
    if status == HTTPStatus.NOT_FOUND and "'parameters.project'" in text:
        advice = "check spec.projectID of the GoogleIdentity"
        return ServiceError(Failure.ACCESS_DENIED, "the project does not exist", "notFound", advice=advice)
    if status == HTTPStatus.NOT_FOUND and ("'parameters.managedZone'" in text or action in {"GetZone", "DeleteZone"}):
        return ServiceError(Failure.NO_SUCH_ZONE, "the managed zone does not exist in this project", "notFound")
    if status == HTTPStatus.NOT_FOUND and action == "GetChange":
        return ServiceError(Failure.NO_SUCH_CHANGE, "Cloud DNS no longer knows the change", "notFound")
    if status == HTTPStatus.CONFLICT and action == "CreateZone":
        return ServiceError(Failure.ZONE_TOKEN_USED, "the managed zone was already created", "alreadyExists")
    if change is None:
        return None
    refusals = tuple(_refusal(each, change) for each in problems)
    return ServiceError(Failure.BATCH_REFUSED, refusals[0].message, problems[0].code, refusals)


def _refusal(problem: Problem, change: Change) -> Refusal:
    element = _ELEMENT.search(problem.message)
    key = _key(element, change) if element else RecordKey("", "")
    if problem.reason in _STALE:
        message, conflict = _STALE[problem.reason]
        return Refusal(key.name, key.type, Cause.STALE, message, conflict, about_one=True)
    if element is None:
        return Refusal("", "", Cause.OTHER, f"the reason is {problem.code}")
    cause = Cause.MALFORMED if element["part"] == "additions" else Cause.OTHER  # no edit can mend a deletion
    message = f"{_FIELDS.get(element['field'], 'it')} is not valid ({problem.code})"
    return Refusal(key.name, key.type, cause, message, about_one=True)


def _key(element: re.Match[str], change: Change) -> RecordKey:
    if element["index"] is None:
        return RecordKey(canonical(element["name"]), element["type"])
    sent, index = change.additions if element["part"] == "additions" else change.deletions, int(element["index"])
    return sent[index].key if index < len(sent) else RecordKey("", "")
