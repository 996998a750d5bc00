"""Decides whether a zone can be managed: a list of small checks of its class, identity and payloads, in order."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum
from hashlib import sha256

from libdnsapi.api.conditions import ConditionType, Verdict, find_condition, is_current
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import RESERVED_TAG_KEYS
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import accepted, refused, undecided, unprogrammed
from libdnsapi.engine.adapter import Dialect, InvalidPayloadError, ZonePolicy
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import ACCOUNT_FORM
from libdnsapi.rules.access.permissions import find_domain_refusal


class Extent(IntEnum):
    """Which operations are allowed for a zone."""

    NOTHING = 0
    """The provider cannot be asked."""
    CLEANUP = 1
    """Only deletions are carried out."""
    FULL = 2


@dataclass(frozen=True, slots=True)
class Acceptance:
    """The zone's Accepted condition and what may be done for it.

    `programmed` is set if the identity is not ready. It is then the Programmed condition of the zone and all its
    records.
    """

    accepted: Verdict
    service: Extent
    programmed: Verdict | None = None


ACCOUNT_DIGITS = 8
AcceptanceCheck = Callable[[ZoneSnapshot], Acceptance | None]


def accept(snapshot: ZoneSnapshot) -> Acceptance:
    """Decide whether the zone is accepted. Return the result of the first check that fails, or full acceptance."""
    for check in _CHECKS:
        objection = check(snapshot)
        if objection is not None:
            return objection
    message = f"Accepted by ZoneClass {snapshot.unit.spec.zone.zone_class_ref.key}."
    return Acceptance(accepted(message), Extent.FULL)


def in_scope(snapshot: ZoneSnapshot) -> bool:
    """Return True if this controller manages the unit.

    The class decides. If it no longer exists, our earlier work on the unit decides.
    """
    zone_class = snapshot.zone_class
    if zone_class is not None:
        named = zone_class.spec.controller_name == snapshot.settings.controller_name
        return named and zone_class.spec.provider.name == snapshot.settings.provider_name
    ours = snapshot.unit.spec.provider.name == snapshot.settings.provider_name
    return ours and (
        snapshot.state.has_external or any(ledger_object.held for ledger_object in snapshot.objects.values())
    )


def _unknown(reason: Reason, message: str) -> Acceptance:
    return Acceptance(undecided(reason, message), Extent.NOTHING)


def _denied(reason: Reason, message: str, service: Extent = Extent.CLEANUP) -> Acceptance:
    return Acceptance(refused(reason, message), service)


def _class_exists(snapshot: ZoneSnapshot) -> Acceptance | None:
    if snapshot.zone_class is not None:
        return None
    message = f"ZoneClass {snapshot.unit.spec.zone.zone_class_ref.key} does not exist; create it again to continue."
    return _unknown(Reason.ZONE_CLASS_NOT_RESOLVED, message)


def _identity_resolves(snapshot: ZoneSnapshot) -> Acceptance | None:
    identity = snapshot.identity
    named = f"{snapshot.identity_kind} {_identity_key(snapshot)}"
    if identity is None:
        return _unknown(Reason.IDENTITY_NOT_RESOLVED, f"{named} does not exist.")
    if snapshot.unserved:
        return _denied(Reason.INVALID_IDENTITY_REF, f"{named} {snapshot.unserved}.", Extent.NOTHING)
    condition = find_condition(identity.status.conditions, ConditionType.ACCEPTED)
    if condition is None or not is_current(condition, identity.metadata.generation):
        return _unknown(Reason.IDENTITY_NOT_RESOLVED, f"{named} was not checked yet.")
    if condition.is_false:
        return _denied(
            Reason.INVALID_IDENTITY_REF,
            f"{named} is not accepted; see its status.",
            Extent.NOTHING,
        )
    if not condition.is_true:
        return _unknown(Reason.IDENTITY_NOT_RESOLVED, f"{named} is not accepted yet; see its status.")
    return None


def _account_is_the_same(snapshot: ZoneSnapshot) -> Acceptance | None:
    """Refuse the zone if its identity now belongs to another account than the zone does.

    In that account the zone would seem to be missing, and the records would be given up.
    """
    if not snapshot.state.account or snapshot.state.account == own_account(snapshot):
        return None
    account = snapshot.dialect.words.account
    message = (
        f"{snapshot.identity_kind} {_identity_key(snapshot)} names another {account} than this Zone was created with. "
        f"Records stay, but nothing is changed. Go back to the earlier {account}, or move the domain to a new Zone."
    )
    return _denied(Reason.INVALID_IDENTITY_REF, message, Extent.NOTHING)


def own_account(snapshot: ZoneSnapshot) -> str:
    """Return the digest of the identity's account for the unit's state, or "" without an identity."""
    identity = snapshot.identity
    return account_digest(snapshot.unit.key, identity.account) if identity is not None else ""


def account_digest(unit: ObjectKey, account_id: str) -> str:
    """Return a digest that identifies an account in the unit's state.

    It does not depend on the unit's uid, because a restored unit has a new one. If you change the calculation, change
    ACCOUNT_FORM too. Otherwise every zone seems to belong to another account.
    """
    return ACCOUNT_FORM + sha256(f"account {unit} {account_id}".encode()).hexdigest()[:ACCOUNT_DIGITS]


def _identity_key(snapshot: ZoneSnapshot) -> ObjectKey:
    """Return the identity that the class names. Call this only after `_class_exists` has passed."""
    zone_class = snapshot.zone_class
    return zone_class.identity_key if zone_class is not None else ObjectKey("", "")


def _parameters_fit(snapshot: ZoneSnapshot) -> Acceptance | None:
    parameters = snapshot.parameters
    if not isinstance(parameters, Verdict):
        return None
    return Acceptance(parameters, Extent.NOTHING)


def _identity_is_ready(snapshot: ZoneSnapshot) -> Acceptance | None:
    identity = snapshot.identity
    ready = find_condition(identity.status.conditions, ConditionType.READY) if identity else None
    if identity and ready and is_current(ready, identity.metadata.generation) and ready.is_true:
        return None
    waits = f"Waiting for {snapshot.identity_kind} {_identity_key(snapshot)} to become ready; see its status."
    programmed = unprogrammed(Reason.PROVIDER_IDENTITY_NOT_READY, waits)
    message = f"Accepted by ZoneClass {snapshot.unit.spec.zone.zone_class_ref.key}."
    service = Extent.CLEANUP if _outlives_secret(snapshot) else Extent.NOTHING
    return Acceptance(accepted(message), service, programmed)


def _outlives_secret(snapshot: ZoneSnapshot) -> bool:
    """Return True if a unit can be cleaned up with the last usable keys although its Secret no longer exists.

    When a namespace is deleted, its Secret may disappear first. If the keys are unknown, the service reports how to
    clean up by hand.
    """
    identity = snapshot.identity
    if identity is None or not identity.secret_name or not snapshot.is_ending:
        return False
    ready = find_condition(identity.status.conditions, ConditionType.READY)
    return ready is not None and ready.reason == Reason.CREDENTIAL_UNAVAILABLE


def _class_allows(snapshot: ZoneSnapshot) -> Acceptance | None:
    zone_class, unit = snapshot.zone_class, snapshot.unit
    if zone_class is None or (
        zone_class.allows_namespace(unit.metadata.namespace, snapshot.namespace_labels)
        and find_domain_refusal(zone_class, unit.spec.zone.domain_name) is None
    ):
        return None
    message = f"ZoneClass {zone_class.key} does not allow this zone; existing records stay unchanged."
    return _denied(Reason.NOT_ALLOWED_BY_ZONE_CLASS, message)


def _private_class_is_limited(snapshot: ZoneSnapshot) -> Acceptance | None:
    """Refuse the zone if its private ZoneClass lets other namespaces override any domain in the class's networks."""
    zone_class = snapshot.zone_class
    if zone_class is None or not snapshot.wants_private:
        return None
    allowed = zone_class.spec.allowed_zones
    if allowed.domain_names is not None or allowed.namespaces.from_ in (None, "Same"):
        return None
    message = f"ZoneClass {zone_class.key} is private and open to other namespaces: it needs allowedZones.domainNames."
    return _denied(Reason.ZONE_CLASS_NOT_ACCEPTED, message)


