"""A cluster as most people have it, and the Zones with quotas and roles that 0.6.0 added.

- `route53` and `cloudflare` are exactly what the release's `init --pipeline` prints. The pipelines of 0.6.0 have
  level 2 and list no Services. Those of 0.7.0 and 0.8.0 have level 3 and list them. Since 0.9.0, they have no level.
- Route 53 has a stranger's record, which the Zone's inventory lists. In 0.7.0 it has a second one, `by-hand`, beside
  which the release has published a team's AAAA.
- One Ingress has a wildcard only in `spec.tls`, which only level 2 publishes. A Service asks for a name.
- At Cloudflare, the apex is the CNAME of an Ingress. Only level 3 publishes the MX of a DNSEndpoint beside it.
- `route53-teams` has a full quota of disposable records, with a waiting deletion and a RecordSet that waits for room.
- This cluster is active for `route53-active`, and passive for `route53-passive`.
"""

from collections.abc import Sequence
from contextlib import closing
from typing import ClassVar

from e2e import releases
from e2e.claims import DNS, verdict
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.stack import charts, installation
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.stack import Stack
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from tests.golden.backends import TOKEN, Backend, Cloudflare, Route53, route53_client
from tests.golden.cluster import INVENTORIES, await_word, claim
from tests.golden.printed import run_command
from tests.golden.scenes import WAITING
from tests.golden.sites import NamedSite, create_zones

NETWORKING = "networking.k8s.io/v1"
KINDS = (
    INVENTORIES,
    (EXTERNAL_DNS, "ClusterDNSProvider"),
    (EXTERNAL_DNS, "DNSEndpoint"),
    (NETWORKING, "Ingress"),
    ("v1", "Service"),
)
LIVE = "True/Programmed"
_PUBLISHED_AT_EACH_LEVEL = {
    "app/shop A": ["192.0.2.1"],
    "app/balanced A": ["alias lb-1.us-east-1.elb.amazonaws.com."],
    "app/secure A": ["192.0.2.1"],
    "app/@ CNAME": ["0a1b.cfargotunnel.com"],
    "app/mail A": ["192.0.2.25"],
}
PUBLISHED_AT_LEVEL_2 = _PUBLISHED_AT_EACH_LEVEL | {"app/* A": ["192.0.2.1"]}
PUBLISHED_AT_LEVEL_3 = _PUBLISHED_AT_EACH_LEVEL | {
    "app/db A": ["192.0.2.5"],
    "app/@ MX": [{"preference": 10, "exchange": "mail.example.org"}],
}
"""The RecordSets of the two pipelines."""
BESIDE_STRANGER = "by-hand"
"""The name at which a stranger has the A, and a team's RecordSet has the AAAA."""


class CloudflareOfInit(Cloudflare):
    """The output of `init` has its Secret in the Zone's namespace."""

    values: ClassVar[Document] = {"enabled": True, "settings": {"secretNamespaces": ["dns"]}}


class Teams(Route53):
    variant = "teams"


class Active(Route53):
    variant = "active"


class Passive(Route53):
    variant = "passive"


DOMAINS: dict[type[Backend], str] = {
    Route53: "example.com",
    CloudflareOfInit: "example.org",
    Teams: "teams.example",
    Active: "active.example",
    Passive: "passive.example",
}
_PREVIEWS = {"selector": {"matchLabels": {"publishes": "yes"}}}
_OWN_SUBDOMAIN = {"name": {"pattern": r".+\.{namespace}"}, "types": ["A"]}
_GROUP: Document = {"activePassive": {"group": "prod"}}
SPECS: dict[str, Document] = {
    Route53.name(): {},
    Cloudflare.name(): {},
    Teams.name(): {
        "protection": {"deletionDelay": "24h"},
        "allowedRecordSets": [{"namespaces": _PREVIEWS, "records": [_OWN_SUBDOMAIN]}],
        "quotas": [{"name": "previews", "namespaces": _PREVIEWS, "perNamespace": 4, "total": 4, "disposable": True}],
    },
    Active.name(): _GROUP,
    Passive.name(): _GROUP,
}
PREVIEWS = ("pr-1", "pr-2", "pr-3")
"""With the record of `WAITING`, they fill the quota."""


def make_ingress(name: str, host: str, **annotations: str) -> Document:
    return document(NETWORKING, "Ingress", "app", name, {"rules": [{"host": host}]}, **annotations)


APEX_INGRESS = make_ingress("root", "example.org", target="0a1b.cfargotunnel.com", cloudflare_proxied="true")


def make_secure_ingress(domain: str) -> Document:
    """Return an Ingress for one host, with a certificate for the whole domain."""
    ingress = make_ingress("secure", f"secure.{domain}")
    ingress["spec"]["tls"] = [{"hosts": [f"*.{domain}"], "secretName": "wildcard"}]
    return ingress


