"""Where the sources deliberately publish other records than ExternalDNS. The reference and the preview use this."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Flag, StrEnum, auto


class Difference(StrEnum):
    """The ids of the differences from ExternalDNS. Objects store them and scripts read them, so they never change."""

    EITHER_PREFIX = "either-prefix"
    MIXED_PREFIXES = "mixed-prefixes"
    SHARED_NAME = "shared-name"
    APEX = "apex"
    ALIAS_IPV6 = "alias-ipv6"
    ALIAS_FALSE = "alias-false"
    ALIAS_TO_ADDRESS = "alias-to-address"
    CLOUDFRONT_HEALTH = "cloudfront-health"
    HOST_IP_FAMILIES = "host-ip-families"
    CLUSTER_IP_FAMILIES = "cluster-ip-families"
    ENDPOINTS_WITHOUT_PODS = "endpoints-without-pods"
    NODE_PORT_SRV = "node-port-srv"
    NODE_PORT_INTERNAL = "node-port-internal"
    UNREADY_NODES = "unready-nodes"
    ROUTE_TARGET = "route-target"
    GATEWAY_SETTINGS = "gateway-settings"
    LISTENER_NAME = "listener-name"
    TXT_STRINGS = "txt-strings"
    ENDPOINT_ANNOTATIONS = "endpoint-annotations"
    ENDPOINT_CONTROLLER = "endpoint-controller"
    NEGATED_HOST = "negated-host"
    OWN_ANNOTATIONS = "own-annotations"
    SEVERAL_TARGETS = "several-targets"
    LIVE_CNAME = "live-cname"
    UNEVEN_FAMILIES = "uneven-families"
    ACME_SOLVERS = "acme-solvers"
    UNUSABLE_TARGETS = "unusable-targets"
    PRIVATE_TARGETS = "private-targets"
    INVALID_VALUES = "invalid-values"
    FINAL_DOTS = "final-dots"
    LISTENER_SETS = "listener-sets"
    TEMPLATE_NAMES = "template-names"
    GEOPROXIMITY = "geoproximity"
    OUTDATED_ROUTES = "outdated-routes"
    API_DEFAULT_NAMES = "api-default-names"
    SET_IDENTIFIER = "set-identifier"
    POLICY_WITHOUT_IDENTIFIER = "policy-without-identifier"


class Effect(Flag):
    """What a difference can do to the record sets of ExternalDNS."""

    ADDS = auto()
    CHANGES = auto()
    OMITS = auto()
    OMITS_BELOW = auto()
    """It omits names below the name of the object."""
    UNMARKED = auto()
    """The record has no marker, so it is not taken over."""


@dataclass(frozen=True, slots=True)
class Explanation:
    """A difference from ExternalDNS, and how to get ExternalDNS's records. Without `types`, it can affect any type."""

    dnsapi: str
    external_dns: str
    remedy: str
    effect: Effect
    types: tuple[str, ...] = ()

    def __str__(self) -> str:
        """Return what dnsapi does, what ExternalDNS does, and the remedy, as sentences."""
        return f"dnsapi {self.dnsapi}. ExternalDNS {self.external_dns}. {self.remedy}."


_ANY = Effect.ADDS | Effect.CHANGES | Effect.OMITS