def _tags_are_free(snapshot: ZoneSnapshot) -> Acceptance | None:
    parameters = snapshot.parameters
    if not isinstance(parameters, ZonePolicy):
        return None
    reserved = sorted(RESERVED_TAG_KEYS & parameters.tags.keys())
    if not reserved:
        return None
    return _denied(Reason.DENIED_BY_POLICY, f"The ZoneClass uses reserved tag keys: {', '.join(reserved)}.")


def _adoption_fits(snapshot: ZoneSnapshot) -> Acceptance | None:
    payload = snapshot.unit.spec.zone.adoption
    try:
        if payload is not None:
            snapshot.dialect.adopted_zone(payload)
    except InvalidPayloadError as error:
        return _denied(Reason.INVALID_ADOPTION, f"adoption does not fit the Provider's schema: {error}.")
    return None


def adopted_zone_id(payload: JsonObject | None, dialect: Dialect) -> str:
    """Return the id of the zone to adopt. Empty without an adoption, and for a payload that does not fit."""
    try:
        return "" if payload is None else dialect.adopted_zone(payload)
    except InvalidPayloadError:
        return ""


def _can_be_cleaned_up(snapshot: ZoneSnapshot) -> Acceptance | None:
    """Refuse a ledger that was deleted before it got our finalizer. Nothing would wait for its cleanup."""
    if not snapshot.unit.metadata.deleting or snapshot.state.has_external or snapshot.objects[snapshot.unit.key].held:
        return None
    message = "The ledger was deleted before anything was published. Delete the RecordSets, and create the Zone again."
    return _denied(Reason.DENIED_BY_POLICY, message)


_CHECKS: tuple[AcceptanceCheck, ...] = (
    _class_exists,
    _identity_resolves,
    _account_is_the_same,
    _parameters_fit,
    _identity_is_ready,
    _class_allows,
    _private_class_is_limited,
    _tags_are_free,
    _adoption_fits,
    _can_be_cleaned_up,
)
