"""The emulators of Route 53 and Cloudflare, and a real BIND: how both programs reach each, and what they wrote."""

import re
import time
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import ClassVar, NamedTuple, override

from benchmarks.arrivals import LIMIT
from benchmarks.trial import build_aws_settings, shorten
from e2e.bulk_objects import NAMESPACE, platform
from e2e.claims import DNS
from e2e.emulators.client import launched
from e2e.emulators.cloudflare import remote as cloudflare
from e2e.emulators.route53 import remote as route53
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import HOST, running
from e2e.polling import eventually
from e2e.releases import CLOUDFLARE, RFC2136
from e2e.stack.layout import ACCOUNT_ID, DUMMY_CREDENTIALS
from e2e.stack.providers.cloudflare import TOKEN
from e2e.stack.services import ROUTE53, Service
from e2e.stack.stack import endpoints
from e2e.suite.sources import hosted_zone
from e2e.switch.zones import BindZone, ProviderZone, Route53Zone

NAMES = ("route53", "cloudflare", "bind")
TYPES = ("A", "CNAME")
"""Those of the measured records. ExternalDNS's markers do not count."""
LONGEST_REFILL_SECONDS = shorten(10.0, trial=0.0)
_BIND_UPDATE = re.compile(
    r"(?P<time>\S+ \S+) .*updating zone '[^']+': "
    r"(?:adding|deleting) (?:an RR|rrset) at '?(?P<host>[^\s']+)'? (?P<type>\w+)"
)


class Write(NamedTuple):
    """A record was created, changed or deleted at this time of day."""

    host: str
    time: float


class Provider(ABC):
    """A running provider with these domains."""

    service: ClassVar[Service]
    """dnsapi's controller for it."""
    publishes_at_once: ClassVar[bool] = True

    def __init__(self, domains: Sequence[str]) -> None:
        """Remember the domains."""
        self.domains = domains

    @abstractmethod
    def read_records(self) -> dict[str, str]:
        """Return the value of each host."""

    @abstractmethod
    def take_writes(self) -> list[Write]:
        """Return the writes since the last call. This is cheap enough to be polled."""

    @abstractmethod
    def build_platform(self) -> list[Document]:
        """Return the identity, and the ZoneClass `class`."""

    @abstractmethod
    def prepare_peer(self) -> tuple[list[str], dict[str, str]]:
        """Create the zones, which ExternalDNS cannot do. Return its arguments and its environment."""

    @abstractmethod
    def tune_peer(self, *, updates: bool) -> list[str]:
        """Return an expert's batch sizes for 1,000 updates, or else for 1,000 creations or deletions."""

    def count_calls(self) -> Counter[str]:
        """Return the API's calls so far, by kind."""
        return Counter()

    def list_controller_arguments(self) -> list[str]:
        """Return what dnsapi's controller needs to find it."""
        return []

    def await_budget(self, calls_at_start: Counter[str]) -> None:  # noqa: B027 — only Route 53 has to wait
        """Wait until the controller that has just started may send as many requests as one at rest."""

    @contextmanager
    def enforce_limits(self) -> Iterator[None]:
        """Have the pace and the limits of a real account during the block."""
        yield


