"""A cluster that relies on the defaults of 0.8.0, before and after its owner takes the upgrade steps.

- `route53` has no protection, and two teams use it. They share a name, have adopted a stranger's record without
  permission, and have an AAAA beside a stranger's A.
- The pipeline `plain` has no level. It publishes there, at Cloudflare, and in a private child Zone, whose name it also
  publishes in the public parent. It ignores `cloudflare-proxied: 1`, and refuses a name with an underscore.
- The pipeline `external-dns` is what `migrate` prints, after the switch. It has taken over a host and the wildcard of
  its certificate.
- `route53-rebuildable` is what `init --rebuildable` prints, and its zone has receipts.
"""

from collections.abc import Iterator, Sequence

from e2e import releases
from e2e.claims import DNS, verdict
from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.stack import Stack
from e2e.suite.sources import EXTERNAL_DNS, Implementer, hosted_zone
from e2e.switch.installation import at_route53
from e2e.switch.zones import Record, Route53Zone
from tests.golden import printed
from tests.golden.backends import Backend, Cloudflare, PrivateRoute53, Route53
from tests.golden.cluster import INVENTORIES, await_word, claim, made
from tests.golden.everyday import (
    LIVE,
    NETWORKING,
    apply_init,
    make_ingress,
    make_secure_ingress,
)
from tests.golden.sites import NamedSite, create_zones, request_comparison


class Rebuildable(Route53):
    variant = "rebuildable"


DOMAINS: dict[type[Backend], str] = {
    Route53: "example.com",
    PrivateRoute53: "int.example.com",
    Cloudflare: "example.org",
    Rebuildable: "rebuildable.example",
}
SPECS: dict[str, Document] = {kind.name(): {} for kind in DOMAINS}
KINDS = (INVENTORIES, (EXTERNAL_DNS, "ClusterDNSProvider"), (NETWORKING, "Ingress"))
CLUSTER_NAME = "prod"
MIGRATED = "migrated.example"
PLAIN, MIGRATING = "plain", "external-dns"
"""The names of the two pipelines."""
RECEIPTS = "_dnsapi-active-_"
"""The names of the pages of receipts begin like this."""
_IPV6 = {"addresses": ["2001:db8::1"]}
_PUBLISHED_WITHOUT_LEVEL = ("shop.example.com", "secure.example.org", "*.example.org", "short.example.org")
_PRIVATE_NAME = "payroll.int.example.com"


def moments(stack: Stack, kube: Kube, sites: Sequence[NamedSite]) -> Iterator[str]:
    """Bring about each moment, and yield its name."""
    route53, private, cloudflare, rebuildable = sites
    create_zones(kube, [route53, private, cloudflare])
    releases.start_services(releases.with_services(stack, {releases.SOURCES: {}}))

    apply_init(stack, kube, rebuildable, f"--aws-account-id={ACCOUNT_ID} --rebuildable")
    _expose(kube, make_ingress("rebuilt", f"www.{rebuildable.backend.domain}"))
    _share_zone(kube, route53)
    _publish_without_level(kube, [route53, private, cloudflare])
    _migrate(stack, kube)
    eventually(lambda: RECEIPTS in str(rebuildable.backend.zone()), what="the receipts", within=150)
    yield "untouched"

    _take_upgrade_steps(stack, kube)
    yield "prepared"


def _expose(kube: Kube, *ingresses: Document) -> None:
    for ingress in kube.apply_all(ingresses):
        Implementer(kube).implement(ingress)


def _await_names(kube: Kube, *names: str) -> None:
    """Wait until each name is live, in as many Zones as it is listed."""

    def list_live() -> list[str]:
        live = [found for found in kube.list(DNS, "RecordSet") if verdict(found, "Programmed") == LIVE]
        return sorted(found["status"]["fqdn"] for found in live if found["status"]["fqdn"] in names)

    eventually(list_live, sorted(names).__eq__, what=f"the records of {names}")


def _share_zone(kube: Kube, site: NamedSite) -> None:
    kube.merge_patch("v1", "Namespace", "", "other", {"metadata": {"labels": {"publishes": "yes"}}})
    for name in ("legacy", "by-hand", "taken"):
        site.backend.put(name, "203.0.113.1")
    request_comparison(kube, [site], "1")

    record_sets = [
        claim("shared"),
        claim("shared", "AAAA", namespace="other", aaaa=_IPV6),
        claim("legacy", adoption={"enabled": True}, a={"addresses": ["203.0.113.1"]}),
        claim("by-hand", "AAAA", aaaa=_IPV6),
    ]
    for record_set in record_sets:
        await_word(kube, kube.apply(site.own(record_set)), LIVE)
    await_word(kube, kube.apply(site.own(claim("taken", namespace="other"))), "False/ProviderConflict")


def _publish_without_level(kube: Kube, sites: Sequence[NamedSite]) -> None:
    spec = {"type": "dns-api", "zones": {"refs": [site.zone_ref for site in sites]}}
    kube.apply(made(EXTERNAL_DNS, "ClusterDNSProvider", "", PLAIN, spec))
    _expose(
        kube,
        make_ingress("shop", "shop.example.com"),
        make_ingress("payroll", _PRIVATE_NAME),
        make_ingress("short", "short.example.org", cloudflare_proxied="1"),
        make_ingress("odd", "shop.example.com", hostname="old_shop.example.com"),
        make_secure_ingress("example.org"),
    )
    _await_names(kube, *_PUBLISHED_WITHOUT_LEVEL, _PRIVATE_NAME, _PRIVATE_NAME)


def _migrate(stack: Stack, kube: Kube) -> None:
    zone = Route53Zone(MIGRATED, stack.emulator, hosted_zone(stack.emulator.http, MIGRATED))
    record = Record("192.0.2.1", 300)
    zone.put(at_route53(zone).marked({("secure", "A"): record, ("*", "A"): record}))
    ingress = make_secure_ingress(MIGRATED)
    ingress["metadata"]["name"] = "migrated"
    _expose(kube, ingress)

    deployment = printed.make_deployment(MIGRATED, "--provider=aws", "--txt-wildcard-replacement=any")
    manifests = printed.run_migrate(stack.runner.source, deployment, f"--aws-account-id={ACCOUNT_ID}")
    kube.apply_all(load_documents(manifests))
    _edit_pipeline(kube, MIGRATING, preview=None)
    _await_names(kube, f"secure.{MIGRATED}", f"*.{MIGRATED}")


def _edit_pipeline(kube: Kube, name: str, **spec: object) -> None:
    kube.merge_patch(EXTERNAL_DNS, "ClusterDNSProvider", "", name, {"spec": spec})


def _take_upgrade_steps(stack: Stack, kube: Kube) -> None:
    """Take those steps of CHANGELOG.md that concern this cluster, while 0.8.0 still runs."""
    remove_markers = f"migrate remove-markers {MIGRATING} --yes --kubeconfig {stack.control_plane.kubeconfig}"
    printed.run_command(stack.runner.source, remove_markers)
    _edit_pipeline(kube, MIGRATING, takeOver=None)

    for name in (PLAIN, MIGRATING):
        _edit_pipeline(kube, name, compatibility={"level": 3})
    _await_names(kube, "old_shop.example.com", "short.example.org")
