"""A webhook provider: probes that tell which `txt`, `types` and TTLs its identity needs.

They speak the protocol directly, because they must also delete records that the provider does not list.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import get_args

from msgspec.structs import replace

from bridge_controller.entries import Entry, record_set_of
from bridge_controller.service import BridgeService
from bridge_controller.settings import loopback_url
from bridge_controller.values import target_of
from bridge_controller.zones import ZoneView
from e2e.emulators.bridge.app import serving
from e2e.emulators.bridge.world import WITNESS, World
from e2e.live.fence import OutsideError
from e2e.live.probes import Probe, ProbeZone
from e2e.live.target import NAMESPACE, NO_SECRET, Document, SetupError, Target
from libdnsapi.api.providers.bridge.identity import DEFAULT_TYPES, BridgeIdentity, BridgeType, TxtForm
from libdnsapi.dns.presentation import meaning
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import ServiceError

FITS = "fits"
PAUSES = (0, 1, 2, 4, 8, 15)
"""Seconds before each list that may show a new record."""
TTLS = (1, 60, 300, 600, 86400)
_VALUES = {
    "A": ("192.0.2.1", "192.0.2.2"),
    "AAAA": ("2001:db8::1", "2001:db8::2"),
    "CNAME": ("one.example.net.",),
    "TXT": ('"v=spf1 a, b; (c) -all"', '"two"'),
    "MX": ("10 one.example.net.", "20 two.example.net."),
    "NS": ("one.example.net.", "two.example.net."),
    "SRV": ("0 5 443 one.example.net.",),
}


@asynccontextmanager
async def emulated(folder: Path, world: World | None = None) -> AsyncIterator[Target]:
    """Serve the fake provider with one zone."""
    del folder
    world = world or World()
    world.add_zone("example.com")
    spec = {"instance": "fake", "zones": [{"domain": "example.com", "witness": {"name": WITNESS, "type": "TXT"}}]}
    async with serving(world) as url:
        yield Target("example.com", {"spec": spec}, NO_SECRET, settings_for(url, {"spec": spec}))


def settings_for(url: str, identity: Document) -> dict[str, object]:
    """Return the controller's settings for a provider at this URL. Raises SetupError."""
    spec = identity.get("spec")
    instance = spec.get("instance") if isinstance(spec, dict) else None
    try:
        return {"webhook_url": loopback_url(url), "instance": instance, "identity_namespaces": (NAMESPACE,)}
    except ValueError as error:
        raise SetupError(f"URL {error}; run the provider here, or forward its port") from None


def usable_types(identity: BridgeIdentity) -> Sequence[str]:
    """Return the record types that the scenarios may write."""
    return identity.spec.types or DEFAULT_TYPES


async def _listed(
    zone: ProbeZone, entry: Entry, pauses: Sequence[float] = (0,)
) -> tuple[Sequence[Entry], float] | None:
    """Create an entry and delete it again. Return how it was listed and after how many seconds. None: refused."""
    service, name = zone.service.inner, entry.dns_name or ""
    assert isinstance(service, BridgeService)
    if not zone.service.has(name):
        raise OutsideError(f"refused a write outside {zone.service.label}")
    webhook, key, waited = service.webhook, RecordKey(name, entry.record_type or ""), 0.0
    sent, found = [replace(entry, labels={})], list[Entry]()
    try:
        sent = [replace(each, labels={}) for each in (await webhook.adjusted("live", sent)).get(key, ())]
        await webhook.apply("live", {"create": sent})
        for pause in pauses:
            await asyncio.sleep(pause)
            waited += pause
            if found := list((await webhook.records("live")).entries.get(key, ())):
                break
    except ServiceError:
        return None
    finally:
        # Only one of the two forms may find the record.
        for old in filter(None, ([replace(each, labels=each.labels or {}) for each in found], sent)):
            with suppress(ServiceError):
                await webhook.apply("live", {"delete": old})
    return found, waited


async def _lists_are_fresh(zone: ProbeZone) -> str:
    match await _listed(zone, Entry(zone.name("new"), "A", ("192.0.2.1",), 300), PAUSES):
        case None:
            return "it refuses an A record: see the provider's log"
        case [], _:
            return "the record is never listed: the provider ignores writes, or caches its lists"
        case _, waited if waited:
            return f"the record is listed only after {waited:g} s: turn the provider's cache off"
        case _:
            return FITS


