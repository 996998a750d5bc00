"""Azure's resource ids for DNS zones, and the ids that dnsapi gives these zones."""

import re
from dataclasses import dataclass, field
from hashlib import sha256
from urllib.parse import quote

from libdnsapi.api.names import GROUP

AZURE_GROUP = f"azure.{GROUP}"
GUID_PATTERN = "^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$"
GROUP_PATTERN = "^[^/?#% ]*[^/?#% .]$"
"""Azure allows letters of all scripts. These characters would change the path of a request."""
GUID_WORDS = "must be a GUID such as 11111111-1111-1111-1111-111111111111"
GROUP_WORDS = "must be the name of a resource group, not its id"
_RESOURCE = re.compile(
    r"/subscriptions/([^/]+)/resourceGroups/([^/]+)/providers/Microsoft\.Network/(private)?dnsZones/([^/]+)"
    r"(?:/[a-z]+/([^/]+))?",
    re.IGNORECASE,
)
ALIAS_TO = "alias to "


@dataclass(frozen=True, slots=True)
class ZoneScope:
    """The public or the private zones of one resource group. It has at most one zone of a name."""

    subscription: str = field(repr=False)
    group: str
    private: bool

    @property
    def account(self) -> str:
        """Identifies the scope. Clusters store digests of it, so it must never change."""
        return f"{self.subscription}/{self.group}/{'private' if self.private else 'public'}".lower()

    @property
    def path(self) -> str:
        """The path of the list of its zones."""
        group = f"/subscriptions/{self.subscription}/resourceGroups/{quote(self.group, safe='()')}"
        return f"{group}/providers/Microsoft.Network/{'privateDnsZones' if self.private else 'dnsZones'}"

    def resource_id(self, domain: str) -> str:
        """Return the resource id of its zone for this domain, spelled as Azure lists it."""
        group = f"/subscriptions/{self.subscription.lower()}/resourceGroups/{self.group}"
        return f"{group}/providers/Microsoft.Network/{'privateDnsZones' if self.private else 'dnszones'}/{domain}"

    def zone_id(self, domain: str) -> str:
        """Return the id of its zone for this domain. Unlike a resource id, it does not show the subscription."""
        return f"{domain.lower()}@{sha256(self.account.encode()).hexdigest()[:12]}"


@dataclass(frozen=True, slots=True)
class DnsResource:
    """A zone, or with `name` a record set in it. That name is relative."""

    scope: ZoneScope
    domain: str
    name: str = ""


def dns_resource(resource_id: str) -> DnsResource | None:
    """Read the resource id of a zone or record set. Return None for any other text."""
    found = _RESOURCE.fullmatch(resource_id)
    if found is None:
        return None
    subscription, group, private, domain, name = found.groups("")
    return DnsResource(ZoneScope(subscription, group, bool(private)), domain.lower(), name.lower())


def shown_alias(resource_id: str) -> str:
    """Return kind and name of an alias's target. Its whole id would show the subscription."""
    _, provider, rest = resource_id.lower().partition("/providers/")
    return ALIAS_TO + (rest.partition("/")[2] if provider else "a resource")
