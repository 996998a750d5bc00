"""The records of the provider, and its switches."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
Key = tuple[str, str]
"""A name in lower case without a final dot, and a type."""
WITNESS = "_dnsapi"
"""The relative name of the TXT record that `add_zone` creates."""
_ENDS_WITH_NAME = ("CNAME", "MX", "NS", "PTR", "SRV")


@dataclass
class World:
    """By default it keeps the protocol well. Tests may change any field at any time."""

    zones: set[str] = field(default_factory=set)
    records: dict[Key, Json] = field(default_factory=dict)
    """Endpoints as the protocol writes them. TXT targets are the bare text."""
    calls: Counter[str] = field(default_factory=Counter)
    """Requests by method and path, such as `GET /records`."""

    empty_lists: int = 0
    """So many of the next lists are empty. Source: rfc2136 without transfers."""
    short_lists: int = 0
    """So many of the next lists lack the records that `omits` chooses. Source: rfc2136, when a transfer breaks."""
    omits: Callable[[Key], bool] = lambda key: not key[0].startswith(f"{WITNESS}.")
    unlisted_types: set[str] = field(default_factory=set)
    """Stored, but never listed. Source: rfc2136 with MX, designate with AAAA."""
    cached_lists: int = 0
    """After a change, so many lists still show the zone before it. Assumed: a cache, or a slow API."""
    ignores_writes: bool = False
    """Changes are answered with 204 and dropped. Source: rfc2136 with --dry-run."""
    min_ttl: int = 0
    """Lower TTLs are raised. Source: rfc2136 with --rfc2136-min-ttl."""
    lists_ttl: bool = True
    """False: no record has a TTL. Source: adguard."""
    fails_after: int | None = None
    """The next change applies this many endpoints and answers 500. Source: rfc2136, which sends several messages."""
    fails_after_writes: int = 0
    """So many of the next changes are applied and answered with 500. Assumed: a timeout behind the provider."""
    bad_names: set[str] = field(default_factory=set)
    """Writing one of these answers 500. The endpoints before it stay applied. Source: unifi."""
    bad_types: set[str] = field(default_factory=set)
    """Likewise for types. Source: rfc2136, when BIND refuses an address at a name with an underscore."""
    bad_targets: set[str] = field(default_factory=set)
    """Likewise for values. Source: unifi, which passes on what its controller refuses."""
    deletes_first: bool = False
    """All of `updateOld` and `delete` go first. Then each new value is created, until one fails. Source: unifi."""
    dropped_types: set[str] = field(default_factory=set)
    """`/adjustendpoints` leaves these out. Assumed."""
    added_settings: dict[str, str] = field(default_factory=dict)
    """`/adjustendpoints` adds these to `providerSpecific`. Source: ExternalDNS's cloudflare and aws."""
    txt: str = "Quoted"
    """Quoted: TXT is taken and listed in quotes (pdns). Bare: quotes are content (adguard). QuotedWrites: it is taken
    as in a zone file and listed bare (rfc2136)."""
    keeps_dots: bool = False
    """Targets are stored and listed as given, and each zone lists its own NS with final dots. `/adjustendpoints` adds
    a dot only to CNAMEs. A name without one is relative to the zone. Source: hetzner."""
    overwrites: bool = False
    """Creating replaces what exists, and old entries are not compared (pdns). Otherwise that is an error (inmemory)."""
    appends: bool = False
    """Creating adds its targets to what exists. Source: rfc2136, adguard."""
    strict_media_type: bool = True
    """Other media types get 406 or 415. Source: adguard."""
    domain_filter: Json = field(default_factory=dict)
    """The answer to `GET /`. Changes outside `include`, `filters` or inside `exclude` are dropped. Source: pdns."""

    cache: list[dict[Key, Json]] = field(default_factory=list)
    """What the next lists show instead of the records."""

    @property
    def lists(self) -> int:
        """How often the records were listed."""
        return self.calls["GET /records"]

    def add_zone(self, domain: str) -> None:
        """Create a zone with its witness."""
        self.zones.add(domain)
        self.put(f"{WITNESS}.{domain}", "TXT", ["witness"])
        if self.keeps_dots:
            self.put(domain, "NS", ["ns1.example.net.", "ns2.example.net."])

    def put(self, name: str, type_: str, targets: list[str], ttl: int = 300, **more: object) -> None:
        """Write a record set, whatever is there."""
        self.records[name, type_] = {"dnsName": name, "recordType": type_, "targets": targets, "recordTTL": ttl, **more}

    def answers(self, name: str, type_: str) -> list[str]:
        """Return the targets of a record set as DNS has them."""
        targets: list[str] = self.records[name, type_]["targets"]
        if not self.keeps_dots or type_ not in _ENDS_WITH_NAME:
            return targets
        zone = max((domain for domain in self.zones if f".{name}".endswith(f".{domain}")), key=len)
        return [target if target.endswith(".") else f"{target}.{zone}." for target in targets]

    def accepts(self, name: str) -> bool:
        """Return True if a name is in a zone and in the domain filter."""

        def is_in(domains: list[str] | set[str]) -> bool:
            return any(f".{name}".endswith(f".{domain}") for domain in domains)

        included = self.domain_filter.get("include") or self.domain_filter.get("filters") or self.zones
        return is_in(self.zones) and is_in(included) and not is_in(self.domain_filter.get("exclude", []))
