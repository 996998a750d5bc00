"""What Cloudflare's emulator assumes."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path

from cloudflare_controller.dnssec import LARGEST_TTL
from cloudflare_controller.records import Attributes, attributes_of
from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.world import World
from e2e.live.probes import ACCEPTED, KEY_AND_DS, Probe, ProbeZone
from e2e.live.target import Target, secret

ADDRESS = "192.0.2.1"
Run = Callable[[ProbeZone], Awaitable[str]]


@asynccontextmanager
async def emulated(_: Path) -> AsyncIterator[Target]:
    """Run the emulator with a zone on a paid plan."""
    world, account, token = World(requests=10**9), "a" * 32, "token-of-the-emulator"
    world.add_token(token, account)
    world.add_zone("example.com", account, "pro").dnssec = "active"
    identity = {"spec": {"accessToken": {"secretRef": {"name": "cloudflare", "key": "token"}}}}
    async with serving(world) as url:
        settings = {"api_url": url, "requests_per_second": 1e6, "request_burst": 10**6}
        yield Target("example.com", identity, secret("cloudflare", {"token": token}), settings)


def _created(type_: str, value: str, attributes: Attributes | None = None) -> Run:
    """Return a probe that creates one record, and gives the result."""

    async def run(zone: ProbeZone) -> str:
        return await zone.create(zone.record_set("www", type_, value, extra=attributes))

    return run


def _listed(type_: str, value: str) -> Run:
    """Return a probe that creates one record, and gives its `content`."""

    async def run(zone: ProbeZone) -> str:
        if (outcome := await zone.create(zone.record_set("www", type_, value))) != ACCEPTED:
            return outcome
        await zone.read("www", type_)
        return str(zone.last.body["result"][0]["content"])

    return run


async def _empty_tag(zone: ProbeZone) -> str:
    outcome = await zone.create(zone.record_set("www", "A", ADDRESS, extra=Attributes(tags=("team:",))))
    found = await zone.read("www", "A")
    return outcome if found is None else ",".join(attributes_of(found).tags)


def _dropped_value(*, deletes_the_other: bool) -> Run:
    """Return a probe that drops one of two values. Its batch patches the other record without a change."""

    async def run(zone: ProbeZone) -> str:
        values = ADDRESS, "192.0.2.2"
        outcome = await zone.create(zone.record_set("www", "A", *values))
        if (both := await zone.read("www", "A")) is None:
            return outcome
        if deletes_the_other:
            await zone.change("www", [both], [zone.record_set("www", "A", values[1])])
        return await zone.change("www", [both], [zone.record_set("www", "A", values[0])])

    return run


async def _accounts_in_order(zone: ProbeZone) -> str:
    return str((await zone.get("/accounts", {"order": "name"})).status)


async def _long_page(zone: ProbeZone) -> str:
    answer = await zone.get(f"/zones/{zone.zone_id}/dns_records", {"per_page": "5000", "name.exact": zone.domain})
    return f"{answer.status} {(answer.body.get('result_info') or {}).get('per_page')}"


async def _ttl_above_the_limit(zone: ProbeZone) -> str:
    return await zone.create(zone.record_set("www", "A", ADDRESS, ttl=LARGEST_TTL + 1))


PROBES = (
    Probe("A PTR to the root is listed with its dot", ".", _listed("PTR", ".")),
    Probe(
        "The strings of NAPTR data have no escapes of a zone file",
        r'1 1 "u" "E2U+sip" "!^\092+1$!sip:a@example.net!" .',
        _listed("NAPTR", r'1 1 "u" "E2U+sip" "!^\\+1$!sip:a@example.net!" .'),
    ),
    Probe(
        "Text in data becomes its UTF-8 octets",
        r'0 issue "\195\188.example"',
        _listed("CAA", r'0 issue "\195\188.example"'),
    ),
    Probe("Data that is no valid value is error 9101", "BatchRefused 9101", _created("SSHFP", "4 2 xyz")),
    Probe("A DS without NS is error 9999", "BatchRefused 9999", _created("DS", f"1 13 2 {'ab' * 32}")),
    Probe(
        "A comment with a line break is error 9208",
        "BatchRefused 9208",
        _created("A", ADDRESS, Attributes(comment="one\ntwo")),
    ),
    Probe("A long comment is error 9207", "BatchRefused 9207", _created("A", ADDRESS, Attributes(comment="a" * 501))),
    Probe(
        "A wrong tag is error 9301 (paid plans)",
        "BatchRefused 9301",
        _created("A", ADDRESS, Attributes(tags=("a b:c",))),
    ),
    Probe("A tag with an empty value is listed without its colon (paid plans)", "team", _empty_tag),
    Probe("A patch that changes nothing is accepted", ACCEPTED, _dropped_value(deletes_the_other=False)),
    Probe("A patch of a deleted record is error 81044", "BatchRefused 81044", _dropped_value(deletes_the_other=True)),
    Probe("The list of accounts refuses the parameter order", "400", _accounts_in_order),
    Probe("A page can have 5,000 records", "200 5000", _long_page),
    Probe("A TTL above one day is error 9021", "BatchRefused 9021", _ttl_above_the_limit),
    KEY_AND_DS,
)
UNPROBED = {
    "The refusals of a repeated or early step of DNSSEC": "it would change the signing of the zone",
    "The type of a record cannot be changed": "dnsapi never sends such a change",
    "The answer to a batch that is too large": "the scenario with a batch at the limit meets it on the free plan",
    "A token with only permissions for zones lists no accounts": "it needs a second token",
    "The status of error 1118, too many pending zones": "it would create zones",
}
