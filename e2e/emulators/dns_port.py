"""A DNS port for the emulators of the other clouds. It is Route 53's, with a copy of the zones for each query."""

import re
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager
from functools import lru_cache
from typing import NamedTuple

from e2e.emulators.dnssec_signer import Signer
from e2e.emulators.route53.dns_server import DnsServer
from e2e.emulators.route53.model import RecordSet
from e2e.emulators.route53.names import canonical
from e2e.emulators.route53.table import RecordTable
from e2e.emulators.route53.zone import HostedZone


class Served(NamedTuple):
    """A public zone. Each record has name, type, TTL and one value as in a zone file."""

    domain: str
    records: Iterable[tuple[str, str, int, str]]
    signer: Signer | None
    wildcards_cover_empty_names: bool = False


@asynccontextmanager
async def answering(zones: Callable[[], Iterable[Served]]) -> AsyncIterator[int]:
    """Answer on loopback, and yield the port."""
    server = DnsServer(lambda: {str(number): _hosted(zone) for number, zone in enumerate(zones())})
    await server.start(0)
    try:
        yield server.port
    finally:
        server.stop()


def _hosted(served: Served) -> HostedZone:
    zone = HostedZone("", "", canonical(served.domain), "", 0, signer=served.signer)
    zone.wildcards_cover_empty_names = served.wildcards_cover_empty_names
    zone.table = _index(tuple(served.records))
    return zone


@lru_cache(maxsize=32)
def _index(records: tuple[tuple[str, str, int, str], ...]) -> RecordTable:
    """Return the table of a zone's records. Building it for each query would take 0.1 s in a zone of 1,000."""
    table = RecordTable()
    for owner, type_, ttl, value in records:
        name = canonical(owner)
        node = table.at(name)
        others = node[type_, ""].values if (type_, "") in node else ()
        record = RecordSet(name, type_, ttl, (*others, _with_octal_escapes(value)))
        table.replace(name, {**node, record.identity: record})
    return table


def _with_octal_escapes(value: str) -> str:
    return re.sub(r"\\(?:([0-9]{3})|.)", lambda found: f"\\{int(found[1]):03o}" if found[1] else found[0], value)
