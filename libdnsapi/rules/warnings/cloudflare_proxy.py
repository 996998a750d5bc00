"""Warnings about a record that needs Cloudflare's proxy and lacks it, or has it and must not. Clients fail on both."""

from collections.abc import Iterator

from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.api.providers.cloudflare.rules import has_underscore_label, is_tunnel

ANNOTATION = "external-dns.kubernetes.io/cloudflare-proxied"


def is_proxied(spec: RecordSetSpec) -> bool:
    """Return True if a RecordSet asks for the provider's proxy."""
    return (spec.options or {}).get("proxied") is True


def proxy_advice(spec: RecordSetSpec, *, is_generated: bool = False) -> Iterator[str]:
    """Yield a warning for a tunnel without the proxy, and for a proxied CNAME that clients ask for other data."""
    if spec.cname is None:
        return
    has_tunnel = is_tunnel(spec.cname.target)
    if has_tunnel and not is_proxied(spec):
        step = "set spec.options.proxied to true and spec.options.ttl to Auto"
        if spec.provider.name != CLOUDFLARE_PROVIDER:
            step = "give the name another target, such as a private address for an inside view"
        yield f"the target is a Cloudflare Tunnel, which works only as a proxied record at Cloudflare; {step}"
    if not has_tunnel and is_proxied(spec) and has_underscore_label(spec.name):
        step = f'annotate its object with {ANNOTATION}: "false"' if is_generated else "remove spec.options.proxied"
        yield f"the proxy hides this CNAME, so checks of the name fail, such as ACME and DKIM; {step}"


def describe_blocked_ports(name: str) -> str:
    """Return the warning for a host that has kept the proxy, although its object serves no HTTP."""
    return (
        f"{name} is proxied, but its object serves no HTTP on a port that Cloudflare's proxy passes. Annotate the "
        f'object with {ANNOTATION}: "false", or with "true" if the proxy is meant.'
    )
