"""An account at each provider, which both clusters use. Each class deletes its zones where the provider can."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import partial

import dns.query
import dns.rcode
import dns.update

from e2e.active_passive.clusters import WITHOUT_LEASE, Pair, controller_of
from e2e.dnssec.judges import zone_text
from e2e.emulators import client
from e2e.emulators.azure.world import CLIENT, GROUP, SECRET, SUBSCRIPTION, TENANT
from e2e.emulators.cloudflare.__main__ import ACCOUNT
from e2e.emulators.cloudflare.remote import Remote
from e2e.emulators.google.app import controller_options
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT
from e2e.emulators.route53 import remote as route53
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.rfc2136_service import tsig
from e2e.nameservers.server import HOST
from e2e.stack import demo
from e2e.stack.layout import ACCOUNT_ID, ROOT
from e2e.stack.providers import azure, cloudflare, google, processes, rfc2136
from e2e.suite import manifests

BIND = rfc2136.NAME
_SECRET_NAMESPACES = {
    BIND: [rfc2136.NAMESPACE],
    cloudflare.NAME: list(cloudflare.NAMESPACES),
    google.NAME: [google.NAMESPACE],
    azure.NAME: [azure.NAMESPACE],
}
INIT_NAMESPACES = ("rebuilt-bind", "rebuilt-five", "rebuilt-late", "recipes")
"""`init` puts the Secret beside the Zone, so all controllers may read the Secrets of these namespaces."""
PROVIDERS = (BIND, "route53", cloudflare.NAME, google.NAME, azure.NAME)
_READS = re.compile(r"get|list|read|token|verify", re.IGNORECASE)


@dataclass(frozen=True)
class Account:
    """`platform` ends with the ZoneClass. The result of `count_writes` changes with each write."""

    platform: list[Document]
    dns_port: int
    count_writes: Callable[[], Mapping[str, int]]
    init_options: str
    """The options of `kubectl dns init` for this account, without that for its Secret."""
    put_by_hand: Callable[[str, str, str], object]
    """Creates or replaces an A record without dnsapi. It takes the domain, the relative name and the address."""


def build_values(providers: Iterable[str]) -> Document:
    """Return the chart values for Ingresses and these providers."""
    chosen: Document = {
        "core": WITHOUT_LEASE,
        "route53": {"settings": {"requestsPerSecond": 100}, **WITHOUT_LEASE},
        "sources": {"enabled": True, "settings": {"source": ["ingress"]}, **WITHOUT_LEASE},
    }
    for name in _SECRET_NAMESPACES.keys() & providers:
        namespaces = [*_SECRET_NAMESPACES[name], *INIT_NAMESPACES]
        chosen[name] = {"enabled": True, "settings": {"secretNamespaces": namespaces}, **WITHOUT_LEASE}
    return chosen


def open_account(pair: Pair, provider: str, domain: str) -> Account:
    """Start a provider, and its controller in both clusters. At BIND, each domain gets its own server."""
    if provider == BIND:
        return _open_bind(pair, domain)
    clouds = {"route53": _open_route53, "cloudflare": _open_cloudflare, "google": _open_google, "azure": _open_azure}
    return clouds[provider](pair)


def _open_bind(pair: Pair, domain: str) -> Account:
    layout, name = pair.blue.stack.layout, domain.replace(".", "-")
    server = Bind(layout.directory / name, zones=[domain], first_version=zone_text(f"{name}.servers.example", 1))
    server.forget()  # records of an earlier run would be conflicts
    server.start()
    (server.folder / "named.pid").replace(layout.pids / f"{name}.pid")  # so it ends with the stack
    _add_controllers(pair, BIND, {})
    return Account(
        rfc2136.platform(server, name),
        server.port,
        lambda: {"serial": server.serial(domain)},
        f"--provider {BIND} --public --rfc2136-host {HOST} --rfc2136-port {server.port} "
        f"--rfc2136-tsig-keyname {server.key.name}",
        partial(_put_at_bind, server),
    )


def _open_route53(pair: Pair) -> Account:
    emulator = pair.blue.stack.emulator
    zone_class = manifests.zone_class(manifests.DELETE, "Delete")
    platform = [manifests.namespace(manifests.PLATFORM), manifests.identity(ACCOUNT_ID), zone_class]
    return Account(
        platform,
        emulator.dns_port,
        lambda: _select_writes(emulator.calls()),
        f"--provider route53 --aws-account-id {ACCOUNT_ID}",
        partial(_put_at_route53, emulator),
    )


def _open_cloudflare(pair: Pair) -> Account:
    addresses = processes.start_emulator(pair.blue.stack, cloudflare.NAME, "--token", cloudflare.TOKEN)
    remote = Remote(addresses["http"])
    _add_controllers(pair, cloudflare.NAME, {"--api-url": remote.api})
    platform = _read_platform(cloudflare.NAME, {"token": cloudflare.TOKEN})
    return Account(
        platform,
        _read_port(addresses),
        lambda: _select_writes(remote.calls()),
        f"--provider cloudflare --cloudflare-account-id {ACCOUNT}",
        partial(_put_at_cloudflare, remote),
    )


def _open_google(pair: Pair) -> Account:
    addresses = processes.start_emulator(pair.blue.stack, google.NAME)
    url = addresses["http"]
    options = {f"--{name.replace('_', '-')}": value for name, value in controller_options(url).items()}
    _add_controllers(pair, google.NAME, options, GCE_METADATA_HOST=url.removeprefix("http://"))
    platform = _read_platform(google.NAME, {"key.json": key_file()}, projectID=PROJECT)
    return Account(
        platform,
        _read_port(addresses),
        lambda: _select_writes(client.state(url)["calls"]),
        f"--provider google --google-project {PROJECT}",
        partial(_put_at_emulator, url),
    )


def _open_azure(pair: Pair) -> Account:
    addresses = processes.start_emulator(pair.blue.stack, azure.NAME)
    url = addresses["http"]
    authority = pair.blue.stack.layout.ports(processes.emulator_name(azure.NAME)).with_suffix(".pem")
    options = {"--api-url": url, "--login-url": addresses["login"]}
    _add_controllers(pair, azure.NAME, options, SSL_CERT_FILE=str(authority), AZURE_POD_IDENTITY_AUTHORITY_HOST=url)
    platform = _read_platform(azure.NAME, {"clientSecret": SECRET})
    return Account(
        platform,
        _read_port(addresses),
        lambda: _select_writes(client.state(url)["calls"]),
        f"--provider azure --azure-subscription-id {SUBSCRIPTION} --azure-resource-group {GROUP} "
        f"--azure-tenant-id {TENANT} --azure-client-id {CLIENT}",
        partial(_put_at_emulator, url),
    )


def _put_at_bind(server: Bind, domain: str, host: str, address: str) -> None:
    update = dns.update.UpdateMessage(domain, keyring=tsig(server.key))
    update.replace(host, 60, "A", address)
    assert dns.query.tcp(update, HOST, port=server.port, timeout=30).rcode() == dns.rcode.NOERROR


def find_hosted_zone(emulator: route53.Remote, domain: str) -> str:
    """Return the id of a domain's only zone at Route 53."""
    (zone,) = (zone for zone in emulator.zones() if zone["name"] == f"{domain}.")
    return str(zone["id"])


