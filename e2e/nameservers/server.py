"""A DNS server of its own for a test: its configuration follows from a few fields, and is read again at each start."""

import secrets
import shutil
import time
from abc import ABC, abstractmethod
from base64 import b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import dns.exception
import dns.message
import dns.query
import dns.rcode
import dns.rdatatype

from e2e.nameservers.programs import find_server
from e2e.toolchain import daemons
from e2e.toolchain.daemons import Daemon
from e2e.toolchain.ports import free_ports, is_free

START_SECONDS = 60.0
POLL_SECONDS = 0.01
HOST = "127.0.0.1"
NAME_SERVER = "ns.example.net"
"""Outside of all zones, so that these hold nothing but their own records."""
ZONE = f"""$TTL 300
@ IN SOA {NAME_SERVER}. hostmaster.example.net. 1 3600 900 604800 300
@ IN NS {NAME_SERVER}.
"""


class StartError(RuntimeError):
    """A server ended, or did not answer in time; the message holds its log."""


@dataclass(frozen=True, slots=True)
class Key:
    """A TSIG key; `secret` is base64."""

    name: str = "dnsapi"
    algorithm: str = "hmac-sha256"
    secret: str = field(default_factory=lambda: b64encode(secrets.token_bytes(32)).decode(), repr=False)


@dataclass(slots=True)
class NameServer(ABC):
    """One server: fields that are changed take effect at the next `restart`."""

    folder: Path
    port: int = 0
    zones: list[str] = field(default_factory=lambda: ["example.test"])
    key: Key = field(default_factory=Key)
    transfers: bool = True
    """Whether whoever has the key may transfer zones."""
    signed: bool = False
    """Whether it signs its zones with DNSSEC, with keys of its own."""
    first_version: str = ZONE
    """The text of each new zone file."""
    pids: Path | None = None
    """The folder of its pid file, where it is not that of all its files."""
    daemon: Daemon | None = None

    @property
    @abstractmethod
    def program(self) -> str:
        """The name of its program."""

    @abstractmethod
    def configure(self) -> list[str]:
        """Write its configuration and return the options of its program."""

    @abstractmethod
    def forget(self) -> None:
        """Lose all journals, and every change that only they hold; the server is not running."""

    def start(self) -> None:
        """Start it and wait until it answers. Raises StartError."""
        self.folder.mkdir(parents=True, exist_ok=True)
        self.port = self.port or free_ports(1)[0]
        for zone in self.zones:
            self.add_zone_file(zone)
        options = self.configure()
        log = self.folder / "log"
        self.daemon = daemons.start(
            self.program, [str(find_server(self.program)), *options], self.pids or self.folder, log=log
        )
        deadline = time.monotonic() + START_SECONDS
        while not self._answers():
            if not self.daemon.alive or time.monotonic() > deadline:
                raise StartError(f"{self.program} does not answer:\n{log.read_text(errors='replace')[-3000:]}")
            time.sleep(POLL_SECONDS)

    def zone_file(self, zone: str) -> Path:
        """Return the file of a zone. A classless reverse zone has a slash in its name."""
        return self.folder / f"{zone.replace('/', '-')}.zone"

    def add_zone_file(self, zone: str) -> None:
        """Write the first version of a zone, unless there is one."""
        file = self.zone_file(zone)
        if not file.exists():
            file.write_text(self.first_version)

    def stop(self) -> None:
        """End it, and wait until it is gone and its port is free: its last thread may close that a moment later."""
        if self.daemon is None:
            return
        daemons.stop(self.daemon)
        self.daemon, deadline = None, time.monotonic() + START_SECONDS
        while not is_free(self.port) and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)

    def restart(self) -> None:
        """End it and start it with the present fields."""
        self.stop()
        self.start()

    def serial(self, zone: str) -> int:
        """Return the serial of a zone."""
        answer = dns.query.tcp(dns.message.make_query(zone, "SOA"), HOST, port=self.port, timeout=30)
        return int(answer.answer[0][0].serial)

    def load(self, zone: str, text: str) -> None:
        """Start again from this zone file, as after an edit by hand. Other zones go back to their first version."""
        self.stop()
        self.forget()
        self.zone_file(zone).write_text(text)
        self.start()

    def _answers(self) -> bool:
        query = dns.message.make_query(self.zones[0] if self.zones else ".", "SOA", want_dnssec=self.signed)
        try:
            answer = dns.query.udp(query, HOST, port=self.port, timeout=0.2)
        except OSError, dns.exception.DNSException:
            return False
        if self.signed:
            return any(each.rdtype == dns.rdatatype.RRSIG for each in answer.answer)
        return answer.rcode() != dns.rcode.SERVFAIL


@contextmanager
def running[ServerT: NameServer](server: ServerT) -> Iterator[ServerT]:
    """Run a server for a while."""
    try:
        server.start()
        yield server
    finally:
        server.stop()
        shutil.rmtree(server.folder, ignore_errors=True)
