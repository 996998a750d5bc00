"""A cluster of 0.9.0 with names that it does not publish: reserved names, dependent names and private names.

- `route53` is what `init --all-namespaces --owner app=www --owner dns=mail` prints. Its rule for everybody has
  `except`, and refuses a RecordSet and an Ingress. Two records of a team wait, because hand-made records depend on
  their names.
- The pipeline `external-dns` is what `migrate` prints, after the switch. Its `except` refuses an Ingress.
- The pipeline `split` migrates `route53-public` and its private child `route53-private`. Both are protected. For the
  private names, it has probes in the public Zone. For the wildcard of a certificate, it has a marker query.

`scenes.WITHHELD_MOMENTS` describes the moments.
"""

import json
from collections.abc import Iterator, Sequence

from e2e import releases
from e2e.claims import DNS, verdict
from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.services import ROUTE53
from e2e.stack.stack import Stack
from e2e.suite.sources import EXTERNAL_DNS, Implementer, hosted_zone
from e2e.switch.installation import OWNER, at_route53
from e2e.switch.zones import Record, Route53Zone
from e2e.toolchain import daemons
from tests.golden import printed
from tests.golden.backends import Backend, PrivateRoute53, Route53
from tests.golden.cluster import INVENTORIES, await_word, claim, made
from tests.golden.everyday import LIVE, NETWORKING, make_ingress, make_secure_ingress
from tests.golden.sites import NamedSite, create_zones, request_comparison


class Public(Route53):
    variant = "public"


PUBLIC, PRIVATE, MIGRATED = "example.net", "int.example.net", "migrated.example"
DOMAINS: dict[type[Backend], str] = {Route53: "example.com", Public: PUBLIC, PrivateRoute53: PRIVATE}
SPECS: dict[str, Document] = {kind.name(): {"protection": {"deletionDelay": "1h"}} for kind in DOMAINS}
KINDS = (INVENTORIES, (EXTERNAL_DNS, "ClusterDNSProvider"), (NETWORKING, "Ingress"))
ADDRESS, HAND_MADE = "192.0.2.1", "203.0.113.1"
REFUSED, WAITS = "False/NotAllowedByZone", "False/ProviderConflict"
DEPENDENT = {"mx": "mx.apps", "api": "api.shop.apps"}
"""The names of the waiting RecordSets. One is the target of the MX, and one would end the answers for `shop.apps`."""
_ROLE = "sources.dns.appthrust.io/private-name"


def moments(stack: Stack, kube: Kube, sites: Sequence[NamedSite]) -> Iterator[str]:
    """Bring about each moment, and yield its name."""
    route53, public, private = sites
    releases.start_services(releases.with_services(stack, {releases.SOURCES: {}}))
    _reserve_names(stack, kube, route53)
    _ask_for_dependent_names(stack, kube, route53)
    _migrate_with_exception(stack, kube)
    _preview_private_names(stack, kube, public, private)
    yield "preview"

    _edit_pipeline(kube, "split", preview=None)
    _await_role(kube, "payroll", "Kept")
    _await_role(kube, "crm", "Checked")
    _await_verdict(kube, f"wiki.{PRIVATE}", LIVE)
    yield "switched"

    daemons.stop_recorded(ROUTE53.name, stack.layout.pids)
    _expose(kube, make_ingress("hr", f"hr.{PRIVATE}"))
    _await_role(kube, "hr", "AdoptOnly")
    yield "searching"

    _edit_pipeline(kube, "split", takeOver=None)
    eventually(lambda: "about to be deleted" in str(_list_record_sets(kube, f"hr.{PRIVATE}")), what="the last look")
    kube.delete(NETWORKING, "Ingress", "app", "payroll")
    eventually(lambda: not _list_record_sets(kube, f"payroll.{PRIVATE}"), what="two records that wait")
    _expose(kube, make_ingress("payroll", f"payroll.{PRIVATE}"))
    _await_role(kube, "payroll", "AdoptOnly")
    yield "ended"


def _reserve_names(stack: Stack, kube: Kube, site: NamedSite) -> None:
    line = f"init {site.backend.domain} --provider=route53 --aws-account-id={ACCOUNT_ID} --namespace=dns"
    line += f" --name={site.name} --all-namespaces --owner=app=www --owner=dns=mail"
    kube.apply_all(load_documents(printed.run_command(stack.runner.source, line)))
    await_word(kube, site.zone, LIVE)

    await_word(kube, kube.apply(site.own(claim("www", namespace="other"))), REFUSED)
    await_word(kube, kube.apply(site.own(claim("blog", namespace="other"))), LIVE)
    _expose(kube, make_ingress("mail", "mail.example.com"), make_ingress("shop", "shop.example.com"))
    _await_verdict(kube, "shop.example.com", LIVE)


