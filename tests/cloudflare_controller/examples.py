"""A value of each record type, and its record at Cloudflare."""

from typing import NamedTuple

from e2e.emulators.cloudflare.records import Record
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.items import item
from tests.cloudflare_controller.accounts import Adopted, adopted

HASH = "ab" * 32
SERVER: Record = {"name": "child", "type": "NS", "content": "ns1.example.net"}


class Example(NamedTuple):
    """A value, the same in another spelling, its record as other tools write it, and a different value."""

    type: str
    name: str
    value: str
    respelled: str
    fields: Record
    other: str

    def item(self, *values: str, generation: int = 1, **more: object) -> JsonObject:
        content = {"ttl": 300, "rdata": {"values": list(values or [self.value])}}
        return item(self.name, self.type, generation=generation, claim="it", content=content, **more)

    def record(self) -> Record:
        return {"name": self.name, "type": self.type, "ttl": 300, **self.fields}

    def stored(self, here: Adopted) -> list[Record]:
        """Return the records of this type, each with the fields that the example has."""
        found = (record for record in here.cf.zone.records.values() if record["type"] == self.type)
        return [{name: record[name] for name in self.fields} for record in found]

    async def zone(self, *records: Record) -> Adopted:
        here = await adopted(*([SERVER] if self.type == "DS" else []), *records)
        here.cf.world.respells = True
        return here


DS = Example(
    "DS",
    "child",
    f"2371 13 2 {HASH}",
    f"2371 ECDSAP256SHA256 2 {HASH.upper()}",
    {"data": {"key_tag": 2371, "algorithm": 13, "digest_type": 2, "digest": HASH}},
    f"1 13 2 {HASH}",
)


EXAMPLES = [
    Example(
        "SRV",
        "_sip._tcp",
        "10 5 5060 sip.example.com.",
        "10 5 5060 SIP.example.com",
        {"data": {"priority": 10, "weight": 5, "port": 5060, "target": "sip.example.com"}},
        "20 5 5060 sip.example.com.",
    ),
    Example("PTR", "7", "host.example.com.", "Host.Example.com", {"content": "host.example.com"}, "b.example.com."),
    DS,
    Example(
        "HTTPS",
        "@",
        '1 lb.example.net. alpn="h2,h3" port="8443"',
        "1 LB.example.net port=8443 alpn=h2,h3",
        {"data": {"priority": 1, "target": "lb.example.net.", "value": 'alpn="h2,h3" port="8443"'}},
        "2 .",
    ),
    Example(
        "SVCB",
        "_8443._foo.api",
        "0 svc.example.net.",
        "0 SVC.example.net",
        {"data": {"priority": 0, "target": "svc.example.net.", "value": ""}},
        "0 svc2.example.net.",
    ),
    Example(
        "TLSA",
        "_25._tcp.mail",
        f"3 0 1 {HASH}",
        f"3 0 1 {HASH[:32]} {HASH[32:].upper()}",
        {"data": {"usage": 3, "selector": 0, "matching_type": 1, "certificate": HASH}},
        f"3 1 1 {HASH}",
    ),
    Example(
        "SSHFP",
        "build_1",
        f"4 2 {HASH}",
        f"4 2 {HASH.upper()}",
        {"data": {"algorithm": 4, "type": 2, "fingerprint": HASH}},
        f"1 2 {HASH}",
    ),
    Example(
        "NAPTR",
        "*.enum",
        r'100 10 "u" "E2U+sip" "!^(.*)$!sip:\\1@example.com!" .',
        r'100  10 u E2U+sip "!^(.*)$!sip:\\1@example.com!" .',
        {
            "data": {
                "order": 100,
                "preference": 10,
                "flags": "u",
                "service": "E2U+sip",
                "regex": r"!^(.*)$!sip:\1@example.com!",
                "replacement": ".",
            }
        },
        '100 20 "s" "SIP+D2U" "" _sip._udp.example.com.',
    ),
]
