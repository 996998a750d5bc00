"""Reasons of pipelines and of Events: what each means and what a person does; part of `docs/reference/conditions.md`.

An Event about a changed condition has the condition's reason, which is not repeated here.
"""

from libdnsapi.api.advice.reasons import NOTHING, Advice
from libdnsapi.api.reasons import WarningReason

_REPAIR_WEBHOOK = "The cluster's administrator repairs the webhook, and sees the error with `kubectl dns check`."

PIPELINES: dict[str, Advice] = {
    "ProviderInitialized": Advice("The pipeline publishes into at least one Zone.", NOTHING),
    "InvalidSpec": Advice("The pipeline's spec is not valid.", "Correct what the message names."),
    "AuthFailed": Advice("The credentials of its Zones do not work.", "Read the condition Ready of the identity."),
    "WebhookUnreachable": Advice(
        "The API server cannot call a webhook, so the pipeline's changes and deletions wait.", _REPAIR_WEBHOOK
    ),
    "ZoneNotFound": Advice(
        "The pipeline has no Zone, or a Zone with a problem.",
        "Correct `spec.zones` or `spec.domainFilter`, or read the conditions of the Zone that the message names.",
    ),
}
"""Reasons of the condition Ready of DNSProvider and ClusterDNSProvider."""

WARNINGS: dict[str, Advice] = {
    WarningReason.PAUSED: Advice(
        "The Zone is paused. Its changes are not sent.",
        "To continue, remove the annotation `dns.appthrust.io/paused`.",
    ),
    WarningReason.DELETIONS_HELD: Advice(
        "Deletions wait for confirmation: they are unusually many, follow a restore, the Zone's namespace is being "
        "deleted, or another cluster is active.",
        "To delete the records, run `kubectl dns confirm`. To keep them, run `kubectl dns keep`.",
    ),
    WarningReason.RESTORE_UNFINISHED: Advice(
        "The ledger comes from a backup, and changes wait for the operator.",
        "Apply today's manifests, then run `kubectl dns restore`.",
    ),
    WarningReason.WEBHOOK_UNREACHABLE: Advice(
        "The API server cannot call the webhook, so no RecordSet can be created or edited. Delayed deletions and those "
        "of the sources wait.",
        _REPAIR_WEBHOOK,
    ),
    WarningReason.RECORDS_LEFT_BEHIND: Advice(
        "Records of deleted namespaces are still published. Either their pipeline cannot be found, or they fill the "
        "quota for disposable namespaces.",
        "Delete them with `kubectl dns confirm ZONE --only NAMESPACE`.",
    ),
    WarningReason.RECORDS_KEPT: Advice(
        "`kubectl dns keep` has reserved records for their namespaces. They are not repaired.",
        "Apply their manifests again.",
    ),
    WarningReason.TAKEOVER_PENDING: Advice(
        "The RecordSet conflicts only with records whose RecordSets were deleted in a protected Zone.",
        "Wait. If the Zone holds its deletions, its owner must confirm them.",
    ),
    WarningReason.SAME_VALUES: Advice(
        "Another record gives the same values: that of the name's owner, an unmanaged one, or a managed wildcard for "
        "a host that the Zone refuses. In a private Zone and for a proxied record, only RecordSets in the namespace "
        "of the other RecordSet or of the Zone get this warning.",
        "Nothing. If the Zone allows it the name, this RecordSet takes over when the other record is deleted.",
    ),
    WarningReason.SAME_VALUES_PENDING: Advice(
        "Like `SameValues`, but the other RecordSet's record is still on its way.", "Wait."
    ),
    WarningReason.RECORD_SETS_MISSING: Advice(
        "The ledger reserves names for RecordSets that do not exist. Their records are neither repaired nor deleted.",
        "Create the RecordSets again, or release the names with `kubectl dns restore`.",
    ),
    WarningReason.ANNOTATION_WITHOUT_EFFECT: Advice(
        "An annotation of dnsapi is unknown, has an invalid value, or is on the wrong kind.",
        "Write the annotation or value that the message names.",
    ),
    WarningReason.LIKELY_MISTAKE: Advice(
        "The object is valid but looks like a mistake, such as quotes in a TXT value or a full name instead of a "
        "relative one.",
        "Correct what the message names. Name and type cannot be edited: create another object.",
    ),
    WarningReason.NAMES_IN_USE: Advice(
        "A placeholder in the Zone's rules covers a wildcard's hosts, or a record that is not the team's own. A team "
        "that is named like such a host can change or end its answers.",
        "[Reserve those names](../how-to/many-teams.md#reserve-names), or give the teams an unused parent name.",
    ),
    WarningReason.OTHER_CLUSTER_ACTIVE: Advice(
        "The Zone lacks `spec.activePassive`, but a TXT record in its zone names another cluster as active. Changes at "
        "the provider are not undone, and deletions are held.",
        "[Add the field](../how-to/replace-a-cluster.md#a-zone-without-the-field), with a group of its own if the "
        "clusters publish different names. In the other's group, this cluster stops publishing. If no other cluster is "
        "left, delete that record.",
    ),
    WarningReason.DISPLACED: Advice(
        "Another cluster with the same `global.clusterName` has taken this one's place. No change made here is "
        "published.",
        "[Take the names back](../alerts.md#dnsapiclusterdisplaced), or retire this cluster.",
    ),
    WarningReason.NOT_REBUILDABLE: Advice(
        "The Zone has `activation: Automatic`, but its last rebuild did not get all names back, or the next would not.",
        "Do what the message says. The most common cause is a missing `global.clusterName`.",
    ),
    WarningReason.HIDDEN_BY_DELEGATION: Advice(
        "The name is below a delegation or a DNAME, so resolvers look for it elsewhere.",
        "Create the record in the other zone, or remove the delegation or DNAME.",
    ),
    WarningReason.HIDDEN_BY_CNAME: Advice(
        "At Cloudflare, the name also has a CNAME without the proxy. Resolvers follow it, and miss this record.",
        "Replace the CNAME with addresses, turn its proxy on, or move this record to another name.",
    ),
    WarningReason.SHARED_NAME: Advice(
        "The name also has another namespace's address, a kept one or an unmanaged one, so clients can reach either.",
        "Remove one of the two; the message says how.",
    ),
    WarningReason.BELONGS_TO_OTHER_ZONE: Advice(
        "Another Zone exists for the subdomain that contains this name. A public one needs a delegation.",
        "Create the RecordSet in that Zone, too. Keep this one until resolvers reach that Zone.",
    ),
    WarningReason.DELEGATION_OUTDATED: Advice(
        "A delegation has none of the name servers of the Zone for this domain, or that zone is gone. "
        "On a Zone: its apex NS lists a missing follower.",
        "Name that Zone in `ns.fromZone`, or write its `status.nameServers` into the delegation, or delete it.",
    ),
    WarningReason.DS_MISMATCH: Advice(
        "The parent's DS fits no key of the child Zone, so validating resolvers answer SERVFAIL.",
        "Sign the child with the old key again, or correct or delete the DS. dnsapi never removes this DS by itself, "
        "because that would turn DNSSEC off.",
    ),
    WarningReason.INSECURE_DELEGATION: Advice(
        "The parent Zone is signed, but has no DS for this Zone, so resolvers cannot validate its names.",
        "Sign this Zone, and add a DS RecordSet with `rdata.fromZone` to the parent.",
    ),
    WarningReason.UNSIGNED_FOLLOWER: Advice(
        "The leader is signed, and this follower is not. While the domain has a DS, resolvers refuse its answers.",
        "Before you delegate to it, [remove the DS and wait](../how-to/followers.md#a-signed-leader).",
    ),
    WarningReason.SIGNING_STALLED: Advice(
        "Signing fails, or what `spec.dnssec` asks for waits for a person.",
        "Follow the warning, or the message in `status.dnssec`.",
    ),
    WarningReason.NOT_DELEGATED: Advice(
        "The Zone above a public Zone does not delegate to its name servers. Source objects get this Event too.",
        "Create or correct the NS record there. If you write it at the provider, the next drift check finds it.",
    ),
    WarningReason.ZONE_EXPIRES: Advice(
        "The provider is going to delete the zone, as Cloudflare does when the delegation has moved away.",
        "Restore the delegation, or finish the change of providers in the time that the warning names.",
    ),
    WarningReason.HIDES_RECORD_SETS: Advice(
        "A new delegation hides existing records; one Event reports that. Or a CNAME at Cloudflare hides the other "
        "records of its name.",
        "Create these records at the new name servers. For a CNAME, see `HiddenByCNAME`.",
    ),
    WarningReason.ALIAS_LEFT_BEHIND: Advice(
        "An A alias was adopted or taken back after a rebuild, and no RecordSet manages the AAAA alias beside it.",
        'Use the pipeline\'s `takeOver`, annotate the object with `dualstack: "true"`, or delete it at Route 53.',
    ),
    WarningReason.DANGLING_TARGET: Advice(
        "The target of an alias, CNAME, MX or SRV [gives no answer](kubectl-dns.md#dangling-records).",
        "Publish the missing record. Or correct the target in this RecordSet, or in the object that it comes from.",
    ),
    WarningReason.KEPT_WITHOUT_ADDRESS: Advice(
        "The load balancer has no address. The protected Zone keeps the last one, which may now be somebody else's.",
        "Repair the load balancer's controller. If the load balancer is gone, delete the RecordSet or its source "
        "object.",
    ),
    WarningReason.OUTDATED: Advice(
        "The RecordSet gets no updates, and its source object asks for other targets. Its Zone is being deleted, no "
        "pipeline takes the name any more, or the pipeline's policy keeps the record.",
        "The Zone's owner lets a pipeline update the name again, or deletes the RecordSet.",
    ),
    WarningReason.WRONG_PROXY: Advice(
        "A CNAME to a Cloudflare Tunnel lacks the proxy. Or the proxy is on for a name that it breaks, such as a CNAME "
        "for DKIM, or a Service without an HTTP port.",
        "Set the annotation `cloudflare-proxied`, or `spec.options.proxied`, as the message says.",
    ),
    WarningReason.NOT_COPIED: Advice(
        "A Zone that follows this RecordSet's Zone lacks the record, or still has its old content.",
        "Apply the RecordSet from the message, or ask the Zone's owner to read `status.following` of the follower.",
    ),
    WarningReason.ANSWERS_DIFFER: Advice(
        "Resolvers also ask a follower that lacks the record or gives another answer, so the name fails for some "
        "clients.",
        "Follow the warning `NotCopied`.",
    ),
    WarningReason.ONLY_STANDBYS: Advice(
        "All members of the group have weight 0, or it has only a Secondary. So these members get all traffic.",
        "Give a member a weight, or add a Primary. If one exists, read its status.",
    ),
    WarningReason.REPEATED_DRIFT: Advice(
        "The record was repaired twice from the same content within an hour. The warning ends about an hour after the "
        "last such repair, or when the provider's controller restarts.",
        "Stop the other writer. Of two clusters, one [retains the record](../how-to/deletions.md#keep-a-record) and "
        "deletes its RecordSet. If it is a spare cluster, pause its Zone, and set `spec.activePassive` in both.",
    ),
    WarningReason.TTL_ADJUSTED: Advice(
        "The provider has stored another TTL than the RecordSet asks for.",
        "Set `ttl` to the value in the message, or change the provider's limits.",
    ),
    WarningReason.ENDS_WILDCARD: Advice(
        "A new record stops a wildcard from answering for a name (RFC 4592). For example, `_verify.shop` stops it for "
        "`shop`. The new RecordSet gets an Event, also if the wildcard is unmanaged, and so does the wildcard's. A "
        "warning stays only while a record without an address, such as that one, leaves its host without an answer.",
        "Create a record of the missing type for the name.",
    ),
    WarningReason.PARENT_UNANSWERED: Advice(
        "The record works, but since it was published, an unmanaged wildcard no longer answers for a name above it. "
        "For example, `api.shop` ends the answer of `*` for `shop`. The RecordSet has the Event `EndsWildcard`, and "
        "its Ingress or other source object gets this Warning once.",
        "If clients use the name in the message, give it an A, AAAA or CNAME record.",
    ),
}
"""Reasons of `status.warnings`, each also reported once by a Warning Event."""

