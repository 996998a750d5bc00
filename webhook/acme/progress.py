"""Says whether the record of a Challenge is live, and if not, why. Pure."""

from dataclasses import dataclass

from libdnsapi._acme.placement import MAX_TOKENS, ChallengeRecord, PlacedRecord, Unsolvable
from libdnsapi.api.conditions import ConditionType, find_condition, is_current
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.dns._targets import normalized

_IN_PROGRESS = frozenset(
    {
        Reason.RECONCILING,
        Reason.OWNER_STATE_NOT_RESOLVED,
        Reason.PROVIDER_CHANGE_PENDING,
        Reason.PROVIDER_CHANGE_DEFERRED,
    }
)


@dataclass(frozen=True, slots=True)
class Underway:
    """The record is not live yet, and waiting can help."""

    message: str


def expected_at(record: ChallengeRecord | Unsolvable, resolved: str) -> ChallengeRecord | Unsolvable:
    """Return the challenge record if cert-manager looks for it at the same DNS name, or else why it is unsolvable."""
    if isinstance(record, Unsolvable) or normalized(resolved) == record.fqdn:
        return record
    return Unsolvable(
        f"cert-manager looks for the TXT record at {normalized(resolved)}, but the issuer asks for {record.fqdn}. "
        "To delegate by CNAME, the CNAME must exist, and the issuer's solver needs cnameStrategy: Follow "
        "and the CNAME's target in config.recordName. Without delegation, remove both settings."
    )


def obstacle(key: str, place: PlacedRecord, found: RecordSet | None) -> Underway | Unsolvable | None:
    """Return why an ACME token is not live in DNS, or None if it is. `found` is the RecordSet that should have it."""
    fqdn, subject = place.record.fqdn, f"RecordSet {place.key}"
    if found is not None and found.metadata.deleting:
        return Underway(f"The previous token at {fqdn} is still being deleted. See {subject}.")
    tokens = found.spec.txt.values if found and found.spec.txt else ()
    if key not in tokens and len(tokens) >= MAX_TOKENS:
        return Unsolvable(f"{fqdn} already has {MAX_TOKENS} tokens. This one follows when another Challenge ends.")
    if found is None or key not in tokens:
        return Underway(
            f"The token for {fqdn} is not in {subject} yet. "
            "If this lasts, see the Challenge's Events, and check that dnsapi's sources are running."
        )
    return _status_obstacle(found, f"The TXT record {fqdn} in Zone {place.zone.key} is not live. {subject}")


def _status_obstacle(found: RecordSet, subject: str) -> Underway | Unsolvable | None:
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        condition = find_condition(found.status.conditions, type_)
        if condition is None or not is_current(condition, found.metadata.generation):
            return Underway(f"{subject} has no current status yet.")
        if not condition.is_true:
            message = f"{subject} says {condition.reason}: {condition.message}"
            return Underway(message) if condition.reason in _IN_PROGRESS else Unsolvable(message)
    hidden = (one for one in found.status.warnings or () if one.reason == WarningReason.HIDDEN_BY_DELEGATION)
    return next((Unsolvable(f"{subject} says {one.reason}: {one.message}") for one in hidden), None)
