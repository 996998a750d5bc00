"""The servers that the controller may connect to: the setting `--allowed-servers`. Pure."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network

from libdnsapi.api.providers.rfc2136.identity import DNS_PORT, PORT_PATTERN

FORM = (
    "must be names (ns1.example.net, *.example.net), addresses or networks (10.0.0.0/8), each with :PORT or :* if the "
    "port is not 53; write an IPv6 address without brackets, and with a port as 2001:db8::1/128:5353"
)
_WITH_PORT = re.compile(rf"([^:]+|.+/[0-9]+):({PORT_PATTERN}|\*)")
_NAME = re.compile(r"(\*\.)?([a-z0-9-]+\.)*[a-z0-9-]*[a-z][a-z0-9-]*")


@dataclass(frozen=True, slots=True)
class Rule:
    """An entry of `--allowed-servers`. `host` is a network, a name, or `*.` and a suffix. `port` is None for any."""

    host: IPv4Network | IPv6Network | str
    port: int | None

    @classmethod
    def parse(cls, text: str) -> Rule:
        """Parse one entry of `--allowed-servers`. Raises ValueError."""
        parts = _WITH_PORT.fullmatch(text)
        host, port = (parts[1], None if parts[2] == "*" else int(parts[2])) if parts else (text, DNS_PORT)
        name = host.lower().removesuffix(".")
        try:
            return cls(name if _NAME.fullmatch(name) else ip_network(host), port)
        except ValueError:
            raise ValueError(FORM) from None

    def covers(self, host: str) -> bool:
        """Return True if the entry names this host name, or contains this address."""
        address = as_address(host)
        if not isinstance(self.host, str):
            return address is not None and address in self.host
        return host.endswith(self.host[1:]) if self.host.startswith("*.") else host == self.host


@dataclass(frozen=True, slots=True)
class AllowedServers:
    """The entries of `--allowed-servers`. Without any, every DNS server is allowed."""

    rules: tuple[Rule, ...] = ()

    @classmethod
    def parse(cls, entries: Iterable[str]) -> AllowedServers:
        """Parse all entries of `--allowed-servers`. Raises ValueError."""
        return cls(tuple(map(Rule.parse, entries)))

    def allows(self, host: str, port: int) -> bool:
        """Return True if this name or address is allowed. An allowed name may have any address."""
        return not self.rules or any(rule.covers(host) for rule in self._at(port))

    def may_allow(self, host: str, port: int) -> bool:
        """Return True if a host is allowed, or is a name whose addresses may turn out to be allowed."""
        by_address = as_address(host) is None and any(not isinstance(rule.host, str) for rule in self._at(port))
        return by_address or self.allows(host, port)

    def _at(self, port: int) -> Iterable[Rule]:
        return (rule for rule in self.rules if rule.port in (None, port))


def as_address(host: str) -> IPv4Address | IPv6Address | None:
    """Parse a host as an IP address, unwrapping IPv4-mapped addresses. Return None for a host name."""
    try:
        address = ip_address(host)
    except ValueError:
        return None
    return (address.ipv4_mapped or address) if isinstance(address, IPv6Address) else address