def settle(stack: Stack, kube: Kube, sites: Sequence[NamedSite]) -> None:
    """Bring about the whole cluster."""
    route53, cloudflare, teams, active, passive = sites
    _publish_ingresses(stack, kube, route53, cloudflare)
    _fill_quota(kube, teams)
    create_zones(kube, [active])
    await_word(kube, kube.apply(active.own(claim("www"))), LIVE)
    _join_as_passive(stack, kube, passive)


def install_dns_endpoints(stack: Stack, kube: Kube) -> None:
    """Apply the CRD of DNSEndpoint from the chart of the stack's version."""
    values = {"sources": {"dnsEndpoints": {"enabled": True}}}
    rendered = charts.render(values, stack.layout.directory / "endpoints.json", stack.runner.source)
    installation.definitions(kube, rendered.definitions())


def _publish_ingresses(stack: Stack, kube: Kube, route53: NamedSite, cloudflare: NamedSite) -> None:
    install_dns_endpoints(stack, kube)
    metadata = {"namespace": "dns", "name": "token"}
    kube.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"token": TOKEN}})
    apply_init(stack, kube, route53, f"--aws-account-id={ACCOUNT_ID}")
    apply_init(stack, kube, cloudflare, "--secret=token")
    _leave_unmanaged_record(kube, route53, "legacy")
    releases.start_services(releases.with_services(stack, {releases.SOURCES: {}}))

    balanced = make_ingress("balanced", "balanced.example.com")
    shop = make_ingress("shop", "shop.example.com")
    for ingress in kube.apply_all([shop, make_secure_ingress("example.com"), APEX_INGRESS]):
        Implementer(kube).implement(ingress)
    Implementer(kube, ("lb-1.us-east-1.elb.amazonaws.com",)).implement(kube.apply(balanced))
    ports = {"ports": [{"port": 5432}]}
    kube.apply(document("v1", "Service", "app", "db", ports, hostname="db.example.com", target="192.0.2.5"))

    entries = [
        {"dnsName": "example.org", "recordType": "MX", "targets": ["10 mail.example.org"]},
        {"dnsName": "mail.example.org", "recordType": "A", "targets": ["192.0.2.25"]},
    ]
    kube.apply(document(EXTERNAL_DNS, "DNSEndpoint", "app", "mail", {"endpoints": entries}))
    eventually(lambda: _count_live(kube) == len(PUBLISHED_AT_LEVEL_3), what="the records of the pipelines")


def apply_init(stack: Stack, kube: Kube, site: NamedSite, options: str) -> None:
    """Apply the output of the release's `init`, and wait for its Zone."""
    line = f"init {site.backend.domain} --provider={site.backend.service.component} {options}"
    line += f" --namespace=dns --name={site.name} --owner=app=** --pipeline"
    kube.apply_all(load_documents(run_command(stack.runner.source, line)))
    await_word(kube, site.zone, LIVE)


def _leave_unmanaged_record(kube: Kube, site: NamedSite, name: str) -> None:
    site.backend.put(name, "203.0.113.1")
    request = {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: name}}}
    kube.merge_patch(DNS, "Zone", "dns", site.name, request)
    eventually(lambda: name in str(kube.list(*INVENTORIES)), what="the stranger's record in the inventory")


def _count_live(kube: Kube) -> int:
    return sum(verdict(record_set, "Programmed") == LIVE for record_set in kube.list(DNS, "RecordSet"))


def _fill_quota(kube: Kube, site: NamedSite) -> None:
    create_zones(kube, [site])
    for name in (*PREVIEWS, WAITING):
        await_word(kube, kube.apply(site.own(claim(name, at=f"{name}.app"))), LIVE)
    kube.delete(DNS, "RecordSet", "app", site.prefix + WAITING)
    eventually(lambda: not kube.find(DNS, "RecordSet", "app", site.prefix + WAITING), what="a record that waits")
    await_word(kube, kube.apply(site.own(claim("queued", at="queued.app"))), "False/QuotaExceeded")


def _join_as_passive(stack: Stack, kube: Kube, site: NamedSite) -> None:
    """Apply a Zone whose hosted zone another cluster publishes. `www` is there with another address."""
    with closing(route53_client(stack)) as client:
        client.create_hosted_zone(Name=site.backend.domain, CallerReference="blue")
    site.backend.put("www", "203.0.113.2")
    name = f"_dnsapi-active-prod.{site.backend.domain}"
    record = RecordDocument(name=name, type="TXT", ttl=60, values=('"v=1 ledger=0123456789abcdef turn=1 name=blue"',))
    stack.emulator.edit(RecordEdits(hosted_zone_id=site.backend.zone()["id"], put=(record,)))
    kube.apply_all([*site.platform(), site.zone])
    for record_set in kube.apply_all([site.own(claim("www")), site.own(claim("new"))]):
        await_word(kube, record_set, "False/Passive")
