"""Says whether the record of a Challenge is live, and if not, why. Pure.

The reader of a Challenge can neither edit its RecordSet nor choose its name, so advice for authors does not help.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from libdnsapi.acme.delegation import refusal_code
from libdnsapi.acme.placement import MAX_TOKENS, ChallengeRecord, PlacedRecord, Unsolvable
from libdnsapi.api.advice.reasons import ACTORS, CLASS_OWNER, OPERATOR
from libdnsapi.api.conditions import Condition, ConditionType, find_condition, is_current
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.reason_table import find_reason, is_under_way
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.names import is_subdomain
from libdnsapi.dns.targets import normalized

_ZONE_OWNER = "the Zone's owner"
_WHO = {CLASS_OWNER: "the owner of the Zone's class", OPERATOR: "dnsapi's operator"}
_PUBLIC_RESOLVERS = (
    "If a private zone hides it from cert-manager (split horizon), ask cert-manager's operator for the flags "
    "--dns01-recursive-nameservers, with public resolvers, and --dns01-recursive-nameservers-only."
)


@dataclass(frozen=True, slots=True)
class Underway:
    """The record is not live yet, and waiting can help."""

    message: str


@dataclass(frozen=True, slots=True)
class Rival:
    """Another RecordSet that holds the name of a challenge's record."""

    key: ObjectKey
    type: RecordType
    is_for_challenges: bool


def expected_at(record: ChallengeRecord | Unsolvable, dns_name: str, resolved: str) -> ChallengeRecord | Unsolvable:
    """Return the challenge record if cert-manager looks for it at the same DNS name, or else why it is unsolvable."""
    if isinstance(record, Unsolvable) or normalized(resolved) == record.fqdn:
        return record
    return Unsolvable(
        f"{refusal_code(record, dns_name, resolved)}"
        f"cert-manager looks for the TXT record at {normalized(resolved)}, but the issuer asks for {record.fqdn}. "
        "To delegate by CNAME, the CNAME must exist, and the issuer's solver needs cnameStrategy: Follow "
        "and the CNAME's target in config.recordName. Without delegation, remove both settings."
    )


def other_zone(place: PlacedRecord, resolved_zone: str) -> Unsolvable | None:
    """Return both zones and the remedy if cert-manager's resolvers find the record's name in another zone."""
    seen, domain = normalized(resolved_zone), place.zone.spec.domain_name
    if not resolved_zone or seen == domain:
        return None
    if is_subdomain(seen, domain):
        public = f"If {seen} is delegated in public DNS, the issuer needs a solver with its Zone in config.zoneRef."
    else:
        public = (
            f"If {domain} is not delegated in public DNS, ask the Zone's owner to have its status.nameServers "
            "entered as NS records in the parent zone."
        )
    return Unsolvable(
        f"cert-manager finds {place.record.fqdn} in the zone {seen or '.'}, but the token is in {domain} "
        f"(Zone {place.zone.key}). {public} {_PUBLIC_RESOLVERS}"
    )


def obstacle(
    key: str, place: PlacedRecord, found: RecordSet | None, rivals: Sequence[Rival] = ()
) -> Underway | Unsolvable | None:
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
    return _find_status_obstacle(place, found, rivals)


def copy_obstacle(key: str, place: PlacedRecord, copy: RecordSet | None) -> Underway | Unsolvable | None:
    """Return why an ACME token is not live at a follower, or None if it is."""
    if copy is None or copy.metadata.deleting or copy.spec.txt is None or key not in copy.spec.txt.values:
        return Underway(
            f"The token for {place.record.fqdn} is not yet copied to Zone {place.zone.key}, which resolvers may ask "
            "too. If this lasts, ask that Zone's owner to look at its status.following."
        )
    return _find_status_obstacle(place, copy, ())


def _find_status_obstacle(
    place: PlacedRecord, found: RecordSet, rivals: Sequence[Rival]
) -> Underway | Unsolvable | None:
    """Return why the status of a RecordSet that has the token does not show it live, or None if it does."""
    not_live = f"The TXT record {place.record.fqdn} in Zone {place.zone.key} is not live."
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        condition = find_condition(found.status.conditions, type_)
        if condition is None or not is_current(condition, found.metadata.generation):
            return Underway(f"{not_live} RecordSet {found.key} has no current status yet.")
        if not condition.is_true:
            return _explain_condition(not_live, found, condition, rivals)

    if any(warning.reason == WarningReason.HIDDEN_BY_DELEGATION for warning in found.status.warnings or ()):
        return Unsolvable(
            f"{not_live} {WarningReason.HIDDEN_BY_DELEGATION}: resolvers look for it in another zone, which the "
            f"warning of RecordSet {found.key} names. The issuer needs a solver for that zone: dnsapi's with its Zone "
            "in config.zoneRef, or another one if it has no Zone."
        )
    return None


def _explain_condition(
    not_live: str, found: RecordSet, condition: Condition, rivals: Sequence[Rival]
) -> Underway | Unsolvable:
    """Return what a condition that is not True means for the Challenge. The message begins with `not_live`."""
    quoted = f"RecordSet {found.key} says {condition.reason}: {condition.message}"
    if is_under_way(condition.reason):
        wait = found.status.waits_for
        if wait is not None and wait.cause == WaitCause.WILDCARD:
            return Unsolvable(f"{not_live} {quoted}")
        return Underway(f"{not_live} {quoted}")
    if condition.reason == Reason.RECORD_SET_CONFLICT and rivals:
        return Unsolvable(f"{not_live} {condition.reason}: {_rival_advice(rivals[0])}")
    who = next((_WHO.get(actor) for reason, actor in ACTORS.items() if reason == condition.reason), None)
    message = f"{not_live} If this lasts, show it to {who or _ZONE_OWNER}. {quoted}"
    # A call occupies one of cert-manager's workers, so it does not outwait an outage.
    is_undecided = not condition.is_false and find_reason(condition.reason).may_pass
    return Underway(message) if is_undecided else Unsolvable(message)


def _rival_advice(rival: Rival) -> str:
    if rival.type is RecordType.CNAME:
        return (
            f"RecordSet {rival.key} delegates this name by CNAME. Keep it. The issuer needs a solver with "
            "cnameStrategy: Follow and the CNAME's target in config.recordName."
        )
    if rival.is_for_challenges:
        return (
            f"a Challenge in the namespace {rival.key.namespace} uses this name. This one follows when that one has "
            "ended. If this lasts, ask that team to correct or delete its Certificate."
        )
    return (
        f"RecordSet {rival.key} holds this name, and cannot share it with a Challenge. Ask its owner to delete it "
        "once its values are no longer needed."
    )
