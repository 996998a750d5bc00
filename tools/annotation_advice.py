"""Annotations that people write on objects of ours, and labels to find objects by, for `reference/annotations.md`."""

from typing import NamedTuple

from libdnsapi.api import names
from libdnsapi.api.names import (
    ALLOW_MARKER_ADOPTION_ANNOTATION,
    CHOSEN_DELETIONS_ANNOTATION,
    KEEP_WILDCARDS_ANNOTATION,
    LIST_UNMANAGED_ANNOTATION,
    REMOVE_TOKENS_ANNOTATION,
)
from libdnsapi.api.source_metadata.names import (
    CONTRIBUTORS_ANNOTATION,
    ORPHANED_LABEL,
    PIPELINE_LABEL,
    ZONE_CLASS_ANNOTATION,
)
from libdnsapi.api.status.followers import ALIAS_TYPE_ANNOTATION, COPY_LABEL, ORIGINAL_ANNOTATION, REPLACES_ANNOTATION


class Marking(NamedTuple):
    """On which kinds an annotation or label stands, its value, and what it does."""

    kinds: str
    value: str
    effect: str


ANNOTATIONS: dict[str, Marking] = {
    names.DESCRIPTION_ANNOTATION: Marking("any", "any text", "A note for people. No controller reads it."),
    names.RECONCILE_REQUEST_ANNOTATION: Marking(
        "Zone",
        "any new value",
        "Checks the Zone and all its record sets for drift now, and retries refused changes.",
    ),
    names.PAUSED_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "Stops all writes to the provider until you remove it. The controller still reports drift. "
        "`status.paused` says when the pause began.",
    ),
    names.CONFIRM_DELETIONS_ANNOTATION: Marking(
        "Zone",
        "the confirmation code in `status.heldDeletions.token`",
        "Confirms exactly the deletions that were held when the code was issued. `kubectl dns confirm` sets it.",
    ),
    CHOSEN_DELETIONS_ANNOTATION: Marking(
        "Zone",
        "times, each with the ids of confirmed and of released deletions",
        "Confirms some deletions, and lets others leave a hold with a new delay. It has no effect on later deletions. "
        "`kubectl dns confirm` sets it for `--only` and `--release-rest`.",
    ),
    names.END_DELAY_ANNOTATION: Marking(
        "Zone",
        "`status.waitingDeletions.newestSince`, or `NAME=TIME`, separated by commas",
        "Ends the delay of the deletions that waited at that time, never of later ones. `kubectl dns confirm` sets it.",
    ),
    names.KEEP_RECORDS_ANNOTATION: Marking(
        "Zone",
        "uids of deleted RecordSets, and a time or ids of deletions, separated by commas",
        "These RecordSets are deleted, and their records stay at the provider. It needs no `allow-retain`. "
        "The time keeps the records that began to wait until then. Each record is reserved for its namespace, unless "
        "the Zone is being deleted. "
        "`kubectl dns keep` sets it and removes it when they are gone.",
    ),
    names.RECREATE_ZONE_ANNOTATION: Marking(
        "Zone",
        "the confirmation code in the condition's message",
        "Recreates a zone that was deleted at the provider, with its record sets. It gets other name servers.",
    ),
    names.DELETION_POLICY_ANNOTATION: Marking(
        "RecordSet",
        "`Delete`, `Retain` or `Immediate`",
        "With Retain, the record stays at the provider after a deletion "
        "([keep records](../how-to/deletions.md#keep-a-record)). "
        "With Delete, the default, it is deleted. Immediate also skips the delay of a protected Zone. "
        "Any other value holds a deletion that is not sent yet. Admission refuses the annotation on our other kinds, "
        "and an Ingress or other source object gets a Warning.",
    ),
    REPLACES_ANNOTATION: Marking(
        "RecordSet",
        "the confirmation code from the warning `NotCopied`",
        "The [override](../how-to/followers.md#overrides) of a record that cannot be copied counts as equal, "
        "until that record gets other targets.",
    ),
    ALIAS_TYPE_ANNOTATION: Marking("RecordSet", "`A`, `AAAA`", "Core sets it on a CNAME that is the copy of an alias."),
    ORIGINAL_ANNOTATION: Marking(
        "RecordSet",
        "namespace/name",
        "Core sets it on a follower's copy. Edit the RecordSet that it names, because core undoes edits of the copy.",
    ),
    names.MOVE_TO_ANNOTATION: Marking(
        "RecordSet",
        "a namespace",
        "With Retain: the RecordSet of the same name there gets the record before any other, if it exists at the "
        "deletion. It needs `adoption`, but `allow-adoption` only in a shared zone. `kubectl dns move` sets it.",
    ),
    names.RELEASED_ANNOTATION: Marking(
        "RecordSet",
        "its uid",
        "Core sets it before it stops managing a retained record. From then on, the RecordSet's deletion completes "
        "even if you remove `Retain`.",
    ),
    names.ALLOW_RETAIN_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "RecordSets of other namespaces may retain their records. Those of the Zone's namespace always may.",
    ),
    KEEP_WILDCARDS_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "No effect. Hosts below a wildcard record always keep their answers during an ACME challenge.",
    ),
    LIST_UNMANAGED_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "The records that no RecordSet owns are stored in the Zone's namespace, for `kubectl dns`. `init` and "
        "managed pipelines set it on new Zones.",
    ),
    REMOVE_TOKENS_ANNOTATION: Marking(
        "Zone",
        "codes from Challenges or `kubectl dns check`, separated by commas",
        "A waiting Challenge replaces exactly these left-over ACME tokens.",
    ),
    names.IGNORE_DELEGATIONS_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "The Zone's deletion does not wait for delegations with `ns.fromZone`. Others can take over a remaining one. "
        "On a follower or its leader, it also ends Leaving at once, and removes the servers of missing followers.",
    ),
    names.DS_REMOVED_ANNOTATION: Marking(
        "Zone",
        "the confirmation code in `status.dnssec.message`",
        "Confirms that the registrar no longer has the old DS. With `state: Unsigned`, signing stops 49 hours later. "
        "After a lost key, it ends `Failing`.",
    ),
    names.ALLOW_ADOPTION_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "RecordSets of other namespaces may adopt and overwrite unmanaged records, within the names and types that "
        "the Zone allows them. They keep adopted records after you remove it.",
    ),
    ALLOW_MARKER_ADOPTION_ANNOTATION: Marking(
        "Zone",
        'a pipeline\'s `takeOver` as JSON, such as `{"txtOwnerId":"prod"}`, or a list of them',
        "Like `allow-adoption`, but only for RecordSets whose `adoption.marker` has exactly these settings. So only "
        "the records that this ExternalDNS has marked are taken over, and a deleted record's markers go with it. A "
        "pipeline sets and removes it on its own Zones.",
    ),
    names.CONFIRM_ADOPTIONS_ANNOTATION: Marking(
        "Zone",
        "confirmation codes from the ledger's status fields `adoptable`, separated by commas",
        "The record sets or the zone that these codes describe are taken over, if they are still the same. "
        "`kubectl dns take-over` sets and removes it.",
    ),
    names.PREVIEW_ANNOTATION: Marking(
        "Zone",
        "`true`",
        "The Zone was made for a pipeline's preview: nothing is written at the provider, not even a tag. The pipeline "
        "removes it at the switch.",
    ),
    names.LIST_MARKERS_ANNOTATION: Marking(
        "Zone",
        'a pipeline\'s `takeOver` as JSON, such as `{"txtOwnerId":"prod"}`',
        "`status.markers` counts the TXT markers with this owner id of ExternalDNS, and lists the marked records that "
        "no RecordSet asks for. `kubectl dns migrate status` sets and removes it.",
    ),
    names.REMOVE_MARKERS_ANNOTATION: Marking(
        "Zone",
        "as for `list-markers`",
        "The markers with this owner id are removed at the provider, under the deletion guard. Records and other TXT "
        "values stay. `kubectl dns migrate remove-markers` sets and removes it.",
    ),
    names.RESTORE_ANNOTATION: Marking(
        "ZoneUnit",
        "`adopt-matching`, `review`",
        "`adopt-matching` adopts the records that match the ledger, once. With `review`, nothing is written at the "
        "provider ([restore](../how-to/restore.md)).",
    ),
    names.RESTORED_ANNOTATION: Marking(
        "ZoneUnit, ZoneUnitSlice",
        "any",
        "The object comes from a backup. Core marks its items as restored, and replaces the value by the object's uid.",
    ),
}
LABELS: dict[str, Marking] = {
    COPY_LABEL: Marking("RecordSet", "a name", "Core made it as a copy in this follower. It outlasts `spec.follows`."),
    names.ZONE_UNIT_LABEL: Marking("ZoneUnitSlice", "a name", "The ZoneUnit that the slice belongs to."),
    PIPELINE_LABEL: Marking("RecordSet", "a hash", "The pipeline that made it."),
    ORPHANED_LABEL: Marking("RecordSet", "`true`", "Its pipeline was deleted; no other has inherited it."),
    ZONE_CLASS_ANNOTATION: Marking(
        "ClusterDNSProvider",
        "a ZoneClass",
        "An annotation from `init`. It can change only to the class of the pipeline's stored Zone.",
    ),
    CONTRIBUTORS_ANNOTATION: Marking(
        "RecordSet", "a list", "An annotation: the routes, Services and Ingresses that ask for it."
    ),
}
