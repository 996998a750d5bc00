"""Annotations that people write on objects of ours, and labels to find objects by; part of `docs/reference/api.md`."""

from typing import NamedTuple

from libdnsapi.api import names
from libdnsapi.api.externaldns.names import CONTRIBUTORS_ANNOTATION, ORPHANED_LABEL, PIPELINE_LABEL


class Marking(NamedTuple):
    """On which kinds an annotation or label stands, its value, and what it does."""

    kinds: str
    value: str
    effect: str


ANNOTATIONS: dict[str, Marking] = {
    names.DESCRIPTION_ANNOTATION: Marking("any", "any text", "For people; nobody acts on it."),
    names.RECONCILE_REQUEST_ANNOTATION: Marking(
        "Zone",
        "any, each time another one",
        "The Zone and all its record sets are compared with Route 53 at once, and what was refused is tried again.",
    ),
    names.PAUSED_ANNOTATION: Marking(
        "Zone",
        "`true`, in any case",
        "Route 53 is compared and reported, and nothing is written there until it is removed. `status.paused` says "
        "since when that is in force.",
    ),
    names.CONFIRM_DELETIONS_ANNOTATION: Marking(
        "Zone",
        "the token in `status.heldDeletions`",
        "Confirms exactly the deletions that were held when the token was issued. `kubectl dns confirm` sets it.",
    ),
    names.KEEP_RECORDS_ANNOTATION: Marking(
        "Zone",
        "uids of deleted RecordSets, separated by commas",
        "These RecordSets go, and their records stay at the provider, unmanaged. It needs no `allow-retain`. "
        "`kubectl dns keep` sets it and removes it when they are gone.",
    ),
    names.RECREATE_ZONE_ANNOTATION: Marking(
        "Zone",
        "the token of the condition's message",
        "Has a hosted zone that vanished at Route 53 made anew, with other name servers, and its record sets in it.",
    ),
    names.DELETION_POLICY_ANNOTATION: Marking(
        "RecordSet",
        "`Delete` or `Retain`",
        "Retain: its deletion leaves its record set at the provider, for nobody ([keep records](../how-to/retain.md)). "
        "Delete, as without it: the record set goes. Any other value holds the deletion.",
    ),
    names.ALLOW_RETAIN_ANNOTATION: Marking(
        "Zone",
        "`true`, in any case",
        "RecordSets of other namespaces may leave their record sets behind; those of its own always may.",
    ),
    names.IGNORE_DELEGATIONS_ANNOTATION: Marking(
        "Zone",
        "`true`, in any case",
        "The Zone's deletion does not wait for delegations with `ns.fromZone`. One that stays can be taken over.",
    ),
    names.ALLOW_ADOPTION_ANNOTATION: Marking(
        "Zone",
        "`true`, in any case",
        "RecordSets of other namespaces may take over records with `whenDifferent: Overwrite` or by `marker`, within "
        "the names and types that the Zone allows them. What they have taken over stays theirs without it.",
    ),
    names.PREVIEW_ANNOTATION: Marking(
        "Zone",
        "`true`, in any case",
        "The Zone was made for a pipeline's preview: nothing is written at the provider, not even a tag. The pipeline "
        "removes it at the switch.",
    ),
    names.LIST_MARKERS_ANNOTATION: Marking(
        "Zone",
        'a pipeline\'s `takeOver` as JSON, such as `{"txtOwnerId":"prod"}`',
        "`status.markers` counts this owner's TXT markers of ExternalDNS, and lists the marked records that no "
        "RecordSet asks for. `kubectl dns migrate status` sets and removes it.",
    ),
    names.REMOVE_MARKERS_ANNOTATION: Marking(
        "Zone",
        "as for `list-markers`",
        "This owner's markers are removed at the provider, under the deletion guard. Records and other TXT values "
        "stay. `kubectl dns migrate remove-markers` sets and removes it.",
    ),
    names.RESTORE_ANNOTATION: Marking(
        "ZoneUnit",
        "`adopt-matching`",
        "The ledger's status is lost: record sets that equal their items are ours ([restore](../how-to/restore.md)).",
    ),
}
LABELS: dict[str, Marking] = {
    names.ZONE_UNIT_LABEL: Marking("ZoneUnitSlice", "a name", "The ZoneUnit that the slice belongs to."),
    PIPELINE_LABEL: Marking("RecordSet", "a hash", "The pipeline that made it."),
    ORPHANED_LABEL: Marking("RecordSet", "`true`", "Its pipeline was deleted; it stays until somebody deletes it."),
    CONTRIBUTORS_ANNOTATION: Marking(
        "RecordSet", "a list", "An annotation: the routes, Services and Ingresses that ask for it."
    ),
}
