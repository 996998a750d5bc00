"""A private signed root, a signed BIND for example.com, and two validators that are asked every second."""

import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from functools import cache
from itertools import product
from pathlib import Path
from threading import Event, Lock, Thread

import dns.dnssec
import dns.flags
import dns.message
import dns.rcode
import dns.rdata

from e2e.dnssec.referrals import Referrals, exchange, flags_of
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.queries import ask
from e2e.nameservers.server import NameServer
from e2e.nameservers.validators import BindValidator, Unbound
from e2e.polling import eventually

PARENT = "example.com"
TTL = 3
SECURE, INSECURE, FAILED = "secure", "insecure", "failed"


def ds_at(server: NameServer, domain: str) -> list[str]:
    """Return the DS of each key-signing key that a server publishes, computed without the product."""
    keys = (dns.rdata.from_text("IN", "DNSKEY", key) for key in ask(server, domain, "DNSKEY") if key.startswith("257"))
    return sorted(dns.dnssec.make_ds(f"{domain.rstrip('.')}.", key, "SHA256").to_text() for key in keys)


def zone_text(name_server: str, ttl: int = TTL) -> str:
    """Return an empty zone."""
    return f"$TTL {ttl}\n@ SOA {name_server}. hostmaster.example.net. 1 3600 900 604800 {ttl}\n@ NS {name_server}.\n"


class Tree:
    """The DNS of all scenarios. Its servers end with `started`, and their logs stay in `folder`."""

    def __init__(self, folder: Path, started: ExitStack) -> None:
        """Start the parent, the root and the validators."""
        self.folder, self._started, name = folder, started, "parent.example.net"
        self.parent = self._start(
            Bind(folder / "parent", zones=[PARENT], signed=True, inline=False, first_version=zone_text(name))
        )
        text = f"{zone_text('root.example.net', 3600)}root.example.net. A 127.0.0.1\n"
        text += f"{PARENT}. NS {name}.\n{PARENT}. DS {ds_at(self.parent, PARENT)[0]}\n"
        root = self._start(Knot(folder / "root", zones=["."], signed=True, first_version=text))
        self.referrals = referrals = started.enter_context(Referrals(root.port))
        Thread(target=referrals.serve_forever).start()
        started.callback(referrals.shutdown)
        self.ports = referrals.ports
        self.ports[name] = self.parent.port
        self.validators = [
            self._start(kind(folder / kind.__name__, anchor=ds_at(root, ".")[0], upstream=referrals.server_address[1]))
            for kind in (Unbound, BindValidator)
        ]

    def add[ServerT: NameServer](self, server: ServerT) -> ServerT:
        """Start a server under a name of its own, to which a delegation can lead."""
        name = f"{server.folder.name}.example.net"
        server.first_version = zone_text(name)
        self.ports[name] = self._start(server).port
        return server

    def _start[ServerT: NameServer](self, server: ServerT) -> ServerT:
        self._started.callback(server.stop)
        server.start()
        return server


@cache
def _query(name: str, type_: str) -> bytes:
    return dns.message.make_query(name, type_, flags=dns.flags.RD | dns.flags.AD, use_edns=0).to_wire()


def _verdict(answer: bytes) -> str:
    flags = flags_of(answer)
    if not answer or dns.rcode.from_flags(flags, 0) not in {dns.rcode.NOERROR, dns.rcode.NXDOMAIN}:
        return FAILED
    return SECURE if flags & dns.flags.AD else INSECURE


@dataclass
class Judges:
    """What the validators answer in one domain, for a name that exists and for one that does not."""

    tree: Tree
    domain: str
    counts: Counter[str] = field(default_factory=Counter)
    failures: list[str] = field(default_factory=list)
    pause: Lock = field(default_factory=Lock)
    """No round is asked while a scenario holds it."""
    _rounds: list[set[str]] = field(default_factory=list)

    def answers(self, name: str, type_: str) -> list[dns.message.Message]:
        """Return each validator's answer."""
        return [dns.message.from_wire(self._ask(one, name, type_)) for one in self.tree.validators]

    def _ask(self, validator: NameServer, name: str, type_: str = "A") -> bytes:
        try:
            answer = exchange(_query(f"{name}.{self.domain}", type_), validator.port)
        except OSError:
            answer = b""
        self.counts[_verdict(answer)] += 1
        if _verdict(answer) == FAILED:
            self.failures.append(f"{time.strftime('%X')} {validator.program}: {name} {type_}")
        return answer

    @contextmanager
    def asking(self) -> Iterator[None]:
        """Ask every second during the block."""
        done = Event()

        def keep_asking() -> None:
            while not done.wait(1):
                questions = product(self.tree.validators, ("www", "missing"))
                with self.pause:
                    self._rounds.append({_verdict(self._ask(*one)) for one in questions})

        client = Thread(target=keep_asking)
        client.start()
        try:
            yield
        finally:
            done.set()
            client.join()

    def agree(self, *verdicts: str, rounds: int = TTL + 2) -> None:
        """Wait until all answers of some new rounds in a row have these verdicts. By default they outlast TTL."""
        start = len(self._rounds)
        eventually(
            lambda: self._rounds[start:][-rounds:],
            lambda last: len(last) == rounds and all(one <= {*verdicts} for one in last),
            what=" or ".join(verdicts),
            pause=0.5,
        )
