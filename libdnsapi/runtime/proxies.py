"""Chooses the proxy for a URL as Go programs do, because clusters give all their pods the same variables.

Python's own rules know no address ranges. Go's: https://pkg.go.dev/golang.org/x/net/http/httpproxy#Config
"""

import os
from contextlib import suppress
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network
from urllib.parse import urlsplit

from libdnsapi.api.domains import is_subdomain

_Address = IPv4Address | IPv6Address
_PORTS = {"http": 80, "https": 443}


def proxy_for(url: str) -> str | None:
    """Return the URL of the proxy that HTTPS_PROXY or HTTP_PROXY names, or None for a direct connection."""
    scheme = urlsplit(url).scheme
    proxy = _variable(f"{scheme}_proxy")
    if not proxy or is_exempt_from_proxy(url):
        return None
    return proxy if "://" in proxy else f"http://{proxy}"


def is_exempt_from_proxy(url: str) -> bool:
    """Return True if the URL's host is this machine, or if NO_PROXY has an entry for it."""
    parts = urlsplit(url)
    host, port = parts.hostname or "", str(parts.port or _PORTS.get(parts.scheme))
    address = _address(host)
    if host == "localhost" or (address is not None and address.is_loopback):
        return True
    entries = filter(None, map(str.strip, _variable("no_proxy").lower().split(",")))
    return any(_matches(entry, address or host, port) for entry in entries)


def describe_proxy(proxy: str | None) -> str:
    """Return the end of a message about a failed connection: it names the proxy, without its credentials."""
    if not proxy:
        return ""
    return f" through the proxy {proxy.rpartition('@')[2].rpartition('://')[2].rstrip('/')}"


def _variable(name: str) -> str:
    return os.environ.get(name.upper()) or os.environ.get(name, "")


def _matches(entry: str, host: _Address | str, port: str) -> bool:
    if entry == "*":
        return True
    if "/" in entry:
        with suppress(ValueError):
            return not isinstance(host, str) and host in ip_network(entry, strict=False)
    name, only_port = _split(entry)
    if only_port not in {"", port}:
        return False
    if not isinstance(host, str):
        return host == _address(name)
    if name.startswith((".", "*.")):
        return host.endswith(name.removeprefix("*"))
    return bool(name) and is_subdomain(host, name)


def _split(entry: str) -> tuple[str, str]:
    """Return host and port. An IPv6 address has a port only after brackets."""
    if entry.count(":") != 1 and "]:" not in entry:
        return entry, ""
    host, _, port = entry.rpartition(":")
    return host.strip("[]"), port


def _address(host: str) -> _Address | None:
    try:
        address = ip_address(host)
    except ValueError:
        return None
    return getattr(address, "ipv4_mapped", None) or address
