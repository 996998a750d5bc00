"""Google Cloud DNS: the emulator as a target, and a probe for each assumption."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path

from e2e.emulators.google.app import controller_options, serving
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT, World
from e2e.live.probes import KEY_AND_DS, Probe, ProbeZone
from e2e.live.target import Target, secret
from libdnsapi.api.providers.google.identity import GOOGLE_IDENTITIES, GoogleIdentity
from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.errors import ServiceError
from libdnsapi.testing.items import txt

ONE, TWO = "192.0.2.1", "192.0.2.2"


@asynccontextmanager
async def emulated(folder: Path) -> AsyncIterator[Target]:
    """Serve an emulator with one zone."""
    del folder
    world = World()
    world.add_zone("example-com", "example.com", dnssecConfig={"state": "on"})
    identity = {
        "apiVersion": GOOGLE_IDENTITIES.api_version,
        "kind": GOOGLE_IDENTITIES.kind,
        "metadata": {"name": "live"},
        "spec": {"projectID": PROJECT, "credentials": {"secretRef": {"name": "dns-key", "key": "key.json"}}},
    }
    async with serving(world) as url:
        settings = {**controller_options(url), "requests_per_second": 1e6, "request_burst": 10**6}
        yield Target("example.com", identity, secret("dns-key", {"key.json": key_file()}), settings)


def _path(zone: ProbeZone, rest: str) -> str:
    assert isinstance(zone.identity, GoogleIdentity)
    return f"/projects/{zone.identity.spec.project_id}/managedZones/{zone.zone_id}{rest}"


def _outcome(zone: ProbeZone, result: str) -> str:
    return result if result == "accepted" else f"{zone.last.status} {result.rpartition(' ')[2]}"


async def _deleting_what_is_gone(zone: ProbeZone) -> str:
    return _outcome(zone, await zone.change("gone", before=[zone.record_set("gone", "A", ONE)]))


async def _deleting_another_ttl(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("www", "A", ONE))
    return _outcome(zone, await zone.change("www", before=[zone.record_set("www", "A", ONE, ttl=60)]))


async def _deleting_as_listed(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("www", "AAAA", "2001:DB8:0::2", "2001:db8::1"))
    found = await zone.read("www", "AAAA")
    return _outcome(zone, await zone.change("www", before=[found])) if found else "not listed"


async def _adding_twice(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("www", "A", ONE))
    return _outcome(zone, await zone.create(zone.record_set("www", "A", TWO)))


async def _cname_beside_an_address(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("www", "A", ONE))
    return _outcome(zone, await zone.create(zone.record_set("www", "CNAME", "example.net.")))


async def _naming_the_wrong_one(zone: ProbeZone) -> str:
    batch = [zone.record_set("good", "A", ONE), zone.record_set("bad", "A", "192.0.2.256")]
    try:
        await zone.service.submit(zone.zone_id, [NameChange(each.key.name, (), (each,)) for each in batch])
    except ServiceError as error:
        return " ".join(sorted({f"{each.cause} {each.name.partition('.')[0]}" for each in error.refusals}))
    return "accepted"


async def _text_comes_back(zone: ProbeZone) -> str:
    wanted = zone.written(txt("text", f'a "quoted" \\ é; {"x" * 300}'))
    result, found = await zone.create(wanted), await zone.read("text", "TXT")
    return "equal" if found and zone.dialect.matches(wanted, found) else f"{result}, not equal"


async def _wildcard_is_found(zone: ProbeZone) -> str:
    await zone.create(zone.record_set("*", "A", ONE))
    answer = await zone.get(_path(zone, "/rrsets"), {"name": f"{zone.name('*')}."})
    return f"{answer.status}, {len(answer.body.get('rrsets', ()))} found"


async def _delegation_signer_alone(zone: ProbeZone) -> str:
    return _outcome(zone, await zone.create(zone.record_set("sub", "DS", f"1 13 2 {'ab' * 32}")))


async def _largest_page(zone: ProbeZone) -> str:
    one = zone.record_set("n", "A", ONE)
    await zone.create(*(replace(one, key=replace(one.key, name=zone.name(f"n{number}"))) for number in range(998)))
    return str(len((await zone.get(_path(zone, "/rrsets"), {"maxResults": "1000"})).body.get("rrsets", ())))


async def _unknown_change(zone: ProbeZone) -> str:
    answer = await zone.get(_path(zone, "/changes/999999999"), {})
    return f"{answer.status}, blames the zone: {'parameters.managedZone' in str(answer.body)}"


async def _unknown_operation(zone: ProbeZone) -> str:
    answer = await zone.get(_path(zone, "/operations/999999999"), {})
    return f"{answer.status}, blames the zone: {'parameters.managedZone' in str(answer.body)}"


async def _unknown_zone(zone: ProbeZone) -> str:
    answer = await zone.get(_path(zone, "").removesuffix(zone.zone_id) + "dnsapi-no-such-zone/rrsets", {})
    return f"{answer.status}, blames the zone: {'parameters.managedZone' in str(answer.body)}"


PROBES = (
    Probe("The deletion of a record set that does not exist is a 404", "404 notFound", _deleting_what_is_gone),
    Probe("A deletion with another TTL is refused", "412 conditionNotMet", _deleting_another_ttl),
    Probe("A record set is listed at once, and can be deleted as it is listed", "accepted", _deleting_as_listed),
    Probe("An addition of an existing record set is refused", "409 alreadyExists", _adding_twice),
    Probe("A CNAME beside an address is refused", "400 cnameResourceRecordSetConflict", _cname_beside_an_address),
    Probe("A refusal names the wrong record set", "Malformed bad", _naming_the_wrong_one),
    Probe("Long text with quotes and escaped octets keeps its meaning", "equal", _text_comes_back),
    Probe("A wildcard can be looked up by its name", "200, 1 found", _wildcard_is_found),
    Probe("A DS needs no NS at its name", "accepted", _delegation_signer_alone),
    Probe("A page can have 1,000 record sets", "1000", _largest_page),
    Probe("An unknown change is a 404", "404, blames the zone: False", _unknown_change),
    Probe("An unknown zone is a 404 that says so", "404, blames the zone: True", _unknown_zone),
    Probe("An unknown operation is a 404 (rights for DNSSEC)", "404, blames the zone: False", _unknown_operation),
    KEY_AND_DS,
)
UNPROBED = {
    "A zone that is signed again gets new keys": "it would change the signing of the zone",
    "The request quota allows five requests a second": "a probe would use up the project's quota",
    "The quotaExceeded of a full zone has the word zone in its message": "a probe would fill the zone",
    "A zone can be created with the label dnsapi_token, and not twice": "it would create a zone",
    "The deletion of a zone with records is refused as containerNotEmpty": "it could delete the zone",
    "An ALIAS excludes A and AAAA": "it exists only at the zone's apex",
    "Revoked credentials are refused with status 400, 401, 403 or 404": "it needs revoked credentials",
}
