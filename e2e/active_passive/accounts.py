"""An account at each provider, which both clusters use. Each class deletes its zones where the provider can."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from e2e.active_passive.clusters import WITHOUT_LEASE, Pair, controller_of
from e2e.dnssec.judges import zone_text
from e2e.emulators import client
from e2e.emulators.azure.world import SECRET
from e2e.emulators.cloudflare.remote import Remote
from e2e.emulators.google.app import controller_options
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT
from e2e.kube import Document
from e2e.nameservers.bind import Bind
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
PROVIDERS = (BIND, "route53", cloudflare.NAME, google.NAME, azure.NAME)
_READS = re.compile(r"get|list|read|token|verify", re.IGNORECASE)


@dataclass(frozen=True)
class Account:
    """`platform` ends with the ZoneClass. The result of `count_writes` changes with each write."""

    platform: list[Document]
    dns_port: int
    count_writes: Callable[[], Mapping[str, int]]


def build_values(providers: Iterable[str]) -> Document:
    """Return the chart values for Ingresses and these providers."""
    chosen: Document = {
        "core": WITHOUT_LEASE,
        "route53": {"settings": {"requestsPerSecond": 100}, **WITHOUT_LEASE},
        "sources": {"enabled": True, "settings": {"source": ["ingress"]}, **WITHOUT_LEASE},
    }
    for name in _SECRET_NAMESPACES.keys() & providers:
        chosen[name] = {"enabled": True, "settings": {"secretNamespaces": _SECRET_NAMESPACES[name]}, **WITHOUT_LEASE}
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
    return Account(rfc2136.platform(server, name), server.port, lambda: {"serial": server.serial(domain)})


def _open_route53(pair: Pair) -> Account:
    emulator = pair.blue.stack.emulator
    zone_class = manifests.zone_class(manifests.DELETE, "Delete")
    platform = [manifests.namespace(manifests.PLATFORM), manifests.identity(ACCOUNT_ID), zone_class]
    return Account(platform, emulator.dns_port, lambda: _select_writes(emulator.calls()))


def _open_cloudflare(pair: Pair) -> Account:
    addresses = processes.start_emulator(pair.blue.stack, cloudflare.NAME, "--token", cloudflare.TOKEN)
    remote = Remote(addresses["http"])
    _add_controllers(pair, cloudflare.NAME, {"--api-url": remote.api})
    platform = _read_platform(cloudflare.NAME, {"token": cloudflare.TOKEN})
    return Account(platform, _read_port(addresses), lambda: _select_writes(remote.calls()))


def _open_google(pair: Pair) -> Account:
    addresses = processes.start_emulator(pair.blue.stack, google.NAME)
    url = addresses["http"]
    options = {f"--{name.replace('_', '-')}": value for name, value in controller_options(url).items()}
    _add_controllers(pair, google.NAME, options, GCE_METADATA_HOST=url.removeprefix("http://"))
    platform = _read_platform(google.NAME, {"key.json": key_file()}, projectID=PROJECT)
    return Account(platform, _read_port(addresses), lambda: _select_writes(client.state(url)["calls"]))


def _open_azure(pair: Pair) -> Account:
    addresses = processes.start_emulator(pair.blue.stack, azure.NAME)
    url = addresses["http"]
    authority = pair.blue.stack.layout.ports(processes.emulator_name(azure.NAME)).with_suffix(".pem")
    options = {"--api-url": url, "--login-url": addresses["login"]}
    _add_controllers(pair, azure.NAME, options, SSL_CERT_FILE=str(authority), AZURE_POD_IDENTITY_AUTHORITY_HOST=url)
    platform = _read_platform(azure.NAME, {"clientSecret": SECRET})
    return Account(platform, _read_port(addresses), lambda: _select_writes(client.state(url)["calls"]))


def _add_controllers(pair: Pair, provider: str, options: Mapping[str, str], **variables: str) -> None:
    for cluster in pair:
        cluster.add(controller_of(provider), options, **variables)


def _read_platform(provider: str, credentials: Mapping[str, str], **identity_fields: str) -> list[Document]:
    """Return the first Secret, identity and class of a provider's example."""
    first = {document["kind"]: document for document in reversed(demo.documents(ROOT / "examples" / provider))}
    identity = first[f"{provider.title()}Identity"]
    identity["spec"] |= identity_fields
    return [first["Secret"] | {"stringData": credentials}, identity, first["ZoneClass"]]


def _read_port(addresses: Mapping[str, str]) -> int:
    return int(addresses["dns"].rpartition(":")[2])


def _select_writes(calls: Mapping[str, int]) -> dict[str, int]:
    return {action: count for action, count in calls.items() if not _READS.search(action)}
