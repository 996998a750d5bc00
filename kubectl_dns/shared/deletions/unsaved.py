"""Warns of waiting deletions that somebody has tried to stop with a misspelt or refused deletion policy."""

from collections.abc import Sequence

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.deletions import keeping
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION


def warning(record_sets: Sequence[RecordSet], zone: Zone, action: str) -> list[str]:
    """Return the lines about RecordSets whose records may be deleted despite an attempt to retain them."""
    unsaved = [claim for claim in keeping.list_waiting(record_sets) if _asks_in_vain(claim, zone)]
    if not unsaved:
        return []
    text = (
        f"Warning: {action} may delete the records of these RecordSets in spite of their deletion policy. A label "
        "or a misspelt key stops no deletion. A misspelt or unpermitted value stops it once core has seen it. "
        "To keep their records, they need "
        f"the annotation {DELETION_POLICY_ANNOTATION}=Retain, and for other namespaces the Zone needs "
        f"{ALLOW_RETAIN_ANNOTATION}=true:"
    )
    return [text, *(f"  {claim.key}" for claim in unsaved)]


def _asks_in_vain(claim: RecordSet, zone: Zone) -> bool:
    policy = claims.deletion_policy(claim)
    if policy == "Retain":
        return not keeping.may_retain(claim, zone)
    return policy not in {"Delete", "Immediate"} or _has_a_near_miss(claim)


def _has_a_near_miss(claim: RecordSet) -> bool:
    """Return True if any annotation or label has the value Retain, which suggests a misplaced deletion policy."""
    values = [*claim.metadata.annotations.values(), *claim.metadata.labels.values()]
    return any(value.lower() == "retain" for value in values)
