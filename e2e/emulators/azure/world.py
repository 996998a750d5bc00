"""The emulator's state: zones, principals, tokens and request counts."""

import time
from collections import Counter, defaultdict, deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any
from uuid import uuid4

TENANT = "11111111-1111-1111-1111-111111111111"
SUBSCRIPTION = "22222222-2222-2222-2222-222222222222"
CLIENT = "33333333-3333-3333-3333-333333333333"
GROUP = "dns-prod"
SECRET = "emulated~client.secret"  # noqa: S105 — of the emulator
ASSERTION = "emulated.service-account.token"
NAME_SERVERS = ("ns1-07.azure-dns.com.", "ns2-07.azure-dns.net.", "ns3-07.azure-dns.org.", "ns4-07.azure-dns.info.")
Json = dict[str, Any]


@dataclass
class ApiError(Exception):
    """A refusal. Resource Manager wraps its own in `error`, the DNS services do not [cli]."""

    status: int
    code: str
    message: str
    wrapped: bool = False
    headers: dict[str, str] = field(default_factory=dict)
    detail_code: str = ""

    def body(self) -> Json:
        """Return the body of the answer."""
        error: Json = {"code": self.code, "message": self.message}
        if self.detail_code:
            error["details"] = [{"code": self.detail_code, "message": self.message}]
        return {"error": error} if self.wrapped else error


@dataclass
class Zone:
    """A zone. Its record sets are kept as they are listed, by name in lower case and type."""

    name: str
    private: bool = False
    tags: dict[str, str] = field(default_factory=dict)
    sets: dict[tuple[str, str], Json] = field(default_factory=dict)
    reads_until_gone: int | None = None
    """Set while the zone is being deleted."""
    is_signed: bool = False

    @property
    def id(self) -> str:
        """The resource id. That of a public zone has `dnszones` in lower case [report: win-acme 2346]."""
        kind = "privateDnsZones" if self.private else "dnszones"
        return f"/subscriptions/{SUBSCRIPTION}/resourceGroups/{GROUP}/providers/Microsoft.Network/{kind}/{self.name}"

    @property
    def kind(self) -> str:
        """The resource type."""
        return "/".join(self.id.split("/")[6:8])

    def body(self) -> Json:
        """Return the zone as it is listed [cli]."""
        properties: Json = {"numberOfRecordSets": len(self.sets)}
        if not self.private:
            properties |= {"nameServers": NAME_SERVERS, "zoneType": "Public"}
        fields = {"id": self.id, "name": self.name, "type": self.kind, "location": "global"}
        return {**fields, "tags": self.tags, "properties": properties}

    def store(self, name: str, type_: str, properties: Json) -> Json:
        """Write a record set without any check. Each write gives a new ETag [cli]."""
        fqdn = f"{self.name}." if name == "@" else f"{name}.{self.name}."
        fields = {"id": f"{self.id}/{type_}/{name}", "name": name, "type": f"{self.kind}/{type_}", "etag": str(uuid4())}
        own: Json = {"isAutoRegistered": False} if self.private else {"targetResource": {}}
        self.sets[name.lower(), type_] = {**fields, "properties": {"fqdn": fqdn, **own, **properties}}
        return self.sets[name.lower(), type_]

    def empty_aliases(self, target: str) -> None:
        """Empty the aliases to a resource that is gone. Their ETags stay [report: terraform-provider-azurerm 9044]."""
        for (_, type_), listed in self.sets.items():
            if listed["properties"].get("targetResource", {}).get("id", "").lower() == target.lower():
                listed["properties"] |= {"targetResource": {}} | ({} if type_ == "CNAME" else {f"{type_}Records": []})


@dataclass
class World:
    """One tenant with one subscription, resource group and principal."""

    monotonic: Callable[[], float] = time.monotonic
    zones: dict[tuple[str, bool], Zone] = field(default_factory=dict)
    """By name, and whether they are private."""
    throttles: bool = True
    largest_page: int = 1000
    """A larger $top is refused [assumed]."""
    is_national: bool = False
    """True for the clouds of China and the US Government."""
    may_list_zones: bool = True
    may_write: bool = True
    next_writes: deque[ApiError | None] = field(default_factory=deque)
    """The refusals of the next writes of record sets. None lets one pass."""
    revoked: bool = False
    """True: the principal gets no more tokens."""
    token_seconds: int = 3600
    tokens: dict[str, float] = field(default_factory=dict)
    """When each token expires."""
    logins: list[dict[str, str]] = field(default_factory=list)
    """The fields of each request for a token."""
    calls: Counter[str] = field(default_factory=Counter)
    statuses: Counter[int] = field(default_factory=Counter)
    recent: defaultdict[tuple[str, ...], deque[float]] = field(default_factory=lambda: defaultdict(deque))
    buckets: dict[str, tuple[float, float]] = field(default_factory=dict)

    def add_zone(self, name: str, *, private: bool = False) -> Zone:
        """Create a zone with its SOA. Only a public one has NS records [cli]."""
        zone = self.zones[name, private] = Zone(name, private)
        if private:
            zone.store("@", "SOA", {"ttl": 3600, "soaRecord": {"host": "azureprivatedns.net", "serialNumber": 1}})
        else:
            zone.store("@", "SOA", {"TTL": 3600, "SOARecord": {"host": NAME_SERVERS[0], "serialNumber": 1}})
            zone.store("@", "NS", {"TTL": 172800, "NSRecords": [{"nsdname": each} for each in NAME_SERVERS]})
        return zone

    def issue(self) -> str:
        """Return a new token."""
        token = f"emulated-token-{uuid4().hex}"
        self.tokens[token] = self.monotonic() + self.token_seconds
        return token
