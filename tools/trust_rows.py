"""Every annotation, label, finalizer and field that changes what a controller does, and who may set it.

A team can write any metadata on its own objects. So a mark that a controller writes there must grant nothing, and its
row says why. The end-to-end suite tries each row with a team's rights.
"""

from enum import StrEnum
from typing import NamedTuple

from libdnsapi.api.provider_table import BUILT_IN

DNS = "dns.appthrust.io/"
SOURCES = "sources.dns.appthrust.io/"
ACME = "acme.dns.appthrust.io/"
EXTERNAL_DNS = "external-dns.kubernetes.io/"
SOURCE_OBJECT = "source object"
"""An Ingress, route, Gateway, Service, DNSEndpoint or the like."""
PIPELINES = ("DNSProvider", "ClusterDNSProvider")
IDENTITIES = tuple(row.identity_kind for row in BUILT_IN)


class Form(StrEnum):
    """Where in an object a name stands."""

    ANNOTATION = "annotation"
    LABEL = "label"
    FINALIZER = "finalizer"
    FIELD = "field"


class Writer(StrEnum):
    """Who is meant to set a name."""

    TEAM = "team"
    OWNER = "owner of zones"
    OPERATOR = "operator"
    CONTROLLER = "controllers"


class TrustRow(NamedTuple):
    """Names that one rule covers."""

    kinds: tuple[str, ...]
    form: Form
    names: tuple[str, ...]
    writer: Writer
    defence: str
    """What enforces the writer, or why a team that sets the name gains nothing."""
    remains: str = ""
    """What a team can gain nevertheless. The manual shows the rows that have this."""


def _prefix(prefix: str, names: str) -> tuple[str, ...]:
    return tuple(prefix + name for name in names.split())


_RECORD_SET = ("RecordSet",)
_LEDGERS = ("ZoneUnit", "ZoneUnitSlice")
_BY_RBAC = "RBAC. The teams' roles cannot write this kind."
_BY_RBAC_OF_ZONES = "RBAC. The teams' roles cannot write these objects, except Zones if you set `rbac.zonesForAdmins`."

_OF_RECORD_SETS = (
    TrustRow(
        _RECORD_SET,
        Form.FIELD,
        _prefix("spec.", "zoneRef provider name type setIdentifier"),
        Writer.TEAM,
        "Core checks them against the Zone's `allowedRecordSets` and quotas, and against the name's owner.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.FIELD,
        _prefix("spec.", "ttl a aaaa cname txt mx caa options"),
        Writer.TEAM,
        "The Provider's schema limits `options`.",
        "A record may point at any target, and use any health check of the account.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.FIELD,
        _prefix("spec.", "ns rdata"),
        Writer.TEAM,
        "The Zone must allow the type. A team's `fromZone` can name only a Zone of its own namespace.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.FIELD,
        ("spec.adoption",),
        Writer.TEAM,
        "The Zone [must allow a team's adoption](../reference/ownership.md#when-the-zone-must-allow-it).",
    ),
    TrustRow(
        _RECORD_SET,
        Form.FIELD,
        ("status",),
        Writer.CONTROLLER,
        "RBAC. The teams' roles cannot write this subresource.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        _prefix(DNS, "deletion-policy move-to"),
        Writer.TEAM,
        "`Retain`, and so a move, needs the Zone's `allow-retain`.",
        "Without that permission, the record stays, and the deletion of the RecordSet and its namespace does not end.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        _prefix(DNS, "description replaces"),
        Writer.TEAM,
        "They only change what is reported about the team's own record.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.FINALIZER,
        (f"{DNS}recordset-finalizer",),
        Writer.CONTROLLER,
        "The ledger records who owns a name, and a missing RecordSet deletes no record.",
        "A team that removes the finalizer and deletes the RecordSet at once leaves its record. The record counts in "
        "the quotas, and the Zone warns with `RecordSetsMissing`.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        (f"{DNS}released",),
        Writer.CONTROLLER,
        "Core reads it only for a record that may be retained, or that the ledger no longer has.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        _prefix(DNS, "original alias-type"),
        Writer.CONTROLLER,
        "They count only on a RecordSet in the Zone's own namespace that has the name of a follower's copy.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.LABEL,
        (f"{DNS}copy-in",),
        Writer.CONTROLLER,
        "No controller reads it.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        (f"{SOURCES}policy",),
        Writer.CONTROLLER,
        "It keeps a record only if a pipeline that never deletes serves this Zone and namespace.",
        "If the RecordSet names a pipeline that does not exist, the record stays until the "
        "[Zone's owner decides](sources.md#policies-that-never-delete), and counts in no quota meanwhile.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        _prefix(SOURCES, "yields-to grace-spent takes-kept-record"),
        Writer.CONTROLLER,
        "They hand the team's own record to another namespace sooner, or take over a kept record, which any RecordSet "
        "may do. The Zone's rules apply to the new RecordSet.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        _prefix(
            SOURCES,
            "generated owner-id first-owner-id pipeline hostname contributors entries settings follows-alias "
            "marker-query needs-delegation differences refused-tags kept-without-address kept-proxy outdated "
            "private-name",
        ),
        Writer.CONTROLLER,
        "The sources then treat the team's RecordSet as theirs. It affects another namespace only through its checked "
        "`spec.name`. A forged `hostname` can get it `SameValues`, which says only what public DNS shows.",
        "The history and a pipeline's status can attribute a team's RecordSet to that pipeline.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.LABEL,
        ("app.kubernetes.io/managed-by", *_prefix(SOURCES, "owner pipeline source orphaned")),
        Writer.CONTROLLER,
        "Admission and the Zone's rules apply to the sources too.",
        "As with the annotations, the RecordSet can look like a pipeline's.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.LABEL,
        (f"{ACME}challenge",),
        Writer.CONTROLLER,
        "It counts only on a TXT record whose values all look like ACME tokens.",
        "A team can publish 300 such records among its names beyond its quota.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.LABEL,
        (f"{ACME}wildcard-copy",),
        Writer.CONTROLLER,
        "It counts only on a RecordSet that repeats its own namespace's wildcard when it is created or edited. "
        "The Zone's rules apply to it.",
        "Such records share the limit of 300, and stay outside the quota if the wildcard changes later.",
    ),
    TrustRow(
        _RECORD_SET,
        Form.ANNOTATION,
        _prefix(ACME, "fqdn challenges"),
        Writer.CONTROLLER,
        "They only lead the controller to the team's own RecordSet. It deletes one that no Challenge needs.",
    ),
)

