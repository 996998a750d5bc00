"""Rfc2136Identity: a DNS server that accepts dynamic updates, and the TSIG key that signs them."""

import re
from collections.abc import Iterator
from ipaddress import IPv6Address
from typing import Literal, NamedTuple

from pydantic import Field
from pydantic.config import JsonDict

from libdnsapi.api.dns.identity import Identity, IdentityKind, IdentityStatus
from libdnsapi.api.dns.references import SecretKeyRef
from libdnsapi.api.kubernetes.schema import claim_validations, rule, spoken
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

RFC2136_GROUP = f"rfc2136.{GROUP}"
"""The API group of the identities, and the name of the Provider object."""
RFC2136_CONTROLLER = f"{RFC2136_GROUP}/controller"
RFC2136_IDENTITIES = ResourceType(RFC2136_GROUP, VERSION, "Rfc2136Identity", "rfc2136identities")
DNS_PORT = 53
PORT_PATTERN = "[1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]"
SERVER_PATTERN = rf"^([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\[[0-9A-Fa-f:.]+\])(:({PORT_PATTERN}))?$"
SERVER_WORDS = "must be a host name or address with an optional port, such as ns1.example.net:53 or [2001:db8::1]"
KEY_NAME_PATTERN = "^[A-Za-z0-9_]([A-Za-z0-9_.-]*[A-Za-z0-9_])?$"
KEY_NAME_WORDS = "must be the name of the key on the server, without a final dot"
_SERVER: JsonDict = claim_validations(rule(f"self.matches(r'{SERVER_PATTERN}')", SERVER_WORDS))
_HAS_PORT = re.compile(r"(^[^:]*|\]):[0-9]{1,5}$")
_LABELS = re.compile(r"(?=.{1,253}$)[^.]{1,63}(\.[^.]{1,63})*")


class Address(NamedTuple):
    """A host, without brackets, and a TCP port."""

    host: str
    port: int


def address(text: str) -> Address:
    """Return the address in a field that matches SERVER_PATTERN."""
    host, _, port = text.rpartition(":") if _HAS_PORT.search(text) else (text, "", DNS_PORT)
    return Address(host.strip("[]").lower(), int(port))


def account_of(server: str, key_name: str) -> str:
    """Return one canonical text for a server and a key."""
    host, port = address(server)
    return f"{f'[{host}]' if ':' in host else host}:{port}/{key_name.lower()}"


def labels_problem(name: str) -> str | None:
    """Return why DNS cannot hold a name (RFC 1035, 2.3.4), or None."""
    words = "must have 1 to 63 characters between its dots, and at most 253 in all"
    return None if _LABELS.fullmatch(name) else words


def server_problem(text: str) -> str | None:
    """Return why a text that matches SERVER_PATTERN names no server, or None."""
    host = address(text).host
    if ":" not in host:
        return labels_problem(host)
    try:
        IPv6Address(host)
    except ValueError:
        return "must have an IPv6 address between its brackets"
    return None


class Tsig(WireModel):
    """The key that signs all messages (RFC 8945)."""

    key_name: str = Field(
        min_length=1,
        max_length=253,
        pattern=KEY_NAME_PATTERN,
        json_schema_extra=spoken(KEY_NAME_PATTERN, KEY_NAME_WORDS),
    )
    """The name of the key at the server. Zones are bound to it, so rotate only the secret and keep the name."""
    algorithm: Literal["hmac-sha256", "hmac-sha384", "hmac-sha512"] | None = None
    """The algorithm of the key; omitted: hmac-sha256."""
    secret_ref: SecretKeyRef
    """The Secret with the key's secret, in base64 as in the server's configuration."""


class Rfc2136IdentitySpec(WireModel):
    """The DNS server and its key."""

    server: str = Field(min_length=1, max_length=255, pattern=SERVER_PATTERN, json_schema_extra=_SERVER)
    """The primary server of the zones: a host name or address, with a port if that is not 53.

    Zones are bound to this name or address: with another one they get no more updates. Prefer a name that can follow
    the primary when it moves.
    """
    tsig: Tsig
    """The key that signs updates, queries and zone transfers."""
    transfer_from: str | None = Field(
        default=None, min_length=1, max_length=255, pattern=SERVER_PATTERN, json_schema_extra=_SERVER
    )
    """The server for zone transfers, in the same form as server; omitted: server."""

    @property
    def servers(self) -> dict[str, str]:
        """The servers that the controller connects to, by the paths of their fields."""
        return {"spec.server": self.server} | ({"spec.transferFrom": self.transfer_from} if self.transfer_from else {})

    def problems(self) -> Iterator[tuple[str, str]]:
        """Yield path and message for each name that can never work.

        The schema allows them, so that stored objects load.
        """
        found = {path: server_problem(text) for path, text in self.servers.items()}
        found["spec.tsig.keyName"] = labels_problem(self.tsig.key_name)
        return ((path, words) for path, words in found.items() if words)


class Rfc2136Identity(Identity):
    """Rfc2136Identity names a DNS server that accepts dynamic updates, and the TSIG key that signs them."""

    spec: Rfc2136IdentitySpec
    """The DNS server and its key."""
    status: IdentityStatus = Field(default_factory=IdentityStatus)
    """Whether the identity works."""

    @property
    def account(self) -> str:
        """The server and the key, because a server may show each key another view."""
        return account_of(self.spec.server, self.spec.tsig.key_name)

    @property
    def secret_name(self) -> str:
        """The Secret with the key."""
        return self.spec.tsig.secret_ref.name


RFC2136_IDENTITY_KIND = IdentityKind(RFC2136_IDENTITIES, Rfc2136Identity)