async def _txt_targets(zone: ProbeZone, name: str, target: str) -> list[str]:
    found, _ = await _listed(zone, Entry(zone.name(name), "TXT", (target,), 300)) or ((), 0)
    return [target for entry in found for target in entry.targets or ()]


async def _txt_form(zone: ProbeZone) -> str:
    spec = zone.identity.spec
    if "TXT" not in usable_types(zone.identity):
        return FITS
    quoted, bare = await _txt_targets(zone, "quoted", '"text"'), await _txt_targets(zone, "bare", "text")
    if quoted == ['"text"'] and bare == ["text"]:
        return await _by_the_witness(zone)
    forms = {"QuotedWrites": quoted == ["text"], "Quoted": quoted == ['"text"'], "Bare": bare == ["text"]}
    form = next((form for form, works in forms.items() if works), None)
    if form is None:
        return "it stores no TXT: leave TXT out of spec.types"
    return FITS if (spec.txt or "Quoted") == form else f"set spec.txt to {form}"


async def _by_the_witness(zone: ProbeZone) -> str:
    """Decide for a provider that lists what it got. Only a record that was made by other means tells."""
    service, spec = zone.service.inner, zone.identity.spec
    assert isinstance(service, BridgeService)
    (own,) = (each for each in spec.zones if each.domain == zone.zone_domain)
    view = ZoneView(spec, own, (await service.webhook.records("live")).entries)
    zone.note(
        "It lists TXT values as it gets them. Query one with dig after you have published it: "
        'if the answer has \\" in it, set spec.txt to Bare'
    )
    if spec.txt == "QuotedWrites" or view.is_txt_unclear:
        return "set spec.txt to Bare, or to Quoted if the provider's own tools show quotes"
    return FITS


async def _types(zone: ProbeZone) -> str:
    txt: TxtForm = zone.identity.spec.txt or "Quoted"
    wanted, working = usable_types(zone.identity), []
    for type_ in get_args(BridgeType):
        key = RecordKey(zone.name("_a._tcp" if type_ == "SRV" else type_.lower()), type_)
        targets = tuple(target_of(type_, value, txt) for value in _VALUES[type_])
        found, _ = await _listed(zone, Entry(key.name, type_, targets, 300)) or (None, 0)
        if found and meaning(type_, record_set_of(key, found, txt).values) == meaning(type_, _VALUES[type_]):
            working.append(type_)
        elif found == []:
            zone.note(f"It accepts {type_} but does not list it. The probe sent a deletion; look for {key.name}")
    zone.note(f"Types that come back as they were written: {', '.join(working) or 'none'}")
    broken = [type_ for type_ in wanted if type_ not in working]
    return f"leave {', '.join(broken)} out of spec.types" if broken else FITS


async def _ttls(zone: ProbeZone) -> str:
    seen = {}
    for ttl in TTLS:
        found, _ = await _listed(zone, Entry(zone.name(f"ttl{ttl}"), "A", ("192.0.2.1",), ttl)) or ((), 0)
        seen[ttl] = "is refused" if not found else f"is listed as {found[0].ttl or 'none'}"
    changed = [f"{ttl} {words}" for ttl, words in seen.items() if words != f"is listed as {ttl}"]
    zone.note(f"TTL {', '.join(changed)}" if changed else f"It keeps TTLs from {TTLS[0]} to {TTLS[-1]}")
    return "the scenarios need the TTLs 300 and 600" if "is refused" in (seen[300], seen[600]) else FITS


PROBES = (
    Probe("The next list shows a new record", FITS, _lists_are_fresh, is_needed=True),
    Probe("spec.txt says how the provider takes and lists TXT values", FITS, _txt_form, is_needed=True),
    Probe("The provider stores and lists each type in spec.types", FITS, _types, is_needed=True),
    Probe("The provider accepts usual TTLs", FITS, _ttls),
)
UNPROBED = {
    "Lists show changes by others at once": "a cache can be emptied by the provider's own writes; turn it off",
    "DNS answers with what the provider lists": "no name server is queried",
}