class Route53Provider(Provider):
    """An emulator that is quick, except during a measurement."""

    service = ROUTE53
    publishes_at_once = False

    def __init__(self, domains: Sequence[str], emulator: route53.Remote) -> None:
        """Use a running emulator."""
        super().__init__(domains)
        self._emulator = emulator
        self._sequence = 0

    @override
    def read_records(self) -> dict[str, str]:
        found = self._emulator.zones()
        return _read_zones(
            [Route53Zone(str(zone["name"]).rstrip("."), self._emulator, str(zone["id"])) for zone in found]
        )

    @override
    def take_writes(self) -> list[Write]:
        writes: list[Write] = []
        for batch in self._emulator.log(self._sequence):
            self._sequence = batch.sequence
            records = [change.record_set for change in batch.changes]
            writes += [Write(record.name.rstrip("."), batch.time) for record in records if record.type in TYPES]
        return writes

    @override
    def build_platform(self) -> list[Document]:
        return [document for document in platform() if document["kind"] in ("Route53Identity", "ZoneClass")]

    @override
    def prepare_peer(self) -> tuple[list[str], dict[str, str]]:
        for domain in self.domains:
            hosted_zone(self._emulator.http, domain)
        return ["--provider=aws"], DUMMY_CREDENTIALS | dict(endpoints(self._emulator.http))

    @override
    def tune_peer(self, *, updates: bool) -> list[str]:
        # The fastest pace that is never throttled. An account may make 1,500 changes at once and then 100 a second.
        # Each record has a marker, and an update counts twice.
        return ["--aws-batch-change-size=200", f"--aws-batch-change-interval={'2800ms' if updates else '600ms'}"]

    @override
    def count_calls(self) -> Counter[str]:
        return Counter(self._emulator.calls()) + Counter(throttled=sum(self._emulator.throttled().values()))

    @override
    def await_budget(self, calls_at_start: Counter[str]) -> None:
        calls = eventually(
            lambda: self.count_calls() - calls_at_start,
            lambda calls: calls["ListResourceRecordSets"] >= len(self.domains),
            within=LIMIT,
            what="a read of each zone",
        )
        time.sleep(min(LONGEST_REFILL_SECONDS, calls.total() / 5))

    @override
    @contextmanager
    def enforce_limits(self) -> Iterator[None]:
        quick = self._emulator.settings()
        self._emulator.settings(**build_aws_settings())
        yield
        self._emulator.settings(**quick.model_dump(mode="json", by_alias=True))  # which ends the pending changes


class CloudflareProvider(Provider):
    """An emulator with the plan Pro."""

    service = CLOUDFLARE

    def __init__(self, domains: Sequence[str], emulator: cloudflare.Remote) -> None:
        """Use a running emulator."""
        super().__init__(domains)
        self._emulator = emulator
        self._batches = 0
        self._taken = 0

    @override
    def read_records(self) -> dict[str, str]:
        values: dict[str, list[str]] = {}
        for zone in self._emulator.zones():
            for record in zone["records"]:
                if record["type"] in TYPES:
                    values.setdefault(record["name"], []).append(record["content"])
        return {host: " ".join(contents) for host, contents in values.items()}

    @override
    def take_writes(self) -> list[Write]:
        batches, now = self.count_calls()["change_records"], time.time()
        if batches == self._batches:
            return []
        written = self._emulator.written()[self._taken :]
        self._batches = batches
        self._taken += len(written)
        return [Write(host, now) for host, type_ in written if type_ in TYPES]

    @override
    def build_platform(self) -> list[Document]:
        identity = {"accessToken": {"secretRef": {"name": "account", "key": "secret"}}}
        return _build_platform("cloudflare", identity, TOKEN, {"zoneCreationPolicy": "Create"})

    @override
    def prepare_peer(self) -> tuple[list[str], dict[str, str]]:
        for domain in self.domains:
            self._emulator.add_zone(domain)
        return ["--provider=cloudflare"], {"CF_API_TOKEN": TOKEN, "CLOUDFLARE_BASE_URL": f"{self._emulator.api}/"}

    @override
    def tune_peer(self, *, updates: bool) -> list[str]:
        return ["--batch-change-size=3500", "--cloudflare-dns-records-per-page=5000"]

    @override
    def count_calls(self) -> Counter[str]:
        return Counter(self._emulator.calls())

    @override
    def list_controller_arguments(self) -> list[str]:
        return [f"--api-url={self._emulator.api}"]


