"""The states of a zone's signing, and what each can wait for."""

from collections.abc import Mapping
from datetime import timedelta
from enum import StrEnum
from typing import NamedTuple

from libdnsapi.api.names import DS_REMOVED_ANNOTATION

SIGNED, UNSIGNED = "Signed", "Unsigned"
"""The values of `spec.dnssec.state`."""
REGISTRY_TTL = timedelta(hours=48)
"""How long a DS counts as cached if its parent is no Zone here."""
UNSEEN_TTL = 48 * 3600
"""The seconds that stand for a TTL which no controller saw. Tests shorten it, so read it through this module."""


class SigningState(StrEnum):
    """The values of `status.dnssec.state`."""

    UNSIGNED = "Unsigned"
    SETTLING = "Settling"
    READY = "Ready"
    LEAVING = "Leaving"
    FAILING = "Failing"
    UNKNOWN = "Unknown"


class StateRow(NamedTuple):
    """What a state means, and when it ends."""

    has_ds: bool | None
    """Whether the parent should have a DS. None: its DS must not change."""
    meaning: str
    ends: str


STATES: Mapping[str, StateRow] = {
    SigningState.UNSIGNED: StateRow(False, "The zone is not signed.", "signing is asked for, or seen"),
    SigningState.SETTLING: StateRow(
        False,
        "The zone is signed, but it is too early for a DS.",
        "the largest TTL that the zone has or recently had has passed, or the parent already has a matching DS",
    ),
    SigningState.READY: StateRow(
        True, "The zone is signed, and its parent may publish the DS.", "Unsigned is asked for, or the CDS says delete"
    ),
    SigningState.LEAVING: StateRow(
        False, "The zone stays signed until no resolver has its DS.", "the parent's DS is gone from all caches"
    ),
    SigningState.FAILING: StateRow(
        None,
        "Signing fails, so resolvers may refuse the zone.",
        "the provider recovers, or Unsigned is asked for; if a key was lost, the key returns or you set `ds-removed`",
    ),
    SigningState.UNKNOWN: StateRow(None, "The signing of the zone cannot be read.", "the provider responds again"),
}


class SigningCause(StrEnum):
    """The values of `status.dnssec.waitsFor.cause`."""

    PROVIDER = "Provider"
    REPAIR = "Repair"
    RESUME = "Resume"
    ROLE = "Role"
    UNSUPPORTED = "Unsupported"
    CACHED_ANSWERS = "CachedAnswers"
    CDS = "CDS"
    PARENT = "Parent"
    PARENT_DS = "ParentDS"
    REMAINING_DS = "RemainingDS"
    REGISTRAR = "Registrar"
    CACHED_DS = "CachedDS"
    REGISTRAR_DS = "RegistrarDS"
    REFUSED_STOP = "RefusedStop"
    LOST_KEY = "LostKey"
    NEW_DS = "NewDS"
    TOGETHER = "Together"
    CACHED_KEYS = "CachedKeys"
    PARENT_ROLLOVER = "ParentRollover"
    REGISTRAR_ROLLOVER = "RegistrarRollover"
    KEY_REMOVAL = "KeyRemoval"


class CauseRow(NamedTuple):
    """The message for a cause. It is a template for `str.format`."""

    message: str
    needs_person: bool = False


_CONFIRM = f"set the annotation {DS_REMOVED_ANNOTATION}={{}}."
CAUSES: Mapping[SigningCause, CauseRow] = {
    SigningCause.PROVIDER: CauseRow("Waiting for the provider. {}"),
    SigningCause.REPAIR: CauseRow("{}", needs_person=True),
    SigningCause.RESUME: CauseRow("The Zone is paused, previewed or being restored.", needs_person=True),
    SigningCause.ROLE: CauseRow("Only the active cluster turns signing on and off; see status.activePassive."),
    SigningCause.UNSUPPORTED: CauseRow("spec.dnssec.state has no effect, because {}. Remove it.", needs_person=True),
    SigningCause.CACHED_ANSWERS: CauseRow("Resolvers may have unsigned answers until {}."),
    SigningCause.CDS: CauseRow("Waiting until the provider offers a DS. A DNS server does so with a CDS record."),
    SigningCause.PARENT: CauseRow("Waiting until the controller of the parent Zone has read the delegation again."),
    SigningCause.PARENT_DS: CauseRow(
        "The parent still has a DS. Delete it, unless its rdata.fromZone names this Zone."
    ),
    SigningCause.REMAINING_DS: CauseRow(
        "The parent's DS has not gone. See the status of its RecordSet, or ask the parent's owner to delete it.",
        needs_person=True,
    ),
    SigningCause.REGISTRAR: CauseRow(
        "Remove any DS at the registrar or the parent. When it is gone, set the annotation "
        f"{DS_REMOVED_ANNOTATION}={{}}. No other value counts. Signing stops 49 hours later.",
        needs_person=True,
    ),
    SigningCause.CACHED_DS: CauseRow("Resolvers may have the removed DS until {}."),
    SigningCause.REGISTRAR_DS: CauseRow(
        "The provider still finds the DS. Remove it at the registrar. Signing stops 49 hours after it is gone.",
        needs_person=True,
    ),
    SigningCause.REFUSED_STOP: CauseRow(
        f"The provider found a DS, or could not check, so the 49 hours begin again. When the DS is gone, {_CONFIRM}",
        needs_person=True,
    ),
    SigningCause.LOST_KEY: CauseRow(
        f"A key is gone. Sign with it again, or remove its DS at the registrar. If that has none, {_CONFIRM}",
        needs_person=True,
    ),
    SigningCause.NEW_DS: CauseRow(
        f"A key is gone. If the registrar has its DS, replace that with status.dnssec.ds now. Then {_CONFIRM}",
        needs_person=True,
    ),
    SigningCause.TOGETHER: CauseRow(
        "Another provider serves the domain without these keys, so the parent must have no DS. Remove any DS before "
        "you stop signing, or set the follower to Standby.",
        needs_person=True,
    ),
    SigningCause.CACHED_KEYS: CauseRow(
        "The retired key stays in the DS, because resolvers may lack the new key until {}."
    ),
    SigningCause.PARENT_ROLLOVER: CauseRow(
        "The parent's DS still has the retired key. Edit it, unless its rdata.fromZone names this Zone."
    ),
    SigningCause.REGISTRAR_ROLLOVER: CauseRow(
        "Replace the DS at the registrar with status.dnssec.ds. Remove the retired key at the provider 49 hours later.",
        needs_person=True,
    ),
    SigningCause.KEY_REMOVAL: CauseRow(
        "No resolver needs the retired key. Remove it at the provider.", needs_person=True
    ),
}
