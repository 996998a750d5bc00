"""A client without a cache that asks a local name server for some names all the time."""

import socket
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import cache

import dns.message

from e2e.nameservers.server import HOST
from e2e.polling import eventually

Answer = tuple[str, ...]
"""The sorted addresses of a name, or the target of its CNAME. Empty for a missed answer."""

_TIMEOUT_SECONDS = 30.0
"""A server on a busy machine is slow, which is not a missed answer."""


class DnsClient:
    """Asks for the address of one name after the other, and records each change of an answer."""

    def __init__(self, port: int, names: Iterable[str]) -> None:
        """Prepare the queries."""
        self._port = port
        self._queries = {name: dns.message.make_query(name, "A").to_wire() for name in names}
        self._answers: dict[str, list[Answer]] = {name: [] for name in self._queries}
        self._rounds = 0

    def answers(self) -> dict[str, list[Answer]]:
        """Return the answers for each name in their order, without repetitions. The last is newer than this call."""
        enough = self._rounds + 2
        eventually(lambda: self._rounds >= enough, what="a new answer for each name")
        return {name: list(answers) for name, answers in self._answers.items()}

    def missed(self) -> list[str]:
        """Return the names that had no answer at some time."""
        return [name for name, answers in self.answers().items() if () in answers]

    def run(self, stop: threading.Event, pause: float) -> None:
        """Ask until `stop` is set, with `pause` seconds between two queries."""
        while not stop.is_set():
            for name, answers in self._answers.items():
                answer = self._ask(name)
                if answers[-1:] != [answer]:
                    answers.append(answer)
                stop.wait(pause)
            self._rounds += 1

    def _ask(self, name: str) -> Answer:
        with suppress(OSError), socket.socket(type=socket.SOCK_DGRAM) as server:
            server.settimeout(_TIMEOUT_SECONDS)
            server.connect((HOST, self._port))
            server.send(self._queries[name])
            return _parse(server.recv(4096))
        return ()


@cache
def _parse(wire: bytes) -> Answer:
    message = dns.message.from_wire(wire)
    name = message.question[0].name
    return tuple(sorted(rdata.to_text() for rrset in message.answer if rrset.name == name for rdata in rrset))


@contextmanager
def asking(port: int, *names: str, pause: float = 0.01) -> Iterator[DnsClient]:
    """Ask during the block. It begins when each name was asked for once; read the results before it ends."""
    client, stop = DnsClient(port, names), threading.Event()
    thread = threading.Thread(target=client.run, args=(stop, pause), daemon=True)
    thread.start()
    try:
        client.answers()
        yield client
    finally:
        stop.set()
        thread.join()
