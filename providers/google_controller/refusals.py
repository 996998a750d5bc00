"""What the errors of Cloud DNS mean. Pure."""

import re
from collections.abc import Sequence
from http import HTTPStatus

from google_controller.problems import Problem, with_cause
from google_controller.records import Change, canonical
from libdnsapi.provider import Cause, Failure, RecordKey, Refusal, ServiceError, point_to_log

_THROTTLED = frozenset({"rateLimitExceeded", "userRateLimitExceeded", "RATE_LIMIT_EXCEEDED"})
_DISABLED = (Failure.ACCESS_DENIED, "the Cloud DNS API is not enabled", "enable dns.googleapis.com in the project")
_NO_BILLING = (Failure.ACCESS_DENIED, "billing is not active for the project", "enable billing for it")
_NO_SCOPE = (
    Failure.ACCESS_DENIED,
    "the access token lacks the OAuth scope for Cloud DNS",
    "IAM roles do not help: use Workload Identity, or give the node pool the scope ndev.clouddns.readwrite",
)
_NO_ROLE = frozenset({"", "forbidden", "IAM_PERMISSION_DENIED"})
"""The reasons of IAM, which can deny one zone and allow another."""
_BY_REASON: dict[str, tuple[Failure, str, str | None]] = {
    "accessNotConfigured": _DISABLED,
    "SERVICE_DISABLED": _DISABLED,
    "inactiveBillingState": _NO_BILLING,
    "BILLING_DISABLED": _NO_BILLING,
    "insufficientPermissions": _NO_SCOPE,
    "ACCESS_TOKEN_SCOPE_INSUFFICIENT": _NO_SCOPE,
    "containerNotEmpty": (Failure.ZONE_NOT_EMPTY, "the managed zone still has record sets of others", None),
    "managedZoneDnsNameNotAvailable": (
        Failure.CONFLICT,
        "Cloud DNS refuses this domain: it is reserved, registered already, prohibited by policy, or in too many zones",
        "use another domain, delete unused zones of this one, or ask Google's support",
    ),
    "verifyManagedZoneDnsNameOwnership": (
        Failure.CONFLICT,
        "Google wants proof that you own this domain",
        "verify it in Search Console, and add the service account as an owner",
    ),
}
_DNSSEC_RIGHTS = {
    "ListKeys": "dns.dnsKeys.list",
    "PatchZone": "dns.managedZones.update",
    "GetOperation": "dns.managedZoneOperations.get",
}
"""Rights that only DNSSEC needs. Their denial is no ACCESS_DENIED, which raises an alert."""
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
"""Matches the part of a change that an error names: `additions[3]` or `additions[www.example.com.][A]`."""
_FIELDS = {"name": "its name", "type": "its type", "ttl": "its TTL", "rrdata": "a value", "rrdatas": "a value"}


def is_throttled(status: int, problems: Sequence[Problem]) -> bool:
    """Return True if Cloud DNS asks for fewer requests. It also does so with status 403."""
    return status == HTTPStatus.TOO_MANY_REQUESTS or any(problem.reason in _THROTTLED for problem in problems)


def call_error(
    action: str, status: int, problems: Sequence[Problem], change: Change | None = None, project: str = ""
) -> ServiceError:
    """Return the error for a refused call. `change` is the batch, if the call sent one. `project` is hidden."""
    code = problems[0].code if problems else str(status)
    is_batch = change is not None

    # The reasons come before the status, because 403 can mean any of them.
    if is_throttled(status, problems):
        return ServiceError(Failure.THROTTLED, "Cloud DNS refused the request: there were too many", code)
    for problem in problems:
        if problem.reason in _BY_REASON:
            failure, message, advice = _BY_REASON[problem.reason]
            return ServiceError(failure, f"{message} ({problem.reason})", code, advice=advice)
    if quotas := [problem for problem in problems if problem.reason == "quotaExceeded"]:
        message = with_cause("a quota of Cloud DNS is used up", quotas, project)
        # The other quotas are per change or per record set.
        is_full = any("zone" in quota.message.lower() for quota in quotas)
        return ServiceError(Failure.LIMIT_EXCEEDED, message, code, zone_is_full=is_full and is_batch)

    if status == HTTPStatus.UNAUTHORIZED:
        message = with_cause("Cloud DNS does not accept the credentials", problems, project)
        advice = "check that the service account and its key still exist and are enabled"
        return ServiceError(Failure.ACCESS_DENIED, message, code, advice=advice)
    if status == HTTPStatus.FORBIDDEN:
        return _describe_denial(action, problems, code, project, is_batch=is_batch)
    if (error := _request_error(action, status, problems, change, project)) is not None:
        return error
    return ServiceError(Failure.INVALID_REQUEST, with_cause(f"Cloud DNS refused {action}", problems, project), code)