_OF_SOURCE_OBJECTS = (
    TrustRow(
        (SOURCE_OBJECT,),
        Form.FIELD,
        ("spec", "status"),
        Writer.TEAM,
        "The sources write RecordSets in the object's namespace, under its rules. Only the routes that a Gateway "
        "admits can use its names.",
        "A team learns the addresses of the nodes, and of any Gateway or Service that its objects can select.",
    ),
    TrustRow(
        (SOURCE_OBJECT,),
        Form.ANNOTATION,
        (
            *_prefix(
                EXTERNAL_DNS,
                "hostname internal-hostname gateway-hostname-source ingress-hostname-source target ttl access "
                "endpoints-type controller dualstack alias alias-hosted-zone-id set-identifier aws-target-hosted-zone "
                "aws-evaluate-target-health aws-weight aws-region aws-failover aws-geolocation-continent-code "
                "aws-geolocation-country-code aws-geolocation-subdivision-code aws-multi-value-answer "
                "aws-health-check-id cloudflare-proxied cloudflare-record-comment cloudflare-tags",
            ),
            "kubernetes.io/ingress.class",
            "alb.ingress.kubernetes.io/ip-address-type",
            "service.beta.kubernetes.io/aws-load-balancer-ip-address-type",
        ),
        Writer.TEAM,
        "They become fields of the team's RecordSets, or leave the object out.",
    ),
    TrustRow(
        (SOURCE_OBJECT,),
        Form.LABEL,
        ("acme.cert-manager.io/http01-solver", "kubernetes.io/service-name"),
        Writer.TEAM,
        "They leave the object out, or join an EndpointSlice to a Service of the same namespace.",
    ),
    TrustRow(
        (SOURCE_OBJECT,),
        Form.ANNOTATION,
        _prefix(EXTERNAL_DNS, "provider cluster-provider aws-hosted-zone-id"),
        Writer.TEAM,
        "They choose among the pipelines and Zones that serve the namespace anyway.",
        "A team can choose the one with the weakest `policy`.",
    ),
    TrustRow(
        (SOURCE_OBJECT,),
        Form.ANNOTATION,
        _prefix(EXTERNAL_DNS, "target-from ingress"),
        Writer.TEAM,
        "They see only the name and addresses of another namespace's object, "
        "unless the operator has granted its kind. Secrets are never read.",
    ),
    TrustRow(
        ("Order", "Challenge"),
        Form.FIELD,
        ("spec",),
        Writer.TEAM,
        "The Zone's rules apply to their namespace; see [Certificates](#certificates).",
    ),
)

