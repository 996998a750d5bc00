"""RecordSets that wait for a name, and would get it as soon as its owner lets it go."""

from collections import defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.dns.exclusions import dns_excludes

SHOWN = 20


class RecordPlace(NamedTuple):
    """A Zone, and a relative name in it."""

    zone: ObjectKey
    name: str


def refuse(owners: Iterable[RecordSet], listed: Iterable[RecordSet], namespace: str = "") -> None:
    """Raise CommandError if a RecordSet waits for one of these records outside `namespace` (default: the owner's)."""
    waiting = defaultdict[RecordPlace, list[RecordSet]](list)
    for claim in filter(waits, listed):
        waiting[place(claim)].append(claim)

    rivals: set[str] = set()
    for owner in owners:
        rivals.update(str(claim.key) for claim in waiting[place(owner)] if _is_rival(claim, owner, namespace))
    if not rivals:
        return
    named = ", ".join(sorted(rivals)[:SHOWN])
    more = f" and {len(rivals) - SHOWN} more" if len(rivals) > SHOWN else ""
    raise CommandError(
        f"other RecordSets wait for the same name, and could get it: {named}{more}",
        "Nothing was changed. Delete them, or ask their owners to. Then run the command again.",
    )


def place(claim: RecordSet) -> RecordPlace:
    """Return a RecordSet's Zone and its name there."""
    return RecordPlace(claim.zone_key, claim.spec.name)


def waits(claim: RecordSet) -> bool:
    """Return True if a RecordSet asks for a name that it does not have."""
    if claims.has_name(claim) or claims.is_preview(claim) or claim.metadata.deleting:
        return False
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or not accepted.is_false:
        return True
    return accepted.reason == Reason.RECORD_SET_CONFLICT


def _is_rival(claim: RecordSet, owner: RecordSet, namespace: str) -> bool:
    is_meant = claim.metadata.namespace == (namespace or owner.metadata.namespace)
    if is_meant:
        return False
    return claim.spec.type == owner.spec.type or dns_excludes(claim.spec.type, owner.spec.type)
