"""The reasons of the sources' Events: what each means, and what a person does.

`kubectl dns explain` shows it, and the reference of conditions is generated from it.
"""

import re
from collections.abc import Sequence

from libdnsapi.api.advice.reasons import NOTHING, Advice

MORE_HOSTS = " and more hosts"
"""Ends the list of host names in a Warning that is about all names of a large object."""
_KEPT = "Existing records stay."
_KEPT_IF_PROTECTED = (
    "Existing records stay for the grace time, or "
    "[longer in a protected Zone](sources.md#a-load-balancer-without-an-address)."
)
_LINK = re.compile(r"\[([^]]+)\]\([^)]+\)")
_WITH_OWN_STEP = frozenset(
    {
        *("AliasZoneUnknown", "AmbiguousPipeline", "AnnotationsDisagree", "HostNegated", "KeptByPolicy"),
        *(
            "LeftInFormerZone",
            "NotUpdatedInPreview",
            "OutsidePinnedZone",
            "PinnedZoneNotFound",
            "PrivateZoneNotUsable",
            "UnevenAddressFamilies",
        ),
    }
)
"""The reasons whose messages always end with the next step."""

REMARKS = frozenset(
    {
        *("AnnotationNotSupported", "AnnotationsDisagree", "InvalidHostnameSource", "InvalidOption", "InvalidTTL"),
        *("OptionAdjusted", "PropertyNotSupported", "SeveralHostnameTargets", "TagsRefused", "TTLWithoutEffect"),
        *("RecordSetDeleted", "RecordSetMutated", "TargetOfAnotherObject", "PrivateName", "PolicyWithoutEffect"),
    }
)
"""The reasons that keep no name from being published."""

