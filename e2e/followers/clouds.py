"""Cloudflare and Google, each with its emulator. Their controllers have no lease to lose on a busy machine."""

from collections.abc import Mapping, Sequence
from threading import Lock

from e2e.emulators.google.app import controller_options
from e2e.followers.site import NS_TTL, Site
from e2e.kube import Document
from e2e.stack import charts, demo
from e2e.stack.providers import cloudflare, google, processes
from e2e.stack.services import replaced

_STARTING = Lock()


def cloudflare_class(site: Site) -> Document:
    """Start Cloudflare, and apply a class for it."""
    url = processes.start_emulator(site.stack, cloudflare.NAME, "--token", cloudflare.TOKEN)["http"]
    _start(site, cloudflare.NAME, cloudflare.NAMESPACES, {"--api-url": url})
    secret, identity, zone_class, *_ = (one for one in demo.documents(cloudflare.EXAMPLE) if one["kind"] != "Namespace")
    return site.apply(secret | {"stringData": {"token": cloudflare.TOKEN}}, identity, demo.open_to_all(zone_class))[-1]


def start_google(site: Site, secret_namespaces: Sequence[str]) -> int:
    """Start Google unless another test has, and return its DNS port."""
    with _STARTING:
        addresses = processes.start_emulator(site.stack, google.NAME, f"--apex-ttl={NS_TTL}")
        url = addresses["http"]
        options = {f"--{name.replace('_', '-')}": value for name, value in controller_options(url).items()}
        _start(site, google.NAME, secret_namespaces, options, GCE_METADATA_HOST=url.removeprefix("http://"))
    return int(addresses["dns"].rpartition(":")[2])


def _start(site: Site, provider: str, namespaces: Sequence[str], options: Mapping[str, str], **variables: str) -> None:
    if not processes.has_controller(site.stack, provider):
        arguments = replaced(
            processes.install(site.stack, site.kube, provider, charts.only(provider, namespaces)), options
        )
        processes.start_controller(site.stack, provider, [*arguments, "--no-leader-elect"], **variables)