_OF_THE_PLATFORM = (
    TrustRow(
        ("Zone", "ZoneClass", *IDENTITIES, *PIPELINES),
        Form.FIELD,
        ("spec",),
        Writer.OWNER,
        _BY_RBAC_OF_ZONES,
        "If you let a team write DNSProviders, it chooses their `policy` itself.",
    ),
    TrustRow(
        ("Zone", *PIPELINES),
        Form.FIELD,
        ("spec.activePassive.activation",),
        Writer.OWNER,
        "A receipt lets a namespace take over only the content that it published before a rebuild. No RecordSet may "
        "have the name of a page of receipts, and a cluster that starts them replaces the pages that it finds.",
        "A page that a team forged while the lost cluster lacked `Automatic` cannot be recognised. With it, that team "
        "can take an unmanaged record among its names.",
    ),
    TrustRow(
        ("Zone",),
        Form.ANNOTATION,
        _prefix(
            DNS,
            "allow-retain allow-adoption confirm-adoptions confirm-deletions chosen-deletions end-deletion-delay "
            "keep-records paused preview reconcile-request recreate-zone ignore-delegations ds-removed list-markers "
            "remove-markers allow-marker-adoption list-unmanaged keep-wildcard-answers remove-tokens",
        ),
        Writer.OWNER,
        f"{_BY_RBAC_OF_ZONES} On a team's other objects, these annotations have no effect.",
    ),
    TrustRow(
        ("ClusterDNSProvider",),
        Form.ANNOTATION,
        _prefix(SOURCES, "zone-class"),
        Writer.OWNER,
        "RBAC. It only lets admission refuse an edit of this pipeline.",
    ),
    TrustRow(
        ("Zone", *IDENTITIES),
        Form.ANNOTATION,
        _prefix(SOURCES, "discovered-id former-pipelines skips-odd-zones"),
        Writer.CONTROLLER,
        "RBAC. A managed pipeline believes them only in the namespace of its own Zones.",
    ),
    TrustRow(
        ("Zone", "ZoneClass", *IDENTITIES, *_LEDGERS),
        Form.FINALIZER,
        (f"{DNS}zone-finalizer", f"{DNS}zoneunit-finalizer", "PROVIDER/zoneunit-finalizer", "PROVIDER/in-use"),
        Writer.CONTROLLER,
        _BY_RBAC_OF_ZONES,
    ),
    TrustRow(
        ("Namespace",),
        Form.FIELD,
        ("metadata.name", "metadata.labels"),
        Writer.OPERATOR,
        "RBAC. They choose a team's names and quota, so a team must not create or label namespaces freely.",
    ),
    TrustRow(
        ("Node",),
        Form.LABEL,
        ("node.kubernetes.io/exclude-from-external-load-balancers",),
        Writer.OPERATOR,
        "RBAC. It takes a node out of the records of NodePort Services, unless no node would remain.",
    ),
    TrustRow(("Provider",), Form.FIELD, ("spec",), Writer.OPERATOR, _BY_RBAC),
    TrustRow(
        ("Provider",),
        Form.ANNOTATION,
        _prefix(DNS, "replaced"),
        Writer.CONTROLLER,
        f"{_BY_RBAC} A Zone with another namespace's ZoneClass gets an annotation that binds only its own namespace.",
    ),
    TrustRow(
        (*_LEDGERS, "ZoneHistory", "ZoneInventory", "ZoneGrant"),
        Form.FIELD,
        ("spec", "status"),
        Writer.CONTROLLER,
        "RBAC, and for ledgers, histories and ZoneGrants also admission. No decision of a controller depends on a "
        "ZoneGrant or a ZoneInventory.",
    ),
    TrustRow(
        (*_LEDGERS, "ZoneHistory", "ZoneInventory", "Lease"),
        Form.ANNOTATION,
        _prefix(DNS, "restore restored history-page inventory-digest leader-version"),
        Writer.CONTROLLER,
        f"{_BY_RBAC} Only the Leases in the controllers' namespace count.",
    ),
    TrustRow(
        ("ZoneUnitSlice", "ZoneHistory", "ZoneInventory"),
        Form.LABEL,
        _prefix(DNS, "zone-unit history-of history-writer inventory-of"),
        Writer.CONTROLLER,
        _BY_RBAC,
    ),
    TrustRow(
        ("ValidatingWebhookConfiguration",),
        Form.ANNOTATION,
        ("admissions.enforcer/disabled",),
        Writer.OPERATOR,
        "RBAC. It keeps AKS from exempting labelled namespaces from admission. `kubectl dns check` "
        "[warns of any selector](../troubleshooting.md#the-webhook-skips-some-namespaces).",
    ),
)

TRUST_ROWS = (*_OF_RECORD_SETS, *_OF_SOURCE_OBJECTS, *_OF_THE_PLATFORM)
