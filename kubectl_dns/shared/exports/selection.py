"""Which RecordSets belong in a backup."""

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects import claims, followers, origins
from kubectl_dns.objects.claims import Document
from libdnsapi.api._acme import is_wildcard_copy
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import summarise

_NOT_OURS = {Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_MISMATCH, Reason.EXTERNAL_RESOURCE_NOT_MARKED}
"""Reasons that mean that the provider has somebody else's record at this name."""
_NEVER_MADE = {Reason.PROVIDER_INVALID_REQUEST, Reason.INVALID_ADOPTION}
"""After an edit, these reasons leave the earlier record in place. In the first generation, there is none."""


def unwanted(claim: Document) -> str:
    """Return why a restore must not create a RecordSet, or "". A refused one could take a name before its owner."""
    if "deletionTimestamp" in claim["metadata"]:
        return "it is being deleted"
    if claims.is_preview(claim):
        return "it is a preview"
    if is_wildcard_copy(claim["metadata"].get("labels") or {}):
        return "it is the copy of a wildcard for a Challenge"
    if claims.has_tokens(claim):
        return "it has the tokens of a Challenge"
    accepted = conditions(claim).get(ConditionType.ACCEPTED, {})
    is_refused = accepted.get("status") == ConditionStatus.FALSE and not claims.has_name(claim)
    return f"the Zone refuses it ({accepted['reason']})" if is_refused else ""


def unpublished(claim: Document) -> str:
    """Return why DNS does not have a RecordSet's record, or "".

    One whose change is pending, or whose provider does not answer, counts as published: an outage must not empty a
    backup.
    """
    if reason := unwanted(claim):
        return reason
    if not claims.has_name(claim):
        return "the Zone has not accepted it"
    reason = summarise(claim).reason
    is_new = claim["metadata"].get("generation", 1) == 1
    return f"it is not published ({reason})" if reason in _NOT_OURS or (is_new and reason in _NEVER_MADE) else ""


def explain_uneditable(claim: Document) -> str:
    """Return why a table cannot change a RecordSet, or ""."""
    if origins.is_of_source(claim):
        return "a pipeline writes it; edit its source object"
    if followers.original(claim):
        return "it is a copy; edit its original"
    return "it follows a child Zone; manifests keep fromZone" if claims.child_of(claim["spec"], "") else ""


def explain_missing_row(claim: Document) -> str:
    """Return why an exported table lacks a RecordSet, or ""."""
    return unpublished(claim) or explain_uneditable(claim)


def spell_version(claim: Document) -> str:
    """Return the cell by which an import knows whether a RecordSet has changed since the export."""
    return f"{claim['metadata']['name']} ({claim['metadata'].get('generation', 1)})"
