"""What the emulator knows: accounts, tokens, zones, and how many requests came."""

import time
from collections import Counter, deque
from collections.abc import Callable
from dataclasses import dataclass, field

from pydantic import JsonValue

from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.records import DATES, PLANS, Plan, Record, new_id, normal, punycode

WINDOW = 300
NAME_SERVERS = ("ada.ns.cloudflare.com", "bob.ns.cloudflare.com")


@dataclass(slots=True)
class Token:
    """An API token. `owned`: it belongs to an account and not to a user."""

    accounts: tuple[str, ...]
    id: str = field(default_factory=new_id)
    status: str = "active"
    expires_on: str = ""
    owned: bool = False
    reads_accounts: bool = True
    """False: a token with only permissions for zones. Assumed: its list of accounts is empty."""


@dataclass(slots=True)
class Zone:
    """A zone with its records by id. `name` is in Punycode, as in the names of its records."""

    name: str
    account: str
    plan: Plan
    id: str = field(default_factory=new_id)
    status: str = "pending"
    type: str = "full"
    records: dict[str, Record] = field(default_factory=dict)
    multi_provider: bool = False
    dnssec: str = ""
    """The status that was asked for, or the fault "error". Empty: the zone is not signed."""
    parent_has_ds: bool = False
    """What Cloudflare has last seen in the DNS."""
    multi_signer: bool = False

    @property
    def listed_name(self) -> str:
        """The name in lists and their filter: Unicode. Source: cloudflare/cloudflare-go#347."""
        return ".".join(map(_unicode, self.name.split(".")))

    def body(self) -> dict[str, JsonValue]:
        """Return the zone as it is listed, with all fields that the API schema requires."""
        return {
            "id": self.id,
            "name": self.listed_name,
            "status": self.status,
            "type": self.type,
            "name_servers": list(NAME_SERVERS),
            "account": {"id": self.account, "name": "An account"},
            "plan": {"legacy_id": self.plan.name},
            "owner": {"id": None, "type": "user"},
            "meta": {},
            "development_mode": 0,
            "activated_on": DATES["created_on"] if self.status == "active" else None,
            "original_dnshost": None,
            "original_name_servers": None,
            "original_registrar": None,
            **DATES,
        }


@dataclass(slots=True)
class World:
    """The state of one emulator. `requests` may come in five minutes; `monotonic` is its clock in seconds."""

    accounts: dict[str, str] = field(default_factory=dict)
    tokens: dict[str, Token] = field(default_factory=dict)
    zones: dict[str, Zone] = field(default_factory=dict)
    plan: Plan = PLANS["free"]
    """Of zones that are created."""
    requests: int = 1200
    per_page: int = 5000
    """The longest page; who asks for more gets this many."""
    pending_zones: int = 50
    """How many zones of an account may wait for their delegation. Source: "Add multiple sites via automation"."""
    points: bool = False
    """Whether errors of a batch say which operation failed."""
    respells: bool = False
    """Whether lists show values in another spelling than they were written in."""
    apex_ttl: int = 0
    """If set, it replaces the TTLs of NS, SOA and DNSKEY at the apex."""
    shows_disabled_key: bool = True
    """Whether the DNSSEC status `disabled` comes with the key. No source says."""
    monotonic: Callable[[], float] = time.monotonic
    ids: Callable[[], str] = new_id
    """Makes the ids of tokens, zones and records. Replace it to repeat a run exactly."""
    calls: Counter[str] = field(default_factory=Counter)
    written: list[tuple[str, str]] = field(default_factory=list)
    """Name and type of each record that a batch has created, changed or deleted, in order."""
    faults: deque[tuple[str, CloudflareError]] = field(default_factory=deque)
    """Errors for the next calls whose name they have, in order."""
    edits: deque[Callable[[], None]] = field(default_factory=deque)
    """What strangers do right before the next batches."""
    _window: tuple[float, int] = (float("-inf"), 0)

    def add_token(self, text: str, *accounts: str, owned: bool = False, expires_on: str = "") -> Token:
        """Make a token that acts in these accounts."""
        for account in accounts:
            self.accounts.setdefault(account, f"Account {len(self.accounts) + 1}")
        self.tokens[text] = Token(accounts, self.ids(), owned=owned, expires_on=expires_on)
        return self.tokens[text]

    def add_zone(self, name: str, account: str, plan: str = "", status: str = "active") -> Zone:
        """Make a zone; its name may be in Unicode or in Punycode."""
        zone = Zone(punycode(name), account, PLANS.get(plan, self.plan), self.ids(), status=status)
        self.zones[zone.id] = zone
        return zone

    def put(self, zone: Zone, **fields: JsonValue) -> Record:
        """Write a record behind the API, with the given id or a new one."""
        record = normal(fields, zone.name, PLANS["pro"], str(fields.get("id") or self.ids()))
        zone.records[str(record["id"])] = record
        return record

    def count(self) -> tuple[int, int]:
        """Count a request; return how many are left in this window, below 0 for none, and its seconds."""
        now = self.monotonic()
        began, used = self._window
        if now >= began + WINDOW:
            began, used = now, 0
        self._window = (began, used + 1)
        return self.requests - used - 1, max(1, round(began + WINDOW - now))


def _unicode(label: str) -> str:
    try:
        return label[4:].encode().decode("punycode") if label.startswith("xn--") else label
    except UnicodeError:
        return label