def _describe_denial(
    action: str, problems: Sequence[Problem], code: str, project: str, *, is_batch: bool
) -> ServiceError:
    """Return the error for a call that IAM or another policy has denied."""
    message = with_cause(f"Cloud DNS denied {action}", problems, project)
    if action in _DNSSEC_RIGHTS:
        failure = Failure.INVALID_REQUEST
        advice = f"grant {_DNSSEC_RIGHTS[action]} to the identity's service account"
    else:
        failure = Failure.ACCESS_DENIED
        advice = "check spec.projectID of the GoogleIdentity, and the IAM roles of its service account"

    if all(problem.reason in _NO_ROLE for problem in problems):
        return ServiceError(failure, message, code, forbidden=True, advice=point_to_log(advice))
    # Any policy may deny a batch for one of its record sets.
    return ServiceError(failure, message, code, forbidden=is_batch, advice="")


def _request_error(
    action: str, status: int, problems: Sequence[Problem], change: Change | None, project: str
) -> ServiceError | None:
    text = " ".join(problem.message for problem in problems)
    if status == HTTPStatus.NOT_FOUND and "'parameters.project'" in text:
        advice = "check spec.projectID of the GoogleIdentity"
        return ServiceError(Failure.ACCESS_DENIED, "the project does not exist", "notFound", advice=advice)
    if status == HTTPStatus.NOT_FOUND and ("'parameters.managedZone'" in text or action in {"GetZone", "DeleteZone"}):
        return ServiceError(Failure.NO_SUCH_ZONE, "the managed zone does not exist in this project", "notFound")
    if status == HTTPStatus.NOT_FOUND and action in {"GetChange", "GetOperation"}:
        return ServiceError(Failure.NO_SUCH_CHANGE, "Cloud DNS no longer knows the change", "notFound")
    if status == HTTPStatus.CONFLICT and action == "CreateZone":
        return ServiceError(Failure.ZONE_TOKEN_USED, "the managed zone was already created", "alreadyExists")
    if change is None:
        return None
    refusals = tuple(_refusal(problem, change, project) for problem in problems)
    return ServiceError(Failure.BATCH_REFUSED, refusals[0].message, problems[0].code, refusals)


def _refusal(problem: Problem, change: Change, project: str) -> Refusal:
    element = _ELEMENT.search(problem.message)
    key = _key(element, change) if element else RecordKey("", "")
    if problem.reason in _STALE:
        message, conflict = _STALE[problem.reason]
        return Refusal(key.name, key.type, Cause.STALE, message, conflict, about_one=True)
    if element is None:
        return Refusal("", "", Cause.OTHER, with_cause("Google rejects the change", (problem,), project))
    cause = Cause.MALFORMED if element["part"] == "additions" else Cause.OTHER  # no edit can mend a deletion
    message = f"{_FIELDS.get(element['field'], 'it')} is not valid ({problem.code})"
    return Refusal(key.name, key.type, cause, message, about_one=True)


def _key(element: re.Match[str], change: Change) -> RecordKey:
    if element["index"] is None:
        return RecordKey(canonical(element["name"]), element["type"])
    sent, index = change.additions if element["part"] == "additions" else change.deletions, int(element["index"])
    return sent[index].key if index < len(sent) else RecordKey("", "")
