"""What each reason and warning means for a record. All readers of statuses use this table, through `verdicts.py`.

The health checks for Argo CD and Flux, and Headlamp's table, are generated from it. No row says that something works.
"""

from collections.abc import Mapping
from enum import Enum, StrEnum, auto
from typing import NamedTuple

from libdnsapi.api.reasons import Reason, WarningReason


class Verdict(StrEnum):
    """What every reader says of a RecordSet or a name, from the best to the worst."""

    WORKS = "Works"
    NOT_NEEDED = "NotNeeded"
    """It is left to somebody else, or it only looks at the provider. That is no problem, and no success."""
    ON_ITS_WAY = "OnItsWay"
    CANNOT_TELL = "CannotTell"
    NEEDS_SOMEBODY = "NeedsSomebody"


class ReasonRow(NamedTuple):
    """The meaning of a reason whose condition is not True."""

    verdict: Verdict
    may_pass: bool = False
    """True if the cause can end without an edit of the object, so that tools go on waiting."""
    is_conflict: bool = False


_UNDER_WAY = ReasonRow(Verdict.ON_ITS_WAY, may_pass=True)
_COMPARED = ReasonRow(Verdict.NOT_NEEDED)
_OUTAGE = ReasonRow(Verdict.NEEDS_SOMEBODY, may_pass=True)
_MISSING_OBJECT = _OUTAGE
_CONFLICT = ReasonRow(Verdict.NEEDS_SOMEBODY, is_conflict=True)
_FAULT = ReasonRow(Verdict.NEEDS_SOMEBODY)

REASONS: Mapping[str, ReasonRow] = {
    Reason.RECONCILING: _UNDER_WAY,
    Reason.PROVIDER_CHANGE_PENDING: _UNDER_WAY,
    Reason.PROVIDER_CHANGE_DEFERRED: _UNDER_WAY,
    Reason.WOULD_ADOPT: _COMPARED,
    Reason.WOULD_CORRECT: _COMPARED,
    Reason.WOULD_OVERWRITE: _COMPARED,
    Reason.WOULD_CREATE: _COMPARED,
    Reason.PASSIVE: _COMPARED,
    Reason.RECONCILE_ERROR: _OUTAGE,
    Reason.PROVIDER_UNAVAILABLE: _OUTAGE,
    Reason.PROVIDER_IDENTITY_NOT_READY: _OUTAGE,
    Reason.PROVIDER_CONVERSION_UNAVAILABLE: _OUTAGE,
    Reason.ZONE_NOT_RESOLVED: _MISSING_OBJECT,
    Reason.ZONE_CLASS_NOT_RESOLVED: _MISSING_OBJECT,
    Reason.IDENTITY_NOT_RESOLVED: _MISSING_OBJECT,
    Reason.OWNER_STATE_NOT_RESOLVED: _MISSING_OBJECT,
    Reason.PROVIDER_STORAGE_VERSION_NOT_RESOLVED: _MISSING_OBJECT,
    Reason.RECORD_SET_CONFLICT: _CONFLICT,
    Reason.PROVIDER_CONFLICT: _CONFLICT,
    Reason.EXTERNAL_RESOURCE_MISMATCH: _CONFLICT,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED: _CONFLICT,
    Reason.INVALID_ZONE_CLASS_REF: _FAULT,
    Reason.INVALID_ZONE_REF: _FAULT,
    Reason.NOT_ALLOWED_BY_ZONE_CLASS: _FAULT,
    Reason.NOT_ALLOWED_BY_ZONE: _FAULT,
    Reason.QUOTA_EXCEEDED: _FAULT,
    Reason.ZONE_CLASS_NOT_ACCEPTED: _FAULT,
    Reason.ZONE_NOT_ACCEPTED: _FAULT,
    Reason.INVALID_IDENTITY_REF: _FAULT,
    Reason.INVALID_PROVIDER: _FAULT,
    Reason.INVALID_PARAMETERS: _FAULT,
    Reason.PROVIDER_MISMATCH: _FAULT,
    Reason.INVALID_PROVIDER_PAYLOAD: _FAULT,
    Reason.PROVIDER_CONVERSION_FAILED: _FAULT,
    Reason.INVALID_ADOPTION: _FAULT,
    Reason.MANAGED_RESOURCE_MISMATCH: _FAULT,
    Reason.DENIED_BY_POLICY: _FAULT,
    Reason.EXTERNAL_RESOURCE_NOT_FOUND: _FAULT,
    Reason.PROVIDER_ACCESS_DENIED: _FAULT,
    Reason.PROVIDER_INVALID_REQUEST: _FAULT,
    Reason.INVALID_REGION: _FAULT,
    Reason.INVALID_CREDENTIAL_SOURCE: _FAULT,
    Reason.INVALID_ASSUME_ROLE_CHAIN: _FAULT,
    Reason.CREDENTIAL_UNAVAILABLE: _FAULT,
    Reason.ASSUME_ROLE_FAILED: _FAULT,
    Reason.ACCOUNT_MISMATCH: _FAULT,
}


def find_reason(reason: str) -> ReasonRow:
    """Return the row of a reason. An unknown one needs somebody, and "" stands for a status that has not come yet."""
    return REASONS.get(reason, _FAULT) if reason else _UNDER_WAY


