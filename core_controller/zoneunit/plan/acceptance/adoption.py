"""What core decides about a claim's `adoption`: who may take over records that differ, and who may be a preview."""

from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused
from libdnsapi.rules.access.permissions import lacks_adoption_permission


def adoption_verdict(snapshot: UnitSnapshot, facts: ClaimFacts, wanted: RecordSetItem) -> Verdict | None:
    """Return why the Zone refuses the adoption that a claim asks for, or None."""
    if is_preview(wanted.adoption) and any(_is_real(place.item) for place in facts.placed):
        message = "spec.adoption.preview cannot be added to a RecordSet that may have a record already. Remove it."
        return refused(Reason.DENIED_BY_POLICY, message)
    if not lacks_permission(snapshot, facts, wanted):
        return None
    if "marker" in (wanted.adoption or {}):
        return refused(
            Reason.NOT_ALLOWED_BY_ZONE,
            f"Zone {snapshot.key} does not let other namespaces take over records with this marker of ExternalDNS. "
            "Its owner can add the pipeline's takeOver, or spec.adoption.marker, to the Zone's annotation "
            f"{ALLOW_MARKER_ADOPTION_ANNOTATION}. Or remove that field and whenDifferent; the owner can then confirm "
            "a takeover with `kubectl dns take-over`.",
        )
    return refused(
        Reason.NOT_ALLOWED_BY_ZONE,
        f"Zone {snapshot.key} does not let RecordSets of other namespaces take over records that differ. Remove "
        "whenDifferent from spec.adoption. The Zone's owner can then confirm a takeover with `kubectl dns take-over`. "
        f'Or the owner permits all of them with the annotation {ALLOW_ADOPTION_ANNOTATION}: "true".',
    )


def lacks_permission(snapshot: UnitSnapshot, facts: ClaimFacts, item: RecordSetItem) -> bool:
    """Return whether an item's adoption needs the permission of the Zone's owner, and does not have it."""
    zone = snapshot.zone
    if zone is None:
        return False
    return lacks_adoption_permission(zone, facts.claim.metadata.namespace, item.adoption)


def as_permitted(snapshot: UnitSnapshot, facts: ClaimFacts, item: RecordSetItem) -> RecordSetItem:
    """Remove `adoption` from an item if the adoption is finished and no longer permitted.

    The claim keeps the record.
    """
    is_over = not is_preview(item.adoption) and any(place.is_marked for place in facts.placed)
    return item.model_copy(update={"adoption": None}) if is_over and lacks_permission(snapshot, facts, item) else item


def _is_real(item: RecordSetItem | None) -> bool:
    return item is not None and not item.is_leaving and not is_preview(item.adoption)
