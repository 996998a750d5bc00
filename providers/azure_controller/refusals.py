"""What Azure's errors mean. Its own messages can contain the subscription, so none is passed on unchanged. Pure."""

import re
from dataclasses import dataclass, replace
from http import HTTPStatus

import msgspec

from libdnsapi.provider import Cause, Failure, RecordKey, Refusal, ServiceError, plain_words, point_to_log, printable

ABSENT = "NotFound"
"""The code for one record set that does not exist."""
CHANGED = "the record set has changed since it was read"
_NO_ZONE = "the zone does not exist in this resource group"
_NO_ROLE = point_to_log("assign the role DNS Zone Contributor or Private DNS Zone Contributor to the identity")
_Meaning = tuple[Failure, str, str | None]
"""The failure, its message and its advice."""
_BY_CODE: dict[str, _Meaning] = {
    "ParentResourceNotFound": (Failure.NO_SUCH_ZONE, _NO_ZONE, None),
    "ResourceNotFound": (Failure.NO_SUCH_ZONE, _NO_ZONE, None),
    "ResourceGroupNotFound": (Failure.NO_SUCH_ZONE, "the resource group does not exist", "check spec.resourceGroup"),
    "SubscriptionNotFound": (
        Failure.ACCESS_DENIED,
        "Azure does not know the subscription",
        "check spec.subscriptionID",
    ),
    "InvalidAuthenticationTokenTenant": (
        Failure.ACCESS_DENIED,
        "the subscription belongs to another tenant",
        "check spec.tenantID of the identity",
    ),
    "ScopeLocked": (Failure.ACCESS_DENIED, "a resource lock forbids this change", "remove the lock in Azure"),
    "RequestDisallowedByPolicy": (Failure.ACCESS_DENIED, "an Azure Policy forbids this change", "ask for an exemption"),
    "LinkedAuthorizationFailed": (
        Failure.ACCESS_DENIED,
        "Azure denies access to the target of the alias",
        point_to_log("allow the identity to read that resource"),
    ),
}
_TOO_MANY: _Meaning = (Failure.THROTTLED, "Azure asks for fewer requests", None)
OF_ONE_SCOPE = frozenset({"AuthorizationFailed", "DenyAssignmentAuthorizationFailed"})
"""The codes of Azure RBAC, which can deny the resource group and allow a zone in it."""
NO_ZONE_CODES = tuple(code for code, (failure, _, _) in _BY_CODE.items() if failure is Failure.NO_SUCH_ZONE)
_IDS = re.compile(r"/subscriptions/[^\s'\"]*|[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}", re.IGNORECASE)
_PERMISSION = re.compile(r"Microsoft\.[A-Za-z]+(/[A-Za-z]+){1,3}/(read|write|delete|action)")
_QUOTA = re.compile(r"quota|limit|maximum|exceed", re.IGNORECASE)
_RECORD_SETS = re.compile(r"\srecord ?(sets|resources)\b", re.IGNORECASE)
_QUOTED = re.compile(r"'[^']*'")
_USED_UP = re.compile(r"quota|number of record ?(sets|resources)", re.IGNORECASE)
_FULL_ZONE_CODE = "MaximumNumberOfRecordSetsReached"
"""A full public zone answers 409 Conflict, with this code in `details` (openshift/console-operator#927)."""
_BUSY = re.compile(r"another operation|operation group|conflicting changes", re.IGNORECASE)
_LONGEST = 200


class _Error(msgspec.Struct, frozen=True):
    code: str = ""
    message: str = ""
    error: _Error | None = None
    details: object = None
    """Any form is accepted, so that unexpected details cannot hide the code and the message."""


@dataclass(frozen=True, slots=True)
class Problem:
    """An answer with an error. Code and message contain no ids."""

    status: int
    code: str
    message: str
    words: str = ""
    """Azure's message with all names removed, because the message of a denial names the caller."""
    detail_codes: tuple[str, ...] = ()
    """The codes in `details`. They are only compared, and never shown."""

    def has_code(self, code: str) -> bool:
        """Return True if the error or one of its details has this code."""
        return code == self.code or code in self.detail_codes

    @property
    def text(self) -> str:
        """Azure's error message and code, as shown to users."""
        return f"{self.message or 'no reason given'} ({self.code or self.status})"


def problem(status: int, content: bytes) -> Problem:
    """Read an error. Azure DNS puts it at the top, Resource Manager below `error`."""
    try:
        found = msgspec.json.decode(content, type=_Error)
    except msgspec.MsgspecError, ValueError:
        found = _Error()
    found = found.error or found
    code, message = (printable(_IDS.sub("…", text))[:_LONGEST] for text in (found.code, found.message))
    words = plain_words(found.message, _PERMISSION)
    return Problem(status, code, message.rstrip("."), words, _read_codes(found.details))