def is_under_way(reason: str) -> bool:
    """Return True if a reason only says that a change has no result yet."""
    return find_reason(reason).verdict is Verdict.ON_ITS_WAY


def needs_somebody(reason: str) -> bool:
    """Return True if a reason is neither progress, nor the result of a mere comparison."""
    return find_reason(reason).verdict is Verdict.NEEDS_SOMEBODY


class Effect(Enum):
    """What a warning of a RecordSet means for its clients."""

    NONE = auto()
    MISLEADS = auto()
    """Resolvers get the record, but it may send clients to the wrong place, or nowhere."""
    HIDES = auto()
    HIDES_IF_PRIVATE = auto()
    """Only private Zones need no delegation."""
    SHARES = auto()
    """The RecordSet has no record, and another one gives its values."""
    WILL_SHARE = auto()


class WarningRow(NamedTuple):
    """The meaning of a warning."""

    effect: Effect
    may_pass: bool = False
    """True if it ends when something missing arrives: a copy, a target, an address, a delegation or a member."""


_REMARK = WarningRow(Effect.NONE)

WARNINGS: Mapping[str, WarningRow] = {
    WarningReason.SAME_VALUES: WarningRow(Effect.SHARES),
    WarningReason.SAME_VALUES_PENDING: WarningRow(Effect.WILL_SHARE, may_pass=True),
    WarningReason.HIDDEN_BY_DELEGATION: WarningRow(Effect.HIDES),
    WarningReason.HIDDEN_BY_CNAME: WarningRow(Effect.HIDES),
    WarningReason.ANSWERS_DIFFER: WarningRow(Effect.HIDES, may_pass=True),
    WarningReason.BELONGS_TO_OTHER_ZONE: WarningRow(Effect.HIDES_IF_PRIVATE),
    WarningReason.DELEGATION_OUTDATED: WarningRow(Effect.MISLEADS),
    WarningReason.DS_MISMATCH: WarningRow(Effect.MISLEADS),
    WarningReason.SHARED_NAME: WarningRow(Effect.MISLEADS),
    WarningReason.OUTDATED: WarningRow(Effect.MISLEADS),
    WarningReason.WRONG_PROXY: WarningRow(Effect.MISLEADS),
    WarningReason.REPEATED_DRIFT: WarningRow(Effect.MISLEADS),
    WarningReason.DANGLING_TARGET: WarningRow(Effect.MISLEADS, may_pass=True),
    WarningReason.ENDS_WILDCARD: WarningRow(Effect.MISLEADS, may_pass=True),
    WarningReason.KEPT_WITHOUT_ADDRESS: WarningRow(Effect.MISLEADS, may_pass=True),
    WarningReason.ONLY_STANDBYS: WarningRow(Effect.MISLEADS, may_pass=True),
    WarningReason.TAKEOVER_PENDING: WarningRow(Effect.NONE, may_pass=True),
    WarningReason.NOT_DELEGATED: WarningRow(Effect.NONE, may_pass=True),
    WarningReason.PAUSED: _REMARK,
    WarningReason.DELETIONS_HELD: _REMARK,
    WarningReason.RESTORE_UNFINISHED: _REMARK,
    WarningReason.WEBHOOK_UNREACHABLE: _REMARK,
    WarningReason.RECORDS_KEPT: _REMARK,
    WarningReason.RECORDS_LEFT_BEHIND: _REMARK,
    WarningReason.RECORD_SETS_MISSING: _REMARK,
    WarningReason.ANNOTATION_WITHOUT_EFFECT: _REMARK,
    WarningReason.LIKELY_MISTAKE: _REMARK,
    WarningReason.NAMES_IN_USE: _REMARK,
    WarningReason.OTHER_CLUSTER_ACTIVE: _REMARK,
    WarningReason.DISPLACED: _REMARK,
    WarningReason.NOT_REBUILDABLE: _REMARK,
    WarningReason.ZONE_EXPIRES: _REMARK,
    WarningReason.INSECURE_DELEGATION: _REMARK,
    WarningReason.UNSIGNED_FOLLOWER: _REMARK,
    WarningReason.SIGNING_STALLED: _REMARK,
    WarningReason.HIDES_RECORD_SETS: _REMARK,
    WarningReason.PARENT_UNANSWERED: _REMARK,
    WarningReason.ALIAS_LEFT_BEHIND: _REMARK,
    WarningReason.NOT_COPIED: _REMARK,
    WarningReason.TTL_ADJUSTED: _REMARK,
}


def misleads(warning: str) -> bool:
    """Return True if resolvers get a record set with this warning, but clients may fail."""
    return WARNINGS.get(warning, _REMARK).effect is Effect.MISLEADS


def hides_record(warning: str, *, in_private_zone: bool) -> bool:
    """Return True if a warning means that resolvers do not see a record set."""
    effect = WARNINGS.get(warning, _REMARK).effect
    return effect is Effect.HIDES or (effect is Effect.HIDES_IF_PRIVATE and in_private_zone)


def is_problem(warning: str, *, in_private_zone: bool = False) -> bool:
    """Return True if a warning means that clients may not get the answer that the RecordSet asks for."""
    return misleads(warning) or hides_record(warning, in_private_zone=in_private_zone)