SOURCES: dict[str, Advice] = {
    "RecordSetCreated": Advice("A RecordSet was created for this object. The Zone may still refuse it.", NOTHING),
    "RecordSetDeleted": Advice("A RecordSet of this object was deleted.", NOTHING),
    "RecordSetProgrammed": Advice("A RecordSet of this object is published.", NOTHING),
    "RecordSetRefused": Advice(
        "The API server or the webhook refuses the RecordSet.", "Correct what the message names."
    ),
    "WebhookUnreachable": Advice("The API server cannot call a webhook.", "Repair the one that the message names."),
    "RecordSetMutated": Advice(
        "An admission policy changes the RecordSet's spec. DNS gets the policy's values.",
        "Ask for the same values, or have the cluster's administrator change the policy.",
    ),
    "RecordSetExists": Advice(
        "Somebody else created a RecordSet with the name that the sources need.",
        "Delete that RecordSet, which deletes its record. To keep the record, first create the RecordSet again under "
        "another name. The sources try again every five minutes.",
    ),
    "PipelineNotFound": Advice(
        f"An annotation names a pipeline that does not exist. {_KEPT}", "Correct the annotation."
    ),
    "PipelineDeleted": Advice(
        "The pipeline was deleted. Its RecordSets stay, with the label `sources.dns.appthrust.io/orphaned`.",
        "Create a pipeline for the name again. If the record is no longer needed, delete its RecordSet.",
    ),
    "NoPipeline": Advice(
        "No pipeline publishes this object.",
        "Give the name's Zone a pipeline: apply the ClusterDNSProvider that `kubectl dns init ...` prints.",
    ),
    "AmbiguousPipeline": Advice(
        f"Several pipelines match the name, so none publishes it. {_KEPT}",
        "Name one with the annotation `provider` or `cluster-provider`.",
    ),
    "OutsideDomainFilter": Advice(
        f"The pipeline's `domainFilter` excludes the name. {_KEPT}", "Use another name or pipeline."
    ),
    "ZoneNotFound": Advice(f"The pipeline has no Zone for the name. {_KEPT}", "Add the Zone, or correct the name."),
    "NotUpdatedInPreview": Advice(
        "The pipeline published this record, and was then created again as a preview. The record stays as it is.",
        "Remove `preview` from the pipeline and from its manifest.",
    ),
    "AmbiguousZone": Advice(
        f"Several Zones of the pipeline have the same domain, and may have the same visibility. {_KEPT}",
        "Select one with the pipeline's `spec.zones` or `spec.zoneIDFilter`.",
    ),
    "ZoneVisibilityUnknown": Advice(
        f"A Zone for the name does not say yet whether it is public or private. {_KEPT}",
        "Wait until the Zone is Programmed; see its status.",
    ),
    "PrivateName": Advice(
        "The name, or its private target, belongs to a private Zone. So the public Zone gets no new record for it.",
        "Nothing, unless the name must be public too. Then name a pipeline for each Zone in `cluster-provider`.",
    ),
    "PrivateZoneNotUsable": Advice(
        f"The name belongs to a private Zone that its pipeline cannot use. The public Zone gets no new record. {_KEPT}",
        "Let the pipeline use the private Zone. If that Zone is gone for good, delete the name's RecordSet in it.",
    ),
    "RoutingPolicyNotSupported": Advice(
        f"The object has a set identifier, but its Zone is not at Route 53, or its pipeline refuses groups. {_KEPT}",
        'Remove the routing annotations, or ask the operator to remove `aws-routing-policies: "false"` if it is set.',
    ),
    "InvalidRoutingPolicy": Advice(
        f"The routing annotations or properties are wrong or incomplete. {_KEPT}", "Correct what the message names."
    ),
    "RoutingPolicyConflict": Advice(
        "Objects of one name ask for record sets that exclude each other, or for different policies of one member.",
        "Give all objects of the name a set identifier, or none, and the same kind of target.",
    ),
    "KeptByPolicy": Advice(
        "The set identifier changed, and the pipeline's policy never deletes the old RecordSet.",
        "Delete the RecordSet that the message names. The new record then replaces its record.",
    ),
    "KeptForSuccessor": Advice(
        "The object that published the name is gone, and this one cannot publish it yet. The old record stays.",
        "Give this object an address before the time in the message.",
    ),
    "UnevenAddressFamilies": Advice(
        "Only some members of a group have IPv6, or IPv4. The message says whether that family is published.",
        "Give all members the same families.",
    ),
    "LeftInFormerZone": Advice(
        "The pipeline no longer uses the Zone of one of the object's RecordSets. That record stays, without updates.",
        "To delete that record, delete the RecordSet that the message names.",
    ),
    "RecordTypeNotSupported": Advice(
        "The record type is unknown, or the pipeline does not list it in spec.rdataTypes.",
        "Correct or remove the entry, or ask the pipeline's owner to list the type.",
    ),
    "RecordTypesConflict": Advice(
        "Some objects need an address and others a CNAME at the same name.",
        "Give all objects of the name the same kind of target, and beside a CNAME remove the other entries.",
    ),
    "SeveralHostnameTargets": Advice(
        "The name has several host names as targets. The message says which one is used.",
        "Give all objects of the name the same target, or remove the name from the others.",
    ),
    "AliasZoneUnknown": Advice(
        "The hosted zone of the alias's target is not known.",
        "Set the annotation `alias-hosted-zone-id`. For a target in the same Zone, wait until the Zone is Programmed.",
    ),
    "ApexNeedsAlias": Advice(
        f"The domain itself cannot have a CNAME. {_KEPT}",
        "Use addresses. If the provider has aliases, a target that can be an alias works too.",
    ),
    "TargetIsItself": Advice(
        "The target of the name is the name itself, so it is not published.", "Use another target."
    ),
    "InvalidHostnameSource": Advice(
        "`ingress-hostname-source` or `gateway-hostname-source` has an invalid value.",
        "Write `annotation-only` or `defined-hosts-only`.",
    ),
    "InvalidHostname": Advice(f"A host name is not valid. {_KEPT}", "Correct the host name."),
    "InvalidTarget": Advice("A target is neither an IP address nor a host name.", "Correct the target."),
    "InvalidOption": Advice(
        "An annotation, or a property of a DNSEndpoint, has an invalid value and no effect.",
        "Write a value that the message names.",
    ),
    "InvalidTTL": Advice("The `ttl` is not valid. The default is used.", "Write seconds, or `1m30s`."),
    "TTLWithoutEffect": Advice("An alias has the TTL of its target.", "You may remove the TTL."),
    "OptionAdjusted": Advice(
        "A setting does not fit Cloudflare, such as a tag, or a tunnel without the proxy. It is adjusted.",
        "Correct the annotation, or the pipeline's default.",
    ),
    "TagsRefused": Advice(
        "Cloudflare refused the record with its tags, so they are left out. The free plan has no tags.",
        "Remove `cloudflare-tags`, or edit it to try again.",
    ),
    "PinnedZoneNotFound": Advice(
        f"No Zone that would get the name has the id in `aws-hosted-zone-id`. {_KEPT}",
        "Correct the id, or ask the pipeline's owner to select that hosted zone.",
    ),
    "OutsidePinnedZone": Advice(
        "A record is published in a Zone that `aws-hosted-zone-id` excludes. It stays, and gets no updates.",
        "Correct the annotation. Or, to delete that record, delete the RecordSet that the message names.",
    ),
    "InvalidRecord": Advice(f"The value is not valid for the record type. {_KEPT}", "Correct what the message names."),
    "AnnotationsDisagree": Advice(
        "The two prefixes have different values for an annotation. The first one is used.", "Remove the second one."
    ),
    "AnnotationNotSupported": Advice(
        "dnsapi does not support some annotations of ExternalDNS.", "Remove them, or see the page on sources."
    ),
    "PolicyWithoutEffect": Advice(
        "The object has a deletion policy. It has no effect there, because only RecordSets read it.",
        "To keep a record, annotate its RecordSet with `dns.appthrust.io/deletion-policy=Retain`.",
    ),
    "PodsNotRead": Advice(
        f"The pods of a headless Service cannot be read or found. {_KEPT}", "Allow the sources to list and watch pods."
    ),
    "PropertyNotSupported": Advice(
        "dnsapi does not support some properties of a DNSEndpoint.", "Remove them, or see the page on sources."
    ),
    "FQDNTemplateFailed": Advice(
        f"The template of names fails for this object. {_KEPT}",
        "Correct the chart value `sources.settings.fqdnTemplate`, or name hosts by annotation.",
    ),
    "TargetFromUnresolved": Advice(
        f"The object that `target-from` names does not exist, or it or a field of it may not be read. {_KEPT}",
        "Correct the annotation. Of another namespace's object, its template may read only the name and addresses.",
    ),
    "GatewayNotFound": Advice(
        f"The Gateway or listener that the object names does not exist. {_KEPT}",
        "Correct the reference, with its namespace, or wait until the Gateway is created.",
    ),
    "GatewayWithoutAddress": Advice(
        f"The Gateway has no address. {_KEPT_IF_PROTECTED}", "Wait if the Gateway is new. Otherwise ask its owner."
    ),
    "IngressWithoutAddress": Advice(
        f"The Ingress has no address. {_KEPT_IF_PROTECTED}",
        "Wait if the Ingress is new. Otherwise check its Services, the ingress controller and `spec.ingressClassName`. "
        "GKE's own controller takes no such class.",
    ),
    "LocalAddress": Advice(
        "The status has only a name such as `localhost` or `x.svc`. Or the Zone is public, and the status has only a"
        " loopback address or one with `routability: Cluster`.",
        "Have the load balancer's controller report an address that clients reach, or set the annotation `target`.",
    ),
    "RouterWithoutAddress": Advice(
        "The router of OpenShift reports no usable `routerCanonicalHostname`.",
        "Give the router a canonical host name, or set the annotations `hostname` and `target`.",
    ),
    "RouteNotAdmitted": Advice(
        "No router of OpenShift admits the Route. Existing records stay for the grace time.",
        "Correct what the Route's status names. If it is empty, ask the owner of the routers.",
    ),
    "HostNegated": Advice(
        "A rule of Traefik excludes the host with `!`, so it is not published.",
        "To publish it, add it to the annotation `hostname`.",
    ),
    "LoadBalancerWithoutAddress": Advice(
        f"The load balancer has no address. {_KEPT_IF_PROTECTED}",
        "Wait if the Service is new. Otherwise read the Events of its load balancer's controller.",
    ),
    "PodsWithoutAddress": Advice(
        "No pod of the headless Service is ready. Existing records stay for the grace time.",
        "Wait if the pods are new. Otherwise check their readiness and the Service's selector.",
    ),
    "NodesWithoutAddress": Advice(
        "No node has an address for the Service. Existing records stay for the grace time.",
        "Check the addresses of the nodes. With `externalTrafficPolicy: Local`, a node also needs a ready pod.",
    ),
    "WaitsForHeldObject": Advice(
        "Another object with this name has a problem, so their common record does not change.",
        "Correct the other object. Its Events name the problem.",
    ),
    "NoTarget": Advice(
        "The object has a name but no address.",
        "Check the load balancer or Gateway that should give it one, or set the annotation `target`.",
    ),
    "NameNotServed": Advice("No listener of the route's Gateways has this name.", "Correct the name or the listener."),
    "NotAdmitted": Advice(
        "A Gateway does not admit the route's namespace, kind or listener. Existing records stay for the grace time.",
        "Ask the Gateway's owner, or restore the label that the message names.",
    ),
    "NoGateway": Advice("The route names no Gateway, so it has no address.", "Add one to `spec.parentRefs`."),
    "OtherController": Advice(
        "The annotation `controller` assigns the Gateway or ListenerSet to another DNS controller.",
        "To publish its routes here, remove the annotation or write `dns-controller`.",
    ),
    "NotSelected": Advice(
        "The pipeline selects other objects, record types, Gateways, classes or networks.",
        "In the pipeline, widen the [filter](../how-to/sources.md#filters) that the message names.",
    ),
    "PipelineNotValid": Advice(
        f"An annotation names a pipeline with a mistake in its filters. {_KEPT}",
        "Correct what the pipeline's status names.",
    ),
    "LeftOutByFilter": Advice(
        "A setting of the sources excludes the object or its name. Existing records stay for the grace time.",
        "Correct the filters and templates in the chart value `sources.settings`.",
    ),
    "TargetOfAnotherObject": Advice(
        "Another object's target is published: it is set by annotation, or it fits a public or private Zone better.",
        "If that is not intended, use another name, or remove the other object's annotation `target`.",
    ),
    "RouteNotAccepted": Advice(
        "A Gateway does not accept the route.",
        "Correct what the route's status names, such as `spec.parentRefs`, or ask the Gateway's owner to admit it.",
    ),
    "RouteStatusOutdated": Advice(
        f"A Gateway has not processed the latest version of the route. {_KEPT}",
        "Check the Gateway's controller, or remove the Gateway from the route.",
    ),
    "ListenerSetsNotRead": Advice(
        f"The sources cannot read ListenerSets. {_KEPT}", "If it lasts, allow the sources to list and watch them."
    ),
    "AddressesNotRead": Advice(
        f"The sources cannot read the object that has the addresses. {_KEPT}",
        "If it lasts, allow the sources to list and watch its kind, such as Gateways.",
    ),
    "Unreadable": Advice(
        "The sources cannot read the object, or an entry of a DNSEndpoint.",
        "Correct it, or install the right version of its CRD.",
    ),
    "ObjectTooLarge": Advice(
        f"The object is past a [limit](limits.md#sources). {_KEPT}",
        "Reduce what the message counts. Too many names can be divided among several objects.",
    ),
    "TooManyNames": Advice(
        "The object's namespace is past a [limit](limits.md#sources), so some of its names get no RecordSet. "
        "Names that have one follow edits.",
        "Delete the objects that this namespace does not need, or move some to another namespace.",
    ),
    "EvaluationFailed": Advice("The sources have a bug.", "Report it with the log lines that have the object's name."),
}
"""On source objects, by the sources; some are only in the metric `dnsapi_sources_findings`."""
UNLISTED_KINDS_STEP = "The cluster's administrator finds the error in the sources' log"


def find_step(reason: str) -> str:
    """Return the next step for a reason as plain text, or "" if it has none."""
    if reason not in SOURCES or SOURCES[reason].action == NOTHING:
        return ""
    return _LINK.sub(r"\1", SOURCES[reason].action)


def find_event_step(reason: str) -> str:
    """Return the sentences that the sources add to a Warning with this reason, or ""."""
    return "" if reason in _WITH_OWN_STEP else find_step(reason)


def describe_unlisted_kinds(kinds: Sequence[str]) -> str:
    """Return the clause that says what `status.unlistedKinds` means."""
    return f"deletions wait because the sources cannot list {', '.join(kinds)}"
