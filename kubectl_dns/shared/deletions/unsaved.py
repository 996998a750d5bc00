"""Warns of waiting deletions that somebody has tried to stop with a misspelt or refused deletion policy."""

from collections.abc import Sequence

from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.deletions import keeping as selection
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION


def warning(record_sets: Sequence[Document], zone: Document, action: str) -> list[str]:
    """Return the lines about RecordSets whose records may be deleted despite an attempt to retain them."""
    unsaved = [one for one in selection.waiting(record_sets) if _asks_in_vain(one, zone)]
    text = (
        f"Warning: {action} may delete the records of these RecordSets in spite of their deletion policy. A label "
        "or a misspelt key stops no deletion. A misspelt or unpermitted value stops it once core (0.4.0 or "
        "later) has seen it. To keep their records, they need "
        f"the annotation {DELETION_POLICY_ANNOTATION}=Retain, and for other namespaces the Zone needs "
        f"{ALLOW_RETAIN_ANNOTATION}=true:"
    )
    return [text, *(f"  {'/'.join(claims.key_of(one))}" for one in unsaved)] if unsaved else []


def _asks_in_vain(claim: Document, zone: Document) -> bool:
    policy = claims.deletion_policy(claim)
    if policy == "Retain":
        return not selection.may_retain(claim, zone)
    return policy not in {"Delete", "Immediate"} or _has_a_near_miss(claim)


def _has_a_near_miss(claim: Document) -> bool:
    """Return True if any annotation or label has the value Retain, which suggests a misplaced deletion policy."""
    values = (value for part in ("annotations", "labels") for value in (claim["metadata"].get(part) or {}).values())
    return any(value.lower() == "retain" for value in values)
