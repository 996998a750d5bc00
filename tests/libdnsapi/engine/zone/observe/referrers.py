"""Records that point to another name, and the warnings if it is missing."""

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.testing.conformance.provider import TestedZone
from libdnsapi.testing.items import DOMAIN, a, cname, item, rdata
from tests.libdnsapi.engine.zone.plan.warnings.neighbours import warned

HOST = f"host.sub.{DOMAIN}"
TARGET, WWW = a("host.sub"), cname("www", HOST)
EXCHANGES = [{"preference": 1, "exchange": name} for name in (HOST, "mx.example.net")]
REFERRERS = {
    "CNAME": WWW,
    "MX": item("www", "MX", ttl=300, mx={"records": EXCHANGES}),
    "SRV": rdata("_sip._tcp", "SRV", f"1 1 5060 {HOST}.", claim="www"),
}
OTHER = ObjectKey("dns", "secret")


async def dangling(world: TestedZone, *items: JsonObject) -> list[str]:
    await world.set_items(*items)
    await world.run()
    await world.run()  # a missing target has asked for a second read, and this world has no queue
    return [name for name, text in warned(world).items() if text.startswith("DanglingTarget")]