def _put_at_route53(emulator: route53.Remote, domain: str, host: str, address: str) -> None:
    record = RecordDocument(name=f"{host}.{domain}", type="A", ttl=60, values=(address,))
    emulator.edit(RecordEdits(hosted_zone_id=find_hosted_zone(emulator, domain), put=(record,)))


def _put_at_cloudflare(remote: Remote, domain: str, host: str, address: str) -> None:
    (zone,) = (zone for zone in remote.zones() if zone["name"] == domain)
    fields = {"name": f"{host}.{domain}", "type": "A", "content": address, "ttl": 60}
    for record in zone["records"]:
        if (record["name"], record["type"]) == (fields["name"], "A"):
            fields["id"] = record["id"]  # without it, the name would get a second address
    remote.put(zone["id"], **fields)


def _put_at_emulator(url: str, domain: str, host: str, address: str) -> None:
    client.control(url, "POST", "/addresses", {"domain": domain, "host": host, "address": address})


def _add_controllers(pair: Pair, provider: str, options: Mapping[str, str], **variables: str) -> None:
    for cluster in pair:
        cluster.add(controller_of(provider), options, **variables)


def _read_platform(provider: str, credentials: Mapping[str, str], **identity_fields: str) -> list[Document]:
    """Return the first Secret, identity and class of a provider's example."""
    first = {document["kind"]: document for document in reversed(demo.documents(ROOT / "examples" / provider))}
    identity = first[f"{provider.title()}Identity"]
    identity["spec"] |= identity_fields
    return [first["Secret"] | {"stringData": credentials}, identity, demo.open_to_all(first["ZoneClass"])]


def _read_port(addresses: Mapping[str, str]) -> int:
    return int(addresses["dns"].rpartition(":")[2])


def _select_writes(calls: Mapping[str, int]) -> dict[str, int]:
    return {action: count for action, count in calls.items() if not _READS.search(action)}
