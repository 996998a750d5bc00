"""What the emulator stores: zones with their record sets and changes, and tokens."""

import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import count
from uuid import uuid4

from e2e.emulators.google.errors import Json

PROJECT = "acme-dns-emulated"
ACCOUNT = f"dns@{PROJECT}.iam.gserviceaccount.com"
"""The service account of the metadata server and of the demo's key."""
TOKEN_PREFIX = "ya29.emulated-"  # noqa: S105 — no real one
RecordSets = dict[tuple[str, str], Json]
"""By name and type."""


@dataclass
class Zone:
    """A managed zone. A change's id is its place in `changes`."""

    project: str
    body: Json
    record_sets: RecordSets
    changes: list[Json] = field(default_factory=lambda: [{"id": "0", "status": "done"}])
    operations: list[str] = field(default_factory=list)
    key_generation: int = 0

    @property
    def id(self) -> str:
        """Google's number for it."""
        return str(self.body["id"])


@dataclass
class World:
    """All projects. The limits are the defaults of Google's quotas."""

    monotonic: Callable[[], float] = time.monotonic
    zones: dict[str, Zone] = field(default_factory=dict)
    tokens: dict[str, tuple[str, float]] = field(default_factory=dict)
    """The principal and the end of each access token."""
    token_seconds: int = 3600
    revoked: set[str] = field(default_factory=set)
    """Principals that get no tokens, and whose tokens no longer work."""
    refuses: Callable[[str], Exception | None] = lambda _: None
    """Returns the error for a method such as `changes.create`, or None to carry it out."""
    calls: Counter[str] = field(default_factory=Counter)
    page_size: int = 1000
    """The largest page (assumed)."""
    record_sets_in_zone: int = 10_000
    names_elements: bool = False
    """Errors have `additions[NAME][TYPE]` (kubernetes-sigs/external-dns#3885) instead of `additions[0]`."""
    apex_ttl: int = 0
    """If set, it replaces the TTLs of NS, SOA and DNSKEY at the apex."""
    _numbers: count[int] = field(default_factory=lambda: count(4_000_000_000_000_000_001))

    def issue(self, principal: str) -> str:
        """Return a new access token."""
        token = f"{TOKEN_PREFIX}{uuid4().hex}"
        self.tokens[token] = principal, self.monotonic() + self.token_seconds
        return token

    def principal(self, authorization: str) -> str:
        """Return whose valid token this header has, or ""."""
        principal, end = self.tokens.get(authorization.removeprefix("Bearer "), ("", 0))
        return principal if self.monotonic() < end and principal not in self.revoked else ""

    def add_zone(self, name: str, domain: str, project: str = PROJECT, **fields: object) -> Zone:
        """Create a zone with its own NS and SOA records (java)."""
        apex, servers = f"{domain}.", [f"ns-cloud-a{number}.googledomains.com." for number in range(1, 5)]
        if fields.get("visibility") == "private":
            servers = ["ns-gcp-private.googledomains.com."]  # assumed
        body = {"id": str(next(self._numbers)), "name": name, "dnsName": apex, "nameServers": servers}
        ttl, minimum = self.apex_ttl or 21600, self.apex_ttl or 300
        own = {"NS": servers, "SOA": [f"{servers[0]} cloud-dns-hostmaster.google.com. 1 21600 3600 259200 {minimum}"]}
        record_sets = {(apex, key): {"name": apex, "type": key, "ttl": ttl, "rrdatas": own[key]} for key in own}
        zone = Zone(project, {"visibility": "public", **fields, **body}, record_sets)
        self.zones[zone.id] = zone
        return zone
