"""Which RecordSets belong in a backup."""

from kubectl_dns.objects import claims, origins
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.names import is_wildcard_copy
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import summarise

_NOT_OURS = {Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_MISMATCH, Reason.EXTERNAL_RESOURCE_NOT_MARKED}
"""Reasons that mean that the provider has somebody else's record at this name."""
_NEVER_MADE = {Reason.PROVIDER_INVALID_REQUEST, Reason.INVALID_ADOPTION}
"""After an edit, these reasons leave the earlier record in place. In the first generation, there is none."""


def unwanted(claim: RecordSet) -> str:
    """Return why a restore must not create a RecordSet, or "". A refused one could take a name before its owner."""
    if claim.metadata.deleting:
        return "it is being deleted"
    if claims.is_preview(claim):
        return "it is a preview"
    if is_wildcard_copy(claim.metadata.labels):
        return "it is the copy of a wildcard for a Challenge"
    if claims.has_tokens(claim):
        return "it has the tokens of a Challenge"
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    if accepted is not None and accepted.is_false and not claims.has_name(claim):
        return f"the Zone refuses it ({accepted.reason})"
    return ""


def unpublished(claim: RecordSet) -> str:
    """Return why DNS does not have a RecordSet's record, or "".

    One whose change is pending, or whose provider does not answer, counts as published: an outage must not empty a
    backup.
    """
    if reason := unwanted(claim):
        return reason
    if not claims.has_name(claim):
        return "the Zone has not accepted it"
    reason = summarise(claim.document).reason
    was_never_made = claim.metadata.generation <= 1 and reason in _NEVER_MADE
    if reason in _NOT_OURS or was_never_made:
        return f"it is not published ({reason})"
    return ""


def explain_uneditable(claim: RecordSet) -> str:
    """Return why a table cannot change a RecordSet, or ""."""
    if origins.is_of_source(claim):
        return "a pipeline writes it; edit its source object"
    if claim.original_key is not None:
        return "it is a copy; edit its original"
    if claim.child_key is not None:
        return "it follows a child Zone; manifests keep fromZone"
    return ""


def explain_missing_row(claim: RecordSet) -> str:
    """Return why an exported table lacks a RecordSet, or ""."""
    return unpublished(claim) or explain_uneditable(claim)


def spell_version(claim: RecordSet) -> str:
    """Return the cell by which an import knows whether a RecordSet has changed since the export."""
    return f"{claim.metadata.name} ({claim.metadata.generation or 1})"