DIFFERENCES: Mapping[Difference, Explanation] = {
    Difference.EITHER_PREFIX: Explanation(
        "reads annotations and properties of both prefixes",
        "reads one prefix, which depends on its version",
        "Remove those that your version ignores",
        _ANY,
    ),
    Difference.MIXED_PREFIXES: Explanation(
        "combines an object's annotations of both prefixes",
        "reads only one prefix",
        "Remove the annotations that your version ignores",
        _ANY,
    ),
    Difference.SHARED_NAME: Explanation(
        "combines the objects of one namespace that ask for a name, with the smallest TTL",
        "combines the addresses of one kind from all namespaces, and otherwise chooses one object",
        "Keep the name in one object, or give one the annotation `target`",
        _ANY,
    ),
    Difference.APEX: Explanation(
        "publishes the apex of a zone if the Zone's rules allow it",
        "skips the apex if NS is among its managed types, and writes no marker that would be outside the zone",
        "After the switch, `migrate status` prints the command that takes an unmarked record over",
        Effect.ADDS | Effect.UNMARKED,
    ),
    Difference.ALIAS_IPV6: Explanation(
        "adds an AAAA alias only if the target is known to have IPv6, or to take over an existing AAAA alias",
        "adds one to every A alias",
        'Set the annotation `dualstack: "true"`',
        Effect.OMITS,
        ("AAAA",),
    ),
    Difference.ALIAS_FALSE: Explanation(
        'publishes a CNAME for the annotation `alias: "false"`', "ignores that value", "Remove the annotation", _ANY
    ),
    Difference.ALIAS_TO_ADDRESS: Explanation(
        "ignores `alias` if the target is an address, or a name whose hosted zone is unknown",
        "publishes nothing",
        "Remove the name from the object",
        Effect.ADDS,
    ),
    Difference.CLOUDFRONT_HEALTH: Explanation(
        "never evaluates the health of a CloudFront target, because AWS forbids that",
        "asks for it by default",
        "Nothing is needed",
        Effect.ADDS | Effect.CHANGES,
        ("A", "AAAA"),
    ),
    Difference.HOST_IP_FAMILIES: Explanation(
        "publishes all internal addresses of a node for `endpoints-type: HostIP`",
        "publishes only the pod's `status.hostIP`",
        "Leave the others out with `spec.targetNetFilter`",
        Effect.ADDS | Effect.CHANGES,
        ("A", "AAAA"),
    ),
    Difference.CLUSTER_IP_FAMILIES: Explanation(
        "publishes both cluster addresses of a dual-stack Service for `internal-hostname`",
        "publishes the first",
        "Leave the other out with `spec.targetNetFilter`",
        Effect.ADDS,
        ("A", "AAAA"),
    ),
    Difference.ENDPOINTS_WITHOUT_PODS: Explanation(
        "publishes all ready endpoints of a headless Service",
        "skips those that are not its pods, and takes one address of each",
        "Remove the name from the Service",
        Effect.ADDS | Effect.CHANGES,
        ("A", "AAAA"),
    ),
    Difference.NODE_PORT_SRV: Explanation(
        "publishes no SRV record for a NodePort Service",
        "publishes one if it manages that type",
        "Write it into a DNSEndpoint",
        Effect.OMITS_BELOW,
        ("SRV",),
    ),
    Difference.NODE_PORT_INTERNAL: Explanation(
        "publishes the cluster address for `internal-hostname` of a NodePort Service",
        "publishes the nodes",
        "Use the annotation `hostname`",
        _ANY,
        ("A", "AAAA"),
    ),
    Difference.UNREADY_NODES: Explanation(
        "prefers nodes that are ready, and not cordoned, being removed or excluded from load balancers; the traffic "
        "policy `Local` needs a ready pod",
        "also takes unready nodes and pods, up to v0.24 also excluded nodes and those being removed, and never falls "
        "back to a node that it skips",
        "Repair the nodes and pods",
        _ANY,
        ("A", "AAAA"),
    ),
    Difference.ROUTE_TARGET: Explanation(
        "prefers the annotation `target` of a route to its Gateway",
        "reads it only on the Gateway",
        "Remove the annotation from the route",
        _ANY,
    ),
    Difference.GATEWAY_SETTINGS: Explanation(
        "gives a route without `ttl` or `cloudflare-proxied` the annotation of its ListenerSet or Gateway",
        "reads both only on the route",
        "Remove the annotation from the Gateway, or set it on the route",
        Effect.CHANGES,
    ),
    Difference.LISTENER_NAME: Explanation(
        "publishes a listener's host name only for a route that has no other name",
        "publishes it, up to v0.22, for every route without `spec.hostnames`",
        "Add it to the route's annotation `hostname`",
        Effect.OMITS,
    ),
    Difference.TXT_STRINGS: Explanation(
        "joins the quoted strings of a TXT target, and splits the TXT value after 255 bytes",
        "keeps the strings",
        "Nothing is needed for SPF and DKIM, whose readers join them",
        Effect.CHANGES,
        ("TXT",),
    ),
    Difference.ENDPOINT_ANNOTATIONS: Explanation(
        "uses annotations of a DNSEndpoint, such as `ttl`, as defaults for its entries",
        "ignores them",
        "Remove the annotations",
        _ANY,
    ),
    Difference.ENDPOINT_CONTROLLER: Explanation(
        "skips a DNSEndpoint whose annotation `controller` names another controller",
        "publishes it",
        "Remove the annotation",
        Effect.OMITS,
    ),
    Difference.NEGATED_HOST: Explanation(
        "publishes no name for Traefik's `!Host(…)`",
        "publishes it",
        "Add it to the annotation `hostname`",
        Effect.OMITS,
    ),
    Difference.OWN_ANNOTATIONS: Explanation(
        "reads `target-from`, `alias-hosted-zone-id`, `provider`, a type in `alias`, and choices in any case",
        "ignores them; after v0.24 it reads a type in `alias`, and `target-from` on Ingresses, Istio and Traefik",
        "Remove the annotation",
        _ANY,
    ),
    Difference.SEVERAL_TARGETS: Explanation(
        "uses the first of several host names in alphabetical order; in a public Zone, reported internal ones go last",
        "sends all, which most providers refuse",
        "Give the name one host name as its target",
        _ANY,
    ),
    Difference.LIVE_CNAME: Explanation(
        "keeps a live CNAME or alias while its object asks for it, and refuses the records that would replace it; "
        "only addresses in `target` replace a CNAME from another object's status",
        "deletes the CNAME when the name also gets addresses",
        "Remove the CNAME's entry or target from the object",
        _ANY,
    ),
    Difference.UNEVEN_FAMILIES: Explanation(
        "starts to publish A or AAAA for a group only if every member has that address family",
        "publishes the families of each member",
        "Give all members the same families",
        Effect.OMITS,
        ("A", "AAAA"),
    ),
    Difference.ACME_SOLVERS: Explanation(
        "skips the HTTP-01 solvers of cert-manager",
        "publishes them",
        "Publish the name from the object that serves it",
        Effect.CHANGES | Effect.OMITS,
    ),
    Difference.UNUSABLE_TARGETS: Explanation(
        "publishes no target that is the name itself, no load balancer's name that only the cluster knows, and in a"
        " public Zone no loopback address from a status",
        "publishes them",
        "Set the annotation `target`",
        Effect.OMITS,
        ("A", "AAAA", "CNAME"),
    ),
    Difference.PRIVATE_TARGETS: Explanation(
        "leaves the private targets of a status out of a public Zone, if the name has a public target",
        "publishes them",
        "Name all targets in the annotation `target`",
        _ANY,
        ("A", "AAAA", "CNAME"),
    ),
    Difference.INVALID_VALUES: Explanation(
        "ignores an invalid choice, and waits if a target or `endpoints-type` is invalid",
        "falls back to other defaults, or to no names",
        "Correct or remove the value",
        _ANY,
    ),
    Difference.FINAL_DOTS: Explanation(
        "takes the targets of NS and SRV with or without a final dot",
        "skips NS with the dot, and SRV without it",
        "Remove the entry",
        Effect.ADDS,
        ("NS", "SRV"),
    ),
    Difference.LISTENER_SETS: Explanation(
        "always publishes the routes of ListenerSets",
        "needs `--gateway-listener-sets`",
        "Leave the routes out with `spec.labelFilter`",
        Effect.ADDS | Effect.CHANGES,
    ),
    Difference.TEMPLATE_NAMES: Explanation(
        "uses the FQDN template for objects without a name in their spec or in `hostname`",
        "does not use it beside `internal-hostname`, and up to v0.22 also uses it beside a route's `hostname`",
        "Write the names into `hostname`",
        Effect.ADDS | Effect.OMITS,
    ),
    Difference.GEOPROXIMITY: Explanation(
        "has no geoproximity routing",
        "reads `aws-geoproximity-*`",
        "Choose another policy, or keep the record at the provider",
        Effect.OMITS,
    ),
    Difference.OUTDATED_ROUTES: Explanation(
        "waits until the Gateway has seen a route's current generation",
        "uses an older status",
        "Check the Gateway's controller",
        Effect.OMITS,
    ),
    Difference.API_DEFAULT_NAMES: Explanation(
        "publishes a CNAME to an API Gateway's default name, and aliases only to its custom domains (`d-…`)",
        "creates aliases to both",
        "Set the annotation `alias-hosted-zone-id`",
        _ANY,
    ),
    Difference.SET_IDENTIFIER: Explanation(
        "publishes an object with a set identifier only as a member of a group",
        "ignores the identifier at providers without routing policies",
        "Remove the identifier",
        Effect.OMITS,
    ),
    Difference.POLICY_WITHOUT_IDENTIFIER: Explanation(
        "ignores routing settings such as `aws-weight` if the object has no set identifier",
        "publishes nothing with its AWS provider",
        "Remove the name from the object",
        Effect.ADDS,
    ),
}
