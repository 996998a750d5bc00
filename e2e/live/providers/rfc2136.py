"""What the provider for DNS servers relies on. There is no emulator: without a named zone, BIND runs here."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path

from e2e.live.probes import ACCEPTED, Probe, ProbeZone
from e2e.live.target import Target, secret
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import HOST, running

ONE, OTHER = "192.0.2.1", "192.0.2.2"


@asynccontextmanager
async def emulated(folder: Path) -> AsyncIterator[Target]:
    """Run BIND with one zone."""
    with running(Bind(folder / "bind")) as server:
        tsig = {"keyName": server.key.name, "secretRef": {"name": "tsig", "key": "secret"}}
        identity = {"spec": {"server": f"{HOST}:{server.port}", "tsig": tsig}}
        yield Target(server.zones[0], identity, secret("tsig", {"secret": server.key.secret}))


async def _other_ttl(zone: ProbeZone) -> str:
    there = zone.record_set("www", "A", ONE)
    await zone.create(there)
    return await zone.change("www", before=[replace(there, ttl=600)])


async def _some_values(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("www", "A", ONE, OTHER))
    return "accepted" if await zone.change("www", before=[zone.record_set("www", "A", ONE)]) == ACCEPTED else "refused"


async def _cname_beside_an_address(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("www", "A", ONE))
    await zone.create(zone.record_set("www", "CNAME", "example.net."))
    return " ".join([type_ for type_ in ("A", "CNAME") if await zone.read("www", type_)])


PROBES = (
    Probe("A prerequisite ignores the TTL", ACCEPTED, _other_ttl),
    Probe("A prerequisite with only some of the values fails", "refused", _some_values),
    Probe("A CNAME never replaces an address that the change does not name", "A", _cname_beside_an_address),
)
UNPROBED: dict[str, str] = {}