class BindProvider(Provider):
    """A real server. Its log tells when it took each record."""

    service = RFC2136

    def __init__(self, server: Bind) -> None:
        """Use a running server."""
        super().__init__(server.zones)
        self._server = server
        self._offset = 0

    @override
    def read_records(self) -> dict[str, str]:
        return _read_zones([BindZone(domain, self._server) for domain in self.domains])

    @override
    def take_writes(self) -> list[Write]:
        with (self._server.folder / "log").open("rb") as log:
            log.seek(self._offset)
            lines, newline, _unfinished = log.read().rpartition(b"\n")
        self._offset += len(lines + newline)
        return parse_bind_log(lines.decode())

    @override
    def build_platform(self) -> list[Document]:
        key = self._server.key
        tsig = {"keyName": key.name, "algorithm": key.algorithm, "secretRef": {"name": "account", "key": "secret"}}
        return _build_platform("rfc2136", {"server": f"{HOST}:{self._server.port}", "tsig": tsig}, key.secret, {})

    @override
    def prepare_peer(self) -> tuple[list[str], dict[str, str]]:
        key = self._server.key
        arguments = ["--provider=rfc2136", f"--rfc2136-host={HOST}", f"--rfc2136-port={self._server.port}"]
        arguments += [f"--rfc2136-tsig-keyname={key.name}", f"--rfc2136-tsig-secret-alg={key.algorithm}"]
        arguments += ["--rfc2136-tsig-axfr", *(f"--rfc2136-zone={domain}" for domain in self.domains)]
        return arguments, {"EXTERNAL_DNS_RFC2136_TSIG_SECRET": key.secret}

    @override
    def tune_peer(self, *, updates: bool) -> list[str]:
        return ["--rfc2136-batch-change-size=200"]  # So many updates of markers still fit into a message of 64 KiB.


@contextmanager
def launch(name: str, folder: Path, domains: Sequence[str]) -> Iterator[Provider]:
    """Run a provider without records. Its files go into a new folder."""
    folder.mkdir()
    if name == "bind":
        with running(Bind(folder, zones=list(domains))) as server:
            yield BindProvider(server)
    elif name == "cloudflare":
        with cloudflare.emulator(folder, "--token", TOKEN, "--plan", "pro") as emulator:
            yield CloudflareProvider(domains, emulator)
    else:
        with launched("route53", folder, "--account-id", ACCOUNT_ID) as addresses:
            yield Route53Provider(domains, route53.Remote(addresses["http"]))


def parse_bind_log(text: str) -> list[Write]:
    """Return the writes in these lines of BIND's log, which has the local time."""
    writes = []
    for line in text.splitlines():
        match = _BIND_UPDATE.match(line)
        if match and match["type"] in TYPES:
            logged = datetime.strptime(match["time"], "%d-%b-%Y %H:%M:%S.%f").astimezone()
            writes.append(Write(match["host"], logged.timestamp()))
    return writes


def _read_zones(zones: Sequence[ProviderZone]) -> dict[str, str]:
    values = {}
    for zone in zones:
        for (name, type_), record in zone.records().items():
            if type_ in TYPES:
                is_relative = "." not in record.value  # as a zone transfer gives the target of a CNAME
                values[f"{name}.{zone.domain}"] = f"{record.value}.{zone.domain}" if is_relative else record.value
    return values


def _build_platform(name: str, identity: Document, secret: str, parameters: Mapping[str, str]) -> list[Document]:
    group, account = f"{name}.dns.appthrust.io", {"namespace": NAMESPACE, "name": "account"}
    zone_class = {
        "provider": {"name": group, "version": "v1alpha1"},
        "controllerName": f"{group}/controller",
        "identityRef": {"name": "account"},
        "parameters": dict(parameters),
        "allowedZones": {"namespaces": {"from": "Same"}},
    }
    return [
        {"apiVersion": "v1", "kind": "Secret", "metadata": account, "stringData": {"secret": secret}},
        {"apiVersion": f"{group}/v1alpha1", "kind": f"{name.title()}Identity", "metadata": account, "spec": identity},
        {"apiVersion": DNS, "kind": "ZoneClass", "metadata": account | {"name": "class"}, "spec": zone_class},
    ]
