"""An installation of ExternalDNS at each provider: its Deployment, and the records and markers that it writes.

Source of the records' form: what ExternalDNS 0.21.0 wrote at these providers, and its page on the TXT registry.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from e2e.kube import Document
from e2e.nameservers.server import HOST
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.providers.cloudflare import TOKEN
from e2e.switch.zones import BindZone, CloudflareZone, ProviderZone, Record, Records, Route53Zone

NAME = NAMESPACE = "external-dns"
"""Of the Deployment, as on the migration page."""
OWNER = "blue"
LOAD_BALANCER = "web-1234567890.us-east-1.elb.amazonaws.com"
IMAGE = "registry.k8s.io/external-dns/external-dns:v0.21.0"


@dataclass(frozen=True)
class Installation:
    """What differs between the providers.

    `marker` and `old_marker` are templates of the markers' names, since v0.12 and before. `ttl` is what records get
    without an annotation. `credentials` are the values of variables that come from a Secret.
    """

    zone: ProviderZone
    flags: tuple[str, ...]
    marker: str
    old_marker: str
    ttl: int
    wildcard: str = "any"
    proxied: bool = False
    credentials: Mapping[str, str] = field(default_factory=dict)
    owner: str = OWNER

    def arguments(self, *more: str) -> list[str]:
        """Return the command line."""
        common = [f"--domain-filter={self.zone.domain}", f"--txt-owner-id={self.owner}"]
        return [*common, "--policy=sync", "--registry=txt", *self.flags, *more]

    def manifests(self, *more: str, name: str = NAME) -> list[Document]:
        """Return the Secret and the Deployment."""
        metadata, labels = {"namespace": NAMESPACE, "name": name}, {"app.kubernetes.io/name": name}
        env = [{"name": key, "valueFrom": {"secretKeyRef": {"name": name, "key": key}}} for key in self.credentials]
        container = {"name": NAME, "image": IMAGE, "args": self.arguments(*more), "env": env}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
        spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template}
        return [
            {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": dict(self.credentials)},
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec},
        ]

    def record(self, value: str) -> Record:
        """Return the record of an object without annotations."""
        return Record(value, self.ttl, self.proxied)

    def marked(self, records: Records, owner: str = OWNER, *, template: str = "") -> Records:
        """Return records together with their markers. An A alias is marked as a CNAME."""
        markers: Records = {}
        for (name, type_), record in records.items():
            word = "cname" if (type_, record.ttl) == ("A", None) else type_.lower()
            marker = (template or self.marker).format(type=word, name=name.replace("*", self.wildcard))
            markers[marker, "TXT"] = Record(f'"{marker_text(owner)}"', self.ttl)
        return records | markers

    def load_balancer(self, name: str) -> Records:
        """Return the records of a name whose target is an AWS load balancer."""
        if isinstance(self.zone, Route53Zone):
            return {(name, type_): Record(LOAD_BALANCER, None) for type_ in ("A", "AAAA")}
        return {(name, "CNAME"): self.record(LOAD_BALANCER)}


def marker_text(owner: str) -> str:
    """Return the text of a marker. It names no object, because each test has namespaces of its own."""
    return f"heritage=external-dns,external-dns/owner={owner}"


def at_route53(zone: Route53Zone) -> Installation:
    """Return an installation with a role and without a prefix."""
    role = f"--aws-assume-role=arn:aws:iam::{ACCOUNT_ID}:role/external-dns"
    return Installation(
        zone, ("--provider=aws", role, "--txt-wildcard-replacement=any"), "{type}-{name}", "{name}", 300
    )


def at_cloudflare(zone: CloudflareZone) -> Installation:
    """Return an installation with the proxy and with the type in its prefix. A TTL of 1 is Auto."""
    flags = ("--provider=cloudflare", "--cloudflare-proxied", "--txt-prefix=k8s.%{record_type}-")
    token = {"CF_API_TOKEN": TOKEN}
    return Installation(zone, flags, "k8s.{type}-{name}", "k8s.-{name}", 1, "*", proxied=True, credentials=token)


def on_bind(zone: BindZone) -> Installation:
    """Return an installation with a prefix and without --rfc2136-min-ttl, so that its records have the TTL 0."""
    key = zone.server.key
    settings = {"host": HOST, "port": zone.server.port, "zone": zone.domain}
    settings |= {"tsig-keyname": key.name, "tsig-secret-alg": key.algorithm}
    flags = [f"--rfc2136-{name}={value}" for name, value in settings.items()]
    flags += ["--provider=rfc2136", "--rfc2136-tsig-axfr", "--txt-prefix=ed-", "--txt-wildcard-replacement=any"]
    secret = {"EXTERNAL_DNS_RFC2136_TSIG_SECRET": key.secret}
    return Installation(zone, tuple(flags), "ed-{type}-{name}", "ed-{name}", 0, credentials=secret)
