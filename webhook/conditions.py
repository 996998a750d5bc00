"""The `matchConditions` that decide which requests do not reach the webhook. Pure.

The API server evaluates them itself. The skipped requests therefore work even if the webhook, its Service or its
certificate is missing. In particular, finalizers can always be removed.
"""

from collections.abc import Sequence

import orjson

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.source_metadata.names import MANAGED_BY

_ON_STATUS = "(has(request.subResource) && request.subResource == 'status')"
_DRY_RUN = "(has(request.dryRun) && request.dryRun)"
_NO_UPDATE = "request.operation != 'UPDATE'"
_SPEC_CHANGES = "(has(object.spec) != has(oldObject.spec) || (has(object.spec) && object.spec != oldObject.spec))"
_ANNOTATIONS_CHANGE = (
    "(has(object.metadata.annotations) != has(oldObject.metadata.annotations)"
    " || (has(object.metadata.annotations) && object.metadata.annotations != oldObject.metadata.annotations))"
)
_LABELS_CHANGE = _ANNOTATIONS_CHANGE.replace("annotations", "labels")
_FINALIZERS_STAY = (
    "(has(object.metadata.finalizers) && has(oldObject.metadata.finalizers)"
    " && object.metadata.finalizers == oldObject.metadata.finalizers)"
)

NOT_LEAVING: JsonObject = {
    "name": "not-being-deleted",
    "expression": f"{_NO_UPDATE} || !has(object.metadata.deletionTimestamp)",
}
FIRST_DELETION: JsonObject = {"name": "first-deletion", "expression": "!has(oldObject.metadata.deletionTimestamp)"}
"""A condition that skips repeated deletions. Kubernetes repeats them in a terminating namespace."""
SPEC_CHANGES: JsonObject = {
    "name": "spec-or-status-changes",
    "expression": f"{_NO_UPDATE} || {_ON_STATUS} || {_SPEC_CHANGES}",
}
LEDGER_CHANGES: JsonObject = {
    "name": "spec-annotations-or-status-change",
    "expression": f"{_NO_UPDATE} || {_ON_STATUS} || {_SPEC_CHANGES} || {_ANNOTATIONS_CHANGE}",
}
EDITED_OR_APPLIED_LATE: JsonObject = {
    "name": "edited-or-applied-while-deleted",
    "expression": f"{_NO_UPDATE} || (has(object.metadata.deletionTimestamp)"
    f" ? {_FINALIZERS_STAY} : ({_SPEC_CHANGES} || {_ANNOTATIONS_CHANGE} || {_LABELS_CHANGE}))",
}
NOT_WITH_NAMESPACE: JsonObject = {
    "name": "not-with-its-namespace",
    "expression": "!(request.userInfo.username in "
    "['system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager'])",
}
"""A match condition that skips the webhook when Kubernetes deletes an object together with its namespace."""
FOR_CLUSTER_ISSUER: JsonObject = {
    "name": "for-a-cluster-issuer",
    "expression": "has(object.spec.issuerRef.kind) && object.spec.issuerRef.kind == 'ClusterIssuer'",
}
NO_REPORT_OF_AN_OUTAGE: JsonObject = {
    "name": "no-report-of-an-outage",
    "expression": f"!({_ON_STATUS} && has(object.status) && has(object.status.conditions)"
    f" && object.status.conditions.exists(c, has(c.reason) && c.reason == '{WarningReason.WEBHOOK_UNREACHABLE}'))",
}
"""A condition that skips the status in which a pipeline says that the webhook cannot be called."""
NOT_BY_SOURCES: JsonObject = {
    "name": "not-by-the-sources",
    "expression": f"!has(request.options.fieldManager) || request.options.fieldManager != '{MANAGED_BY}'",
}
"""A condition that skips the requests of the sources controller, which reads no warnings.

Any client can use the same field manager, so this must never skip a log line, or a refusal that protects others.
"""


def not_by_controllers(accounts: Sequence[str], *, sees_dry_runs: bool = False) -> list[JsonObject]:
    """Skip requests of these users. Without users, there is no condition."""
    if not accounts:
        return []
    names = orjson.dumps(list(accounts)).decode().replace('"', "'")
    or_dry_run = f" || {_DRY_RUN}" if sees_dry_runs else ""
    return [{"name": "not-by-our-controllers", "expression": f"!(request.userInfo.username in {names}){or_dry_run}"}]


def conditions_for_object(accounts: Sequence[str], *, sees_dry_runs: bool = False) -> list[JsonObject]:
    """Skip our controllers, objects that are being deleted, and updates that change neither spec nor status.

    With `sees_dry_runs`, the dry runs of our controllers reach the webhook. That is how core finds an outage.
    """
    return [*not_by_controllers(accounts, sees_dry_runs=sees_dry_runs), NOT_LEAVING, SPEC_CHANGES]


def conditions_for_warning(accounts: Sequence[str]) -> list[JsonObject]:
    """Skip our controllers, and updates that change none of spec, annotations and labels.

    Of an object that is being deleted, skip only changes of finalizers: a revert often applies it unchanged.
    """
    return [*not_by_controllers(accounts), EDITED_OR_APPLIED_LATE]


def conditions_for_ledger(accounts: Sequence[str]) -> list[JsonObject]:
    """Skip our controllers, and updates that change none of spec, annotations and status."""
    return [*not_by_controllers(accounts), LEDGER_CHANGES]


def conditions_for_deletion(accounts: Sequence[str]) -> list[JsonObject]:
    """Skip our controllers. On a DELETE `object` is null, so the conditions for updates do not apply."""
    return [*not_by_controllers(accounts)]