ROUTE53: dict[str, Advice] = {
    "Route53HostedZoneChangeSubmitted": Advice("Route 53 accepted a change of the hosted zone.", NOTHING),
    "Route53HostedZoneChangeInSync": Advice("Route 53 published the change of the hosted zone.", NOTHING),
    "Route53RecordSetChangeSubmitted": Advice(
        "Route 53 accepted a change of the record. The Event shows the old and new content.", NOTHING
    ),
    "Route53RecordSetChangeInSync": Advice("Route 53 published the change of the record.", NOTHING),
    "Route53OwnershipTagsReplaced": Advice(
        "The hosted zone had the tags of another Zone. This Zone has adopted it.",
        "Check that no other cluster still manages the hosted zone.",
    ),
    "RoleChanged": Advice(
        "This cluster became active or passive for the Zone.",
        "If nobody meant to switch, run `kubectl dns activate` in the cluster that should publish.",
    ),
    "Route53DeletionsHeld": Advice(
        "Deletions wait for confirmation: they are unusually many, follow a restore, the Zone's namespace is being "
        "deleted, or another cluster is active.",
        "To delete the records, run `kubectl dns confirm`. To keep them, run `kubectl dns keep`.",
    ),
    "Route53StillInUse": Advice(
        "A deleted ZoneClass or Route53Identity stays, because Zones still need it.",
        "Delete the Zones that the message names.",
    ),
    "CredentialsExpire": Advice(
        "The credentials of an identity expire within two weeks.",
        "Replace them. The identity's condition Ready has the date.",
    ),
    "ExternalResourceAdopted": Advice("dnsapi now manages a record or zone that existed before.", NOTHING),
    "ExternalResourceOverwritten": Advice(
        "A record that differs is being taken over and corrected. The Event has its old content.", NOTHING
    ),
    "ExternalResourceDeleted": Advice("The hosted zone or record was deleted at Route 53.", NOTHING),
    "ExternalResourceDrifted": Advice(
        "Somebody changed or deleted the record at the provider, or a DNS server lost its journal. dnsapi restores it.",
        "To change the record, edit its RecordSet. If this happens again, look for another tool that writes the zone.",
    ),
    "ExternalResourceRetained": Advice(
        "The object was deleted, but its hosted zone or record stays: because of `zoneDeletionPolicy` or "
        "`deletion-policy`, or because somebody gave the record a routing policy or health check. A hosted zone "
        "with the tag `appthrust.io/shared` always stays, and so do its VPCs.",
        "If you do not need the hosted zone or record, delete it at Route 53.",
    ),
}
"""By the Route 53 controller, on Zones and RecordSets unless the text says otherwise."""
