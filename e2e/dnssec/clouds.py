"""A Zone at Cloudflare or Google, each with its emulator and controller."""

from pathlib import Path

from e2e.dnssec.site import UNSIGNED, Site, zone_in
from e2e.emulators.cloudflare.remote import Remote
from e2e.emulators.google.app import controller_options
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT
from e2e.kube import Document
from e2e.stack import demo
from e2e.stack.providers import cloudflare, google, processes

TTL = 60
"""Of all records, also the keys. Cloudflare takes no lower one."""


def at_cloudflare(site: Site) -> Document:
    """Publish an unsigned Zone at Cloudflare."""
    url, port = _emulator(site, cloudflare.NAME, "--token", cloudflare.TOKEN)
    site.controllers.add(cloudflare.NAME, cloudflare.NAMESPACES[0], {"--api-url": Remote(url).api}, TTL)
    return _publish(site, port, cloudflare.EXAMPLE, {"token": cloudflare.TOKEN})


def at_google(site: Site) -> Document:
    """Publish an unsigned Zone at Google."""
    url, port = _emulator(site, google.NAME)
    options = {f"--{name.replace('_', '-')}": value for name, value in controller_options(url).items()}
    site.controllers.add(google.NAME, google.NAMESPACE, options, TTL, GCE_METADATA_HOST=url.removeprefix("http://"))
    return _publish(site, port, google.EXAMPLE, {"key.json": key_file()}, projectID=PROJECT)


def _emulator(site: Site, provider: str, *options: str) -> tuple[str, int]:
    addresses = processes.start_emulator(site.controllers.stack, provider, f"--apex-ttl={TTL}", *options)
    site.started.callback(processes.stop, site.controllers.stack, provider)
    return addresses["http"], int(addresses["dns"].rpartition(":")[2])


def _publish(site: Site, port: int, example: Path, data: Document, **account: str) -> Document:
    secret, identity, zone_class, *_ = (one for one in demo.documents(example) if one["kind"] != "Namespace")
    site.apply(
        secret | {"stringData": data}, identity | {"spec": identity["spec"] | account}, demo.open_to_all(zone_class)
    )
    return site.publish(zone_in(zone_class, site.name, site.domain, UNSIGNED), port, TTL)