def _read_codes(details: object) -> tuple[str, ...]:
    if not isinstance(details, list):
        return ()
    return tuple(str(detail.get("code")) for detail in details if isinstance(detail, dict))


def call_error(found: Problem, *, writes: bool) -> ServiceError:
    """Translate an error response of any Azure call to a ServiceError."""
    status, code = found.status, found.code
    if status >= HTTPStatus.INTERNAL_SERVER_ERROR or status == HTTPStatus.REQUEST_TIMEOUT:
        failure = Failure.UNKNOWN_OUTCOME if writes else Failure.UNAVAILABLE
        return ServiceError(failure, f"Azure answered with status {status}", code)
    if found.has_code("RetryableErrorDueToAnotherOperation") or _BUSY.search(found.message):
        return ServiceError(Failure.PRIOR_REQUEST_NOT_COMPLETE, "Azure is busy with another change of the zone", code)
    # Here the details do not count: a resource that they miss may be the target of an alias, and not the zone.
    if known := _BY_CODE.get(code) or _by_status(found):
        failure, message, advice = known
        forbidden = bool(code) and status in {HTTPStatus.FORBIDDEN, HTTPStatus.CONFLICT}
        return ServiceError(failure, message, code, forbidden=forbidden, advice=advice)
    failure = Failure.CONFLICT if status == HTTPStatus.PRECONDITION_FAILED else Failure.INVALID_REQUEST
    return ServiceError(failure, f"Azure refused the request: {found.text}", code)


def _by_status(found: Problem) -> _Meaning | None:
    cause = replace(found, message=found.words).text
    if found.status == HTTPStatus.UNAUTHORIZED:
        return Failure.ACCESS_DENIED, f"Azure does not accept the token: {cause}", "check the identity in Azure"
    if found.status == HTTPStatus.FORBIDDEN:
        lacks_role = found.code == "AuthorizationFailed" and "deny assignment" not in found.words
        return Failure.ACCESS_DENIED, f"Azure denies this request: {cause}", _NO_ROLE if lacks_role else ""
    return _TOO_MANY if found.status == HTTPStatus.TOO_MANY_REQUESTS else None


def write_error(found: Problem, key: RecordKey, *, creates: bool, alias: bool, displaces: bool = False) -> ServiceError:
    """Return the failure of a call that writes or deletes one record set.

    `displaces`: another record set was deleted to make room for it, so each further try would empty the name again.
    """
    error = call_error(found, writes=True)
    if error.failure not in {Failure.INVALID_REQUEST, Failure.CONFLICT}:
        return error
    would_fail_again = found.status == HTTPStatus.BAD_REQUEST or _is_zone_full(found)
    if displaces and would_fail_again:
        message = f"{found.text}. Each try leaves the name empty for a moment, so only an edit starts the next"
        return replace(refused(key, Cause.MALFORMED, message), code=found.code)
    return replace(_refusal(found, key, creates=creates, alias=alias), code=found.code)


def _refusal(found: Problem, key: RecordKey, *, creates: bool, alias: bool) -> ServiceError:
    if _is_zone_full(found):
        return replace(refused(key, Cause.OTHER, found.text), failure=Failure.LIMIT_EXCEEDED, zone_is_full=True)
    if found.status == HTTPStatus.PRECONDITION_FAILED or found.code == ABSENT:
        message = "a record set of this name and type exists" if creates else CHANGED
        return refused(key, Cause.STALE, message, conflict=creates)
    if found.status == HTTPStatus.CONFLICT and "CNAME" in found.message:
        return refused(key, Cause.STALE, "a CNAME cannot share its name with another record set", conflict=True)
    # A quota can be raised and the target of an alias can appear, both without an edit.
    is_final = found.status == HTTPStatus.BAD_REQUEST and not alias and not _QUOTA.search(found.message)
    error = refused(key, Cause.MALFORMED if is_final else Cause.OTHER, found.text)
    if _USED_UP.search(found.message):
        return replace(error, failure=Failure.LIMIT_EXCEEDED)
    return error


def _is_zone_full(found: Problem) -> bool:
    if found.has_code(_FULL_ZONE_CODE):
        return True
    # The code of a full private zone is not known, so the words count too.
    words = _QUOTED.sub("", found.message)  # users control what is quoted
    return bool(_USED_UP.search(words) and _RECORD_SETS.search(words))


def refused(key: RecordKey, cause: Cause, message: str, *, conflict: bool = False) -> ServiceError:
    """Return the error for one refused record set."""
    return ServiceError(
        Failure.BATCH_REFUSED, message, refusals=(Refusal(key.name, key.type, cause, message, conflict),)
    )