def _ask_for_dependent_names(stack: Stack, kube: Kube, site: NamedSite) -> None:
    zone = Route53Zone(site.backend.domain, stack.emulator, site.backend.zone()["id"])
    zone.put({("@", "MX"): Record("10 mx.apps.example.com.", 300), ("*.apps", "A"): Record(HAND_MADE, 300)})
    request_comparison(kube, [site], "1")
    eventually(lambda: "*.apps" in str(kube.list(*INVENTORIES)), what="the hand-made records in the inventory")
    for name, host in DEPENDENT.items():
        await_word(kube, kube.apply(site.own(claim(name, at=host))), WAITS)


def _migrate_with_exception(stack: Stack, kube: Kube) -> None:
    zone = Route53Zone(MIGRATED, stack.emulator, hosted_zone(stack.emulator.http, MIGRATED))
    zone.put(at_route53(zone).marked({("store", "A"): Record(ADDRESS, 300)}))
    _expose(kube, make_ingress("store", f"store.{MIGRATED}"), make_ingress("vpn", f"vpn.{MIGRATED}"))

    deployment = printed.make_deployment(MIGRATED, "--provider=aws")
    manifests = load_documents(printed.run_migrate(stack.runner.source, deployment, f"--aws-account-id={ACCOUNT_ID}"))
    (pipeline,) = (found for found in manifests if found["kind"] == "ClusterDNSProvider")
    pipeline["spec"]["allowedRecords"]["name"]["except"] = ["vpn"]
    kube.apply_all(manifests)
    _edit_pipeline(kube, pipeline["metadata"]["name"], preview=None)
    _await_verdict(kube, f"store.{MIGRATED}", LIVE)


def _preview_private_names(stack: Stack, kube: Kube, public: NamedSite, private: NamedSite) -> None:
    """In the public zone, ExternalDNS has marked `payroll` and `hr`, `wiki` is hand-made, and `crm` does not exist."""
    create_zones(kube, [public, private])
    zone = Route53Zone(PUBLIC, stack.emulator, public.backend.zone()["id"])
    marked = at_route53(zone).marked({(f"{host}.int", "A"): Record(ADDRESS, 300) for host in ("payroll", "hr")})
    zone.put(marked | {("wiki.int", "A"): Record(HAND_MADE, 300)})
    take_over = {"txtOwnerId": OWNER}
    permission = {"metadata": {"annotations": {"dns.appthrust.io/allow-marker-adoption": json.dumps(take_over)}}}
    for site in (public, private):
        kube.merge_patch(DNS, "Zone", "dns", site.name, permission)
    request_comparison(kube, [public], "1")

    spec = {
        "type": "dns-api",
        "zones": {"refs": [public.zone_ref, private.zone_ref]},
        "takeOver": take_over,
        "preview": True,
    }
    kube.apply(made(EXTERNAL_DNS, "ClusterDNSProvider", "", "split", spec))
    _expose(kube, make_secure_ingress(PUBLIC))
    for host in ("payroll", "wiki", "crm"):
        _expose(kube, make_ingress(host, f"{host}.{PRIVATE}"))
        _await_role(kube, host, "AdoptOnly")
    _await_verdict(kube, f"payroll.{PRIVATE}", "False/WouldAdopt")


def _expose(kube: Kube, *ingresses: Document) -> None:
    for ingress in kube.apply_all(ingresses):
        Implementer(kube, (ADDRESS,)).implement(ingress)


def _edit_pipeline(kube: Kube, name: str, **spec: object) -> None:
    kube.merge_patch(EXTERNAL_DNS, "ClusterDNSProvider", "", name, {"spec": spec})


def _list_record_sets(kube: Kube, name: str) -> list[Document]:
    return [found for found in kube.list(DNS, "RecordSet") if found.get("status", {}).get("fqdn") == name]


def _await_verdict(kube: Kube, name: str, expected: str) -> None:
    """Wait until a RecordSet of a name has this condition `Programmed`."""

    def list_verdicts() -> list[str]:
        return [verdict(found, "Programmed") for found in _list_record_sets(kube, name)]

    eventually(list_verdicts, lambda verdicts: expected in verdicts, what=f"{expected} of {name}")


def _await_role(kube: Kube, host: str, role: str) -> None:
    """Wait until a RecordSet of a host in the private domain has this role."""

    def list_roles() -> list[str]:
        return [found["metadata"]["annotations"].get(_ROLE) for found in _list_record_sets(kube, f"{host}.{PRIVATE}")]

    eventually(list_roles, lambda roles: role in roles, what=f"the role {role} of {host}")
