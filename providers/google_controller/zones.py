"""Managed zones in the form of the API. Pure."""

import re
from hashlib import sha256

import msgspec

from google_controller.records import canonical
from libdnsapi.provider import JsonObject, ProviderZone

TOKEN_LABEL = "dnsapi_token"  # noqa: S105 — no password


class _Dnssec(msgspec.Struct, frozen=True):
    state: str = "off"


class ApiZone(msgspec.Struct, frozen=True, rename="camel"):
    """One managed zone as Cloud DNS lists it. For the `*_config` fields, only their presence matters."""

    id: str
    name: str
    dns_name: str
    visibility: str = "public"
    name_servers: tuple[str, ...] = ()
    labels: dict[str, str] = {}
    dnssec: _Dnssec = msgspec.field(default=_Dnssec(), name="dnssecConfig")
    forwarding_config: object = None
    peering_config: object = None
    reverse_lookup_config: object = None
    service_directory_config: object = None

    def read(self, *, private: bool) -> ProviderZone:
        """Return the zone as an identity for private or for public zones sees it."""
        is_private = self.visibility.lower() == "private"
        other = f"is {'private' if is_private else 'public'} (unlike spec.visibility of the GoogleIdentity)"
        return ProviderZone(
            id=self.id,
            name=self.name,
            domain=canonical(self.dns_name),
            token=self.labels.get(TOKEN_LABEL, ""),
            unfit=self._special() or ("" if is_private == private else other),
            name_servers=() if is_private else tuple(map(canonical, self.name_servers)),
            private=is_private,
        )

    def _special(self) -> str:
        """Return why the zone does not answer with its own record sets, or ""."""
        kinds = {
            "forwarding": self.forwarding_config,
            "peering": self.peering_config,
            "managed reverse lookup": self.reverse_lookup_config,
            "Service Directory": self.service_directory_config,
        }
        return next((f"is a {kind} zone" for kind, config in kinds.items() if config is not None), "")


def new_zone(domain: str, token: str) -> JsonObject:
    """Return the request for a public zone. The same token gives the same name, so a second creation is refused."""
    readable = re.sub("[^a-z0-9]+", "-", domain)[:40].strip("-")
    return {
        "name": f"dnsapi-{readable}-{sha256(token.encode()).hexdigest()[:12]}",
        "dnsName": f"{domain}.",
        "description": "Created by dnsapi",
        "visibility": "public",
        "labels": {TOKEN_LABEL: token},
    }
